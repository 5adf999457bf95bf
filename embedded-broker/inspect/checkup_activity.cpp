// What each client has done, without a judgment. It tells whether a service is ready, and why results are missing.
#include "embedded-broker/inspect/checkup.h"
#include "embedded-broker/protocol/api_table.h"

#include <nlohmann/json.hpp>

namespace broker::inspect {

namespace {

constexpr std::size_t kAbortsKeptMax = 1000;
constexpr std::size_t kProducersKeptMax = 1000;

bool isRequestOf(const NotedRequest& request, protocol::ApiKey api) {
    return request.api == static_cast<std::int16_t>(api);
}

nlohmann::json activityOf(const ObservedClient& client) {
    using enum protocol::ApiKey;
    nlohmann::json json{{"client", toJson(client.info)}, {"groups", client.groups},
                        {"wrote", client.hasWritten},    {"fetched", client.lastFetchMs != 0},
                        {"setupMs", client.lastSetupMs}, {"abortsMs", client.abortsMs},
                        {"producers", client.producers}};
    if (const NotedRequest& last = client.lastRequest; last.atMs != 0)
        json["lastRequest"] = {{"api", protocol::apiName(last.api)}, {"atMs", last.atMs}};
    if (const NotedRequest& last = client.lastInTransaction; last.atMs != 0)
        json["transaction"] = {{"ids", client.transactionalIds},
                               {"api", protocol::apiName(last.api)},
                               {"atMs", last.atMs},
                               {"open", !isRequestOf(last, EndTxn) && !isRequestOf(last, InitProducerId)}};
    return json;
}

} // namespace

void Checkup::noteActivity(ObservedClient& client, const Observation& seen) {
    using enum protocol::ApiKey;
    using Kind = Observation::Kind;
    const NotedRequest request{seen.kind == Kind::Stored ? static_cast<std::int16_t>(Produce) : seen.api, seen.atMs};
    client.hasWritten = client.hasWritten || seen.kind == Kind::Stored;
    if (seen.kind == Kind::Listed || isRequestOf(request, FindCoordinator) || isRequestOf(request, JoinGroup) ||
        isRequestOf(request, OffsetFetch))
        client.lastSetupMs = std::max(client.lastSetupMs, seen.atMs);
    if (request.api < 0 || isRequestOf(request, FindCoordinator))
        return;
    // A write and the EndTxn after it reach different brokers, which may report them in either order.
    const auto keepLater = [&request](NotedRequest& last) {
        if (request.atMs > last.atMs || (request.atMs == last.atMs && !isRequestOf(request, Produce)))
            last = request;
    };
    keepLater(client.lastRequest);
    if (!seen.inTransaction)
        return;
    keepLater(client.lastInTransaction);
    if (seen.aborts && client.abortsMs.size() < kAbortsKeptMax)
        client.abortsMs.push_back(seen.atMs);
    if (seen.producerId != kNoProducerId && client.producers.size() < kProducersKeptMax)
        client.producers[seen.producerId] = std::max(client.producers[seen.producerId], seen.producerEpoch);
}

bool Checkup::sawClient() const {
    return std::ranges::any_of(m_context.clients(), [](const auto& each) {
        return each.second.hasWritten || each.second.lastFetchMs != 0 || !each.second.groups.empty();
    });
}

nlohmann::json Checkup::activity(const std::string& topic, WallMs nowMs) const {
    using Json = nlohmann::json;
    Json clients = Json::array();
    for (const auto& [key, client] : m_context.clients())
        clients.push_back(activityOf(client));
    std::map<PartitionIndex, OffsetRanges> delivered;
    std::map<std::string, std::map<PartitionIndex, Offset>> starts;
    WallMs wentBackMs = 0;
    for (const auto& [partition, readers] : m_ledger->readers()) {
        if (partition.topic != topic)
            continue;
        for (const auto& [client, reader] : readers) {
            wentBackMs = std::max(wentBackMs, reader.wentBackMs);
            for (const auto& [from, to] : reader.delivered)
                delivered[partition.partition].add(from, to);
            if (reader.groupWithoutOffset.empty() || reader.lastMs == 0)
                continue;
            Offset& start = starts[reader.groupWithoutOffset][partition.partition];
            start = std::max(start, reader.lowest);
        }
    }
    Json ranges = Json::array();
    for (const auto& [index, offsets] : delivered)
        for (const auto& [from, to] : offsets)
            ranges.push_back({index, from, to});
    return {{"nowMs", nowMs},
            {"clients", std::move(clients)},
            {"delivered", std::move(ranges)},
            {"starts", starts},
            {"wentBackMs", wentBackMs},
            {"complete", m_context.blindnessIn(m_sinceMs, nowMs) == Blindness::None}};
}

} // namespace broker::inspect
