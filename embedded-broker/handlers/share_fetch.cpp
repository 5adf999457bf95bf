// ShareFetch (78): acquires records for a member of a share group, and takes its acknowledgements of earlier ones. The
// two run side by side, and the response waits for both.

#include "embedded-broker/handlers/share_fetch.h"

#include "embedded-broker/handlers/access.h"
#include "embedded-broker/handlers/injected_errors.h"
#include "embedded-broker/handlers/replication_answers.h"
#include "embedded-broker/handlers/share_requests.h"
#include "embedded-broker/protocol/messages/share_fetch_request.h"
#include "embedded-broker/protocol/messages/share_fetch_response.h"
#include "embedded-broker/share/share_manager.h"

#include <algorithm>

namespace broker::handlers {
namespace {

using protocol::KafkaError;

void refuseShareFetch(const RequestContext& request, KafkaError error) {
    protocol::ShareFetchResponse response;
    response.errorCode = protocol::code(error);
    request.reply(response);
}

class ShareFetchExchange : public std::enable_shared_from_this<ShareFetchExchange> {
public:
    ShareFetchExchange(BrokerContext& broker, Request<protocol::ShareFetchRequest> request,
                       std::shared_ptr<share::ShareSession> session)
        : m_broker(broker)
        , m_request(std::move(request))
        , m_session(std::move(session)) {}

    void run(bool acknowledges) {
        const auto self = shared_from_this();
        if (acknowledges) {
            ++m_missing;
            applyAcknowledgements(m_broker, m_request, m_session->key, acknowledgementsOf(*m_request),
                                  [self](AcknowledgementOutcomes outcomes) {
                                      self->m_acknowledged = std::move(outcomes);
                                      self->partDone();
                                  });
        }
        // A consumer that is over its quota gets no records, but what it acknowledges counts.
        if (closes() || m_request->isRenewAck || m_broker.quotas.chargeBytes(m_request, metadata::kConsumerByteRate, 0))
            return partDone();
        const auto params = fetchParams();
        m_broker.shares->fetch(*m_session, params, admitPartitions(params.maxBytes > 0 && params.limits.maxRecords > 0),
                               [self](std::vector<share::PartitionFetch> partitions) {
                                   self->m_fetched = std::move(partitions);
                                   self->partDone();
                               });
    }

private:
    [[nodiscard]] bool closes() const { return m_request->shareSessionEpoch == share::kClosingEpoch; }

    [[nodiscard]] share::ShareFetchParams fetchParams() const {
        const std::int32_t maxBytes =
            m_broker.quotas.fetchBytesMax(m_request, std::min(m_request->maxBytes, m_broker.settings.fetchMaxBytes));
        return {.maxWait = milliseconds(std::max(m_request->maxWaitMs, 0)),
                .minBytes = std::min(m_request->minBytes, maxBytes),
                .maxBytes = maxBytes,
                .limits = {.maxRecords = m_request->maxRecords,
                           .batchSize = m_request->batchSize,
                           .exact = m_request->shareAcquireMode == 1}};
    }

    /// Rights and leaders may have changed since the last request, so every partition of the session is checked.
    std::vector<share::PartitionFetch> admitPartitions(bool reads) {
        const Access access(m_broker, m_request.origin());
        std::vector<share::PartitionFetch> partitions;
        partitions.reserve(m_session->partitions.size());
        const metadata::TopicImage* topic = nullptr;
        bool allowed = false;
        for (auto& [id, member] : m_session->partitions) {
            if (topic == nullptr || topic->id != id.topicId) {
                topic = m_broker.image->topic(id.topicId);
                allowed = topic != nullptr && access.topic(Operation::Read, topic->name);
            }
            auto& each = partitions.emplace_back(share::PartitionFetch{.id = id});
            auto& error = each.outcome.error;
            if (topic == nullptr) {
                error = member.topicSeen ? KafkaError::UnknownTopicOrPartition : KafkaError::UnknownTopicId;
                continue;
            }
            member.topicSeen = true;
            if (!allowed)
                error = KafkaError::TopicAuthorizationFailed;
            else if (m_broker.image->partition(id.topicId, id.partition) == nullptr)
                error = KafkaError::UnknownTopicOrPartition;
            else if (const auto injected = errorInstead(m_request, {{}, id.topicId, id.partition});
                     injected != KafkaError::InvalidRecordState) // That one is only for acknowledgements.
                error = injected;
            if (error != KafkaError::None || !reads)
                continue;
            each.source = m_broker.shares->lead(m_session->key.groupId, id.topicId, {topic->name, id.partition});
            if (!each.source)
                error = KafkaError::NotLeaderOrFollower;
        }
        if (!partitions.empty())
            std::ranges::rotate(partitions, partitions.begin() +
                                                static_cast<std::ptrdiff_t>(m_session->fetches++ % partitions.size()));
        return partitions;
    }

    void partDone() {
        if (--m_missing > 0)
            return;
        const auto self = shared_from_this();
        if (closes())
            return m_broker.shares->closeSession(m_session, [self] { self->answer(); });
        share::confirmDeliveries(m_session->key.memberId, std::move(m_fetched),
                                 [self](std::vector<share::PartitionFetch> partitions) {
                                     self->m_fetched = std::move(partitions);
                                     self->answer();
                                 });
    }

