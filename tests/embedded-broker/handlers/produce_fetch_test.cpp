#include "embedded-broker/protocol/kafka_error.h"
#include "embedded-broker/protocol/messages/delete_records_request.h"
#include "embedded-broker/protocol/messages/delete_records_response.h"
#include "embedded-broker/protocol/messages/describe_log_dirs_request.h"
#include "embedded-broker/protocol/messages/describe_log_dirs_response.h"
#include "embedded-broker/protocol/messages/describe_producers_request.h"
#include "embedded-broker/protocol/messages/describe_producers_response.h"
#include "embedded-broker/protocol/messages/fetch_request.h"
#include "embedded-broker/protocol/messages/fetch_response.h"
#include "embedded-broker/protocol/messages/init_producer_id_request.h"
#include "embedded-broker/protocol/messages/init_producer_id_response.h"
#include "embedded-broker/protocol/messages/list_offsets_request.h"
#include "embedded-broker/protocol/messages/list_offsets_response.h"
#include "embedded-broker/protocol/messages/offset_for_leader_epoch_request.h"
#include "embedded-broker/protocol/messages/offset_for_leader_epoch_response.h"
#include "embedded-broker/protocol/messages/produce_request.h"
#include "embedded-broker/protocol/messages/produce_response.h"
#include "tests/embedded-broker/handlers/replica_handlers_rig.h"
#include "tests/support/test_registry.h"

#include <QTest>

using namespace tests;
using namespace broker;
using protocol::code;
using protocol::KafkaError;

namespace {

constexpr std::int16_t kProduce = 12;
constexpr std::int16_t kFetch = 17;

protocol::ProduceRequest produceOf(const std::string& topic, const Slice& records, std::int16_t acks = -1) {
    protocol::ProduceRequest request;
    request.acks = acks;
    request.timeoutMs = 1000;
    auto& data = request.topicData.emplace_back();
    data.name = topic;
    auto& partition = data.partitionData.emplace_back();
    partition.index = 0;
    partition.records = protocol::Records(records);
    return request;
}

protocol::FetchRequest fetchOf(const Uuid& topic, Offset offset, NodeId replica = -1) {
    protocol::FetchRequest request;
    request.replicaState.replicaId = replica;
    request.replicaState.replicaEpoch = replica;
    request.maxWaitMs = 500;
    request.minBytes = 1;
    request.maxBytes = 1 << 20;
    auto& data = request.topics.emplace_back();
    data.topicId = topic;
    auto& partition = data.partitions.emplace_back();
    partition.partition = 0;
    partition.fetchOffset = offset;
    partition.partitionMaxBytes = 1 << 20;
    return request;
}

const auto& only(const protocol::ProduceResponse& response) { return response.responses.at(0).partitionResponses.at(0); }
const auto& only(const protocol::FetchResponse& response) { return response.responses.at(0).partitions.at(0); }

} // namespace

class ProduceFetchTest : public QObject {
    Q_OBJECT
private slots:
    void writesAndReads() {
        ReplicaHandlersRig rig;
        const auto id = rig.createTopic("t");
        const auto written = rig.call<protocol::ProduceResponse>(produceOf("t", makeBatch({.records = 3})), kProduce);
        QCOMPARE(only(written).errorCode, code(KafkaError::None));
        QCOMPARE(only(written).baseOffset, Offset{0});
        QCOMPARE(only(written).logAppendTimeMs, WallMs{-1});
        QCOMPARE(only(written).logStartOffset, Offset{0});
        const auto read = rig.call<protocol::FetchResponse>(fetchOf(id, 1), kFetch); // inside the batch: the whole batch comes
        QCOMPARE(only(read).highWatermark, Offset{3});
        QVERIFY(!only(read).abortedTransactions);
        QCOMPARE(only(read).preferredReadReplica, NodeId{-1});
        const auto batch = protocol::RecordBatchView::parse(only(read).records.slice().bytes());
        QVERIFY(batch && batch->baseOffset() == 0 && batch->recordCount() == 3);
    }

    /// A large batch is looked at in the pool. What its producer sends behind it waits; others pass.
    void orderOutlastsTheLookAtLargeBatches() {
        ReplicaHandlersRig rig;
        rig.createTopic("t");
        const auto large =
            makeBatch({.records = 50, .valueBytes = 4000, .producerId = 7, .producerEpoch = 0, .sequence = 0});
        const auto first = rig.ask<protocol::ProduceResponse>(produceOf("t", large), kProduce);
        const auto second = rig.ask<protocol::ProduceResponse>(
            produceOf("t", makeBatch({.producerId = 7, .producerEpoch = 0, .sequence = 50})), kProduce);
        const auto other = rig.ask<protocol::ProduceResponse>(
            produceOf("t", makeBatch({.producerId = 8, .producerEpoch = 0, .sequence = 0})), kProduce);
        rig.storage.settle();
        QCOMPARE(only(first.get()).errorCode, code(KafkaError::None));
        QCOMPARE(only(second.get()).errorCode, code(KafkaError::None));
        QCOMPARE(only(other.get()).baseOffset, Offset{0});
        QCOMPARE(only(first.get()).baseOffset, Offset{1});
        QCOMPARE(only(second.get()).baseOffset, Offset{51});
    }

