#pragma once
// Inside models/wire: answers as the models' plain values, for whoever asks the same question in another way.

#include "embedded-broker/protocol/messages/consumer_group_describe_response.h"
#include "embedded-broker/protocol/messages/describe_configs_request.h"
#include "embedded-broker/protocol/messages/describe_configs_response.h"
#include "embedded-broker/protocol/messages/describe_groups_response.h"
#include "embedded-broker/protocol/messages/list_groups_response.h"
#include "embedded-broker/protocol/messages/list_offsets_request.h"
#include "embedded-broker/protocol/messages/list_offsets_response.h"
#include "embedded-broker/protocol/messages/metadata_response.h"
#include "embedded-broker/protocol/messages/offset_fetch_response.h"
#include "models/client/kafka_types.h"
#include "models/wire/kafka_error.h"
#include "models/wire/question.h"
#include "models/wire/wire_client.h"

#include <algorithm>

namespace models::wire {

client::ClusterMetadata metadataOf(const protocol::MetadataResponse& answer);

/// Of partitions with one leader. Earlier versions answer in a form of their own, or take "the latest timestamp" for a
/// time long ago.
protocol::ListOffsetsRequest offsetsRequest(const QList<client::OffsetQuery>& queries,
                                            std::chrono::milliseconds timeout, bool committed = false);
Versions offsetsVersions(const QList<client::OffsetQuery>& queries);
QList<client::OffsetResult> offsetsIn(const protocol::ListOffsetsResponse& answer);

/// Kafka's number of the kind.
std::int8_t resourceType(client::ResourceKind kind);
/// Only the entries of these names, none = all.
protocol::DescribeConfigsRequest configsRequest(client::ResourceKind kind, const QStringList& resources,
                                                const QStringList& names);
ConfigsByName configsIn(const protocol::DescribeConfigsResponse& answer);

/// Nothing for groups that read no topics, such as those of Connect workers.
std::optional<client::GroupListing> listingOf(const protocol::ListGroupsResponse::ListedGroup& group);
/// The assignment of a member of a classic consumer group. Bytes that are not one give nothing.
QList<client::TopicPartition> assignmentOf(const broker::Slice& bytes);
client::GroupDescription classicGroup(const client::Node& coordinator,
                                      const protocol::DescribeGroupsResponse::DescribedGroup& from);
client::GroupDescription consumerGroup(const client::Node& coordinator,
                                       const protocol::ConsumerGroupDescribeResponse::DescribedGroup& from);

/// OffsetFetch asks for one group or, from version 8 on, for several.
inline constexpr Versions kOneGroup{2, 7};      ///< the first that takes "all topics"
inline constexpr Versions kSeveralGroups{8, 9}; ///< 9 still names topics
/// The topics of its answer, in either form.
template <class Topics>
QList<client::CommittedOffset> committedIn(const QString& group, const Topics& topics) {
    QList<client::CommittedOffset> offsets;
    for (const auto& topic : topics)
        for (const auto& partition : topic.partitions)
            offsets.append({{QString::fromStdString(topic.name), partition.partitionIndex},
                            partition.committedOffset < 0 ? client::kUnknown : partition.committedOffset,
                            partition.committedLeaderEpoch,
                            QString::fromStdString(partition.metadata.value_or(std::string())),
                            partition.errorCode == 0 ? std::nullopt
                                                     : std::optional<Error>(kafkaError(group, partition.errorCode))});
    std::sort(offsets.begin(), offsets.end(), [](const auto& a, const auto& b) { return a.partition < b.partition; });
    return offsets;
}

} // namespace models::wire
