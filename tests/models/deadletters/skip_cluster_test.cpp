// Reads the message that a group is stuck on from a real broker, and skips it. SAMSA_TEST_SERVERS names another, empty
// cluster to do it on.
#include "models/changes/cluster_reads.h"
#include "models/deadletters/dead_letter.h"
#include "models/deadletters/skip_message.h"
#include "models/groups/reset_offsets.h"
#include "models/masking/saved_masks.h"
#include "models/messages/lag_evidence.h"
#include "models/messages/partition_sample.h"
#include "models/topics/create_topic.h"
#include "tests/support/operation_rig.h"
#include "tests/support/process_cluster.h"
#include "tests/support/test_registry.h"

#include <QProcess>
#include <QTest>
#include <librdkafka/rdkafka.h>

using namespace models;
using namespace Qt::StringLiterals;
using deadletters::SkipMessage;

#define VERIFY_OK(expression)                                                                                          \
    if (const auto result = (expression); !result)                                                                     \
    QFAIL(qPrintable(result.error().toString()))

class SkipClusterTest : public QObject {
    Q_OBJECT
    static constexpr qint64 kBroken = 10;
    static constexpr auto kBrokenValue = R"({"total":"12,90","mail":"ann@example.org"})";
    const client::TopicPartition m_orders{u"orders"_s, 0};
    std::unique_ptr<tests::ProcessCluster> m_cluster;
    client::ClientConfig m_config;
    std::unique_ptr<tests::OperationRig> m_rig;
    masking::Masks m_masks;

