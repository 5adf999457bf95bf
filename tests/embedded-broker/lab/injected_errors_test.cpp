// The verb `error`, on a real broker.

#include "embedded-broker/protocol/messages/add_offsets_to_txn_request.h"
#include "embedded-broker/protocol/messages/add_offsets_to_txn_response.h"
#include "embedded-broker/protocol/messages/consumer_group_heartbeat_request.h"
#include "embedded-broker/protocol/messages/consumer_group_heartbeat_response.h"
#include "embedded-broker/protocol/messages/fetch_request.h"
#include "embedded-broker/protocol/messages/fetch_response.h"
#include "embedded-broker/protocol/messages/metadata_request.h"
#include "embedded-broker/protocol/messages/metadata_response.h"
#include "embedded-broker/protocol/messages/offset_commit_request.h"
#include "embedded-broker/protocol/messages/offset_commit_response.h"
#include "embedded-broker/protocol/messages/offset_fetch_request.h"
#include "embedded-broker/protocol/messages/offset_fetch_response.h"
#include "embedded-broker/protocol/messages/produce_request.h"
#include "embedded-broker/protocol/messages/produce_response.h"
#include "embedded-broker/protocol/messages/txn_offset_commit_request.h"
#include "embedded-broker/protocol/messages/txn_offset_commit_response.h"
#include "embedded-broker/protocol/record_batch.h"
#include "tests/embedded-broker/lab/lab_rig.h"
#include "tests/support/test_registry.h"

#include <QTest>

class InjectedErrorsTest : public QObject {
    Q_OBJECT

    using KafkaError = broker::protocol::KafkaError;

    std::unique_ptr<tests::LabRig> m_rig;
    int m_topics = 0;
    broker::TopicPartition m_tp;
    broker::Uuid m_topicId;

    static std::string nameOf(std::int16_t code) {
        return std::string(broker::protocol::name(static_cast<KafkaError>(code)));
    }
    template <class T>
    static std::string failureOf(const broker::Result<T>& result) {
        return result ? "success" : result.error().message;
    }
    std::string values(broker::PartitionIndex index = 0) {
        return m_rig->client("reader").readValues({m_tp.topic, index}).value_or("unreadable");
    }

private slots:
    void initTestCase() {
        m_rig = std::make_unique<tests::LabRig>(tests::LabOptions{.brokers = 1});
        LAB_OK(m_rig->start());
    }
    void cleanupTestCase() { m_rig.reset(); }
    void init() {
        m_tp = {"topic" + std::to_string(++m_topics), 0};
        LAB_OK(m_rig->client().createTopic(m_tp.topic, {.partitions = 2}));
        auto connection = LAB_VALUE(m_rig->client().connect(1));
        broker::protocol::MetadataRequest request;
        request.topics->emplace_back().name = m_tp.topic;
        m_topicId = LAB_VALUE(connection.ask<broker::protocol::MetadataResponse>(request, 12)).topics.at(0).topicId;
    }
    void cleanup() { LAB_OK(m_rig->heal()); }

    void onlyTheSelectedPartitionIsRefusedAlsoByTopicId() {
        broker::protocol::ProduceRequest request;
        request.acks = -1;
        request.timeoutMs = 20'000;
        request.topicData.emplace_back().topicId = m_topicId;
        for (const int index : {0, 1}) {
            broker::protocol::RecordBatchBuilder builder;
            builder.append(broker::protocol::kNoTimestamp, std::nullopt, broker::asBytes("a"));
            auto& data = request.topicData[0].partitionData.emplace_back();
            data.index = index;
            data.records = builder.build();
        }
        LAB_OK(m_rig->fault("error Produce NOT_ENOUGH_REPLICAS --partition 0 --topic " + m_tp.topic));
        auto connection = LAB_VALUE(m_rig->client().connect(1));
        const auto results = LAB_VALUE(connection.ask<broker::protocol::ProduceResponse>(request, 13))
                                 .responses.at(0)
                                 .partitionResponses;
        QCOMPARE(nameOf(results.at(0).errorCode), "NOT_ENOUGH_REPLICAS");
        QCOMPARE(results.at(1).errorCode, 0);
        QCOMPARE(values(0), "");
        QCOMPARE(values(1), "a");

        // Kafka returns this error only with acks=all.
        tests::sendProduce(connection, m_tp, {.values = {"b"}, .acks = 1});
        QCOMPARE(LAB_VALUE(tests::receiveProduce(connection)).error, KafkaError::None);
    }

    void aTimeoutFollowsTheWrite() {
        LAB_OK(m_rig->fault("error Produce REQUEST_TIMED_OUT"));
        auto connection = LAB_VALUE(m_rig->client().connect(1));
        tests::sendProduce(connection, m_tp, {.values = {"a"}});
        QCOMPARE(LAB_VALUE(tests::receiveProduce(connection)).error, KafkaError::RequestTimedOut);
        QCOMPARE(values(), "a");
    }

