// Faults of links, disks, leaders, groups and transactions on real brokers.
#include "embedded-broker/protocol/messages/offset_fetch_request.h"
#include "embedded-broker/protocol/messages/offset_fetch_response.h"
#include "tests/embedded-broker/lab/lab_rig.h"
#include "tests/support/test_registry.h"

#include <QTest>
#include <fmt/format.h>

class ClusterFaultsTest : public QObject {
    Q_OBJECT

    using Action = broker::cluster::Action;
    using NodeState = broker::cluster::NodeState;
    using KafkaError = broker::protocol::KafkaError;
    static constexpr broker::Duration kMoment = broker::milliseconds(200);

    std::unique_ptr<tests::LabRig> m_rig;

    static bool timelineShows(tests::LabRig& rig, const std::string& kind, const std::string& text) {
        return tests::labWaitFor([&] {
            const auto timeline = rig.call("timeline");
            return timeline && std::ranges::any_of(timeline->at("entries"), [&](const nlohmann::json& entry) {
                       return entry.at("kind") == kind && entry.at("text").get<std::string>().contains(text);
                   });
        });
    }
    static bool inSync(tests::RawClient& client, const broker::TopicPartition& partition) {
        return tests::labWaitFor([&] {
            const auto state = client.describe(partition);
            return state && state->isr.size() == state->replicas.size();
        });
    }
    /// A replica that has just returned to the ISR may not be eligible everywhere yet.
    static bool makeLeader(tests::LabRig& rig, const broker::TopicPartition& partition, broker::NodeId node) {
        return tests::labWaitFor([&] {
            (void)rig.fault(fmt::format("move-leader {}:{} --to {}", partition.topic, partition.partition, node));
            return rig.client().leaderOf(partition) == node;
        });
    }
    bool reaches(broker::NodeId node, NodeState state) {
        return tests::labWaitFor([&] {
            const auto status = m_rig->status();
            return status && status->nodes.at(static_cast<std::size_t>(node - 1)).state == state;
        });
    }
    std::string refusalOf(std::string_view words) {
        const auto fault = m_rig->fault(words);
        return fault ? "no refusal" : fault.error().message;
    }
    bool hasHits() {
        return tests::labWaitFor([&] {
            const auto faults = m_rig->call("faults");
            return faults && !faults->at("faults").empty() && faults->at("faults").front().at("hits") > 0;
        });
    }

