#include "app/demo/past_writer.h"

#include "app/demo/held_group.h"
#include "app/demo/past.h"
#include "embedded-broker/base/java_hash.h"
#include "embedded-broker/protocol/kafka_error.h"
#include "embedded-broker/protocol/messages/list_offsets_request.h"
#include "embedded-broker/protocol/messages/list_offsets_response.h"
#include "embedded-broker/protocol/messages/metadata_request.h"
#include "embedded-broker/protocol/messages/metadata_response.h"
#include "embedded-broker/protocol/messages/produce_request.h"
#include "embedded-broker/protocol/messages/produce_response.h"

#include <QDateTime>
#include <future>
#include <list>

namespace app::demo {
namespace {

namespace protocol = broker::protocol;
using namespace Qt::StringLiterals;
using broker::TopicPartition;
using models::ErrorCode;
using models::Result;
using models::wire::Address;
using models::wire::RequestRouter;

/// A batch holds so much of a partition's past. A broker unpacks one to find an offset by its timestamp.
constexpr std::int64_t kBatchSpanMs = 10 * 60'000;
constexpr const char* kPastTopics[] = {kOrders, kPayments, kShipments, kRefunds, kDeadOrders, kOffsetsTopic};
constexpr models::wire::Versions kProducesByName{.first = 7, .last = 12};

/// Kafka lets only this client ID write to internal topics.
models::client::ClientConfig asAdminClient(models::client::ClientConfig config) {
    config.set(u"client.id"_s, u"__admin_client"_s);
    return config;
}

struct Layout {
    std::map<std::string, Present::Topic> topics;
    std::map<TopicPartition, Address> leaders;
};

/// Nothing if a topic or a leader is missing, as it may be just after the topics were created.
std::optional<Layout> layoutOf(const protocol::MetadataResponse& metadata) {
    Layout layout;
    for (const auto& topic : metadata.topics) {
        if (topic.errorCode != 0 || !topic.name)
            return std::nullopt;
        Present::Topic& described = layout.topics[*topic.name];
        described = {topic.topicId, std::vector<std::int32_t>(topic.partitions.size())};
        for (const auto& partition : topic.partitions) {
            const auto leader = std::ranges::find(metadata.brokers, partition.leaderId,
                                                  &protocol::MetadataResponse::MetadataResponseBroker::nodeId);
            if (leader == metadata.brokers.end())
                return std::nullopt;
            described.leaderEpochs.at(static_cast<std::size_t>(partition.partitionIndex)) = partition.leaderEpoch;
            layout.leaders[{*topic.name, partition.partitionIndex}] = {QString::fromStdString(leader->host),
                                                                       leader->port};
        }
    }
    return layout;
}

class PastWriter {
public:
    PastWriter(const models::client::ClientConfig& config, const PastOptions& options)
        : m_config(config)
        , m_options(options)
        , m_router(asAdminClient(config)) {}

    Result<void> run() {
        m_layout = TRY(readLayout());
        if (!TRY(isUntouched()))
            return {};
        for (const ShopGroup* group : kSampleGroups)
            TRY(m_groups.emplace_back(m_config, *group).hold());
        if (const auto started = m_options.startMembers(); !started)
            return models::fail(ErrorCode::Invalid, {}, QString::fromStdString(started.error().message));
        Present present{QDateTime::currentMSecsSinceEpoch(), m_layout.topics, {}};
        for (auto& held : m_groups)
            present.members[&held.group()] = TRY(held.awaitMembers());
        if (!TRY(isUntouched())) // Apache Kafka 4 writes a record as soon as a group is joined.
            return {};

        Past past(m_options.shop, m_options.rate, m_options.schemaId, std::move(present));
        TRY(writeUntilNow(past));
        for (auto& held : m_groups)
            TRY(held.commit(past.commitsOf(held.group())));
        return {};
    }

private:
    Result<Layout> readLayout() {
        protocol::MetadataRequest request;
        request.allowAutoTopicCreation = false;
        request.topics.emplace();
        for (const char* topic : kPastTopics)
            request.topics->emplace_back().name = topic;
        const auto until = std::chrono::steady_clock::now() + RequestRouter::kTimeout;
        for (int attempt = 0;; ++attempt) {
            if (auto layout = layoutOf(TRY(m_router.any<protocol::MetadataResponse>(request, {}))))
                return std::move(*layout);
            if (!m_router.restBefore(until, attempt))
                return models::fail(ErrorCode::TimedOut, {}, u"a partition has no leader"_s);
        }
    }

