// checkLimits() of checks.h.
#include "models/base/format.h"
#include "models/base/names.h"
#include "models/sending/checks.h"
#include "models/sending/compression.h"
#include "models/sending/text.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace models::sending {
namespace {

using Level = Finding::Level;

/// A copy that does not fit is refused, while other messages are a mistake in the command.
Finding misfit(const Transfer& transfer, const QString& text) {
    return {Level::Blocker, text, transfer.isCopy() ? ErrorCode::Refused : ErrorCode::Invalid};
}

QList<Finding> checkPartitionCount(const Transfer& transfer) {
    const auto& target = transfer.target;
    if (transfer.highestPartition < target.partitionCount)
        return {};
    if (!transfer.isCopy())
        return {misfit(transfer, target.whyLacksPartition(transfer.highestPartition))};
    return {misfit(transfer, Text::tr("To keep partitions, %1 needs %2; it has %3.")
                                 .arg(target.topic)
                                 .arg(transfer.highestPartition + 1)
                                 .arg(target.partitionCount))};
}

qint64 largestPlainBatchBytes(const MessageSummary& messages) {
    if (messages.largestBytes == 0)
        return 0;
    return std::max(messages.largestBatchBytes, messages.largestBytes + batchBytesOf({}));
}

QList<Finding> checkSize(const Transfer& transfer) {
    const auto limit = transfer.target.messageBytesMax();
    if (!limit)
        return {};
    if (const qint64 largest = largestPlainBatchBytes(transfer.messages);
        largest > *limit && !isLimitedAfterCompression(transfer))
        return {oversizedMessage(transfer, largest)};
    if (transfer.source.messageBytesMax > *limit)
        return {{Level::Warning, Text::tr("The topic accepts messages of at most %1 (max.message.bytes), the source up "
                                          "to %2: sending stops at the first one that is larger.")
                                     .arg(format::bytes(*limit), format::bytes(transfer.source.messageBytesMax))}};
    return {};
}

QList<Finding> checkCompaction(const Transfer& transfer) {
    const auto& target = transfer.target;
    if (!target.isCompacted() || transfer.messages.keyless == 0)
        return {};
    QString text = target.whyNeedsKeys();
    if (transfer.isStream)
        text += u' ' + Text::tr("Give --key-separator or --key.");
    else if (transfer.isCopy())
        text += u' ' + Text::tr("Some of these messages have no key.");
    return {misfit(transfer, text)};
}

bool writesOwnTimestamps(const TopicProfile& target) {
    return target.settings.value(u"message.timestamp.type"_s) == u"LogAppendTime";
}

QList<Finding> checkTimestamps(const Transfer& transfer, qint64 nowMs) {
    const auto& target = transfer.target;
    const auto& messages = transfer.messages;
    if (writesOwnTimestamps(target)) {
        if (!transfer.hasTimestamps)
            return {};
        return {{Level::Warning,
                 Text::tr("Timestamps are not kept: %1 writes its own (message.timestamp.type=LogAppendTime).")
                     .arg(target.topic)}};
    }
    if (messages.oldestMs < 0 || (!transfer.hasTimestamps && !transfer.isCopy()))
        return {};
    // The broker's clock may differ. It takes or refuses all messages of a form alike, so they may be tried.
    const Level refusal = transfer.isCopy() ? Level::Blocker : Level::Warning;
    const qint64 ageMs = nowMs - messages.oldestMs;
    QList<Finding> findings;
    if (messages.oldestMs < expiredBeforeMs(target, nowMs))
        findings.append(expiringMessages(transfer));
    // Before Kafka 3.6, one setting limits both directions.
    const auto limitOf = [&target](const QString& name) {
        constexpr qint64 kUnlimited = std::numeric_limits<qint64>::max();
        const QString used =
            target.number(name).value_or(kUnlimited) < kUnlimited ? name : u"message.timestamp.difference.max.ms"_s;
        return std::pair(used, target.number(used));
    };
    if (const auto [name, before] = limitOf(u"message.timestamp.before.max.ms"_s); before && ageMs > *before)
        findings.append(
            {refusal,
             Text::tr("%1 refuses messages older than %2 (%3).").arg(target.topic, format::duration(*before), name)});
    if (const auto [name, after] = limitOf(u"message.timestamp.after.max.ms"_s);
        after && messages.newestMs - nowMs > *after)
        findings.append({refusal, Text::tr("%1 refuses messages from the future (%2).").arg(target.topic, name)});
    return findings;
}

} // namespace

qint64 expiredBeforeMs(const TopicProfile& target, qint64 nowMs) {
    const qint64 retentionMs = target.number(u"retention.ms"_s).value_or(-1);
    const bool deletes = retentionMs >= 0 && target.settings.value(u"cleanup.policy"_s).contains(u"delete");
    if (!deletes || writesOwnTimestamps(target))
        return 0;
    // Retention deletes from the start of a partition, so a message stays at least as long as those before it.
    const auto hasHalfItsTimeLeft = [&](qint64 timestampMs) { return nowMs - timestampMs < retentionMs / 2; };
    if (std::ranges::count_if(target.newest.newestMs, hasHalfItsTimeLeft) >= target.partitionCount)
        return 0;
    return std::max<qint64>(0, nowMs - retentionMs);
}

Finding expiringMessages(const Transfer& transfer) {
    const auto& target = transfer.target;
    const QString fact = Text::tr("%1 deletes messages older than %2 (retention.ms), so old messages would be deleted "
                                  "soon after they arrive.")
                             .arg(target.topic, format::duration(target.number(u"retention.ms"_s).value_or(0)));
    const QString advice = transfer.source.topic.isEmpty()
                               ? Text::tr("To keep them, raise its retention first.")
                               : Text::tr("To keep them, raise its retention first, or give them the time of sending "
                                          "(--drop-timestamps).");
    return Finding::harm(HarmKind::Expiry, fact + u' ' + advice);
}

bool needsCompressionToFit(const Transfer& transfer) {
    return largestPlainBatchBytes(transfer.messages) > transfer.target.messageBytesMax().value_or(INT64_MAX) &&
           isLimitedAfterCompression(transfer);
}

Finding oversizedMessage(const Transfer& transfer, qint64 bytes) {
    return {Level::Blocker,
            Text::tr("%1 accepts at most %2 bytes (max.message.bytes), but one of the messages takes %3.")
                .arg(transfer.target.topic, format::count(transfer.target.messageBytesMax().value_or(0)),
                     format::count(bytes))};
}

QList<Finding> checkLimits(const Transfer& transfer, qint64 nowMs) {
    const auto& target = transfer.target;
    QList<Finding> findings = checkPartitionCount(transfer);
    if (target.settings.isEmpty()) {
        // A copy or a stream could fail halfway, with some of its messages sent.
        const bool mayFailHalfway = transfer.isCopy() || transfer.isStream;
        findings.append(
            {mayFailHalfway ? Level::Warning : Level::Note,
             Text::tr("The settings of %1 cannot be read, so its limits could not be checked.").arg(target.topic)});
    }
    findings += checkSize(transfer) + checkCompaction(transfer) + checkTimestamps(transfer, nowMs);
    if (const auto& unsendable = transfer.messages.unsendable)
        findings.append(misfit(transfer, Text::tr("%1: %2.").arg(unsendable->what, unsendable->why)));
    if (isInternalTopic(target.topic))
        findings.append({Level::Warning, Text::tr("Kafka or one of its services keeps its own data in this topic, and "
                                                  "may fail on other messages.")});
    return findings;
}

} // namespace models::sending
