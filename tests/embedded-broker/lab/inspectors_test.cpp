// The inspectors and the check-up on real brokers.
#include "embedded-broker/platform/process.h"
#include "embedded-broker/platform/system.h"
#include "embedded-broker/protocol/messages/alter_user_scram_credentials_request.h"
#include "embedded-broker/protocol/messages/alter_user_scram_credentials_response.h"
#include "tests/embedded-broker/lab/lab_rig.h"
#include "tests/support/test_registry.h"

#include <QDeadlineTimer>
#include <QTest>
#ifdef __linux__
#include <linux/netlink.h>
#include <sys/socket.h>
#include <unistd.h>
#endif

class InspectorsTest : public QObject {
    Q_OBJECT
    using Json = nlohmann::json;

    /// The first element of `list` whose `field` has that value, or an empty object.
    static Json firstWith(const Json& list, const char* field, const Json& value) {
        for (const auto& each : list)
            if (each.contains(field) && each.at(field) == value)
                return each;
        return Json::object();
    }

    static QString text(const Json& object, const char* field) {
        return QString::fromStdString(object.value(field, "absent"));
    }

    Json finding(const char* rule) {
        const auto report = m_rig->call("checkup");
        return report ? firstWith(report->at("findings"), "rule", rule) : Json{{"level", report.error().message}};
    }

    /// The bytes of all captured frames.
    static broker::Result<std::string> capturedBytes(tests::LabRig& rig) {
        std::string bytes;
        const Json traffic = TRY(rig.call("traffic"));
        for (const auto& row : traffic.at("exchanges")) {
            const Json exchange = TRY(rig.call("exchange", {{"id", row.at("id")}}));
            for (const char* side : {"request", "response"})
                if (exchange.contains(side))
                    bytes +=
                        QByteArray::fromBase64(QByteArray::fromStdString(exchange.at(side).at("bytes"))).toStdString();
        }
        return bytes;
    }

    std::unique_ptr<tests::LabRig> m_rig;

private slots:
    void initTestCase() {
        m_rig = std::make_unique<tests::LabRig>(tests::LabOptions{.name = "inspected"});
        LAB_OK(m_rig->start());
    }
    void init() {
        LAB_OK(m_rig->heal());
        LAB_OK(m_rig->call("observe", {{"on", true}, {"reset", true}}));
    }
    void cleanupTestCase() { m_rig.reset(); }

    void listsClientsByProcessAndExemptsSamsa() {
        auto client = m_rig->client("checkout");
        auto own = m_rig->client("samsa");
        LAB_OK(m_rig->call("traffic"));
        LAB_OK(own.createTopic("listed"));
        LAB_OK(own.produce({"listed", 0}, {.values = {"a"}, .acks = 1}));
        QCOMPARE(text(finding("weak-acks"), "level"), "absent");
        LAB_OK(client.produce({"listed", 0}, {.values = {"a"}, .acks = 1}));
        QCOMPARE(text(finding("weak-acks"), "title"), "checkout writes with acks=1");

        const Json clients = LAB_VALUE(m_rig->call("clients")).at("clients");
        QCOMPARE(clients.size(), 1U);
        QCOMPARE(clients[0].value("pid", 0), platform::processId());
        QVERIFY(clients[0].at("key") == finding("weak-acks").at("client"));
        QVERIFY(clients[0].at("writesPerSecond").is_number());
        QVERIFY(firstWith(LAB_VALUE(m_rig->call("traffic")).at("exchanges"), "clientName", "samsa").empty());
        LAB_OK(m_rig->call("traffic", {{"client", "samsa"}}));
        LAB_OK(own.endOffset({"listed", 0}));
        QVERIFY(!LAB_VALUE(m_rig->call("traffic", {{"client", "samsa"}})).at("exchanges").empty());
    }

    void knowsTheProcessOfProducersThatCloseAtOnce() {
        if (platform::backEnd() != platform::BackEnd::Linux)
            QSKIP("only Linux finds the process of a connection quickly enough");
#ifdef __linux__
        if (::close(::socket(AF_NETLINK, SOCK_DGRAM, NETLINK_SOCK_DIAG)) != 0)
            QSKIP("The quick lookup needs the kernel's socket diagnostics, which qemu does not pass on.");
#endif
        auto client = m_rig->client("one-shot");
        LAB_OK(client.createTopic("churned"));
        const auto leader = LAB_VALUE(client.leaderOf({"churned", 0}));
        for (int i = 0; i < 30; ++i) {
            auto connection = LAB_VALUE(m_rig->client("producer-" + std::to_string(i)).connect(leader));
            tests::sendProduce(connection, {"churned", 0}, {.values = {"a"}});
            LAB_OK(tests::receiveProduce(connection));
        }
        QCOMPARE(text(finding("producer-churn"), "level"), "warning");
    }