    /// Returns what `answerIn` finds in the response: the partition's part, which has no error. Any thread.
    template <class Response, class Request, class AnswerIn>
    auto askLeader(const TopicPartition& partition, const Request& request, models::wire::Versions versions,
                   AnswerIn answerIn) -> Result<std::invoke_result_t<AnswerIn, const Response&>> {
        const auto leader = [&, isFirst = true]() mutable -> Result<Address> {
            if (std::exchange(isFirst, false))
                return m_layout.leaders.at(partition);
            return TRY(readLayout()).leaders.at(partition);
        };
        const auto codeOf = [&answerIn](const Response& response) {
            using enum protocol::KafkaError;
            const auto error = static_cast<protocol::KafkaError>(answerIn(response).errorCode);
            const bool isTooNew =
                error == UnknownTopicOrPartition || error == OffsetNotAvailable || error == NotEnoughReplicas;
            return protocol::code(isTooNew ? LeaderNotAvailable : error); // The router repeats the request then.
        };
        const QString topic = QString::fromStdString(partition.topic);
        auto answer = answerIn(
            TRY(m_router.found<Response>(leader, request, topic, versions, RequestRouter::Kind::Change, codeOf)));
        if (answer.errorCode != 0)
            return std::unexpected(models::wire::kafkaError(topic, answer.errorCode));
        return answer;
    }

    Result<std::int64_t> endOf(const TopicPartition& partition) {
        protocol::ListOffsetsRequest request;
        request.replicaId = -1;
        request.topics.emplace_back().name = partition.topic;
        auto& asked = request.topics.back().partitions.emplace_back();
        asked.partitionIndex = partition.partition;
        asked.timestamp = -1;
        const auto answerIn = [](const auto& response) { return response.topics.at(0).partitions.at(0); };
        return TRY(askLeader<protocol::ListOffsetsResponse>(partition, request, {}, answerIn)).offset;
    }

    Result<bool> isUntouched() {
        const auto count = static_cast<std::int32_t>(m_layout.topics.at(kOffsetsTopic).leaderEpochs.size());
        for (const auto& [partition, leader] : m_layout.leaders) {
            const auto isThere = [index = partition.partition, count](const ShopGroup* group) {
                return broker::partitionOfId(group->name, count) == index;
            };
            if (partition.topic == kOffsetsTopic && std::ranges::none_of(kSampleGroups, isThere))
                continue;
            if (TRY(endOf(partition)) > 0)
                return false;
        }
        return true;
    }

    Result<void> write(const PastBatch& batch) {
        protocol::ProduceRequest request;
        request.acks = -1;
        request.timeoutMs = static_cast<std::int32_t>(std::chrono::milliseconds(RequestRouter::kTimeout).count());
        request.topicData.emplace_back().name = batch.partition.topic;
        auto& data = request.topicData.back().partitionData.emplace_back();
        data.index = batch.partition.partition;
        data.records = batch.bytes;
        const auto answerIn = [](const auto& response) { return response.responses.at(0).partitionResponses.at(0); };
        const auto answer =
            TRY(askLeader<protocol::ProduceResponse>(batch.partition, request, kProducesByName, answerIn));
        if (answer.baseOffset != batch.firstOffset)
            return models::fail(ErrorCode::Invalid, QString::fromStdString(batch.partition.topic),
                                u"it got other messages in the meantime"_s);
        return {};
    }

    /// The next batches are made while the last ones are written.
    Result<void> writeUntilNow(Past& past) {
        std::vector<PastBatch> batches = past.advanceTo(past.timeMs() + kBatchSpanMs);
        for (bool hasArrived = false; !batches.empty() && !m_options.stop;) {
            std::vector<std::future<Result<void>>> writes;
            for (auto& batch : std::exchange(batches, {}))
                writes.push_back(std::async(std::launch::async, &PastWriter::write, this, std::move(batch)));
            if (!hasArrived) {
                const std::int64_t nowMs = QDateTime::currentMSecsSinceEpoch();
                hasArrived = past.timeMs() + kBatchSpanMs >= nowMs;
                batches = past.advanceTo(std::min(past.timeMs() + kBatchSpanMs, nowMs));
            }
            for (auto& each : writes)
                TRY(each.get());
            for (auto& held : m_groups)
                TRY(held.keepHolding());
        }
        if (!batches.empty())
            return models::fail(ErrorCode::Cancelled, {}, u"the demo was stopped"_s);
        return {};
    }

    const models::client::ClientConfig& m_config;
    const PastOptions& m_options;
    RequestRouter m_router;
    Layout m_layout;
    std::list<HeldGroup> m_groups;
};

} // namespace

broker::Result<void> writePast(const models::client::ClientConfig& config, const PastOptions& options) {
    if (const auto written = PastWriter(config, options).run(); !written)
        return broker::fail(broker::ErrorCode::Unavailable, written.error().toString().toStdString());
    return {};
}

} // namespace app::demo
