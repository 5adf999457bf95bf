// RawClient of lab_rig.h.

#include "embedded-broker/protocol/messages/add_partitions_to_txn_request.h"
#include "embedded-broker/protocol/messages/add_partitions_to_txn_response.h"
#include "embedded-broker/protocol/messages/create_topics_request.h"
#include "embedded-broker/protocol/messages/create_topics_response.h"
#include "embedded-broker/protocol/messages/end_txn_request.h"
#include "embedded-broker/protocol/messages/end_txn_response.h"
#include "embedded-broker/protocol/messages/fetch_request.h"
#include "embedded-broker/protocol/messages/fetch_response.h"
#include "embedded-broker/protocol/messages/find_coordinator_request.h"
#include "embedded-broker/protocol/messages/find_coordinator_response.h"
#include "embedded-broker/protocol/messages/heartbeat_request.h"
#include "embedded-broker/protocol/messages/heartbeat_response.h"
#include "embedded-broker/protocol/messages/init_producer_id_request.h"
#include "embedded-broker/protocol/messages/init_producer_id_response.h"
#include "embedded-broker/protocol/messages/join_group_request.h"
#include "embedded-broker/protocol/messages/join_group_response.h"
#include "embedded-broker/protocol/messages/leave_group_request.h"
#include "embedded-broker/protocol/messages/leave_group_response.h"
#include "embedded-broker/protocol/messages/list_offsets_request.h"
#include "embedded-broker/protocol/messages/list_offsets_response.h"
#include "embedded-broker/protocol/messages/metadata_request.h"
#include "embedded-broker/protocol/messages/metadata_response.h"
#include "embedded-broker/protocol/messages/offset_commit_request.h"
#include "embedded-broker/protocol/messages/offset_commit_response.h"
#include "embedded-broker/protocol/messages/offset_fetch_request.h"
#include "embedded-broker/protocol/messages/offset_fetch_response.h"
#include "embedded-broker/protocol/messages/produce_request.h"
#include "embedded-broker/protocol/messages/produce_response.h"
#include "embedded-broker/protocol/messages/sync_group_request.h"
#include "embedded-broker/protocol/messages/sync_group_response.h"
#include "embedded-broker/protocol/record_batch.h"
#include "tests/embedded-broker/lab/lab_rig.h"

#include <algorithm>
#include <set>