    void findsAMemberThatLeftAfterItsPollInterval() {
        auto client = m_rig->client("worker");
        LAB_OK(client.createTopic("polled"));
        for (const std::int32_t intervalMs : {300'000, 300}) {
            const tests::RawMember fresh{.group = "polling-" + std::to_string(intervalMs),
                                         .topics = {"polled"},
                                         .rebalanceTimeoutMs = intervalMs};
            const auto member = LAB_VALUE(client.joinGroup(fresh));
            const QDeadlineTimer expired(310, Qt::PreciseTimer);
            QVERIFY(tests::labWaitFor([&] { return client.heartbeat(member) && expired.hasExpired(); }));
            LAB_OK(client.leaveGroup(member));
            LAB_OK(client.joinGroup(fresh));
            QCOMPARE(text(finding("slow-poll"), "level"), intervalMs == 300 ? "warning" : "passed");
        }
    }

    void showsTheDuplicateOfALostResponse() {
        auto client = m_rig->client("checkout");
        LAB_OK(client.createTopic("orders"));
        LAB_OK(m_rig->call("traffic"));
        LAB_OK(client.produce({"orders", 0}, {.values = {"same"}, .timestamp = 5}));
        LAB_OK(client.produce({"orders", 0}, {.values = {"same"}, .timestamp = 5}));
        QCOMPARE(text(finding("no-idempotence"), "level"), "warning");
        LAB_OK(m_rig->fault("lose-response Produce --nth 1"));
        QCOMPARE(LAB_VALUE(client.produce({"orders", 0}, {.values = {"private"}, .timestamp = 6})), 3);
        QCOMPARE(text(finding("no-idempotence"), "title"), "1 batch from checkout is duplicated");

        const Json rows = LAB_VALUE(m_rig->call("traffic", {{"client", "checkout"}})).at("exchanges");
        const Json twice = firstWith(rows, "result", "OK, stored twice");
        QCOMPARE(text(twice, "summary"), "orders partition 0, 1 record");
        QVERIFY(twice.at("first") == firstWith(rows, "result", "Response lost").at("id"));
        QCOMPARE(LAB_VALUE(client.readValues({"orders", 0})), "same,same,private,private");
        QVERIFY(!LAB_VALUE(capturedBytes(*m_rig)).contains("private"));
        LAB_OK(m_rig->call("traffic", {{"payloads", true}}));
        LAB_OK(client.readAll({"orders", 0}));
        QVERIFY(LAB_VALUE(capturedBytes(*m_rig)).contains("private"));
    }

    void tellsSkipsFromMarkersAndAbortedBatches() {
        const broker::TopicPartition partition{"payments", 0};
        auto writer = m_rig->client("writer");
        LAB_OK(writer.createTopic("payments"));
        auto producer = LAB_VALUE(writer.initProducer("tx"));
        LAB_OK(writer.runTransaction(producer, partition, {"x", "y"}, false));
        LAB_OK(writer.runTransaction(producer, partition, {"a", "b"}));
        auto reader = m_rig->client("reader");
        const auto member = LAB_VALUE(reader.joinGroup({.group = "billing", .topics = {"payments"}}));
        LAB_OK(reader.commit(member, partition, 0));
        LAB_OK(reader.readAll(partition, true, 3));
        LAB_OK(reader.commit(member, partition, 6));
        QCOMPARE(text(finding("skipped"), "level"), "passed");
        QCOMPARE(text(finding("reads-aborted"), "level"), "passed");

        LAB_OK(writer.runTransaction(producer, partition, {"c", "d"}));
        LAB_OK(reader.commit(member, partition, 9));
        QCOMPARE(text(finding("skipped"), "title"), "billing skipped 2 messages");
        LAB_OK(writer.readAll(partition));
        QCOMPARE(text(finding("reads-aborted"), "title"), "writer received 2 aborted messages");

        const Json page =
            LAB_VALUE(m_rig->call("batches", {{"topic", "payments"}, {"partition", 0}, {"from", 2}, {"limit", 2}}));
        QCOMPARE(text(page.at("batches").at(0), "control"), "abort");
        QVERIFY(page.at("batches").at(1).at("transactional") == true && page.at("next") == 5);
    }

    void findsTheDuplicateOfAKilledLeader() {
        const broker::TopicPartition partition{"stock", 0};
        auto client = m_rig->client("stock-feed");
        LAB_OK(client.createTopic("stock", {.replicas = {1, 2, 3}}));
        auto connection = LAB_VALUE(client.connect(1));
        const tests::RawBatch batch{.values = {"a"}, .timestamp = 5};
        tests::sendProduce(connection, partition, batch);
        LAB_OK(tests::receiveProduce(connection)); // For all the broker knows, this response never arrived.
        LAB_OK(m_rig->call("checkup"));
        LAB_OK(m_rig->act(broker::cluster::Action::KillNode, 1));
        QCOMPARE(LAB_VALUE(client.produce(partition, batch)), 1);
        QCOMPARE(text(finding("no-idempotence"), "level"), "error");
        const Json report = LAB_VALUE(m_rig->call("checkup"));
        QVERIFY(report.at("unheard") == Json::array({1}));
        QCOMPARE(text(firstWith(report.at("findings"), "rule", "weak-acks"), "level"), "unknown");
        LAB_OK(m_rig->act(broker::cluster::Action::StartNode, 1));
    }

    void aSecureClusterShowsNoPasswordAndItsFilesCanBeRead() {
        tests::LabRig rig({.name = "inspected-secure", .brokers = 1, .secure = true});
        LAB_OK(rig.start());
        LAB_OK(rig.call("traffic", {{"payloads", true}}));
        auto client = rig.client("admin-tool");
        broker::protocol::AlterUserScramCredentialsRequest request;
        auto& user = request.upsertions.emplace_back();
        user.name = "carol";
        user.mechanism = 1;
        user.iterations = 4096;
        user.salt = user.saltedPassword = broker::Slice::copy("hunter2-hunter2-hunter2-hunter2-");
        auto connection = LAB_VALUE(client.connect(1));
        QCOMPARE(LAB_VALUE(connection.ask<broker::protocol::AlterUserScramCredentialsResponse>(request, 0))
                     .results.at(0)
                     .errorCode,
                 0);
        QVERIFY(!firstWith(LAB_VALUE(rig.call("traffic")).at("exchanges"), "api", "SaslAuthenticate").empty());
        const std::string bytes = LAB_VALUE(capturedBytes(rig));
        const std::string log = LAB_VALUE(rig.call("metadata-log", {{"limit", 10'000}})).dump();
        QVERIFY(bytes.contains("carol") && log.contains("carol") && log.contains("storedKey: ***"));
        QVERIFY(!bytes.contains("hunter2") && !log.contains("hunter2") && !bytes.contains("n,,n="));
        const auto access = LAB_VALUE(broker::cluster::clusterAccess(rig.name()));
        for (const auto& each : access.users)
            QVERIFY(!bytes.contains(each.password) && !log.contains(each.password));

        // A topic's settings are no secrets.
        LAB_OK(client.createTopic("prices", {.settings = {{"cleanup.policy", "compact"}}}));
        const std::string withTopic = LAB_VALUE(rig.call("metadata-log", {{"limit", 10'000}})).dump();
        QVERIFY(withTopic.contains("cleanup.policy\\\", value: \\\"compact"));

        // Small batches wait in the journal, and are listed all the same.
        LAB_OK(client.createTopic("orders"));
        const Json orders{{"topic", "orders"}, {"partition", 0}};
        for (std::size_t count = 1; count <= 3; ++count) {
            LAB_OK(client.produce({"orders", 0}, {.values = {"a", "b"}}));
            const Json page = LAB_VALUE(rig.call("batches", orders));
            QCOMPARE(page.at("batches").size(), count);
            QVERIFY(!page.contains("partial"));
        }
        LAB_OK(rig.act(broker::cluster::Action::KillNode, 1));
        QVERIFY(LAB_VALUE(rig.call("segments", orders)).contains("partial"));
        LAB_OK(rig.act(broker::cluster::Action::StartNode, 1));
        LAB_OK(rig.stop());
        const Json stopped = LAB_VALUE(rig.call("segments", orders));
        QVERIFY(stopped.at("segments").at(0).at("bytes") > 180 && !stopped.contains("partial"));
        QVERIFY(rig.call("batches", {{"topic", "orders"}, {"partition", 1}}).error().code ==
                broker::ErrorCode::NotFound);
        QVERIFY(rig.call("batches", {{"topic", "../orders"}, {"partition", 0}}).error().code ==
                broker::ErrorCode::InvalidArgument);
    }
};

SAMSA_TEST(InspectorsTest)
#include "inspectors_test.moc"
