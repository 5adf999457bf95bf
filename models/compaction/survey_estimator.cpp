#include "models/compaction/survey_estimator.h"

#include "models/compaction/cleanup_words.h"
#include "models/operations/harm.h"
#include "models/topics/topic_plans.h"

#include <QCoreApplication>
#include <QDateTime>

namespace models::compaction {
namespace {

struct EstimateText {
    Q_DECLARE_TR_FUNCTIONS(Compaction)
};

constexpr qint64 kReusedSurveyMs = 30'000;
constexpr qint64 kReusedSurveyBytesMin = 1'000'000; ///< A smaller topic is simply read again.

/// A smaller gain than a second comes from rounding.
bool comesEarlier(const Due& first, const Due& second) {
    return first.inMs < second.inMs - 1000 || (first.isNow() && !second.isNow());
}

bool removesEarlier(const CompactionForecast& first, const CompactionForecast& second) {
    return first.removableRecords > second.removableRecords || comesEarlier(first.finished, second.finished) ||
           comesEarlier(first.next, second.next) || (second.holds.dirtyRatio && !first.holds.dirtyRatio);
}

bool tendsToRemoveEarlier(const CleanupSettings& wanted, const CleanupSettings& inForce) {
    return wanted.minCompactionLagMs < inForce.minCompactionLagMs ||
           wanted.maxCompactionLagMs < inForce.maxCompactionLagMs || rollAfterMs(wanted) < rollAfterMs(inForce) ||
           wanted.minCleanableDirtyRatio < inForce.minCleanableDirtyRatio || wanted.segmentBytes < inForce.segmentBytes;
}

} // namespace

namespace {

/// A start that lies in the future needs no reasons here. The preview and samsa topic compaction give them.
QStringList timingSentences(const CompactionForecast& forecast, const CleanupSettings& wanted) {
    QStringList sentences{firstCompactionSentence(forecast)};
    const bool hasStart = forecast.next.kind == Due::Kind::At && forecast.next.inMs > 0;
    if (!hasStart || forecast.holds.openTransaction)
        sentences += holdSentences(forecast, wanted);
    return sentences;
}

} // namespace

topics::CleanupSentences compareCompaction(const TopicSurvey& survey, const CleanupSettings& inForce,
                                           const CleanupSettings& wanted, qint64 nowMs) {
    const auto before = forecastCompaction(survey.partitions, inForce, inForce, nowMs);
    const auto after = forecastCompaction(survey.partitions, inForce, wanted, nowMs);
    const bool complete = survey.complete();
    topics::CleanupSentences sentences;
    if (!wanted.compact) {
        if (before.eventualRecords >= 1)
            sentences.consequences.append(
                EstimateText::tr("Compaction stops. It would have removed %1.").arg(removedAmount(survey, before)));
        return sentences;
    }
    // The times of a partial survey mean nothing, so it goes by the direction of the settings.
    const bool earlier = complete ? removesEarlier(after, before) : tendsToRemoveEarlier(wanted, inForce);
    if (after.eventualRecords < 1 && complete) {
        sentences.consequences.append(EstimateText::tr(
            "Compaction has nothing to remove yet. It removes a message once a newer one has the same key."));
    } else if (after.eventualRecords < 1) {
        if (!inForce.compact || earlier)
            sentences.losses.append(EstimateText::tr("Compaction will permanently remove all but the newest message of "
                                                     "each key. Their number is unknown."));
    } else if (!inForce.compact || earlier) {
        sentences.losses.append(
            (inForce.compact
                 ? EstimateText::tr("Compaction will permanently remove %1, sooner than with the current settings.")
                 : EstimateText::tr("Compaction will permanently remove %1, which the current settings keep."))
                .arg(removedAmount(survey, after)));
    } else {
        sentences.consequences.append(
            EstimateText::tr("Compaction will remove %1 with either settings, and no sooner with the new ones.")
                .arg(removedAmount(survey, after)));
    }
    if (!complete)
        sentences.warnings.append(EstimateText::tr("The estimate covers only a part of the topic (%1). The topic's "
                                                   "Settings page and samsa topic compaction can read all of it.")
                                      .arg(survey.problems.value(0)));
    else if (after.eventualRecords >= 1)
        sentences.consequences += timingSentences(after, wanted);
    const qint64 keyless = survey.keyless();
    sentences.allHaveKeys = complete && keyless == 0;
    if (keyless > 0 && !inForce.compact)
        sentences.harms.append({operations::HarmKind::DataLoss,
                                EstimateText::tr("The topic holds %1 without a key. A compacted topic refuses such "
                                                 "messages, and the cleaner removes existing ones.")
                                    .arg(topics::messagesText(keyless))});
    return sentences;
}

Result<TopicSurvey> SurveyEstimator::survey(const QString& clusterKey, const client::TopicState& topic,
                                            qint64 bytesMax) {
    for (const auto& partition : topic.partitions)
        if (partition.leader < 0)
            return fail(ErrorCode::Unreachable, EstimateText::tr("read %1").arg(topic.name),
                        EstimateText::tr("partition %1 has no leader").arg(partition.partition));
    auto options = withLocalStorage({}, clusterKey);
    for (const auto& partition : topic.partitions)
        options.local.leaders.insert(partition.partition, partition.leader);
    options.bytesMax = bytesMax;
    if (bytesMax > 0)
        options.timeout = std::chrono::seconds(5);
    return surveyTopic(m_config, topic.name, options, [this](qint64, qint64, qint64) { return !m_cancelled; });
}

Result<topics::CleanupSentences> SurveyEstimator::estimate(const QString& clusterKey, const client::TopicState& topic,
                                                           const topics::SettingValues& before,
                                                           const topics::SettingValues& after) {
    const std::lock_guard lock(m_mutex);
    if (m_recent.topic != topic.name || m_recentId != topic.topicId || m_recent.bytesRead < kReusedSurveyBytesMin ||
        QDateTime::currentMSecsSinceEpoch() - m_recent.takenMs > kReusedSurveyMs) {
        m_recent = TRY(survey(clusterKey, topic, kPlanBytesMax));
        m_recentId = topic.topicId;
    }
    return compareCompaction(m_recent, CleanupSettings::of(before), CleanupSettings::of(after),
                             QDateTime::currentMSecsSinceEpoch());
}

void provideEstimator(operations::Backends& backends, const client::ClientConfig& config) {
    const auto estimator = std::make_shared<SurveyEstimator>(config);
    backends.provide<SurveyEstimator>([estimator]() -> Result<std::shared_ptr<SurveyEstimator>> { return estimator; });
    backends.provide<topics::CompactionEstimator>(
        [estimator]() -> Result<std::shared_ptr<topics::CompactionEstimator>> { return estimator; });
}

} // namespace models::compaction
