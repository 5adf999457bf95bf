// Fetch (1): reads for consumers and followers, in sessions (KIP-227) or without. Waits until there is enough; data
// leave as they lie in memory or in files. The quorum's own Fetch comes by the controller listener and is not answered
// here.
#include "embedded-broker/handlers/access.h"
#include "embedded-broker/handlers/fetched_ranges.h"
#include "embedded-broker/handlers/injected_errors.h"
#include "embedded-broker/handlers/replica_selector.h"
#include "embedded-broker/handlers/replication_answers.h"
#include "embedded-broker/handlers/replication_handlers.h"
#include "embedded-broker/protocol/messages/fetch_request.h"
#include "embedded-broker/protocol/messages/fetch_response.h"

#include <algorithm>

namespace broker::handlers {
namespace {

using protocol::KafkaError;
using replication::FetchOutcome;
using replication::ServerFetchSession;
using replication::SessionKey;
using replication::SessionPartition;
using PartitionAnswer = protocol::FetchResponse::FetchableTopicResponse::PartitionData;

constexpr std::int16_t kSessionsFrom = 7;
constexpr std::int16_t kRacksFrom = 11;
constexpr std::int16_t kFetchByIdFrom = 13;
constexpr std::int32_t kFullEpoch = 0;
constexpr std::int32_t kFinalEpoch = -1;

void refuseWhole(const Request<protocol::FetchRequest>& request, KafkaError error) {
    protocol::FetchResponse response;
    response.errorCode = protocol::code(error);
    request.reply(response);
}

/// What the request says of its partitions. They are looked at; so is what has changed since the last answer, and
/// nothing else.
void applySessionUpdates(ServerFetchSession& session, const protocol::FetchRequest& request, bool ids) {
    const auto keyOf = [ids](const auto& topic, PartitionIndex partition) {
        return SessionKey{ids ? topic.topicId : Uuid{}, ids ? std::string() : topic.topic, partition};
    };
    for (const auto& topic : request.topics) {
        for (const auto& partition : topic.partitions) {
            auto& want = session.want(keyOf(topic, partition.partition)).want;
            want.offset = partition.fetchOffset;
            want.currentLeaderEpoch = partition.currentLeaderEpoch;
            want.lastFetchedEpoch = partition.lastFetchedEpoch;
            want.logStartOffset = partition.logStartOffset;
            want.maxBytes = partition.partitionMaxBytes;
        }
    }
    for (const auto& topic : request.forgottenTopicsData)
        for (const std::int32_t partition : topic.partitions)
            session.forget(keyOf(topic, partition));
}

/// Takes the records out of `outcome`.
PartitionAnswer answerOf(const BrokerContext& broker, const SessionPartition& member, FetchOutcome& outcome,
                         replication::Isolation isolation) {
    PartitionAnswer answer;
    answer.partitionIndex = member.key.partition;
    answer.abortedTransactions.reset();
    answer.errorCode = member.error;
    answer.highWatermark = -1;
    answer.preferredReadReplica = member.preferredReplica;
    if (member.refused) {
        const auto redirected = member.preferredReplica != kNoNode ? broker.replicas->find(member.want.tp) : nullptr;
        if (!redirected)
            return answer;
        redirected->refresh(outcome);
    }
    const auto error = partitionError(broker, outcome.error, member.want.tp);
    answer.errorCode = protocol::code(error);
    answer.highWatermark = outcome.highWatermark;
    answer.lastStableOffset = outcome.lastStableOffset;
    answer.logStartOffset = outcome.logStartOffset;
    if (outcome.diverging) {
        answer.divergingEpoch.epoch = outcome.diverging->epoch;
        answer.divergingEpoch.endOffset = outcome.diverging->endOffset;
    }
    if (isolation == replication::Isolation::ReadCommitted && error == KafkaError::None) {
        auto& aborted = answer.abortedTransactions.emplace();
        for (const auto& transaction : outcome.aborted) {
            auto& each = aborted.emplace_back();
            each.producerId = transaction.producerId;
            each.firstOffset = transaction.firstOffset;
        }
    }
    answer.records = protocol::Records(std::move(outcome.records));
    return answer;
}

/// Whether an incremental answer has to say this; notes what is said.
bool mustRespond(SessionPartition& partition, const PartitionAnswer& answer) {
    const bool refused =
        answer.errorCode != 0 || answer.divergingEpoch.epoch >= 0 || answer.divergingEpoch.endOffset >= 0;
    const bool news = refused || !answer.records.empty() || answer.preferredReadReplica != kNoNode ||
                      partition.reportedHighWatermark != answer.highWatermark ||
                      partition.reportedLogStart != answer.logStartOffset;
    // A reader takes no high watermark from an error or a divergence, so the next answer repeats it.
    partition.reportedHighWatermark = refused ? kNoOffset : answer.highWatermark;
    partition.reportedLogStart = answer.logStartOffset;
    return news;
}

void answer(BrokerContext& broker, const Request<protocol::FetchRequest>& request, ServerFetchSession& session,
            bool incremental) {
    const auto isolation = static_cast<replication::Isolation>(request->isolationLevel == 1);
    protocol::FetchResponse response;
    LeaderHints hints(broker, request.origin());
    response.sessionId = session.id;
    if (broker.observer != nullptr && !request.origin().interBroker)
        reportFetchedRanges(*broker.observer, request, session, request->isolationLevel == 1);
    std::uint64_t bytes = 0;
    for (auto& look : session.looks) {
        if (!look.read)
            continue; // listed while the request waited for something else: the next one looks
        auto& member = static_cast<SessionPartition&>(*look.member);
        PartitionAnswer partition = answerOf(broker, member, look.outcome, isolation);
        bytes += look.outcome.bytes;
        const bool news = mustRespond(member, partition);
        if (incremental && !news)
            continue;
        const auto error = static_cast<KafkaError>(partition.errorCode);
        if (error == KafkaError::NotLeaderOrFollower || error == KafkaError::FencedLeaderEpoch)
            hints.tell(partition, member.want.tp);
        if (response.responses.empty() || response.responses.back().topicId != member.key.topicId ||
            response.responses.back().topic != member.key.topic) {
            auto& topic = response.responses.emplace_back();
            topic.topicId = member.key.topicId;
            topic.topic = member.key.topic;
        }
        response.responses.back().partitions.push_back(std::move(partition));
    }
    hints.addEndpoints(response);
    if (session.replica < 0)
        broker.quotas.chargeBytes(request, metadata::kConsumerByteRate, bytes);
    request.reply(response);
}

/// -> the session and whether the answer is incremental; or the error of the whole request.
struct SessionChoice {
    std::shared_ptr<ServerFetchSession> session;
    bool incremental = false;
};
std::expected<SessionChoice, KafkaError> chooseSession(BrokerContext& broker, const Request<protocol::FetchRequest>& request, bool ids, bool follower) {
    auto& cache = broker.replicas->fetchSessions();
    const Instant now = broker.scheduler.now();
    const auto whole = [&](std::shared_ptr<ServerFetchSession> session) {
        if (!session)
            session = std::make_shared<ServerFetchSession>();
        applySessionUpdates(*session, *request, ids);
        return SessionChoice{std::move(session), false};
    };
    if (request.version() < kSessionsFrom)
        return whole(nullptr);
    if (request->sessionEpoch == kFullEpoch || request->sessionEpoch == kFinalEpoch) {
        if (request->sessionId != 0)
            cache.remove(request->sessionId);
        std::size_t partitions = 0;
        for (const auto& topic : request->topics)
            partitions += topic.partitions.size();
        if (request->sessionEpoch == kFinalEpoch || partitions == 0)
            return whole(nullptr);
        return whole(cache.create(broker.random, ids, follower, partitions, now));
    }
    auto session = cache.find(request->sessionId, now);
    if (!session)
        return std::unexpected(KafkaError::FetchSessionIdNotFound);
    if (session->epoch != request->sessionEpoch)
        return std::unexpected(KafkaError::InvalidFetchSessionEpoch);
    if (session->usesTopicIds != ids)
        return std::unexpected(KafkaError::FetchSessionTopicIdError);
    // A client that sends again while we let it wait has something new: the older request is answered with what there is.
    session->answerNow();
    applySessionUpdates(*session, *request, ids);
    session->epoch = replication::FetchSessionCache::nextEpoch(session->epoch);
    if (session->partitions.empty()) {
        cache.remove(session->id);
        session->id = 0;
    }
    return SessionChoice{session, true};
}

/// A consumer that is over its quota gets no partitions. It keeps its session, but cannot open one.
void answerThrottled(BrokerContext& broker, const RequestContext& request, const SessionChoice& choice) {
    protocol::FetchResponse response;
    if (choice.incremental)
        response.sessionId = choice.session->id;
    else
        broker.replicas->fetchSessions().remove(choice.session->id);
    request.reply(response);
}

constexpr NodeId kDebugger = -2; ///< reads up to the log's end and acknowledges nothing

/// What a follower may see, others may ask for who may do what nodes do, or everybody where nobody is asked who he is.
bool mayReadAsReplica(const BrokerContext& broker, const Access& access) {
    return access.isPeer() || !broker.authorizer || access.cluster(Operation::ClusterAction);
}

bool isReplica(const metadata::MetadataImage& image, const metadata::TopicImage& topic, PartitionIndex index,
               NodeId node) {
    const auto* partition = image.partition(topic.id, index);
    return partition == nullptr ||
           partition->hasReplica(node); // of a partition that does not exist, that is what is said
}

/// Looks up what a partition is called and whether it may be read. Again at each look: both may have changed.
/// `replica`: what the request says.
void admit(const BrokerContext& broker, const Access& access, SessionPartition& member, bool ids, NodeId replica) {
    const auto& key = member.key;
    const auto* topic = ids ? broker.image->topic(key.topicId) : broker.image->topic(key.topic);
    const bool follower = replica >= 0;
    KafkaError refused = KafkaError::None;
    const bool denied = follower ? !mayReadAsReplica(broker, access)
                                 : (topic || !ids) && !access.topic(Operation::Read, topic ? topic->name : key.topic);
    if (denied)
        refused = KafkaError::TopicAuthorizationFailed;
    else if (!topic)
        refused = ids ? KafkaError::UnknownTopicId : KafkaError::UnknownTopicOrPartition;
    else if (follower && !access.isPeer() &&
             !isReplica(*broker.image, *topic, key.partition, replica)) // as to a follower that is new
        refused = member.want.currentLeaderEpoch < 0 ? KafkaError::NotLeaderOrFollower : KafkaError::UnknownLeaderEpoch;
    member.refused = refused != KafkaError::None;
    member.error = protocol::code(refused);
    member.preferredReplica = kNoNode;
    const std::string& name = topic ? topic->name : key.topic;
    if (member.want.tp.topic != name) {
        member.unlink();
        member.want.tp.topic = name;
    }
    member.want.tp.partition = key.partition;
    member.want.topicId = key.topicId;
}

/// A leader sends a consumer to a follower in its rack instead of reading for it.
void redirectToRack(const BrokerContext& broker, const Request<protocol::FetchRequest>& request,
                    SessionPartition& member) {
    const auto& want = member.want;
    const auto partition = member.refused ? nullptr : broker.replicas->find(want.tp);
    if (!partition || partition->check(want.currentLeaderEpoch, want.topicId) != replication::ReplicaError::None)
        return;
    member.preferredReplica = preferredReadReplica(*broker.image, partition->isr(),
                                                   {request->rackId, request.origin().listener, want.offset});
    member.refused = member.preferredReplica != kNoNode;
}

bool isFetchSessionError(KafkaError error) {
    return error == KafkaError::FetchSessionIdNotFound || error == KafkaError::InvalidFetchSessionEpoch ||
           error == KafkaError::FetchSessionTopicIdError;
}

/// A refused partition stays listed, so the next request reads it again.
void injectFetchErrors(const RequestContext& request, ServerFetchSession& session) {
    for (auto& [key, member] : session.partitions) {
        const auto error = errorInstead(request, {key.topic, key.topicId, key.partition});
        if (error == KafkaError::None)
            continue;
        member.refused = true;
        member.error = protocol::code(error);
        member.preferredReplica = kNoNode;
    }
}

void handle(BrokerContext& broker, Request<protocol::FetchRequest> request) {
    const std::int16_t version = request.version();
    const bool ids = version >= kFetchByIdFrom;
    const NodeId asked = version >= 15 ? request->replicaState.replicaId : request->replicaId;
    const Access access(broker, request.origin());
    // The offset of a follower's fetch is its acknowledgement: only a broker's is believed (CVE-2018-1288).
    const NodeId replica = asked >= 0 && !access.isPeer() ? kDebugger : asked;
    const bool follower = replica >= 0;
    if (request->clusterId && !broker.settings.clusterId.empty() && *request->clusterId != broker.settings.clusterId)
        return refuseWhole(request, KafkaError::InconsistentClusterId);
    const auto injected = errorInstead(request);
    if (isFetchSessionError(injected))
        return refuseWhole(request, injected);

    const auto choice = chooseSession(broker, request, ids, follower);
    if (!choice)
        return refuseWhole(request, choice.error());
    auto& session = *choice->session;
    if (!follower && broker.quotas.chargeBytes(request, metadata::kConsumerByteRate, 0))
        return answerThrottled(broker, request, *choice);

    replication::FetchParams params;
    params.replica = replica;
    const bool byRack = broker.settings.rackAwareFetching && asked == kNoNode && version >= kRacksFrom;
    params.leaderOnly = !byRack && asked != kDebugger;
    params.replicaEpoch = version >= 15 ? request->replicaState.replicaEpoch : -1;
    params.maxWait = milliseconds(session.partitions.empty() ? 0 : std::max(request->maxWaitMs, 0));
    params.maxBytes = std::min(request->maxBytes, broker.settings.fetchMaxBytes);
    if (!follower)
        params.maxBytes = broker.quotas.fetchBytesMax(request, params.maxBytes);
    params.minBytes = std::min(request->minBytes, params.maxBytes);
    params.isolation = request->isolationLevel == 1 ? replication::Isolation::ReadCommitted : replication::Isolation::ReadUncommitted;

    // Partitions that are not listed are believed to be as they were: not if the rights or the asker's registration are
    // new.
    const bool newRights =
        broker.authorizer && !access.isPeer() && session.image && &session.image->acls() != &broker.image->acls();
    if (choice->incremental && (newRights || injected != KafkaError::None || session.replica != replica ||
                                session.replicaEpoch != params.replicaEpoch))
        session.listAll();
    session.replicaEpoch = params.replicaEpoch;
    session.image = broker.authorizer && !access.isPeer() ? broker.image : nullptr;
    for (auto& look : session.looks)
        admit(broker, access, static_cast<SessionPartition&>(*look.member), ids, asked);
    if (byRack && !request->rackId.empty())
        for (std::size_t i = 0; i < session.looks.size(); ++i) // finding a partition may list more
            redirectToRack(broker, request, static_cast<SessionPartition&>(*session.looks[i].member));
    if (injected != KafkaError::None)
        injectFetchErrors(request, session);
    broker.replicas->fetch(params, choice->session,
                           [&broker, request, incremental = choice->incremental](replication::FetchSet& set) {
                               answer(broker, request, static_cast<ServerFetchSession&>(set), incremental);
                           });
}

} // namespace

void addFetch(HandlerTable& table) { table.add<protocol::FetchRequest>(handle); }

} // namespace broker::handlers
