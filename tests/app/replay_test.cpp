// samsa replay on a cluster of ours: messages with every kind of field, the program killed with -9 five times. Nothing is missing, all is byte for byte the same,
// and no more came twice than it said. Against Apache Kafka, where each arrives once, tests/compatibility/run does the same.
#include "models/client/record_reader.h"
#include "tests/support/command.h"
#include "tests/support/process_cluster.h"
#include "tests/support/rdkafka_topic.h"
#include "tests/support/test_registry.h"

#include <QElapsedTimer>
#include <QFile>
#include <QProcess>
#include <QRegularExpression>
#include <QTemporaryDir>
#include <QTest>
#include <librdkafka/rdkafka.h>

using namespace models;
using namespace models::client;
using namespace std::chrono_literals;
using namespace Qt::StringLiterals;

namespace {

constexpr int kPartitions = 3;
constexpr int kMessages = 12'000;
constexpr int kKills = 5;

std::optional<QByteArray> field(int i, int kind) {
    switch (kind % 5) {
    case 0: return std::nullopt;
    case 1: return QByteArray("");
    case 2: return QByteArray("text \xC3\xA9 ") + QByteArray::number(i);
    case 3: return QByteArray(1 + i % 300, static_cast<char>(i));
    default: return QByteArray("\0\xFF\x80 zero", 8);
    }
}

QList<Header> headers(int i) {
    static const QList<QList<Header>> kinds{{}, {{"trace", QByteArray("1")}, {"trace", QByteArray("1")}, {"trace", QByteArray("2")}}, {{"null", std::nullopt}, {"empty", QByteArray("")}},
        {{"b", QByteArray("\0\xFF", 2)}, {"a", std::nullopt}, {"b", QByteArray("again")}, {"", QByteArray("no name")}}};
    return kinds[i % kinds.size()];
}

/// A producer of the test's own: it must not be the code under test.
class Filler {
public:
    explicit Filler(const QByteArray& servers) {
        char reason[256];
        auto* conf = rd_kafka_conf_new();
        rd_kafka_conf_set(conf, "bootstrap.servers", servers.constData(), reason, sizeof reason);
        m_handle = rd_kafka_new(RD_KAFKA_PRODUCER, conf, reason, sizeof reason);
    }
    ~Filler() { rd_kafka_destroy(m_handle); }
    bool createTopic(const char* name) {
        return tests::createTopic(m_handle, name, kPartitions, {{"retention.ms", "-1"}});
    }
    void fill(const char* topic) {
        for (int i = 0; i < kMessages; ++i) {
            const auto key = field(i, i / kPartitions), value = field(i + 1, i / 15);
            auto* native = rd_kafka_headers_new(4);
            for (const auto& header : headers(i))
                rd_kafka_header_add(native, header.name.constData(), header.name.size(), header.value ? header.value->constData() : nullptr, header.value ? header.value->size() : 0);
            const auto error = rd_kafka_producev(m_handle, RD_KAFKA_V_TOPIC(topic), RD_KAFKA_V_PARTITION(i % kPartitions), RD_KAFKA_V_MSGFLAGS(RD_KAFKA_MSG_F_COPY),
                RD_KAFKA_V_KEY((key ? const_cast<char*>(key->constData()) : nullptr), static_cast<size_t>(key ? key->size() : 0)),
                RD_KAFKA_V_VALUE((value ? const_cast<char*>(value->constData()) : nullptr), static_cast<size_t>(value ? value->size() : 0)),
                RD_KAFKA_V_TIMESTAMP(1 + (i * 7919LL) % 1'000'003), RD_KAFKA_V_HEADERS(native), RD_KAFKA_V_END);
            QCOMPARE(error, RD_KAFKA_RESP_ERR_NO_ERROR);
        }
        QCOMPARE(rd_kafka_flush(m_handle, 60'000), RD_KAFKA_RESP_ERR_NO_ERROR);
    }
    /// Partition -1: librdkafka's default partitioner chooses.
    void send(const char* topic, int partition, qint64 timestampMs, QByteArray key, QByteArray value) {
        QCOMPARE(rd_kafka_producev(m_handle, RD_KAFKA_V_TOPIC(topic), RD_KAFKA_V_PARTITION(partition),
                                   RD_KAFKA_V_MSGFLAGS(RD_KAFKA_MSG_F_COPY),
                                   RD_KAFKA_V_KEY(key.data(), static_cast<size_t>(key.size())),
                                   RD_KAFKA_V_VALUE(value.data(), static_cast<size_t>(value.size())),
                                   RD_KAFKA_V_TIMESTAMP(timestampMs), RD_KAFKA_V_END),
                 RD_KAFKA_RESP_ERR_NO_ERROR);
    }
    bool flush() { return rd_kafka_flush(m_handle, 60'000) == RD_KAFKA_RESP_ERR_NO_ERROR; }

private:
    rd_kafka_t* m_handle = nullptr;
};

qint64 extent(RecordReader& reader) {
    qint64 total = 0;
    for (int p = 0; p < kPartitions; ++p)
        if (const auto found = reader.extent(p, 5s))
            total += found->second;
    return total;
}

/// Everything but offsets, as one value that can be counted.
using Content = QHash<QByteArray, int>;
QByteArray valueOf(const Record& record) {
    QByteArray bytes;
    QDataStream out(&bytes, QIODevice::WriteOnly);
    const auto put = [&out](const std::optional<QByteArray>& part) { out << part.has_value() << part.value_or(QByteArray()); };
    out << record.partition << record.timestampMs;
    put(record.key);
    put(record.value);
    for (const auto& header : record.headers) {
        out << header.name;
        put(header.value);
    }
    return bytes;
}

Content contentOf(const ClientConfig& config, const QString& topic) {
    Content content;
    auto reader = RecordReader::open(config, topic, true, true);
    QList<RecordReader::Start> starts;
    for (int p = 0; p < kPartitions; ++p)
        starts.append({p, 0});
    if (!reader || !(*reader)->assign(starts))
        return content;
    QSet<int> ended;
    QElapsedTimer since;
    since.start();
    while (ended.size() < kPartitions && since.elapsed() < 60'000) {
        const auto batch = (*reader)->poll(1000, 4 << 20, 500ms);
        if (!batch)
            break;
        for (const auto& record : batch->records)
            ++content[valueOf(record)];
        for (const int partition : batch->endReached)
            ended.insert(partition);
    }
    return ended.size() == kPartitions ? content : Content();
}

} // namespace

class ReplayCommandTest : public QObject {
    Q_OBJECT
private slots:
    void aTimeRangeIsCompleteWhateverTheOrder() {
        tests::ProcessCluster cluster(1, 1);
        QVERIFY(cluster.start());
        const QString servers = QString::fromStdString(cluster.bootstrap());
        Filler filler(servers.toLatin1());
        QVERIFY(filler.createTopic("from") && filler.createTopic("to") && filler.createTopic("wanted"));
        constexpr qint64 kFromMs = 1'700'000'000'000; // 2023-11-14T22:13:20Z
        for (int i = 0; i < 900; ++i) {
            const qint64 timestampMs = kFromMs + (i * 7919LL % 180 - 60) * 1000;
            const QByteArray number = QByteArray::number(i);
            filler.send("from", i / 300, timestampMs, number, number);
            if (timestampMs >= kFromMs && timestampMs < kFromMs + 60'000)
                filler.send("wanted", i / 300, timestampMs, number, number);
        }
        QVERIFY(filler.flush());
        QTemporaryDir home;
        qputenv("SAMSA_HOME", home.path().toLocal8Bit());
        const QStringList range{u"-b"_s,      servers,
                                u"-t"_s,      u"from"_s,
                                u"--from"_s,  u"2023-11-14T22:13:20Z"_s,
                                u"--until"_s, u"2023-11-14T22:14:20Z"_s};
        const auto replay =
            tests::samsa(QStringList{u"replay"_s, u"--to-topic"_s, u"to"_s, u"--keep-partitions"_s} + range);
        QVERIFY2(replay.code == 0, replay.err);
        QVERIFY2(replay.err.simplified().contains("messages at most 300 "), replay.err);
        const ClientConfig config{servers, {}, {}};
        const auto wanted = contentOf(config, u"wanted"_s);
        QCOMPARE(wanted.size(), 300);
        QVERIFY(contentOf(config, u"to"_s) == wanted);
        const auto again = tests::samsa(QStringList{u"replay"_s, u"--to-topic"_s, u"to"_s, u"--dry-run"_s} + range);
        QVERIFY2(again.err.contains("Up to 300 of these messages had already been sent"), again.err);
        const auto ordinary = tests::samsa(
            QStringList{u"replay"_s, u"--to-topic"_s, u"wanted"_s, u"--plan"_s, u"-b"_s, servers, u"-t"_s, u"to"_s});
        QVERIFY2(ordinary.err.contains(", offsets 0:0-"), ordinary.err);
        QVERIFY2(QString::fromUtf8(ordinary.err).split(u'\n', Qt::SkipEmptyParts).size() <= 10, ordinary.err);
        QCOMPARE(tests::samsa(QStringList{u"search"_s, u"--regex"_s, u"."_s, u"--count"_s} + range).out, "300\n");
    }

    void thePlanAndTheReportDescribeWhatIsSent() {
        tests::ProcessCluster cluster(1, 1);
        QVERIFY(cluster.start());
        const QString servers = QString::fromStdString(cluster.bootstrap());
        Filler filler(servers.toLatin1());
        QVERIFY(filler.createTopic("from") && filler.createTopic("to"));
        const QByteArray value =
            R"({"a":1,"b":1,"c":1,"d":1,"e":1,"trace":)" + ('"' + QByteArray(5000, 'x') + '"') + '}';
        for (int i = 10; i < 22; ++i)
            filler.send("from", -1, 0, "user-" + QByteArray::number(i), value);
        QVERIFY(filler.flush());
        QTemporaryDir home;
        qputenv("SAMSA_HOME", home.path().toLocal8Bit());
        QStringList command{u"replay"_s,     u"-b"_s, servers,       u"-t"_s,         u"from"_s,
                            u"--to-topic"_s, u"to"_s, u"--remove"_s, u"value.trace"_s};
        for (const QChar field : u"abcde"_s)
            command << u"--set"_s << u"value.%1=2"_s.arg(field);
        const auto plan = tests::samsa(command + QStringList{u"--plan"_s, u"--details"_s});
        QVERIFY2(plan.err.contains("and 2 more changes"), plan.err);
        QVERIFY2(plan.err.contains("with the CRC32 partitioner") && !plan.err.contains("Warning"), plan.err);
        const QStringList asJava{u"--partitioner"_s, u"murmur2"_s, u"--plan"_s};
        const auto other = tests::samsa(command + asJava);
        QVERIFY2(other.err.contains("Warning: The keys of from were placed by the CRC32 partitioner"), other.err);

        const auto sent = tests::samsa(command);
        QVERIFY2(sent.code == 0 && !sent.err.contains("Warning"), sent.err);
        QVERIFY2(sent.err.contains(" more (--details shows all)\n"), sent.err);
        QVERIFY2(sent.err.contains("value.e = 2") && sent.err.contains("without value.trace"), sent.err);
        QVERIFY2(sent.err.contains("12 messages arrived, 456 B;"), sent.err); // keys of 7 and values of 31 bytes
        const auto later = tests::samsa(command + asJava);
        QVERIFY2(later.err.contains("Warning: The keys of to were placed by the CRC32 partitioner"), later.err);
    }

    void killedFiveTimes() {
        tests::ProcessCluster cluster(1, 1);
        QVERIFY(cluster.start());
        const QByteArray servers = QByteArray::fromStdString(cluster.bootstrap());
        Filler filler(servers);
        QVERIFY(filler.createTopic("from"));
        QVERIFY(filler.createTopic("to"));
        filler.fill("from");
        QTemporaryDir home;
        auto environment = QProcessEnvironment::systemEnvironment();
        environment.insert(QStringLiteral("SAMSA_HOME"), home.path());
        const ClientConfig config{QString::fromLatin1(servers), {}, {}};
        const auto watch = RecordReader::open(config, QStringLiteral("to")).value();
        QString told;
        int kills = 0;
        for (bool done = false; !done;) {
            QProcess replay;
            replay.setProcessEnvironment(environment);
            replay.start(QStringLiteral(SAMSA_TEST_PROGRAM),
                         {QStringLiteral("replay"), QStringLiteral("-b"), QString::fromLatin1(servers),
                          QStringLiteral("-t"), QStringLiteral("from"), QStringLiteral("--to-topic"),
                          QStringLiteral("to"), QStringLiteral("--keep-partitions"), QStringLiteral("--rate"),
                          QStringLiteral("4000"), QStringLiteral("--until"), QStringLiteral("2 h ago"),
                          u"--details"_s});
            QVERIFY(replay.waitForStarted());
            if (kills < kKills) {
                // Each time while new messages arrive, so that something is on its way.
                const qint64 before = extent(*watch);
                QElapsedTimer since;
                since.start();
                while (extent(*watch) < before + 300 && replay.state() == QProcess::Running && since.elapsed() < 60'000)
                    replay.waitForFinished(1);
                if (replay.state() == QProcess::Running) {
                    replay.kill();
                    ++kills;
                }
            }
            QVERIFY(replay.waitForFinished(120'000));
            told = QString::fromUtf8(replay.readAllStandardError());
            if (replay.exitStatus() == QProcess::NormalExit)
                QVERIFY2(replay.exitCode() == 0, qPrintable(told));
            done = replay.exitStatus() == QProcess::NormalExit;
        }
        QCOMPARE(kills, kKills);
        QVERIFY2(told.contains(u"other consumers may get some twice"), qPrintable(told));
        const auto wanted = contentOf(config, QStringLiteral("from"));
        const auto got = contentOf(config, QStringLiteral("to"));
        QVERIFY(!wanted.isEmpty());
        qint64 twice = 0;
        for (auto it = wanted.cbegin(); it != wanted.cend(); ++it)
            QVERIFY2(got.value(it.key()) >= it.value(), "a message is missing");
        for (auto it = got.cbegin(); it != got.cend(); ++it) {
            QVERIFY2(wanted.contains(it.key()), "something arrived that was not sent");
            twice += it.value() - wanted.value(it.key());
        }
        auto said = QRegularExpression(QStringLiteral("up to ([\\d,]+) may have arrived twice")).match(told).captured(1);
        QVERIFY2(twice <= said.remove(QLatin1Char(',')).toLongLong(), qPrintable(QStringLiteral("%1 twice; %2").arg(twice).arg(told)));
        // Under a name of its own it is done once, whoever starts it how often.
        QVERIFY(filler.createTopic("once"));
        const auto counted = RecordReader::open(config, QStringLiteral("once")).value();
        qint64 arrived = 0;
        for (const int run : {1, 2}) {
            QProcess named;
            named.setProcessEnvironment(environment);
            named.start(QStringLiteral(SAMSA_TEST_PROGRAM),
                        {QStringLiteral("replay"), QStringLiteral("-b"), QString::fromLatin1(servers),
                         QStringLiteral("-t"), QStringLiteral("from"), QStringLiteral("--to-topic"),
                         QStringLiteral("once"), QStringLiteral("--id"), QStringLiteral("nightly.1")});
            QVERIFY(named.waitForFinished(120'000));
            const QByteArray output = named.readAllStandardError();
            QVERIFY2(named.exitStatus() == QProcess::NormalExit && named.exitCode() == 0, output.constData());
            if (run == 1)
                arrived = extent(*counted);
            else
                QVERIFY2(output.contains("nightly.1 is done"), output.constData());
            QVERIFY(arrived > 0);
            QCOMPARE(extent(*counted), arrived);
        }
        // On another computer, the same job under that name sends nothing, and another job is refused.
        const QTemporaryDir otherHome;
        const auto elsewhere = [&](const QStringList& more) {
            auto other = environment;
            other.insert(u"SAMSA_HOME"_qs, otherHome.path());
            return tests::run(QStringLiteral(SAMSA_TEST_PROGRAM),
                              u"replay -t from --to-topic once --id nightly.1 -b"_qs.split(u' ') +
                                  QStringList(QString::fromLatin1(servers)) + more,
                              {}, other);
        };
        const auto another = elsewhere({u"--where"_qs, u"offset == 1"_qs});
        const auto same = elsewhere({}); // The refusal has not taken the name.
        QVERIFY2(same.code == 0, same.err.constData());
        QVERIFY2(another.code != 0 && another.err.contains("choose a new name"), another.err.constData());
        QCOMPARE(extent(*counted), arrived);
        // All of it was sent: asked again, it is a new replay, and a plan alone sends nothing.
        const qint64 before = extent(*watch);
        QProcess plan;
        plan.setProcessEnvironment(environment);
        plan.start(QStringLiteral(SAMSA_TEST_PROGRAM), {QStringLiteral("replay"), QStringLiteral("-b"), QString::fromLatin1(servers), QStringLiteral("-t"), QStringLiteral("from"), QStringLiteral("--to-topic"),
                                                           QStringLiteral("nowhere"), QStringLiteral("--plan")});
        QVERIFY(plan.waitForFinished(60'000));
        QCOMPARE(plan.exitCode(), 3);
        QVERIFY(plan.readAllStandardError().contains("does not exist"));
        QCOMPARE(extent(*watch), before);
    }
};

SAMSA_TEST(ReplayCommandTest)
#include "replay_test.moc"
