// Members of a classic group and of a consumer group. Each group is named after its kind, and commits unique offsets.

#include "embedded-broker/protocol/messages/consumer_group_heartbeat_request.h"
#include "embedded-broker/protocol/messages/consumer_group_heartbeat_response.h"
#include "embedded-broker/protocol/messages/heartbeat_request.h"
#include "embedded-broker/protocol/messages/heartbeat_response.h"
#include "embedded-broker/protocol/messages/join_group_request.h"
#include "embedded-broker/protocol/messages/join_group_response.h"
#include "embedded-broker/protocol/messages/offset_commit_request.h"
#include "embedded-broker/protocol/messages/offset_commit_response.h"
#include "embedded-broker/protocol/messages/sync_group_request.h"
#include "embedded-broker/protocol/messages/sync_group_response.h"
#include "tests/simulation/swarm/client.h"

namespace tests::swarm {

namespace {

class GroupMember : public Client {
public:
    using Client::Client;

protected:
    [[nodiscard]] std::string group() const { return spec().word("kind"); }

    /// Keeps up the membership. Returns false if the member has none now.
    virtual Async<> heartbeat() = 0;

    void own(std::vector<int> partitions) {
        trace("owns {} partitions as {} in epoch {}", partitions.size(), memberId, epoch);
        for (const int partition : partitions)
            stage.history.assignments.push_back({group(), partition, memberId, epoch, stage.now()});
        owned = std::move(partitions);
    }

    /// Returns whether there was none.
    bool handle(KafkaError error) {
        if (error == KafkaError::None)
            return true;
        trace("{} from {}", protocol::name(error), coordinator);
        if (isRetriable(error))
            coordinator = 0;
        return false;
    }

    int coordinator = 0;
    std::string memberId;
    int epoch = 0;
    std::vector<int> owned;

private:
    Async<> main() override {
        spawn(commitOffsets());
        while (!m_finished) {
            if (coordinator == 0)
                coordinator = co_await findCoordinator(group(), false);
            const bool last = stage.finishing;
            const bool member = co_await heartbeat();
            m_settled = member && last;
            if (member)
                co_await sleep(milliseconds(between(100, 400)));
            else
                co_await backOff();
        }
        co_return true;
    }

    /// It commits what it believes to own, as a consumer does that has not noticed a rebalance yet.
    Async<> commitOffsets() {
        while (!m_finished) {
            co_await think();
            bool committed = owned.empty();
            if (!owned.empty() && coordinator != 0)
                committed = co_await commitOne();
            m_finished = committed && m_settled;
            co_await sleep(milliseconds(20));
        }
        co_return true;
    }

    Async<> commitOne() {
        const Id id = ++stage.lastId;
        Commit& commit = stage.history.commits[id];
        commit = {group(), owned[between(0, static_cast<int>(owned.size()) - 1)], memberId, epoch, 0, stage.now()};
        protocol::OffsetCommitRequest request;
        request.groupId = group();
        request.memberId = memberId;
        request.generationIdOrMemberEpoch = epoch;
        request.topics.emplace_back().name = "log";
        request.topics.back().partitions.emplace_back().partitionIndex = commit.partition;
        request.topics.back().partitions.back().committedOffset = id;
        const int node = coordinator;
        const auto answer = co_await call<protocol::OffsetCommitResponse>(node, request, 9);
        const auto error = answer ? static_cast<KafkaError>(answer->topics.at(0).partitions.at(0).errorCode)
                                  : KafkaError::NetworkException;
        trace("commit {} for partition {} on {}: {}", id, commit.partition, node, protocol::name(error));
        if (isRetriable(error))
            co_return false;
        commit.outcome = error == KafkaError::None ? Outcome::Done : Outcome::Refused;
        commit.end = stage.now();
        if (error == KafkaError::None)
            co_await fetchOffsets(node, group(), commit.begin);
        co_return error == KafkaError::None;
    }

    bool m_settled = false;
    bool m_finished = false;
};

class ClassicMember final : public GroupMember {
public:
    using GroupMember::GroupMember;

private:
    static constexpr int kSessionMs = 2000;

