#pragma once
// Dead letters as Spring and Kafka Connect write them, on a real cluster.

#include "tests/support/rdkafka_topic.h"

#include <QByteArray>
#include <QList>
#include <QPair>
#include <QtEndian>

namespace tests {

class FailedMessages {
public:
    using Headers = QList<QPair<QByteArray, QByteArray>>;
    explicit FailedMessages(const QByteArray& servers) {
        char reason[256];
        auto* conf = rd_kafka_conf_new();
        rd_kafka_conf_set(conf, "bootstrap.servers", servers.constData(), reason, sizeof reason);
        m_handle = rd_kafka_new(RD_KAFKA_PRODUCER, conf, reason, sizeof reason);
    }
    ~FailedMessages() { rd_kafka_destroy(m_handle); }
    FailedMessages(const FailedMessages&) = delete;
    FailedMessages& operator=(const FailedMessages&) = delete;

    bool topic(const char* name, int partitions) { return createTopic(m_handle, name, partitions, {}); }
    bool send(const char* topic, const QByteArray& key, const QByteArray& value, const Headers& headers,
              int copies = 1) {
        for (; copies > 0; --copies)
            if (!enqueue(topic, key, value, headers))
                return false;
        return rd_kafka_flush(m_handle, 30'000) == RD_KAFKA_RESP_ERR_NO_ERROR;
    }
    bool enqueue(const char* topic, const QByteArray& key, const QByteArray& value, const Headers& headers) {
        auto* native = rd_kafka_headers_new(8);
        for (const auto& [name, bytes] : headers)
            rd_kafka_header_add(native, name.constData(), name.size(), bytes.constData(), bytes.size());
        return rd_kafka_producev(
                   m_handle, RD_KAFKA_V_TOPIC(topic), RD_KAFKA_V_MSGFLAGS(RD_KAFKA_MSG_F_COPY),
                   RD_KAFKA_V_KEY(key.constData(), static_cast<size_t>(key.size())),
                   RD_KAFKA_V_VALUE(const_cast<char*>(value.constData()), static_cast<size_t>(value.size())),
                   RD_KAFKA_V_HEADERS(native), RD_KAFKA_V_END) == RD_KAFKA_RESP_ERR_NO_ERROR;
    }

    template <class T>
    static QByteArray big(T number) {
        QByteArray bytes(sizeof(T), '\0');
        qToBigEndian(number, bytes.data());
        return bytes;
    }
    static Headers spring(const QByteArray& topic, int partition, qint64 offset, const QByteArray& exception) {
        return {{"trace", "t-1"},
                {"kafka_dlt-original-topic", topic},
                {"kafka_dlt-original-partition", big<qint32>(partition)},
                {"kafka_dlt-original-offset", big<qint64>(offset)},
                {"kafka_dlt-original-timestamp", big<qint64>(1'795'701'900'000)},
                {"kafka_dlt-original-consumer-group", "billing"},
                {"kafka_dlt-exception-fqcn", "org.springframework.kafka.listener.ListenerExecutionFailedException"},
                {"kafka_dlt-exception-cause-fqcn", exception},
                {"kafka_dlt-exception-message", "amount must not be negative"},
                {"kafka_dlt-exception-stacktrace",
                 exception + ": amount must not be negative\n\tat shop.Billing.charge(Billing.java:41)"}};
    }
    static Headers connect(const QByteArray& topic, int partition, qint64 offset) {
        return {{"__connect.errors.topic", topic},
                {"__connect.errors.partition", QByteArray::number(partition)},
                {"__connect.errors.offset", QByteArray::number(offset)},
                {"__connect.errors.connector.name", "orders-sink"},
                {"__connect.errors.exception.class.name", "org.apache.kafka.connect.errors.DataException"},
                {"__connect.errors.exception.message", "no schema"},
                {"__connect.errors.exception.stacktrace", "org.apache.kafka.connect.errors.DataException: no schema"}};
    }

private:
    rd_kafka_t* m_handle = nullptr;
};

} // namespace tests
