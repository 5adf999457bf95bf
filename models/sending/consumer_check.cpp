#include "models/sending/consumer_check.h"

#include "models/base/format.h"
#include "models/client/partitioner.h"
#include "models/messages/topic_decoding.h"
#include "models/sending/partitioner_detection.h"
#include "models/sending/sampling.h"
#include "models/sending/text.h"

#include <algorithm>

namespace models::sending {
namespace {

using client::Partitioner;

constexpr qsizetype kSampledKeysMax = 1000;
constexpr qsizetype kSampledKeyBytesMax = 16 << 10;

void noteSchemaUse(SchemaUse& use, const client::Record& record, bool ofKey) {
    const auto& bytes = ofKey ? record.key : record.value;
    if (!bytes)
        return;
    const messages::PartOf part(record, ofKey);
    const auto framing = serdes::framingOf(part.part());
    if (!framing.id) {
        use.withoutId += bytes->isEmpty() ? 0 : 1;
        return;
    }
    ++use.withId;
    const bool mayBeNumber = serdes::mayBeNumber(part.part(), framing);
    if (const auto known = use.examples.find(framing.id); known != use.examples.end())
        known->second.mayBeNumber = known->second.mayBeNumber && mayBeNumber;
    else if (use.examples.size() < SchemaUse::kIdsMax)
        use.examples.emplace(framing.id, SchemaUse::Example{record, mayBeNumber});
    else
        use.hasMoreIds = true;
}

qsizetype misplacedKeys(const KeySample& sample, Partitioner partitioner) {
    return std::ranges::count_if(sample.keys, [&](const auto& found) {
        return client::partitionOfKey(partitioner, found.first, sample.partitionCount) != found.second;
    });
}

QString partitionerAdvice(const Transfer& transfer, std::optional<Partitioner> fitting) {
    QStringList advice;
    if (fitting && transfer.key)
        advice << Text::tr("That partitioner puts this key in partition %1.")
                      .arg(client::partitionOfKey(*fitting, *transfer.key, transfer.partitionCount));
    if (fitting && transfer.origin != Transfer::Origin::Form)
        advice << Text::tr(
                      "To follow it, choose that partitioner (--partitioner %1), or set partitioner=%2 in the target's "
                      "client properties.")
                      .arg(client::toId(*fitting), client::settingOf(*fitting));
    else if (fitting)
        advice << Text::tr("To follow it, set partitioner=%1 in the target's client properties.")
                      .arg(client::settingOf(*fitting));
    if (transfer.sourceKeys.partitionCount == transfer.partitionCount)
        advice << Text::tr("You can also keep each message's partition (--partition keep).");
    return advice.join(u' ');
}

} // namespace

bool SchemaUse::mostlyNamesSchemas() const {
    return withId > withoutId && !hasMoreIds &&
           std::ranges::any_of(examples, [](const auto& each) { return !each.second.mayBeNumber; });
}

void MessageSummary::add(const client::Record& record) {
    ++count;
    keyed += record.key ? 1 : 0;
    noteSchemaUse(keys, record, true);
    noteSchemaUse(values, record, false);
}

void KeySample::add(const client::Record& record) {
    // Clients disagree about empty keys: some hash them, and others treat them as null.
    if (record.key && !record.key->isEmpty() && record.key->size() <= kSampledKeyBytesMax &&
        keys.size() < kSampledKeysMax)
        keys.insert({*record.key, record.partition});
}

QList<Finding> checkPartitioner(const Transfer& transfer, const Result<KeySample>& targetKeys) {
    const auto used = client::partitionerOf(transfer.target);
    if (!transfer.byKey || transfer.messages.keyed == 0 || transfer.partitionCount < 2 || !used)
        return {};
    QList<Finding> findings;
    if (!targetKeys)
        findings.append({Finding::Level::Note,
                         Text::tr("Samsa could not check which partitioner placed the keys of %1, because it could not "
                                  "read the topic: %2")
                             .arg(transfer.topic, targetKeys.error().why),
                         true});

    // A target without keys will probably be written by the same producers as the source.
    const bool ofTarget = targetKeys && !targetKeys->keys.isEmpty();
    const KeySample& sample = ofTarget ? *targetKeys : transfer.sourceKeys;
    const QString& topic = ofTarget ? transfer.topic : transfer.sourceTopic;
    const qsizetype misplaced = misplacedKeys(sample, *used);
    const auto fitting = detectPartitioner(sample).partitioner;
    if (misplaced == 0 || fitting == used)
        return findings;
    if (fitting && transfer.key &&
        client::partitionOfKey(*fitting, *transfer.key, transfer.partitionCount) ==
            client::partitionOfKey(*used, *transfer.key, transfer.partitionCount))
        return findings;
    if (!fitting && sample.partitionCount != transfer.partitionCount)
        return findings; // these keys change partition under any partitioner

    const QString cause =
        fitting ? Text::tr("The keys of %1 were placed by the %2 partitioner, but Samsa uses %3.")
                      .arg(topic, client::nameOf(*fitting), client::nameOf(*used))
                : Text::tr("Keys of %1 are not where Samsa's partitioner, %2, puts them (%3 of %4 sampled). Its "
                           "producers choose partitions in another way, or partitions were added.")
                      .arg(topic, client::nameOf(*used), format::count(misplaced), format::count(sample.keys.size()));
    const QString effect = ofTarget ? Text::tr("A message can land in a different partition than earlier ones with its "
                                               "key, and a tombstone then deletes nothing.")
                                    : Text::tr("Keys will land in a different partition than its producers choose.");
    findings.append({Finding::Level::Warning,
                     QStringList{cause, effect, partitionerAdvice(transfer, fitting)}.join(u' ').trimmed()});
    return findings;
}

TargetSample sampleTarget(const client::ClientConfig& config, const QString& topic, int partitionCount) {
    MessageSummary newest;
    KeySample keys{partitionCount};
    const auto read = sampleNewest(config, topic, partitionCount, [&](const client::Record& record) {
        newest.add(record);
        keys.add(record);
    });
    if (!read)
        return {std::unexpected(read.error()), std::unexpected(read.error())};
    return {newest, keys};
}

QList<Finding> checkConsumers(const Transfer& transfer, const TargetSample& target) {
    if (transfer.messages.count > 0)
        return checkSchemas(transfer, target.messages) + checkPartitioner(transfer, target.keys);
    if (!transfer.isSample)
        return {};
    return {
        {Finding::Level::Warning, Text::tr("Samsa could not read a sample of the messages, so their schemas and the "
                                           "partitions of their keys were not checked.")}};
}

QList<Finding> checkConsumers(const Transfer& transfer) {
    return checkConsumers(transfer, transfer.messages.count == 0
                                        ? TargetSample()
                                        : sampleTarget(transfer.target, transfer.topic, transfer.partitionCount));
}

} // namespace models::sending
