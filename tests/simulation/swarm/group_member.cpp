#include "tests/simulation/swarm/group_member.h"

#include "embedded-broker/protocol/messages/delete_groups_request.h"
#include "embedded-broker/protocol/messages/delete_groups_response.h"
#include "embedded-broker/protocol/messages/offset_commit_request.h"
#include "embedded-broker/protocol/messages/offset_commit_response.h"
#include "embedded-broker/protocol/messages/offset_delete_request.h"
#include "embedded-broker/protocol/messages/offset_delete_response.h"

#include <fmt/ranges.h>
#include <ranges>

namespace tests::swarm {

std::optional<std::string> GroupMember::instanceId() const {
    return spec().number("static") != 0 ? std::optional(name()) : std::nullopt;
}

void GroupMember::enter(int newEpoch) {
    if (std::exchange(epoch, newEpoch) != newEpoch || owned.empty()) {
        m_epochSince = stage.now();
        m_beforeEpoch = m_lastAsked;
    }
    m_lastAsked = m_asked;
}

void GroupMember::own(std::vector<int> partitions) {
    trace("owns {} as {} in epoch {}", partitions, memberId, epoch);
    for (const int partition : partitions)
        stage.history.assignments.push_back({group(), partition, memberId, epoch, m_beforeEpoch, stage.now()});
    owned = std::move(partitions);
}

bool GroupMember::handle(KafkaError error) {
    if (error == KafkaError::None)
        return true;
    trace("{} from {}", protocol::name(error), coordinator);
    if (isRetriable(error))
        coordinator = 0;
    return false;
}

Async<> GroupMember::main() {
    spawn(commitOffsets());
    while (!m_finished) {
        if (coordinator == 0)
            coordinator = co_await findCoordinator(group(), false);
        const bool last = stage.finishing;
        m_asked = stage.now();
        const bool member = co_await heartbeat();
        if (last)
            settle(member);
        if (!member) {
            co_await backOff();
            continue;
        }
        co_await sleep(milliseconds(between(100, 400)));
        if (const int leaves = spec().number("leaves"); leaves > 0 && !stage.finishing && between(0, 99) < leaves)
            co_await stayAway();
    }
    co_return true;
}

/// Members keep sending heartbeats until they report exactly one owner for each partition.
void GroupMember::settle(bool member) {
    auto& owners = stage.owners[group()];
    owners[name()] = member ? owned : std::vector<int>();
    std::multiset<int> all;
    for (const auto& [owner, partitions] : owners)
        all.insert(partitions.begin(), partitions.end());
    if (std::ranges::equal(all, std::views::iota(0, stage.partitions())))
        stage.settledGroups.insert(group());
    m_settled = member && stage.settledGroups.contains(group());
}

Async<> GroupMember::stayAway() {
    trace("leaves");
    owned.clear();
    co_await leave();
    memberId.clear();
    epoch = 0;
    if (spec().number("deletes") != 0)
        co_await deleteOffsets();
    co_return co_await sleep(milliseconds(between(0, 1500)));
}

Async<> GroupMember::deleteOffsets() {
    const int partition = between(-1, 0);
    // A rewind or a reset replaces the history, but then there is no answer to enter.
    Deletion& deletion = stage.history.deletions.emplace_back(group(), partition, stage.now());
    auto error = KafkaError::NetworkException;
    if (partition == Deletion::kAll) {
        protocol::DeleteGroupsRequest request;
        request.groupsNames = {group()};
        if (const auto answer = co_await call<protocol::DeleteGroupsResponse>(coordinator, request, 2))
            error = static_cast<KafkaError>(answer->results.at(0).errorCode);
    } else {
        protocol::OffsetDeleteRequest request;
        request.groupId = group();
        request.topics.emplace_back().name = "log";
        request.topics.back().partitions.emplace_back().partitionIndex = partition;
        const auto answer = co_await call<protocol::OffsetDeleteResponse>(coordinator, request, 0);
        error = errorOf(answer);
        if (error == KafkaError::None)
            error = static_cast<KafkaError>(answer->topics.at(0).partitions.at(0).errorCode);
    }
    trace("deletion of partition {}'s offset on {}: {}", partition, coordinator, protocol::name(error));
    if (isRetriable(error))
        co_return false;
    deletion.outcome = error == KafkaError::None ? Outcome::Done : Outcome::Refused;
    deletion.end = stage.now();
    co_return true;
}

/// It commits what it believes to own, as a consumer does that has not noticed a rebalance yet.
Async<> GroupMember::commitOffsets() {
    while (!m_finished) {
        co_await think();
        bool committed = owned.empty();
        if (!owned.empty() && coordinator != 0)
            committed = co_await commitOne();
        m_finished = committed && m_settled;
        if (spec().number("describes") != 0 && coordinator != 0) {
            const auto listed = co_await describe();
            if (std::set(listed.begin(), listed.end()).size() < listed.size())
                stage.fail("owners", fmt::format("the members of {} have the partitions {}", group(), listed));
        }
        co_await sleep(milliseconds(20));
    }
    co_return true;
}

Async<> GroupMember::commitOne() {
    const Id id = ++stage.lastId;
    const int partition = owned[between(0, static_cast<int>(owned.size()) - 1)];
    Commit& commit = stage.history.commits[id]; // As above, it is used later only if there is an answer.
    commit = {group(), partition, memberId, epoch, 0, stage.now()};
    commit.epochSince = m_epochSince;
    protocol::OffsetCommitRequest request;
    request.groupId = group();
    request.memberId = memberId;
    request.groupInstanceId = instanceId();
    request.generationIdOrMemberEpoch = epoch;
    request.topics.emplace_back().name = "log";
    request.topics.back().partitions.emplace_back().partitionIndex = partition;
    request.topics.back().partitions.back().committedOffset = id;
    const int node = coordinator;
    const auto answer = co_await call<protocol::OffsetCommitResponse>(node, request, 9);
    const auto error = answer ? static_cast<KafkaError>(answer->topics.at(0).partitions.at(0).errorCode)
                              : KafkaError::NetworkException;
    trace("commit {} for partition {} on {}: {}", id, partition, node, protocol::name(error));
    if (answer) // Even if it failed, it cannot overtake a later commit or deletion.
        commit.end = stage.now();
    if (isRetriable(error))
        co_return false;
    commit.outcome = error == KafkaError::None ? Outcome::Done : Outcome::Refused;
    if (error == KafkaError::None)
        co_await fetchOffsets(node, group(), commit.begin);
    co_return error == KafkaError::None;
}

} // namespace tests::swarm
