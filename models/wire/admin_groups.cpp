// The part of AdminClient that is about groups and their offsets.
#include "embedded-broker/protocol/messages/consumer_group_describe_request.h"
#include "embedded-broker/protocol/messages/delete_groups_request.h"
#include "embedded-broker/protocol/messages/delete_groups_response.h"
#include "embedded-broker/protocol/messages/describe_groups_request.h"
#include "embedded-broker/protocol/messages/list_groups_request.h"
#include "embedded-broker/protocol/messages/offset_commit_request.h"
#include "embedded-broker/protocol/messages/offset_commit_response.h"
#include "embedded-broker/protocol/messages/offset_delete_request.h"
#include "embedded-broker/protocol/messages/offset_delete_response.h"
#include "embedded-broker/protocol/messages/offset_fetch_request.h"
#include "models/base/reason.h"
#include "models/client/admin_types.h"
#include "models/client/stable_offsets.h"
#include "models/wire/admin_client_private.h"
#include "models/wire/conversions.h"
#include "models/wire/promised.h"
#include "models/wire/share_streams_groups.h"

namespace models::wire {
namespace {

using client::ApprovedPlan;
using client::CommittedOffset;
using client::TopicPartition;

constexpr std::int16_t kGroupIdNotFound = 69;
constexpr std::int16_t kUnsupportedVersion = 35;

} // namespace

Result<QList<client::GroupListing>> AdminClient::groups() {
    if (m_private->unusable)
        return std::unexpected(*m_private->unusable);
    if (m_private->library) {
        auto listed = m_private->library->listGroups().result();
        return listed ? Result<QList<client::GroupListing>>(listed->groups) : std::unexpected(listed.error());
    }
    const auto nodes = TRY(m_private->router.brokers());
    using Response = protocol::ListGroupsResponse;
    const QString what = Attempt::tr("list groups");
    std::vector<client::Answer<QList<client::GroupListing>>> asked;
    for (const auto& node : nodes)
        asked.push_back(answered<Response>(*m_private->router.runtime(), {node.host, node.port},
                                           protocol::ListGroupsRequest{}, what, RequestRouter::kWaitTimeout, {},
                                           [what](const Response& answer) -> Result<QList<client::GroupListing>> {
                                               if (answer.errorCode != 0)
                                                   return std::unexpected(kafkaError(what, answer.errorCode));
                                               QList<client::GroupListing> some;
                                               for (const auto& group : answer.groups)
                                                   if (const auto listing = listingOf(group))
                                                       some.append(*listing);
                                               return some;
                                           }));
    QMap<QString, client::GroupListing> all;
    std::optional<Error> failed;
    bool any = false;
    for (auto& future : asked) {
        const auto some = future.result();
        any = any || some;
        if (!some)
            failed = some.error();
        for (const auto& listing : some.value_or(QList<client::GroupListing>()))
            all.insert(listing.id, listing);
    }
    if (!any && failed)
        return std::unexpected(*failed);
    return all.values();
}

Result<client::GroupDescription> AdminClient::group(const QString& id) {
    if (m_private->unusable)
        return std::unexpected(*m_private->unusable);
    const QString what = Attempt::tr("describe group %1").arg(id);
    if (m_private->library) {
        auto described = TRY(m_private->library->describeGroups({id}).result());
        if (described.isEmpty())
            return fail(ErrorCode::NotFound, what, Reason::tr("there is no such group"));
        if (described.first().error)
            return std::unexpected(*described.first().error);
        return described.first();
    }
    client::Node coordinator;
    const auto find = [&]() -> Result<Address> {
        const auto node = TRY(m_private->router.coordinator(id));
        coordinator = node;
        return Address{node.host, node.port};
    };
    protocol::ConsumerGroupDescribeRequest request;
    request.groupIds = {id.toStdString()};
    const auto codeOf = [](const auto& response) { return firstCode(response.groups); };
    const auto answer = m_private->router.found<protocol::ConsumerGroupDescribeResponse>(
        find, request, what, {}, RequestRouter::Kind::Question, codeOf);
    if (!answer && answer.error().code != ErrorCode::Unsupported)
        return std::unexpected(answer.error());
    if (answer && !answer->groups.empty() && answer->groups[0].errorCode != kGroupIdNotFound &&
        answer->groups[0].errorCode != kUnsupportedVersion) {
        auto group = consumerGroup(coordinator, answer->groups[0]);
        return group.error ? std::unexpected(*group.error) : Result<client::GroupDescription>(std::move(group));
    }
    protocol::DescribeGroupsRequest classic;
    classic.groups = {id.toStdString()};
    const auto described = TRY(m_private->router.found<protocol::DescribeGroupsResponse>(
        find, classic, what, {}, RequestRouter::Kind::Question, codeOf));
    if (described.groups.empty())
        return fail(ErrorCode::Corrupt, what, Reason::tr("missing from the broker's response"));
    auto group = classicGroup(coordinator, described.groups[0]);
    if (described.groups[0].errorCode == kGroupIdNotFound) { // so Kafka says from version 6 on what was a state before
        if (auto other = TRY(shareOrStreamsGroup(m_private->router, coordinator, id)))
            return std::move(*other);
        group.error.reset();
        group.state = QStringLiteral("Dead");
    }
    return group.error ? std::unexpected(*group.error) : Result<client::GroupDescription>(std::move(group));
}

Result<QList<CommittedOffset>> AdminClient::Private::committed(const QString& group,
                                                               const QList<TopicPartition>& partitions, bool stable) {
    const QString what = Attempt::tr("committed offsets of group %1").arg(group);
    protocol::OffsetFetchRequest request;
    request.requireStable = stable; // Kafka 2.5 and later
    request.groupId = group.toStdString();
    auto& several = request.groups.emplace_back();
    several.groupId = request.groupId;
    if (partitions.isEmpty()) {
        request.topics = std::nullopt; // all
        several.topics = std::nullopt;
    }
    for (const auto& partition : partitions) {
        topicOf(*request.topics, partition.topic).partitionIndexes.push_back(partition.partition);
        topicOf(*several.topics, partition.topic).partitionIndexes.push_back(partition.partition);
    }
    using Response = protocol::OffsetFetchResponse;
    const auto codeOf = [](const Response& response) {
        if (response.groups.empty())
            return response.errorCode != 0 ? response.errorCode : firstPartitionCode(response.topics);
        return response.groups[0].errorCode != 0 ? response.groups[0].errorCode
                                                 : firstPartitionCode(response.groups[0].topics);
    };
    auto answer = ofCoordinator<Response>(group, request, what, kSeveralGroups, RequestRouter::Kind::Question, codeOf);
    if (!answer && answer.error().code == ErrorCode::Unsupported) // Kafka before 3.0, Redpanda
        answer = ofCoordinator<Response>(group, request, what, kOneGroup, RequestRouter::Kind::Question, codeOf);
    if (!answer)
        return std::unexpected(answer.error());
    const std::int16_t code = answer->groups.empty() ? answer->errorCode : answer->groups[0].errorCode;
    if (code == kGroupIdNotFound)
        return QList<CommittedOffset>();
    if (code != 0)
        return std::unexpected(kafkaError(what, code));
    auto offsets =
        answer->groups.empty() ? committedIn(group, answer->topics) : committedIn(group, answer->groups[0].topics);
    for (const auto& offset : offsets)
        if (offset.error && offset.error->code == ErrorCode::Busy) // a transaction that does not end in time
            return std::unexpected(*offset.error);
    return offsets;
}

Result<QList<CommittedOffset>> AdminClient::committed(const QString& group) {
    if (m_private->unusable)
        return std::unexpected(*m_private->unusable);
    return m_private->library ? m_private->library->committedOffsets(group).result()
                              : m_private->committed(group, {}, false);
}

Result<QList<CommittedOffset>> AdminClient::stableCommitted(const QString& group,
                                                            const QList<TopicPartition>& partitions) {
    if (m_private->unusable)
        return std::unexpected(*m_private->unusable);
    return m_private->library
               ? client::stableOffsets(m_private->library->config(), group, partitions, RequestRouter::kTimeout)
               : m_private->committed(group, partitions, true);
}

Result<void> AdminClient::deleteGroup(const ApprovedPlan& plan, const QString& group) {
    if (m_private->unusable)
        return std::unexpected(*m_private->unusable);
    if (m_private->library)
        return firstOf(m_private->library->deleteGroups(plan, {group}).result());
    const QString what = Attempt::tr("delete group %1").arg(group);
    protocol::DeleteGroupsRequest request;
    request.groupsNames = {group.toStdString()};
    const auto answer = m_private->ofCoordinator<protocol::DeleteGroupsResponse>(
        group, request, what, {}, RequestRouter::Kind::Change,
        [](const auto& response) { return firstCode(response.results); });
    return answer ? outcomeOf(what, answer->results) : std::unexpected(answer.error());
}

Result<QList<CommittedOffset>> AdminClient::commitOffsets(const ApprovedPlan& plan, const QString& group,
                                                          const QList<CommittedOffset>& offsets) {
    if (m_private->unusable)
        return std::unexpected(*m_private->unusable);
    if (m_private->library)
        return m_private->library->alterCommittedOffsets(plan, group, offsets).result();
    const QString what = Attempt::tr("set offsets of group %1").arg(group);
    protocol::OffsetCommitRequest request; // of no member: taken while the group is empty
    request.groupId = group.toStdString();
    for (const auto& offset : offsets) {
        auto& each = topicOf(request.topics, offset.partition.topic).partitions.emplace_back();
        each.partitionIndex = offset.partition.partition;
        each.committedOffset = offset.offset;
        each.committedLeaderEpoch = offset.leaderEpoch;
        each.committedMetadata = offset.metadata.toStdString();
    }
    const auto answer = m_private->ofCoordinator<protocol::OffsetCommitResponse>(
        group, request, what, {.last = 9}, RequestRouter::Kind::Change, // from 10 on topics are named by ids
        [](const auto& response) { return firstPartitionCode(response.topics); });
    if (!answer)
        return std::unexpected(answer.error());
    QList<CommittedOffset> all;
    for (const auto& topic : answer->topics)
        for (const auto& each : topic.partitions) {
            CommittedOffset offset;
            offset.partition = {QString::fromStdString(topic.name), each.partitionIndex};
            if (each.errorCode != 0)
                offset.error = kafkaError(what, each.errorCode);
            all.append(offset);
        }
    return all;
}

Result<QList<CommittedOffset>> AdminClient::deleteOffsets(const ApprovedPlan& plan, const QString& group,
                                                          const QList<CommittedOffset>& offsets) {
    if (m_private->unusable)
        return std::unexpected(*m_private->unusable);
    if (m_private->library)
        return m_private->library->deleteCommittedOffsets(plan, group, offsets).result();
    const QString what = Attempt::tr("delete offsets of group %1").arg(group);
    protocol::OffsetDeleteRequest request;
    request.groupId = group.toStdString();
    for (const auto& offset : offsets)
        topicOf(request.topics, offset.partition.topic).partitions.emplace_back().partitionIndex =
            offset.partition.partition;
    const auto answer = m_private->ofCoordinator<protocol::OffsetDeleteResponse>(
        group, request, what, {}, RequestRouter::Kind::Change, [](const auto& response) {
            return response.errorCode != 0 ? response.errorCode : firstPartitionCode(response.topics);
        });
    if (!answer)
        return std::unexpected(answer.error());
    if (answer->errorCode != 0)
        return std::unexpected(kafkaError(what, answer->errorCode));
    QList<CommittedOffset> all;
    for (const auto& topic : answer->topics)
        for (const auto& each : topic.partitions) {
            CommittedOffset offset;
            offset.partition = {QString::fromStdString(topic.name), each.partitionIndex};
            if (each.errorCode != 0)
                offset.error = kafkaError(what, each.errorCode);
            all.append(offset);
        }
    return all;
}

} // namespace models::wire
