#pragma once
// What new retention or compaction settings will remove, and when. The calls block.

#include "models/client/kafka_types.h"
#include "models/operations/change.h"

namespace models::topics {

/// Values by the names of settings.
using SettingValues = QHash<QString, QString>;

/// New values. A default that could not be read has none.
using ChangedSettings = QHash<QString, std::optional<QString>>;

struct CleanupSentences {
    QStringList losses = {}; ///< About messages that will be removed.
    QStringList consequences = {};
    QStringList warnings = {};
    QList<operations::Harm> harms = {};
    QHash<QString, QString> withCopy = {}; ///< By loss, what is said instead if a copy of the messages is kept.
    bool allHaveKeys = false;              ///< The whole topic was read, and no message lacks a key.
    QStringList shortenedTopics = {};      ///< See describeCleanup().
};

/// A back end that reads a topic's keys to tell what compaction will remove. models/compaction provides it.
class CompactionEstimator {
public:
    virtual ~CompactionEstimator() = default;
    virtual void cancel() = 0;
    virtual Result<CleanupSentences> estimate(const client::TopicState& topic, const SettingValues& before,
                                              const SettingValues& after) = 0;
};

/// Adds to the plan what follows when the resource's settings change. The settings of brokers apply to the topics that
/// inherit them. If messages will be removed, or if that cannot be ruled out, the plan becomes destructive.
/// It returns the topics that inherit a shorter retention from brokers, or none if they are not all known.
QStringList describeCleanup(operations::Context& context, const client::ConfigResource& resource,
                            const SettingValues& before, const ChangedSettings& after, operations::Plan& plan);

} // namespace models::topics
