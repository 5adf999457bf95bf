// A copy forwards stored batches and keeps their codec. librdkafka writes the source and reads both topics.
#include "embedded-broker/protocol/record_batch.h"
#include "models/client/partitioner.h"
#include "models/client/record_reader.h"
#include "models/wire/topic_scan.h"
#include "tests/support/command.h"
#include "tests/support/process_cluster.h"
#include "tests/support/test_registry.h"

#include <QRandomGenerator>
#include <QTest>
#include <librdkafka/rdkafka.h>

using namespace models;
using namespace std::chrono_literals;
using namespace Qt::StringLiterals;

class ForwardingTest : public QObject {
    Q_OBJECT
    static constexpr int kPartitionCount = 3, kBatchMessages = 500, kWaitMs = 60'000;
    using Producer = std::unique_ptr<rd_kafka_t, void (*)(rd_kafka_t*)>;
    using Messages = QMap<int, QByteArrayList>; ///< By partition, in their order.
    struct Batches final : wire::ScanSink {
        QSet<QString> codecs;
        QSet<QByteArray> full; ///< The stored records of the batches with kBatchMessages messages.
        std::mutex mutex;

        Result<void> take(int, const wire::ScanBatch& batch) override {
            const auto view = broker::protocol::RecordBatchView::parse(broker::asBytes(batch.wire)).value();
            const std::scoped_lock lock(mutex);
            if (batch.recordCount == kBatchMessages)
                full.insert(QByteArrayView(view.compressedRecords()).toByteArray());
            if (batch.records.size() > 1000) // librdkafka does not compress a batch that would not shrink.
                codecs.insert(QString::fromUtf8(broker::protocol::toString(view.codec())));
            return {};
        }
        void problem(const wire::ScanProblem&) override {}
    };

    QTemporaryDir m_home;
    tests::ProcessCluster m_cluster{3, 3, "log.cleaner.backoff.ms=100\n"};
    client::ClientConfig m_config;
    QString m_from, m_to;
    int m_topics = 0, m_numbers = 0;

    [[nodiscard]] QStringList argumentsOf(const QString& line) const {
        return line.split(u' ', Qt::SkipEmptyParts) << u"-b"_s << m_config.bootstrapServers << u"--yes"_s;
    }
    [[nodiscard]] tests::Outcome command(const QString& line, const QByteArray& input = {}) const {
        return tests::run(QStringLiteral(SAMSA_TEST_PROGRAM), argumentsOf(line), input);
    }
    [[nodiscard]] tests::Outcome replay(const QString& options = {}) const {
        return command(u"replay %1 --to-topic %2 %3"_s.arg(m_from, m_to, options));
    }
    [[nodiscard]] bool createTopics(const QString& ofSource = {}, const QString& ofTarget = {}) const {
        const QString create = u"topic create %1 --partitions 3 --replicas 3 %2"_s;
        return command(create.arg(m_from, ofSource)).code == 0 && command(create.arg(m_to, ofTarget)).code == 0;
    }