    void oneBadBatchLeavesTheOthersAlone() {
        ReplicaHandlersRig rig;
        for (const auto* name : {"a", "b", "c", "d"})
            rig.createTopic(name);
        const auto good = makeBatch({.records = 3});
        std::vector<std::byte> lying(good.bytes().begin(), good.bytes().end());
        lying[protocol::batch_layout::kHeaderBytes - 1] = std::byte{9}; // of records; the checksum does not hold either
        std::vector<std::byte> twice(good.bytes().begin(), good.bytes().end());
        twice.insert(twice.end(), good.bytes().begin(), good.bytes().end());
        std::vector<std::byte> tail(good.bytes().begin(), good.bytes().end());
        tail.insert(tail.end(), good.bytes().begin(),
                    good.bytes().end() - 1); // less than a batch: as in Kafka not looked at
        auto request = produceOf("a", Slice::take(lying));
        for (const auto& [name, records] :
             {std::pair("b", good), std::pair("c", Slice::take(twice)), std::pair("d", Slice::take(tail))})
            request.topicData.push_back(produceOf(name, records).topicData.front());
        const auto answer = rig.call<protocol::ProduceResponse>(request, kProduce);
        const auto error = [&](std::size_t at) {
            return static_cast<KafkaError>(answer.responses.at(at).partitionResponses.at(0).errorCode);
        };
        QVERIFY(error(0) == KafkaError::CorruptMessage);
        QVERIFY(error(1) == KafkaError::None);
        QVERIFY(error(2) == KafkaError::InvalidRecord);
        QVERIFY(error(3) == KafkaError::None);
    }

    void anAcknowledgementWaitsForTheDisk() {
        ReplicaHandlersRig rig;
        rig.createTopic("t");
        for (const std::int16_t acks : {std::int16_t{1}, std::int16_t{-1}}) {
            auto pending = rig.ask<protocol::ProduceResponse>(produceOf("t", makeBatch(), acks), kProduce);
            rig.storage.scheduler->run();
            QVERIFY(!pending.answered());
            rig.storage.settle();
            QVERIFY(pending.answered());
        }
    }

    /// kafka-python says that it is replica 0. Nothing follows from that but how far it sees.
    void anyReplicaIdMayAskForOffsets() {
        ReplicaHandlersRig rig;
        rig.createTopic("t");
        rig.call<protocol::ProduceResponse>(produceOf("t", makeBatch()), kProduce);
        for (const NodeId replica : {-2, -1, 0, 5}) {
            protocol::ListOffsetsRequest request;
            request.replicaId = replica;
            auto& topic = request.topics.emplace_back();
            topic.name = "t";
            topic.partitions.emplace_back().timestamp = -1;
            auto pending = rig.ask<protocol::ListOffsetsResponse>(request, 7, "test", false);
            rig.storage.settle();
            QCOMPARE(pending.get().topics.at(0).partitions.at(0).errorCode, code(KafkaError::None));
            QCOMPARE(pending.get().topics.at(0).partitions.at(0).offset, Offset{1});
        }
    }

    /// A reader of committed records hears of the transactions that were aborted within what he gets, however many were
    /// later.
    void aFetchNamesTheAbortedTransactionsOfItsRecords() {
        ReplicaHandlersRig rig;
        const auto id = rig.createTopic("t");
        auto& log = rig.replicas->find({"t", 0})->log();
        for (int i = 0; i < 50; ++i) {
            QVERIFY(log.appendAsLeader(makeBatch({.valueBytes = 500,
                                                  .producerId = 10 + i,
                                                  .producerEpoch = 0,
                                                  .sequence = 0,
                                                  .transactional = true}),
                                       0));
            QVERIFY(log.appendAsLeader(protocol::endTransactionBatch(10 + i, 0, false, 0, 1'700'000'000'000), 0,
                                       {.origin = storage::AppendOptions::Origin::Coordinator}));
        }
        rig.storage.settle();
        auto request = fetchOf(id, 0);
        request.isolationLevel = 1;
        request.topics[0].partitions[0].partitionMaxBytes = 1000;
        const auto answer = rig.call<protocol::FetchResponse>(request, kFetch);
        QVERIFY(!only(answer).records.empty());
        QCOMPARE(only(answer).highWatermark, Offset{100});
        QVERIFY(only(answer).abortedTransactions && !only(answer).abortedTransactions->empty() &&
                only(answer).abortedTransactions->size() <= 2);
    }

    /// Only the first partition of a response may exceed its limit, so the other one has to come in the next response.
    void aSessionRemembersABatchThatDidNotFit() {
        ReplicaHandlersRig rig;
        auto request = fetchOf(rig.createTopic("a"), 0);
        request.topics.push_back(fetchOf(rig.createTopic("b"), 0).topics[0]);
        for (const char* topic : {"a", "b"})
            rig.call<protocol::ProduceResponse>(produceOf(topic, makeBatch({.valueBytes = 500})), kProduce);
        for (auto& topic : request.topics)
            topic.partitions[0].partitionMaxBytes = 100;
        request.maxWaitMs = 0;
        request.sessionEpoch = 0;
        const auto topicsWithRecords = [&] {
            const auto response = rig.call<protocol::FetchResponse>(request, kFetch);
            request.sessionId = response.sessionId;
            std::vector<Uuid> topics;
            for (const auto& topic : response.responses)
                if (!topic.partitions.at(0).records.empty())
                    topics.push_back(topic.topicId);
            return topics;
        };
        const auto first = topicsWithRecords();
        QVERIFY(first.size() == 1 && request.sessionId != 0);
        request.sessionEpoch = 1;
        request.topics = fetchOf(first[0], 1).topics;
        const auto second = topicsWithRecords();
        QVERIFY(second.size() == 1 && second != first);
    }

