#include "tests/models/mirrors/mirror_writer.h"

#include <QDateTime>
#include <QtEndian>
#include <librdkafka/rdkafka.h>

namespace tests {
namespace {

template <class T>
QByteArray bigEndian(T number) {
    QByteArray bytes(sizeof(T), '\0');
    qToBigEndian(number, bytes.data());
    return bytes;
}

QByteArray withLength(const QString& text) {
    return bigEndian(static_cast<qint16>(text.toUtf8().size())) + text.toUtf8();
}

} // namespace

MirrorWriter::MirrorWriter(const models::client::ClientConfig& config) {
    auto settings = config.properties;
    settings.insert(config.secrets);
    settings.insert(QStringLiteral("bootstrap.servers"), config.bootstrapServers);
    settings.insert(QStringLiteral("linger.ms"), QStringLiteral("0"));
    auto* conf = rd_kafka_conf_new();
    for (const auto& [name, value] : settings.asKeyValueRange()) // It refuses those of the schema registry.
        rd_kafka_conf_set(conf, qUtf8Printable(name), qUtf8Printable(value), nullptr, 0);
    rd_kafka_conf_set_dr_msg_cb(conf, [](rd_kafka_t*, const rd_kafka_message_t* message, void*) {
        if (message->err != RD_KAFKA_RESP_ERR_NO_ERROR)
            qFatal("a message was not stored: %s", rd_kafka_err2str(message->err));
    });
    m_producer = rd_kafka_new(RD_KAFKA_PRODUCER, conf, nullptr, 0);
}

MirrorWriter::~MirrorWriter() {
    rd_kafka_destroy(m_producer);
}

void MirrorWriter::record(const QString& topic, const QByteArray& key, const QByteArray& value, qint64 fromNowMs,
                          int partition, int count) {
    recordAt(topic, key, value, QDateTime::currentMSecsSinceEpoch() + fromNowMs, partition, count);
}

void MirrorWriter::recordAt(const QString& topic, const QByteArray& key, const QByteArray& value, qint64 timestampMs,
                            int partition, int count) {
    const QByteArray name = topic.toUtf8();
    QByteArray payload = value;
    for (int i = 0; i < count; ++i)
        rd_kafka_producev(m_producer, RD_KAFKA_V_TOPIC(name.constData()), RD_KAFKA_V_PARTITION(partition),
                          RD_KAFKA_V_KEY(key.constData(), static_cast<std::size_t>(key.size())),
                          RD_KAFKA_V_VALUE(payload.data(), static_cast<std::size_t>(payload.size())),
                          RD_KAFKA_V_TIMESTAMP(timestampMs), RD_KAFKA_V_MSGFLAGS(RD_KAFKA_MSG_F_COPY), RD_KAFKA_V_END);
    if (rd_kafka_flush(m_producer, 60'000) != RD_KAFKA_RESP_ERR_NO_ERROR)
        qFatal("%s did not take the messages", name.constData());
}

void MirrorWriter::messages(const QString& topic, int partition, int count, qint64 fromNowMs) {
    record(topic, "key", "value", fromNowMs, partition, count);
}

void MirrorWriter::heartbeat(const QString& topic, const QString& source, const QString& target, qint64 fromNowMs) {
    record(topic, withLength(source) + withLength(target),
           bigEndian<qint16>(0) + bigEndian<qint64>(QDateTime::currentMSecsSinceEpoch() + fromNowMs), fromNowMs);
}

void MirrorWriter::checkpoint(const QString& topic, const QString& group, const QString& copy, int partition,
                              qint64 upstream, qint64 downstream) {
    record(topic, withLength(group) + withLength(copy) + bigEndian<qint32>(partition),
           bigEndian<qint16>(0) + bigEndian(upstream) + bigEndian(downstream) + withLength({}));
}

void MirrorWriter::offsetSync(const QString& topic, const QString& original, int partition, qint64 upstream,
                              qint64 downstream) {
    record(topic, withLength(original) + bigEndian<qint32>(partition), bigEndian(upstream) + bigEndian(downstream));
}

} // namespace tests
