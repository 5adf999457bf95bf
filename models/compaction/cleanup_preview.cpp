#include "models/compaction/cleanup_preview.h"

#include "models/base/format.h"
#include "models/compaction/cleanup_words.h"
#include "models/topics/setting_guide.h"
#include "models/topics/topic_plans.h"

#include <QCoreApplication>
#include <cmath>
#include <utility>

using namespace Qt::StringLiterals;

namespace models::compaction {
namespace {

struct PreviewText {
    Q_DECLARE_TR_FUNCTIONS(Compaction)
};

QString retentionRule(const CleanupSettings& settings) {
    const QString age = topics::settingShown(u"retention.ms"_s, QString::number(settings.retentionMs));
    const QString size = topics::settingShown(u"retention.bytes"_s, QString::number(settings.retentionBytes));
    if (!settings.hasRetentionLimit())
        return PreviewText::tr("Every message is kept");
    return !deletesBySize(settings) ? PreviewText::tr("Messages are deleted after %1").arg(age)
           : !deletesByAge(settings)
               ? PreviewText::tr("Messages are deleted when a partition exceeds %1").arg(size)
               : PreviewText::tr("Messages are deleted after %1, or when a partition exceeds %2").arg(age, size);
}

qint64 bytesOf(const TopicSurvey& survey) {
    double bytes = 0;
    for (const auto& partition : survey.partitions)
        bytes += partition.bytes;
    return std::llround(bytes);
}

void showFreed(const TopicSurvey& survey, double bytes, CleanupPreview& preview) {
    preview.freedBytes = std::min<qint64>(std::llround(bytes), bytesOf(survey));
    preview.keptBytes = bytesOf(survey) - preview.freedBytes;
}

/// The earlier loss gets the prominent line, and the later one becomes a sentence.
void showEarliestLoss(const RetentionForecast& retention, const CompactionForecast& compaction,
                      CleanupPreview& preview) {
    QString later = firstDeletionSentence(retention);
    preview.earliest = firstCompactionSentence(compaction);
    if (retention.next < compaction.next && !later.isEmpty()) {
        std::swap(preview.earliest, later);
        if (!retention.next.isCertain)
            preview.earliestDoubt = PreviewText::tr("Kafka deletes whole segments, so a message stays until the rest "
                                                    "of its segment is beyond the limit, too.");
    } else if (compaction.isEstimated) {
        preview.earliestDoubt = estimateDoubt();
    }
    if (!later.isEmpty())
        preview.sentences.prepend(later);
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

void previewCompaction(const TopicSurvey& survey, const CompactionForecast& forecast, const CleanupSettings& wanted,
                       CleanupPreview& preview) {
    const qint64 removed = std::min<qint64>(std::llround(forecast.eventualRecords), survey.records());
    const bool isExact = !survey.isSampled() && !survey.hasTransactions;
    preview.headline = compactionHeadline(survey, removed, isExact);
    showFreed(survey, forecast.eventualBytes, preview);
    if (!survey.complete()) {
        preview.sentences.append(
            PreviewText::tr("Compaction permanently removes all but the latest message of each key. "
                            "The rest of the topic may lose a larger share."));
        // Of all that can hold compaction back, a sample shows only the lag.
        CompactionForecast known;
        known.holds.minLag = wanted.minCompactionLagMs > 0;
        preview.sentences += holdSentences(known, wanted);
    } else if (removed > 0) {
        preview.sentences += holdSentences(forecast, wanted);
    } else if (isExact && compactedAlready(survey) > 0) {
        preview.sentences.append(PreviewText::tr("It has kept the latest message of each key, which makes %1.")
                                     .arg(topics::messagesText(survey.records())));
    } else {
        preview.sentences.append(isExact ? PreviewText::tr("Each key has only one message so far.")
                                         : PreviewText::tr("No key with several messages was found."));
    }
    if (std::ranges::any_of(survey.partitions, [](const auto& each) { return each.tombstones > each.expired; }))
        preview.sentences.append(PreviewText::tr("A key that ends with a tombstone disappears later."));
    if (survey.isSampled())
        preview.doubts.append(PreviewText::tr("The topic has so many keys that only a sample of them was counted."));
    if (survey.hasTransactions)
        preview.doubts.append(PreviewText::tr("Messages of aborted transactions were counted like the others."));
}

QString keysSentence(const TopicSurvey* survey, const CleanupSettings& inForce) {
    if (survey != nullptr && survey->keyless() > 0)
        return PreviewText::tr("Samsa found %1 without a key. Compaction removes such messages, and a compacted topic "
                               "refuses new ones.")
            .arg(topics::messagesText(survey->keyless()));
    if (inForce.compact)
        return {};
    return survey != nullptr && survey->complete() && survey->records() > 0
               ? PreviewText::tr("Every message has a key. A compacted topic refuses messages without one.")
               : PreviewText::tr("A compacted topic refuses messages without a key.");
}

/// Says what the settings mean for any topic.
CleanupPreview previewSettings(const CleanupSettings& inForce, const CleanupSettings& wanted) {
    CleanupPreview preview;
    preview.headline = wanted.compact ? PreviewText::tr("The latest message of each key stays") : retentionRule(wanted);
    if (!wanted.compact)
        preview.sentences.append(inForce.compact ? PreviewText::tr("Compaction will be off, so old values stay, too.")
                                                 : PreviewText::tr("Compaction is off, so old values stay, too."));
    else if (wanted.hasRetentionLimit())
        preview.sentences.append(PreviewText::tr("%1, even the latest of a key.").arg(retentionRule(wanted)));
    return preview;
}

void previewMessages(const TopicSurvey& survey, const CleanupSettings& inForce, const CleanupSettings& wanted,
                     qint64 nowMs, CleanupPreview& preview) {
    CleanupSettings compacting = wanted;
    compacting.compact = true;
    const auto compaction = forecastCompaction(survey.partitions, inForce, compacting, nowMs);
    if (wanted.compact) {
        const QStringList ofRetention = std::exchange(preview.sentences, {});
        previewCompaction(survey, compaction, wanted, preview);
        preview.sentences += ofRetention;
    } else if (!inForce.compact && compaction.eventualRecords >= 1) {
        preview.sentences.append(
            PreviewText::tr("Turning it on would remove %1.").arg(removedAmount(survey, compaction)));
    }
    // Times need the sizes and the newest timestamps, which a sample lacks.
    if (!survey.complete())
        return;
    const auto retention = forecastRetention(survey.partitions, inForce, wanted, nowMs);
    if (!wanted.compact && retention.next.isCertain)
        showFreed(survey, retention.bytes, preview);
    showEarliestLoss(retention, wanted.compact && compaction.eventualRecords >= 1 ? compaction : CompactionForecast(),
                     preview);
}

} // namespace

CleanupPreview previewCleanup(const TopicSurvey* survey, const CleanupSettings& inForce, const CleanupSettings& wanted,
                              qint64 nowMs) {
    CleanupPreview preview = previewSettings(inForce, wanted);
    if (wanted.compact) {
        preview.keys = keysSentence(survey, inForce);
        preview.hasKeyless = survey != nullptr && survey->keyless() > 0;
    }
    if (survey == nullptr)
        return preview;
    if (!survey->complete())
        preview.doubts.append(PreviewText::tr("Not all of the topic was read (%1), so it is unknown when messages are "
                                              "removed.")
                                  .arg(survey->problems.value(0)));
    if (survey->records() > 0)
        previewMessages(*survey, inForce, wanted, nowMs, preview);
    else if (survey->complete())
        preview.sentences.prepend(PreviewText::tr("The topic has no messages."));
    return preview;
}

} // namespace models::compaction