    /// The first record of a time lies in a batch that holds 100 MB in some kB: whoever asks for it keeps nobody
    /// waiting.
    void aTimeIsLookedUpAside() {
        ReplicaHandlersRig rig;
        rig.createTopic("t");
        rig.createTopic("other");
        constexpr WallMs kTime = 1'700'000'000'000;
        protocol::RecordBatchBuilder builder({.codec = protocol::Codec::Zstd});
        const std::vector<std::byte> zeros(10 << 20);
        for (int i = 0; i < 10; ++i)
            builder.append(kTime + i, std::nullopt, zeros);
        QCOMPARE(only(rig.call<protocol::ProduceResponse>(produceOf("t", builder.build()), kProduce)).errorCode,
                 code(KafkaError::None));
        for (const WallMs timestamp : {kTime + 7, WallMs{-3}, kTime + 100}) {
            protocol::ListOffsetsRequest request;
            request.replicaId = -1;
            for (const auto* name : {"other", "t"}) {
                auto& topic = request.topics.emplace_back();
                topic.name = name;
                topic.partitions.emplace_back().timestamp = timestamp;
            }
            const auto pending = rig.ask<protocol::ListOffsetsResponse>(request, 7);
            QCOMPARE(pending.answered(), timestamp == kTime + 100); // which no header speaks of
            rig.storage.settle();
            const auto found = pending.get().topics.at(1).partitions.at(0);
            QCOMPARE(found.errorCode, code(KafkaError::None));
            QCOMPARE(found.offset, timestamp == kTime + 100 ? kNoOffset : timestamp == -3 ? Offset{9} : Offset{7});
            QCOMPARE(found.timestamp, found.offset < 0 ? WallMs{-1} : kTime + found.offset);
        }
    }

    /// The second batch of a producer is refused for a moment while the first still waits, and the moment is over when
    /// the third comes. Kafka, which has one of them in its hands at a time, refuses both alike. OUT_OF_ORDER_SEQUENCE
    /// has librdkafka begin a new epoch, and send the first again.
    void whatFollowsARefusedBatchIsRefusedAlike() {
        ReplicaHandlersRig rig;
        rig.minIsr = 2;
        rig.createTopic("t", {1, 2});
        const auto send = [&](std::int32_t sequence) {
            auto pending = rig.ask<protocol::ProduceResponse>(
                produceOf("t", makeBatch({.producerId = 7, .producerEpoch = 0, .sequence = sequence})), kProduce);
            rig.storage.settle();
            return pending;
        };
        const auto errorOf = [](const auto& pending) {
            return pending.answered() ? only(pending.get()).errorCode : std::int16_t{-99};
        };
        const auto first = send(0);
        QVERIFY(!first.answered());
        rig.elect("t", 1, 0, {1});
        QCOMPARE(errorOf(send(1)), code(KafkaError::NotEnoughReplicas));
        rig.elect("t", 1, 0, {1, 2});
        for (std::int32_t sequence = 2; sequence < 6; ++sequence) // as many as can be under way
            QCOMPARE(errorOf(send(sequence)), code(KafkaError::NotEnoughReplicas));
        QCOMPARE(errorOf(send(6)),
                 code(KafkaError::OutOfOrderSequenceNumber)); // who goes on without it hears the truth
        rig.elect("t", 1, 0, {1});
        QCOMPARE(errorOf(send(1)), code(KafkaError::NotEnoughReplicas));
        rig.elect("t", 1, 0, {1, 2});
        QCOMPARE(errorOf(send(2)), code(KafkaError::NotEnoughReplicas));
        for (const std::int32_t sequence : {0, 1, 2})
            QVERIFY(!send(sequence).answered()); // there, or taken: they wait for the other replica
        QCOMPARE(rig.replicas->find({"t", 0})->log().logEndOffset(), Offset{3});
        QCOMPARE(errorOf(send(9)), code(KafkaError::OutOfOrderSequenceNumber));
    }

    /// The same of a producer's first batches: to a log that knows nothing of him the second would be the first.
    void aRefusedFirstBatchIsNotOvertaken() {
        ReplicaHandlersRig rig;
        rig.createTopic("t");
        rig.elect("t", 2, 1, {1});
        const auto send = [&](std::int32_t sequence) {
            return only(rig.call<protocol::ProduceResponse>(
                            produceOf("t", makeBatch({.producerId = 7, .producerEpoch = 0, .sequence = sequence})),
                            kProduce))
                .errorCode;
        };
        QCOMPARE(send(0), code(KafkaError::NotLeaderOrFollower));
        rig.elect("t", 1, 2, {1});
        QCOMPARE(send(1), code(KafkaError::NotLeaderOrFollower));
        QCOMPARE(send(0), code(KafkaError::None));
        QCOMPARE(send(1), code(KafkaError::None));
    }

