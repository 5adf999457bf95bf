#pragma once
// What the source files of AdminClient share.

#include "models/base/reason.h"
#include "models/client/cluster_handle.h"
#include "models/wire/access_client.h"
#include "models/wire/admin_client.h"
#include "models/wire/kafka_error.h"
#include "models/wire/maintenance_client.h"
#include "models/wire/request_router.h"

#include <QMap>

namespace models::wire {

template <class Outcomes>
Result<void> firstOf(const Result<Outcomes>& outcomes) {
    if (!outcomes)
        return std::unexpected(outcomes.error());
    if (!outcomes->isEmpty() && outcomes->first().error)
        return std::unexpected(*outcomes->first().error);
    return {};
}

/// The only result of a change of one thing.
template <class Results>
Result<void> outcomeOf(const QString& what, const Results& results) {
    if (results.empty())
        return fail(ErrorCode::Corrupt, what, Reason::tr("the broker's response is empty"));
    if (results[0].errorCode != 0)
        return std::unexpected(kafkaError(what, results[0].errorCode, results[0].errorMessage));
    return {};
}

/// The first error of several, so that a call is made again when it passes.
template <class Results>
std::int16_t firstCode(const Results& results) {
    for (const auto& each : results)
        if (each.errorCode != 0)
            return each.errorCode;
    return 0;
}
template <class Topics>
std::int16_t firstPartitionCode(const Topics& topics) {
    for (const auto& topic : topics)
        if (const auto code = firstCode(topic.partitions))
            return code;
    return 0;
}

/// The topic of a request that has a name and partitions, made when it is new.
template <class Topics>
auto& topicOf(Topics& topics, const QString& name) {
    const auto wanted = name.toStdString();
    for (auto& topic : topics)
        if (topic.name == wanted)
            return topic;
    auto& topic = topics.emplace_back();
    topic.name = wanted;
    return topic;
}

struct AdminClient::Private {
    Private(const client::ClientConfig& config, std::shared_ptr<client::ClusterHandle> handle)
        : router(config)
        , access(config, router.runtime(), router.servers()) {
        if (WireClient::supportsConfig(config))
            return;
        if (!handle) {
            auto opened = client::ClusterHandle::open(config);
            if (!opened) {
                unusable = opened.error();
                return;
            }
            handle = std::move(*opened);
        }
        library = std::move(handle);
    }
    RequestRouter router;
    AccessClient access;
    MaintenanceClient maintenance{router};
    std::shared_ptr<client::ClusterHandle> library; ///< set: it carries the requests
    std::optional<Error> unusable;

    /// By leader; partitions that have none come with the reason.
    struct PartitionsByLeader {
        QMap<int, std::pair<Address, QList<client::TopicPartition>>> leaders;
        QHash<client::TopicPartition, Error> without;
    };
    Result<PartitionsByLeader> leadersOf(const QList<client::TopicPartition>& partitions);

    /// Asks the leaders, and again those partitions whose error passes. `ask` starts a request for some of them;
    /// `Answers` are of OffsetResult.
    template <class Ask>
    Result<QList<client::OffsetResult>> ofLeaders(const QList<client::TopicPartition>& partitions, Ask ask,
                                                  std::chrono::seconds retryFor = RequestRouter::kTimeout);
    Result<QList<client::OffsetResult>> offsets(const QList<client::OffsetQuery>& queries, bool ofCommitted,
                                                std::chrono::seconds retryFor);
    /// For queries that name a partition more than once.
    Result<QList<client::OffsetResult>> offsetsInRounds(const QList<client::OffsetQuery>& queries, bool ofCommitted,
                                                        std::chrono::seconds retryFor);

    template <class Response, class Request, class CodeOf>
    Result<Response> ofController(const Request& request, const QString& what, Versions allowed, CodeOf codeOf) {
        return router.found<Response>([this] { return router.controller(); }, request, what, allowed,
                                      RequestRouter::Kind::Change, codeOf);
    }
    template <class Response, class Request, class CodeOf>
    Result<Response> ofCoordinator(const QString& group, const Request& request, const QString& what, Versions allowed,
                                   RequestRouter::Kind kind, CodeOf codeOf) {
        const auto find = [&]() -> Result<Address> {
            const auto node = router.coordinator(group);
            return node ? Result<Address>({node->host, node->port}) : std::unexpected(node.error());
        };
        return router.found<Response>(find, request, what, allowed, kind, codeOf);
    }
    Result<QList<client::CommittedOffset>> committed(const QString& group,
                                                     const QList<client::TopicPartition>& partitions, bool stable);
};

} // namespace models::wire
