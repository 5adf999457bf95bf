#pragma once
// Says in sentences what new settings change about compaction, for plans and for the preview.

#include "models/compaction/forecast.h"
#include "models/compaction/topic_survey.h"
#include "models/topics/cleanup_effects.h"

namespace models::compaction {

/// A plan reads no more of a topic than this. For a larger topic it gives a lower bound.
inline constexpr qint64 kPlanBytesMax = 32'000'000;

/// Compares what the two settings remove by compaction once the segments have rolled. Retention is not included.
topics::CleanupSentences compareCompaction(const TopicSurvey& survey, const CleanupSettings& inForce,
                                           const CleanupSettings& wanted, qint64 nowMs);

/// Reads topics for plans and queries. Thread-safe.
class SurveyEstimator : public topics::CompactionEstimator {
public:
    explicit SurveyEstimator(client::ClientConfig config)
        : m_config(std::move(config)) {}
    Result<topics::CleanupSentences> estimate(const QString& clusterKey, const client::TopicState& topic,
                                              const topics::SettingValues& before,
                                              const topics::SettingValues& after) override;
    /// Reads up to `bytesMax` of the topic, or all of it if that is 0.
    Result<TopicSurvey> survey(const QString& clusterKey, const client::TopicState& topic, qint64 bytesMax);
    void cancel() override { m_cancelled = true; }

private:
    const client::ClientConfig m_config;
    std::atomic<bool> m_cancelled = false;
    std::mutex m_mutex; ///< Guards the members below.
    QString m_recentId; ///< A change is planned several times in a row, so the last large survey is kept for a while.
    TopicSurvey m_recent;
};

/// Provides a SurveyEstimator, also as the topics::CompactionEstimator.
void provideEstimator(operations::Backends& backends, const client::ClientConfig& config);

} // namespace models::compaction