    /// The first batch is never sent here again, because another leader has answered it.
    void batchesBehindOneThatWentElsewhereKeepTheirOrder() {
        ReplicaHandlersRig rig;
        rig.createTopic("t");
        rig.elect("t", 2, 1, {1});
        const auto send = [&](std::int32_t sequence) {
            const auto batch = makeBatch({.producerId = 7, .producerEpoch = 0, .sequence = sequence});
            return only(rig.call<protocol::ProduceResponse>(produceOf("t", batch), kProduce)).errorCode;
        };
        QCOMPARE(send(0), code(KafkaError::NotLeaderOrFollower));
        rig.elect("t", 1, 2, {1});
        for (const std::int32_t sequence : {1, 2, 3, 1, 2, 3})
            QCOMPARE(send(sequence), code(KafkaError::NotLeaderOrFollower));
        for (const std::int32_t sequence : {1, 2, 3})
            QCOMPARE(send(sequence), code(KafkaError::None));
    }

    void aWaitingFetchIsWokenByTheAppend() {
        ReplicaHandlersRig rig;
        const auto id = rig.createTopic("t");
        auto pending = rig.ask<protocol::FetchResponse>(fetchOf(id, 0), kFetch);
        rig.storage.settle();
        QVERIFY(!pending.answered());
        rig.ask<protocol::ProduceResponse>(produceOf("t", makeBatch()), kProduce);
        rig.storage.scheduler->run();
        QVERIFY(!pending.answered()); // consumers see what is committed only
        rig.storage.settle();
        QVERIFY(pending.answered());
        QVERIFY(!only(pending.get()).records.empty());

        auto empty = rig.ask<protocol::FetchResponse>(fetchOf(id, 1), kFetch);
        rig.storage.advance(milliseconds(499));
        QVERIFY(!empty.answered());
        rig.storage.advance(milliseconds(2));
        QVERIFY(empty.answered());
        QVERIFY(only(empty.get()).records.empty());
    }

    void followersSeeUnsyncedDataAndMoveTheHighWatermark() {
        ReplicaHandlersRig rig;
        rig.minIsr = 2;
        const auto id = rig.createTopic("t", {1, 2, 3});
        auto parked = rig.ask<protocol::FetchResponse>(fetchOf(id, 0, 2), kFetch);
        auto produced = rig.ask<protocol::ProduceResponse>(produceOf("t", makeBatch({.records = 2})), kProduce);
        rig.storage.scheduler->run();
        QVERIFY(parked.answered()); // before it is on our own disk
        rig.storage.settle();
        QVERIFY(!produced.answered());
        rig.ask<protocol::FetchResponse>(fetchOf(id, 2, 2), kFetch);
        rig.storage.settle();
        QVERIFY(!produced.answered()); // 3 is in sync and has nothing
        rig.ask<protocol::FetchResponse>(fetchOf(id, 2, 3), kFetch);
        rig.storage.settle();
        QVERIFY(produced.answered());
        QCOMPARE(only(produced.get()).errorCode, code(KafkaError::None));
    }

    /// Without an authorizer Kafka answers whoever names a replica. He reads what a follower may read; his offset is no
    /// acknowledgement.
    void aReplicaIdFromAClientReadsAndAcknowledgesNothing() {
        ReplicaHandlersRig rig;
        const auto id = rig.createTopic("t", {1, 2, 3});
        auto produced = rig.ask<protocol::ProduceResponse>(produceOf("t", makeBatch({.records = 2})), kProduce);
        rig.storage.settle();
        const auto asReplica = [&](NodeId replica, Offset offset) {
            auto request = fetchOf(id, offset, replica);
            request.maxWaitMs = 0;
            auto pending = rig.ask<protocol::FetchResponse>(request, kFetch, "client", false);
            rig.storage.settle();
            return pending.get();
        };
        QCOMPARE(only(asReplica(2, 0)).errorCode, code(KafkaError::None));
        QVERIFY(!only(asReplica(2, 0)).records.empty());
        for (const NodeId replica : {2, 3})
            QCOMPARE(only(asReplica(replica, 2)).errorCode, code(KafkaError::None));
        QVERIFY(!produced.answered());
        QCOMPARE(rig.replicas->find({"t", 0})->highWatermark(), Offset{0});
        QCOMPARE(only(asReplica(9, 0)).errorCode, code(KafkaError::NotLeaderOrFollower));
    }

    /// A topic that is neither compacted nor cleaned by age is still its owner's to clear.
    void recordsMayBeDeletedWhereNothingCleans() {
        ReplicaHandlersRig rig;
        for (const bool compact : {false, true}) {
            const std::string name = compact ? "compact" : "kept";
            rig.storage.config.deleteOld = false;
            rig.storage.config.compact = compact;
            rig.createTopic(name);
            rig.call<protocol::ProduceResponse>(produceOf(name, makeBatch()), kProduce);
            protocol::DeleteRecordsRequest request;
            request.timeoutMs = 1000;
            auto& topic = request.topics.emplace_back();
            topic.name = name;
            topic.partitions.emplace_back().offset = 1;
            QCOMPARE(rig.call<protocol::DeleteRecordsResponse>(request, 2).topics[0].partitions[0].errorCode,
                     code(compact ? KafkaError::PolicyViolation : KafkaError::None));
        }
    }

