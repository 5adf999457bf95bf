// Samsa's client while Kafka's own tools set quotas, delete messages and move partitions. Needs three Apache Kafka
// brokers on this machine, which tests/compatibility/workbench/client names.
#include "models/session/cluster_session.h"
#include "models/wire/admin_client.h"
#include "models/wire/fetch_reader.h"
#include "models/wire/topic_scan.h"
#include "tests/support/process_cluster.h"
#include "tests/support/test_registry.h"

#include <QProcess>
#include <QScopeGuard>
#include <QTest>
#include <csignal>

using namespace models;
using namespace std::chrono_literals;
using namespace Qt::StringLiterals;

class ApacheKafkaTest : public QObject {
    Q_OBJECT
    static constexpr int kTimeoutMs = 120'000;
    static constexpr int kMessages = 20'000; ///< of 1 kB
    const QString m_servers = qEnvironmentVariable("SAMSA_TEST_SERVERS");
    const QString m_topic = u"client-%1"_s.arg(QDateTime::currentMSecsSinceEpoch());
    const client::ClientConfig m_config{m_servers, {}, {}};
    QTemporaryDir m_files;
    std::unique_ptr<session::ClusterSession> m_session;

    struct Counter final : wire::ScanSink {
        Result<void> take(int, const wire::ScanBatch& batch) override {
            wire::RecordCursor cursor(batch);
            for (wire::RawRecord record; cursor.next(record);)
                ++read;
            if (const auto once = std::exchange(afterFirstBatch, nullptr))
                once();
            return {};
        }
        void problem(const wire::ScanProblem& problem) override { missed += problem.to - problem.from; }
        std::function<void()> afterFirstBatch;
        qint64 read = 0, missed = 0;
    };

    void startTool(QProcess& process, const QString& line) const {
        auto words = line.split(u' ');
        const QString program =
            u"%1/bin/kafka-%2.sh"_s.arg(qEnvironmentVariable("SAMSA_TEST_KAFKA_HOME"), words.takeFirst());
        process.setProcessChannelMode(QProcess::MergedChannels);
        process.start(program, words << u"--bootstrap-server"_s << m_servers);
    }
    [[nodiscard]] bool tool(const QString& line) const {
        QProcess process;
        startTool(process, line);
        const bool done = process.waitForFinished(kTimeoutMs) && process.exitCode() == 0;
        if (!done)
            qWarning("%s", process.readAll().constData());
        return done;
    }
    /// The JSON by which Kafka's tools name the partition.
    [[nodiscard]] QString partitionFile(const QByteArray& member) const {
        QFile file(m_files.filePath(u"partitions.json"_s));
        file.open(QIODevice::WriteOnly);
        file.write("{\"version\":1,\"partitions\":[{\"topic\":\"" + m_topic.toUtf8() + "\",\"partition\":0," + member +
                   "}]}");
        return file.fileName();
    }
    [[nodiscard]] const session::Topic* topic() const {
        return m_session->topics() ? m_session->topics()->find(m_topic) : nullptr;
    }
    [[nodiscard]] const session::Group* group(const QString& id) const {
        return m_session->groups() ? m_session->groups()->find(id) : nullptr;
    }

private slots:
    void initTestCase() {
        if (qEnvironmentVariableIsEmpty("SAMSA_TEST_BROKER_3_PID"))
            return;
        QVERIFY(tool(u"topics --create --replica-assignment 1 --config min.insync.replicas=1 --topic "_s + m_topic));
        const auto lines = (QByteArray(1000, 'x') + '\n').repeated(kMessages).toStdString();
        QCOMPARE(tests::ProcessCluster::run({"kcat", "-P", "-b", m_servers.toStdString(), "-t", m_topic.toStdString()},
                                            lines, 120s)
                     .exitCode,
                 0);
        session::SessionConfig config;
        config.client = m_config;
        m_session = std::make_unique<session::ClusterSession>(config);
        m_session->connectToCluster();
        QTRY_VERIFY_WITH_TIMEOUT(topic() && topic()->messages == kMessages, kTimeoutMs);
    }
    void init() {
        if (!m_session)
            QSKIP("tests/compatibility/workbench/client runs this on Apache Kafka");
    }
    void cleanupTestCase() { m_session.reset(); }

    void aQuotaLosesNothing() {
        const auto quota = u"configs --alter --entity-type clients --entity-default "_s;
        QVERIFY(tool(quota + u"--add-config consumer_byte_rate=2500000"_s));
        const auto lift = qScopeGuard([&] { QVERIFY(tool(quota + u"--delete-config consumer_byte_rate"_s)); });
        // The quota is an average over ten seconds: read until it is used up, so that the scan meets it too.
        const auto reader = wire::openReader(m_config, m_topic).value();
        const QDeadlineTimer deadline(kTimeoutMs);
        for (bool throttled = false; !throttled;) {
            QVERIFY(reader->assign({{0, 0}}));
            for (qint64 next = 0; next < kMessages;) {
                QVERIFY(!deadline.hasExpired());
                const auto batch = reader->poll(2000, 8 << 20, 10ms).value();
                throttled = throttled || batch.throttled > 0ms;
                for (const auto& record : batch.records)
                    QCOMPARE(record.offset, next++);
            }
        }
        Counter counter;
        QVERIFY(wire::TopicScan::open(m_config).value()->run(m_topic, {{0, 0, kMessages}}, {}, counter));
        QCOMPARE(counter.read, kMessages);
    }

