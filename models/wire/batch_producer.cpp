#include "models/wire/batch_producer.h"

#include "embedded-broker/protocol/kafka_error.h"
#include "embedded-broker/protocol/messages/describe_groups_request.h"
#include "embedded-broker/protocol/messages/describe_groups_response.h"
#include "embedded-broker/protocol/messages/describe_transactions_request.h"
#include "embedded-broker/protocol/messages/describe_transactions_response.h"
#include "models/client/partitioner.h"
#include "models/wire/batch_format.h"
#include "models/wire/batch_pipeline.h"
#include "models/wire/packing.h"
#include "models/wire/request_router.h"

#include <QRandomGenerator>

namespace models::wire {
namespace {

using namespace Qt::StringLiterals;

class PipelinedProducer final : public BatchProducer {
public:
    PipelinedProducer(client::ApprovedPlan plan, const client::ClientConfig& config,
                      client::BulkProducer::Options options, QString group, client::Partitioner partitioner)
        : m_plan(std::move(plan))
        , m_options(std::move(options))
        , m_group(std::move(group))
        , m_partitioner(partitioner)
        , m_codec(codecNamed(config.properties.value(u"compression.type"_s)))
        , m_writer(config) {}

    [[nodiscard]] bool idempotent() const override { return true; }
    [[nodiscard]] bool isLocked() const override { return !m_plan.checkUnlocked(); }

    Result<void> initTransactions(std::chrono::milliseconds timeout) override {
        auto producer = m_writer.initTransactions(m_plan, m_options.transactionalId, m_group, after(timeout));
        if (!producer && BatchWriter::mayPass(producer.error()))
            producer.error().code = ErrorCode::TimedOut;
        if (!producer)
            return std::unexpected(producer.error());
        m_pipeline = std::make_unique<BatchPipeline>(m_writer, std::move(*producer));
        return {};
    }

    Result<void> begin() override {
        TRY(m_plan.checkUnlocked());
        m_pipeline->beginTransaction();
        m_order.clear();
        return {};
    }

    Result<void> send(const client::Record& record, int partition, const std::function<bool()>& keepWaiting,
                      const QString& topic) override {
        client::TopicPartition place{topic.isEmpty() ? m_options.topic : topic, partition};
        if (partition < 0) {
            const int count = TRY(m_pipeline->partitionCount(place.topic));
            place.partition =
                record.key ? client::partitionOfKey(m_partitioner, *record.key, count) : m_keyless % count;
        }
        constexpr qint64 kRecordOverheadBytesMax = 40, kHeaderOverheadBytesMax = 10;
        const qint64 bytes =
            record.sizeBytes() + kRecordOverheadBytesMax + kHeaderOverheadBytesMax * record.headers.size();
        auto& builder = m_open.try_emplace(place, protocol::BatchOptions{.codec = m_codec}).first->second;
        const bool isFull = !builder.empty() && sizeOf(builder) + bytes > m_options.batchBytesMax;
        if (isFull)
            close(place, builder);
        if (builder.empty() && mustStayUncompressed(record, bytes))
            builder = protocol::RecordBatchBuilder({.codec = protocol::Codec::None});
        const qint64 before = builder.empty() ? 0 : sizeOf(builder);
        appendMessage(builder, record);
        m_openBytes += sizeOf(builder) - before;
        if (m_options.reportsPlaces)
            m_order.append(place);
        const bool holdsTooMuch = m_openBytes > kOpenBytesMax;
        if (holdsTooMuch)
            closeAll();
        return isFull || holdsTooMuch ? m_pipeline->advance(kUnacknowledgedBytesMax, keepWaiting) : Result<void>();
    }

    Result<void> forward(const WholeBatch& batch) override {
        const client::TopicPartition place{m_options.topic, batch.partition};
        if (const auto open = m_open.find(place); open != m_open.end())
            close(place, open->second);
        m_pipeline->add(place, std::async(std::launch::deferred, [bytes = batch.bytes] { return bytes; }), batch.count,
                        std::ssize(batch.bytes.bytes()));
        if (m_options.reportsPlaces)
            m_order.insert(m_order.size(), batch.count, place);
        return advanceUntil(kUnacknowledgedBytesMax, after(std::chrono::minutes(1)));
    }

    Result<QList<client::StoredAt>> flush(std::chrono::milliseconds timeout) override {
        closeAll();
        TRY(advanceUntil(0, after(timeout)));
        std::map<client::TopicPartition, QList<qint64>> offsets;
        for (const auto& [place, batches] : m_pipeline->stored())
            for (const auto& batch : batches)
                for (qint64 i = 0; i < batch.count; ++i)
                    offsets[place].append(batch.first < 0 ? client::kUnknown : batch.first + i);
        QList<client::StoredAt> places;
        for (const auto& place : std::as_const(m_order))
            places.append(client::StoredAt{place, offsets.at(place).takeFirst()});
        return places;
    }

    Result<void> commit(const QString& group, const QList<client::CommittedOffset>& offsets,
                        std::chrono::milliseconds timeout) override {
        const auto until = after(timeout);
        const auto& producer = m_pipeline->producer();
        // A failure of the batches has to wait for this thread, so it gives up sooner.
        auto position = std::async(std::launch::async, [&, soon = std::min(until, after(RequestRouter::kTimeout))] {
            if (offsets.isEmpty())
                return Result<void>();
            const auto added = m_writer.addGroup(producer, group, soon);
            return added ? m_writer.commitOffsets(producer, group, offsets, soon) : added;
        });
        closeAll();
        TRY(advanceUntil(0, until));
        TRY(position.get());
        return m_writer.endTransaction(producer, true, until);
    }