    void tooFewReplicas() {
        ReplicaHandlersRig rig;
        rig.minIsr = 2;
        const auto id = rig.createTopic("t", {1, 2, 3});
        auto produced = rig.ask<protocol::ProduceResponse>(produceOf("t", makeBatch()), kProduce);
        rig.storage.settle();
        rig.elect("t", 1, 0, {1});
        rig.storage.settle();
        QVERIFY(!produced.answered()); // below the minimum nothing is committed
        const auto refused = rig.call<protocol::ProduceResponse>(produceOf("t", makeBatch()), kProduce);
        QCOMPARE(only(refused).errorCode, code(KafkaError::NotEnoughReplicas));
        const auto one = rig.call<protocol::ProduceResponse>(produceOf("t", makeBatch(), 1), kProduce);
        QCOMPARE(only(one).errorCode, code(KafkaError::None));
        rig.storage.advance(milliseconds(1001));
        QVERIFY(produced.answered());
        QCOMPARE(only(produced.get()).errorCode, code(KafkaError::RequestTimedOut));
        Q_UNUSED(id);
    }

    void theNewLeaderIsInTheAnswer() {
        ReplicaHandlersRig rig;
        rig.minIsr = 2;
        const auto id = rig.createTopic("t", {1, 2, 3});
        auto waiting = rig.ask<protocol::ProduceResponse>(produceOf("t", makeBatch()), kProduce);
        auto reading = rig.ask<protocol::FetchResponse>(fetchOf(id, 0), kFetch);
        rig.storage.settle();
        rig.elect("t", 2, 1, {2, 3});
        rig.storage.settle();
        QVERIFY(waiting.answered() && reading.answered());
        const auto response = waiting.get();
        QCOMPARE(only(response).errorCode, code(KafkaError::NotLeaderOrFollower));
        QCOMPARE(only(response).currentLeader.leaderId, NodeId{2});
        QCOMPARE(only(response).currentLeader.leaderEpoch, LeaderEpoch{1});
        QCOMPARE(response.nodeEndpoints.at(0).host, std::string("host2"));
        QCOMPARE(response.nodeEndpoints.at(0).port, 9092);
        const auto fetched = reading.get();
        QCOMPARE(only(fetched).errorCode, code(KafkaError::NotLeaderOrFollower));
        QCOMPARE(only(fetched).currentLeader.leaderId, NodeId{2});
        QCOMPARE(fetched.nodeEndpoints.at(0).nodeId, NodeId{2});
    }

    void refusesAsKafkaDoes() {
        ReplicaHandlersRig rig;
        rig.storage.config.maxMessageBytes = 400;
        rig.createTopic("t");
        rig.createTopic("__consumer_offsets");
        const auto ask = [&](const protocol::ProduceRequest& request, std::int16_t version = kProduce) {
            return static_cast<KafkaError>(only(rig.call<protocol::ProduceResponse>(request, version)).errorCode);
        };
        QVERIFY(ask(produceOf("nobody", makeBatch())) == KafkaError::UnknownTopicOrPartition);
        QVERIFY(ask(produceOf("t", makeBatch(), 2)) == KafkaError::InvalidRequiredAcks);
        QVERIFY(ask(produceOf("__consumer_offsets", makeBatch())) == KafkaError::InvalidTopicException);
        QVERIFY(ask(produceOf("t", makeBatch({.valueBytes = 1000}))) == KafkaError::MessageTooLarge);
        QVERIFY(ask(produceOf("t", Slice{})) == KafkaError::InvalidRecord);
        std::vector<std::byte> two;
        for (int i = 0; i < 2; ++i) {
            const auto batch = makeBatch();
            two.insert(two.end(), batch.bytes().begin(), batch.bytes().end());
        }
        QVERIFY(ask(produceOf("t", Slice::take(two))) == KafkaError::InvalidRecord);
        std::vector<std::byte> broken(two.begin(), two.begin() + static_cast<std::ptrdiff_t>(two.size() / 2));
        broken.back() ^= std::byte{1};
        QVERIFY(ask(produceOf("t", Slice::take(broken))) == KafkaError::CorruptMessage);
        auto byId = produceOf("t", makeBatch());
        byId.topicData[0].topicId = topicIdOf(77);
        QVERIFY(ask(byId, 13) == KafkaError::UnknownTopicId);
        auto index = produceOf("t", makeBatch());
        index.topicData[0].partitionData[0].index = 4;
        QVERIFY(ask(index) == KafkaError::UnknownTopicOrPartition);
    }

    void withoutAcknowledgementThereIsNoAnswer() {
        ReplicaHandlersRig rig;
        rig.createTopic("t");
        auto good = rig.ask<protocol::ProduceResponse>(produceOf("t", makeBatch(), 0), kProduce);
        rig.storage.settle();
        QVERIFY(!good.answered() && *good.silent);
        auto bad = rig.ask<protocol::ProduceResponse>(produceOf("nobody", makeBatch(), 0), kProduce);
        rig.storage.settle();
        QVERIFY(!bad.answered() && *bad.refused);
    }

    void aRetryIsAnsweredWithItsFirstOffset() {
        ReplicaHandlersRig rig;
        rig.createTopic("t");
        for (int sequence = 0; sequence < 5; ++sequence)
            rig.call<protocol::ProduceResponse>(produceOf("t", makeBatch({.producerId = 9, .producerEpoch = 0, .sequence = sequence})), kProduce);
        for (int sequence = 0; sequence < 5; ++sequence) {
            const auto again = rig.call<protocol::ProduceResponse>(
                produceOf("t", makeBatch({.producerId = 9, .producerEpoch = 0, .sequence = sequence})), kProduce);
            QCOMPARE(only(again).errorCode, code(KafkaError::None));
            QCOMPARE(only(again).baseOffset, Offset{sequence});
        }
        const auto gap = rig.call<protocol::ProduceResponse>(produceOf("t", makeBatch({.producerId = 9, .producerEpoch = 0, .sequence = 7})), kProduce);
        QCOMPARE(only(gap).errorCode, code(KafkaError::OutOfOrderSequenceNumber));
        protocol::DescribeProducersRequest ask;
        auto& topic = ask.topics.emplace_back();
        topic.name = "t";
        topic.partitionIndexes = {0};
        const auto producers = rig.call<protocol::DescribeProducersResponse>(ask, 0);
        QCOMPARE(producers.topics[0].partitions[0].activeProducers.size(), std::size_t{1});
        QCOMPARE(producers.topics[0].partitions[0].activeProducers[0].lastSequence, 4);
    }

