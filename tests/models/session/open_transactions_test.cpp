// Committed, aborted and open transactions in one partition: last offset, count of messages and position are what
// Apache Kafka's own tools say, and the lag leaves out what nobody can read. On a cluster of ours, or on the one that
// SAMSA_TEST_SERVERS names; with SAMSA_TEST_KAFKA_HOME the tools are asked (tests/compatibility/run does both).
#include "models/session/cluster_session.h"
#include "models/wire/admin_client.h"
#include "models/wire/fetch_reader.h"
#include "models/wire/topic_scan.h"
#include "tests/support/process_cluster.h"
#include "tests/support/rdkafka_topic.h"
#include "tests/support/test_registry.h"

#include <QFileInfo>
#include <QRandomGenerator>
#include <QRegularExpression>
#include <QTest>
#include <future>

using namespace models;
using namespace models::session;
using namespace std::chrono_literals;
using namespace Qt::StringLiterals;

namespace {

constexpr int kWaitMs = 60'000;

class Producer {
public:
    Producer(const QByteArray& servers, const QByteArray& transactionalId = {}) {
        char reason[256];
        auto* conf = rd_kafka_conf_new();
        rd_kafka_conf_set(conf, "bootstrap.servers", servers.constData(), reason, sizeof reason);
        if (!transactionalId.isEmpty()) {
            rd_kafka_conf_set(conf, "transactional.id", transactionalId.constData(), reason, sizeof reason);
            rd_kafka_conf_set(conf, "transaction.timeout.ms", "600000", reason,
                              sizeof reason); // Kafka's tools take their time
        }
        m_handle = rd_kafka_new(RD_KAFKA_PRODUCER, conf, reason, sizeof reason);
        m_fine = transactionalId.isEmpty() || take(rd_kafka_init_transactions(m_handle, kWaitMs));
    }
    ~Producer() { rd_kafka_destroy(m_handle); }
    Producer(const Producer&) = delete;
    Producer& operator=(const Producer&) = delete;

    [[nodiscard]] rd_kafka_t* handle() const { return m_handle; }
    bool begin() { return m_fine && take(rd_kafka_begin_transaction(m_handle)); }
    bool send(const QByteArray& topic, int count) {
        for (int i = 0; i < count; ++i)
            m_fine = rd_kafka_producev(m_handle, RD_KAFKA_V_TOPIC(topic.constData()), RD_KAFKA_V_PARTITION(0),
                                       RD_KAFKA_V_VALUE(const_cast<char*>("x"), 1),
                                       RD_KAFKA_V_END) == RD_KAFKA_RESP_ERR_NO_ERROR &&
                     m_fine;
        return m_fine && rd_kafka_flush(m_handle, kWaitMs) == RD_KAFKA_RESP_ERR_NO_ERROR;
    }
    /// Of a group, with the messages.
    bool sendOffset(const QByteArray& group, const QByteArray& topic, qint64 offset) {
        auto* list = rd_kafka_topic_partition_list_new(1);
        rd_kafka_topic_partition_list_add(list, topic.constData(), 0)->offset = offset;
        auto* metadata = rd_kafka_consumer_group_metadata_new(group.constData());
        const bool done = take(rd_kafka_send_offsets_to_transaction(m_handle, list, metadata, kWaitMs));
        rd_kafka_consumer_group_metadata_destroy(metadata);
        rd_kafka_topic_partition_list_destroy(list);
        return done;
    }
    bool commit() { return take(rd_kafka_commit_transaction(m_handle, kWaitMs)); }
    bool abort() { return take(rd_kafka_abort_transaction(m_handle, kWaitMs)); }

private:
    static bool take(rd_kafka_error_t* error) {
        if (error == nullptr)
            return true;
        qWarning("%s", rd_kafka_error_string(error));
        rd_kafka_error_destroy(error);
        return false;
    }
    rd_kafka_t* m_handle = nullptr;
    bool m_fine = false;
};

/// As a consumer of that group that has read up to `offset`.
bool commitOffset(const QByteArray& servers, const QByteArray& group, const QByteArray& topic, qint64 offset) {
    char reason[256];
    auto* conf = rd_kafka_conf_new();
    rd_kafka_conf_set(conf, "bootstrap.servers", servers.constData(), reason, sizeof reason);
    rd_kafka_conf_set(conf, "group.id", group.constData(), reason, sizeof reason);
    auto* consumer = rd_kafka_new(RD_KAFKA_CONSUMER, conf, reason, sizeof reason);
    auto* list = rd_kafka_topic_partition_list_new(1);
    rd_kafka_topic_partition_list_add(list, topic.constData(), 0)->offset = offset;
    const bool done = rd_kafka_commit(consumer, list, 0) == RD_KAFKA_RESP_ERR_NO_ERROR;
    rd_kafka_topic_partition_list_destroy(list);
    rd_kafka_destroy(consumer);
    return done;
}

} // namespace

