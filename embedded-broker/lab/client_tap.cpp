// The broker's side of the inspectors. cluster/lab_inspectors.cpp is the other side.
//
//   tap          {observeSinceMs, capture, payloads, own}: what to report. `own` also captures Samsa's clients.
//   flush-tap    -> {}, after everything that was seen so far has been sent.
//   list-clients {writes?} -> {connections, writes?}. A connection has client, address, user, sinceMs and requests.
//                `writes: true` counts writes for 30 s more, and returns what client_tap_writes.h describes.
//                `writes: false` stops counting.
//   list-members -> {members}: {pid, group, id, topics} for each group of an open or recently closed connection.
//   The broker tells `tapped`: {clients, observations?, traffic?, missed?, droppedTraffic?}. `clients` describes each
//   connection that the lists name, and `missed` has the times and the number of dropped observations.
#include "embedded-broker/faults/rule.h"
#include "embedded-broker/handlers/session.h"
#include "embedded-broker/inspect/frame_text.h"
#include "embedded-broker/lab/client_tap_logs.h"
#include "embedded-broker/lab/client_tap_observations.h"
#include "embedded-broker/lab/client_tap_writes.h"
#include "embedded-broker/lab/request_subjects.h"
#include "embedded-broker/metadata/metadata_image.h"

namespace broker::lab {

namespace {

/// A request may still be running after its connection has closed.
constexpr std::size_t kClosedTapsKept = 256;
constexpr Duration kWriteCountingLasts = seconds(30);

class ClientTap final : public Part, private handlers::ClientObserver {
public:
    explicit ClientTap(const PartContext& context)
        : m_broker(context.broker)
        , m_outbox(context.supervisor, context.broker.scheduler)
        , m_logs(context) {
        context.supervisor.on("tap", [this](const Json& body, const Reply&) { configure(body); });
        context.supervisor.on("flush-tap", [this](const Json&, const Reply& reply) {
            m_outbox.flush([reply] { reply(Json::object()); });
        });
        context.supervisor.on("list-clients", [this](const Json& body, const Reply& reply) {
            const bool wantsWrites = body.contains("writes") && body.at("writes") == true;
            if (body.contains("writes"))
                countWrites(wantsWrites);
            listClients(wantsWrites, reply);
        });
        context.supervisor.on("list-members", [this](const Json&, const Reply& reply) { listMembers(reply); });
    }
    ~ClientTap() override {
        m_broker.scheduler.cancel(m_writesTimer);
        m_broker.observer = nullptr;
    }
    ClientTap(const ClientTap&) = delete;
    ClientTap& operator=(const ClientTap&) = delete;

private:
    struct CapturedRequest {
        std::int16_t apiKey = 0;
        std::int16_t version = 0;
        std::chrono::steady_clock::time_point received; ///< The scheduler's clock is constant within a turn.
    };
    struct Tapped {
        TappedPeerPtr peer;
        std::optional<ConnectionObservations> observations;
        std::map<std::int32_t, CapturedRequest> captured; ///< Those without a response, by correlation ID.
    };

    void configure(const Json& body) {
        const WallMs sinceMs = body.at("observeSinceMs");
        const bool restarts = std::exchange(m_observeSinceMs, sinceMs) != sinceMs;
        m_captures = body.at("capture");
        m_capturesPayloads = body.at("payloads");
        m_capturesOwn = body.at("own");
        updateObserver();
        trackOpenConnections();
        for (auto& [number, tapped] : m_connections) {
            if (!captures(tapped))
                tapped.captured.clear();
            if (!restarts)
                continue;
            tapped.observations.reset();
            // The check-up must know that it has not seen the beginning of this connection.
            if (sinceMs != 0)
                tapped.peer->client.sinceMs = std::min(tapped.peer->client.sinceMs, sinceMs - 1);
        }
    }

    void updateObserver() {
        const bool watches = m_observeSinceMs != 0 || m_captures || m_writes;
        m_broker.observer = watches ? static_cast<ClientObserver*>(this) : nullptr;
    }

    void countWrites(bool on) {
        m_broker.scheduler.cancel(std::exchange(m_writesTimer, 0));
        if (on) {
            if (!m_writes)
                m_writes = std::make_shared<WriteCounts>(m_broker.scheduler.wallNow());
            m_writesTimer = m_broker.scheduler.after(kWriteCountingLasts, [this] { countWrites(false); });
        } else {
            m_writes.reset();
        }
        updateObserver();
    }

