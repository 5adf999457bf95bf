// A member of the share group "queue". It accepts most records, releases some, and lets the locks of some expire.

#include "embedded-broker/protocol/messages/share_acknowledge_request.h"
#include "embedded-broker/protocol/messages/share_acknowledge_response.h"
#include "embedded-broker/protocol/messages/share_fetch_request.h"
#include "embedded-broker/protocol/messages/share_fetch_response.h"
#include "embedded-broker/protocol/messages/share_group_heartbeat_request.h"
#include "embedded-broker/protocol/messages/share_group_heartbeat_response.h"
#include "tests/simulation/swarm/client.h"

namespace tests::swarm {

namespace {

class QueueMember final : public Client {
public:
    using Client::Client;

private:
    static constexpr const char* kGroup = "queue";
    static constexpr std::int8_t kGap = 0;
    static constexpr std::int8_t kAccept = 1;
    static constexpr std::int8_t kRelease = 2;

    Async<> main() override {
        m_memberId = broker::Uuid::random(stage.nodes.world().random()).toString();
        spawn(keepMembership());
        for (;;) {
            co_await think();
            for (const int partition : std::vector(m_assigned))
                co_await consume(partition);
            co_await sleep(milliseconds(50));
        }
    }

    Async<> keepMembership() {
        protocol::ShareGroupHeartbeatRequest request;
        request.groupId = kGroup;
        request.memberId = m_memberId;
        request.subscribedTopicNames.emplace().emplace_back("log");
        for (int coordinator = 0;;) {
            if (coordinator == 0)
                coordinator = co_await findCoordinator(kGroup, false);
            const auto answer = co_await call<protocol::ShareGroupHeartbeatResponse>(coordinator, request, 1);
            if (errorOf(answer) != KafkaError::None) {
                trace("heartbeat on {}: {}", coordinator, protocol::name(errorOf(answer)));
                (isRetriable(errorOf(answer)) ? coordinator : request.memberEpoch) = 0;
                co_await backOff();
                continue;
            }
            request.memberEpoch = answer->memberEpoch;
            if (answer->assignment) {
                m_assigned.clear();
                for (const auto& topic : answer->assignment->topicPartitions)
                    m_assigned = topic.partitions;
                trace("has {} partitions", m_assigned.size());
            }
            co_await sleep(milliseconds(300));
        }
    }

    template <class Request>
    Request requestFor(const Route& to) {
        Request request;
        request.groupId = kGroup;
        request.memberId = m_memberId;
        request.shareSessionEpoch = m_sessions[to.node].epoch++;
        request.topics.emplace_back().topicId = to.place.topicId;
        request.topics.back().partitions.emplace_back().partitionIndex = to.place.partition;
        return request;
    }

    /// A new session releases what the old one has acquired.
    void giveUp(const Route& to, KafkaError error) {
        trace("partition {} on {}: {}", to.place.partition, to.node, protocol::name(error));
        m_sessions.erase(to.node);
        forgetRoutes();
    }

    Async<> consume(int partition) {
        const Route to = co_await route("log", partition);
        auto request = requestFor<protocol::ShareFetchRequest>(to);
        request.maxWaitMs = 20;
        request.minBytes = 1;
        request.maxRecords = request.batchSize = stage.finishing ? 500 : between(1, 8);
        if (const int other = std::exchange(m_sessions[to.node].partition, partition);
            other >= 0 && other != partition) {
            request.forgottenTopicsData.emplace_back().topicId = to.place.topicId;
            request.forgottenTopicsData.back().partitions.push_back(other);
        }
        const Instant begin = stage.now();
        ++stage.history.unansweredShareFetches[partition];
        const auto answer = co_await call<protocol::ShareFetchResponse>(to.node, request, 1);
        if (answer)
            --stage.history.unansweredShareFetches[partition];
        if (errorOf(answer) != KafkaError::None) {
            giveUp(to, errorOf(answer));
            co_return false;
        }
        if (answer->responses.empty() || answer->responses[0].partitions.empty()) {
            stage.history.queueFetched[partition] = begin;
            // Only the first response of a session has to name a partition without new records.
            if (stage.finishing && !stage.history.queueSince.contains(partition))
                m_sessions.erase(to.node);
            co_return true;
        }
        const auto& data = answer->responses[0].partitions[0];
        if (data.errorCode != 0) {
            giveUp(to, static_cast<KafkaError>(data.errorCode));
            co_return false;
        }
        stage.history.queueFetched[partition] = begin;
        const auto acquired = takeDeliveries(to.place, data, begin);
        // A group at `latest` has stored its start once a response names the partition without an error.
        stage.history.queueSince.try_emplace(partition, stage.now());
        if (acquired.empty() || (!stage.finishing && between(0, 9) == 0))
            co_return true;
        co_return co_await acknowledge(to, acquired);
    }

