#include "models/wire/short_transaction.h"

#include "embedded-broker/protocol/kafka_error.h"
#include "embedded-broker/protocol/messages/add_offsets_to_txn_request.h"
#include "embedded-broker/protocol/messages/add_offsets_to_txn_response.h"
#include "embedded-broker/protocol/messages/add_partitions_to_txn_request.h"
#include "embedded-broker/protocol/messages/add_partitions_to_txn_response.h"
#include "embedded-broker/protocol/messages/describe_transactions_request.h"
#include "embedded-broker/protocol/messages/describe_transactions_response.h"
#include "embedded-broker/protocol/messages/end_txn_request.h"
#include "embedded-broker/protocol/messages/end_txn_response.h"
#include "embedded-broker/protocol/messages/init_producer_id_request.h"
#include "embedded-broker/protocol/messages/init_producer_id_response.h"
#include "embedded-broker/protocol/messages/produce_request.h"
#include "embedded-broker/protocol/messages/produce_response.h"
#include "embedded-broker/protocol/messages/txn_offset_commit_request.h"
#include "embedded-broker/protocol/messages/txn_offset_commit_response.h"
#include "embedded-broker/protocol/record_batch.h"
#include "models/client/bulk_producer.h"
#include "models/client/partitioner.h"
#include "models/wire/admin_client_private.h"
#include "models/wire/promised.h"
#include "models/wire/shared_connections.h"

#include <QRandomGenerator>

namespace models::wire {
namespace {

class ShortTransaction final : public client::PortionProducer {
public:
    ShortTransaction(client::ApprovedPlan plan, const client::ClientConfig& config, QString topic, QString id)
        : m_plan(std::move(plan))
        , m_router(config)
        , m_partitioner(*client::partitionerOf(config))
        , m_topic(std::move(topic))
        , m_id(std::move(id)) {}

    [[nodiscard]] bool idempotent() const override { return true; }
    [[nodiscard]] bool isLocked() const override { return !m_plan.checkUnlocked(); }
    [[nodiscard]] client::Arrivals arrivals() const override { return m_arrivals; }

    Result<void> initTransactions(std::chrono::milliseconds) override {
        const QString what = Attempt::tr("start transactions");
        m_metadata = m_router.lastMetadata();
        if (!m_metadata)
            return std::unexpected(kafkaError(what, protocol::code(Code::LeaderNotAvailable)));
        // A replay's group has the name of its transaction, and the shared connections remember its coordinator.
        [[maybe_unused]] const auto ofGroup = sideBySide([this] { return m_router.coordinator(m_id); });
        const auto coordinator = TRY(m_router.coordinator(m_id, RequestRouter::Coordinated::Transaction));
        m_coordinator = {coordinator.host, coordinator.port};
        protocol::InitProducerIdRequest request;
        request.transactionalId = m_id.toStdString();
        request.transactionTimeoutMs = kTransactionTimeoutMs;
        const auto answer = TRY(m_router.at<protocol::InitProducerIdResponse>(m_coordinator, request, what, kVersions));
        if (answer.errorCode != 0)
            return std::unexpected(kafkaError(what, answer.errorCode));
        m_producerId = answer.producerId;
        m_epoch = answer.producerEpoch;
        return {};
    }

    Result<void> begin() override {
        m_records.clear();
        m_arrivals.clear();
        m_places.clear();
        return m_plan.checkUnlocked();
    }

    Result<void> send(const client::Record& record, int partition, const std::function<bool()>&,
                      const QString& topic) override {
        if (const auto error = client::BulkProducer::cannotSend(record))
            return std::unexpected(*error);
        const QString& name = topic.isEmpty() ? m_topic : topic;
        if (const int count = static_cast<int>(partitionsOf(name).size()); partition < 0 && count > 0)
            partition = record.key ? client::partitionOfKey(m_partitioner, *record.key, count) : m_keyless % count;
        m_records[{name, partition}].append(record);
        m_places.append(client::StoredAt{{name, partition}});
        return {};
    }

    Result<QList<client::StoredAt>> flush(std::chrono::milliseconds) override {
        TRY(addPartitions());
        TRY(produce());
        return m_places;
    }

    Result<void> commit(const QString& group, const QList<client::CommittedOffset>& offsets,
                        std::chrono::milliseconds) override {
        auto addedOffsets = sideBySide([&] { return addOffsets(group); });
        TRY(addPartitions());
        TRY(addedOffsets.get());
        auto committedOffsets = sideBySide([&] { return commitOffsets(group, offsets); });
        TRY(produce());
        TRY(committedOffsets.get());
        auto request = signedRequest<protocol::EndTxnRequest>();
        request.committed = true;
        return tell<protocol::EndTxnResponse>(m_coordinator, request, [](const auto& each) { return each.errorCode; });
    }

