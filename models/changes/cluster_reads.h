#pragma once
// What the plans of several features ask of a cluster, and how they word it. The calls block.

#include "models/base/certainty.h"
#include "models/client/admin_types.h"
#include "models/operations/change.h"

namespace models::changes {

/// The metadata of all topics that the login can see, read once for each context.
Result<client::ClusterMetadata> metadataOf(operations::Context& context);
/// The settings of a topic, a broker or a group, or those that all brokers share.
Result<QList<client::ConfigEntry>> settingsOf(operations::Context& context, const client::ConfigResource& resource);
/// A group's committed offsets, or the start offsets of a share group.
Result<QList<client::CommittedOffset>> groupOffsets(operations::Context& context, const QString& group, bool share);
/// Up to 20 groups that have offsets in the topic. It is for warnings, so it never fails a plan.
QStringList groupsOf(operations::Context& context, const QString& topic);
/// Exact if the login sees all topics; otherwise AtLeast, with the reason. For lists and for plans that claim "all".
Certainty topicVisibility(operations::Context& context);
/// The same for groups.
Certainty groupVisibility(operations::Context& context);

/// Returns null if there is no such topic.
const client::TopicState* topicIn(const client::ClusterMetadata& metadata, const QString& name);
/// The partition of __consumer_offsets that holds the group. `offsets` must have partitions.
const client::PartitionState& offsetsPartitionOf(const QString& group, const client::TopicState& offsets);
QMap<client::TopicPartition, client::PartitionState> partitionStates(const client::ClusterMetadata& metadata);

/// The plan relies on this very topic, and not on another one that is created under its name later.
operations::Assumption assumeSameTopic(const client::TopicState& topic);
/// The plan relies on a number of messages: an empty topic must stay empty, and another one may grow a little.
operations::Assumption assumeMessageCount(const QString& topic, qint64 messages);

/// "6 partitions, 3 replicas"
QString sized(const client::TopicState& topic);
/// "6 partitions"
QString partitionCount(qsizetype count);
/// "a, b, c, d and 12 more"
QString someOf(const QStringList& names);

} // namespace models::changes
