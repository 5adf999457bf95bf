#include "models/client/record_reader.h"

#include "models/base/reason.h"
#include "models/client/answers.h"
#include "models/client/cluster_handle.h"
#include "models/client/native.h"

#include <QSet>
#include <atomic>
#include <vector>

namespace models::client {

namespace {

/// What quotas say, written by librdkafka's callback. Lives as long as the handle.
struct Throttle {
    std::atomic<std::chrono::steady_clock::time_point> until{};
    static void note(rd_kafka_t*, const char*, std::int32_t, int ms, void* opaque) {
        static_cast<Throttle*>(native::companionOf(opaque).callbackData.get())
            ->until.store(std::chrono::steady_clock::now() + std::chrono::milliseconds(std::clamp(ms, 0, 60'000)));
    }
};

struct NativeConsumer {
    std::shared_ptr<ClusterHandle> admin;
    std::shared_ptr<Throttle> throttle = std::make_shared<Throttle>();
    rd_kafka_t* handle = nullptr;
    rd_kafka_topic_t* topic = nullptr;
    rd_kafka_queue_t* queue = nullptr;
    QString name;
    QSet<int> started;

    void stopAll() {
        for (const int partition : started)
            rd_kafka_consume_stop(topic, partition);
        started.clear();
    }
};

Record recordOf(const rd_kafka_message_t& message) {
    const auto bytes = [](const void* data, std::size_t size) { return QByteArray(static_cast<const char*>(data), static_cast<qsizetype>(size)); };
    Record record;
    record.partition = message.partition;
    record.offset = message.offset;
    rd_kafka_timestamp_type_t type = RD_KAFKA_TIMESTAMP_NOT_AVAILABLE;
    record.timestampMs = rd_kafka_message_timestamp(&message, &type);
    record.timestampType = type == RD_KAFKA_TIMESTAMP_CREATE_TIME ? TimestampType::CreateTime
        : type == RD_KAFKA_TIMESTAMP_LOG_APPEND_TIME              ? TimestampType::LogAppendTime
                                                                  : TimestampType::None;
    if (message.key != nullptr)
        record.key = bytes(message.key, message.key_len);
    if (message.payload != nullptr)
        record.value = bytes(message.payload, message.len);
    record.leaderEpoch = rd_kafka_message_leader_epoch(&message);
    rd_kafka_headers_t* headers = nullptr;
    if (rd_kafka_message_headers(&message, &headers) == RD_KAFKA_RESP_ERR_NO_ERROR) {
        const char* name = nullptr;
        const void* value = nullptr;
        std::size_t size = 0;
        for (std::size_t i = 0; rd_kafka_header_get_all(headers, i, &name, &value, &size) == RD_KAFKA_RESP_ERR_NO_ERROR; ++i)
            record.headers.append({QByteArray(name), value == nullptr ? std::nullopt : std::optional<QByteArray>(bytes(value, size))});
    }
    return record;
}

class LibraryReader final : public RecordReader {
public:
    explicit LibraryReader(std::unique_ptr<NativeConsumer> inside)
        : m_consumer(std::move(inside)) {}
    ~LibraryReader() override;
    Result<TopicState> topicState(std::chrono::milliseconds timeout) override;
    Result<QList<OffsetResult>> offsets(const QList<OffsetQuery>& queries, bool committed) override;
    Result<std::pair<qint64, qint64>> extent(int partition, std::chrono::milliseconds timeout) override;
    Result<void> assign(const QList<Start>& starts) override;
    Result<void> restart(const Start& start) override;
    void drop(int partition) override;
    Result<Batch> poll(int recordsMax, qint64 bytesMax, std::chrono::milliseconds timeout) override;
    void wake() override;

private:
    std::unique_ptr<NativeConsumer> m_consumer;
};

} // namespace

Result<std::unique_ptr<RecordReader>> RecordReader::open(const ClientConfig& config, const QString& topic,
                                                         bool committed, bool strict, Wait wait) {
    // No group.id: a reader without one asks for no coordinator, so it leaves nothing behind on the cluster.
    ClientConfig clean = config;
    clean.properties.remove(QStringLiteral("group.id"));
    QMap<QString, QString> extra{
        {QStringLiteral("isolation.level"),
         committed ? QStringLiteral("read_committed") : QStringLiteral("read_uncommitted")},
        {QStringLiteral("enable.partition.eof"), QStringLiteral("true")},
        {QStringLiteral("enable.auto.commit"), QStringLiteral("false")},
        {QStringLiteral("allow.auto.create.topics"), QStringLiteral("false")},
        {QStringLiteral("auto.offset.reset"), strict ? QStringLiteral("error") : QStringLiteral("earliest")},
        {QStringLiteral("check.crcs"), strict ? QStringLiteral("true") : QStringLiteral("false")},
        {QStringLiteral("fetch.wait.max.ms"), wait == Wait::Long ? QStringLiteral("5000")
                                              : strict           ? QStringLiteral("500")
                                                                 : QStringLiteral("100")},
        {QStringLiteral("fetch.error.backoff.ms"), QStringLiteral("100")},
        {QStringLiteral("fetch.queue.backoff.ms"),
         QStringLiteral("10")}, // its default of a second would stand between two reads
        {QStringLiteral("queued.min.messages"), QStringLiteral("2000")},
        {QStringLiteral("queued.max.messages.kbytes"), QStringLiteral("16384")},
        {QStringLiteral("log_level"), QStringLiteral("2")},
    };
    extra.insert(native::reconnectSettings(config));
    auto conf = TRY(native::makeConf(clean, extra));
    auto consumer = std::make_unique<NativeConsumer>();
    consumer->admin = ClusterHandle::onDemand(config);
    rd_kafka_conf_set_throttle_cb(conf.get(), &Throttle::note);
    conf.companion->callbackData = consumer->throttle;
    auto handle = TRY(native::makeHandle(RD_KAFKA_CONSUMER, std::move(conf)));
    consumer->handle = handle;
    consumer->name = topic;
    consumer->topic = rd_kafka_topic_new(consumer->handle, topic.toUtf8().constData(), nullptr);
    if (consumer->topic == nullptr) {
        const auto error = native::makeError(Attempt::tr("read %1").arg(topic), rd_kafka_last_error(), nullptr);
        native::announceDeparture();
        native::destroyElsewhere(consumer->handle, {});
        return std::unexpected(error);
    }
    consumer->queue = rd_kafka_queue_new(consumer->handle);
    return std::make_unique<LibraryReader>(std::move(consumer));
}

LibraryReader::~LibraryReader() {
    native::announceDeparture();
    native::destroyElsewhere(m_consumer->handle,
                             [topic = m_consumer->topic, queue = m_consumer->queue, started = m_consumer->started] {
                                 for (const int partition : started)
                                     rd_kafka_consume_stop(topic, partition);
                                 rd_kafka_topic_destroy(topic);
                                 rd_kafka_queue_destroy(queue);
                             });
}

Result<TopicState> LibraryReader::topicState(std::chrono::milliseconds timeout) {
    const QString what = Attempt::tr("read %1").arg(m_consumer->name);
    const struct rd_kafka_metadata* found = nullptr;
    if (const auto error =
            rd_kafka_metadata(m_consumer->handle, 0, m_consumer->topic, &found, static_cast<int>(timeout.count()));
        error != RD_KAFKA_RESP_ERR_NO_ERROR)
        return std::unexpected(native::makeError(what, error, nullptr));
    const auto metadata = answers::metadata(*found);
    rd_kafka_metadata_destroy(found);
    for (const auto& topic : metadata.topics) {
        if (topic.name != m_consumer->name)
            continue;
        if (topic.error)
            return std::unexpected(*topic.error);
        return topic;
    }
    return fail(ErrorCode::NotFound, what, Reason::tr("there is no such topic"));
}

Result<std::pair<qint64, qint64>> LibraryReader::extent(int partition, std::chrono::milliseconds timeout) {
    int64_t first = 0, end = 0;
    const auto error = rd_kafka_query_watermark_offsets(m_consumer->handle, m_consumer->name.toUtf8().constData(),
                                                        partition, &first, &end, static_cast<int>(timeout.count()));
    if (error != RD_KAFKA_RESP_ERR_NO_ERROR)
        return std::unexpected(
            native::makeError(Attempt::tr("read %1-%2").arg(m_consumer->name).arg(partition), error, nullptr));
    return std::pair<qint64, qint64>(first, end);
}

Result<void> LibraryReader::assign(const QList<Start>& starts) {
    m_consumer->stopAll();
    for (const auto& start : starts) {
        if (rd_kafka_consume_start_queue(m_consumer->topic, start.partition, start.offset, m_consumer->queue) != 0)
            return std::unexpected(native::makeError(
                Attempt::tr("read %1-%2").arg(m_consumer->name).arg(start.partition), rd_kafka_last_error(), nullptr));
        m_consumer->started.insert(start.partition);
    }
    return {};
}

Result<void> LibraryReader::restart(const Start& start) {
    drop(start.partition);
    if (rd_kafka_consume_start_queue(m_consumer->topic, start.partition, start.offset, m_consumer->queue) != 0)
        return std::unexpected(native::makeError(Attempt::tr("read %1-%2").arg(m_consumer->name).arg(start.partition),
                                                 rd_kafka_last_error(), nullptr));
    m_consumer->started.insert(start.partition);
    return {};
}

bool RecordReader::isGone(const Error& error) {
    return error.kafkaCode == RD_KAFKA_RESP_ERR__AUTO_OFFSET_RESET ||
           error.kafkaCode == RD_KAFKA_RESP_ERR_OFFSET_OUT_OF_RANGE;
}

void LibraryReader::drop(int partition) {
    if (m_consumer->started.remove(partition))
        rd_kafka_consume_stop(m_consumer->topic, partition);
}

Result<QList<OffsetResult>> LibraryReader::offsets(const QList<OffsetQuery>& queries, bool committed) {
    return m_consumer->admin->listOffsets(queries, committed).result();
}

void LibraryReader::wake() {
    rd_kafka_queue_yield(m_consumer->queue);
}

Result<RecordReader::Batch> LibraryReader::poll(int recordsMax, qint64 bytesMax, std::chrono::milliseconds timeout) {
    Batch batch;
    qint64 bytes = 0;
    int wait = static_cast<int>(timeout.count());
    std::vector<rd_kafka_message_t*> messages(static_cast<std::size_t>(std::clamp(recordsMax, 1, 500)));
    while (batch.records.size() < recordsMax && bytes < bytesMax) {
        const auto room = std::min<std::size_t>(messages.size(), static_cast<std::size_t>(recordsMax - batch.records.size()));
        // librdkafka waits until the array is full or the time is over: so one by one while waiting, then all that stands there.
        const auto count = rd_kafka_consume_batch_queue(m_consumer->queue, wait, messages.data(), wait > 0 ? 1 : room);
        if (count <= 0)
            break;
        wait = 0;
        for (ssize_t i = 0; i < count; ++i) {
            const auto& message = *messages[static_cast<std::size_t>(i)];
            if (message.err == RD_KAFKA_RESP_ERR_NO_ERROR) {
                batch.records.append(recordOf(message));
                bytes += batch.records.last().sizeBytes() + 64;
            } else if (message.err == RD_KAFKA_RESP_ERR__PARTITION_EOF) {
                batch.endReached.append(message.partition);
                batch.endOffset.insert(message.partition, message.offset);
            } else {
                batch.failed.insert(
                    message.partition,
                    native::makeError(Attempt::tr("read %1-%2").arg(m_consumer->name).arg(message.partition),
                                      message.err, rd_kafka_message_errstr(&message)));
            }
            rd_kafka_message_destroy(messages[static_cast<std::size_t>(i)]);
        }
    }
    rd_kafka_poll(m_consumer->handle, 0); // serves the callback
    const auto quiet = m_consumer->throttle->until.load() - std::chrono::steady_clock::now();
    batch.throttled = std::max(std::chrono::ceil<std::chrono::milliseconds>(quiet), std::chrono::milliseconds(0));
    return batch;
}

} // namespace models::client
