#include "models/client/bulk_producer.h"

#include "models/base/reason.h"
#include "models/client/message_groups.h"
#include "models/client/native.h"
#include "models/client/producer.h"

#include <algorithm>
#include <mutex>

namespace models::client {

struct BulkProducer::Private {
    std::optional<ApprovedPlan> plan;
    rd_kafka_t* handle = nullptr;
    rd_kafka_topic_t* topic = nullptr;
    QHash<QString, rd_kafka_topic_t*> others; ///< by name
    QString topicName;
    bool transactional = false;
    bool idempotent = false;
    std::mutex mutex; ///< guards the four below: reports are served on whoever polls
    std::optional<Error> failure;
    Arrivals arrivals;
    QList<Loss> losses;
    std::optional<QList<StoredAt>> places; ///< By the tag of each message, if they are reported.
    std::optional<MessageGroups> groups;
    qint64 groupedBytesMax = 0; ///< librdkafka cannot refuse a message of this size as too large.
    qint64 sentSingly = 0;

    Result<void> handOverGroups(const std::function<bool()>& keepWaiting = {}) {
        std::vector<qint64> left;
        const auto waitForRoom = [&] {
            rd_kafka_flush(handle, 10);
            return !firstFailure() && (!keepWaiting || keepWaiting());
        };
        if (const auto error = groups ? groups->handOver(topic, left, waitForRoom) : RD_KAFKA_RESP_ERR_NO_ERROR;
            error != 0) {
            for (const qint64 number : left)
                lost({number, true});
            failed(native::withFatalReason(
                handle, native::makeError(Attempt::tr("send to %1").arg(topicName), error, nullptr)));
            return std::unexpected(*firstFailure());
        }
        return {};
    }

    void noteReport(const rd_kafka_message_t& message) {
        // The errors above zero are the brokers'.
        if (message.err != RD_KAFKA_RESP_ERR_NO_ERROR) {
            lost({numberOfTag(message._private),
                  message.err > 0 && rd_kafka_message_status(&message) == RD_KAFKA_MSG_STATUS_NOT_PERSISTED});
            if (!firstFailure())
                failed(native::sendError(handle, message));
            return;
        }
        const std::lock_guard lock(mutex);
        if (message.offset < 0) // A retry of a batch that was stored may be answered without one.
            return;
        const TopicPartition place{native::text(rd_kafka_topic_name(message.rkt)), message.partition};
        arrivals[place].add({message.offset, message.offset, 1});
        if (const qint64 index = numberOfTag(message._private); places && index >= 0 && index < places->size())
            (*places)[index] = {place, message.offset};
    }

    /// The number that the report of the next message will carry.
    qint64 numberFor(const Record& record) {
        if (!places)
            return record.offset;
        const std::lock_guard lock(mutex);
        places->emplace_back();
        return places->size() - 1;
    }

    Result<void> awaitReports(std::chrono::milliseconds timeout) {
        const auto error = rd_kafka_flush(handle, static_cast<int>(timeout.count()));
        if (const auto first = firstFailure())
            return std::unexpected(*first);
        if (error != RD_KAFKA_RESP_ERR_NO_ERROR)
            return std::unexpected(native::makeError(Attempt::tr("send to %1").arg(topicName), error, nullptr));
        return {};
    }

