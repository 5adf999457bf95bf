#pragma once
// The operations on topics, with a real cluster.

#include "models/compaction/survey_estimator.h"
#include "tests/support/operation_rig.h"
#include "tests/support/process_cluster.h"

#include <QDateTime>
#include <QTest>
#include <librdkafka/rdkafka.h>

namespace models::topics {
void registerOperations(operations::Registry& registry);
}
namespace models::compaction {
void registerOperations(operations::Registry& registry);
}

namespace tests {

class TopicRig : public OperationRig {
public:
    explicit TopicRig(const ProcessCluster& brokers)
        : OperationRig({QString::fromStdString(brokers.bootstrap()), {}, {}}) {
        models::topics::registerOperations(registry);
        models::compaction::registerOperations(registry);
        models::compaction::provideEstimator(*backends, cluster.config);
    }

    [[nodiscard]] bool create(const QString& topic, const char* partitions = "1") const {
        return run(u"topic create", {{"name", topic}, {"partitions", partitions}, {"replicas", "1"}}).has_value();
    }

    /// Writes messages of 1 kB with ten different keys to partition 0.
    [[nodiscard]] bool write(const QString& topic, int count, qint64 ageMs = 0) const {
        char reason[256];
        auto* conf = rd_kafka_conf_new();
        rd_kafka_conf_set(conf, "bootstrap.servers", qPrintable(cluster.config.bootstrapServers), reason,
                          sizeof reason);
        auto* producer = rd_kafka_new(RD_KAFKA_PRODUCER, conf, reason, sizeof reason);
        const QByteArray name = topic.toUtf8();
        QByteArray value(1000, 'v');
        for (int i = 0; i < count; ++i) {
            QByteArray key = QByteArray::number(i % 10);
            rd_kafka_producev(producer, RD_KAFKA_V_TOPIC(name.constData()), RD_KAFKA_V_PARTITION(0),
                              RD_KAFKA_V_MSGFLAGS(RD_KAFKA_MSG_F_COPY),
                              RD_KAFKA_V_TIMESTAMP(QDateTime::currentMSecsSinceEpoch() - ageMs),
                              RD_KAFKA_V_KEY(key.data(), static_cast<size_t>(key.size())),
                              RD_KAFKA_V_VALUE(value.data(), static_cast<size_t>(value.size())), RD_KAFKA_V_END);
        }
        const bool written = rd_kafka_flush(producer, 60'000) == RD_KAFKA_RESP_ERR_NO_ERROR;
        rd_kafka_destroy(producer);
        return written;
    }

    /// The query's answer as programs get it.
    [[nodiscard]] QJsonObject json(QAnyStringView id, const Given& arguments) const {
        return models::operations::toJson(query(id, arguments).value());
    }
};

} // namespace tests

#define VERIFY_SAYS(sentences, text)                                                                                   \
    QVERIFY2(QStringList(sentences).join(u' ').contains(text), qPrintable(QStringList(sentences).join(u' ')))
