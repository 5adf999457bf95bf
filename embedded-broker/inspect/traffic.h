#pragma once
// The captured exchanges, in a ring that counts what it drops. Frames are decoded only when they are listed. It has no
// clock and does no I/O. control/README.md describes the JSON.

#include "embedded-broker/inspect/captured_frame.h"
#include "embedded-broker/inspect/finding.h"
#include "embedded-broker/inspect/observation.h"

#include <deque>
#include <functional>

namespace broker::inspect {

struct TrafficEvent {
    enum class Kind : std::uint8_t { Request, Response, Closed };
    Kind kind = Kind::Request;
    WallMs atMs = 0;
    NodeId broker = kNoNode;
    std::uint64_t connection = 0; ///< The supervisor makes it unique within the cluster.
    std::int32_t correlationId = 0;
    std::int16_t apiKey = 0;
    std::int16_t version = 0;
    std::int64_t latencyUs = 0;
    std::int32_t fault = 0;
    bool isLost = false;                     ///< Response: a fault dropped it.
    bool byBroker = false;                   ///< Closed.
    std::optional<CapturedFrame> frame = {}; ///< A response has none with acks=0.
};

nlohmann::json toJson(const TrafficEvent& event);
TrafficEvent trafficEventFrom(const nlohmann::json& json);

struct TrafficLimits {
    std::size_t exchanges = 20'000;
    std::size_t bytes = 64U << 20;
};

class Traffic {
public:
    using ClientFilter = std::function<bool(const std::string& key, const std::string& name)>;

    explicit Traffic(TrafficLimits limits = {})
        : m_limits(limits) {}

    void add(const ClientInfo& client, TrafficEvent event);
    void addDropped(std::int64_t count) { m_dropped += count; }
    /// The requests that still wait for this broker, or for any, will get no captured response.
    void abandon(std::optional<NodeId> broker, const std::string& result);
    void markDuplicate(const Duplicate& duplicate);

    /// The result of the call `traffic`: what was added or changed after the cursor `after`, or the newest.
    nlohmann::json list(std::optional<std::int64_t> after, std::size_t limit, const ClientFilter& wanted);
    /// The result of the call `exchange`.
    Result<nlohmann::json> describe(std::int64_t id);

private:
    struct Exchange {
        std::int64_t id = 0;
        std::int64_t revision = 0;
        std::string client;
        std::string clientName;
        TrafficEvent request; ///< Or the event that closed a connection.
        std::optional<TrafficEvent> response;
        std::string unanswered; ///< The result of a request whose response will never be captured.
        std::optional<WallMs> reopenedAfterMs;
        std::optional<Duplicate> duplicate;
        std::int64_t first = 0;
        bool isDecoded = false; ///< Whether the next two are up to date.
        std::string summary;
        std::string error;
    };
    using RequestKey = std::pair<std::uint64_t, std::int32_t>; ///< A connection and a correlation ID.

    Exchange& append(const ClientInfo& client, TrafficEvent event);
    Exchange* find(std::int64_t id);
    Exchange* find(const RequestKey& request);
    void touch(Exchange& exchange);
    void trim();
    static void decode(Exchange& exchange);
    nlohmann::json rowOf(Exchange& exchange);

    TrafficLimits m_limits;
    std::deque<Exchange> m_exchanges; ///< Their IDs have no gaps.
    std::map<std::int64_t, std::int64_t> m_idByRevision;
    std::map<RequestKey, std::int64_t> m_idByRequest;
    std::map<std::pair<std::string, NodeId>, std::int64_t> m_lastClose; ///< By client and broker, until it reconnects.
    std::int64_t m_lastId = 0;
    std::int64_t m_lastRevision = 0;
    std::int64_t m_captured = 0;
    std::int64_t m_dropped = 0;
    std::size_t m_bytes = 0;
};

} // namespace broker::inspect