    void aMoveIsNoMissingReplica() {
        const auto move = u"reassign-partitions --reassignment-json-file "_s + partitionFile("\"replicas\":[1,2]");
        QVERIFY(tool(move + u" --execute --throttle 1000"_s));
        const auto cancel = qScopeGuard([&] { QVERIFY(tool(move + u" --cancel"_s)); });
        wire::AdminClient admin(m_config);
        const auto isMoving = [&] {
            const auto all = admin.metadata().value().topics;
            const auto partition = std::ranges::find(all, m_topic, &client::TopicState::name)->partitions.first();
            return partition.replicas.size() == 2 && partition.inSync.size() == 1;
        };
        QTRY_VERIFY_WITH_TIMEOUT(isMoving(), kTimeoutMs);
        session::ClusterSession later(m_session->config());
        later.connectToCluster();
        QTRY_VERIFY_WITH_TIMEOUT(later.topics() && later.topics()->find(m_topic)->underReplicated == 0, kTimeoutMs);
        QVERIFY(isMoving());
    }

    void aDeletionDuringAScanIsReportedAndTheRestIsRead() {
        Counter counter;
        bool deleted = false;
        counter.afterFirstBatch = [&] {
            deleted = tool(u"delete-records --offset-json-file "_s + partitionFile("\"offset\":15000"));
        };
        QVERIFY(
            wire::TopicScan::open(m_config).value()->run(m_topic, {{0, 0, kMessages}}, {.patience = 120s}, counter));
        QVERIFY(deleted && counter.missed > 0 && counter.read > 5000);
        QCOMPARE(counter.read + counter.missed, kMessages);
    }

    void aGroupOfTheConsumerProtocol() {
        constexpr int kConsumerGroupDescribe = 69, kShareGroupDescribe = 77; // the second came with Kafka 4
        wire::AdminClient admin(m_config);
        if (!admin.requests().value().contains({kConsumerGroupDescribe, kShareGroupDescribe}))
            QSKIP("this release does not have the protocol");
        QProcess consumer;
        startTool(consumer,
                  u"console-consumer --topic %1 --group %1 --consumer-property group.protocol=consumer"_s.arg(m_topic));
        QTRY_VERIFY_WITH_TIMEOUT(group(m_topic) && group(m_topic)->members.size() == 1 &&
                                     group(m_topic)->partitions.size() == 1,
                                 kTimeoutMs);
        QCOMPARE(group(m_topic)->type.toLower(), u"consumer"_s);
        QCOMPARE(admin.group(m_topic).value().members.size(), 1);
        consumer.terminate();
        QVERIFY(consumer.waitForFinished(kTimeoutMs));
    }

    void aPausedBrokerTakesNoGroupAway() {
        const auto isThere = [this] {
            return m_session->groups() && std::ranges::any_of(m_session->groups()->groups, [](const auto& each) {
                       return each.coordinator == 3 && each.lag > 0;
                   });
        };
        for (int i = 0; i < 50 && !QTest::qWaitFor(isThere, 1000); ++i)
            tests::ProcessCluster::run({"kcat", "-b", m_servers.toStdString(), "-X", "auto.offset.reset=earliest", "-c",
                                        "1", "-G", "paused-" + std::to_string(i), m_topic.toStdString()});
        QVERIFY(isThere());
        const auto before = m_session->groups()->groups;
        const auto allAreListed = [&] {
            return std::ranges::all_of(before,
                                       [this](const auto& each) { return each.lag <= 0 || group(each.id) != nullptr; });
        };
        const auto state = [this] { return m_session->brokers()->find(3)->state; };
        const int pid = qEnvironmentVariableIntValue("SAMSA_TEST_BROKER_3_PID");
        QVERIFY(pid > 1 && ::kill(pid, SIGSTOP) == 0);
        {
            const auto resume = qScopeGuard([pid] { ::kill(pid, SIGCONT); });
            QTRY_VERIFY_WITH_TIMEOUT(state() == session::BrokerState::Down, kTimeoutMs);
            QVERIFY(allAreListed());
        }
        QTRY_VERIFY_WITH_TIMEOUT(
            state() == session::BrokerState::Up && allAreListed() &&
                std::ranges::none_of(m_session->groups()->groups,
                                     [](const auto& each) { return each.lagCertainty.sinceMs > 0; }),
            kTimeoutMs);
    }
};

SAMSA_TEST(ApacheKafkaTest)
#include "apache_kafka_test.moc"