    /// After the first response of a session, only partitions with news are named.
    bool isReported(const share::PartitionFetch& partition) {
        if (!partition.served && !partition.failed())
            return false;
        const auto member = m_session->partitions.find(partition.id);
        if (m_request->shareSessionEpoch == share::kOpeningEpoch || member == m_session->partitions.end())
            return true;
        return std::exchange(member->second.mustReport, partition.failed()) || partition.failed() ||
               !partition.acquired.empty();
    }

    void answer() {
        std::map<share::TopicIdPartition, share::PartitionFetch*> reported;
        for (const auto& [id, outcome] : m_acknowledged)
            reported[id] = nullptr;
        for (auto& each : m_fetched)
            if (isReported(each))
                reported[each.id] = &each;

        protocol::ShareFetchResponse response;
        response.acquisitionLockTimeoutMs = m_broker.shareSettings->of(m_session->key.groupId).recordLockDurationMs;
        LeaderHints hints(m_broker, m_request.origin());
        std::uint64_t bytes = 0;
        for (const auto& [id, fetched] : reported) {
            auto& partition = addSharePartition(response, id);
            if (const auto found = m_acknowledged.find(id); found != m_acknowledged.end()) {
                partition.acknowledgeErrorCode = protocol::code(found->second.error);
                partition.acknowledgeErrorMessage = errorMessageOf(found->second);
            }
            partition.records = protocol::Records(Payload{});
            if (fetched == nullptr)
                continue;
            const auto error = fetched->outcome.ok() ? toKafka(fetched->readError) : fetched->outcome.error;
            partition.errorCode = protocol::code(error);
            partition.errorMessage = errorMessageOf(fetched->outcome);
            if (const auto* topic = m_broker.image->topic(id.topicId);
                topic != nullptr && error == KafkaError::NotLeaderOrFollower)
                hints.tell(partition, {topic->name, id.partition});
            partition.acquiredRecords.reserve(fetched->acquired.size());
            for (const auto& range : fetched->acquired) {
                auto& acquired = partition.acquiredRecords.emplace_back();
                acquired.firstOffset = range.first;
                acquired.lastOffset = range.last;
                acquired.deliveryCount = range.deliveryCount;
            }
            bytes += fetched->records.size();
            partition.records = protocol::Records(std::move(fetched->records));
        }
        hints.addEndpoints(response);
        m_broker.quotas.chargeBytes(m_request, metadata::kConsumerByteRate, bytes);
        m_request.reply(response);
    }

    BrokerContext& m_broker;
    Request<protocol::ShareFetchRequest> m_request;
    std::shared_ptr<share::ShareSession> m_session;
    AcknowledgementOutcomes m_acknowledged;
    std::vector<share::PartitionFetch> m_fetched;
    int m_missing = 1;
};

bool isMalformedShareFetch(const protocol::ShareFetchRequest& request, bool acknowledges) {
    const bool fetches =
        request.maxBytes != 0 || request.minBytes != 0 || request.maxRecords != 0 || request.maxWaitMs != 0;
    return (request.isRenewAck && fetches) || (request.shareSessionEpoch == share::kOpeningEpoch && acknowledges) ||
           request.shareAcquireMode < 0 || request.shareAcquireMode > 1;
}

void handleShareFetch(BrokerContext& broker, Request<protocol::ShareFetchRequest> request) {
    const auto refusal =
        admitShareRequest(broker, request, request->groupId, request->memberId,
                          countSharePartitions(request->topics) + countSharePartitions(request->forgottenTopicsData));
    if (refusal != KafkaError::None)
        return refuseShareFetch(request, refusal);
    bool acknowledges = false;
    std::vector<share::TopicIdPartition> added;
    for (const auto& topic : request->topics) {
        for (const auto& partition : topic.partitions) {
            added.push_back({topic.topicId, partition.partitionIndex});
            acknowledges = acknowledges || !partition.acknowledgementBatches.empty();
        }
    }
    if (isMalformedShareFetch(*request, acknowledges))
        return refuseShareFetch(request, KafkaError::InvalidRequest);
    std::vector<share::TopicIdPartition> forgotten;
    for (const auto& topic : request->forgottenTopicsData)
        for (const PartitionIndex index : topic.partitions)
            forgotten.push_back({topic.topicId, index});
    // A request that the lab has delayed can outlive its connection. No disconnect would ever close its session.
    if (request->shareSessionEpoch == share::kOpeningEpoch && !request.wanted())
        return request.nothing();

    const share::ShareSessionKey member{request->groupId.value_or(""), request->memberId.value_or("")};
    auto session = request->shareSessionEpoch == share::kOpeningEpoch
                       ? broker.shares->openSession(member, request.origin().connection, added)
                       : broker.shares->resumeSession(member, request->shareSessionEpoch, added, forgotten);
    if (session)
        return std::make_shared<ShareFetchExchange>(broker, std::move(request), std::move(*session))->run(acknowledges);
    if (session.error() != KafkaError::ShareSessionLimitReached)
        return refuseShareFetch(request, session.error());
    // Clients ask again at once, so this refusal takes as long as an empty fetch.
    constexpr std::int32_t kRefusalWaitMaxMs = 30'000;
    broker.waiters.until(
        [] { return false; }, milliseconds(std::clamp(request->maxWaitMs, 0, kRefusalWaitMaxMs)),
        [context = RequestContext(request)](bool) { refuseShareFetch(context, KafkaError::ShareSessionLimitReached); });
}

} // namespace

void addShareFetch(HandlerTable& table) {
    table.add<protocol::ShareFetchRequest>(handleShareFetch);
}

} // namespace broker::handlers
