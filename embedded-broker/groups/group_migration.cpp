#include "embedded-broker/groups/group_migration.h"

#include "embedded-broker/protocol/messages/consumer_protocol_assignment.h"
#include "embedded-broker/protocol/messages/consumer_protocol_subscription.h"
#include "embedded-broker/protocol/record_frame.h"

#include <algorithm>

namespace broker::groups {
namespace {

/// Versions only ever append fields, so an unknown one is read as the newest known.
template <class Message>
Result<Message> readEmbedded(const Slice& bytes) {
    // The limits of requests do not see the lists in these bytes, which take far more memory when they are decoded.
    if (constexpr std::size_t kEmbeddedBytesMax = 1U << 20; bytes.size() > kEmbeddedBytesMax)
        return fail(ErrorCode::OutOfRange, "a subscription or an assignment is larger than 1 MB");
    protocol::Reader reader(bytes);
    const std::int16_t version = reader.int16();
    return Message::decode(reader, std::min(version, Message::kMaxVersion));
}

template <class Topic>
PartitionSet byTopicId(const std::vector<Topic>& topics, const ClusterView& cluster) {
    PartitionSet partitions;
    for (const auto& each : topics)
        if (const auto topic = cluster.topic(each.topic))
            for (const auto index : each.partitions)
                partitions.insert({topic->id, index});
    return partitions;
}

std::expected<PartitionSet, std::string> readAssignment(const Slice& bytes, const ClusterView& cluster) {
    if (bytes.size() == 0)
        return PartitionSet{};
    const auto assignment = readEmbedded<protocol::ConsumerProtocolAssignment>(bytes);
    if (!assignment)
        return std::unexpected("a member's assignment is malformed");
    if (assignment->userData && assignment->userData->size() > 0)
        return std::unexpected("its assignor attaches user data, which would be lost");
    return byTopicId(assignment->assignedPartitions, cluster);
}

} // namespace

std::optional<ClassicSubscription> readSubscription(const Slice& bytes, const ClusterView& cluster) {
    const auto read = readEmbedded<protocol::ConsumerProtocolSubscription>(bytes);
    if (!read)
        return std::nullopt;
    return ClassicSubscription{std::set(read->topics.begin(), read->topics.end()),
                               read->rackId == "" ? std::nullopt : read->rackId,
                               byTopicId(read->ownedPartitions, cluster)};
}

Slice classicAssignment(const MemberMetadata::Classic& member, const PartitionEpochs& partitions,
                        const ClusterView& cluster) {
    using Assignment = protocol::ConsumerProtocolAssignment;
    Assignment assignment;
    auto& topics = assignment.assignedPartitions;
    for (const auto& [partition, since] : partitions) {
        const auto topic = cluster.topic(partition.topicId);
        if (!topic)
            continue;
        if (topics.empty() || topics.back().topic != topic->name)
            topics.emplace_back().topic = topic->name;
        topics.back().partitions.push_back(partition.index);
    }
    const std::int16_t version = protocol::Reader(member.protocols.front().metadata).int16();
    return protocol::encodeCoordinatorValue(assignment,
                                            std::clamp(version, Assignment::kMinVersion, Assignment::kMaxVersion));
}

std::expected<ConsumerGroup, std::string> toConsumerGroup(const ClassicGroup& classic, const ClusterView& cluster) {
    if (!classic.usesConsumerProtocol())
        return std::unexpected("its members are not consumers");
    ConsumerGroup group;
    group.epoch = group.assignmentEpoch = std::max(classic.generation(), 1);
    for (const auto& [memberId, member] : classic.members()) {
        const auto subscription = readSubscription(member.protocols.front().metadata, cluster);
        if (!subscription)
            return std::unexpected("a member's subscription is malformed");
        const auto assigned = TRY(readAssignment(member.assignment, cluster));
        CurrentAssignment current{classic.generation(), classic.generation(), MemberState::Stable, {}, {}};
        for (const auto& partition : assigned) {
            if (group.isOwned(partition))
                return std::unexpected("its assignor gives a partition to several members");
            current.assigned.emplace(partition, current.epoch);
        }
        group.setCurrent(memberId, std::move(current));
        group.setTarget(memberId, assigned);
        group.setMetadata(memberId, {.instanceId = member.groupInstanceId,
                                     .rackId = subscription->rackId,
                                     .clientId = member.clientId,
                                     .clientHost = member.clientHost,
                                     .topics = subscription->topics,
                                     .regex = {},
                                     .rebalanceTimeoutMs = member.rebalanceTimeoutMs,
                                     .assignor = {},
                                     .classic = MemberMetadata::Classic{member.sessionTimeoutMs, member.protocols}});
    }
    return group;
}

ClassicGroup toClassicGroup(const std::string& groupId, const ConsumerGroup& group, const ClusterView& cluster,
                            WallMs now, bool rebalance) {
    ClassicGroup classic(groupId, now);
    for (const auto& [memberId, each] : group.members()) {
        const MemberMetadata& metadata = each.metadata;
        ClassicMember member;
        member.memberId = memberId;
        member.groupInstanceId = metadata.instanceId;
        member.clientId = metadata.clientId;
        member.clientHost = metadata.clientHost;
        member.rebalanceTimeoutMs = metadata.rebalanceTimeoutMs;
        member.sessionTimeoutMs = metadata.classic->sessionTimeoutMs;
        member.protocolType = kConsumerProtocolType;
        member.protocols = metadata.classic->protocols;
        // What it owns, not its target: the group may be upgraded again before it has rebalanced.
        member.assignment = classicAssignment(*metadata.classic, each.current.owned(), cluster);
        classic.add(std::move(member));
    }
    classic.restore(group.epoch, kConsumerProtocolType, classic.chooseProtocol(), rebalance ? "" : classic.leader(),
                    now);
    return classic;
}

} // namespace broker::groups