    void produce(const std::string& topic, const std::string& lines, const std::vector<std::string>& options = {}) {
        std::vector<std::string> command{"kcat", "-P",  "-b", m_config.bootstrapServers.toStdString(),
                                         "-t",   topic, "-K|"};
        command.insert(command.end(), options.begin(), options.end());
        const auto output = tests::ProcessCluster::run(command, lines);
        QVERIFY2(output.exitCode == 0, output.err.c_str());
    }
    void produceAborted(const char* topic) const {
        constexpr int kTimeoutMs = 60'000;
        auto* settings = rd_kafka_conf_new();
        rd_kafka_conf_set(settings, "bootstrap.servers", qPrintable(m_config.bootstrapServers), nullptr, 0);
        rd_kafka_conf_set(settings, "transactional.id", "aborting", nullptr, 0);
        const std::unique_ptr<rd_kafka_t, void (*)(rd_kafka_t*)> producer(
            rd_kafka_new(RD_KAFKA_PRODUCER, settings, nullptr, 0), rd_kafka_destroy);
        const std::unique_ptr<rd_kafka_topic_t, void (*)(rd_kafka_topic_t*)> target(
            rd_kafka_topic_new(producer.get(), topic, nullptr), rd_kafka_topic_destroy);
        QVERIFY(rd_kafka_init_transactions(producer.get(), kTimeoutMs) == nullptr);
        QVERIFY(rd_kafka_begin_transaction(producer.get()) == nullptr);
        QCOMPARE(rd_kafka_produce(target.get(), 0, 0, nullptr, 0, "a", 1, nullptr), 0);
        QVERIFY(rd_kafka_flush(producer.get(), kTimeoutMs) == RD_KAFKA_RESP_ERR_NO_ERROR);
        QVERIFY(rd_kafka_abort_transaction(producer.get(), kTimeoutMs) == nullptr);
    }
    qint64 committedEnd(const QString& topic) const {
        return messages::PartitionSample::open(m_config, topic, 0).value().end();
    }
    void moveTo(const QString& group, const QString& topic, qint64 offset) {
        // The first attempts fail while the broker creates the topic for offsets.
        bool isDone = false;
        const groups::ResetOffsets reset{group, groups::ResetOffsets::To::Offset, offset, topic};
        QVERIFY(QTest::qWaitFor([&] { return isDone = isDone || m_rig->run(reset).has_value(); }, 30'000));
    }
    qint64 committed(const QString& group) {
        auto context = m_rig->context();
        return changes::groupOffsets(context, group, false).value().value(0).offset;
    }
    QList<client::Record> messagesOf(const QString& topic) {
        return messages::PartitionSample::open(m_config, topic, 0).value().from(0, 100).value();
    }
    QString refusalOf(const SkipMessage& skip) {
        const auto plan = m_rig->plan(skip);
        return plan ? QString() : plan.error().why;
    }

private slots:
    void initTestCase() {
        m_config.bootstrapServers = qEnvironmentVariable("SAMSA_TEST_SERVERS");
        if (m_config.bootstrapServers.isEmpty()) {
            m_cluster = std::make_unique<tests::ProcessCluster>(
                1, 1, "offsets.topic.num.partitions=1\ntransaction.state.log.num.partitions=1\n");
            QVERIFY(m_cluster->start());
            m_config.bootstrapServers = QString::fromStdString(m_cluster->bootstrap());
        }
        m_rig = std::make_unique<tests::OperationRig>(m_config);
        m_rig->registry.addChange<groups::ResetOffsets>();
        m_rig->provide(std::make_shared<masking::MaskSource>(masking::MaskSource{[this](bool) { return m_masks; }}));
        for (const auto& name : {u"orders"_s, u"ledger"_s, u"payments"_s})
            VERIFY_OK(m_rig->run(topics::CreateTopic{{name, 1, 1, {{u"max.message.bytes"_s, u"3000000"_s}}}}));
        std::string lines;
        for (int i = 0; i < 20; ++i)
            lines += (i % 4 == 3 ? "C-" + std::to_string(i) : "C-big") + '|' +
                     (i == kBroken ? kBrokenValue : R"({"total":5,"mail":"bob@example.org"})") + '\n';
        produce("orders", lines, {"-H", "source=web"});
    }
    void init() { m_masks = {}; }

    void showsTheMessageAndTheKeys() {
        const auto stuck = messages::readStuckMessage({m_config, u"orders"_s, {}}, 0, kBroken).value();
        QCOMPARE(stuck.record.value, kBrokenValue);
        QCOMPARE(stuck.difference.summary, u"Here total is text. In the 10 messages before it, total is a number."_s);
        QCOMPARE(messages::readStuckMessage({m_config, u"orders"_s, {}}, 0, 7).value().difference.laterOffset, kBroken);
        QVERIFY(messages::readStuckMessage({m_config, u"orders"_s, {}}, 0, 20).error().code == ErrorCode::NotFound);
        const auto hot = messages::readHotKeys({m_config, u"orders"_s, {}}, 0).value();
        QCOMPARE(hot.keys.size(), 1);
        QCOMPARE(hot.keys.first().key, u"C-big"_s);
        QCOMPARE(hot.keys.first().count, 15);
    }

    void evidenceIsMasked() {
        const masking::Masks masks{{{u"orders"_s, u"value.mail"_s}, {u"orders"_s, u"key"_s}}, QByteArray(32, 'k')};
        const auto stuck = messages::readStuckMessage({m_config, u"orders"_s, masks}, 0, kBroken).value();
        QVERIFY(!stuck.record.value->contains("ann@") && stuck.record.key != "C-big");
        QVERIFY(stuck.difference.summary.startsWith(u"Here total is text."));
        const auto hot = messages::readHotKeys({m_config, u"orders"_s, masks}, 0).value();
        QVERIFY2(!hot.summary.contains(u"C-big") && hot.summary.contains(u"(masked)"), qPrintable(hot.summary));
        QCOMPARE(hot.keys.value(0).count, 15);
    }

    void skipsOneMessageAndCopiesItOnce() {
        moveTo(u"billing"_s, u"orders"_s, kBroken);
        const SkipMessage skip{u"billing"_s, m_orders, kBroken, u"orders.DLT"_s};
        VERIFY_OK(m_rig->run(skip));
        QCOMPARE(committed(u"billing"_s), kBroken + 1);
        const auto letters = messagesOf(u"orders.DLT"_s);
        QCOMPARE(letters.size(), 1);
        QCOMPARE(letters.first().value, kBrokenValue);
        const auto letter = deadletters::deadLetterOf(letters.first().headers).value();
        QCOMPARE(std::tie(letter.topic, letter.partition, letter.offset, letter.group),
                 std::tie(m_orders.topic, m_orders.partition, kBroken, skip.group));
        auto sentBack = letters.first().headers;
        sentBack.removeIf([](const auto& header) { return deadletters::isFailureHeader(header.name); });
        QCOMPARE(sentBack, messagesOf(u"orders"_s).at(kBroken).headers);

        QVERIFY(refusalOf(skip).contains(u"already passed"));
        VERIFY_OK(m_rig->undo());
        QCOMPARE(committed(u"billing"_s), kBroken);
        const auto again = m_rig->plan(skip).value();
        QVERIFY(again.consequences.join(u' ').contains(u"not copied again"));
        VERIFY_OK(m_rig->apply(again));
        QCOMPARE(committed(u"billing"_s), kBroken + 1);
        QCOMPARE(messagesOf(u"orders.DLT"_s).size(), 1);
    }

    void theOffsetStaysIfTheCopyFails() {
        moveTo(u"audit"_s, u"orders"_s, kBroken);
        VERIFY_OK(m_rig->run(topics::CreateTopic{{u"tiny.DLT"_s, 1, 1, {{u"max.message.bytes"_s, u"100"_s}}}}));
        QVERIFY(refusalOf({u"audit"_s, m_orders, kBroken, u"tiny.DLT"_s}).contains(u"max.message.bytes"));
        // With compression, a plan can check only the content. That fits exactly, so the broker refuses its batch.
        auto letter = messagesOf(u"orders"_s).at(kBroken);
        letter.headers = deadletters::headersOfSkipped(letter, u"orders"_s, u"audit"_s);
        const QString limit = QString::number(letter.sizeBytes());
        VERIFY_OK(m_rig->run(topics::CreateTopic{{u"tight.DLT"_s, 1, 1, {{u"max.message.bytes"_s, limit}}}}));
        auto compressing = m_config;
        compressing.properties.insert(u"compression.type"_s, u"lz4"_s);
        tests::OperationRig rig(compressing);
        rig.provide(std::make_shared<masking::MaskSource>(masking::MaskSource{[](bool) { return masking::Masks(); }}));
        const auto outcome = rig.run(SkipMessage{u"audit"_s, m_orders, kBroken, u"tight.DLT"_s});
        QVERIFY(!outcome && outcome.error().why.contains(u"the offset was not moved"));
        QCOMPARE(committed(u"audit"_s), kBroken);
    }

    void passesAMarkerAndCopiesALargeMessage() {
        produce("ledger", "a|1\n", {"-X", "transactional.id=ledger"});
        QTRY_COMPARE_WITH_TIMEOUT(committedEnd(u"ledger"_s), 2, 30'000);
        produce("ledger", "b|" + std::string(1'500'000, 'x') + '\n', {"-X", "message.max.bytes=3000000"});
        moveTo(u"books"_s, u"ledger"_s, 1);
        QVERIFY(refusalOf({u"books"_s, {u"ledger"_s, 0}, 1}).contains(u"next message is at offset 2"));
        VERIFY_OK(m_rig->run(SkipMessage{u"books"_s, {u"ledger"_s, 0}, 2, u"ledger.DLT"_s}));
        QCOMPARE(committed(u"books"_s), messagesOf(u"ledger"_s).last().offset + 1);
        QCOMPARE(messagesOf(u"ledger.DLT"_s).value(0).key, "b");
    }

    void skipsAnAbortedMessageAndNotTheNextOne() {
        produceAborted("payments");
        QTRY_COMPARE_WITH_TIMEOUT(committedEnd(u"payments"_s), 2, 30'000);
        produce("payments", "b|good\n");
        moveTo(u"bank"_s, u"payments"_s, 0);
        const client::TopicPartition payments{u"payments"_s, 0};
        const auto pastBoth = m_rig->plan(SkipMessage{u"bank"_s, payments, 2}).value();
        QVERIFY(pastBoth.warnings.join(u' ').contains(u"may be stuck on offset 0 instead"));
        QVERIFY(refusalOf({u"bank"_s, payments, 1}).contains(u"is at offset 0, or at offset 2"));
        QVERIFY(refusalOf({u"bank"_s, payments, 0, u"payments.DLT"_s}).contains(u"would count as committed"));
        VERIFY_OK(m_rig->run(SkipMessage{u"bank"_s, payments, 0}));
        QCOMPARE(committed(u"bank"_s), 1);
    }

    void aSecondCopyKeepsTheMasksOfTheFirstTopic() {
        m_masks.rules = {{u"orders"_s, u"value.mail"_s}};
        moveTo(u"packing"_s, u"orders"_s, kBroken);
        VERIFY_OK(m_rig->run(SkipMessage{u"packing"_s, m_orders, kBroken, u"parked"_s}));
        moveTo(u"packing"_s, u"parked"_s, 0);
        const client::TopicPartition parked{u"parked"_s, 0};
        QVERIFY(refusalOf({u"packing"_s, parked, 0, u"parked.DLT"_s}).contains(u"masking rules of orders"));
        QCOMPARE(refusalOf({u"packing"_s, parked, 0, u"orders.DLT"_s}), QString());
    }

    void refusesWhatWouldDoHarm() {
        moveTo(u"shipping"_s, u"orders"_s, kBroken);
        QVERIFY(
            refusalOf({u"shipping"_s, m_orders, kBroken + 2}).contains(u"next message in orders-0 is at offset 10"));
        QVERIFY(refusalOf({u"nobody"_s, m_orders, 0}).contains(u"no such group"));
        QVERIFY(refusalOf({u"shipping"_s, m_orders, kBroken, u"orders"_s}).contains(u"stuck on the copy"));
        m_masks.rules = {{u"orders"_s, u"value.mail"_s}};
        QCOMPARE(refusalOf({u"shipping"_s, m_orders, kBroken, u"elsewhere"_s}), QString());
        m_masks.rules.append({u"elsewhere"_s, u"value.mail"_s, masking::Method::Show});
        QVERIFY(refusalOf({u"shipping"_s, m_orders, kBroken, u"elsewhere"_s}).contains(u"masking rules"));
        QCOMPARE(refusalOf({u"shipping"_s, m_orders, kBroken, u"orders.DLT"_s}), QString());

        QProcess consumer;
        consumer.start(u"kcat"_s, u"-q -b %1 -X client.id=shipping-1 -X enable.auto.commit=false -G shipping orders"_s
                                      .arg(m_config.bootstrapServers)
                                      .split(u' '));
        QTRY_VERIFY_WITH_TIMEOUT(
            refusalOf({u"shipping"_s, m_orders, kBroken}).contains(u"Stop its consumers (shipping-1 on"), 30'000);
        consumer.kill();
        consumer.waitForFinished();
    }
};

SAMSA_TEST(SkipClusterTest)
#include "skip_cluster_test.moc"
