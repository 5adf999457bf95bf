#include "tests/app/operations/judge.h"

#include "tests/support/rdkafka_topic.h"

#include <QDeadlineTimer>
#include <QTest>
#include <memory>
#include <span>

namespace tests {
namespace {

using models::client::Record;
using Handle = std::shared_ptr<rd_kafka_t>;

constexpr int kJudgeWaitMs = 60'000;

Handle openClient(rd_kafka_type_t type, const QString& servers, const QMap<QByteArray, QByteArray>& settings) {
    auto* conf = rd_kafka_conf_new();
    rd_kafka_conf_set(conf, "bootstrap.servers", qPrintable(servers), nullptr, 0);
    rd_kafka_conf_set(conf, "log_level", "0", nullptr, 0);
    for (const auto& [name, value] : settings.asKeyValueRange())
        rd_kafka_conf_set(conf, name.constData(), value.constData(), nullptr, 0);
    return {rd_kafka_new(type, conf, nullptr, 0),
            [](rd_kafka_t* client) { rd_kafka_destroy_flags(client, RD_KAFKA_DESTROY_F_NO_CONSUMER_CLOSE); }};
}

bool succeeded(rd_kafka_error_t* error) {
    rd_kafka_error_destroy(error);
    return error == nullptr;
}

/// Returns 0 unless the topic exists and all its partitions have a leader.
int readyPartitions(rd_kafka_t* client, const QByteArray& topic) {
    const std::unique_ptr<rd_kafka_topic_t, decltype(&rd_kafka_topic_destroy)> handle(
        rd_kafka_topic_new(client, topic.constData(), nullptr), rd_kafka_topic_destroy);
    const rd_kafka_metadata_t* metadata = nullptr;
    if (rd_kafka_metadata(client, 0, handle.get(), &metadata, kJudgeWaitMs) != RD_KAFKA_RESP_ERR_NO_ERROR)
        return 0;
    int count = 0;
    for (const auto& each : std::span(metadata->topics, metadata->topic_cnt))
        if (topic == each.topic && std::ranges::all_of(std::span(each.partitions, each.partition_cnt),
                                                       [](const auto& partition) { return partition.leader >= 0; }))
            count = each.partition_cnt;
    rd_kafka_metadata_destroy(metadata);
    return count;
}

bool queue(rd_kafka_t* producer, const QByteArray& topic, Record record) {
    auto* headers = rd_kafka_headers_new(0);
    for (const auto& header : std::as_const(record.headers))
        rd_kafka_header_add(headers, header.name.constData(), -1, header.value->constData(), header.value->size());
    const auto size = [](const std::optional<QByteArray>& bytes) { return std::size_t(bytes ? bytes->size() : 0); };
    const char* key = record.key ? record.key->constData() : nullptr;
    char* value = record.value ? record.value->data() : nullptr;
    return rd_kafka_producev(producer, RD_KAFKA_V_TOPIC(topic.constData()), RD_KAFKA_V_PARTITION(record.partition),
                             RD_KAFKA_V_KEY(key, size(record.key)), RD_KAFKA_V_VALUE(value, size(record.value)),
                             RD_KAFKA_V_TIMESTAMP(std::max<qint64>(0, record.timestampMs)), RD_KAFKA_V_HEADERS(headers),
                             RD_KAFKA_V_MSGFLAGS(RD_KAFKA_MSG_F_COPY), RD_KAFKA_V_END) == RD_KAFKA_RESP_ERR_NO_ERROR;
}

Record recordOf(const rd_kafka_message_t& message) {
    const auto bytes = [](const void* data, std::size_t size) -> std::optional<QByteArray> {
        if (data == nullptr)
            return std::nullopt;
        return QByteArray(static_cast<const char*>(data), static_cast<qsizetype>(size));
    };
    Record record;
    record.partition = message.partition;
    record.offset = message.offset;
    record.key = bytes(message.key, message.key_len);
    record.value = bytes(message.payload, message.len);
    rd_kafka_headers_t* headers = nullptr;
    if (rd_kafka_message_headers(&message, &headers) != RD_KAFKA_RESP_ERR_NO_ERROR)
        return record;
    const char* name = nullptr;
    const void* value = nullptr;
    std::size_t size = 0;
    for (std::size_t i = 0; rd_kafka_header_get_all(headers, i, &name, &value, &size) == RD_KAFKA_RESP_ERR_NO_ERROR;
         ++i)
        record.headers.append({name, bytes(value, size)});
    return record;
}

} // namespace

Judge::Judge(const QString& servers)
    : m_producer(openClient(RD_KAFKA_PRODUCER, servers, {{"enable.idempotence", "true"}}))
    , m_transactionalProducer(openClient(RD_KAFKA_PRODUCER, servers, {{"transactional.id", "judge"}}))
    , m_consumer(
          openClient(RD_KAFKA_CONSUMER, servers, {{"enable.partition.eof", "true"}, {"fetch.wait.max.ms", "5"}})) {
    QVERIFY(succeeded(rd_kafka_init_transactions(m_transactionalProducer.get(), kJudgeWaitMs)));
}

bool Judge::createTopic(const QString& topic, int partitions, const QMap<QByteArray, QByteArray>& settings) const {
    std::vector<std::pair<const char*, const char*>> pairs;
    for (const auto& [name, value] : settings.asKeyValueRange())
        pairs.emplace_back(name.constData(), value.constData());
    const Handle& client = m_producer;
    return tests::createTopic(client.get(), qPrintable(topic), partitions, pairs) &&
           QTest::qWaitFor([&] { return readyPartitions(client.get(), topic.toUtf8()) == partitions; }, kJudgeWaitMs);
}

bool Judge::write(const QString& topic, const Records& records, Ending ending) const {
    const bool aborts = ending == Ending::Aborted;
    const bool isTransaction = ending != Ending::NoTransaction;
    const Handle& producer = isTransaction ? m_transactionalProducer : m_producer;
    if (isTransaction && !succeeded(rd_kafka_begin_transaction(producer.get())))
        return false;
    for (const auto& record : records)
        if (!queue(producer.get(), topic.toUtf8(), record))
            return false;
    // Without this, librdkafka learns of the topic only at its next periodic look.
    (void)readyPartitions(producer.get(), topic.toUtf8());
    return rd_kafka_flush(producer.get(), kJudgeWaitMs) == RD_KAFKA_RESP_ERR_NO_ERROR &&
           (!aborts || succeeded(rd_kafka_abort_transaction(producer.get(), kJudgeWaitMs)));
}

bool Judge::commit() const {
    return succeeded(rd_kafka_commit_transaction(m_transactionalProducer.get(), kJudgeWaitMs));
}

std::optional<Judge::Records> Judge::read(const QString& topic) const {
    const Handle& consumer = m_consumer;
    auto* handle = rd_kafka_topic_new(consumer.get(), qPrintable(topic), nullptr);
    const int partitions = readyPartitions(consumer.get(), topic.toUtf8());
    auto* messages = rd_kafka_queue_new(consumer.get());
    for (int partition = 0; partition < partitions; ++partition)
        rd_kafka_consume_start_queue(handle, partition, RD_KAFKA_OFFSET_BEGINNING, messages);
    Records records;
    QSet<int> ended;
    for (const QDeadlineTimer deadline(kJudgeWaitMs); ended.size() < partitions && !deadline.hasExpired();) {
        auto* message = rd_kafka_consume_queue(messages, 100);
        if (message == nullptr)
            continue;
        if (message->err == RD_KAFKA_RESP_ERR__PARTITION_EOF)
            ended.insert(message->partition);
        else if (message->err == RD_KAFKA_RESP_ERR_NO_ERROR)
            records.append(recordOf(*message));
        rd_kafka_message_destroy(message);
    }
    for (int partition = 0; partition < partitions; ++partition)
        rd_kafka_consume_stop(handle, partition);
    rd_kafka_queue_destroy(messages);
    rd_kafka_topic_destroy(handle);
    return partitions > 0 && ended.size() == partitions ? std::optional(records) : std::nullopt;
}

} // namespace tests