    /// For each acquired offset, its index among the deliveries; nothing where there is no record.
    using Acquired = std::map<Offset, std::optional<std::size_t>>;

    template <class PartitionData>
    Acquired takeDeliveries(const Place& place, const PartitionData& data, Instant begin) {
        Acquired acquired;
        for (const auto& range : data.acquiredRecords)
            for (Offset offset = range.firstOffset; offset <= range.lastOffset; ++offset)
                acquired[offset];
        const auto bytes = data.records.slice();
        protocol::BatchWalker walker(bytes.bytes());
        while (const auto batch = walker.next()) {
            static_cast<void>(protocol::forEachRecord(*batch, [&](const protocol::RecordView& record) {
                if (const auto seen = seenIn(*batch, record); seen && acquired.contains(record.offset)) {
                    trace("got offset {} of partition {}", record.offset, place.partition);
                    acquired[record.offset] = stage.history.deliveries.size();
                    stage.history.deliveries.push_back({place, *seen, begin, stage.now()});
                }
                return true;
            }));
        }
        return acquired;
    }

    Async<> acknowledge(Route to, Acquired acquired) {
        auto request = requestFor<protocol::ShareAcknowledgeRequest>(to);
        std::vector<std::size_t> accepted;
        for (const auto& [offset, delivery] : acquired) {
            auto& batch = request.topics[0].partitions[0].acknowledgementBatches.emplace_back();
            batch.firstOffset = batch.lastOffset = offset;
            batch.acknowledgeTypes.push_back(!delivery                              ? kGap
                                             : stage.finishing || between(0, 5) > 0 ? kAccept
                                                                                    : kRelease);
            if (batch.acknowledgeTypes[0] == kAccept) {
                accepted.push_back(*delivery);
                stage.history.deliveries[*delivery].acceptSent = true;
            }
        }
        const auto answer = co_await call<protocol::ShareAcknowledgeResponse>(to.node, request, 1);
        auto error = errorOf(answer);
        if (error == KafkaError::None)
            error = static_cast<KafkaError>(answer->responses.at(0).partitions.at(0).errorCode);
        if (error == KafkaError::InvalidRecordState || error == KafkaError::ShareSessionNotFound ||
            error == KafkaError::InvalidShareSessionEpoch)
            for (const std::size_t index : accepted)
                stage.history.deliveries[index].acceptSent = false;
        if (error != KafkaError::None) {
            giveUp(to, error);
            co_return false;
        }
        for (const std::size_t index : accepted) {
            trace("accepted offset {}", stage.history.deliveries[index].record.offset);
            stage.history.deliveries[index].accepted = stage.now();
        }
        co_return true;
    }

    struct Session {
        int epoch = 0;
        int partition = -1;
    };
    std::string m_memberId;
    std::vector<int> m_assigned;
    std::map<int, Session> m_sessions;
};

} // namespace

std::unique_ptr<Client> makeQueueMember(Stage& stage, const Line& spec, int number) {
    return std::make_unique<QueueMember>(stage, spec, number);
}

} // namespace tests::swarm