    /// While the lab is not watching, the tap hears of no connection that opens or closes.
    std::vector<handlers::ClientConnection> trackOpenConnections() {
        auto open =
            m_broker.sessions != nullptr ? m_broker.sessions->clients() : std::vector<handlers::ClientConnection>();
        std::erase_if(open, [](const handlers::ClientConnection& each) { return !each.clientId; });
        std::set<std::uint64_t> kept(m_closed.begin(), m_closed.end());
        for (const auto& connection : open) {
            tappedOf(*connection.origin, *connection.clientId, connection.sinceMs, false);
            kept.insert(connection.origin->connection);
        }
        std::erase_if(m_connections, [&kept](const auto& each) { return !kept.contains(each.first); });
        return open;
    }

    void listClients(bool withWrites, const Reply& reply) {
        std::vector<std::pair<handlers::ClientConnection, TappedPeerPtr>> open;
        for (const auto& connection : trackOpenConnections())
            open.emplace_back(connection, m_connections.at(connection.origin->connection).peer);
        m_outbox.flush(
            [reply, open = std::move(open), writes = withWrites ? m_writes : nullptr, &clock = m_broker.scheduler] {
                Json connections = Json::array();
                for (const auto& [connection, peer] : open)
                    connections.push_back({{"client", toJson(peer->describe())},
                                           {"address", peer->address},
                                           {"user", connection.origin->principal},
                                           {"sinceMs", connection.sinceMs},
                                           {"requests", connection.requests}});
                Json answer{{"connections", std::move(connections)}};
                if (writes)
                    answer["writes"] = writes->report(clock.wallNow());
                reply(std::move(answer));
            });
    }

    void listMembers(const Reply& reply) {
        std::vector<std::pair<TappedPeerPtr, Json>> known;
        for (const auto& [number, tapped] : m_connections)
            if (tapped.observations)
                for (const auto& [group, each] : tapped.observations->memberships())
                    known.emplace_back(tapped.peer,
                                       Json{{"group", group}, {"id", each.memberId}, {"topics", each.topics}});
        m_outbox.flush([reply, known = std::move(known)] {
            Json members = Json::array();
            for (const auto& [peer, member] : known)
                members.emplace_back(member)["pid"] = peer->client.pid;
            reply(Json{{"members", std::move(members)}});
        });
    }

    Tapped& tappedOf(const handlers::Origin& origin, const std::string& clientId, WallMs sinceMs, bool isNew) {
        Tapped& tapped = m_connections[origin.connection];
        if (!tapped.peer)
            tapped.peer = m_outbox.makePeer(origin, clientId, sinceMs,
                                            isNew ? advertisedPortOf(m_broker, origin) : std::uint16_t{0});
        if (tapped.peer->client.name.empty()) // The client ID of an ApiVersions request that is too new is not read.
            tapped.peer->client.name = clientId;
        tapped.peer->isOwn = faults::isSamsaClient(tapped.peer->client.name);
        return tapped;
    }

    Tapped* findTapped(const handlers::Origin& origin) {
        const auto found = m_connections.find(origin.connection);
        return found == m_connections.end() ? nullptr : &found->second;
    }

    /// Returns null if the connection is not observed.
    ConnectionObservations* observationsOf(Tapped* tapped) {
        if (tapped == nullptr || m_observeSinceMs == 0 || tapped->peer->isOwn)
            return nullptr;
        if (!tapped->observations)
            tapped->observations.emplace(m_broker, m_outbox, tapped->peer);
        return &*tapped->observations;
    }

    [[nodiscard]] bool captures(const Tapped& tapped) const {
        return m_captures && (m_capturesOwn || !tapped.peer->isOwn);
    }

    [[nodiscard]] inspect::CapturedFrame capture(Bytes frame, const Result<protocol::FrameField>& fields) const {
        auto captured = inspect::captureFrame(frame, fields, m_capturesPayloads);
        for (auto& [id, name] : captured.topics)
            if (const auto* topic = m_broker.image->topic(Uuid::parse(id).value_or(Uuid{})))
                name = topic->name;
        return captured;
    }

