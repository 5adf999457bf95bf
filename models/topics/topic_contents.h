#pragma once
// How much topics hold. The calls block, but not for long: what cannot be read in a few seconds is reported as unknown.

#include "models/base/certainty.h"
#include "models/client/admin_types.h"
#include "models/operations/context.h"

namespace models::topics {

struct PartitionContents {
    qint64 first = client::kUnknown;
    qint64 end = client::kUnknown;
    qint64 bytes = client::kUnknown;    ///< The size of one replica.
    std::optional<Error> error = {};    ///< Why the offsets are unknown.
    qint64 newestMs = client::kUnknown; ///< The highest timestamp of its messages.
    bool operator==(const PartitionContents&) const = default;
    /// The number of offsets. Transaction markers and gaps left by compaction are included.
    [[nodiscard]] qint64 messages() const { return error ? client::kUnknown : end - first; }
};

struct TopicContents {
    QMap<int, PartitionContents> partitions;
    bool operator==(const TopicContents&) const = default;
    /// AtLeast if some partitions could not be counted, and Unknown if none could.
    [[nodiscard]] Figure messages() const;
    [[nodiscard]] Figure bytes() const;
    /// A clause such as "partitions 1, 2 could not be read (no leader)". Empty if all partitions were counted.
    [[nodiscard]] QString whyUncounted() const;
};

using TopicList = QList<const client::TopicState*>;

/// Reads the offsets of all these topics together. The result is keyed by topic name.
QHash<QString, TopicContents> contentsOf(operations::Context& context, const TopicList& topics);
TopicContents contentsOf(operations::Context& context, const client::TopicState& topic);

/// Fills in `newestMs` of the partitions that have messages. That needs Kafka 3.0.
void addNewestTimes(operations::Context& context, QHash<QString, TopicContents>& all);

/// Fills in the sizes that the brokers report. That needs the right to describe the cluster.
void addSizes(operations::Context& context, const client::TopicState& topic, TopicContents& contents);

} // namespace models::topics