    static void cutOffLeader(tests::LabRig& rig) {
        const broker::TopicPartition partition{"cut", 0};
        auto client = rig.client();
        LAB_OK(client.createTopic("cut", {.replicas = {1, 2, 3}}));
        LAB_OK(client.produce(partition, {.values = {"before"}}));
        QVERIFY(inSync(client, partition) && makeLeader(rig, partition, 1));
        auto stranded = LAB_VALUE(client.connect(1));

        LAB_OK(rig.fault("cut 1 2,3"));
        tests::sendProduce(stranded, partition, {.values = {"stranded"}, .timeoutMs = 300});
        QVERIFY(LAB_VALUE(tests::receiveProduce(stranded)).error == KafkaError::RequestTimedOut);
        tests::sendProduce(stranded, partition, {.values = {"waiting"}, .timeoutMs = 60'000});
        client.askOnly(2);
        QVERIFY(tests::labWaitFor([&] { return client.leaderOf(partition).value_or(1) != 1; }));
        LAB_OK(client.produce(partition, {.values = {"during"}}));
        QVERIFY(timelineShows(rig, "election", "because broker 1 sent no heartbeat"));

        LAB_OK(rig.heal());
        QVERIFY(LAB_VALUE(tests::receiveProduce(stranded)).error != KafkaError::None);
        QVERIFY(timelineShows(rig, "repair", "Broker 1 truncated cut-0 from offset 3 to 1"));
        QVERIFY(timelineShows(rig, "isr", "Broker 1 joined the ISR of"));
        for (const broker::NodeId node : {3, 2, 1}) {
            QVERIFY(makeLeader(rig, partition, node));
            QCOMPARE(LAB_VALUE(rig.client().readValues(partition)), "before,during");
        }
    }

private slots:
    void initTestCase() {
        m_rig = std::make_unique<tests::LabRig>(tests::LabOptions{.name = "cluster-faults"});
        LAB_OK(m_rig->start());
    }
    void cleanup() {
        LAB_OK(m_rig->heal());
        LAB_OK(m_rig->call("like-kafka", {{"on", false}}));
    }
    void cleanupTestCase() { m_rig.reset(); }

    void unknownNamesAreRefusedBeforeThereIsACoordinator() {
        QCOMPARE(refusalOf("rebalance billing"), "there is no group 'billing'; there are none");
        QCOMPARE(refusalOf("move-coordinator billing"), "there is no group 'billing'; there are none");
        QCOMPARE(refusalOf("fence payments"), "there is no transactional ID 'payments'; there are none");
    }

    void aCutOffLeaderAcknowledgesNothing() { cutOffLeader(*m_rig); }

    void cutsApplyToTls() {
        tests::LabRig secure({.name = "cluster-faults-tls", .secure = true});
        LAB_OK(secure.start());
        cutOffLeader(secure);
    }

    void slowLinksAndDisksHoldAcknowledgementsUntilHealed_data() {
        QTest::addColumn<QString>("topic");
        QTest::addColumn<QString>("words");
        QTest::newRow("delay") << "delayed" << "delay 1h 1 2 --one-way";
        QTest::newRow("bandwidth") << "narrow" << "bandwidth 1kB/s 1 2";
        QTest::newRow("slow disk") << "slow" << "disk 1 slow 1h";
    }
    void slowLinksAndDisksHoldAcknowledgementsUntilHealed() {
        QFETCH(QString, topic);
        QFETCH(QString, words);
        const broker::TopicPartition partition{topic.toStdString(), 0};
        auto client = m_rig->client();
        LAB_OK(client.createTopic(partition.topic, {.settings = {{"min.insync.replicas", "2"}}, .replicas = {1, 2}}));
        LAB_OK(client.produce(partition, {.values = {"first"}}));
        auto connection = LAB_VALUE(client.connectToLeader(partition));
        LAB_OK(m_rig->fault(words.toStdString()));
        tests::sendProduce(connection, partition, {.values = {std::string(500'000, 'x')}});
        // On a busy machine the fault may last long enough to fence a broker, which is answered with an error.
        const auto early = tests::receiveProduce(connection, kMoment);
        QVERIFY(!early || early->error != KafkaError::None);
        QVERIFY(hasHits());
        LAB_OK(m_rig->heal());
        if (!early)
            LAB_OK(tests::receiveProduce(connection));
        LAB_OK(client.produce(partition, {.values = {"last"}}));
    }

    void aDeathIsNotSeenThroughACut() {
        auto client = m_rig->client();
        LAB_OK(client.createTopic("hidden", {.replicas = {3, 1, 2}}));
        LAB_OK(m_rig->fault("cut 3"));
        LAB_OK(m_rig->act(Action::KillNode, 3));
        QVERIFY(timelineShows(*m_rig, "election", "because broker 3 sent no heartbeat"));
        QVERIFY(!LAB_VALUE(m_rig->call("timeline")).dump().contains("broker 3 died"));
        LAB_OK(m_rig->heal());
        LAB_OK(m_rig->act(Action::StartNode, 3));
        QVERIFY(inSync(client, {"hidden", 0}));
    }

    void aFullDiskIsWaitedOut() {
        const broker::TopicPartition partition{"full", 0};
        auto client = m_rig->client();
        LAB_OK(client.createTopic("full", {.replicas = {2}}));
        LAB_OK(client.produce(partition, {.values = {"a"}}));
        auto connection = LAB_VALUE(client.connect(2));
        LAB_OK(m_rig->fault("disk 2 full"));
        tests::sendProduce(connection, partition, {.values = {"b"}});
        QVERIFY(timelineShows(*m_rig, "broker", "the disk is full"));
        const auto early = tests::receiveProduce(connection, kMoment);
        QVERIFY(!early || early->error != KafkaError::None);
        LAB_OK(m_rig->heal());
        LAB_OK(client.produce(partition, {.values = {"c"}}));
        QVERIFY(reaches(2, NodeState::Running));
    }

    void aBrokerThatItsDiskEndedStartsAgain_data() {
        QTest::addColumn<QString>("fault");
        QTest::newRow("a failing disk") << "fail";
        QTest::newRow("a full disk, like Kafka") << "full";
    }
    void aBrokerThatItsDiskEndedStartsAgain() {
        QFETCH(QString, fault);
        const broker::TopicPartition partition{"ended-" + fault.toStdString(), 0};
        auto client = m_rig->client();
        LAB_OK(client.createTopic(partition.topic, {.replicas = {2}}));
        LAB_OK(client.produce(partition, {.values = {"kept"}}));
        auto connection = LAB_VALUE(client.connect(2));
        LAB_OK(m_rig->call("like-kafka", {{"on", fault == "full"}}));
        LAB_OK(m_rig->fault("disk 2 " + fault.toStdString()));
        tests::sendProduce(connection, partition, {.values = {"refused"}});
        const auto answer = tests::receiveProduce(connection);
        QVERIFY(!answer || answer->error != KafkaError::None);
        QVERIFY(reaches(2, NodeState::Crashed));
        LAB_OK(m_rig->heal());
        LAB_OK(m_rig->act(Action::StartNode, 2));
        LAB_OK(client.produce(partition, {.values = {"new"}}));
        QCOMPARE(LAB_VALUE(client.readValues(partition)), "kept,new");
    }

    void groupsAreDisturbedAndKeepTheirOffsets() {
        const broker::TopicPartition partition{"orders", 0};
        auto client = m_rig->client("worker");
        LAB_OK(client.createTopic("orders"));
        auto member = LAB_VALUE(client.joinGroup({.group = "billing", .topics = {"orders"}}));
        LAB_OK(client.commit(member, partition, 7));
        QCOMPARE(refusalOf("rebalance biling"), "there is no group 'biling'; the choices are billing");
        QVERIFY(refusalOf("evict billing nobody").contains("(client worker)"));
        QVERIFY(refusalOf("move-leader orders:9").contains("its last one is 0"));

        const auto before = LAB_VALUE(client.groupCoordinator("billing"));
        QVERIFY(tests::labWaitFor([&] { return m_rig->fault("move-coordinator billing").has_value(); }));
        QVERIFY(tests::labWaitFor([&] { return client.groupCoordinator("billing").value_or(before) != before; }));
        QCOMPARE(LAB_VALUE(client.committed("billing", partition)), 7);

        LAB_OK(m_rig->fault("rebalance billing"));
        QVERIFY(LAB_VALUE(client.heartbeat(member)) == KafkaError::RebalanceInProgress);
        member = LAB_VALUE(client.joinGroup(member));
        LAB_OK(m_rig->fault("evict billing worker"));
        QVERIFY(LAB_VALUE(client.heartbeat(member)) == KafkaError::UnknownMemberId);
        QVERIFY(timelineShows(*m_rig, "rebalance", "billing, generation 3: a fault evicted worker"));

        member = LAB_VALUE(client.joinGroup({.group = "billing", .topics = {"orders"}}));
        member.reason = "consumer poll timeout has expired.";
        LAB_OK(client.leaveGroup(member));
        QVERIFY(timelineShows(*m_rig, "rebalance", "worker missed max.poll.interval.ms"));
    }

    void loadingSparesSamsasOwnClients() {
        auto client = m_rig->client("worker");
        LAB_OK(client.createTopic("loaded"));
        LAB_OK(client.commit({.group = "slow"}, {"loaded", 0}, 1));
        auto connection = LAB_VALUE(client.connect(LAB_VALUE(client.groupCoordinator("slow"))));
        LAB_OK(m_rig->fault("loading slow 1h"));
        broker::protocol::OffsetFetchRequest request;
        request.groupId = "slow";
        QCOMPARE(LAB_VALUE(connection.ask<broker::protocol::OffsetFetchResponse>(request, 7)).errorCode,
                 code(KafkaError::CoordinatorLoadInProgress));
        QCOMPARE(LAB_VALUE(m_rig->client("samsa").committed("slow", {"loaded", 0})), 1);
        LAB_OK(m_rig->heal());
        QCOMPARE(LAB_VALUE(client.committed("slow", {"loaded", 0})), 1);
    }

    void transactionsAreFencedAndExpired() {
        const broker::TopicPartition partition{"ledger", 0};
        auto client = m_rig->client();
        LAB_OK(client.createTopic("ledger"));
        for (const std::string verb : {"fence", "expire-transaction"}) {
            auto producer = LAB_VALUE(client.initProducer("payments"));
            QCOMPARE(refusalOf("expire-transaction payments"), "'payments' has no open transaction");
            LAB_OK(client.produceInTransaction(producer, partition, {"aborted"}));
            LAB_OK(m_rig->fault(verb + " payments"));
            const auto ended = client.endTransaction(producer, true);
            QCOMPARE(ended ? "committed" : ended.error().message, "PRODUCER_FENCED");
        }
        auto producer = LAB_VALUE(client.initProducer("payments"));
        LAB_OK(client.runTransaction(producer, partition, {"committed"}));
        QCOMPARE(LAB_VALUE(client.readValues(partition, true)), "committed");
    }

    void aBrokerThatIsAddedLaterCanBeCut() {
        LAB_OK(m_rig->act(Action::AddNode, broker::kNoNode));
        const broker::TopicPartition partition{"late", 0};
        auto client = m_rig->client();
        LAB_OK(client.createTopic("late", {.settings = {{"min.insync.replicas", "2"}}, .replicas = {4, 1}}));
        LAB_OK(client.produce(partition, {.values = {"a"}}));
        auto connection = LAB_VALUE(client.connect(4));
        LAB_OK(m_rig->fault("cut 1 4")); // Broker 1 dials the new broker to fetch from it.
        tests::sendProduce(connection, partition, {.values = {"b"}, .timeoutMs = 200});
        QVERIFY(LAB_VALUE(tests::receiveProduce(connection)).error != KafkaError::None);
    }
};

SAMSA_TEST(ClusterFaultsTest)
#include "cluster_faults_test.moc"
