// Samsa's own producer against librdkafka's mock brokers, which refuse requests on demand.
#include "models/client/record_reader.h"
#include "models/wire/batch_producer.h"
#include "tests/support/permit.h"
#include "tests/support/test_registry.h"

#include <QTest>
#include <librdkafka/rdkafka.h>
#include <librdkafka/rdkafka_mock.h>

using namespace models;
using namespace std::chrono_literals;
using namespace Qt::StringLiterals;

class BatchProducerTest : public QObject {
    Q_OBJECT
    static constexpr std::int16_t kProduce = 0, kAddPartitions = 24, kEndTransaction = 26;
    std::unique_ptr<rd_kafka_t, void (*)(rd_kafka_t*)> m_host{nullptr, rd_kafka_destroy};
    std::unique_ptr<rd_kafka_mock_cluster_t, void (*)(rd_kafka_mock_cluster_t*)> m_cluster{
        nullptr, rd_kafka_mock_cluster_destroy};
    client::ClientConfig m_config;
    std::unique_ptr<wire::BatchProducer> m_producer;
    QByteArrayList m_sent;

    /// Every few messages fill a batch.
    void send(int count, const QString& topic = {}) {
        for (int i = 0; i < count; ++i) {
            const QByteArray value = QByteArray::number(m_sent.size()).rightJustified(300);
            QVERIFY(m_producer->send({.timestampMs = 1, .key = {}, .value = value, .headers = {}}, 0, {}, topic));
            if (topic.isEmpty())
                m_sent.append(value);
        }
    }
    [[nodiscard]] QByteArrayList stored() const {
        const auto reader = client::RecordReader::open(m_config, u"orders"_s, false, true).value();
        reader->assign({{0, 0}}).value();
        QByteArrayList values;
        for (const QDeadlineTimer deadline(60s); !deadline.hasExpired();) {
            const auto batch = reader->poll(1000, 1 << 20, 100ms).value();
            for (const auto& record : batch.records)
                values.append(*record.value);
            if (!batch.endReached.isEmpty())
                break;
        }
        return values;
    }

private slots:
    void init() {
        m_host.reset(rd_kafka_new(RD_KAFKA_PRODUCER, rd_kafka_conf_new(), nullptr, 0));
        m_cluster.reset(rd_kafka_mock_cluster_new(m_host.get(), 2));
        for (const char* topic : {"orders", "record"}) {
            rd_kafka_mock_topic_create(m_cluster.get(), topic, 1, 2);
            rd_kafka_mock_partition_set_leader(m_cluster.get(), topic, 0, 1);
        }
        m_config.bootstrapServers = QString::fromUtf8(rd_kafka_mock_cluster_bootstraps(m_cluster.get()));
        m_producer = wire::BatchProducer::open(
            tests::permit(), m_config,
            {.topic = u"orders"_s, .transactionalId = u"copy"_s, .batchBytesMax = 1200, .reportsPlaces = true});
        m_sent.clear();
        QVERIFY(m_producer->initTransactions(60s) && m_producer->begin());
    }
    void cleanup() {
        m_producer.reset();
        m_cluster.reset();
        m_host.reset();
    }

    void retriesKeepTheOrder() {
        send(30);
        QVERIFY(m_producer->flush(60s));
        rd_kafka_mock_push_request_errors(m_cluster.get(), kProduce, 4, RD_KAFKA_RESP_ERR_NO_ERROR,
                                          RD_KAFKA_RESP_ERR_NOT_ENOUGH_REPLICAS, RD_KAFKA_RESP_ERR_NO_ERROR,
                                          RD_KAFKA_RESP_ERR__TRANSPORT);
        send(30);
        QVERIFY(m_producer->flush(60s));
        rd_kafka_mock_partition_set_leader(m_cluster.get(), "orders", 0, 2);
        rd_kafka_mock_push_request_errors(m_cluster.get(), kEndTransaction, 1, RD_KAFKA_RESP_ERR_NOT_COORDINATOR);
        send(30);
        QVERIFY(m_producer->commit({}, {}, 60s));
        QCOMPARE(stored(), m_sent);
        QCOMPARE(m_producer->arrivals().first(), (client::Arrival{0, 89, 90}));
    }

    /// A broker takes any sequence number from a producer that it does not know yet.
    void theFirstBatchIsNotOvertaken() {
        rd_kafka_mock_push_request_errors(m_cluster.get(), kAddPartitions, 1,
                                          RD_KAFKA_RESP_ERR_CONCURRENT_TRANSACTIONS);
        rd_kafka_mock_push_request_errors(m_cluster.get(), kProduce, 1, RD_KAFKA_RESP_ERR_NOT_LEADER_FOR_PARTITION);
        send(30);
        QVERIFY(m_producer->commit({}, {}, 60s));
        QCOMPARE(stored(), m_sent);
    }

    void aRefusedBatchFailsTheCommit() {
        rd_kafka_mock_push_request_errors(m_cluster.get(), kProduce, 1, RD_KAFKA_RESP_ERR_INVALID_RECORD);
        send(1);
        const auto committed = m_producer->commit({}, {}, 60s);
        QVERIFY(!committed && committed.error().kafkaCode == RD_KAFKA_RESP_ERR_INVALID_RECORD);
    }

    void aFlushTellsEachPlaceAndLeavesTheTransactionOpen() {
        send(5);
        send(1, u"record"_s);
        send(1);
        QStringList places;
        const auto flushed = m_producer->flush(60s).value();
        for (const auto& each : flushed)
            places << each.place.topic + QString::number(each.offset);
        QCOMPARE(places.join(u' '), u"orders0 orders1 orders2 orders3 orders4 record0 orders5");
        send(1, u"record"_s);
        QVERIFY(m_producer->commit(u"copy"_s, {{{u"orders"_s, 0}, 6, -1, {}, {}}}, 60s));
        QCOMPARE(m_producer->arrivals().last(), (client::Arrival{0, 1, 2}));
    }
};

SAMSA_TEST(BatchProducerTest)
#include "batch_producer_test.moc"
