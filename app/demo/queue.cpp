#include "app/demo/queue.h"

#include "app/demo/shop.h"
#include "embedded-broker/protocol/kafka_error.h"
#include "embedded-broker/protocol/messages/metadata_request.h"
#include "embedded-broker/protocol/messages/metadata_response.h"
#include "embedded-broker/protocol/messages/share_fetch_request.h"
#include "embedded-broker/protocol/messages/share_fetch_response.h"
#include "embedded-broker/protocol/messages/share_group_heartbeat_request.h"
#include "embedded-broker/protocol/messages/share_group_heartbeat_response.h"
#include "embedded-broker/protocol/record_batch.h"
#include "models/wire/request_router.h"

#include <QUuid>
#include <condition_variable>
#include <map>
#include <set>
#include <thread>

namespace app::demo {
namespace {

namespace protocol = broker::protocol;
using QueueClock = std::chrono::steady_clock;
using models::wire::RequestRouter;

constexpr const char* kQueueGroup = "couriers";
constexpr int kCouriers = 3;
constexpr std::string_view kUndeliverableKeySuffix = "250";
constexpr std::chrono::seconds kFailingAttempt{3};
constexpr std::chrono::milliseconds kQueuePause{250};
constexpr std::int8_t kAcceptRecord = 1;
constexpr std::int8_t kReleaseRecord = 2;

class Courier {
public:
    Courier(const models::client::ClientConfig& config, int number)
        : m_router(config)
        , m_memberId("courier-" + std::to_string(number) + '-' +
                     QUuid::createUuid().toString(QUuid::Id128).left(8).toStdString())
        , m_thread([this] { work(); }) {}
    /// Leaves the group, unless the brokers take more than a second to answer.
    ~Courier() {
        requestStop();
        std::unique_lock lock(m_mutex);
        m_changed.wait_until(lock, m_stopRequested + std::chrono::seconds(1), [this] { return m_finished; });
        lock.unlock();
        m_router.cancel();
        m_thread.join();
    }
    Courier(const Courier&) = delete;
    Courier& operator=(const Courier&) = delete;

    void requestStop() {
        const std::lock_guard lock(m_mutex);
        if (!std::exchange(m_stop, true))
            m_stopRequested = QueueClock::now();
        m_changed.notify_all();
    }

private:
    struct Outcome {
        std::int8_t type = kAcceptRecord;
        QueueClock::time_point due;
    };
    struct Session {
        models::wire::Address broker;
        std::int32_t epoch = 0;
        std::set<std::int32_t> assigned;
        /// The session's partitions, with the records that have not been acknowledged yet.
        std::map<std::int32_t, std::map<std::int64_t, Outcome>> held;
    };

    void work() {
        while (heartbeatIfDue() && pause()) {
            if (!m_leadersKnown)
                findLeaders();
            for (auto& [node, session] : m_sessions)
                if (!session.assigned.empty() || !session.held.empty())
                    fetch(session, false);
        }
        for (auto& [node, session] : m_sessions)
            if (session.epoch > 0)
                fetch(session, true);
        if (m_memberEpoch > 0)
            static_cast<void>(sendHeartbeat(-1));
        const std::lock_guard lock(m_mutex);
        m_finished = true;
        m_changed.notify_all();
    }

    /// False when it is time to stop.
    bool pause() {
        std::unique_lock lock(m_mutex);
        return !m_changed.wait_for(lock, kQueuePause, [this] { return m_stop; });
    }

    models::Result<protocol::ShareGroupHeartbeatResponse> sendHeartbeat(std::int32_t epoch) {
        const auto coordinator = m_router.coordinator(QString::fromLatin1(kQueueGroup));
        if (!coordinator)
            return std::unexpected(coordinator.error());
        protocol::ShareGroupHeartbeatRequest request;
        request.groupId = kQueueGroup;
        request.memberId = m_memberId;
        request.memberEpoch = epoch;
        request.subscribedTopicNames = {kShipments}; // With it, every response has the assignment.
        return m_router.at<protocol::ShareGroupHeartbeatResponse>({coordinator->host, coordinator->port}, request, {});
    }

    /// False if this cluster cannot have the group.
    bool heartbeatIfDue() {
        using enum protocol::KafkaError;
        if (QueueClock::now() < m_nextHeartbeat)
            return true;
        const auto response = sendHeartbeat(m_memberEpoch);
        if (!response)
            return response.error().code != models::ErrorCode::Unsupported;
        const auto error = static_cast<protocol::KafkaError>(response->errorCode);
        if (error == UnsupportedVersion || error == GroupAuthorizationFailed ||
            (error == GroupIdNotFound && m_memberEpoch == 0))
            return false;
        if (error == UnknownMemberId || error == FencedMemberEpoch || error == GroupIdNotFound)
            m_memberEpoch = 0;
        if (error != None || !response->assignment)
            return true;
        m_memberEpoch = response->memberEpoch;
        m_assigned.clear();
        for (const auto& topic : response->assignment->topicPartitions) {
            if (std::exchange(m_topicId, topic.topicId) != topic.topicId)
                m_sessions.clear();
            m_assigned.insert(topic.partitions.begin(), topic.partitions.end());
        }
        m_leadersKnown = false;
        if (!m_assigned.empty())
            m_nextHeartbeat = QueueClock::now() + std::chrono::milliseconds(response->heartbeatIntervalMs);
        return true;
    }