    void epochsFence() {
        ReplicaHandlersRig rig;
        const auto id = rig.createTopic("t", {1, 2, 3});
        rig.elect("t", 1, 1, {1, 2, 3});
        const auto ask = [&](LeaderEpoch current) {
            auto request = fetchOf(id, 0);
            request.maxWaitMs = 0;
            request.topics[0].partitions[0].currentLeaderEpoch = current;
            return static_cast<KafkaError>(only(rig.call<protocol::FetchResponse>(request, kFetch)).errorCode);
        };
        QVERIFY(ask(0) == KafkaError::FencedLeaderEpoch);
        QVERIFY(ask(1) == KafkaError::None);
        QVERIFY(ask(2) == KafkaError::UnknownLeaderEpoch);
        auto far = fetchOf(id, 17);
        QVERIFY(only(rig.call<protocol::FetchResponse>(far, kFetch)).errorCode == code(KafkaError::OffsetOutOfRange));
        QVERIFY(only(rig.call<protocol::FetchResponse>(fetchOf(topicIdOf(88), 0), kFetch)).errorCode == code(KafkaError::UnknownTopicId));
    }

    void aDivergingFollowerIsToldWhere() {
        ReplicaHandlersRig rig;
        const auto id = rig.createTopic("t", {1, 2, 3});
        rig.ask<protocol::ProduceResponse>(produceOf("t", makeBatch({.records = 4})), kProduce);
        rig.storage.settle();
        rig.elect("t", 1, 1, {1, 2, 3});
        auto request = fetchOf(id, 6, 2); // it has two records of epoch 0 more than we
        request.topics[0].partitions[0].lastFetchedEpoch = 0;
        const auto answer = rig.call<protocol::FetchResponse>(request, kFetch);
        QCOMPARE(only(answer).errorCode, code(KafkaError::None));
        QCOMPARE(only(answer).divergingEpoch.epoch, LeaderEpoch{0});
        QCOMPARE(only(answer).divergingEpoch.endOffset, Offset{4});
        QVERIFY(only(answer).records.empty());

        protocol::OffsetForLeaderEpochRequest epochs;
        auto& topic = epochs.topics.emplace_back();
        topic.topic = "t";
        auto& partition = topic.partitions.emplace_back();
        partition.partition = 0;
        partition.leaderEpoch = 0;
        const auto ends = rig.call<protocol::OffsetForLeaderEpochResponse>(epochs, 4);
        QCOMPARE(ends.topics[0].partitions[0].endOffset, Offset{4});
    }

    /// A follower takes no high watermark from a divergence, and an idle partition has no other news.
    void aSessionRepeatsTheHighWatermarkAfterADivergence() {
        ReplicaHandlersRig rig;
        const auto id = rig.createTopic("t", {1, 2});
        rig.ask<protocol::ProduceResponse>(produceOf("t", makeBatch({.records = 4})), kProduce);
        rig.storage.settle();
        rig.elect("t", 1, 1, {1});
        auto request = fetchOf(id, 6, 2);
        request.maxWaitMs = 0;
        request.sessionEpoch = 0;
        request.topics[0].partitions[0].lastFetchedEpoch = 0;
        const auto diverged = rig.call<protocol::FetchResponse>(request, kFetch);
        QCOMPARE(only(diverged).divergingEpoch.endOffset, Offset{4});
        QCOMPARE(only(diverged).highWatermark, Offset{4});

        request.sessionId = diverged.sessionId;
        request.sessionEpoch = 1;
        request.topics[0].partitions[0].fetchOffset = 4;
        const auto next = rig.call<protocol::FetchResponse>(request, kFetch);
        QCOMPARE(next.responses.size(), std::size_t{1});
        QCOMPARE(only(next).highWatermark, Offset{4});
    }

    void aCleanStopKeepsTheDoubtOfAnInSyncFollower() {
        ReplicaHandlersRig rig;
        rig.createTopic("t", {1, 2, 3});
        rig.elect("t", 2, 1, {1, 2, 3});
        QVERIFY(!rig.replicas->doubtsCrashedLogs());
        rig.replicas->find({"t", 0})->setDoubt(replication::Doubt::Crashed);
        QVERIFY(rig.replicas->doubtsCrashedLogs());
        rig.elect("t", 2, 2, {2, 3});
        QVERIFY(!rig.replicas->doubtsCrashedLogs());
    }