    /// If it cannot end the transaction, the next producer or the coordinator's timeout does.
    Result<void> abort(std::chrono::milliseconds timeout) override {
        const auto until = after(timeout);
        if (!m_pipeline->settle(until))
            return fail(ErrorCode::TimedOut, Attempt::tr("abort a transaction"),
                        Reason::tr("the brokers have not stored the messages in time"));
        return m_writer.endTransaction(m_pipeline->producer(), false, until);
    }

    [[nodiscard]] client::Arrivals arrivals() const override {
        client::Arrivals arrivals;
        for (const auto& [place, batches] : m_pipeline->stored())
            for (const auto& batch : batches)
                if (batch.first >= 0)
                    arrivals[place].add(batch);
        return arrivals;
    }

private:
    static constexpr qint64 kOpenBytesMax = 16 << 20, kUnacknowledgedBytesMax = 16 << 20;

    static BatchWriter::Deadline after(std::chrono::milliseconds time) {
        return std::chrono::steady_clock::now() + time;
    }
    static qint64 sizeOf(const protocol::RecordBatchBuilder& builder) {
        return static_cast<qint64>(builder.sizeInBytes());
    }

    /// Compression enlarges random data, so a message near the limit may fit only without it.
    [[nodiscard]] bool mustStayUncompressed(const client::Record& record, qint64 bytes) const {
        return m_codec != protocol::Codec::None && bytes > m_options.batchBytesMax &&
               packedBytesOf(record, QString::fromUtf8(protocol::toString(m_codec))) > packedBytesOf(record, {});
    }

    Result<void> advanceUntil(qint64 bytesMax, BatchWriter::Deadline until) {
        return m_pipeline->advance(bytesMax, [until] { return std::chrono::steady_clock::now() < until; });
    }

    /// Hands the builder's messages to the pipeline. A large batch is compressed on a thread of its own.
    void close(const client::TopicPartition& place, protocol::RecordBatchBuilder& builder) {
        constexpr qint64 kThreadBytesMin = 256 << 10;
        if (builder.empty())
            return;
        const qint64 bytes = sizeOf(builder);
        const int count = builder.recordCount();
        const bool isCostly = m_codec != protocol::Codec::None && bytes >= kThreadBytesMin;
        auto build = [full = std::exchange(builder, protocol::RecordBatchBuilder({.codec = m_codec}))]() mutable {
            return full.build();
        };
        m_pipeline->add(place, std::async(isCostly ? std::launch::async : std::launch::deferred, std::move(build)),
                        count, bytes);
        m_openBytes -= bytes;
    }

    void closeAll() {
        for (auto& [place, builder] : m_open)
            close(place, builder);
    }

    const client::ApprovedPlan m_plan;
    const client::BulkProducer::Options m_options;
    const QString m_group;
    const client::Partitioner m_partitioner;
    const protocol::Codec m_codec;
    const int m_keyless = QRandomGenerator::global()->bounded(1 << 30); ///< It places the messages without a key.
    BatchWriter m_writer;
    std::unique_ptr<BatchPipeline> m_pipeline;                             ///< initTransactions() makes it.
    std::map<client::TopicPartition, protocol::RecordBatchBuilder> m_open; ///< The batches that are being filled.
    qint64 m_openBytes = 0;
    QList<client::TopicPartition> m_order; ///< The partition of each message of the portion, for flush().
};

} // namespace

std::unique_ptr<BatchProducer> BatchProducer::open(const client::ApprovedPlan& plan, const client::ClientConfig& config,
                                                   const client::BulkProducer::Options& options, const QString& group) {
    const auto partitioner = client::partitionerOf(config);
    if (!partitioner || options.transactionalId.isEmpty() || !WireClient::supportsConfig(config))
        return nullptr;
    const QString usual = client::settingOf(*partitioner);
    if (config.properties.value(u"partitioner"_s, usual).trimmed() != usual ||
        config.properties.contains(u"compression.level"_s))
        return nullptr;
    return std::make_unique<PipelinedProducer>(plan, config, options, group, *partitioner);
}

bool isTransactionalIdDenied(const client::ClientConfig& config, const QString& id) {
    if (!WireClient::supportsConfig(config))
        return false;
    RequestRouter router(config);
    const auto brokers = router.brokers();
    if (!brokers || brokers->isEmpty())
        return false;
    // Any broker checks the right before it looks whether it is the coordinator.
    const auto& broker = brokers->first();
    const QString what = Attempt::tr("start transactions");
    protocol::DescribeTransactionsRequest request;
    request.transactionalIds = {id.toStdString()};
    const auto answer = router.at<protocol::DescribeTransactionsResponse>({broker.host, broker.port}, request, what);
    if (answer && !answer->transactionStates.empty() &&
        answer->transactionStates.front().errorCode ==
            protocol::code(protocol::KafkaError::TransactionalIdAuthorizationFailed))
        return true;
    protocol::DescribeGroupsRequest ofGroup;
    ofGroup.groups = {id.toStdString()};
    const auto group = router.at<protocol::DescribeGroupsResponse>({broker.host, broker.port}, ofGroup, what);
    return group && !group->groups.empty() &&
           group->groups.front().errorCode == protocol::code(protocol::KafkaError::GroupAuthorizationFailed);
}

} // namespace models::wire
