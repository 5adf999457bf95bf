#include "app/demo/held_group.h"

#include "embedded-broker/protocol/kafka_error.h"
#include "embedded-broker/protocol/messages/describe_groups_request.h"
#include "embedded-broker/protocol/messages/describe_groups_response.h"
#include "embedded-broker/protocol/messages/heartbeat_request.h"
#include "embedded-broker/protocol/messages/heartbeat_response.h"
#include "embedded-broker/protocol/messages/join_group_request.h"
#include "embedded-broker/protocol/messages/join_group_response.h"
#include "embedded-broker/protocol/messages/leave_group_request.h"
#include "embedded-broker/protocol/messages/leave_group_response.h"
#include "embedded-broker/protocol/messages/offset_commit_request.h"
#include "embedded-broker/protocol/messages/offset_commit_response.h"

#include <algorithm>

namespace app::demo {
namespace {

namespace protocol = broker::protocol;
using namespace Qt::StringLiterals;
using models::ErrorCode;
using models::Result;
using models::wire::RequestRouter;
using models::wire::Versions;

/// If the demo is killed, its placeholder holds the group for no longer than this.
constexpr std::int32_t kPlaceholderSessionMs = 20'000;
constexpr std::int32_t kHoldMaxMs = 300'000;
constexpr Versions kJoinsWithoutId{.last = 3}, kLeavesAlone{.last = 2}, kCommitsByName{.first = 6, .last = 9};

/// ownership.h recognizes the demo's members by the start of their client IDs.
models::client::ClientConfig asPlaceholder(models::client::ClientConfig config, const ShopGroup& group) {
    config.set(u"client.id"_s, QString::fromLatin1(group.name) + u"-placeholder"_s);
    return config;
}

} // namespace

HeldGroup::HeldGroup(models::client::ClientConfig config, const ShopGroup& group)
    : m_group(group)
    , m_router(asPlaceholder(std::move(config), group)) {}

template <class Response, class Request, class CodeOf>
Result<Response> HeldGroup::ask(const Request& request, Versions versions, CodeOf codeOf) {
    const QString name = QString::fromLatin1(m_group.name);
    const auto coordinator = [&]() -> Result<models::wire::Address> {
        const auto node = TRY(m_router.coordinator(name));
        return models::wire::Address{node.host, node.port};
    };
    auto response = m_router.found<Response>(coordinator, request, name, versions, RequestRouter::Kind::Change, codeOf);
    if (response && codeOf(*response) != 0)
        return std::unexpected(models::wire::kafkaError(name, codeOf(*response)));
    return response;
}

HeldGroup::~HeldGroup() {
    if (m_memberId.empty())
        return;
    protocol::LeaveGroupRequest request;
    request.groupId = m_group.name;
    request.memberId = m_memberId;
    static_cast<void>(
        ask<protocol::LeaveGroupResponse>(request, kLeavesAlone, [](const auto& left) { return left.errorCode; }));
}

Result<void> HeldGroup::hold() {
    protocol::JoinGroupRequest request;
    request.groupId = m_group.name;
    request.sessionTimeoutMs = kPlaceholderSessionMs;
    request.rebalanceTimeoutMs = kHoldMaxMs;
    request.protocolType = kProtocolType;
    // Joining again with other protocols starts a new generation, without a record.
    for (std::int32_t generation = 1; generation < kLiveGeneration; ++generation) {
        request.protocols.push_back(
            {generation == 1 ? kAssignor : std::to_string(generation), subscriptionOf(m_group), {}});
        const auto joined = TRY(ask<protocol::JoinGroupResponse>(request, kJoinsWithoutId,
                                                                 [](const auto& each) { return each.errorCode; }));
        request.memberId = m_memberId = joined.memberId;
        m_generation = joined.generationId;
    }
    return {};
}

Result<std::vector<RecordedMember>> HeldGroup::awaitMembers() {
    protocol::DescribeGroupsRequest request;
    request.groups = {m_group.name};
    const auto until = std::chrono::steady_clock::now() + RequestRouter::kTimeout;
    do {
        const auto described = TRY(ask<protocol::DescribeGroupsResponse>(request, {}, [](const auto& each) {
            return each.groups.empty() ? std::int16_t(-1) : each.groups.front().errorCode;
        }));
        std::vector<RecordedMember> members;
        for (const auto& member : described.groups.front().members)
            if (member.memberId != m_memberId)
                members.push_back({member.memberId, member.clientId, member.clientHost});
        std::ranges::sort(members, {}, &RecordedMember::id);
        if (std::ssize(members) == m_group.members)
            return members;
    } while (m_router.restBefore(until, 0));
    return models::fail(ErrorCode::TimedOut, QString::fromLatin1(m_group.name), u"its members did not join"_s);
}

Result<void> HeldGroup::keepHolding() {
    protocol::HeartbeatRequest request;
    request.groupId = m_group.name;
    request.generationId = m_generation;
    request.memberId = m_memberId;
    TRY(ask<protocol::HeartbeatResponse>(request, {}, [](const auto& each) {
        const bool isHeld = each.errorCode == protocol::code(protocol::KafkaError::RebalanceInProgress);
        return isHeld ? std::int16_t(0) : each.errorCode;
    }));
    return {};
}

Result<void> HeldGroup::commit(const std::vector<RecordedCommit>& commits) {
    protocol::OffsetCommitRequest request;
    request.groupId = m_group.name;
    request.generationIdOrMemberEpoch = m_generation;
    request.memberId = m_memberId;
    for (const auto& commit : commits) {
        if (request.topics.empty() || request.topics.back().name != commit.partition.topic)
            request.topics.emplace_back().name = commit.partition.topic;
        auto& partition = request.topics.back().partitions.emplace_back();
        partition.partitionIndex = commit.partition.partition;
        partition.committedOffset = commit.offset;
        partition.committedLeaderEpoch = commit.leaderEpoch;
    }
    TRY(ask<protocol::OffsetCommitResponse>(request, kCommitsByName, [](const auto& response) {
        for (const auto& topic : response.topics)
            for (const auto& partition : topic.partitions)
                if (partition.errorCode != 0)
                    return partition.errorCode;
        return std::int16_t(0);
    }));
    return {};
}

} // namespace app::demo
