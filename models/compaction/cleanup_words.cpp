#include "models/compaction/cleanup_words.h"

#include "models/base/format.h"
#include "models/topics/setting_guide.h"
#include "models/topics/topic_plans.h"

#include <QCoreApplication>
#include <cmath>

using namespace Qt::StringLiterals;

namespace models::compaction {
namespace {

struct WordsText {
    Q_DECLARE_TR_FUNCTIONS(Compaction)
};

QString minLagShown(const CleanupSettings& settings) {
    return topics::settingShown(u"min.compaction.lag.ms"_s, QString::number(settings.minCompactionLagMs));
}

QString dirtyRatioSentence(const CompactionForecast& forecast, const CleanupSettings& wanted) {
    return (forecast.isEstimated ? WordsText::tr("Compaction may be waiting until more than %1 of a partition is new "
                                                 "since its last run (min.cleanable.dirty.ratio).")
                                 : WordsText::tr("Compaction waits until more than %1 of a partition is new since its "
                                                 "last run (min.cleanable.dirty.ratio)."))
        .arg(format::percent(wanted.minCleanableDirtyRatio));
}

} // namespace

QString removedAmount(const TopicSurvey& survey, const CompactionForecast& forecast) {
    const QString count = format::count(std::llround(forecast.eventualRecords));
    const QString bytes = format::bytes(std::llround(forecast.eventualBytes));
    return (survey.complete() ? WordsText::tr("about %1 of %2 (%3)")
                              : WordsText::tr("at least %1 of the first %2 (%3)"))
        .arg(count, topics::messagesText(survey.records()), bytes);
}

QString firstDeletionSentence(const RetentionForecast& forecast) {
    const QString amount = topics::messagesText(std::llround(forecast.records));
    if (forecast.next.isNow())
        return (forecast.next.isCertain
                    ? WordsText::tr("Retention permanently deletes about %1 at the brokers' next check.")
                    : WordsText::tr("Retention can permanently delete up to %1 at any time."))
            .arg(amount);
    if (forecast.next.kind == Due::Kind::At)
        return WordsText::tr("Retention deletes the oldest messages %1 at the earliest.").arg(dueText(forecast.next));
    return forecast.next.kind == Due::Kind::NotWithinAYear
               ? WordsText::tr("Retention deletes nothing until the topic grows.")
               : QString();
}

QString firstCompactionSentence(const CompactionForecast& forecast) {
    switch (forecast.next.kind) {
    case Due::Kind::At:
        if (forecast.next.inMs > 0)
            return WordsText::tr("Compaction starts %1 at the earliest.").arg(dueText(forecast.next));
        return forecast.next.isCertain ? WordsText::tr("Compaction starts in the log cleaner's next round.")
                                       : WordsText::tr("Compaction can start at any time.");
    case Due::Kind::AfterWrite:
        return WordsText::tr("Compaction starts after the next write at the earliest.");
    case Due::Kind::NotWithinAYear:
        return WordsText::tr("At the current write rate, compaction does not start within a year.");
    case Due::Kind::NothingToRemove:
    case Due::Kind::Never:
        break;
    }
    return {};
}

QStringList holdSentences(const CompactionForecast& forecast, const CleanupSettings& wanted) {
    const Holds& holds = forecast.holds;
    QStringList sentences;
    if (holds.openTransaction)
        sentences.append(WordsText::tr("An open transaction holds compaction back until it is committed or aborted."));
    if (holds.minLag)
        sentences.append(WordsText::tr("Compaction keeps every message for at least %1 (min.compaction.lag.ms).")
                             .arg(minLagShown(wanted)));
    if (holds.activeSegment)
        sentences.append(WordsText::tr("Compaction leaves the active segments alone until a new message rolls them."));
    if (holds.dirtyRatio)
        sentences.append(dirtyRatioSentence(forecast, wanted));
    const Due& finished = forecast.finished;
    if (finished.kind == Due::Kind::At && finished.inMs > 0 && dueText(finished) != dueText(forecast.next))
        sentences.append(WordsText::tr("It finishes %1 at the earliest.").arg(dueText(finished)));
    // A deadline shortens only the waits for a roll and for the ratio, and not one that only lacks a write.
    const bool deadlineHelps = holds.dirtyRatio || (holds.activeSegment && finished.inMs > 0);
    if (deadlineHelps && !wanted.hasCompactionDeadline())
        sentences.append(
            wanted.minCompactionLagMs > 0
                ? WordsText::tr("Set max.compaction.lag.ms to %1 or more to limit the wait.").arg(minLagShown(wanted))
                : WordsText::tr("Set max.compaction.lag.ms to limit the wait."));
    return sentences;
}

QString estimateDoubt() {
    return WordsText::tr("Kafka does not report its segments or how far its log cleaner has come, so the time of "
                         "compaction is an estimate.");
}

} // namespace models::compaction