    /// What was flushed stays uncommitted, and ends with the next producer of this ID or with the timeout.
    Result<void> abort(std::chrono::milliseconds) override {
        m_records.clear();
        return {};
    }

private:
    using Code = protocol::KafkaError;
    static constexpr std::int32_t kTransactionTimeoutMs = 60'000;
    /// Later versions belong to the second protocol of transactions (KIP-890), in which the epoch changes at each end.
    static constexpr Versions kVersions{.last = 3}, kProduceVersions{.first = 3, .last = 11};

    [[nodiscard]] static QString attempt() { return Attempt::tr("commit a transaction"); }

    [[nodiscard]] QList<client::PartitionState> partitionsOf(const QString& name) const {
        const auto topic = std::ranges::find(m_metadata->topics, name, &client::TopicState::name);
        return topic == m_metadata->topics.end() ? QList<client::PartitionState>() : topic->partitions;
    }

    template <class Request>
    [[nodiscard]] Request signedRequest() const {
        Request request;
        request.transactionalId = m_id.toStdString();
        request.producerId = m_producerId;
        request.producerEpoch = m_epoch;
        return request;
    }

    /// Asks again for as long as the coordinator is busy with the transaction's previous step.
    template <class Response, class Request, class CodeOf>
    Result<void> tell(const Address& coordinator, const Request& request, CodeOf codeOf) {
        const auto until = std::chrono::steady_clock::now() + RequestRouter::kTimeout;
        for (int tries = 0;; ++tries) {
            const std::int16_t code = codeOf(
                TRY(m_router.at<Response>(coordinator, request, attempt(), kVersions, RequestRouter::Kind::Change)));
            if (code == 0)
                return {};
            if (code != protocol::code(Code::ConcurrentTransactions) || !m_router.restBefore(until, tries))
                return std::unexpected(kafkaError(attempt(), code));
        }
    }

    Result<void> addPartitions() {
        if (m_records.isEmpty())
            return {};
        protocol::AddPartitionsToTxnRequest request;
        request.v3AndBelowTransactionalId = m_id.toStdString();
        request.v3AndBelowProducerId = m_producerId;
        request.v3AndBelowProducerEpoch = m_epoch;
        for (const auto& place : m_records.keys())
            topicOf(request.v3AndBelowTopics, place.topic).partitions.push_back(place.partition);
        return tell<protocol::AddPartitionsToTxnResponse>(m_coordinator, request, [](const auto& answer) {
            for (const auto& topic : answer.resultsByTopicV3AndBelow)
                for (const auto& partition : topic.resultsByPartition)
                    if (partition.partitionErrorCode != 0)
                        return partition.partitionErrorCode;
            return answer.errorCode;
        });
    }

    Result<void> addOffsets(const QString& group) {
        auto request = signedRequest<protocol::AddOffsetsToTxnRequest>();
        request.groupId = group.toStdString();
        return tell<protocol::AddOffsetsToTxnResponse>(m_coordinator, request,
                                                       [](const auto& answer) { return answer.errorCode; });
    }

    Result<void> commitOffsets(const QString& group, const QList<client::CommittedOffset>& offsets) {
        auto request = signedRequest<protocol::TxnOffsetCommitRequest>();
        request.groupId = group.toStdString();
        for (const auto& offset : offsets) {
            auto& each = topicOf(request.topics, offset.partition.topic).partitions.emplace_back();
            each.partitionIndex = offset.partition.partition;
            each.committedOffset = offset.offset;
            each.committedMetadata = offset.metadata.toStdString();
        }
        const auto coordinator = TRY(m_router.coordinator(group));
        return tell<protocol::TxnOffsetCommitResponse>(
            {coordinator.host, coordinator.port}, request,
            [](const auto& answer) { return firstPartitionCode(answer.topics); });
    }

    [[nodiscard]] broker::Slice batchOf(const client::TopicPartition& place) const {
        const auto bytesOf = [](const std::optional<QByteArray>& bytes) {
            return bytes ? std::optional(std::as_bytes(std::span(bytes->constData(), bytes->size()))) : std::nullopt;
        };
        protocol::RecordBatchBuilder builder({.producerId = m_producerId,
                                              .producerEpoch = m_epoch,
                                              .baseSequence = m_sequences.value(place),
                                              .transactional = true});
        for (const auto& record : *m_records.constFind(place)) {
            std::vector<protocol::HeaderView> headers;
            for (const auto& header : record.headers)
                headers.push_back(
                    {std::string_view(header.name.constData(), header.name.size()), bytesOf(header.value)});
            builder.append(record.timestampMs, bytesOf(record.key), bytesOf(record.value), headers);
        }
        return builder.build();
    }