    void sessionsSayOnlyWhatIsNew() {
        ReplicaHandlersRig rig;
        const auto a = rig.createTopic("a");
        const auto b = rig.createTopic("b");
        auto full = fetchOf(a, 0);
        full.sessionEpoch = 0;
        full.topics.push_back(fetchOf(b, 0).topics[0]);
        full.maxWaitMs = 0;
        const auto opened = rig.call<protocol::FetchResponse>(full, kFetch);
        QVERIFY(opened.sessionId > 0);
        QCOMPARE(opened.responses.size(), std::size_t{2});

        protocol::FetchRequest next;
        next.maxWaitMs = 500;
        next.minBytes = 1;
        next.maxBytes = 1 << 20;
        next.sessionId = opened.sessionId;
        next.sessionEpoch = 1;
        auto waiting = rig.ask<protocol::FetchResponse>(next, kFetch);
        rig.storage.settle();
        QVERIFY(!waiting.answered());
        rig.call<protocol::ProduceResponse>(produceOf("b", makeBatch()), kProduce);
        QVERIFY(waiting.answered());
        const auto news = waiting.get();
        QCOMPARE(news.responses.size(), std::size_t{1});
        QVERIFY(news.responses[0].topicId == b);

        next.sessionEpoch = 1; // again: out of turn
        QCOMPARE(rig.call<protocol::FetchResponse>(next, kFetch).errorCode, code(KafkaError::InvalidFetchSessionEpoch));
        next.sessionEpoch = 2;
        next.topics = fetchOf(b, 1).topics;
        auto older = rig.ask<protocol::FetchResponse>(next, kFetch);
        rig.storage.settle();
        QVERIFY(!older.answered());
        next.sessionEpoch = 3;
        auto newer = rig.ask<protocol::FetchResponse>(next, kFetch); // something else is on its mind: the older one is answered
        QVERIFY(older.answered());
        QVERIFY(!newer.answered());
        QVERIFY(older.get().responses.empty());
        next.sessionId = 12345;
        QCOMPARE(rig.call<protocol::FetchResponse>(next, kFetch).errorCode, code(KafkaError::FetchSessionIdNotFound));
    }

    /// What a follower's request, an append and a wake-up cost follows what has changed, and not how many partitions
    /// there are.
    void idlePartitionsAreNotTouched() {
        constexpr int kTopics = 200;
        ReplicaHandlersRig rig;
        protocol::FetchRequest full;
        Uuid busy;
        for (int i = 0; i < kTopics; ++i) {
            busy = rig.createTopic("t" + std::to_string(i), {1, 2});
            auto each = fetchOf(busy, 0, 2);
            if (i == 0)
                full = each;
            else
                full.topics.push_back(each.topics[0]);
        }
        full.sessionEpoch = 0;
        full.maxWaitMs = 0;
        auto next = fetchOf(busy, 0, 2);
        next.topics.clear();
        next.sessionId = rig.call<protocol::FetchResponse>(full, kFetch).sessionId;
        next.sessionEpoch = 1;
        auto settled =
            rig.ask<protocol::FetchResponse>(next, kFetch); // what has changed by the first: nothing is left after it
        rig.storage.advance(milliseconds(600));
        QVERIFY(settled.answered());
        const auto before = rig.replicas->partitionsTouched();
        for (Offset offset = 0; offset < 10; ++offset) {
            ++next.sessionEpoch;
            auto waiting = rig.ask<protocol::FetchResponse>(next, kFetch);
            rig.storage.settle();
            QVERIFY(!waiting.answered());
            rig.ask<protocol::ProduceResponse>(produceOf("t199", makeBatch()), kProduce);
            rig.storage.settle();
            QVERIFY(waiting.answered());
            QCOMPARE(waiting.get().responses.size(), std::size_t{1});
            next.topics = fetchOf(busy, offset + 1, 2).topics;
        }
        QVERIFY2(rig.replicas->partitionsTouched() - before < 60,
                 std::to_string(rig.replicas->partitionsTouched() - before).c_str());
        // Nor do timers: requests that bring nothing, and looks for replicas that lag. The first look takes leave of
        // those that do not.
        std::uint64_t idle = 0;
        for (int i = 0; i < 120; ++i) {
            if (i == 60)
                idle = rig.replicas->partitionsTouched();
            ++next.sessionEpoch;
            auto waiting = rig.ask<protocol::FetchResponse>(next, kFetch);
            next.topics.clear();
            rig.storage.advance(milliseconds(501));
            QVERIFY(waiting.answered());
        }
        QVERIFY2(rig.replicas->partitionsTouched() - idle < 100,
                 std::to_string(rig.replicas->partitionsTouched() - idle).c_str());
    }

    /// A follower that holds everything says so by asking at all: its session names no idle partition. It must not
    /// count as lagging when the first record comes after an hour.
    void whoAsksInASessionKeepsUpWithIdlePartitions() {
        for (const bool asks : {true, false}) {
            ReplicaHandlersRig rig;
            const auto id = rig.createTopic("t", {1, 2});
            auto request = fetchOf(id, 0, 2);
            request.sessionEpoch = 0;
            request.maxWaitMs = 0;
            request.sessionId = rig.call<protocol::FetchResponse>(request, kFetch).sessionId;
            request.topics.clear();
            for (int second = 0; second < 100; ++second) {
                rig.storage.advance(seconds(1));
                ++request.sessionEpoch;
                if (asks || second < 5)
                    rig.call<protocol::FetchResponse>(request, kFetch);
            }
            rig.ask<protocol::ProduceResponse>(produceOf("t", makeBatch()), kProduce);
            rig.storage.advance(seconds(15));
            QCOMPARE(rig.replicas->find({"t", 0})->isr().proposalPending(), !asks);
        }
    }

