#include "models/compaction/survey_estimator.h"

#include "models/base/format.h"
#include "models/operations/harm.h"
#include "models/topics/topic_plans.h"

#include <QCoreApplication>
#include <QDateTime>
#include <cmath>

namespace models::compaction {
namespace {

struct EstimateText {
    Q_DECLARE_TR_FUNCTIONS(Compaction)
};

constexpr qint64 kReusedSurveyMs = 30'000;
constexpr qint64 kReusedSurveyBytesMin = 1'000'000; ///< A smaller topic is simply read again.

bool comesEarlier(qint64 firstMs, qint64 secondMs) {
    return firstMs >= 0 && (secondMs < 0 || firstMs < secondMs);
}

bool removesEarlier(const TopicForecast& first, const TopicForecast& second) {
    return first.removableRecords > second.removableRecords || comesEarlier(first.eventualInMs, second.eventualInMs) ||
           comesEarlier(first.inMs, second.inMs);
}

} // namespace

QString removedAmount(const TopicSurvey& survey, const TopicForecast& picture) {
    const QString count = format::count(std::llround(picture.eventualRecords));
    const QString bytes = format::bytes(std::llround(picture.eventualBytes));
    return (survey.complete() ? EstimateText::tr("about %1 of %2 (%3)")
                              : EstimateText::tr("at least %1 of the first %2 (%3)"))
        .arg(count, topics::messagesText(survey.records()), bytes);
}

QStringList removalTimes(const TopicForecast& picture, const CompactionSettings& wanted) {
    double atOnce = 0;
    for (const auto& partition : picture.partitions)
        atOnce += partition.when == When::Now ? partition.removableRecords : 0;
    if (atOnce >= picture.eventualRecords)
        return {EstimateText::tr("The log cleaner starts on this in its next round, usually within a minute.")};
    QStringList sentences;
    if (atOnce >= 1)
        sentences.append(EstimateText::tr("The log cleaner removes about %1 in its next rounds.")
                             .arg(topics::messagesText(std::llround(atOnce))));
    if (picture.eventualInMs < 0)
        sentences.append(EstimateText::tr(
            "Messages in the active segments are removed only after a new message makes those segments roll."));
    else if (picture.eventualInMs == 0)
        sentences.append(EstimateText::tr("Compaction can finish as soon as new messages make the active segments "
                                          "roll and enough of the log is dirty."));
    else
        sentences.append(EstimateText::tr("Compaction finishes %1 at the earliest, once the active segments "
                                          "have rolled. Segments roll only while messages arrive.")
                             .arg(whenText(When::ByRatio, picture.eventualInMs)));
    if (wanted.lagMaxMs == kNoLimit)
        sentences.append(EstimateText::tr("Set max.compaction.lag.ms to limit that wait."));
    return sentences;
}

topics::CleanupSentences compareCompaction(const TopicSurvey& survey, const CompactionSettings& inForce,
                                           const CompactionSettings& wanted, qint64 nowMs) {
    const auto before = compactionForecast(survey.partitions, inForce, inForce, nowMs);
    const auto after = compactionForecast(survey.partitions, inForce, wanted, nowMs);
    const bool complete = survey.complete();
    topics::CleanupSentences sentences;
    if (!wanted.compacts) {
        if (before.eventualRecords >= 1)
            sentences.consequences.append(
                EstimateText::tr("Compaction stops. It would have removed %1.").arg(removedAmount(survey, before)));
        return sentences;
    }
    // The times of a partial survey mean nothing, so it goes by the direction of the settings.
    const bool earlier = complete ? removesEarlier(after, before)
                                  : wanted.lagMinMs < inForce.lagMinMs || wanted.rollMs() < inForce.rollMs() ||
                                        wanted.dirtyRatioMin < inForce.dirtyRatioMin ||
                                        wanted.segmentBytes < inForce.segmentBytes;
    if (after.eventualRecords < 1 && complete) {
        sentences.consequences.append(EstimateText::tr(
            "Compaction has nothing to remove yet. It removes a message once a newer one has the same key."));
    } else if (after.eventualRecords < 1) {
        if (!inForce.compacts || earlier)
            sentences.losses.append(EstimateText::tr("Compaction will permanently remove all but the newest message of "
                                                     "each key. Their number is unknown."));
    } else if (!inForce.compacts || earlier) {
        sentences.losses.append(
            (inForce.compacts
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
        sentences.consequences += removalTimes(after, wanted);
    const qint64 keyless = survey.keyless();
    sentences.allHaveKeys = complete && keyless == 0;
    if (keyless > 0 && !inForce.compacts)
        sentences.harms.append({operations::HarmKind::DataLoss,
                                EstimateText::tr("The topic holds %1 without a key. A compacted topic refuses such "
                                                 "messages, and the cleaner removes existing ones.")
                                    .arg(topics::messagesText(keyless))});
    return sentences;
}

Result<TopicSurvey> SurveyEstimator::survey(const client::TopicState& topic, qint64 bytesMax) {
    for (const auto& partition : topic.partitions)
        if (partition.leader < 0)
            return fail(ErrorCode::Unreachable, EstimateText::tr("read %1").arg(topic.name),
                        EstimateText::tr("partition %1 has no leader").arg(partition.partition));
    SurveyOptions options;
    options.bytesMax = bytesMax;
    if (bytesMax > 0)
        options.timeout = std::chrono::seconds(5);
    return surveyTopic(m_config, topic.name, options, [this](qint64, qint64, qint64) { return !m_cancelled; });
}

Result<topics::CleanupSentences> SurveyEstimator::estimate(const client::TopicState& topic,
                                                           const topics::SettingValues& before,
                                                           const topics::SettingValues& after) {
    const std::lock_guard lock(m_mutex);
    if (m_recent.topic != topic.name || m_recentId != topic.topicId || m_recent.bytesRead < kReusedSurveyBytesMin ||
        QDateTime::currentMSecsSinceEpoch() - m_recent.takenMs > kReusedSurveyMs) {
        m_recent = TRY(survey(topic, kPlanBytesMax));
        m_recentId = topic.topicId;
    }
    return compareCompaction(m_recent, CompactionSettings::of(before), CompactionSettings::of(after),
                             QDateTime::currentMSecsSinceEpoch());
}

void provideEstimator(operations::Backends& backends, const client::ClientConfig& config) {
    const auto estimator = std::make_shared<SurveyEstimator>(config);
    backends.provide<SurveyEstimator>([estimator]() -> Result<std::shared_ptr<SurveyEstimator>> { return estimator; });
    backends.provide<topics::CompactionEstimator>(
        [estimator]() -> Result<std::shared_ptr<topics::CompactionEstimator>> { return estimator; });
}

} // namespace models::compaction