class OpenTransactionsTest : public QObject {
    Q_OBJECT
    std::unique_ptr<tests::ProcessCluster> m_cluster;
    QByteArray m_servers;

    static QString kafkaHome() { return qEnvironmentVariable("SAMSA_TEST_KAFKA_HOME"); }
    QByteArray tool(const char* name, const std::vector<std::string>& arguments) const {
        std::vector<std::string> command{(kafkaHome() + u"/bin/"_s + QLatin1String(name)).toStdString(),
                                         "--bootstrap-server", m_servers.toStdString()};
        command.insert(command.end(), arguments.begin(), arguments.end());
        const auto output = tests::ProcessCluster::run(command, {}, std::chrono::milliseconds(kWaitMs));
        if (output.exitCode != 0)
            qWarning("%s", output.err.c_str());
        return QByteArray::fromStdString(output.out);
    }
    /// What Kafka's tool says of the end: "earliest" or "latest".
    void compareOffset(const QByteArray& topic, const char* which, qint64 offset) const {
        if (!kafkaHome().isEmpty() &&
            QFileInfo::exists(kafkaHome() + u"/bin/kafka-get-offsets.sh"_s)) // Kafka 3.0 and later
            QCOMPARE(tool("kafka-get-offsets.sh", {"--topic", topic.toStdString(), "--time", which}).trimmed(),
                     topic + ":0:" + QByteArray::number(offset));
    }
    void compareLag(const QByteArray& group, qint64 end, qint64 lag) const {
        if (kafkaHome().isEmpty())
            return;
        const QString out =
            QString::fromUtf8(tool("kafka-consumer-groups.sh", {"--describe", "--group", group.toStdString()}));
        // GROUP TOPIC PARTITION CURRENT-OFFSET LOG-END-OFFSET LAG ...
        const auto found = QRegularExpression(QRegularExpression::escape(QString::fromUtf8(group)) +
                                              u"\\s+\\S+\\s+0\\s+\\d+\\s+(\\d+)\\s+(\\d+)"_s)
                               .match(out);
        QVERIFY2(found.hasMatch(), qPrintable(out));
        QCOMPARE(found.captured(1).toLongLong(), end);
        QCOMPARE(found.captured(2).toLongLong(), lag);
    }

private slots:
    void initTestCase() {
        m_servers = qgetenv("SAMSA_TEST_SERVERS");
        if (!m_servers.isEmpty())
            return;
        m_cluster = std::make_unique<tests::ProcessCluster>(1, 1);
        QVERIFY2(m_cluster->start(), m_cluster->logs().c_str());
        m_servers = QByteArray::fromStdString(m_cluster->bootstrap());
    }

