// Faults of connections, on real brokers.

#include "embedded-broker/protocol/messages/api_versions_request.h"
#include "embedded-broker/protocol/messages/api_versions_response.h"
#include "embedded-broker/protocol/messages/fetch_request.h"
#include "embedded-broker/protocol/messages/fetch_response.h"
#include "tests/embedded-broker/lab/lab_rig.h"
#include "tests/support/test_registry.h"

#include <QCoreApplication>
#include <QElapsedTimer>
#include <QTest>

class ClientFaultsTest : public QObject {
    Q_OBJECT

    using KafkaError = broker::protocol::KafkaError;
    using Versions = broker::protocol::ApiVersionsResponse;
    /// How long a test listens for something that must not come.
    static constexpr broker::Duration kSilence = broker::milliseconds(100);

    std::unique_ptr<tests::LabRig> m_rig;
    int m_topics = 0;
    broker::TopicPartition m_tp;

    static void ping(tests::RawConnection& connection) { connection.send(broker::protocol::ApiVersionsRequest{}, 0); }
    static bool isServed(tests::RawConnection& connection) {
        ping(connection);
        return connection.receive<Versions>(0).has_value();
    }
    std::int64_t hits() {
        const auto list = m_rig->call("faults");
        return list && !list->at("faults").empty() ? list->at("faults").at(0).at("hits").get<std::int64_t>() : -1;
    }
    bool waitForHits(std::int64_t count) {
        return tests::labWaitFor([&] { return hits() >= count; });
    }
    std::string values() { return m_rig->client("reader").readValues(m_tp).value_or("unreadable"); }

private slots:
    void initTestCase() {
        m_rig = std::make_unique<tests::LabRig>();
        LAB_OK(m_rig->start());
    }
    void cleanupTestCase() { m_rig.reset(); }
    void init() {
        m_tp = {"topic" + std::to_string(++m_topics), 0};
        LAB_OK(m_rig->client().createTopic(m_tp.topic, {.replicas = {1, 2, 3}}));
    }
    void cleanup() { LAB_OK(m_rig->heal()); }

    void aLostResponseDuplicatesOneBatchUnlessItIsIdempotent_data() {
        QTest::addColumn<bool>("idempotent");
        QTest::addColumn<int>("inFlight");
        QTest::addColumn<QString>("expected");
        QTest::newRow("plain") << false << 1 << "0,1,2,2,3,4";
        QTest::newRow("plain, pipelined") << false << 5 << "0,1,2,2,3,4";
        QTest::newRow("idempotent") << true << 1 << "0,1,2,3,4";
        QTest::newRow("idempotent, pipelined") << true << 5 << "0,1,2,3,4";
    }
    void aLostResponseDuplicatesOneBatchUnlessItIsIdempotent() {
        QFETCH(bool, idempotent);
        QFETCH(int, inFlight);
        QFETCH(QString, expected);
        auto client = m_rig->client("checkout");
        tests::RawProducer producer;
        if (idempotent)
            producer = LAB_VALUE(client.initProducer());
        const auto batch = [&](int number) {
            return tests::RawBatch{
                .values = {std::to_string(number)}, .producer = producer, .sequence = idempotent ? number : -1};
        };
        LAB_OK(m_rig->fault("lose-response Produce --nth 3 --client checkout"));

        auto connection = LAB_VALUE(client.connect(1));
        int sent = 0;
        for (int acknowledged = 0; acknowledged < 3; ++acknowledged) {
            while (sent < 5 && sent - acknowledged < inFlight)
                tests::sendProduce(connection, m_tp, batch(sent++));
            if (acknowledged < 2)
                QCOMPARE(LAB_VALUE(tests::receiveProduce(connection)).offset, acknowledged);
        }
        QVERIFY(connection.waitForClose());
        QCOMPARE(values(), "0,1,2");

        for (int number = 2; number < 5; ++number)
            LAB_OK(client.produce(m_tp, batch(number)));
        QCOMPARE(QString::fromStdString(values()), expected);
    }

    void matchesAreCountedAcrossBrokers() {
        const broker::TopicPartition other{"elsewhere", 0};
        auto client = m_rig->client("checkout");
        LAB_OK(client.createTopic(other.topic, {.replicas = {2, 3, 1}}));
        LAB_OK(m_rig->fault("lose-response Produce --nth 2"));
        LAB_OK(client.produce(m_tp, {.values = {"a"}}));
        LAB_OK(client.produce(other, {.values = {"b"}}));
        QCOMPARE(values(), "a");
        QCOMPARE(LAB_VALUE(client.readValues(other)), "b,b");
    }

    void aCutHangsAndHealingDeliversInOrder() {
        auto connection = LAB_VALUE(m_rig->client("warehouse-1").connect(1));
        auto gone = LAB_VALUE(m_rig->client("warehouse-2").connect(1));
        LAB_OK(m_rig->fault("cut --client warehouse-*"));
        for (const char* value : {"a", "b", "c"})
            tests::sendProduce(connection, m_tp, {.values = {value}});
        tests::sendProduce(gone, m_tp, {.values = {"late"}});
        QVERIFY(waitForHits(4));
        gone.close();
        QVERIFY(connection.isSilentFor(kSilence));
        QCOMPARE(values(), "");

        LAB_OK(m_rig->heal());
        for (broker::Offset offset = 0; offset < 3; ++offset)
            QCOMPARE(LAB_VALUE(tests::receiveProduce(connection)).offset, offset);
        QVERIFY(tests::labWaitFor([&] { return values() == "a,b,c,late"; }));
    }

