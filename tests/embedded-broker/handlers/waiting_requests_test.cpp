// Requests that wait: for enough bytes, for followers, or for the check of their records.
#include "embedded-broker/protocol/messages/delete_records_request.h"
#include "embedded-broker/protocol/messages/delete_records_response.h"
#include "embedded-broker/protocol/messages/fetch_request.h"
#include "embedded-broker/protocol/messages/fetch_response.h"
#include "embedded-broker/protocol/messages/produce_request.h"
#include "embedded-broker/protocol/messages/produce_response.h"
#include "tests/embedded-broker/handlers/replica_handlers_rig.h"
#include "tests/support/test_registry.h"

#include <QTest>

using namespace tests;
using namespace broker;

class WaitingRequestsTest : public QObject {
    Q_OBJECT

    static auto produce(ReplicaHandlersRig& rig, const Uuid& topic, const Slice& batch) {
        protocol::ProduceRequest request;
        request.acks = 1;
        request.topicData.emplace_back().topicId = topic;
        request.topicData.back().partitionData.emplace_back().records = protocol::Records(batch);
        return rig.ask<protocol::ProduceResponse>(request, 13);
    }
    static auto fetch(ReplicaHandlersRig& rig, const Uuid& topic, Offset offset, int minBytes, int maxBytes,
                      NodeId replica = -1) {
        protocol::FetchRequest request;
        request.replicaState.replicaId = replica;
        request.replicaState.replicaEpoch = replica;
        request.maxWaitMs = 60'000;
        request.minBytes = minBytes;
        request.topics.emplace_back().topicId = topic;
        auto& partition = request.topics.back().partitions.emplace_back();
        partition.fetchOffset = offset;
        partition.partitionMaxBytes = maxBytes;
        auto pending = rig.ask<protocol::FetchResponse>(request, 17);
        rig.storage.settle();
        return pending;
    }

private slots:
    void aFetchWaitsForMinBytesOnlyAtTheEndOfTheLog() {
        for (const bool inMemory : {true, false}) {
            ReplicaHandlersRig rig;
            rig.storage.config.segmentBytes = 2500;
            const Uuid topic = rig.createTopic("t");
            for (int i = 0; i < 20; ++i)
                produce(rig, topic, makeBatch({.valueBytes = 1000}));
            rig.storage.settle();
            if (!inMemory)
                rig.storage.advance(seconds(40));
            QVERIFY(fetch(rig, topic, 0, 10'000, 10'000).answered());
            QVERIFY(!fetch(rig, topic, 18, 10'000, 10'000).answered());
        }
    }

    void eachDeleteRecordsHasItsOwnTimeout() {
        ReplicaHandlersRig rig;
        const Uuid topic = rig.createTopic("t", {1, 2});
        produce(rig, topic, makeBatch());
        rig.storage.settle();
        fetch(rig, topic, 1, 0, 1000, 2);
        const auto deleteWithin = [&](int timeoutMs) {
            protocol::DeleteRecordsRequest request;
            request.timeoutMs = timeoutMs;
            request.topics.emplace_back().name = "t";
            request.topics.back().partitions.emplace_back().offset = 1;
            return rig.ask<protocol::DeleteRecordsResponse>(request, 2);
        };
        const auto patient = deleteWithin(60'000);
        const auto hasty = deleteWithin(100);
        rig.storage.advance(milliseconds(200));
        QVERIFY(hasty.answered() && !patient.answered());
    }

    void aBatchForADeletedTopicDoesNotEnterItsSuccessor() {
        ReplicaHandlersRig rig;
        const Uuid deleted = rig.createTopic("t");
        const auto late = produce(rig, deleted, makeBatch({.valueBytes = 200'000})); // It is checked in the pool.
        protocol::RemoveTopicRecord removal;
        removal.topicId = deleted;
        protocol::TopicRecord topic;
        topic.name = "t";
        topic.topicId = topicIdOf(9);
        protocol::PartitionRecord partition;
        partition.partitionId = partition.leaderEpoch = partition.partitionEpoch = 0;
        partition.topicId = topic.topicId;
        partition.replicas = partition.isr = {1};
        partition.leader = 1;
        partition.directories.resize(1);
        rig.apply({removal, topic, partition});
        rig.storage.settle();
        QVERIFY(late.answered());
        QCOMPARE(late.get().responses.at(0).partitionResponses.at(0).errorCode,
                 protocol::code(protocol::KafkaError::UnknownTopicId));
        QCOMPARE(rig.replicas->find({"t", 0})->log().logEndOffset(), Offset{0});
    }
};

SAMSA_TEST(WaitingRequestsTest)
#include "waiting_requests_test.moc"
