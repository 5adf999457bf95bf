#include "embedded-broker/inspect/traffic.h"

#include "embedded-broker/inspect/frame_text.h"
#include "embedded-broker/inspect/wording.h"
#include "embedded-broker/protocol/api_table.h"

#include <fmt/format.h>
#include <nlohmann/json.hpp>

namespace broker::inspect {

namespace {

/// One call of list() decodes about this much, so that the supervisor stays responsive.
constexpr std::size_t kDecodedBytesPerListMax = 32U << 20;
constexpr std::size_t kKeptBytesPerListMax = 2U << 20;

std::size_t weightOf(const std::optional<CapturedFrame>& frame) {
    return frame ? frame->kept.size() + frame->blanks.size() * 16 + frame->topics.size() * 128 : 0;
}

} // namespace

nlohmann::json toJson(const TrafficEvent& event) {
    return nlohmann::json::array({event.kind, event.atMs, event.connection, event.correlationId, event.apiKey,
                                  event.version, event.latencyUs, event.fault, event.isLost, event.byBroker,
                                  event.frame ? toJson(*event.frame) : nlohmann::json()});
}

TrafficEvent trafficEventFrom(const nlohmann::json& json) {
    TrafficEvent event;
    std::size_t index = 0;
    const auto read = [&](auto&... members) { (json.at(index++).get_to(members), ...); };
    read(event.kind, event.atMs, event.connection, event.correlationId, event.apiKey, event.version, event.latencyUs,
         event.fault, event.isLost, event.byBroker);
    if (!json.at(index).is_null())
        event.frame = capturedFrameFrom(json.at(index));
    return event;
}

void Traffic::add(const ClientInfo& client, TrafficEvent event) {
    const RequestKey request(event.connection, event.correlationId);
    const std::pair link(client.key(), event.broker);
    if (event.kind == TrafficEvent::Kind::Response) {
        if (Exchange* exchange = find(request); exchange != nullptr && !exchange->response) {
            m_bytes += weightOf(event.frame);
            exchange->response = std::move(event);
            exchange->isDecoded = false;
            touch(*exchange);
        }
    } else if (event.kind == TrafficEvent::Kind::Closed) {
        for (auto each = m_idByRequest.lower_bound({event.connection, std::numeric_limits<std::int32_t>::min()});
             each != m_idByRequest.end() && each->first.first == event.connection; ++each) {
            if (Exchange& exchange = *find(each->second); !exchange.response) {
                exchange.unanswered = "No response";
                exchange.request.fault = event.fault;
                touch(exchange);
            }
        }
        m_lastClose[link] = append(client, std::move(event)).id;
    } else if (event.frame) {
        if (const auto close = m_lastClose.find(link); close != m_lastClose.end()) {
            if (Exchange& closed = *find(close->second); client.sinceMs >= closed.request.atMs) {
                closed.reopenedAfterMs = client.sinceMs - closed.request.atMs;
                touch(closed);
                m_lastClose.erase(close);
            }
        }
        ++m_captured;
        m_idByRequest[request] = append(client, std::move(event)).id;
    }
    trim();
}

Traffic::Exchange& Traffic::append(const ClientInfo& client, TrafficEvent event) {
    Exchange& exchange = m_exchanges.emplace_back();
    exchange.id = ++m_lastId;
    exchange.client = client.key();
    exchange.clientName = client.name;
    m_bytes += weightOf(event.frame) + 2 * client.name.size();
    exchange.request = std::move(event);
    touch(exchange);
    return exchange;
}

Traffic::Exchange* Traffic::find(std::int64_t id) {
    if (m_exchanges.empty() || id < m_exchanges.front().id || id > m_lastId)
        return nullptr;
    return &m_exchanges[static_cast<std::size_t>(id - m_exchanges.front().id)];
}

Traffic::Exchange* Traffic::find(const RequestKey& request) {
    const auto found = m_idByRequest.find(request);
    return found == m_idByRequest.end() ? nullptr : find(found->second);
}

void Traffic::touch(Exchange& exchange) {
    m_idByRevision.erase(exchange.revision);
    exchange.revision = ++m_lastRevision;
    m_idByRevision.emplace(exchange.revision, exchange.id);
}

void Traffic::trim() {
    for (; m_exchanges.size() > m_limits.exchanges || m_bytes > m_limits.bytes; m_exchanges.pop_front()) {
        const Exchange& oldest = m_exchanges.front();
        const auto forget = [&oldest](auto& map, const auto& key) {
            if (const auto found = map.find(key); found != map.end() && found->second == oldest.id)
                map.erase(found);
        };
        forget(m_idByRevision, oldest.revision);
        forget(m_idByRequest, RequestKey(oldest.request.connection, oldest.request.correlationId));
        forget(m_lastClose, std::pair(oldest.client, oldest.request.broker));
        m_bytes -= weightOf(oldest.request.frame) + 2 * oldest.clientName.size() +
                   (oldest.response ? weightOf(oldest.response->frame) : 0);
        m_dropped += oldest.request.frame ? 1 : 0;
    }
}

void Traffic::abandon(std::optional<NodeId> broker, const std::string& result) {
    for (auto& exchange : m_exchanges) {
        if (exchange.request.frame && !exchange.response && exchange.unanswered.empty() &&
            broker.value_or(exchange.request.broker) == exchange.request.broker) {
            exchange.unanswered = result;
            touch(exchange);
        }
    }
}

void Traffic::markDuplicate(const Duplicate& duplicate) {
    Exchange* second = find(RequestKey(duplicate.second.connection, duplicate.second.correlationId));
    if (second == nullptr)
        return;
    const Exchange* first = find(RequestKey(duplicate.first.connection, duplicate.first.correlationId));
    second->duplicate = duplicate;
    second->first = first != nullptr ? first->id : 0;
    touch(*second);
}

void Traffic::decode(Exchange& exchange) {
    if (std::exchange(exchange.isDecoded, true))
        return;
    const TrafficEvent& request = exchange.request;
    if (exchange.summary.empty())
        exchange.summary = DecodedFrame(*request.frame, request.apiKey, request.version, false).summary();
    if (!exchange.response || !exchange.response->frame)
        return;
    const DecodedFrame response(*exchange.response->frame, request.apiKey, request.version, true);
    exchange.error = response.error();
    if (request.apiKey != static_cast<std::int16_t>(protocol::ApiKey::Fetch))
        return;
    // A Fetch within a session lists only what has changed, so its response says more.
    if (std::string delivered = response.summary(); !delivered.empty())
        exchange.summary = std::move(delivered);
    else
        exchange.summary += exchange.summary.empty() ? "No records" : ", no records";
}

nlohmann::json Traffic::rowOf(Exchange& exchange) {
    const TrafficEvent& request = exchange.request;
    const auto& response = exchange.response;
    nlohmann::json row{{"id", exchange.id},
                       {"atMs", request.atMs},
                       {"broker", request.broker},
                       {"client", exchange.client},
                       {"clientName", exchange.clientName},
                       {"result", ""},
                       {"isError", false},
                       {"bytes", 0}};
    if (const std::int32_t fault = response ? response->fault : request.fault; fault != 0)
        row["fault"] = fault;
    if (!request.frame) {
        row["api"] = "Disconnected";
        row["summary"] = fmt::format(
            "Closed by the {}{}", request.byBroker ? "broker" : "client",
            exchange.reopenedAfterMs ? fmt::format(", reopened after {} ms", grouped(*exchange.reopenedAfterMs)) : "");
        return row;
    }
    decode(exchange);
    row["api"] = protocol::apiName(request.apiKey);
    row["version"] = request.version;
    row["correlationId"] = request.correlationId;
    row["summary"] = exchange.summary;
    row["bytes"] = request.frame->size + (response && response->frame ? response->frame->size : 0);
    std::string result = "OK";
    if (!response) {
        result = exchange.unanswered.empty() ? "Waiting" : exchange.unanswered;
    } else if (response->isLost) {
        result = "Response lost";
        row["note"] = "The broker handled this request, but the client never received the response.";
    } else if (!response->frame) {
        result = "No response needed";
    } else {
        row["latencyMs"] = static_cast<double>(response->latencyUs) / 1000;
        if (!response->frame->problem.empty())
            result = "Not captured";
        else if (!exchange.error.empty())
            result = exchange.error;
    }
    row["isError"] = !exchange.error.empty() || exchange.duplicate || (response && response->isLost);
    if (const auto& duplicate = exchange.duplicate) {
        const Exchange* first = find(exchange.first);
        const bool lost = first != nullptr && first->response && first->response->isLost;
        result += ", stored twice";
        row["note"] =
            fmt::format("This batch was stored twice, at offsets {} and {}. The first write succeeded, but {}. {}.",
                        grouped(duplicate->first.offset), grouped(duplicate->second.offset),
                        lost ? "its response was lost" : "the client was not told so", duplicate->fix);
        row["topic"] = duplicate->partition.topic;
        row["partition"] = duplicate->partition.partition;
        row["offsets"] = {duplicate->first.offset, duplicate->second.offset};
        if (first != nullptr)
            row["first"] = first->id;
    }
    row["result"] = result;
    return row;
}

nlohmann::json Traffic::list(std::optional<std::int64_t> after, std::size_t limit, const ClientFilter& wanted) {
    const auto isWanted = [&](const Exchange& exchange) { return wanted(exchange.client, exchange.clientName); };
    // A cursor from the future comes from before the supervisor was started again.
    auto each = m_idByRevision.upper_bound(after.value_or(0) > m_lastRevision ? 0 : after.value_or(m_lastRevision));
    for (std::size_t count = 0; !after && count < limit && each != m_idByRevision.begin();)
        count += isWanted(*find((--each)->second)) ? 1 : 0;

    std::map<std::int64_t, nlohmann::json> rows;
    std::size_t decodedBytes = 0;
    std::size_t keptBytes = 0;
    for (; each != m_idByRevision.end() && rows.size() < limit && decodedBytes < kDecodedBytesPerListMax &&
           keptBytes < kKeptBytesPerListMax;
         ++each) {
        Exchange& exchange = *find(each->second);
        if (!isWanted(exchange))
            continue;
        const bool wasDecoded = exchange.isDecoded;
        const nlohmann::json& row = rows[exchange.id] = rowOf(exchange);
        if (wasDecoded)
            continue;
        decodedBytes += std::min(row.at("bytes").get<std::size_t>(), kCapturedFrameBytesMax);
        keptBytes += weightOf(exchange.request.frame) + (exchange.response ? weightOf(exchange.response->frame) : 0);
    }
    nlohmann::json exchanges = nlohmann::json::array();
    for (auto& [id, row] : rows)
        exchanges.push_back(std::move(row));
    return {{"exchanges", std::move(exchanges)},
            {"next", each == m_idByRevision.end() ? m_lastRevision : each->first - 1},
            {"captured", m_captured},
            {"dropped", m_dropped}};
}

Result<nlohmann::json> Traffic::describe(std::int64_t id) {
    Exchange* exchange = find(id);
    if (exchange == nullptr)
        return fail(ErrorCode::NotFound, id > 0 && id <= m_lastId
                                             ? fmt::format("exchange {} was dropped to make room for newer ones", id)
                                             : fmt::format("there is no exchange {}", id));
    nlohmann::json json = rowOf(*exchange);
    const TrafficEvent& request = exchange->request;
    json["request"] = {{"fields", nlohmann::json::array()}, {"bytes", ""}, {"size", 0}};
    json["payloads"] = false;
    const auto addSide = [&](const char* name, const std::optional<CapturedFrame>& frame, bool isResponse) {
        if (!frame)
            return;
        json[name] = DecodedFrame(*frame, request.apiKey, request.version, isResponse).toJson();
        if (frame->hasPayloads)
            json["payloads"] = true;
    };
    addSide("request", request.frame, false);
    if (exchange->response)
        addSide("response", exchange->response->frame, true);
    return json;
}

} // namespace broker::inspect