    void aCutHoldsTheResponseToAnEarlierFetch() {
        auto connection = LAB_VALUE(m_rig->client("warehouse").connect(1));
        broker::protocol::FetchRequest fetch;
        fetch.maxWaitMs = 60'000;
        fetch.minBytes = 1;
        fetch.topics.emplace_back().topic = m_tp.topic;
        fetch.topics[0].partitions.emplace_back().partitionMaxBytes = 1000;
        connection.send(fetch, 12);
        QVERIFY(connection.isSilentFor(kSilence));
        LAB_OK(m_rig->fault("cut --client warehouse"));
        LAB_OK(m_rig->client().produce(m_tp, {.values = {"a"}}));
        QVERIFY(waitForHits(1));
        QVERIFY(connection.isSilentFor(kSilence));
        LAB_OK(m_rig->heal());
        QVERIFY(!LAB_VALUE(connection.receive<broker::protocol::FetchResponse>(12))
                     .responses.at(0)
                     .partitions.at(0)
                     .records.empty());
    }

    void aOneWayCutLetsRequestsRun() {
        auto connection = LAB_VALUE(m_rig->client("warehouse").connect(1));
        LAB_OK(m_rig->fault("cut --client warehouse --one-way"));
        tests::sendProduce(connection, m_tp, {.values = {"a"}});
        tests::sendProduce(connection, m_tp, {.values = {"b"}});
        QVERIFY(tests::labWaitFor([&] { return values() == "a,b"; }));
        QVERIFY(connection.isSilentFor(kSilence));
        LAB_OK(m_rig->heal());
        QCOMPARE(LAB_VALUE(tests::receiveProduce(connection)).offset, 0);
        QCOMPARE(LAB_VALUE(tests::receiveProduce(connection)).offset, 1);
    }

    void aCutStopsReadingAtTheSessionsLimit() {
        auto connection = LAB_VALUE(m_rig->client("flood").connect(1));
        LAB_OK(m_rig->fault("cut --client flood"));
        for (int i = 0; i < 1500; ++i)
            ping(connection);
        QVERIFY(waitForHits(1000));
        QVERIFY(connection.isSilentFor(kSilence));
        QCOMPARE(hits(), 1000);
        LAB_OK(m_rig->heal());
        for (int i = 0; i < 1500; ++i)
            LAB_OK(connection.receive<Versions>(0));
    }

    void samsaAndOtherNodesAreExempt() {
        LAB_OK(m_rig->fault("cut --client *"));
        // The restarted broker dials the others again, and must get through to rejoin the in-sync replicas.
        LAB_OK(m_rig->act(broker::cluster::Action::RestartNode, 3));
        auto samsa = m_rig->client("samsa");
        LAB_OK(samsa.produce(m_tp, {.values = {"a"}}));
        QVERIFY(
            tests::labWaitFor([&] { return samsa.describe(m_tp).value_or(tests::RawPartition{}).isr.size() == 3; }));
        QCOMPARE(hits(), 0);
        auto application = LAB_VALUE(m_rig->client("shop").connect(3));
        ping(application);
        QVERIFY(waitForHits(1));
    }

