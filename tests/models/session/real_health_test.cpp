// A session's verdict on real brokers that are killed, frozen, or hide things from it.
#include "models/session/cluster_session.h"
#include "tests/support/process_cluster.h"
#include "tests/support/rdkafka_topic.h"
#include "tests/support/test_registry.h"

#include <QTemporaryFile>
#include <QTest>
#include <csignal>

using namespace models;
using namespace models::session;
using namespace Qt::StringLiterals;
using tests::ProcessCluster;

namespace {

constexpr int kHealthWaitMs = 90'000;

SessionConfig watching(const ProcessCluster& cluster) {
    SessionConfig config;
    config.client.bootstrapServers = QString::fromStdString(cluster.bootstrap());
    config.cadence = Cadence::local();
    return config;
}

bool writeTo(const ProcessCluster& cluster, const std::string& topic) {
    return ProcessCluster::run({"kcat", "-P", "-b", cluster.bootstrap(), "-t", topic}, "one\n").exitCode == 0;
}

QStringList titlesOf(const ClusterSession& session) {
    QStringList titles;
    for (const auto& event : session.events()->events())
        titles.append(event.title);
    return titles;
}

/// Changes a cluster behind the session's back.
class Administrator {
public:
    explicit Administrator(const ProcessCluster& cluster) {
        auto* config = rd_kafka_conf_new();
        rd_kafka_conf_set(config, "bootstrap.servers", cluster.bootstrap().c_str(), nullptr, 0);
        m_handle = {rd_kafka_new(RD_KAFKA_PRODUCER, config, nullptr, 0), rd_kafka_destroy};
    }
    bool hide(rd_kafka_ResourceType_t type, const char* name) {
        auto* rule = rd_kafka_AclBinding_new(type, name, RD_KAFKA_RESOURCE_PATTERN_LITERAL, "User:ANONYMOUS", "*",
                                             RD_KAFKA_ACL_OPERATION_ALL, RD_KAFKA_ACL_PERMISSION_TYPE_DENY, nullptr, 0);
        auto* queue = rd_kafka_queue_new(m_handle.get());
        rd_kafka_CreateAcls(m_handle.get(), &rule, 1, nullptr, queue);
        rd_kafka_AclBinding_destroy(rule);
        return tests::done(queue);
    }
    bool deleteTopic(const char* name) {
        auto* topic = rd_kafka_DeleteTopic_new(name);
        auto* queue = rd_kafka_queue_new(m_handle.get());
        rd_kafka_DeleteTopics(m_handle.get(), &topic, 1, nullptr, queue);
        rd_kafka_DeleteTopic_destroy(topic);
        return tests::done(queue);
    }

private:
    std::shared_ptr<rd_kafka_t> m_handle;
};

} // namespace

class RealHealthTest : public QObject {
    Q_OBJECT
private slots:
    void losingTwoOfThreeBrokersLosesTheQuorum_data() {
        QTest::addColumn<int>("signal");
        QTest::newRow("killed") << SIGKILL;
        QTest::newRow("frozen") << SIGSTOP;
    }
    void losingTwoOfThreeBrokersLosesTheQuorum() {
        QFETCH(int, signal);
        ProcessCluster cluster(3, 3, "num.partitions=6\n");
        QVERIFY2(cluster.start(), cluster.logs().c_str());
        QVERIFY(writeTo(cluster, "orders"));
        ClusterSession session(watching(cluster));
        session.connectToCluster();
        QTRY_VERIFY_WITH_TIMEOUT(session.health().level == HealthLevel::Good, kHealthWaitMs);
        QVERIFY(session.health().quorum.state == QuorumState::HasLeader);

        // The leader goes first, so that the survivor never hears of either death.
        const int leader = session.brokers()->quorumLeader;
        const int other = leader % 3 + 1;
        cluster.signalNode(leader, signal);
        cluster.signalNode(other, signal);
        ClusterSession latecomer(watching(cluster));
        latecomer.connectToCluster();
        for (const auto* each : {&session, &latecomer}) {
            QTRY_VERIFY_WITH_TIMEOUT(each->health().quorum.state == QuorumState::Lost &&
                                         each->health().brokersDown.value == 2,
                                     kHealthWaitMs);
            QVERIFY(each->state() == SessionState::Connected);
            QCOMPARE(each->brokers()->quorumLeader, -1);
            QVERIFY(each->health().offline.value > 0);
            QVERIFY(!each->health().underReplicated.certainty.isExact());
        }
        QVERIFY(titlesOf(session).contains(u"no quorum"_s));

        for (const int node : {leader, other}) {
            if (signal == SIGSTOP) {
                cluster.signalNode(node, SIGCONT);
            } else {
                cluster.waitForEnd(node);
                QVERIFY2(cluster.startNode(node), cluster.logs().c_str());
            }
        }
        QTRY_VERIFY_WITH_TIMEOUT(session.health().level == HealthLevel::Good, kHealthWaitMs);
        session.disconnectFromCluster();
        QVERIFY(session.health().level == HealthLevel::Unknown);
    }