    void lost(const Loss& loss) {
        const std::lock_guard lock(mutex);
        losses.append(loss);
    }
    void failed(const Error& error) {
        const std::lock_guard lock(mutex);
        if (!failure)
            failure = error;
    }
    std::optional<Error> firstFailure() {
        const std::lock_guard lock(mutex);
        return failure;
    }
    rd_kafka_topic_t* topicOf(const QString& name) {
        if (name.isEmpty() || name == topicName)
            return topic;
        auto& other = others[name];
        if (other == nullptr)
            other = rd_kafka_topic_new(handle, name.toUtf8().constData(), nullptr);
        return other;
    }
    /// Takes the error, and names the reason if it ended the producer.
    std::unexpected<Error> take(const QString& what, rd_kafka_error_t* error) {
        const bool isConsequence = rd_kafka_error_code(error) == RD_KAFKA_RESP_ERR__STATE; // of a refused message
        const Error taken = native::withFatalReason(handle, native::takeError(what, error));
        if (!isConsequence)
            return std::unexpected(taken);
        rd_kafka_poll(handle, 0);
        return std::unexpected(firstFailure().value_or(taken));
    }
};

namespace {

using ReportHandler = std::function<void(const rd_kafka_message_t*)>;

ReportHandler& reportHandlerOf(const rd_kafka_t* handle) {
    return *static_cast<ReportHandler*>(native::companionOf(handle).callbackData.get());
}

void onReport(rd_kafka_t* handle, const rd_kafka_message_t* message, void*) {
    reportHandlerOf(handle)(message);
}

} // namespace

BulkProducer::BulkProducer(std::unique_ptr<Private> inside) : d(std::move(inside)) {}

Result<std::unique_ptr<BulkProducer>> BulkProducer::open(const ApprovedPlan& plan, const ClientConfig& config,
                                                         const Options& options) {
    const bool transactional = !options.transactionalId.isEmpty();
    auto extra = native::producerSettings(config, transactional || options.idempotent);
    extra.insert({
        {QStringLiteral("delivery.report.only.error"),
         options.reportsArrivals || options.reportsPlaces ? QStringLiteral("false") : QStringLiteral("true")},
        // librdkafka spins while a batch has lingered long enough but the one before it has no response yet.
        {QStringLiteral("linger.ms"), options.fillsBatches ? QStringLiteral("200") : QStringLiteral("20")},
        // By default this follows linger.ms, and a whole file of messages without keys would go to one partition.
        {QStringLiteral("sticky.partitioning.linger.ms"), QStringLiteral("10")},
        {QStringLiteral("queue.buffering.max.kbytes"), QStringLiteral("65536")},
        {QStringLiteral("queue.buffering.max.messages"),
         transactional ? QStringLiteral("100000") : QStringLiteral("200000")},
        {QStringLiteral("message.max.bytes"),
         QString::number(std::clamp<qint64>(options.messageBytesMax, 1000, 1'000'000'000))},
        // A transaction's messages must have arrived before the coordinator gives the transaction up.
        {QStringLiteral("message.timeout.ms"), transactional ? QStringLiteral("60000") : QStringLiteral("300000")},
        {QStringLiteral("allow.auto.create.topics"), QStringLiteral("false")},
    });
    const QString batchSize = QStringLiteral("batch.size"); // The connection may have a smaller one.
    if (const qint64 own = config.properties.value(batchSize).toLongLong();
        options.batchBytesMax < Options().batchBytesMax && (own <= 0 || own > options.batchBytesMax))
        extra.insert(batchSize, QString::number(std::max<qint64>(options.batchBytesMax, 1000)));
    if (transactional) {
        extra.insert(QStringLiteral("enable.idempotence"), QStringLiteral("true"));
        extra.remove(QStringLiteral("max.in.flight.requests.per.connection"));
        extra.insert(QStringLiteral("transactional.id"), options.transactionalId);
        extra.insert(QStringLiteral("transaction.timeout.ms"), QStringLiteral("60000"));
    }
    auto conf = TRY(native::makeConf(config, extra));
    auto d = std::make_unique<Private>();
    conf.companion->callbackData = std::make_shared<ReportHandler>(
        [raw = d.get()](const rd_kafka_message_t* message) { raw->noteReport(*message); });
    rd_kafka_conf_set_dr_msg_cb(conf.get(), onReport);
    if (!config.properties.contains(
            QStringLiteral("debug"))) // What it would print also reaches the caller as an error.
        rd_kafka_conf_set_log_cb(conf.get(), nullptr);
    d->handle = TRY(native::makeHandle(RD_KAFKA_PRODUCER, std::move(conf)));
    d->transactional = transactional;
    d->idempotent = transactional || (options.idempotent && allowsIdempotence(config));
    d->topicName = options.topic;
    d->topic = rd_kafka_topic_new(d->handle, options.topic.toUtf8().constData(), nullptr);
    d->plan = plan;
    if (options.reportsPlaces)
        d->places.emplace();
    if (const auto partitioner = partitionerOf(config); partitioner && options.groupsMessages)
        d->groups.emplace(*partitioner);
    d->groupedBytesMax = std::min(options.messageBytesMax / 2, MessageGroups::kBytesMax);
    const bool named = d->topic != nullptr;
    auto made = std::unique_ptr<BulkProducer>(new BulkProducer(std::move(d)));
    if (!named)
        return fail(ErrorCode::Invalid, Attempt::tr("send to %1").arg(options.topic),
                    Reason::tr("this is not a valid topic name"));
    return made;
}

BulkProducer::~BulkProducer() {
    rd_kafka_purge(d->handle, RD_KAFKA_PURGE_F_QUEUE | RD_KAFKA_PURGE_F_INFLIGHT);
    rd_kafka_poll(d->handle, 0);
    native::announceDeparture();
    auto* const handle = d->handle; // before d moves away
    native::destroyElsewhere(handle, [inside = std::shared_ptr<Private>(std::move(d))] {
        rd_kafka_poll(inside->handle, 200);
        // `inside` is freed before the handle, whose destruction may still report messages.
        reportHandlerOf(inside->handle) = [](const rd_kafka_message_t*) {};
        if (inside->topic != nullptr)
            rd_kafka_topic_destroy(inside->topic);
        for (auto* other : inside->others)
            if (other != nullptr)
                rd_kafka_topic_destroy(other);
    });
}

bool BulkProducer::transactional() const {
    return d->transactional;
}

bool BulkProducer::idempotent() const {
    return d->idempotent;
}

Result<void> BulkProducer::initTransactions(std::chrono::milliseconds timeout) {
    if (auto* error = rd_kafka_init_transactions(d->handle, static_cast<int>(timeout.count()))) {
        return std::unexpected(
            native::withFatalReason(d->handle, native::takeStartError(Attempt::tr("start transactions"), error)));
    }
    return {};
}

bool BulkProducer::isLocked() const {
    return !d->plan->checkUnlocked();
}

Arrivals BulkProducer::arrivals() const {
    const std::lock_guard lock(d->mutex);
    return d->arrivals;
}

std::optional<QList<BulkProducer::Loss>> BulkProducer::settle(std::chrono::milliseconds timeout) {
    constexpr int kReportsWaitMs = 5000;
    (void)d->handOverGroups(); // What it cannot hand over is among the losses.
    if (rd_kafka_flush(d->handle, static_cast<int>(timeout.count())) != RD_KAFKA_RESP_ERR_NO_ERROR) {
        rd_kafka_purge(d->handle, RD_KAFKA_PURGE_F_QUEUE | RD_KAFKA_PURGE_F_INFLIGHT);
        if (rd_kafka_flush(d->handle, kReportsWaitMs) != RD_KAFKA_RESP_ERR_NO_ERROR)
            return std::nullopt;
    }
    const std::lock_guard lock(d->mutex);
    return d->losses;
}

Result<void> BulkProducer::begin() {
    TRY(d->plan->checkUnlocked());
    {
        const std::lock_guard lock(d->mutex);
        d->failure.reset();
        d->arrivals.clear();
        d->losses.clear();
        if (d->places)
            d->places->clear();
    }
    // Earlier messages have arrived by now, so none that still waits for its partition can be overtaken.
    if (constexpr qint64 kWorthGrouping = 1000; d->groups && d->sentSingly >= kWorthGrouping)
        d->groups->refresh(d->handle, d->topic);
    if (d->transactional)
        if (auto* error = rd_kafka_begin_transaction(d->handle))
            return d->take(Attempt::tr("begin a transaction"), error);
    return {};
}

std::optional<Error> BulkProducer::cannotSend(const Record& record) {
    const auto what = [&record] { return Attempt::tr("message %1-%2").arg(record.partition).arg(record.offset); };
    // librdkafka's own limits: it takes 0 for "now", and hands names on as C strings.
    if (record.timestampMs == 0)
        return Error{ErrorCode::Unsupported, what(),
                     Reason::tr("its timestamp is 0, which the client library would replace with the current time"), 0};
    for (const auto& header : record.headers)
        if (header.name.contains('\0'))
            return Error{ErrorCode::Unsupported, what(),
                         Reason::tr("a header name contains a zero byte, where the client library would truncate it"),
                         0};
    return std::nullopt;
}

Result<void> BulkProducer::send(const Record& record, int partition, const std::function<bool()>& keepWaiting,
                                const QString& topic) {
    if (const auto error = cannotSend(record))
        return std::unexpected(*error);
    if (const int place = d->groups && partition < 0 && topic.isEmpty() ? d->groups->partitionOf(record) : -1;
        place >= 0) {
        partition = place;
        if (record.headers.isEmpty() && record.sizeBytes() <= d->groupedBytesMax && d->groups->add(record, place))
            return {};
    }
    TRY(d->handOverGroups(keepWaiting));
    ++d->sentSingly;
    auto* const to = d->topicOf(topic);
    if (to == nullptr)
        return fail(ErrorCode::Invalid, Attempt::tr("send to %1").arg(topic),
                    Reason::tr("this is not a valid topic name"));
    const auto pointer = [](const std::optional<QByteArray>& bytes) { return bytes ? const_cast<char*>(bytes->constData()) : nullptr; };
    const auto size = [](const std::optional<QByteArray>& bytes) { return bytes ? static_cast<std::size_t>(bytes->size()) : 0; };
    const qint64 number = d->numberFor(record);
    for (;;) {
        if (const auto failure = d->firstFailure())
            return std::unexpected(*failure);
        rd_kafka_headers_t* headers = nullptr;
        if (!record.headers.isEmpty()) {
            headers = rd_kafka_headers_new(static_cast<std::size_t>(record.headers.size()));
            for (const auto& header : record.headers)
                rd_kafka_header_add(headers, header.name.constData(), header.name.size(), pointer(header.value), static_cast<ssize_t>(size(header.value)));
        }
        rd_kafka_vu_t parts[8];
        std::size_t count = 0;
        const auto add = [&](rd_kafka_vtype_t type) -> rd_kafka_vu_t& {
            parts[count].vtype = type;
            return parts[count++];
        };
        add(RD_KAFKA_VTYPE_RKT).u.rkt = to;
        add(RD_KAFKA_VTYPE_PARTITION).u.i32 = partition;
        add(RD_KAFKA_VTYPE_MSGFLAGS).u.i = RD_KAFKA_MSG_F_COPY;
        add(RD_KAFKA_VTYPE_KEY).u.mem = {pointer(record.key), size(record.key)};
        add(RD_KAFKA_VTYPE_VALUE).u.mem = {pointer(record.value), size(record.value)};
        add(RD_KAFKA_VTYPE_TIMESTAMP).u.i64 = record.timestampMs;
        add(RD_KAFKA_VTYPE_OPAQUE).u.ptr = tagOfNumber(number);
        if (headers != nullptr)
            add(RD_KAFKA_VTYPE_HEADERS).u.headers = headers;
        auto* error = rd_kafka_produceva(d->handle, parts, count);
        if (error == nullptr) {
            return {};
        }
        if (headers != nullptr)
            rd_kafka_headers_destroy(headers);
        if (rd_kafka_error_code(error) != RD_KAFKA_RESP_ERR__QUEUE_FULL)
            return d->take(Attempt::tr("send message %1-%2 to %3")
                               .arg(record.partition)
                               .arg(record.offset)
                               .arg(topic.isEmpty() ? d->topicName : topic),
                           error);
        rd_kafka_error_destroy(error);
        if (keepWaiting && !keepWaiting())
            return fail(ErrorCode::Cancelled, Attempt::tr("send to %1").arg(d->topicName), Reason::tr("cancelled"));
        rd_kafka_flush(d->handle, 10); // With many partitions, the queue is full before any batch is.
    }
}

Result<QList<StoredAt>> BulkProducer::flush(std::chrono::milliseconds timeout) {
    TRY(d->handOverGroups());
    TRY(d->awaitReports(timeout));
    const std::lock_guard lock(d->mutex);
    return d->places.value_or(QList<StoredAt>());
}

Result<void> BulkProducer::commit(const QString& group, const QList<CommittedOffset>& offsets, std::chrono::milliseconds timeout) {
    const int ms = static_cast<int>(timeout.count());
    TRY(d->handOverGroups());
    if (!d->transactional)
        return d->awaitReports(timeout);
    const native::ListPtr list(rd_kafka_topic_partition_list_new(static_cast<int>(offsets.size())));
    for (const auto& offset : offsets) {
        auto* entry = rd_kafka_topic_partition_list_add(list.get(), offset.partition.topic.toUtf8().constData(), offset.partition.partition);
        entry->offset = offset.offset;
        const QByteArray metadata = offset.metadata.toUtf8();
        // Freed by librdkafka with the list.
        entry->metadata = ::strdup(metadata.constData());
        entry->metadata_size = static_cast<std::size_t>(metadata.size());
    }
    auto* member = rd_kafka_consumer_group_metadata_new(group.toUtf8().constData());
    auto* error = rd_kafka_send_offsets_to_transaction(d->handle, list.get(), member, ms);
    rd_kafka_consumer_group_metadata_destroy(member);
    if (error != nullptr)
        return d->take(Attempt::tr("commit offsets of %1").arg(group), error);
    // Flushes too. A time-out may be asked again: the outcome is the same one.
    for (int attempt = 0;; ++attempt) {
        error = rd_kafka_commit_transaction(d->handle, ms);
        if (error == nullptr)
            break;
        if (rd_kafka_error_is_retriable(error) == 0 || attempt >= 2)
            return d->take(Attempt::tr("commit a transaction"), error);
        rd_kafka_error_destroy(error);
    }
    return {};
}

Result<void> BulkProducer::abort(std::chrono::milliseconds timeout) {
    d->groups.reset();
    if (!d->transactional) {
        rd_kafka_purge(d->handle, RD_KAFKA_PURGE_F_QUEUE | RD_KAFKA_PURGE_F_INFLIGHT);
        rd_kafka_poll(d->handle, 0);
        return {};
    }
    for (int attempt = 0;; ++attempt) {
        auto* error = rd_kafka_abort_transaction(d->handle, static_cast<int>(timeout.count()));
        if (error == nullptr)
            return {};
        if (rd_kafka_error_is_retriable(error) == 0 || attempt >= 2)
            return d->take(Attempt::tr("abort a transaction"), error);
        rd_kafka_error_destroy(error);
    }
}

} // namespace models::client