    void withoutAcksAnErrorClosesTheConnection() {
        LAB_OK(m_rig->fault("error Produce NOT_LEADER_OR_FOLLOWER --nth 1"));
        auto connection = LAB_VALUE(m_rig->client().connect(1));
        tests::sendProduce(connection, m_tp, {.values = {"a"}, .acks = 0});
        tests::sendProduce(connection, m_tp, {.values = {"b"}, .acks = 0});
        QVERIFY(connection.waitForClose());
        LAB_OK(m_rig->client().produce(m_tp, {.values = {"c"}}));
        QCOMPARE(values(), "c");
    }

    void batchesBehindARefusedOneGetTheSameError_data() {
        QTest::addColumn<int>("refused");
        QTest::newRow("the producer's first batch") << 0;
        QTest::newRow("a later batch") << 2;
    }
    void batchesBehindARefusedOneGetTheSameError() {
        QFETCH(int, refused);
        auto client = m_rig->client();
        const auto producer = LAB_VALUE(client.initProducer());
        LAB_OK(m_rig->fault("error Produce NOT_ENOUGH_REPLICAS --nth " + std::to_string(refused + 1)));
        auto connection = LAB_VALUE(client.connect(1));
        for (const bool retrying : {false, true}) {
            const int first = retrying ? refused : 0;
            for (int n = first; n < 5; ++n)
                tests::sendProduce(connection, m_tp,
                                   {.values = {std::to_string(n)}, .producer = producer, .sequence = n});
            for (int n = first; n < 5; ++n)
                QCOMPARE(LAB_VALUE(tests::receiveProduce(connection)).error,
                         retrying || n < refused ? KafkaError::None : KafkaError::NotEnoughReplicas);
        }
        QCOMPARE(values(), "0,1,2,3,4");
    }

    void aFetchIsMatchedByThePartitionsOfItsSession() {
        using Response = broker::protocol::FetchResponse;
        auto connection = LAB_VALUE(m_rig->client().connect(1));
        broker::protocol::FetchRequest request;
        request.sessionEpoch = 0;
        request.topics.emplace_back().topicId = m_topicId;
        for (const int index : {0, 1}) {
            auto& partition = request.topics[0].partitions.emplace_back();
            partition.partition = index;
            partition.partitionMaxBytes = 1000;
        }
        request.sessionId = LAB_VALUE(connection.ask<Response>(request, 13)).sessionId;
        request.topics.clear();

        LAB_OK(m_rig->fault("error Fetch NOT_LEADER_OR_FOLLOWER --nth 1 --partition 1 --topic " + m_tp.topic));
        request.sessionEpoch = 1;
        const auto failed = LAB_VALUE(connection.ask<Response>(request, 13)).responses.at(0).partitions;
        QCOMPARE(failed.size(), std::size_t{1});
        QCOMPARE(failed[0].partitionIndex, 1);
        QCOMPARE(nameOf(failed[0].errorCode), "NOT_LEADER_OR_FOLLOWER");

        LAB_OK(m_rig->client().produce({m_tp.topic, 1}, {.values = {"a"}}));
        request.sessionEpoch = 2;
        const auto recovered = LAB_VALUE(connection.ask<Response>(request, 13)).responses.at(0).partitions.at(0);
        QCOMPARE(recovered.errorCode, 0);
        QVERIFY(!recovered.records.empty());
    }

    void aCommitAgreesWithItsError() {
        auto client = m_rig->client();
        const tests::RawMember member{.group = "billing"};
        LAB_OK(client.commit(member, m_tp, 1));
        LAB_OK(m_rig->fault("error OffsetCommit OFFSET_METADATA_TOO_LARGE --group bill* --partition 0 --topic " +
                            m_tp.topic));
        QCOMPARE(failureOf(client.commit(member, m_tp, 2)), "OFFSET_METADATA_TOO_LARGE");
        QCOMPARE(LAB_VALUE(client.committed("billing", m_tp)), 1);
        LAB_OK(client.commit(member, {m_tp.topic, 1}, 2));
        LAB_OK(client.commit({.group = "other"}, m_tp, 2));
        LAB_OK(m_rig->heal());

        LAB_OK(m_rig->fault("error OffsetCommit UNKNOWN_SERVER_ERROR --after"));
        QCOMPARE(failureOf(client.commit(member, m_tp, 3)), "UNKNOWN_SERVER_ERROR");
        QCOMPARE(LAB_VALUE(client.committed("billing", m_tp)), 3);
    }