    /// Its batches are full, or end with a flush.
    [[nodiscard]] Producer producer(const QString& codec, bool isTransactional = false) const {
        QMap<QString, QString> settings{{u"bootstrap.servers"_s, m_config.bootstrapServers},
                                        {u"compression.type"_s, codec},
                                        {u"enable.idempotence"_s, u"true"_s},
                                        {u"linger.ms"_s, u"30000"_s},
                                        {u"batch.num.messages"_s, QString::number(kBatchMessages)},
                                        {u"message.max.bytes"_s, u"10000000"_s},
                                        {u"queue.buffering.max.messages"_s, u"1000000"_s}};
        if (isTransactional)
            settings.insert(u"transactional.id"_s, m_from);
        auto* conf = rd_kafka_conf_new();
        for (const auto& [name, value] : settings.asKeyValueRange())
            rd_kafka_conf_set(conf, qPrintable(name), qPrintable(value), nullptr, 0);
        return {rd_kafka_new(RD_KAFKA_PRODUCER, conf, nullptr, 0), rd_kafka_destroy};
    }
    static int usualPartitionOf(const QByteArray& key) {
        return client::partitionOfKey(client::Partitioner::Murmur2, key, kPartitionCount);
    }
    /// A null `value` is a tombstone.
    void put(const Producer& to, QByteArray key, QByteArray value, int partition = -1) const {
        QCOMPARE(rd_kafka_producev(to.get(), RD_KAFKA_V_TOPIC(m_from.toUtf8().constData()),
                                   RD_KAFKA_V_PARTITION(partition < 0 ? usualPartitionOf(key) : partition),
                                   RD_KAFKA_V_MSGFLAGS(RD_KAFKA_MSG_F_COPY),
                                   RD_KAFKA_V_KEY(key.data(), static_cast<std::size_t>(key.size())),
                                   RD_KAFKA_V_VALUE((value.isNull() ? nullptr : value.data()),
                                                    static_cast<std::size_t>(value.size())),
                                   RD_KAFKA_V_HEADER("trace", "1", 1), RD_KAFKA_V_END),
                 RD_KAFKA_RESP_ERR_NO_ERROR);
    }
    static QByteArray order(int number, qsizetype bytes = 400) {
        const QJsonObject json{{u"id"_s, number}, {u"note"_s, QString(bytes, u'x')}};
        return QJsonDocument(json).toJson(QJsonDocument::Compact);
    }
    void putOrders(const Producer& to, int count) {
        for (const int end = m_numbers + count; m_numbers < end; ++m_numbers)
            put(to, "order-" + QByteArray::number(m_numbers), order(m_numbers));
    }
    static bool flush(const Producer& to) { return rd_kafka_flush(to.get(), kWaitMs) == RD_KAFKA_RESP_ERR_NO_ERROR; }

    /// Reads what is committed, and checks each CRC.
    [[nodiscard]] Messages messagesOf(const QString& topic) const {
        const auto reader = client::RecordReader::open(m_config, topic, true, true).value();
        reader->assign({{0, 0}, {1, 0}, {2, 0}}).value();
        Messages messages;
        QSet<int> ended;
        for (const QDeadlineTimer deadline(kWaitMs); ended.size() < kPartitionCount && !deadline.hasExpired();) {
            const auto batch = reader->poll(1000, 4 << 20, 100ms).value();
            for (const auto& record : batch.records) {
                QByteArrayList parts{*record.key, record.value.value_or("null"),
                                     QByteArray::number(record.timestampMs)};
                for (const auto& header : record.headers)
                    parts << header.name << header.value.value_or("null");
                messages[record.partition].append(parts.join(' '));
            }
            ended += QSet(batch.endReached.begin(), batch.endReached.end());
        }
        return messages;
    }
    static qsizetype countOf(const Messages& messages) {
        return messages.value(0).size() + messages.value(1).size() + messages.value(2).size();
    }
    [[nodiscard]] std::unique_ptr<Batches> batchesOf(const QString& topic) const {
        const auto scan = wire::TopicScan::open(m_config).value();
        const auto spans = scan->spans(topic, {.fromMs = {}, .partitions = {}, .readCommitted = true}).value();
        QList<wire::ScanRange> ranges;
        for (const auto& [partition, span] : spans.asKeyValueRange())
            ranges.append({partition, span.begin, span.end});
        auto batches = std::make_unique<Batches>();
        scan->run(topic, ranges, {.readCommitted = true}, *batches).value();
        return batches;
    }

private slots:
    void initTestCase() {
        qputenv("SAMSA_HOME", m_home.path().toLocal8Bit());
        QVERIFY(m_cluster.start());
        m_config.bootstrapServers = QString::fromStdString(m_cluster.bootstrap());
    }
    void init() {
        m_from = u"from-%1"_s.arg(++m_topics);
        m_to = u"to-%1"_s.arg(m_topics);
    }

