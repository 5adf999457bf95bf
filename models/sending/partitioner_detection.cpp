#include "models/sending/partitioner_detection.h"

#include "models/base/format.h"
#include "models/sending/consumer_check.h"
#include "models/sending/sampling.h"
#include "models/sending/text.h"

#include <algorithm>

namespace models::sending {
namespace {
constexpr qint64 kKeysToNamePartitioner = 8; ///< Fewer keys fit a partitioner by chance too often.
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

Result<PartitionerDetection> detectPartitioner(const client::ClientConfig& config, const QString& topic,
                                               int partitionCount) {
    KeySample sample{partitionCount};
    if (partitionCount >= 2)
        TRY(sampleNewest(config, topic, partitionCount,
                         [&sample](const client::Record& record) { sample.add(record); }));
    return detectPartitioner(sample);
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

} // namespace models::sending
