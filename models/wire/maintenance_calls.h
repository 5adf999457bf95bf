#pragma once
// Inside models/wire: what the files of MaintenanceClient share.

#include "models/base/reason.h"
#include "models/base/refusal.h"
#include "models/wire/maintenance_client.h"
#include "models/wire/request_router.h"

#include <future>

namespace models::wire {

inline constexpr std::int32_t kBrokerTimeoutMs = std::chrono::milliseconds(RequestRouter::kTimeout).count();

/// Sends `requestFor(broker id)` to all brokers at once.
template <class Response, class RequestFor>
std::map<int, Result<Response>> askEach(RequestRouter& router, const QList<client::Node>& brokers, const QString& what,
                                        RequestFor requestFor, Versions allowed = {}) {
    std::map<int, Result<Response>> answers;
    std::vector<std::future<void>> pending;
    for (const auto& broker : brokers) {
        std::promise<void> arrived;
        pending.push_back(arrived.get_future());
        router.runtime()->ask<Response>(
            {broker.host, broker.port}, requestFor(broker.id), what, RequestRouter::kWaitTimeout, allowed,
            [&slot = answers[broker.id], arrived = std::move(arrived)](Result<Response> answer) mutable {
                slot = std::move(answer);
                arrived.set_value();
            });
    }
    for (const auto& each : pending)
        each.wait();
    return answers;
}

/// The error of a response, or of a part of one.
template <class Part>
Result<void> errorIn(const QString& what, const Part& part) {
    if (part.errorCode == 0)
        return {};
    if constexpr (requires { part.errorMessage; })
        return std::unexpected(kafkaError(what, part.errorCode, part.errorMessage));
    else
        return std::unexpected(kafkaError(what, part.errorCode));
}

template <class Response, class Request>
Result<Response> askController(RequestRouter& router, const Request& request, const QString& what,
                               RequestRouter::Kind kind, Versions allowed = {}) {
    auto answer = TRY(router.found<Response>([&router] { return router.controller(); }, request, what, allowed, kind,
                                             [](const Response& response) { return response.errorCode; }));
    TRY(errorIn(what, answer));
    return answer;
}

template <class Response, class Request, class CodeOf>
Result<Response> askCoordinator(RequestRouter& router, const QString& group, const Request& request,
                                const QString& what, RequestRouter::Kind kind, CodeOf codeOf) {
    const auto find = [&]() -> Result<Address> {
        const auto node = TRY(router.coordinator(group));
        return Address{node.host, node.port};
    };
    return router.found<Response>(find, request, what, {}, kind, codeOf);
}

template <class Response, class Request>
Result<Response> changeAt(RequestRouter& router, int broker, const Request& request, const QString& what,
                          Versions allowed = {}) {
    const auto nodes = TRY(router.brokers());
    for (const auto& node : nodes)
        if (node.id == broker)
            return router.at<Response>({node.host, node.port}, request, what, allowed, RequestRouter::Kind::Change);
    return fail(ErrorCode::Unreachable, what, Reason::tr("broker %1 is down").arg(broker));
}

inline std::map<std::string, std::vector<std::int32_t>>
partitionsByTopic(const QList<client::TopicPartition>& partitions) {
    std::map<std::string, std::vector<std::int32_t>> topics;
    for (const auto& each : partitions)
        topics[each.topic.toStdString()].push_back(each.partition);
    return topics;
}

/// Each partition of a change succeeds or fails on its own. The error names the first that failed, and how many did.
class PartitionErrors {
public:
    /// `harmless`: an error code that means there was nothing to do.
    explicit PartitionErrors(std::int16_t harmless = 0)
        : m_harmless(harmless) {}
    template <class Part>
    void add(const std::string& topic, int partition, const Part& part) {
        ++m_all;
        m_allRefused = m_allRefused && part.errorCode != 0 && wasTurnedDown(kafkaError({}, part.errorCode));
        if (part.errorCode != 0 && part.errorCode != m_harmless && m_failed++ == 0)
            m_first = errorIn(client::partitionName({QString::fromStdString(topic), partition}), part).error();
    }
    [[nodiscard]] Result<void> result(const QString& what) const {
        if (m_failed == 0)
            return {};
        const QString why = m_all == 1
                                ? m_first.toString()
                                : Reason::tr("%1 of %2 partitions failed; %3")
                                      .arg(QString::number(m_failed), QString::number(m_all), m_first.toString());
        return std::unexpected(Error{m_first.code, what, why, m_first.kafkaCode, m_allRefused});
    }

private:
    std::int16_t m_harmless;
    int m_all = 0;
    int m_failed = 0;
    bool m_allRefused = true;
    Error m_first;
};

} // namespace models::wire