    void committedBatchesArriveAsTheyAreStored_data() {
        QTest::addColumn<QString>("codec");
        for (const char* codec : {"none", "gzip", "snappy", "lz4", "zstd"})
            QTest::newRow(codec) << QString::fromUtf8(codec);
    }
    void committedBatchesArriveAsTheyAreStored() {
        QFETCH(QString, codec);
        QVERIFY(createTopics());
        const auto to = producer(codec, true);
        QVERIFY(rd_kafka_init_transactions(to.get(), kWaitMs) == nullptr);
        for (const bool commits : {true, false, true}) {
            QVERIFY(rd_kafka_begin_transaction(to.get()) == nullptr);
            putOrders(to, 3300); // Each partition gets two full batches and a small one.
            QVERIFY(flush(to));
            QVERIFY((commits ? rd_kafka_commit_transaction : rd_kafka_abort_transaction)(to.get(), kWaitMs) == nullptr);
        }
        const auto sent = replay();
        QVERIFY2(sent.code == 0 && sent.err.contains("6,600 messages") && !sent.err.contains("interrupted"), sent.err);
        QTRY_COMPARE_WITH_TIMEOUT(countOf(messagesOf(m_to)), 6600, kWaitMs);
        QVERIFY(messagesOf(m_to) == messagesOf(m_from));
        const auto source = batchesOf(m_from), target = batchesOf(m_to);
        QCOMPARE(source->full.size(), 12);
        QVERIFY(target->full == source->full);
        QCOMPARE(target->codecs, QSet{codec});
    }

    void aRangeThatCutsBatchesIsKept() {
        QVERIFY(createTopics());
        const auto to = producer(u"zstd"_s);
        putOrders(to, 6600);
        QVERIFY(flush(to));
        const auto sent = replay(u"--offsets 1:100-1899"_s);
        QVERIFY2(sent.code == 0, sent.err);
        QTRY_VERIFY_WITH_TIMEOUT(messagesOf(m_to) == (Messages{{1, messagesOf(m_from)[1].mid(100, 1800)}}), kWaitMs);
        QCOMPARE(batchesOf(m_to)->full.size(), 2);
    }