    void partitionsThatRefuseWritesAreCounted() {
        ProcessCluster cluster(3, 3, "num.partitions=6\nmin.insync.replicas=3\n");
        QVERIFY2(cluster.start(), cluster.logs().c_str());
        QVERIFY(writeTo(cluster, "orders"));
        ClusterSession session(watching(cluster));
        session.connectToCluster();
        QTRY_VERIFY_WITH_TIMEOUT(session.health().level == HealthLevel::Good, kHealthWaitMs);
        cluster.killNode(2);
        QTRY_COMPARE_WITH_TIMEOUT(session.health().underMinIsr, (Figure{6, {}}), kHealthWaitMs);
        const auto refused = ProcessCluster::run(
            {"kcat", "-P", "-b", cluster.bootstrap(), "-t", "orders", "-X", "acks=all", "-X", "retries=0"}, "two\n");
        QVERIFY2(refused.err.contains("Not enough in-sync replicas"), refused.err.c_str());
        QVERIFY(!titlesOf(session).contains(u"no quorum"_s));
    }

    void losingRightsIsNotDestruction() {
        QTemporaryFile secret;
        QVERIFY(secret.open() && secret.write(QByteArray(64, 'a')) == 64 && secret.flush());
        ProcessCluster cluster(1, 1,
                               "authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer\n"
                               "allow.everyone.if.no.acl.found=true\nsamsa.link.secret.file=" +
                                   secret.fileName().toStdString() + "\n");
        QVERIFY2(cluster.start(), cluster.logs().c_str());
        QVERIFY(writeTo(cluster, "orders") && writeTo(cluster, "scratch"));
        const auto read = ProcessCluster::run({"kcat", "-b", cluster.bootstrap(), "-X", "auto.offset.reset=earliest",
                                               "-c", "1", "-G", "billing", "orders"});
        QVERIFY2(read.exitCode == 0, read.err.c_str());
        ClusterSession session(watching(cluster));
        session.connectToCluster();
        QTRY_VERIFY_WITH_TIMEOUT(session.groups() && session.groups()->find(u"billing"_s), kHealthWaitMs);

        Administrator administrator(cluster);
        QVERIFY(administrator.deleteTopic("scratch"));
        QTRY_VERIFY_WITH_TIMEOUT(session.topics()->find(u"scratch"_s) == nullptr, kHealthWaitMs);
        QTRY_VERIFY_WITH_TIMEOUT(session.health().level == HealthLevel::Good, kHealthWaitMs);
        QVERIFY(session.topics()->find(u"scratch"_s) == nullptr); // Asking about it has not created it again.

        // Whoever may describe the cluster sees every group.
        QVERIFY(administrator.hide(RD_KAFKA_RESOURCE_TOPIC, "orders"));
        QVERIFY(administrator.hide(RD_KAFKA_RESOURCE_GROUP, "billing"));
        QVERIFY(administrator.hide(RD_KAFKA_RESOURCE_BROKER, "kafka-cluster"));
        QTRY_COMPARE_WITH_TIMEOUT(session.brokers()->visibility.hiddenTopics, QStringList{u"orders"_s}, kHealthWaitMs);
        QTRY_COMPARE_WITH_TIMEOUT(session.brokers()->visibility.hiddenGroups, QStringList{u"billing"_s}, kHealthWaitMs);
        const auto titles = titlesOf(session);
        QVERIFY(titles.contains(u"topic no longer visible"_s) && titles.contains(u"group no longer visible"_s));
        QCOMPARE(titles.count(u"topic no longer visible"_s), 1); // The deleted topic does not count as hidden.
        QCOMPARE(titles.count(u"group removed"_s), 0);
        QTRY_VERIFY_WITH_TIMEOUT(session.health().level == HealthLevel::Unknown, kHealthWaitMs);
        QVERIFY(session.hasLimitedAccess());
    }
};

SAMSA_TEST(RealHealthTest)
#include "real_health_test.moc"
