#include "embedded-broker/lab/client_tap_observations.h"

#include "embedded-broker/groups/group_coordinator.h"
#include "embedded-broker/inspect/batch_sample.h"
#include "embedded-broker/metadata/metadata_image.h"
#include "embedded-broker/storage/log_manager.h"

namespace broker::lab {

namespace {

using ObservationKind = inspect::Observation::Kind;

constexpr std::size_t kReportedPositionsMax = 100'000;

/// In these protocols, a member also joins and leaves by a heartbeat.
bool isGroupHeartbeat(protocol::ApiKey api) {
    return api == protocol::ApiKey::ConsumerGroupHeartbeat || api == protocol::ApiKey::StreamsGroupHeartbeat;
}

bool isOfTransaction(protocol::ApiKey api) {
    using enum protocol::ApiKey;
    return api == InitProducerId || api == AddPartitionsToTxn || api == AddOffsetsToTxn || api == TxnOffsetCommit ||
           api == EndTxn;
}

} // namespace

Result<std::string> bytesOfResponse(const Payload& response) {
    std::string bytes;
    bytes.reserve(response.size());
    for (const auto& part : response.parts()) {
        if (const auto* slice = std::get_if<Slice>(&part)) {
            bytes += slice->text();
            continue;
        }
        const auto& region = std::get<FileRegion>(part);
        bytes.resize(bytes.size() + region.length);
        TRY(region.file->readAt(region.position, std::as_writable_bytes(std::span(bytes).last(region.length))));
    }
    return bytes;
}

ConnectionObservations::ConnectionObservations(handlers::BrokerContext& broker, TapOutbox& outbox, TappedPeerPtr peer)
    : m_broker(broker)
    , m_outbox(outbox)
    , m_peer(std::move(peer)) {}

ConnectionObservations::Pending& ConnectionObservations::pendingOf(const handlers::RequestContext& request) {
    Pending& pending = m_pending[request.header().correlationId];
    pending.api = static_cast<protocol::ApiKey>(request.apiKey());
    pending.version = request.version();
    return pending;
}

inspect::Observation ConnectionObservations::make(ObservationKind kind, TopicPartition partition) const {
    inspect::Observation observation{.kind = kind, .partition = std::move(partition)};
    if (const auto* topic = m_broker.image->topic(observation.partition.topic)) {
        observation.topicId = topic->id.toString();
        observation.partitionCount = static_cast<std::int32_t>(topic->partitions.size());
    }
    return observation;
}

std::string ConnectionObservations::nameOf(const protocol::FrameField& topic) const {
    const auto* known = m_broker.image->topic(topic["topic_id"].uuid());
    return known != nullptr ? known->name : std::string(topic["name"].text());
}

bool ConnectionObservations::isDue(Instant& reported) const {
    const Instant now = m_broker.scheduler.now();
    if (now - reported < seconds(1))
        return false;
    reported = now;
    return true;
}

void ConnectionObservations::requested(const handlers::RequestContext& request) {
    using enum protocol::ApiKey;
    const auto api = static_cast<protocol::ApiKey>(request.apiKey());
    if ((api == Fetch || api == ShareFetch) && isDue(m_pollReported))
        m_outbox.add(m_peer, inspect::Observation{.kind = ObservationKind::Polled});
    if (api == ListOffsets)
        pendingOf(request);
    const bool commits = api == OffsetCommit || api == TxnOffsetCommit;
    const bool ofMember = api == JoinGroup || api == Heartbeat || isGroupHeartbeat(api);
    if (!commits && !ofMember && !isOfTransaction(api) && api != OffsetFetch && api != FindCoordinator &&
        api != LeaveGroup && api != ShareGroupHeartbeat)
        return;
    const auto fields = protocol::walkRequest(request.frame().bytes());
    if (!fields)
        return m_outbox.dropObservation();
    noteTransactionalId((*fields)["transactional_id"].text());
    const std::string group((*fields)["group_id"].text());
    if (auto* membership = ofMember || api == ShareGroupHeartbeat ? membershipIn(group) : nullptr)
        membership->memberId = (*fields)["group_instance_id"].text().empty() ? (*fields)["member_id"].text() : "";
    noteMembership(api, *fields);
    noteRequest(api, *fields);
    if (commits)
        noteCommits(request, *fields);
    else if (api == OffsetFetch)
        pendingOf(request).group = group;
    else if (ofMember && (std::exchange(m_group, group) != group || isDue(m_memberReported)))
        m_outbox.add(m_peer, inspect::Observation{.kind = ObservationKind::Member, .name = group});
}

void ConnectionObservations::noteRequest(protocol::ApiKey api, const protocol::FrameField& fields) {
    using enum protocol::ApiKey;
    inspect::Observation seen{.kind = ObservationKind::Requested, .api = static_cast<std::int16_t>(api)};
    if (isOfTransaction(api)) {
        const auto& batch = fields["transactions"].fields; // AddPartitionsToTxn from version 4 on
        const auto& transaction = batch.empty() ? fields : batch.front();
        const std::string prefix = api == AddPartitionsToTxn && batch.empty() ? "v3_and_below_" : "";
        seen.inTransaction = !transaction[prefix + "transactional_id"].text().empty();
        seen.aborts = api == EndTxn && fields["committed"].number == 0;
        if (const auto* id = transaction.find(prefix + "producer_id")) {
            seen.producerId = id->number;
            seen.producerEpoch = static_cast<ProducerEpoch>(transaction[prefix + "producer_epoch"].number);
        }
    } else if (api == OffsetFetch) {
        noteResuming(fields);
        for (const auto& group : fields["groups"].fields)
            noteResuming(group);
    } else if (api != JoinGroup && api != OffsetCommit && (api != FindCoordinator || fields["key_type"].number != 0)) {
        return;
    }
    m_outbox.add(m_peer, std::move(seen));
}

void ConnectionObservations::noteResuming(const protocol::FrameField& group) {
    if (m_group.empty() || group["group_id"].text() != m_group)
        return;
    for (const auto& topic : group["topics"].fields) {
        for (const auto& index : topic["partition_indexes"].fields) {
            auto observation =
                make(ObservationKind::Resuming, {nameOf(topic), static_cast<PartitionIndex>(index.number)});
            observation.name = m_group;
            if (observation.topicId.empty())
                continue;
            if (auto* membership = membershipIn(m_group))
                membership->topics.insert(observation.partition.topic);
            m_outbox.add(m_peer, std::move(observation));
        }
    }
}

/// Only Java's classic consumer says that it leaves because its poll interval has expired. The others look like a
/// consumer that closes, except that they use the connection again.
void ConnectionObservations::noteMembership(protocol::ApiKey api, const protocol::FrameField& fields) {
    using enum protocol::ApiKey;
    const std::int64_t epoch = fields["member_epoch"].number;
    const Instant now = m_broker.scheduler.now();
    if (api == JoinGroup || (isGroupHeartbeat(api) && epoch == 0)) {
        if (fields["group_id"].text() == m_groupLeftLate)
            noteOverrun();
        if (const std::int64_t intervalMs = fields["rebalance_timeout_ms"].number; intervalMs > 0 && !m_pollIntervalEnd)
            m_pollIntervalEnd = now + milliseconds(intervalMs);
    } else if (api == LeaveGroup || (isGroupHeartbeat(api) && epoch < 0)) {
        const bool hasReason = std::ranges::any_of(fields["members"].fields,
                                                   [](const auto& member) { return !member["reason"].text().empty(); });
        const auto end = std::exchange(m_pollIntervalEnd, std::nullopt);
        m_groupLeftLate = end && now >= *end && !hasReason ? fields["group_id"].text() : "";
    }
}

ConnectionObservations::Membership* ConnectionObservations::membershipIn(std::string_view group) {
    constexpr std::size_t groupsMax = 16;
    const std::string name(group);
    return m_memberships.size() < groupsMax || m_memberships.contains(name) ? &m_memberships[name] : nullptr;
}

void ConnectionObservations::noteOverrun() {
    if (!m_groupLeftLate.empty())
        m_outbox.add(
            m_peer, inspect::Observation{.kind = ObservationKind::Overran, .name = std::exchange(m_groupLeftLate, {})});
}

void ConnectionObservations::noteTransactionalId(std::string_view id) {
    if (id.empty() || id == m_transactionalId)
        return;
    m_transactionalId = id;
    m_outbox.add(m_peer, inspect::Observation{.kind = ObservationKind::Transactional, .name = m_transactionalId});
}

void ConnectionObservations::noteCommits(const handlers::RequestContext& request, const protocol::FrameField& fields) {
    if (m_broker.groups == nullptr)
        return;
    const std::string group(fields["group_id"].text());
    const auto before = m_broker.groups->fetchOffsets(group).offsets;
    Pending& pending = pendingOf(request);
    for (const auto& topic : fields["topics"].fields) {
        for (const auto& partition : topic["partitions"].fields) {
            auto commit = make(ObservationKind::Committed,
                               {nameOf(topic), static_cast<PartitionIndex>(partition["partition_index"].number)});
            const auto previous = before.find(commit.partition);
            commit.correlationId = request.header().correlationId;
            commit.name = group;
            commit.from = previous == before.end() ? kNoOffset : std::max(previous->second.offset, kNoOffset);
            commit.next = partition["committed_offset"].number;
            commit.byMember = !fields["member_id"].text().empty();
            commit.inTransaction = pending.api == protocol::ApiKey::TxnOffsetCommit;
            if (commit.next >= 0)
                pending.observations.push_back(std::move(commit));
        }
    }
}

void ConnectionObservations::stored(const handlers::RequestContext& request, std::int16_t acks,
                                    const TopicPartition& partition, const Slice& batch, Offset baseOffset) {
    const auto view = protocol::RecordBatchView::parse(batch.bytes());
    if (!view || !m_outbox.takesObservation())
        return;
    auto stored = make(ObservationKind::Stored, partition);
    stored.correlationId = request.header().correlationId;
    stored.from = baseOffset;
    stored.next = baseOffset + view->lastOffsetDelta() + 1;
    if (!view->hasProducerId() && acks != 0 && request.wanted()) {
        pendingOf(request).observations.push_back(stored);
        pendingOf(request).observations.back().kind = ObservationKind::Answered;
    }
    stored.acks = acks;
    stored.producerId = view->producerId();
    stored.producerEpoch = view->producerEpoch();
    stored.inTransaction = view->isTransactional();
    if (const auto log = m_broker.logs->log(partition))
        stored.leaderEpoch = log->epochAt(baseOffset);
    stored.openedMs = m_peer->client.sinceMs;
    stored.receivedMs = m_broker.scheduler.wallNow() - toMs(m_broker.scheduler.now() - request.received());
    inspect::sampleBatch(*view, stored);
    m_outbox.add(m_peer, std::move(stored));
}

void ConnectionObservations::fetched(const handlers::RequestContext& request, const TopicPartition& partition,
                                     Offset from, Offset next, bool readCommitted) {
    if (const auto known = m_positions.find(partition);
        !request.wanted() || (from == next && known != m_positions.end() && known->second == from))
        return;
    auto delivery = make(ObservationKind::Delivered, partition);
    delivery.from = from;
    delivery.next = next;
    if (const auto log = readCommitted || from == next ? nullptr : m_broker.logs->log(partition))
        delivery.mayBeAborted = log->firstUnstableOffset() < next || !log->abortedTransactions(from, next).empty();
    pendingOf(request).observations.push_back(std::move(delivery));
}

void ConnectionObservations::answered(std::int32_t correlationId, const Payload* response, bool isLost) {
    auto node = m_pending.extract(correlationId);
    if (!node || response == nullptr)
        return;
    Pending& pending = node.mapped();
    if (pending.api == protocol::ApiKey::Fetch) {
        if (isLost)
            return;
        if (m_positions.size() > kReportedPositionsMax)
            m_positions.clear();
        for (auto& delivery : pending.observations) {
            m_positions[delivery.partition] = delivery.next;
            m_outbox.add(m_peer, std::move(delivery));
        }
        return;
    }
    const std::string bytes = bytesOfResponse(*response).value_or("");
    const auto fields = protocol::walkResponse(asBytes(bytes), static_cast<std::int16_t>(pending.api), pending.version);
    if (!fields)
        return m_outbox.dropObservation();
    if (pending.api == protocol::ApiKey::ListOffsets) {
        noteOffsets(ObservationKind::Listed, {}, (*fields)["topics"]);
    } else if (pending.api == protocol::ApiKey::OffsetFetch) {
        noteOffsets(ObservationKind::Resumed, pending.group, (*fields)["topics"]);
        for (const auto& group : (*fields)["groups"].fields)
            noteOffsets(ObservationKind::Resumed, group["group_id"].text(), group["topics"]);
    } else {
        confirm(pending, *fields, isLost);
    }
}

void ConnectionObservations::confirm(Pending& pending, const protocol::FrameField& response, bool isLost) {
    const bool produces = pending.api == protocol::ApiKey::Produce;
    std::set<TopicPartition> accepted;
    for (const auto& topic : response[produces ? "responses" : "topics"].fields)
        for (const auto& partition : topic[produces ? "partition_responses" : "partitions"].fields)
            if (partition["error_code"].number == protocol::code(protocol::KafkaError::UnknownMemberId))
                noteOverrun();
            else if (partition["error_code"].number == 0)
                accepted.insert({nameOf(topic), static_cast<PartitionIndex>(
                                                    partition[produces ? "index" : "partition_index"].number)});
    for (auto& observation : pending.observations) {
        const bool isAccepted = accepted.contains(observation.partition);
        observation.acknowledged = isAccepted && !isLost;
        if (produces || isAccepted)
            m_outbox.add(m_peer, std::move(observation));
    }
}

void ConnectionObservations::noteOffsets(ObservationKind kind, std::string_view group,
                                         const protocol::FrameField& topics) {
    for (const auto& topic : topics.fields) {
        for (const auto& partition : topic["partitions"].fields) {
            auto observation =
                make(kind, {nameOf(topic), static_cast<PartitionIndex>(partition["partition_index"].number)});
            observation.name = group;
            observation.next = partition[kind == ObservationKind::Listed ? "offset" : "committed_offset"].number;
            if (partition["error_code"].number != 0 || observation.topicId.empty())
                continue;
            if (auto* membership = kind == ObservationKind::Resumed ? membershipIn(group) : nullptr)
                membership->topics.insert(observation.partition.topic);
            m_outbox.add(m_peer, std::move(observation));
        }
    }
}

void ConnectionObservations::closed(bool byBroker) {
    m_pending.clear();
    m_positions.clear();
    m_outbox.add(m_peer, inspect::Observation{.kind = ObservationKind::Closed, .byBroker = byBroker});
}

} // namespace broker::lab
