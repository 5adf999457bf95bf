#include "models/erasure/outlook.h"

#include "models/base/format.h"
#include "models/changes/cluster_reads.h"
#include "models/compaction/cleaner_model.h"
#include "models/compaction/survey_estimator.h"
#include "models/erasure/text.h"
#include "models/wire/admin_client.h"

#include <QDateTime>
#include <algorithm>

namespace models::erasure {

using namespace Qt::StringLiterals;
using compaction::Due;
using compaction::Holds;
using compaction::PartitionSurvey;
using topics::CleanupSettings;
using topics::kNeverMs;

namespace {

constexpr qint64 kOfferedLagMs = 3'600'000;

struct Wait {
    qint64 untilMs = 0; ///< It is kNeverMs if no end is in sight.
    Holds holds = {};
    bool isKnown = true;
    bool mayEndWithWrite = false; ///< The next message may end the wait before `untilMs`.
};

void appendTombstone(PartitionSurvey& survey, qint64 nowMs) {
    constexpr double kTombstoneBytes = 80;
    survey.slices.append(compaction::Slice{.first = survey.end,
                                           .next = survey.end + 1,
                                           .records = 1,
                                           .bytes = kTombstoneBytes,
                                           .oldestMs = nowMs,
                                           .newestMs = nowMs});
    ++survey.end;
}

/// Kafka does not report its segments. If max.compaction.lag.ms was set after the tombstone was written, that lies in
/// an older segment than today's settings suggest, and the next message closes it.
bool isDueIfDeadlineIsNew(const PartitionSurvey& survey, const CleanupSettings& settings, qint64 tombstone,
                          qint64 nowMs) {
    CleanupSettings earlier = settings;
    earlier.maxCompactionLagMs = CleanupSettings().maxCompactionLagMs;
    const auto segments = compaction::segmentsOf(survey, earlier);
    const qint64 cleanOffset = std::min(survey.cleanOffset.value_or(survey.cleanAtLeast), tombstone);
    return compaction::CleanerModel(survey, segments, settings, cleanOffset, nowMs)
               .firstRunReaching(tombstone + 1)
               .inMs == 0;
}

/// The values go in the first run of the log cleaner that reaches the tombstone.
Wait compactionWait(const Holding& holding, const CleanupSettings& settings, const compaction::TopicSurvey& topic,
                    qint64 nowMs) {
    const auto found = std::ranges::find(topic.partitions, holding.partition, &PartitionSurvey::partition);
    if (found == topic.partitions.end() || !found->complete)
        return {.isKnown = false};
    PartitionSurvey survey = *found;
    const qint64 tombstone = holding.tombstone.value_or(survey.end);
    if (!holding.tombstone)
        appendTombstone(survey, nowMs);
    const auto segments = compaction::segmentsOf(survey, settings);
    // A tombstone whose values are still there has not been cleaned, whatever gaps follow it.
    const auto cleanerFrom = [&](qint64 cleanOffset) {
        return compaction::CleanerModel(survey, segments, settings, std::min(cleanOffset, tombstone), nowMs);
    };
    const Due due = cleanerFrom(survey.cleanOffset.value_or(survey.cleanAtLeast)).firstRunReaching(tombstone + 1);
    return {due.inMs == kNeverMs ? kNeverMs : nowMs + due.inMs, cleanerFrom(survey.cleanUpTo()).holdsOf(tombstone + 1),
            true, holding.tombstone && due.inMs > 0 && isDueIfDeadlineIsNew(survey, settings, tombstone, nowMs)};
}

Wait waitOf(const Holding& holding, const CleanupSettings& settings, const compaction::TopicSurvey& survey,
            qint64 nowMs) {
    const qint64 expiresMs =
        deletesByAge(settings) ? std::max<qint64>(nowMs, expiresAtMs(settings, holding.newestValueMs)) : kNeverMs;
    if (!settings.compact)
        return {expiresMs};
    Wait wait = compactionWait(holding, settings, survey, nowMs);
    wait.untilMs = std::min(wait.untilMs, expiresMs);
    return wait;
}

QString retentionSentence(const Wait& wait, const CleanupSettings& settings, qint64 nowMs) {
    if (wait.untilMs == kNeverMs)
        return deletesBySize(settings)
                   ? Text::tr("The old values stay readable until the partition outgrows retention.bytes.")
                   : Text::tr("The old values stay readable forever, because the topic has no retention limit.");
    if (wait.untilMs <= nowMs)
        return Text::tr(
            "The old values stay readable until retention deletes the newer messages of their segment too.");
    const QString time = format::dayAndClock(wait.untilMs, false);
    return deletesBySize(settings)
               ? Text::tr("The old values stay readable until %1 at least, unless retention.bytes deletes them.")
                     .arg(time)
               : Text::tr("The old values stay readable until retention deletes them, on %1 at the earliest.")
                     .arg(time);
}

QString compactionSentence(const Wait& wait, const CleanupSettings& settings, qint64 nowMs) {
    if (!wait.isKnown)
        return Text::tr(
                   "The old values stay readable until compaction reaches the tombstone, which can take %1 or longer.")
            .arg(format::duration(std::max<qint64>(rollAfterMs(settings), settings.minCompactionLagMs)));
    if (wait.untilMs == kNeverMs)
        return Text::tr("At the current write rate, the old values stay readable for more than a year.");
    if (wait.untilMs > nowMs && wait.mayEndWithWrite)
        return Text::tr("Another tombstone may remove the old values now. Otherwise they stay until %1 at least.")
            .arg(format::dayAndClock(wait.untilMs, false));
    if (wait.untilMs > nowMs)
        return Text::tr("The old values stay readable until %1 at least.")
            .arg(format::dayAndClock(wait.untilMs, false));
    return wait.holds.activeSegment
               ? Text::tr("The old values stay readable until another message is written.")
               : Text::tr("The old values stay readable until compaction runs, which it can at any time.");
}

QStringList reasonsFor(const Wait& wait, const QString& partitions, qint64 nowMs) {
    QStringList reasons;
    if (wait.holds.openTransaction)
        reasons << Text::tr("An open transaction holds compaction back.");
    if (wait.holds.minLag)
        reasons << Text::tr("min.compaction.lag.ms keeps the tombstone from being compacted earlier.");
    if (wait.holds.activeSegment && wait.untilMs != kNeverMs)
        reasons << (wait.untilMs > nowMs
                        ? Text::tr("Compaction then needs one more message in %1, which closes the active segment.")
                        : Text::tr("Compaction needs a new message in %1 to close the active segment. Another "
                                   "tombstone will do."))
                       .arg(partitions);
    if (wait.holds.dirtyRatio)
        reasons << Text::tr(
            "Compaction may also wait until enough of the partition is new (min.cleanable.dirty.ratio).");
    return reasons;
}

} // namespace

Outlook outlookOf(const QList<Holding>& holdings, const CleanupSettings& settings,
                  const compaction::TopicSurvey& survey, qint64 nowMs) {
    Wait all{.untilMs = nowMs, .mayEndWithWrite = true};
    QList<Holding> inActiveSegment;
    for (const auto& holding : holdings) {
        const Wait wait = waitOf(holding, settings, survey, nowMs);
        all = {std::max(all.untilMs, wait.untilMs),
               {all.holds.openTransaction || wait.holds.openTransaction, all.holds.minLag || wait.holds.minLag,
                all.holds.activeSegment || wait.holds.activeSegment, all.holds.dirtyRatio || wait.holds.dirtyRatio},
               all.isKnown && wait.isKnown,
               all.mayEndWithWrite && (wait.mayEndWithWrite || wait.untilMs <= nowMs)};
        if (wait.holds.activeSegment)
            inActiveSegment.append(holding);
    }
    Outlook outlook{.untilMs = all.isKnown && all.untilMs != kNeverMs ? all.untilMs : -1};
    if (!settings.compact) {
        outlook.sentences = {retentionSentence(all, settings, nowMs)};
        return outlook;
    }
    outlook.sentences << compactionSentence(all, settings, nowMs)
                      << reasonsFor(all, partitionsText(inActiveSegment), nowMs);
    // Kafka does not report its segments, so one that seems closed may still be active.
    outlook.mayNeedWrite = all.untilMs <= nowMs || all.mayEndWithWrite;
    if (outlook.mayNeedWrite && outlook.untilMs > nowMs)
        outlook.untilMs = nowMs;
    const qint64 lagMs = std::max<qint64>(kOfferedLagMs, settings.minCompactionLagMs);
    if (lagMs < settings.maxCompactionLagMs && (!all.isKnown || all.holds.dirtyRatio || all.untilMs > nowMs + lagMs))
        outlook.shorterLagMs = lagMs;
    return outlook;
}

Forecaster::Forecaster(const operations::ClusterInfo& cluster, const QString& topic,
                       const topics::SettingValues& settings)
    : m_settings(CleanupSettings::of(settings)) {
    if (!m_settings.compact)
        return;
    const auto metadata = wire::AdminClient(cluster.config).metadata();
    if (const auto* state = metadata ? changes::topicIn(*metadata, topic) : nullptr)
        m_survey = compaction::SurveyEstimator(cluster.config)
                       .survey(cluster.key, *state, compaction::kPlanBytesMax)
                       .value_or(m_survey);
}

Outlook Forecaster::outlook(const QList<Holding>& holdings) const {
    return outlookOf(holdings, m_settings, m_survey, QDateTime::currentMSecsSinceEpoch());
}

QString partitionsText(const QList<Holding>& holdings) {
    QStringList numbers;
    for (const auto& holding : holdings)
        numbers.append(QString::number(holding.partition));
    numbers.removeDuplicates();
    return (numbers.size() == 1 ? Text::tr("partition %1") : Text::tr("partitions %1")).arg(changes::someOf(numbers));
}

} // namespace models::erasure