    /// Returns the offset of the batch's first message.
    Result<client::Answer<qint64>> startProducing(const client::TopicPartition& place) {
        const QString what = Attempt::tr("send to %1").arg(place.topic);
        const int leaderId = partitionsOf(place.topic).value(place.partition).leader;
        const auto leader = std::ranges::find(m_metadata->brokers, leaderId, &client::Node::id);
        if (leader == m_metadata->brokers.end())
            return std::unexpected(kafkaError(what, protocol::code(Code::LeaderNotAvailable)));
        protocol::ProduceRequest request;
        request.transactionalId = m_id.toStdString();
        request.acks = -1;
        request.timeoutMs = static_cast<std::int32_t>(std::chrono::milliseconds(RequestRouter::kTimeout).count());
        topicOf(request.topicData, place.topic).partitionData.push_back({place.partition, batchOf(place), {}});
        auto [future, done] = promised<qint64>();
        m_router.runtime()->ask<protocol::ProduceResponse>(
            {leader->host, leader->port}, std::move(request), what, RequestRouter::kChangeTimeout, kProduceVersions,
            [what, done = std::move(done)](const Result<protocol::ProduceResponse>& answer) mutable {
                done([&]() -> Result<qint64> {
                    if (!answer)
                        return std::unexpected(answer.error());
                    if (answer->responses.empty())
                        return fail(ErrorCode::Corrupt, what, Reason::tr("the broker's response is empty"));
                    TRY(outcomeOf(what, answer->responses[0].partitionResponses));
                    return answer->responses[0].partitionResponses[0].baseOffset;
                }());
            },
            true);
        return future;
    }

    /// It waits for every answer, so that no batch is still on its way when the transaction is aborted.
    Result<void> produce() {
        std::map<client::TopicPartition, Result<client::Answer<qint64>>> answers;
        for (const auto& place : m_records.keys())
            answers.emplace(place, startProducing(place));
        Result<void> outcome;
        for (const auto& [place, answer] : answers) {
            const auto first = answer ? answer->result() : std::unexpected(answer.error());
            const auto count = static_cast<int>(m_records.value(place).size());
            m_sequences[place] += count;
            if (!first)
                outcome = std::unexpected(first.error());
            else if (*first >= 0)
                noteStored(place, {*first, *first + count - 1, count});
        }
        m_records.clear();
        return outcome;
    }

    void noteStored(const client::TopicPartition& place, const client::Arrival& batch) {
        m_arrivals[place].add(batch);
        qint64 offset = batch.last;
        for (auto it = m_places.rbegin(); it != m_places.rend() && offset >= batch.first; ++it)
            if (it->place == place)
                it->offset = offset--;
    }

    const client::ApprovedPlan m_plan;
    RequestRouter m_router;
    const client::Partitioner m_partitioner;
    const QString m_topic;
    const QString m_id;
    const int m_keyless = QRandomGenerator::global()->bounded(1 << 30); ///< It places the messages without a key.
    std::shared_ptr<const client::ClusterMetadata> m_metadata;
    Address m_coordinator;
    std::int64_t m_producerId = -1;
    std::int16_t m_epoch = -1;
    QMap<client::TopicPartition, QList<client::Record>> m_records; ///< What has not left yet.
    QList<client::StoredAt> m_places;                              ///< Of the portion, in the order of sending.
    QMap<client::TopicPartition, int> m_sequences;
    client::Arrivals m_arrivals;
};

} // namespace

std::unique_ptr<client::PortionProducer> openShortTransaction(const client::ApprovedPlan& plan,
                                                              const client::ClientConfig& config, const QString& topic,
                                                              const QString& transactionalId) {
    const auto isUnsetOr = [&config](const char* name, const QString& value) {
        return config.properties.value(QLatin1String(name), value).trimmed() == value;
    };
    const auto partitioner = client::partitionerOf(config);
    const QString none = QStringLiteral("none");
    if (!partitioner || !isUnsetOr("partitioner", client::settingOf(*partitioner)) ||
        !isUnsetOr("compression.type", none) || !isUnsetOr("compression.codec", none) ||
        !WireClient::supportsConfig(config))
        return nullptr;
    return std::make_unique<ShortTransaction>(plan, config, topic, transactionalId);
}

} // namespace models::wire
