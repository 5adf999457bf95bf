#pragma once
// What new retention or compaction settings will remove, and when. The calls block.

#include "models/client/kafka_types.h"
#include "models/operations/change.h"
#include "models/topics/cleanup_settings.h"

namespace models::topics {

/// New values. A default that could not be read has none.
using ChangedSettings = QHash<QString, std::optional<QString>>;

/// A setting whose new value is unknown keeps its old one.
SettingValues valuesAfter(SettingValues before, const ChangedSettings& changed);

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
    virtual Result<CleanupSentences> estimate(const QString& clusterKey, const client::TopicState& topic,
                                              const SettingValues& before, const SettingValues& after) = 0;
};

/// Says that a limit such as retention.bytes is for each partition, and what that adds up to if `partitions` is above
/// zero. It is empty for any other setting.
QString sizeLimitSentence(const QString& name, const QString& value, qint64 partitions);

/// Adds to the plan what follows when the resource's settings change. The settings of brokers apply to the topics that
/// inherit them. If messages will be removed, or if that cannot be ruled out, the plan becomes destructive.
/// It returns the topics that inherit a shorter retention from brokers, or none if they are not all known.
QStringList describeCleanup(operations::Context& context, const client::ConfigResource& resource,
                            const SettingValues& before, const ChangedSettings& after, operations::Plan& plan);

} // namespace models::topics