    void whatIsShownIsWhatKafkasToolsSay() {
        const QByteArray run = QByteArray::number(QRandomGenerator::global()->generate(), 16);
        const QByteArray topic = "transactions-" + run, committedOnly = "committed-" + run,
                         everything = "everything-" + run, behind = "behind-" + run;
        Producer plain(m_servers);
        QVERIFY(tests::createTopic(plain.handle(), topic.constData(), 1, {}));
        QVERIFY(plain.send(topic, 3)); // 0, 1, 2
        Producer writer(m_servers, "a-" + run), open(m_servers, "b-" + run);
        QVERIFY(writer.begin() && writer.send(topic, 2) && writer.commit()); // 3, 4, and the marker 5
        QVERIFY(writer.begin() && writer.send(topic, 3) && writer.abort());  // 6, 7, 8, and the marker 9
        QVERIFY(open.begin() && open.send(topic, 2));                        // 10, 11
        // The first offset is as far as read_committed gets. A group's coordinator may still be starting.
        QTRY_VERIFY_WITH_TIMEOUT(commitOffset(m_servers, committedOnly, topic, 10), kWaitMs);
        QTRY_VERIFY_WITH_TIMEOUT(commitOffset(m_servers, everything, topic, 12), kWaitMs);
        QTRY_VERIFY_WITH_TIMEOUT(commitOffset(m_servers, behind, topic, 3), kWaitMs);

        SessionConfig config;
        config.client.bootstrapServers = QString::fromUtf8(m_servers);
        config.cadence = Cadence::local();
        ClusterSession session(config);
        session.connectToCluster();
        const QString name = QString::fromUtf8(topic);
        const auto lagOf = [&session](const QByteArray& group) {
            const auto* found = session.groups() ? session.groups()->find(QString::fromUtf8(group)) : nullptr;
            return found == nullptr ? -2 : found->lag;
        };
        const auto endOf = [&session, &name]() -> qint64 {
            const auto* found = session.topics() ? session.topics()->find(name) : nullptr;
            return found == nullptr || found->partitions.isEmpty() ? -2 : found->partitions[0].end;
        };
        QTRY_COMPARE_WITH_TIMEOUT(endOf(), 12, kWaitMs);
        QTRY_COMPARE_WITH_TIMEOUT(lagOf(committedOnly), 2, kWaitMs);
        QTRY_COMPARE_WITH_TIMEOUT(lagOf(everything), 0, kWaitMs);
        // The tools count nine offsets. Two are committed messages, and two more may still be committed.
        QTRY_COMPARE_WITH_TIMEOUT(lagOf(behind), 4, kWaitMs);
        QVERIFY(session.groups()->find(QString::fromUtf8(behind))->lagCertainty.kind == Certainty::Kind::AtMost);
        QTRY_COMPARE_WITH_TIMEOUT(session.topics()->find(name)->messages, 12, kWaitMs);
        compareOffset(topic, "earliest", 0);
        compareOffset(topic, "latest", 12);
        compareLag(committedOnly, 12, 2);
        compareLag(everything, 12, 0);
        compareLag(behind, 12, 9);

        // Where a page of messages and a search end, which read what is committed or everything.
        const client::ClientConfig& client = config.client;
        const auto scan = wire::TopicScan::open(client).value();
        const auto spanOf = [&](bool committed) {
            wire::TopicScan::SpanQuery query;
            query.readCommitted = committed;
            return scan->spans(name, query)->value(0);
        };
        for (const bool committed : {false, true}) {
            const qint64 end = committed ? 10 : 12;
            QCOMPARE(spanOf(committed).end, end);
            const auto reader = wire::openReader(client, name, committed).value();
            QCOMPARE(reader->extent(0, std::chrono::milliseconds(kWaitMs))->second, end);
            QVERIFY(reader->assign({{0, 0}}));
            QList<qint64> read;
            QVERIFY(QTest::qWaitFor(
                [&] {
                    const auto batch = reader->poll(2, 1 << 20, 100ms).value();
                    for (const auto& record : batch.records)
                        read.append(record.offset);
                    return !batch.endReached.isEmpty();
                },
                kWaitMs));
            QCOMPARE(read, (committed ? QList<qint64>{0, 1, 2, 3, 4} : QList<qint64>{0, 1, 2, 3, 4, 6, 7, 8, 10, 11}));
        }
        const auto heldAt = [&session](const QByteArray& group) {
            return session.groups()->find(QString::fromUtf8(group))->partitions.value(0).openTransactionAt;
        };
        QTRY_COMPARE_WITH_TIMEOUT(heldAt(committedOnly), 10, kWaitMs);
        QCOMPARE(heldAt(behind), -1);

        QVERIFY(open.abort());                               // the marker 12
        QTRY_COMPARE_WITH_TIMEOUT(endOf(), 13, 2 * kWaitMs); // Kafka's coordinator writes it when it gets to it
        QTRY_COMPARE_WITH_TIMEOUT(lagOf(committedOnly), 0, kWaitMs);
        QTRY_COMPARE_WITH_TIMEOUT(lagOf(behind), 2, kWaitMs);
        QVERIFY(session.groups()->find(QString::fromUtf8(behind))->lagCertainty.isExact());
        compareOffset(topic, "latest", 13);
        compareLag(committedOnly, 13, 3);
        QCOMPARE(spanOf(true).end, 13);
        // The tools count the marker as one message that waits. Nobody will ever read it, so here it is none.
        compareLag(everything, 13, 1);
        QTRY_COMPARE_WITH_TIMEOUT(lagOf(everything), 0, kWaitMs);
    }

    /// Where an interrupted replay was: the first offset of a group, whose transaction has not ended. Kafka before 4.0
    /// says "none" when it is asked for all of the group.
    void aPositionIsReadWhenItsTransactionHasEnded() {
        const QByteArray run = QByteArray::number(QRandomGenerator::global()->generate(), 16);
        const QByteArray topic = "position-" + run, group = "samsa-replay-" + run;
        Producer writer(m_servers, group);
        QVERIFY(tests::createTopic(writer.handle(), topic.constData(), 1, {}));
        QVERIFY(writer.begin() && writer.send(topic, 1) && writer.sendOffset(group, topic, 42));
        wire::AdminClient admin(client::ClientConfig{QString::fromUtf8(m_servers), {}, {}});
        auto position = std::async(std::launch::async, [&] {
            return admin.stableCommitted(QString::fromUtf8(group), {{QString::fromUtf8(topic), 0}});
        });
        QVERIFY2(position.wait_for(1s) == std::future_status::timeout, "the transaction is open");
        QVERIFY(writer.commit());
        const auto found = position.get();
        QVERIFY2(found.has_value(), found ? "" : qPrintable(found.error().toString()));
        QCOMPARE(found->size(), 1);
        QCOMPARE(found->first().offset, 42);
    }
};

SAMSA_TEST(OpenTransactionsTest)
#include "open_transactions_test.moc"
