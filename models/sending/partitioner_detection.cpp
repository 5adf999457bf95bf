#include "models/sending/partitioner_detection.h"

#include "models/base/format.h"
#include "models/sending/text.h"

#include <algorithm>

namespace models::sending {
namespace {
constexpr qint64 kKeysToNamePartitioner = 8; ///< Fewer keys fit a partitioner by chance too often.
constexpr qsizetype kSampledKeysMax = 1000;
constexpr qsizetype kSampledKeyBytesMax = 16 << 10;
} // namespace

void KeySample::add(const client::Record& record) {
    // Clients disagree about empty keys: some hash them, and others treat them as null.
    if (record.key && !record.key->isEmpty() && record.key->size() <= kSampledKeyBytesMax &&
        keys.size() < kSampledKeysMax)
        keys.insert({*record.key, record.partition});
}

PartitionerDetection detectPartitioner(const KeySample& sample) {
    PartitionerDetection found{.keys = sample.keys.size(), .partitionCount = sample.partitionCount};
    if (sample.partitionCount < 2)
        return found;
    for (const auto partitioner : client::kPartitioners) {
        const qint64 matches = std::ranges::count_if(sample.keys, [&](const auto& key) {
            return client::partitionOfKey(partitioner, key.first, sample.partitionCount) == key.second;
        });
        found.matches.insert(partitioner, matches);
        // A tenth of the keys may have been sent by another program.
        if (!found.partitioner && found.keys >= kKeysToNamePartitioner && (found.keys - matches) * 10 <= found.keys)
            found.partitioner = partitioner;
    }
    return found;
}

bool explainsAll(const PartitionerDetection& detection, client::Partitioner partitioner) {
    return detection.partitionCount < 2 || detection.matches.value(partitioner) == detection.keys;
}

bool isCustom(const PartitionerDetection& detection) {
    return !detection.partitioner && detection.partitionCount >= 2 && detection.keys >= kKeysToNamePartitioner;
}

QString describe(const PartitionerDetection& detection) {
    if (detection.partitionCount < 2)
        return Text::tr("With one partition, the partitioner makes no difference.");
    if (detection.keys < kKeysToNamePartitioner)
        return Text::tr("The sample has too few keys to show a partitioner.");
    std::optional<client::Partitioner> next;
    for (const auto other : client::kPartitioners)
        if (other != detection.partitioner && (!next || detection.matches[other] > detection.matches[*next]))
            next = other;
    const QString keys = format::count(detection.keys);
    const QString share =
        format::percent(static_cast<double>(detection.matches[*next]) / static_cast<double>(detection.keys));
    if (!detection.partitioner)
        return Text::tr("No known partitioner explains the %1 sampled keys; %2 matches %3.")
            .arg(keys, client::nameOf(*next), share);
    const qint64 matches = detection.matches[*detection.partitioner];
    return matches == detection.keys
               ? Text::tr("Matches all %1 sampled keys; %2 matches %3.").arg(keys, client::nameOf(*next), share)
               : Text::tr("Matches %1 of %2 sampled keys; %3 matches %4.")
                     .arg(format::count(matches), keys, client::nameOf(*next), share);
}

int PartitionerChoice::partitionOf(const std::optional<QByteArray>& key, int partitionCount) const {
    // librdkafka's own partitioner treats an empty key like none.
    if (!key || !partitioner || partitionCount < 1 || (key->isEmpty() && partitioner == client::Partitioner::Crc32))
        return -1;
    return client::partitionOfKey(*partitioner, *key, partitionCount);
}

PartitionerChoice choosePartitioner(std::optional<client::Partitioner> option, const client::ClientConfig& config,
                                    const KeySample& targetKeys, const KeySample& sourceKeys) {
    const auto ofSource = detectPartitioner(sourceKeys);
    const auto ofTarget = detectPartitioner(targetKeys);
    // A few keys cannot show a partitioner, but they can contradict the source's.
    const bool contradictsSource = ofSource.partitioner && !explainsAll(ofTarget, *ofSource.partitioner);
    const bool followsSource = ofSource.keys > 0 && !ofTarget.partitioner && !isCustom(ofTarget) && !contradictsSource;
    PartitionerChoice choice{.isGiven = option || config.properties.contains(QStringLiteral("partitioner")),
                             .detection = followsSource ? ofSource : ofTarget};
    if (choice.isGiven)
        choice.partitioner = option ? option : client::partitionerOf(config);
    else
        choice.partitioner = choice.detection.partitioner.value_or(client::Partitioner::Murmur2);
    return choice;
}

} // namespace models::sending