    void delayAndBandwidthSlowDownInOrder() {
        auto connection = LAB_VALUE(m_rig->client("slow").connect(1));
        QElapsedTimer timer;
        LAB_OK(m_rig->fault("delay 150ms --client slow"));
        timer.start();
        for (int i = 0; i < 3; ++i)
            tests::sendProduce(connection, m_tp, {.values = {std::string(10'000, 'x')}});
        for (broker::Offset offset = 0; offset < 3; ++offset) {
            QCOMPARE(LAB_VALUE(tests::receiveProduce(connection)).offset, offset);
            QVERIFY(timer.elapsed() >= 140);
        }
        LAB_OK(m_rig->heal());

        LAB_OK(m_rig->fault("bandwidth 100KB/s --client slow"));
        timer.restart();
        tests::sendProduce(connection, m_tp, {.values = {std::string(15'000, 'x')}});
        LAB_OK(tests::receiveProduce(connection));
        QVERIFY(timer.restart() >= 130);
        QCOMPARE(LAB_VALUE(m_rig->client("slow").readAll(m_tp)).size(), std::size_t{4});
        QVERIFY(timer.elapsed() >= 400);
    }

    void healingEndsLongWaits_data() {
        QTest::addColumn<QString>("fault");
        for (const char* fault : {"delay 10m", "bandwidth 10B/s", "hold Produce 10m", "hold Produce 10m --nth 1"})
            QTest::newRow(fault) << fault;
    }
    void healingEndsLongWaits() {
        QFETCH(QString, fault);
        auto connection = LAB_VALUE(m_rig->client("slow").connect(1));
        LAB_OK(m_rig->fault(fault.toStdString() + " --client slow"));
        tests::sendProduce(connection, m_tp, {.values = {std::string(10'000, 'x')}});
        ping(connection);
        QVERIFY(waitForHits(1));
        QVERIFY(connection.isSilentFor(kSilence));
        QCOMPARE(values(), "");
        LAB_OK(m_rig->heal());
        QCOMPARE(LAB_VALUE(tests::receiveProduce(connection)).offset, 0);
        LAB_OK(connection.receive<Versions>(0));
    }

    void aHeldRequestRunsLateAfterItsClientHasLeft() {
        auto connection = LAB_VALUE(m_rig->client("zombie").connect(1));
        LAB_OK(m_rig->fault("hold Produce 400ms --nth 1"));
        QElapsedTimer timer;
        timer.start();
        tests::sendProduce(connection, m_tp, {.values = {"held"}});
        tests::sendProduce(connection, m_tp, {.values = {"behind"}});
        connection.close();
        QVERIFY(tests::labWaitFor([&] { return !values().empty(); }));
        QVERIFY(timer.elapsed() >= 390);
        QVERIFY(tests::labWaitFor([&] { return values() == "held,behind"; }));
    }

    void aDisconnectWithATriggerComesBeforeTheRequest() {
        auto connection = LAB_VALUE(m_rig->client("checkout").connect(1));
        LAB_OK(m_rig->fault("disconnect Produce --nth 2"));
        for (const char* value : {"a", "b", "c"})
            tests::sendProduce(connection, m_tp, {.values = {value}});
        QCOMPARE(LAB_VALUE(tests::receiveProduce(connection)).error, KafkaError::None);
        QVERIFY(connection.waitForClose());
        QCOMPARE(values(), "a");
    }

    void aDisconnectClosesTheSelectedConnectionsOnce() {
        const auto ownPid = std::to_string(QCoreApplication::applicationPid());
        const auto otherPid = std::to_string(LAB_VALUE(m_rig->status()).supervisorPid);
        auto first = LAB_VALUE(m_rig->client("shop").connect(1));
        auto second = LAB_VALUE(m_rig->client("shop").connect(2));
        auto other = LAB_VALUE(m_rig->client("billing").connect(1));
        auto samsa = LAB_VALUE(m_rig->client("samsa").connect(1));
        QVERIFY(isServed(first) && isServed(second) && isServed(other) && isServed(samsa));

        QCOMPARE(LAB_VALUE(m_rig->fault("disconnect --client shop --broker 1")).at("hits").get<int>(), 1);
        QVERIFY(first.waitForClose());
        static_cast<void>(m_rig->fault("disconnect --pid " + otherPid));
        QVERIFY(isServed(second) && isServed(other));
        LAB_OK(m_rig->fault("disconnect --pid " + ownPid));
        QVERIFY(second.waitForClose() && other.waitForClose());
        first = LAB_VALUE(m_rig->client("shop").connect(1));
        QVERIFY(isServed(first) && isServed(samsa));
    }

    void aLastingRuleSelectsByProcessAndBroker() {
        auto first = LAB_VALUE(m_rig->client("shop").connect(1));
        auto second = LAB_VALUE(m_rig->client("shop").connect(2));
        LAB_OK(m_rig->fault("cut --broker 1 --pid " + std::to_string(QCoreApplication::applicationPid())));
        LAB_OK(m_rig->fault("cut --pid " + std::to_string(LAB_VALUE(m_rig->status()).supervisorPid)));
        QVERIFY(isServed(second));
        ping(first);
        QVERIFY(waitForHits(1));
        QVERIFY(first.isSilentFor(kSilence));
    }

    void aScriptWaitsForAnApplicationsFirstRequest() {
        LAB_OK(m_rig->call("script", {{"text", "at 0s delay 1ms --client nobody\n"}, {"waitForClient", true}}));
        auto samsa = LAB_VALUE(m_rig->client("samsa").connect(1));
        QVERIFY(isServed(samsa) && samsa.isSilentFor(kSilence));
        QCOMPARE(hits(), -1);
        auto application = LAB_VALUE(m_rig->client("shop").connect(2));
        QVERIFY(isServed(application));
        QVERIFY(waitForHits(0));
        LAB_OK(m_rig->call("stop-script"));
    }

    void aRuleSelectsByUser() {
        tests::LabRig secure({.name = "secure", .brokers = 1, .secure = true});
        LAB_OK(secure.start());
        const auto users = LAB_VALUE(broker::cluster::clusterAccess(secure.name())).users;
        LAB_OK(secure.fault("disconnect ApiVersions --user " + users.at(1).name));
        auto spared = LAB_VALUE(secure.client("shop", users.at(0).name).connect(1));
        auto selected = LAB_VALUE(secure.client("shop", users.at(1).name).connect(1));
        QVERIFY(isServed(spared));
        ping(selected);
        QVERIFY(selected.waitForClose());
    }
};

SAMSA_TEST(ClientFaultsTest)
#include "client_faults_test.moc"