    void offsetFetchReportsErrorsOfGroupsAndOfPartitions() {
        using Response = broker::protocol::OffsetFetchResponse;
        broker::protocol::OffsetFetchRequest request;
        for (const char* group : {"first", "second", "third"}) {
            LAB_OK(m_rig->client().commit({.group = group}, m_tp, 4));
            request.groups.emplace_back().groupId = group;
            request.groups.back().topics.reset();
        }
        LAB_OK(m_rig->fault("error OffsetFetch NOT_COORDINATOR --group first"));
        LAB_OK(m_rig->fault("error OffsetFetch UNSTABLE_OFFSET_COMMIT --group second"));
        auto connection = LAB_VALUE(m_rig->client().connect(1));
        const auto groups = LAB_VALUE(connection.ask<Response>(request, 8)).groups;
        QCOMPARE(nameOf(groups.at(0).errorCode), "NOT_COORDINATOR");
        QCOMPARE(groups.at(1).errorCode, 0);
        QCOMPARE(nameOf(groups[1].topics.at(0).partitions.at(0).errorCode), "UNSTABLE_OFFSET_COMMIT");
        QCOMPARE(groups[1].topics[0].partitions[0].committedOffset, broker::kNoOffset);
        QCOMPARE(groups.at(2).topics.at(0).partitions.at(0).committedOffset, 4);
    }

    void theEndOfATransactionAgreesWithItsError() {
        auto client = m_rig->client();
        auto producer = LAB_VALUE(client.initProducer("ledger"));
        LAB_OK(client.produceInTransaction(producer, m_tp, {"aborted"}));
        LAB_OK(m_rig->fault("error EndTxn UNKNOWN_SERVER_ERROR --nth 1"));
        QCOMPARE(failureOf(client.endTransaction(producer, true)), "UNKNOWN_SERVER_ERROR");
        LAB_OK(client.endTransaction(producer, false));

        LAB_OK(client.produceInTransaction(producer, m_tp, {"committed"}));
        LAB_OK(m_rig->fault("error EndTxn UNKNOWN_SERVER_ERROR --nth 1 --after"));
        QCOMPARE(failureOf(client.endTransaction(producer, true)), "UNKNOWN_SERVER_ERROR");
        QVERIFY(tests::labWaitFor([&] { return client.readValues(m_tp, true).value_or("") == "committed"; }));
    }

    void everyOtherApiReturnsItsError() {
        namespace wire = broker::protocol;
        auto client = m_rig->client();
        auto connection = LAB_VALUE(client.connect(1));
        auto producer = LAB_VALUE(client.initProducer("every"));
        const auto member = LAB_VALUE(client.joinGroup({.group = "every"}));
        const auto codeOf = [](const auto& response) {
            return response ? nameOf(response->errorCode) : failureOf(response);
        };
        wire::TxnOffsetCommitRequest commit;
        commit.groupId = "every";
        commit.topics.emplace_back().name = m_tp.topic;
        commit.topics[0].partitions.emplace_back();
        const std::vector<std::pair<std::string, std::function<std::string()>>> calls{
            {"Metadata", [&] { return failureOf(client.describe(m_tp)); }},
            {"ListOffsets", [&] { return failureOf(client.endOffset(m_tp)); }},
            {"FindCoordinator", [&] { return failureOf(client.groupCoordinator("every")); }},
            {"Heartbeat", [&] { return nameOf(wire::code(client.heartbeat(member).value_or(KafkaError::None))); }},
            {"LeaveGroup", [&] { return failureOf(client.leaveGroup(member)); }},
            {"JoinGroup", [&] { return failureOf(client.joinGroup(member)); }},
            {"SyncGroup", [&] { return failureOf(client.joinGroup(member)); }},
            {"OffsetFetch", [&] { return failureOf(client.committed("every", m_tp)); }},
            {"InitProducerId", [&] { return failureOf(client.initProducer()); }},
            {"AddPartitionsToTxn", [&] { return failureOf(client.produceInTransaction(producer, m_tp, {"a"})); }},
            {"AddOffsetsToTxn",
             [&] { return codeOf(connection.ask<wire::AddOffsetsToTxnResponse>(wire::AddOffsetsToTxnRequest{}, 3)); }},
            {"ConsumerGroupHeartbeat",
             [&] {
                 return codeOf(
                     connection.ask<wire::ConsumerGroupHeartbeatResponse>(wire::ConsumerGroupHeartbeatRequest{}, 1));
             }},
            {"TxnOffsetCommit", [&] {
                 const auto response = connection.ask<wire::TxnOffsetCommitResponse>(commit, 3);
                 return response ? nameOf(response->topics.at(0).partitions.at(0).errorCode) : failureOf(response);
             }}};
        for (const auto& [api, call] : calls) {
            LAB_OK(m_rig->fault("error " + api + " UNKNOWN_SERVER_ERROR"));
            QCOMPARE(QString::fromStdString(api + ": " + call()),
                     QString::fromStdString(api + ": UNKNOWN_SERVER_ERROR"));
            LAB_OK(m_rig->heal());
        }
    }
};

SAMSA_TEST(InjectedErrorsTest)
#include "injected_errors_test.moc"
