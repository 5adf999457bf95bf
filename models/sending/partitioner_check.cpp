// checkPartitioner() of checks.h.
#include "models/base/format.h"
#include "models/sending/checks.h"
#include "models/sending/text.h"

namespace models::sending {
namespace {

QString partitionerAdvice(const Transfer& transfer, std::optional<client::Partitioner> fitting) {
    const int partitionCount = transfer.target.partitionCount;
    QStringList advice;
    if (fitting && transfer.key)
        advice << Text::tr("That partitioner puts this key in partition %1.")
                      .arg(client::partitionOfKey(*fitting, *transfer.key, partitionCount));
    if (fitting == client::Partitioner::KafkaJs) // librdkafka has no setting for it.
        advice << Text::tr("To follow it, choose that partitioner (--partitioner %1).").arg(client::toId(*fitting));
    else if (fitting)
        advice << Text::tr(
                      "To follow it, choose that partitioner (--partitioner %1), or set partitioner=%2 in the target's "
                      "client properties.")
                      .arg(client::toId(*fitting), client::settingOf(*fitting));
    if (transfer.source.keys.partitionCount == partitionCount)
        advice << Text::tr("You can also keep each message's partition (--keep-partitions).");
    return advice.join(u' ');
}

QString misplacementEffect(const Transfer& transfer) {
    if (transfer.messages.tombstones > 0 && transfer.target.isCompacted())
        return Text::tr("A message with a value can land in a different partition than earlier ones with its key.");
    return Text::tr("A message can land in a different partition than earlier ones with its key.");
}

Finding unreadableKeys(const Transfer& transfer) {
    const QString text =
        Text::tr("Samsa could not check which partitioner placed the keys of %1, because it could not read the "
                 "topic: %2")
            .arg(transfer.target.topic, transfer.target.newest.error->why);
    if (transfer.partitioner.isKnown())
        return {Finding::Level::Detail, text};
    const QString advice =
        Text::tr("Samsa assumes murmur2, as in Java's producer. If you know the partitioner, choose it "
                 "(--partitioner).");
    const QString sentence = text.endsWith(u'.') ? text : QString(text + u'.');
    const QString whole = QStringList{sentence, misplacementEffect(transfer), advice}.join(u' ');
    const bool splitsKeys = transfer.target.isCompacted() && transfer.messages.tombstones < transfer.messages.count;
    return splitsKeys ? Finding::harm(HarmKind::WrongPartition, whole) : Finding{Finding::Level::Warning, whole};
}

} // namespace

QList<Finding> checkPartitioner(const Transfer& transfer) {
    const auto& target = transfer.target;
    const auto used = transfer.partitioner.partitioner;
    if (!transfer.byKey || transfer.messages.keyed == 0 || target.partitionCount < 2 || !used)
        return {};
    QList<Finding> findings;
    if (target.newest.error)
        findings.append(unreadableKeys(transfer));

    // A target without keys will probably be written by the same producers as the source.
    const bool ofTarget = !target.newest.keys.keys.isEmpty();
    const auto found = detectPartitioner(ofTarget ? target.newest.keys : transfer.source.keys);
    const QString& topic = ofTarget ? target.topic : transfer.source.topic;
    const auto fitting = found.partitioner;
    if (explainsAll(found, *used) || fitting == used)
        return findings;
    if (fitting && transfer.key &&
        client::partitionOfKey(*fitting, *transfer.key, target.partitionCount) ==
            client::partitionOfKey(*used, *transfer.key, target.partitionCount))
        return findings;
    if (!fitting && found.partitionCount != target.partitionCount)
        return findings; // These keys change partition under any partitioner.

    const QString cause =
        fitting
            ? Text::tr("The keys of %1 were placed by the %2 partitioner, but Samsa uses %3.")
                  .arg(topic, client::nameOf(*fitting), client::nameOf(*used))
            : Text::tr("In %1, %3 of %4 sampled keys are not in the partition that the %2 partitioner would choose. "
                       "Its producers choose partitions in another way, or partitions were added.")
                  .arg(topic, client::nameOf(*used), format::count(found.keys - found.matches.value(*used)),
                       format::count(found.keys));
    const QString effect = ofTarget ? misplacementEffect(transfer)
                                    : Text::tr("Keys will land in a different partition than its producers choose.");
    const QString text = QStringList{cause, effect, partitionerAdvice(transfer, fitting)}.join(u' ').trimmed();
    // Compaction works within a partition, so the key would keep its old value beside the new one.
    const bool splitsKeys = ofTarget && target.isCompacted() && isCustom(found) && !transfer.partitioner.isGiven &&
                            transfer.messages.tombstones < transfer.messages.count;
    if (splitsKeys)
        findings.append(Finding::harm(HarmKind::WrongPartition,
                                      text + u' ' +
                                          Text::tr("Compaction would then keep both values. Choose the partition or "
                                                   "the partitioner (--partitioner).")));
    else
        findings.append({Finding::Level::Warning, text});
    return findings;
}

} // namespace models::sending
