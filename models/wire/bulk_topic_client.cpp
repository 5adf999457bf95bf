#include "models/wire/bulk_topic_client.h"

#include "embedded-broker/protocol/messages/create_partitions_request.h"
#include "embedded-broker/protocol/messages/create_partitions_response.h"
#include "embedded-broker/protocol/messages/create_topics_request.h"
#include "embedded-broker/protocol/messages/create_topics_response.h"
#include "embedded-broker/protocol/messages/delete_topics_request.h"
#include "embedded-broker/protocol/messages/delete_topics_response.h"
#include "models/base/reason.h"
#include "models/base/refusal.h"
#include "models/wire/request_router.h"

namespace models::wire {
namespace {

constexpr std::int32_t kBulkTimeoutMs = std::chrono::milliseconds(RequestRouter::kTimeout).count();

/// `results` points to the response's list of topics. `what` has a placeholder for a topic's name.
template <class Response, class Request, class Results>
Result<void> sendForTopics(RequestRouter& router, const Request& request, Results Response::* results,
                           const QString& what, Versions allowed = {}) {
    // The request is repeated only if no topic was changed.
    const auto commonCode = [results](const Response& response) -> std::int16_t {
        const auto& all = response.*results;
        const auto isRefused = [](const auto& each) { return each.errorCode != 0; };
        return !all.empty() && std::ranges::all_of(all, isRefused) ? all[0].errorCode : std::int16_t{0};
    };
    const auto answer =
        TRY(router.found<Response>([&router] { return router.controller(); }, request, what.arg(Attempt::tr("topics")),
                                   allowed, RequestRouter::Kind::Change, commonCode));
    for (const auto& each : answer.*results)
        if (each.errorCode != 0) {
            const std::optional<std::string> name = each.name;
            Error error =
                kafkaError(what.arg(QString::fromStdString(name.value_or(""))), each.errorCode, each.errorMessage);
            error.changedNothing = std::ranges::all_of(answer.*results, [](const auto& one) {
                return one.errorCode != 0 && wasTurnedDown(kafkaError({}, one.errorCode));
            });
            return std::unexpected(error);
        }
    return {};
}

} // namespace

BulkTopicClient::BulkTopicClient(const client::ClientConfig& config)
    : m_router(std::make_unique<RequestRouter>(config)) {}

BulkTopicClient::~BulkTopicClient() = default;

void BulkTopicClient::cancel() {
    m_router->cancel();
}

Result<void> BulkTopicClient::create(const client::ApprovedPlan&, const QList<client::NewTopic>& topics) {
    protocol::CreateTopicsRequest request;
    request.timeoutMs = kBulkTimeoutMs;
    Versions allowed;
    for (const auto& topic : topics) {
        auto& each = request.topics.emplace_back();
        each.name = topic.name.toStdString();
        each.numPartitions = topic.partitions;
        each.replicationFactor = static_cast<std::int16_t>(topic.replicationFactor);
        for (const auto& [name, value] : topic.configs.asKeyValueRange()) {
            auto& config = each.configs.emplace_back();
            config.name = name.toStdString();
            config.value = value.toStdString();
        }
        if (topic.partitions < 0 || topic.replicationFactor < 0)
            allowed.first = 4; // Kafka 2.4 introduced the broker's defaults.
    }
    return sendForTopics(*m_router, request, &protocol::CreateTopicsResponse::topics, Attempt::tr("create %1"),
                         allowed);
}

Result<void> BulkTopicClient::remove(const client::ApprovedPlan&, const QStringList& topics) {
    protocol::DeleteTopicsRequest request;
    request.timeoutMs = kBulkTimeoutMs;
    for (const auto& topic : topics) {
        request.topicNames.push_back(topic.toStdString()); // Up to version 5.
        request.topics.emplace_back().name = topic.toStdString();
    }
    return sendForTopics(*m_router, request, &protocol::DeleteTopicsResponse::responses, Attempt::tr("delete %1"));
}

Result<void> BulkTopicClient::addPartitions(const client::ApprovedPlan&, const QMap<QString, int>& totals) {
    protocol::CreatePartitionsRequest request;
    request.timeoutMs = kBulkTimeoutMs;
    for (const auto& [name, total] : totals.asKeyValueRange()) {
        auto& each = request.topics.emplace_back();
        each.name = name.toStdString();
        each.count = total;
        each.assignments = std::nullopt; // The controller places them.
    }
    return sendForTopics(*m_router, request, &protocol::CreatePartitionsResponse::results,
                         Attempt::tr("add partitions to %1"));
}

} // namespace models::wire