    void requested(const handlers::RequestContext& request) override {
        Tapped& tapped = tappedOf(request.origin(), request.clientId(), m_broker.scheduler.wallNow(), true);
        if (auto* observations = observationsOf(&tapped))
            observations->requested(request);
        if (!captures(tapped) || !m_outbox.takesTraffic())
            return;
        const Bytes frame = request.frame().bytes();
        const std::int32_t correlationId = request.header().correlationId;
        tapped.captured[correlationId] = {request.apiKey(), request.version(), std::chrono::steady_clock::now()};
        m_outbox.add(tapped.peer, inspect::TrafficEvent{.correlationId = correlationId,
                                                        .apiKey = request.apiKey(),
                                                        .version = request.version(),
                                                        .frame = capture(frame, protocol::walkRequest(frame))});
    }

    void answered(const handlers::Origin& origin, std::int32_t correlationId, const Payload* response,
                  handlers::FaultMark mark) override {
        Tapped* tapped = findTapped(origin);
        if (auto* observations = observationsOf(tapped))
            observations->answered(correlationId, response, mark.responseLost);
        if (tapped == nullptr)
            return;
        const auto request = tapped->captured.extract(correlationId);
        if (!request)
            return;
        const Duration latency = std::chrono::steady_clock::now() - request.mapped().received;
        inspect::TrafficEvent event{.kind = inspect::TrafficEvent::Kind::Response,
                                    .correlationId = correlationId,
                                    .latencyUs = std::chrono::duration_cast<microseconds>(latency).count(),
                                    .fault = mark.fault,
                                    .isLost = mark.responseLost};
        if (response != nullptr)
            event.frame = captureResponse(*response, request.mapped());
        m_outbox.add(tapped->peer, std::move(event));
    }

    inspect::CapturedFrame captureResponse(const Payload& response, const CapturedRequest& request) {
        auto nothing = inspect::oversizedFrame(response.size());
        if (response.size() > inspect::kCapturedFrameBytesMax)
            return nothing;
        const auto bytes =
            m_outbox.takesTraffic() ? bytesOfResponse(response) : fail(ErrorCode::Busy, "there was too much traffic");
        if (bytes)
            return capture(asBytes(*bytes), inspect::walkAnswer(asBytes(*bytes), request.apiKey, request.version));
        nothing.problem = bytes.error().message;
        return nothing;
    }

    void closed(const handlers::Origin& origin, bool byBroker, std::int32_t fault) override {
        Tapped* tapped = findTapped(origin);
        if (tapped == nullptr)
            return;
        if (auto* observations = observationsOf(tapped))
            observations->closed(byBroker);
        if (captures(*tapped) && (!tapped->captured.empty() || m_outbox.takesTraffic()))
            m_outbox.add(tapped->peer, inspect::TrafficEvent{.kind = inspect::TrafficEvent::Kind::Closed,
                                                             .fault = fault,
                                                             .byBroker = byBroker});
        tapped->captured.clear();
        m_closed.push_back(origin.connection);
        if (m_closed.size() > kClosedTapsKept) {
            m_connections.erase(m_closed.front());
            m_closed.pop_front();
        }
    }

    void stored(const handlers::RequestContext& request, std::int16_t acks, const TopicPartition& partition,
                const Slice& batch, Offset baseOffset) override {
        Tapped* tapped = findTapped(request.origin());
        if (auto* observations = observationsOf(tapped))
            observations->stored(request, acks, partition, batch, baseOffset);
        if (m_writes && tapped != nullptr)
            m_writes->add(tapped->peer, partition.topic, batch, m_broker.scheduler.wallNow());
    }

    void fetched(const handlers::RequestContext& request, const TopicPartition& partition, Offset from, Offset next,
                 bool readCommitted) override {
        if (auto* observations = observationsOf(findTapped(request.origin())))
            observations->fetched(request, partition, from, next, readCommitted);
    }

    handlers::BrokerContext& m_broker;
    TapOutbox m_outbox;
    LogInquiries m_logs;
    WallMs m_observeSinceMs = 0; ///< Zero while the lab is not observing.
    bool m_captures = false;
    bool m_capturesPayloads = false;
    bool m_capturesOwn = false;
    std::shared_ptr<WriteCounts> m_writes; ///< Null unless writes are being counted.
    TimerId m_writesTimer = 0;
    std::map<std::uint64_t, Tapped> m_connections;
    std::deque<std::uint64_t> m_closed;
};

} // namespace

std::unique_ptr<Part> makeClientTap(const PartContext& context) {
    return std::make_unique<ClientTap>(context);
}

} // namespace broker::lab