namespace tests {

// Other files of a unity build must not see these names.
namespace raw_client {

namespace wire = broker::protocol;
using broker::ErrorCode;
using broker::Result;
using wire::KafkaError;

constexpr std::int16_t kProduceVersion = 9;

/// Retriable errors become Unavailable.
Result<void> check(std::int16_t code) {
    const auto error = static_cast<KafkaError>(code);
    if (error == KafkaError::None)
        return {};
    static const std::set retriable{KafkaError::UnknownTopicOrPartition, KafkaError::LeaderNotAvailable,
                                    KafkaError::NotLeaderOrFollower,     KafkaError::RequestTimedOut,
                                    KafkaError::NetworkException,        KafkaError::CoordinatorLoadInProgress,
                                    KafkaError::CoordinatorNotAvailable, KafkaError::NotCoordinator,
                                    KafkaError::NotEnoughReplicas,       KafkaError::NotEnoughReplicasAfterAppend,
                                    KafkaError::NotController,           KafkaError::ConcurrentTransactions,
                                    KafkaError::KafkaStorageError,       KafkaError::FencedLeaderEpoch,
                                    KafkaError::UnknownLeaderEpoch,      KafkaError::OffsetNotAvailable,
                                    KafkaError::UnstableOffsetCommit};
    return broker::fail(retriable.contains(error) ? ErrorCode::Unavailable : ErrorCode::InvalidArgument,
                        std::string(wire::name(error)));
}

template <class T>
Result<T> retry(const std::function<Result<T>()>& attempt) {
    std::optional<Result<T>> last;
    labWaitFor([&] {
        last = attempt();
        return last->has_value() || last->error().code != ErrorCode::Unavailable;
    });
    return std::move(*last);
}

std::optional<broker::Bytes> bytesOf(const std::optional<std::string>& text) {
    return text ? std::optional(broker::asBytes(*text)) : std::nullopt;
}

std::optional<std::string> textOf(const std::optional<broker::Bytes>& bytes) {
    return bytes ? std::optional(std::string(broker::asText(*bytes))) : std::nullopt;
}

wire::ProduceRequest produceRequest(const broker::TopicPartition& partition, const RawBatch& batch) {
    wire::RecordBatchBuilder builder({.producerId = batch.producer.id,
                                      .producerEpoch = batch.producer.epoch,
                                      .baseSequence = batch.sequence,
                                      .transactional = batch.producer.transactionalId.has_value()});
    const auto now = broker::toMs(std::chrono::system_clock::now().time_since_epoch());
    for (const auto& value : batch.values)
        builder.append(batch.timestamp.value_or(now), bytesOf(batch.key), bytesOf(value));
    wire::ProduceRequest request;
    request.transactionalId = batch.producer.transactionalId;
    request.acks = batch.acks;
    request.timeoutMs = batch.timeoutMs;
    auto& topic = request.topicData.emplace_back();
    topic.name = partition.topic;
    auto& data = topic.partitionData.emplace_back();
    data.index = partition.partition;
    data.records = builder.build();
    return request;
}

/// Adds the records of one response from `next` on, and moves `next` behind them.
Result<void> addRecords(const wire::FetchResponse::FetchableTopicResponse::PartitionData& data, broker::Offset& next,
                        std::vector<RawRecord>& records) {
    std::multimap<broker::Offset, broker::ProducerId> abortedFrom;
    if (data.abortedTransactions)
        for (const auto& each : *data.abortedTransactions)
            abortedFrom.emplace(each.firstOffset, each.producerId);
    std::set<broker::ProducerId> aborting;
    const auto slice = data.records.slice();
    for (auto bytes = slice.bytes(); const auto batch = wire::RecordBatchView::parse(bytes);) {
        bytes = bytes.subspan(batch->sizeInBytes());
        while (!abortedFrom.empty() && abortedFrom.begin()->first <= batch->lastOffset())
            aborting.insert(abortedFrom.extract(abortedFrom.begin()).mapped());
        if (batch->isControl())
            aborting.erase(batch->producerId());
        else if (!aborting.contains(batch->producerId()))
            TRY(wire::forEachRecord(*batch, [&](const wire::RecordView& record) {
                if (record.offset >= next)
                    records.push_back({record.offset, record.timestamp, textOf(record.key), textOf(record.value)});
                return true;
            }));
        next = std::max(next, batch->nextOffset());
    }
    return {};
}

/// Version 0 of the consumer protocol.
broker::Slice subscription(const std::vector<std::string>& topics) {
    wire::Writer writer;
    writer.int16(0);
    writer.arrayCount(topics.size(), false);
    for (const auto& topic : topics)
        writer.string(topic, false);
    writer.nullableBytes(std::nullopt, false);
    return writer.finishAsSlice();
}

/// Every `members`-th partition from `member` on.
broker::Slice assignment(const std::map<std::string, std::size_t>& partitionCounts, std::size_t member,
                         std::size_t members) {
    wire::Writer writer;
    writer.int16(0);
    writer.arrayCount(partitionCounts.size(), false);
    for (const auto& [topic, count] : partitionCounts) {
        writer.string(topic, false);
        writer.arrayCount((count + members - 1 - member) / members, false);
        for (std::size_t index = member; index < count; index += members)
            writer.int32(static_cast<std::int32_t>(index));
    }
    writer.nullableBytes(std::nullopt, false);
    return writer.finishAsSlice();
}

} // namespace raw_client

void sendProduce(RawConnection& connection, const broker::TopicPartition& partition, const RawBatch& batch) {
    connection.send(raw_client::produceRequest(partition, batch), raw_client::kProduceVersion);
}

broker::Result<RawProduced> receiveProduce(RawConnection& connection, broker::Duration timeout) {
    using namespace raw_client;
    const auto response = TRY(connection.receive<wire::ProduceResponse>(kProduceVersion, timeout));
    const auto& partition = response.responses.at(0).partitionResponses.at(0);
    return RawProduced{static_cast<KafkaError>(partition.errorCode), partition.baseOffset};
}

broker::Result<RawConnection*> RawClient::connectionTo(broker::NodeId node) {
    if (!m_connections.contains(node)) {
        auto connection = TRY(connect(node));
        m_connections.emplace(node, std::move(connection));
    }
    return &m_connections.at(node);
}

template <class Response, class Request>
broker::Result<Response> RawClient::ask(broker::NodeId node, const Request& request, std::int16_t version,
                                        broker::Duration timeout) {
    RawConnection* connection = TRY(connectionTo(node));
    auto response = connection->ask<Response>(request, version, timeout);
    if (!response)
        m_connections.erase(node);
    return response;
}

template <class Response, class Request>
broker::Result<Response> RawClient::askAny(const Request& request, std::int16_t version) {
    if (m_onlyNode != broker::kNoNode)
        return ask<Response>(m_onlyNode, request, version);
    const auto status = TRY(broker::cluster::clusterStatus(m_cluster));
    std::string why = "no broker is running";
    for (const auto& node : status.nodes) {
        if (node.state != broker::cluster::NodeState::Running)
            continue;
        auto response = ask<Response>(node.id, request, version, broker::seconds(10));
        if (response)
            return response;
        why = response.error().message;
    }
    return broker::fail(broker::ErrorCode::Unavailable, why);
}

broker::Result<RawConnection> RawClient::connectToLeader(const broker::TopicPartition& partition) {
    const auto leader = TRY(leaderOf(partition));
    return connect(leader);
}

// --- Topics
// -----------------------------------------------------------------------------------------------------------

broker::Result<void> RawClient::createTopic(const std::string& name, const RawTopic& topic) {
    using namespace raw_client;
    wire::CreateTopicsRequest request;
    request.timeoutMs = 8000;
    auto& wanted = request.topics.emplace_back();
    wanted.name = name;
    wanted.numPartitions = topic.replicas.empty() ? topic.partitions : -1;
    wanted.replicationFactor = topic.replicas.empty() ? topic.replicationFactor : std::int16_t{-1};
    for (std::int32_t index = 0; index < topic.partitions && !topic.replicas.empty(); ++index) {
        auto& placed = wanted.assignments.emplace_back();
        placed.partitionIndex = index;
        placed.brokerIds = topic.replicas;
    }
    for (const auto& [key, value] : topic.settings) {
        auto& setting = wanted.configs.emplace_back();
        setting.name = key;
        setting.value = value;
    }
    int attempts = 0;
    TRY(retry<void>([&]() -> Result<void> {
        ++attempts;
        const auto response = TRY(askAny<wire::CreateTopicsResponse>(request, 7));
        const auto code = response.topics.at(0).errorCode;
        return attempts > 1 && code == wire::code(KafkaError::TopicAlreadyExists) ? Result<void>() : check(code);
    }));
    for (std::int32_t index = 0; index < topic.partitions; ++index)
        TRY(endOffset({name, index}));
    return {};
}

broker::Result<std::vector<RawPartition>> RawClient::partitionsOf(const std::string& topic) {
    using namespace raw_client;
    wire::MetadataRequest request;
    request.allowAutoTopicCreation = false;
    request.topics->emplace_back().name = topic;
    const auto response = TRY(askAny<wire::MetadataResponse>(request, 12));
    TRY(check(response.topics.at(0).errorCode));
    std::vector<RawPartition> partitions(response.topics[0].partitions.size());
    for (const auto& each : response.topics[0].partitions)
        partitions.at(static_cast<std::size_t>(each.partitionIndex)) = {each.leaderId, each.leaderEpoch,
                                                                        each.replicaNodes, each.isrNodes};
    return partitions;
}

broker::Result<RawPartition> RawClient::describe(const broker::TopicPartition& partition) {
    using namespace raw_client;
    return retry<RawPartition>([&]() -> Result<RawPartition> {
        const auto all = TRY(partitionsOf(partition.topic));
        const auto index = static_cast<std::size_t>(partition.partition);
        if (index >= all.size() || all[index].leader < 0)
            return broker::fail(ErrorCode::Unavailable, "LEADER_NOT_AVAILABLE");
        return all[index];
    });
}

broker::Result<broker::NodeId> RawClient::leaderOf(const broker::TopicPartition& partition) {
    const auto described = TRY(describe(partition));
    return described.leader;
}

// --- Records
// ----------------------------------------------------------------------------------------------------------

broker::Result<broker::Offset> RawClient::produce(const broker::TopicPartition& partition, const RawBatch& batch) {
    using namespace raw_client;
    const auto request = produceRequest(partition, batch);
    return retry<broker::Offset>([&]() -> Result<broker::Offset> {
        const auto leader = TRY(leaderOf(partition));
        if (batch.acks == 0) {
            RawConnection* connection = TRY(connectionTo(leader));
            connection->send(request, kProduceVersion);
            return broker::kNoOffset;
        }
        const auto response = TRY(ask<wire::ProduceResponse>(leader, request, kProduceVersion));
        const auto& result = response.responses.at(0).partitionResponses.at(0);
        TRY(check(result.errorCode));
        return result.baseOffset;
    });
}

broker::Result<broker::Offset> RawClient::listOffset(const broker::TopicPartition& partition, std::int64_t timestamp,
                                                     bool readCommitted) {
    using namespace raw_client;
    wire::ListOffsetsRequest request;
    request.replicaId = broker::kNoNode;
    request.isolationLevel = readCommitted ? 1 : 0;
    request.topics.emplace_back().name = partition.topic;
    auto& wanted = request.topics[0].partitions.emplace_back();
    wanted.partitionIndex = partition.partition;
    wanted.timestamp = timestamp;
    return retry<broker::Offset>([&]() -> Result<broker::Offset> {
        const auto leader = TRY(leaderOf(partition));
        const auto response = TRY(ask<wire::ListOffsetsResponse>(leader, request, 7));
        const auto& result = response.topics.at(0).partitions.at(0);
        TRY(check(result.errorCode));
        return result.offset;
    });
}

broker::Result<broker::Offset> RawClient::startOffset(const broker::TopicPartition& partition) {
    return listOffset(partition, -2, false);
}

broker::Result<broker::Offset> RawClient::endOffset(const broker::TopicPartition& partition, bool readCommitted) {
    return listOffset(partition, -1, readCommitted);
}

broker::Result<std::vector<RawRecord>> RawClient::readAll(const broker::TopicPartition& partition, bool readCommitted,
                                                          broker::Offset from) {
    using namespace raw_client;
    broker::Offset next = from;
    if (next == broker::kNoOffset)
        next = TRY(startOffset(partition));
    const auto end = TRY(endOffset(partition, readCommitted));
    wire::FetchRequest request;
    request.isolationLevel = readCommitted ? 1 : 0;
    request.topics.emplace_back().topic = partition.topic;
    auto& wanted = request.topics[0].partitions.emplace_back();
    wanted.partition = partition.partition;
    wanted.partitionMaxBytes = 4 << 20;
    std::vector<RawRecord> records;
    while (next < end) {
        wanted.fetchOffset = next;
        TRY(retry<void>([&]() -> Result<void> {
            const auto leader = TRY(leaderOf(partition));
            const auto response = TRY(ask<wire::FetchResponse>(leader, request, 12));
            TRY(check(response.errorCode));
            const auto& data = response.responses.at(0).partitions.at(0);
            TRY(check(data.errorCode));
            TRY(addRecords(data, next, records));
            if (next == wanted.fetchOffset)
                return broker::fail(ErrorCode::Unavailable, "the fetch returned nothing before the end");
            return {};
        }));
    }
    return records;
}

broker::Result<std::string> RawClient::readValues(const broker::TopicPartition& partition, bool readCommitted) {
    const auto records = TRY(readAll(partition, readCommitted));
    std::string values;
    for (const auto& record : records)
        values += (&record == records.data() ? "" : ",") + record.value.value_or("null");
    return values;
}

// --- Groups
// -----------------------------------------------------------------------------------------------------------

broker::Result<broker::NodeId> RawClient::coordinator(const std::string& key, std::int8_t type) {
    using namespace raw_client;
    wire::FindCoordinatorRequest request;
    request.key = key;
    request.keyType = type;
    return retry<broker::NodeId>([&]() -> Result<broker::NodeId> {
        const auto response = TRY(askAny<wire::FindCoordinatorResponse>(request, 3));
        TRY(check(response.errorCode));
        return response.nodeId;
    });
}

broker::Result<broker::NodeId> RawClient::groupCoordinator(const std::string& group) {
    return coordinator(group, 0);
}

broker::Result<broker::NodeId> RawClient::transactionCoordinator(const std::string& transactionalId) {
    return coordinator(transactionalId, 1);
}

broker::Result<RawMember> RawClient::joinGroup(RawMember member) {
    using namespace raw_client;
    const auto checkJoin = [&member](std::int16_t code) -> Result<void> {
        const auto error = static_cast<KafkaError>(code);
        if (error == KafkaError::UnknownMemberId)
            member.id.clear();
        if (error == KafkaError::UnknownMemberId || error == KafkaError::MemberIdRequired ||
            error == KafkaError::RebalanceInProgress || error == KafkaError::IllegalGeneration)
            return broker::fail(ErrorCode::Unavailable, std::string(wire::name(error)));
        return check(code);
    };
    return retry<RawMember>([&]() -> Result<RawMember> {
        const auto node = TRY(groupCoordinator(member.group));
        wire::JoinGroupRequest join;
        join.groupId = member.group;
        join.memberId = member.id;
        join.sessionTimeoutMs = member.sessionTimeoutMs;
        join.rebalanceTimeoutMs = member.rebalanceTimeoutMs;
        join.reason = member.reason;
        join.protocolType = "consumer";
        join.protocols.emplace_back().name = "roundrobin";
        join.protocols[0].metadata = subscription(member.topics);
        const auto joined = TRY(ask<wire::JoinGroupResponse>(node, join, 9));
        if (!joined.memberId.empty())
            member.id = joined.memberId;
        TRY(checkJoin(joined.errorCode));
        member.generation = joined.generationId;

        std::map<std::string, std::size_t> partitionCounts;
        for (const auto& topic : member.topics)
            if (const auto partitions = partitionsOf(topic))
                partitionCounts[topic] = partitions->size();
        wire::SyncGroupRequest sync;
        sync.groupId = member.group;
        sync.memberId = member.id;
        sync.generationId = member.generation;
        for (std::size_t i = 0; i < joined.members.size(); ++i) {
            auto& each = sync.assignments.emplace_back();
            each.memberId = joined.members[i].memberId;
            each.assignment = assignment(partitionCounts, i, joined.members.size());
        }
        const auto synced = TRY(ask<wire::SyncGroupResponse>(node, sync, 4));
        TRY(checkJoin(synced.errorCode));
        return member;
    });
}

broker::Result<broker::protocol::KafkaError> RawClient::heartbeat(const RawMember& member) {
    using namespace raw_client;
    wire::HeartbeatRequest request;
    request.groupId = member.group;
    request.memberId = member.id;
    request.generationId = member.generation;
    return retry<KafkaError>([&]() -> Result<KafkaError> {
        const auto node = TRY(groupCoordinator(member.group));
        const auto response = TRY(ask<wire::HeartbeatResponse>(node, request, 4));
        if (const auto checked = check(response.errorCode); !checked && checked.error().code == ErrorCode::Unavailable)
            return std::unexpected(checked.error());
        return static_cast<KafkaError>(response.errorCode);
    });
}

broker::Result<void> RawClient::leaveGroup(const RawMember& member) {
    using namespace raw_client;
    wire::LeaveGroupRequest request;
    request.groupId = member.group;
    request.members.emplace_back().memberId = member.id;
    request.members[0].reason = member.reason;
    return retry<void>([&]() -> Result<void> {
        const auto node = TRY(groupCoordinator(member.group));
        const auto response = TRY(ask<wire::LeaveGroupResponse>(node, request, 5));
        TRY(check(response.errorCode));
        return check(response.members.at(0).errorCode);
    });
}

broker::Result<void> RawClient::commit(const RawMember& member, const broker::TopicPartition& partition,
                                       broker::Offset offset) {
    using namespace raw_client;
    wire::OffsetCommitRequest request;
    request.groupId = member.group;
    request.memberId = member.id;
    request.generationIdOrMemberEpoch = member.generation;
    request.topics.emplace_back().name = partition.topic;
    auto& wanted = request.topics[0].partitions.emplace_back();
    wanted.partitionIndex = partition.partition;
    wanted.committedOffset = offset;
    return retry<void>([&]() -> Result<void> {
        const auto node = TRY(groupCoordinator(member.group));
        const auto response = TRY(ask<wire::OffsetCommitResponse>(node, request, 8));
        return check(response.topics.at(0).partitions.at(0).errorCode);
    });
}

broker::Result<broker::Offset> RawClient::committed(const std::string& group, const broker::TopicPartition& partition) {
    using namespace raw_client;
    wire::OffsetFetchRequest request;
    request.groupId = group;
    request.topics->emplace_back().name = partition.topic;
    request.topics->back().partitionIndexes = {partition.partition};
    return retry<broker::Offset>([&]() -> Result<broker::Offset> {
        const auto node = TRY(groupCoordinator(group));
        const auto response = TRY(ask<wire::OffsetFetchResponse>(node, request, 7));
        TRY(check(response.errorCode));
        const auto& result = response.topics.at(0).partitions.at(0);
        TRY(check(result.errorCode));
        return result.committedOffset;
    });
}

// --- Producers and transactions
// ---------------------------------------------------------------------------------------

broker::Result<RawProducer> RawClient::initProducer(const std::optional<std::string>& transactionalId,
                                                    std::int32_t transactionTimeoutMs) {
    using namespace raw_client;
    wire::InitProducerIdRequest request;
    request.transactionalId = transactionalId;
    request.transactionTimeoutMs = transactionTimeoutMs;
    return retry<RawProducer>([&]() -> Result<RawProducer> {
        wire::InitProducerIdResponse response;
        if (transactionalId) {
            const auto node = TRY(transactionCoordinator(*transactionalId));
            response = TRY(ask<wire::InitProducerIdResponse>(node, request, 4));
        } else {
            response = TRY(askAny<wire::InitProducerIdResponse>(request, 4));
        }
        TRY(check(response.errorCode));
        return RawProducer{
            .id = response.producerId, .epoch = response.producerEpoch, .transactionalId = transactionalId};
    });
}

broker::Result<broker::Offset> RawClient::produceInTransaction(RawProducer& producer,
                                                               const broker::TopicPartition& partition,
                                                               const std::vector<std::optional<std::string>>& values) {
    using namespace raw_client;
    wire::AddPartitionsToTxnRequest request;
    request.v3AndBelowTransactionalId = producer.transactionalId.value_or("");
    request.v3AndBelowProducerId = producer.id;
    request.v3AndBelowProducerEpoch = producer.epoch;
    request.v3AndBelowTopics.emplace_back().name = partition.topic;
    request.v3AndBelowTopics[0].partitions = {partition.partition};
    TRY(retry<void>([&]() -> Result<void> {
        const auto node = TRY(transactionCoordinator(request.v3AndBelowTransactionalId));
        const auto response = TRY(ask<wire::AddPartitionsToTxnResponse>(node, request, 3));
        return check(response.resultsByTopicV3AndBelow.at(0).resultsByPartition.at(0).partitionErrorCode);
    }));
    std::int32_t& sequence = producer.nextSequence[partition];
    const auto offset = TRY(produce(partition, {.values = values, .producer = producer, .sequence = sequence}));
    sequence += static_cast<std::int32_t>(values.size());
    return offset;
}

broker::Result<void> RawClient::endTransaction(const RawProducer& producer, bool commit) {
    using namespace raw_client;
    wire::EndTxnRequest request;
    request.transactionalId = producer.transactionalId.value_or("");
    request.producerId = producer.id;
    request.producerEpoch = producer.epoch;
    request.committed = commit;
    return retry<void>([&]() -> Result<void> {
        const auto node = TRY(transactionCoordinator(request.transactionalId));
        const auto response = TRY(ask<wire::EndTxnResponse>(node, request, 3));
        return check(response.errorCode);
    });
}

broker::Result<void> RawClient::runTransaction(RawProducer& producer, const broker::TopicPartition& partition,
                                               const std::vector<std::optional<std::string>>& values, bool commit) {
    const auto first = TRY(produceInTransaction(producer, partition, values));
    TRY(endTransaction(producer, commit));
    if (!labWaitFor([&] { return endOffset(partition, true).value_or(broker::kNoOffset) > first; }))
        return broker::fail(broker::ErrorCode::TimedOut,
                            "the partition's last stable offset did not pass the transaction");
    return {};
}

} // namespace tests