    /// The plan samples only both ends of a partition.
    void aKeyInAnotherPartitionIsStillPlacedByKey() {
        QVERIFY(createTopics());
        const auto to = producer(u"lz4"_s);
        const int usual = usualPartitionOf("stray");
        putOrders(to, 15'000);
        put(to, "stray", "v", (usual + 1) % kPartitionCount);
        putOrders(to, 15'000);
        QVERIFY(flush(to));
        const auto sent = replay();
        QVERIFY2(sent.code == 0, sent.err);
        QTRY_COMPARE_WITH_TIMEOUT(countOf(messagesOf(m_to)), 30'001, kWaitMs);
        QVERIFY(messagesOf(m_to)[usual].join('\n').contains("stray v "));
        QCOMPARE(batchesOf(m_to)->full.size(), batchesOf(m_from)->full.size() - 1);
    }

    void batchesThatATopicWouldRefuseArePackedAgain_data() {
        QTest::addColumn<QString>("ofSource");
        QTest::addColumn<QString>("ofTarget");
        QTest::newRow("the broker's timestamps") << u"--set message.timestamp.type=LogAppendTime"_s << QString();
        QTest::newRow("a lower limit") << QString() << u"--set max.message.bytes=1000"_s;
        QTest::newRow("a limit after unpacking")
            << QString() << u"--set max.message.bytes=100000 --set compression.type=uncompressed"_s;
    }
    void batchesThatATopicWouldRefuseArePackedAgain() {
        QFETCH(QString, ofSource);
        QFETCH(QString, ofTarget);
        QVERIFY(createTopics(ofSource, ofTarget));
        const auto to = producer(u"lz4"_s);
        for (int i = 0; i < kBatchMessages; ++i)
            put(to, "key", order(i));
        QVERIFY(flush(to));
        const auto sent = replay();
        QVERIFY2(sent.code == 0 && !sent.err.contains("interrupted"), sent.err);
        QTRY_VERIFY_WITH_TIMEOUT(messagesOf(m_to) == messagesOf(m_from), kWaitMs);
    }

    void whatCompactionHasLeftArrives() {
        const QString compact = u"--set cleanup.policy=compact"_s;
        QVERIFY(createTopics(compact + u" --set segment.ms=100 --set min.cleanable.dirty.ratio=0"_s, compact));
        const auto to = producer(u"zstd"_s);
        const QByteArray deleted = "order-" + QByteArray::number(m_numbers + 1);
        putOrders(to, 6600);
        put(to, deleted, {});
        QVERIFY(flush(to));
        const int partition = usualPartitionOf(deleted);
        const auto isCompacted = [&] {
            put(to, "roll", "v", partition); // The cleaner leaves the active segment alone.
            return flush(to) && !messagesOf(m_from)[partition].join('\n').contains(deleted + " {");
        };
        QTRY_VERIFY_WITH_TIMEOUT(isCompacted(), kWaitMs);
        const auto ordersOf = [&](const QString& topic) {
            auto messages = messagesOf(topic);
            messages[partition].removeIf([](const QByteArray& each) { return each.startsWith("roll "); });
            return messages;
        };
        const auto sent = replay(u"--keep-partitions"_s);
        QVERIFY2(sent.code == 0 && !sent.err.contains("interrupted"), sent.err);
        QTRY_COMPARE_WITH_TIMEOUT(countOf(ordersOf(m_to)), 6600, kWaitMs);
        QVERIFY(ordersOf(m_to) == ordersOf(m_from));
        QVERIFY(batchesOf(m_to)->full.size() >= 8);
    }

    void aChangedCopyKeepsItsCodecUnlessAnotherIsChosen_data() {
        QTest::addColumn<QString>("options");
        QTest::addColumn<QString>("codec");
        QTest::newRow("edited") << u"--set value.id=1"_s << u"zstd"_s;
        QTest::newRow("placed anew") << u"--partitioner crc32 --allow wrong-partition"_s << u"zstd"_s;
        QTest::newRow("another") << u"--compression gzip"_s << u"gzip"_s;
        QTest::newRow("none") << u"--compression none"_s << u"none"_s;
    }
    void aChangedCopyKeepsItsCodecUnlessAnotherIsChosen() {
        QFETCH(QString, options);
        QFETCH(QString, codec);
        QVERIFY(createTopics());
        const auto to = producer(u"zstd"_s);
        putOrders(to, 3300);
        QVERIFY(flush(to));
        const auto sent = replay(options);
        QVERIFY2(sent.code == 0, sent.err);
        QTRY_COMPARE_WITH_TIMEOUT(countOf(messagesOf(m_to)), 3300, kWaitMs);
        QCOMPARE(batchesOf(m_to)->codecs, QSet{codec});
    }

    void theLimitAppliesAfterCompression() {
        QVERIFY(createTopics());
        const QByteArray large = order(1, 1'900'000);
        const auto to = producer(u"zstd"_s);
        put(to, "large", large);
        QVERIFY(flush(to));
        const auto plain = replay(u"--compression none"_s);
        QVERIFY2(plain.code != 0 && plain.err.contains("max.message.bytes"), plain.err);
        const QString settings = m_home.filePath(u"gzip.properties"_s);
        QFile file(settings);
        QVERIFY(file.open(QIODevice::WriteOnly) && file.write("compression.type=gzip\n") > 0 && file.flush());
        for (const auto& sent : {replay(), replay(u"--set value.id=2 --allow duplicates"_s),
                                 command(u"produce %1 -K : -z zstd"_s.arg(m_to), "a:" + large),
                                 command(u"produce %1 -K : -F %2"_s.arg(m_to, settings), "b:" + large),
                                 command(u"topic send %1 --key c --value-file - -F %2"_s.arg(m_to, settings), large)})
            QVERIFY2(sent.code == 0, sent.err.right(1000));
        QTRY_COMPARE_WITH_TIMEOUT(countOf(messagesOf(m_to)), 5, kWaitMs);

        QList<quint32> noise(500'000);
        QRandomGenerator(1).fillRange(noise.data(), noise.size());
        const QByteArray dense = QByteArrayView(std::as_bytes(std::span(noise))).toByteArray().toBase64();
        for (const auto* door : {u"produce", u"topic send --value-file -"}) {
            const auto refused = command(u"%1 %2 --compression zstd"_s.arg(QStringView(door), m_to), dense);
            QVERIFY2(refused.code != 0 && refused.err.contains("(max.message.bytes)"), refused.err);
        }
    }

    void aDeadLetterGoesBackCompressed_data() {
        QTest::addColumn<bool>("hasOriginal");
        QTest::newRow("the letter") << false;
        QTest::newRow("the original of an empty letter") << true;
    }
    void aDeadLetterGoesBackCompressed() {
        QFETCH(bool, hasOriginal);
        QVERIFY(createTopics());
        const QByteArray large = order(1, 1'900'000);
        QJsonObject letter, headers{{u"__connect.errors.topic"_s, m_from}};
        if (hasOriginal) {
            const auto to = producer(u"zstd"_s);
            put(to, "large", large, 0);
            QVERIFY(flush(to));
            headers.insert(u"__connect.errors.partition"_s, u"0"_s);
            headers.insert(u"__connect.errors.offset"_s, u"0"_s);
        }
        letter.insert(u"key"_s, hasOriginal ? QJsonValue() : u"large"_s);
        letter.insert(u"value"_s, hasOriginal ? QJsonValue() : QString::fromUtf8(large));
        letter.insert(u"headers"_s, headers);
        const auto imported =
            command(u"import - -t %1 --compression %2"_s.arg(m_to, hasOriginal ? u"none"_s : u"zstd"_s),
                    QJsonDocument(letter).toJson(QJsonDocument::Compact));
        QVERIFY2(imported.code == 0, imported.err.right(1000));
        const auto sent = command(u"replay %1 --to-original"_s.arg(m_to));
        QVERIFY2(sent.code == 0, sent.err.right(1000));
        QTRY_COMPARE_WITH_TIMEOUT(countOf(messagesOf(m_from)), hasOriginal ? 2 : 1, kWaitMs);
        QCOMPARE(batchesOf(m_from)->codecs, QSet{u"zstd"_s});
    }

    /// It comes last, because the broker stays down.
    void aKilledBrokerDoublesAndReordersNothing() {
        QVERIFY(createTopics());
        const auto to = producer(u"none"_s);
        putOrders(to, 150'000);
        QVERIFY(flush(to));
        const auto watch = client::RecordReader::open(m_config, m_to).value();
        const int leader = watch->topicState(10s).value().partitions.first().leader;
        QProcess run;
        run.start(QStringLiteral(SAMSA_TEST_PROGRAM), argumentsOf(u"replay %1 --to-topic %2"_s.arg(m_from, m_to)));
        const auto hasBegun = [&] { return watch->extent(0, 5s).value_or(std::pair<qint64, qint64>()).second > 0; };
        for (const QDeadlineTimer deadline(kWaitMs); !hasBegun();)
            QVERIFY(!deadline.hasExpired());
        m_cluster.killNode(leader);
        QVERIFY(run.waitForFinished(2 * kWaitMs));
        QVERIFY2(run.exitCode() == 0, run.readAllStandardError());
        QTRY_COMPARE_WITH_TIMEOUT(countOf(messagesOf(m_to)), 150'000, kWaitMs);
        QVERIFY(messagesOf(m_to) == messagesOf(m_from));
    }
};

SAMSA_TEST(ForwardingTest)
#include "forwarding_test.moc"