    void listsOffsets() {
        ReplicaHandlersRig rig;
        rig.createTopic("t", {1, 2, 3});
        rig.ask<protocol::ProduceResponse>(produceOf("t", makeBatch({.records = 3, .timestamp = 1'700'000'000'000}), 1), kProduce);
        rig.storage.settle();
        const auto ask = [&](std::int64_t timestamp, std::int16_t version = 10) {
            protocol::ListOffsetsRequest request;
            request.replicaId = -1;
            auto& topic = request.topics.emplace_back();
            topic.name = "t";
            auto& partition = topic.partitions.emplace_back();
            partition.partitionIndex = 0;
            partition.timestamp = timestamp;
            return rig.call<protocol::ListOffsetsResponse>(request, version).topics[0].partitions[0];
        };
        QCOMPARE(ask(-2).offset, Offset{0});
        QCOMPARE(ask(-1).offset, Offset{0}); // nothing is committed
        const auto id = rig.context->image->topic("t")->id;
        for (const NodeId follower : {2, 3})
            rig.ask<protocol::FetchResponse>(fetchOf(id, 3, follower), kFetch);
        QCOMPARE(ask(-1).offset, Offset{3});
        QCOMPARE(ask(1'700'000'000'001).offset, Offset{1});
        QCOMPARE(ask(1'700'000'000'001).timestamp, WallMs{1'700'000'000'001});
        QCOMPARE(ask(1'800'000'000'000).offset, Offset{-1});
        QCOMPARE(ask(-3).offset, Offset{2});
        QCOMPARE(ask(-3, 6).errorCode, code(KafkaError::UnsupportedVersion));
        QCOMPARE(ask(-5).offset, Offset{-1});
        // A new epoch: what is committed is not known before the followers have fetched in it (KIP-207).
        rig.ask<protocol::ProduceResponse>(produceOf("t", makeBatch(), 1), kProduce);
        rig.storage.settle();
        rig.elect("t", 1, 1, {1, 2, 3});
        QCOMPARE(ask(-1).errorCode, code(KafkaError::OffsetNotAvailable));
        QCOMPARE(ask(-1, 4).errorCode, code(KafkaError::LeaderNotAvailable));
        QCOMPARE(ask(-2).offset, Offset{0});
    }

    void deletesRecordsWhenAllReplicasFollow() {
        ReplicaHandlersRig rig;
        const auto id = rig.createTopic("t", {1, 2, 3});
        rig.ask<protocol::ProduceResponse>(produceOf("t", makeBatch({.records = 3}), 1), kProduce);
        rig.storage.settle();
        const auto follow = [&](NodeId node, Offset start) {
            auto request = fetchOf(id, 3, node);
            request.topics[0].partitions[0].logStartOffset = start;
            rig.ask<protocol::FetchResponse>(request, kFetch);
            rig.storage.settle();
        };
        follow(2, 0);
        follow(3, 0);
        protocol::DeleteRecordsRequest request;
        request.timeoutMs = 1000;
        auto& topic = request.topics.emplace_back();
        topic.name = "t";
        auto& partition = topic.partitions.emplace_back();
        partition.offset = 2;
        auto pending = rig.ask<protocol::DeleteRecordsResponse>(request, 2);
        rig.storage.settle();
        QVERIFY(!pending.answered());
        follow(2, 2);
        QVERIFY(!pending.answered());
        follow(3, 2);
        QVERIFY(pending.answered());
        QCOMPARE(pending.get().topics[0].partitions[0].lowWatermark, Offset{2});
        request.topics[0].partitions[0].offset = 9;
        QCOMPARE(rig.call<protocol::DeleteRecordsResponse>(request, 2).topics[0].partitions[0].errorCode, code(KafkaError::OffsetOutOfRange));
        request.topics[0].partitions[0].offset = -1;
        rig.ask<protocol::DeleteRecordsResponse>(request, 2);
        QCOMPARE(rig.replicas->find({"t", 0})->log().logStartOffset(), Offset{3});
    }

    void givesProducerIds() {
        ReplicaHandlersRig rig;
        protocol::InitProducerIdRequest request;
        request.transactionalId.reset();
        request.transactionTimeoutMs = 1000;
        for (ProducerId expected = 100; expected < 130; ++expected) {
            const auto answer = rig.call<protocol::InitProducerIdResponse>(request, 4);
            QCOMPARE(answer.errorCode, code(KafkaError::None));
            QCOMPARE(answer.producerId, expected);
            QCOMPARE(answer.producerEpoch, ProducerEpoch{0});
        }
    }

    void describesLogDirectories() {
        ReplicaHandlersRig rig;
        rig.createTopic("t");
        rig.call<protocol::ProduceResponse>(produceOf("t", makeBatch()), kProduce);
        protocol::DescribeLogDirsRequest request;
        request.topics.reset();
        const auto answer = rig.call<protocol::DescribeLogDirsResponse>(request, 4);
        QCOMPARE(answer.results.size(), std::size_t{1});
        QCOMPARE(answer.results[0].topics[0].name, std::string("t"));
        QVERIFY(answer.results[0].topics[0].partitions[0].partitionSize > 0);
        QVERIFY(answer.results[0].totalBytes > 0);
    }
};

SAMSA_TEST(ProduceFetchTest)
#include "produce_fetch_test.moc"