    Async<> heartbeat() override {
        if (!m_joined)
            co_return m_joined = co_await join();
        protocol::HeartbeatRequest request;
        request.groupId = group();
        request.generationId = epoch;
        request.memberId = memberId;
        const auto answer = co_await call<protocol::HeartbeatResponse>(coordinator, request, 4);
        m_joined = errorOf(answer) == KafkaError::None || isRetriable(errorOf(answer));
        co_return handle(errorOf(answer));
    }

    Async<> join() {
        protocol::JoinGroupRequest request;
        request.groupId = group();
        request.sessionTimeoutMs = request.rebalanceTimeoutMs = kSessionMs;
        request.memberId = m_joiningAs;
        request.protocolType = "simulated";
        request.protocols.emplace_back().name = "in-turn";
        const auto joined =
            co_await call<protocol::JoinGroupResponse>(coordinator, request, 7, milliseconds(2 * kSessionMs));
        if (errorOf(joined) == KafkaError::MemberIdRequired || errorOf(joined) == KafkaError::None)
            m_joiningAs = joined->memberId;
        if (errorOf(joined) == KafkaError::UnknownMemberId)
            m_joiningAs.clear();
        if (!handle(errorOf(joined)))
            co_return false;

        protocol::SyncGroupRequest sync;
        sync.groupId = group();
        sync.generationId = joined->generationId;
        sync.memberId = m_joiningAs;
        const int members = static_cast<int>(joined->members.size());
        for (int i = 0; i < members; ++i) {
            std::string partitions;
            for (int partition = 0; partition < stage.partitions(); ++partition)
                if ((partition + sync.generationId) % members == i)
                    partitions += static_cast<char>(partition);
            sync.assignments.emplace_back().memberId = joined->members[i].memberId;
            sync.assignments.back().assignment = broker::Slice::copy(partitions);
        }
        const auto synced = co_await call<protocol::SyncGroupResponse>(coordinator, sync, 4, milliseconds(kSessionMs));
        if (!handle(errorOf(synced)))
            co_return false;
        memberId = m_joiningAs;
        epoch = sync.generationId;
        own({synced->assignment.text().begin(), synced->assignment.text().end()});
        co_return true;
    }

    std::string m_joiningAs;
    bool m_joined = false;
};

class ConsumerMember final : public GroupMember {
public:
    using GroupMember::GroupMember;

private:
    Async<> heartbeat() override {
        if (memberId.empty())
            memberId = fmt::format("member-{}", ++stage.lastId);
        protocol::ConsumerGroupHeartbeatRequest request;
        request.groupId = group();
        request.memberId = memberId;
        request.memberEpoch = epoch;
        request.rebalanceTimeoutMs = 2000;
        request.subscribedTopicNames.emplace().emplace_back("log");
        request.topicPartitions.emplace();
        if (!owned.empty()) {
            request.topicPartitions->emplace_back().topicId = m_topicId;
            request.topicPartitions->back().partitions = owned;
        }
        const auto answer = co_await call<protocol::ConsumerGroupHeartbeatResponse>(coordinator, request, 1);
        const auto error = errorOf(answer);
        if (!handle(error)) {
            if (!isRetriable(error)) {
                epoch = 0;
                owned.clear();
            }
            co_return false;
        }
        epoch = answer->memberEpoch;
        if (answer->assignment && answer->assignment->topicPartitions.empty()) {
            own({});
        } else if (answer->assignment) {
            m_topicId = answer->assignment->topicPartitions[0].topicId;
            own(answer->assignment->topicPartitions[0].partitions);
        }
        co_return true;
    }

    broker::Uuid m_topicId;
};

} // namespace

std::unique_ptr<Client> makeGroupMember(Stage& stage, const Line& spec, int number) {
    if (spec.word("kind") == "classic")
        return std::make_unique<ClassicMember>(stage, spec, number);
    return std::make_unique<ConsumerMember>(stage, spec, number);
}

} // namespace tests::swarm