    void findLeaders() {
        protocol::MetadataRequest request;
        request.topics.emplace().emplace_back().name = kShipments;
        request.allowAutoTopicCreation = false;
        const auto response = m_router.any<protocol::MetadataResponse>(request, {});
        if (!response || response->topics.empty())
            return;
        for (auto& [node, session] : m_sessions)
            session.assigned.clear();
        for (const auto& node : response->brokers)
            m_sessions[node.nodeId].broker = {QString::fromStdString(node.host), node.port};
        std::size_t found = 0;
        for (const auto& partition : response->topics.front().partitions) {
            if (m_assigned.contains(partition.partitionIndex) && m_sessions.contains(partition.leaderId)) {
                m_sessions[partition.leaderId].assigned.insert(partition.partitionIndex);
                ++found;
            }
        }
        m_leadersKnown = found == m_assigned.size();
    }

    /// Acknowledges what is due, and forgets partitions that have been reassigned once nothing of them is held.
    protocol::ShareFetchRequest nextRequest(Session& session, bool closing) const {
        protocol::ShareFetchRequest request;
        request.groupId = kQueueGroup;
        request.memberId = m_memberId;
        request.shareSessionEpoch = closing ? -1 : session.epoch;
        request.maxRecords = request.batchSize = 500;
        request.maxWaitMs = 50;
        std::vector<std::int32_t> forgotten;
        for (const auto& [index, records] : session.held)
            if (records.empty() && !session.assigned.contains(index))
                forgotten.push_back(index);
        for (const auto index : forgotten)
            session.held.erase(index);
        if (!forgotten.empty() && !closing)
            request.forgottenTopicsData.push_back({m_topicId, forgotten, {}});
        for (const auto index : session.assigned)
            session.held.try_emplace(index);

        request.topics.emplace_back().topicId = m_topicId;
        const auto now = QueueClock::now();
        for (auto& [index, records] : session.held) {
            auto& partition = request.topics.front().partitions.emplace_back();
            partition.partitionIndex = index;
            auto& batches = partition.acknowledgementBatches;
            for (const auto& [offset, outcome] : records) {
                if (outcome.due > now)
                    continue;
                if (batches.empty() || batches.back().lastOffset + 1 != offset ||
                    batches.back().acknowledgeTypes.front() != outcome.type)
                    batches.push_back({offset, offset, {outcome.type}, {}});
                batches.back().lastOffset = offset;
            }
            std::erase_if(records, [now](const auto& record) { return record.second.due <= now; });
        }
        return request;
    }

    void fetch(Session& session, bool closing) {
        const auto response = m_router.at<protocol::ShareFetchResponse>(session.broker, nextRequest(session, closing),
                                                                        {}, {}, RequestRouter::Kind::Change);
        if (!response || response->errorCode != 0) { // The broker releases what was held.
            session.epoch = 0;
            session.held.clear();
            m_leadersKnown = false;
            return;
        }
        ++session.epoch;
        for (const auto& topic : response->responses) {
            for (const auto& partition : topic.partitions) {
                if (partition.errorCode != 0)
                    m_leadersKnown = false;
                auto& held = session.held[partition.partitionIndex];
                std::set<std::int64_t> undeliverable;
                const broker::Slice bytes = partition.records.slice();
                protocol::BatchWalker walker(bytes.bytes());
                while (const auto batch = walker.next())
                    static_cast<void>(protocol::forEachRecord(*batch, [&](const protocol::RecordView& record) {
                        if (record.key && broker::asText(*record.key).ends_with(kUndeliverableKeySuffix))
                            undeliverable.insert(record.offset);
                        return true;
                    }));
                const Outcome failure{kReleaseRecord, QueueClock::now() + kFailingAttempt};
                for (const auto& range : partition.acquiredRecords)
                    for (auto offset = range.firstOffset; offset <= range.lastOffset; ++offset)
                        held[offset] = undeliverable.contains(offset) ? failure : Outcome();
            }
        }
    }

    RequestRouter m_router;
    const std::string m_memberId;
    std::int32_t m_memberEpoch = 0;
    QueueClock::time_point m_nextHeartbeat;
    broker::Uuid m_topicId;
    std::set<std::int32_t> m_assigned;
    bool m_leadersKnown = true;
    std::map<std::int32_t, Session> m_sessions; ///< by broker

    std::mutex m_mutex; ///< guards the next four
    std::condition_variable m_changed;
    bool m_stop = false;
    bool m_finished = false;
    QueueClock::time_point m_stopRequested;
    std::thread m_thread;
};

struct Couriers {
    ~Couriers() {
        for (const auto& courier : all)
            courier->requestStop();
    }
    std::vector<std::unique_ptr<Courier>> all;
};

} // namespace

std::shared_ptr<void> startQueue(const models::client::ClientConfig& config) {
    const auto couriers = std::make_shared<Couriers>();
    couriers->all.reserve(kCouriers);
    for (int number = 1; number <= kCouriers; ++number)
        couriers->all.push_back(std::make_unique<Courier>(config, number));
    return couriers;
}

} // namespace app::demo
