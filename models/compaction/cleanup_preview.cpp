#include "models/compaction/cleanup_preview.h"

#include "models/base/format.h"
#include "models/compaction/survey_estimator.h"
#include "models/topics/setting_guide.h"
#include "models/topics/topic_plans.h"

#include <QCoreApplication>
#include <cmath>

using namespace Qt::StringLiterals;

namespace models::compaction {
namespace {

struct PreviewText {
    Q_DECLARE_TR_FUNCTIONS(Compaction)
};

QString retentionRule(const CompactionSettings& settings) {
    const QString age = topics::settingShown(u"retention.ms"_s, QString::number(settings.retentionMs));
    const QString size = topics::settingShown(u"retention.bytes"_s, QString::number(settings.retentionBytes));
    if (!settings.deletes || (settings.retentionMs == kNoLimit && settings.retentionBytes == kNoLimit))
        return {};
    return settings.retentionBytes == kNoLimit ? PreviewText::tr("Messages are deleted after %1").arg(age)
           : settings.retentionMs == kNoLimit
               ? PreviewText::tr("Messages are deleted when a partition exceeds %1").arg(size)
               : PreviewText::tr("Messages are deleted after %1, or when a partition exceeds %2").arg(age, size);
}

/// Needs a complete survey, because retention goes by the sizes and the newest timestamps of segments.
QString retentionEffect(const TopicForecast& retention) {
    if (retention.removableRecords >= 1)
        return PreviewText::tr("Retention permanently deletes about %1 at the brokers' next check.")
            .arg(topics::messagesText(std::llround(retention.removableRecords)));
    return retention.when == When::ByAge
               ? PreviewText::tr("Retention deletes nothing yet; the oldest messages are due %1.")
                     .arg(whenText(retention.when, retention.inMs))
               : PreviewText::tr("Retention deletes nothing now.");
}

void previewRetention(const TopicSurvey* survey, const CompactionSettings& inForce, const CompactionSettings& wanted,
                      qint64 nowMs, CleanupPreview& preview) {
    const QString rule = retentionRule(wanted);
    if (!wanted.compacts)
        preview.headline = rule.isEmpty() ? PreviewText::tr("Every message is kept") : rule;
    if (rule.isEmpty())
        return;
    QString effect;
    if (survey != nullptr && survey->complete() && survey->records() > 0) {
        const auto retention = retentionForecast(survey->partitions, inForce, wanted, nowMs);
        effect = retentionEffect(retention);
        if (!wanted.compacts) {
            preview.freedBytes = std::llround(retention.removableBytes);
            preview.keptBytes = std::llround(retention.bytes) - preview.freedBytes;
        }
    } else if (survey != nullptr && !survey->complete()) {
        effect = PreviewText::tr("How many messages retention deletes now is not known from this sample.");
    }
    if (wanted.compacts)
        preview.sentences.append(PreviewText::tr("%1, even the latest of a key.").arg(rule));
    if (!effect.isEmpty())
        preview.sentences.append(effect);
}

/// The offsets that no longer hold a message. Without transactions, only compaction leaves such gaps.
qint64 compactedAlready(const TopicSurvey& survey) {
    if (!survey.complete() || survey.hasTransactions)
        return 0;
    qint64 offsets = 0;
    for (const auto& partition : survey.partitions)
        offsets += partition.end - partition.begin;
    return std::max<qint64>(0, offsets - survey.records());
}

QString compactionHeadline(const TopicSurvey& survey, qint64 removed, bool isExact) {
    const QString all = topics::messagesText(survey.records());
    const QString left = format::count(survey.records() - removed);
    if (!survey.complete())
        return PreviewText::tr("A sample of %1 becomes about %2").arg(all, left);
    if (const qint64 gone = compactedAlready(survey); removed == 0 && gone > 0)
        return PreviewText::tr("Compaction has removed %1").arg(topics::messagesText(gone));
    if (removed == 0)
        return PreviewText::tr("Compaction has nothing to remove");
    return (isExact ? PreviewText::tr("%1 become %2") : PreviewText::tr("%1 become about %2")).arg(all, left);
}

void previewCompaction(const TopicSurvey& survey, const TopicForecast& picture, qint64 removed,
                       const CompactionSettings& wanted, CleanupPreview& preview) {
    const bool isExact = !picture.sampled && !survey.hasTransactions;
    preview.headline = compactionHeadline(survey, removed, isExact);
    preview.freedBytes = std::llround(std::min(picture.eventualBytes, picture.bytes));
    preview.keptBytes = std::llround(picture.bytes) - preview.freedBytes;
    const QString amount = topics::messagesText(removed);
    if (!survey.complete())
        preview.sentences.append(
            PreviewText::tr("Compaction permanently removes all but the latest message of each key. "
                            "The rest of the topic may lose a larger share."));
    else if (removed == 0 && isExact && compactedAlready(survey) > 0)
        preview.sentences.append(PreviewText::tr("It has kept the latest message of each key, which makes %1.")
                                     .arg(topics::messagesText(survey.records())));
    else if (removed == 0)
        preview.sentences.append(isExact ? PreviewText::tr("Each key has only one message so far.")
                                         : PreviewText::tr("No key with several messages was found."));
    else
        preview.sentences << (isExact ? PreviewText::tr("Compaction permanently removes %1.")
                                      : PreviewText::tr("Compaction permanently removes about %1."))
                                 .arg(amount)
                          << removalTimes(picture, wanted);
    if (picture.tombstones > picture.expiredTombstones)
        preview.sentences.append(PreviewText::tr("A key that ends with a tombstone disappears later."));
    if (picture.sampled)
        preview.caveats.append(PreviewText::tr("The topic has so many keys that only a sample of them was counted."));
    if (survey.hasTransactions)
        preview.caveats.append(PreviewText::tr("Messages of aborted transactions were counted like the others."));
    if (picture.estimated && removed > 0 && survey.complete())
        preview.caveats.append(PreviewText::tr("Kafka does not report its segments, so the time is an estimate."));
}

QString keysSentence(const TopicSurvey* survey) {
    if (survey != nullptr && survey->keyless() > 0)
        return PreviewText::tr("Samsa found %1 without a key. Compaction removes such messages, and a compacted topic "
                               "refuses new ones.")
            .arg(topics::messagesText(survey->keyless()));
    return survey != nullptr && survey->complete() && survey->records() > 0
               ? PreviewText::tr("Every message has a key. A compacted topic refuses messages without one.")
               : PreviewText::tr("A compacted topic refuses messages without a key.");
}

} // namespace

CleanupPreview previewCleanup(const TopicSurvey* survey, const CompactionSettings& inForce,
                              const CompactionSettings& wanted, qint64 nowMs) {
    CleanupPreview preview;
    const bool hasMessages = survey != nullptr && survey->records() > 0;
    CompactionSettings compacting = wanted;
    compacting.compacts = true;
    const auto picture =
        hasMessages ? compactionForecast(survey->partitions, inForce, compacting, nowMs) : TopicForecast();
    const qint64 removed = hasMessages ? std::min<qint64>(std::llround(picture.eventualRecords), survey->records()) : 0;

    if (wanted.compacts) {
        preview.headline = PreviewText::tr("The latest message of each key stays");
        preview.keys = keysSentence(survey);
        preview.hasKeyless = survey != nullptr && survey->keyless() > 0;
        if (hasMessages)
            previewCompaction(*survey, picture, removed, wanted, preview);
    }
    previewRetention(survey, inForce, wanted, nowMs, preview);
    if (!wanted.compacts) {
        preview.sentences.append(inForce.compacts ? PreviewText::tr("Compaction will be off, so old values stay, too.")
                                                  : PreviewText::tr("Compaction is off, so old values stay, too."));
        if (!inForce.compacts && removed > 0)
            preview.sentences.append(
                PreviewText::tr("Turning it on would remove %1.").arg(removedAmount(*survey, picture)));
    }
    if (survey != nullptr && !survey->complete())
        preview.caveats.prepend(PreviewText::tr("Not all of the topic was read: %1.").arg(survey->problems.value(0)));
    else if (survey != nullptr && !hasMessages)
        preview.sentences.prepend(PreviewText::tr("The topic has no messages."));
    return preview;
}

} // namespace models::compaction
