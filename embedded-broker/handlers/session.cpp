#include "embedded-broker/handlers/session.h"

#include "embedded-broker/base/descriptor_budget.h"
#include "embedded-broker/base/log.h"
#include "embedded-broker/handlers/client_faults.h"
#include "embedded-broker/handlers/dispatch.h"
#include "embedded-broker/handlers/request_limits.h"

#include <algorithm>
#include <deque>
#include <fmt/format.h>
#include <tuple>
#include <utility>

namespace broker::handlers {

namespace {

// Kafka has one request of a connection at a time in its hands. Here they overlap, so that one sync serves many; what a
// client can make the broker hold is bounded all the same. Beyond these limits nothing more is read from it until
// answers have left.
constexpr std::size_t kRequestsMax = 1000; ///< of one connection without an answer yet
constexpr std::uint64_t kUnansweredBytesMax =
    16U << 20; ///< of those, and of answers that wait for the one of an earlier request
constexpr std::uint64_t kUnreadBytesMax = 64U << 20; ///< of answers that the client has not read

const std::shared_ptr<const ListenerSecurity>& openListener() {
    static const std::shared_ptr<const ListenerSecurity> open = std::make_shared<ListenerSecurity>();
    return open;
}

} // namespace

class Session final : public FaultTarget, public std::enable_shared_from_this<Session> {
public:
    Session(Sessions& sessions, std::shared_ptr<Connection> connection, const Sessions::ListenerFacts& listener, std::uint64_t number)
        : m_sessions(&sessions), m_connection(std::move(connection)), m_open(std::make_shared<bool>(true)),
          m_security(listener.security ? listener.security : openListener()), m_auth(sessions.m_broker, *m_security) {
        auto origin = std::make_shared<Origin>();
        origin->role = listener.role;
        origin->listener = listener.name;
        origin->interBroker = listener.interBroker && !m_security->linkSecret;
        if (!m_security->sasl)
            if (const std::string subject = m_connection->peerSubject(); !subject.empty())
                origin->principal = "User:" + subject;
        origin->clientHost = m_connection->peerHost();
        origin->clientAddress = m_connection->peer();
        origin->connection = number;
        origin->open = m_open;
        origin->clientSoftware = std::make_shared<std::pair<std::string, std::string>>();
        m_origin = std::move(origin);
        if (m_auth.required())
            m_connection->setFrameBytesMax(kFrameBytesBeforeLogin);
    }

    void start() {
        m_auth.onIdentity([this](const SessionAuth::Identity& identity) { known(identity); });
        m_lastUsed = m_sessions->m_broker.scheduler.now();
        m_sinceMs = m_sessions->m_broker.scheduler.wallNow();
        adjustReading();
        m_connection->setHandler({[self = weak_from_this()](Slice frame) {
                                      if (const auto session = self.lock())
                                          session->take(std::move(frame));
                                  },
                                  [self = weak_from_this()](CloseReason) {
                                      if (const auto session = self.lock())
                                          session->closed(false, 0);
                                  }});
    }

    /// The place of one answer among those of its connection.
    void put(std::uint64_t ticket, std::optional<Payload> answer) {
        if (!*m_open)
            return;
        auto& slot = m_slots[static_cast<std::size_t>(ticket - m_firstTicket)];
        slot.done = true;
        m_unansweredBytes -= std::exchange(slot.bytes, answer ? answer->size() : 0);
        m_unansweredBytes += slot.bytes;
        slot.answer = std::move(answer);
        sendResponses();
    }

    void sendResponses() override {
        using Release = ConnectionFaults::Release;
        if (!*m_open)
            return;
        while (!m_slots.empty() && m_slots.front().done) {
            Slot& slot = m_slots.front();
            ConnectionFaults* gate = faults();
            const Payload* response = slot.answer ? &*slot.answer : nullptr;
            const auto release = gate != nullptr ? gate->release(m_firstTicket, response) : Release::Send;
            if (release == Release::Wait)
                break;
            if (ClientObserver* tap = observer(); tap != nullptr && (release == Release::Send || slot.answer))
                tap->answered(*m_origin, slot.correlationId, response, slot.mark);
            if (release == Release::Close)
                return disconnect(slot.mark.fault);
            m_unansweredBytes -= slot.bytes;
            if (slot.answer)
                m_connection->send(std::move(*slot.answer));
            m_slots.pop_front();
            ++m_firstTicket;
        }
        if (m_ending && m_slots.empty())
            return close();
        adjustReading();
    }

    void refuse(const std::string& why, std::int32_t fault = 0) {
        if (!*m_open)
            return;
        log::warning("handlers", "closing the connection from {}: {}", m_origin->clientAddress, why);
        disconnect(fault);
    }

    void close() { disconnect(0); }

    void disconnect(std::int32_t fault) override {
        if (!*m_open)
            return;
        m_connection->close();
        closed(true, fault);
    }

    void run(RequestContext request) override {
        if (m_auth.take(request) == SessionAuth::Verdict::Pass)
            dispatchWithinQuotas(std::move(request));
    }

    void mark(std::uint64_t ticket, FaultMark fault) override {
        if (Slot* slot = slotOf(ticket))
            slot->mark = fault;
    }

    void forgetFaults() override { m_faults = nullptr; }
    [[nodiscard]] const Origin& origin() const override { return *m_origin; }
    [[nodiscard]] const std::string& clientId() const override { return m_clientId; }
    [[nodiscard]] bool hasUnsentBytes() const override { return m_connection->queuedBytes() > 0; }

    [[nodiscard]] bool isClient() const { return m_origin->role == Role::Broker && !isPeer() && !m_provesLink; }
    [[nodiscard]] ClientConnection describe() const {
        return {m_origin, m_requests > 0 ? std::optional(m_clientId) : std::nullopt, m_sinceMs, m_requests};
    }

    void recheck() {
        if (*m_open)
            adjustReading();
    }
    [[nodiscard]] Instant lastUsed() const { return m_lastUsed; }
    [[nodiscard]] bool waiting() const { return !m_slots.empty(); }
    [[nodiscard]] bool isPeer() const { return m_origin->interBroker; }
    /// The owner goes away.
    void detach() {
        *m_open = false;
        m_sessions = nullptr;
        m_connection->close();
    }

private:
    struct Slot {
        std::uint64_t bytes = 0; ///< of the request, then of its answer
        bool done = false;
        std::optional<Payload> answer;
        std::int32_t correlationId = 0;
        FaultMark mark;
    };

    class Path final : public ReplyPath {
    public:
        Path(std::weak_ptr<Session> session, std::uint64_t ticket) : m_session(std::move(session)), m_ticket(ticket) {}
        void answer(Payload response) override {
            if (const auto session = m_session.lock())
                session->put(m_ticket, std::move(response));
        }
        void nothing() override {
            if (const auto session = m_session.lock())
                session->put(m_ticket, std::nullopt);
        }
        void refuse(std::string why) override {
            if (const auto session = m_session.lock()) {
                const Slot* slot = session->slotOf(m_ticket);
                session->refuse(why, slot != nullptr ? slot->mark.fault : 0);
            }
        }
        void end() override {
            if (const auto session = m_session.lock())
                session->end();
        }
        void mute(Duration duration) override {
            if (const auto session = m_session.lock())
                session->mute(duration);
        }

    private:
        std::weak_ptr<Session> m_session;
        std::uint64_t m_ticket;
    };

    void take(Slice frame) {
        if (!*m_open)
            return;
        m_lastUsed = m_sessions->m_broker.scheduler.now();
        const auto self = shared_from_this();
        if (m_auth.takesRawTokens())
            return takeRaw(frame);
        const std::uint64_t ticket = m_firstTicket + m_slots.size();
        m_slots.emplace_back().bytes = frame.size();
        m_unansweredBytes += frame.size();
        auto path = std::make_unique<Path>(weak_from_this(), ticket);
        protocol::Reader reader(frame);
        auto header = admitRequest(m_sessions->m_broker, reader);
        if (!header)
            return path->refuse(header.error().message);
        RequestContext request(std::move(*header), m_origin, std::move(frame), reader.position(), m_lastUsed, std::move(path));
        m_slots.back().correlationId = request.header().correlationId;
        if (m_requests++ == 0) {
            m_clientId = request.clientId();
            m_provesLink = m_auth.beginsLinkProof(request);
        }
        if (ClientObserver* tap = observer())
            tap->requested(request);
        if (ConnectionFaults* gate = faults())
            gate->take(ticket, std::move(request));
        else
            run(std::move(request));
        if (*m_open)
            adjustReading();
    }

    [[nodiscard]] ClientObserver* observer() const {
        ClientObserver* tap = m_sessions->m_broker.observer;
        return tap != nullptr && isClient() ? tap : nullptr;
    }

    ConnectionFaults* faults() {
        if (ClientFaults* all = m_sessions->m_broker.faults; all != nullptr && m_faults == nullptr && isClient())
            m_faults = all->attach(shared_from_this());
        return m_faults;
    }

    /// Null if the response has been sent or the connection has closed.
    Slot* slotOf(std::uint64_t ticket) {
        const std::uint64_t index = ticket - m_firstTicket;
        return index < m_slots.size() ? &m_slots[static_cast<std::size_t>(index)] : nullptr;
    }

    /// Closes the connection behind the last response, which a fault may still be holding back.
    void end() {
        m_ending = true;
        if (m_faults == nullptr || m_slots.empty())
            close();
    }

    void dispatchWithinQuotas(RequestContext request) {
        BrokerContext& broker = m_sessions->m_broker;
        // A connection is counted at its first request: by then a node has proved that it is one.
        if (!std::exchange(m_counted, true) && !m_origin->interBroker) {
            if (const Duration delay = broker.quotas.chargeConnection(m_origin->clientHost); delay > Duration{}) {
                m_rejected = std::move(request);
                return mute(delay);
            }
        }
        if (!broker.quotas.beginRequest(request))
            return dispatchAs(broker, m_origin->role, std::move(request));
        const auto start = std::chrono::steady_clock::now(); // the scheduler's clock stands still within a turn
        dispatchAs(broker, m_origin->role, request);
        broker.quotas.chargeRequestTime(request, std::chrono::steady_clock::now() - start);
    }

    void mute(Duration duration) {
        if (!*m_open)
            return;
        Scheduler& scheduler = m_sessions->m_broker.scheduler;
        m_mutedUntil = std::max(m_mutedUntil, scheduler.now() + duration);
        scheduler.cancel(m_muteTimer);
        m_muteTimer = scheduler.at(m_mutedUntil, [self = weak_from_this()] {
            if (const auto session = self.lock())
                session->unmute();
        });
        adjustReading();
    }

    void unmute() {
        m_muteTimer = 0;
        if (m_rejected)
            close();
        recheck();
        if (*m_open && !m_reading)
            watchQueue();
    }

    /// The bytes of a login that began with an old handshake: its answers have no header either.
    void takeRaw(const Slice& token) {
        const auto answer = m_auth.takeRaw(token.text());
        if (!answer)
            return refuse(answer.error().message);
        Payload payload;
        payload.append(Slice::copy(*answer));
        m_connection->send(std::move(payload));
    }

    void known(const SessionAuth::Identity& identity) {
        auto origin = std::make_shared<Origin>(*m_origin);
        origin->principal = identity.principal;
        origin->byToken = identity.byToken;
        origin->interBroker = origin->interBroker || identity.peer;
        m_origin = std::move(origin);
        if (m_security->frameBytesMax > 0)
            m_connection->setFrameBytesMax(m_security->frameBytesMax);
    }

    [[nodiscard]] bool held() const {
        return m_muteTimer != 0 || (m_sessions->m_held && m_origin->role == Role::Broker);
    }

    void adjustReading() {
        // A request carries the principal that is known when it is read, so none is read behind a login that waits.
        const std::size_t requestsMax = m_faults != nullptr && m_auth.required() ? 1 : kRequestsMax;
        const bool few = m_slots.size() < requestsMax && m_unansweredBytes < kUnansweredBytesMax;
        const bool reading = !held() && few && m_connection->queuedBytes() < kUnreadBytesMax;
        if (reading == m_reading)
            return;
        m_reading = reading;
        m_connection->setReading(reading);
        if (!reading && !held() && few)
            watchQueue();
    }

    /// Nobody says when a queue has drained: looked at again while it is full, which is rare.
    void watchQueue() {
        m_sessions->m_broker.scheduler.after(milliseconds(20), [self = weak_from_this()] {
            const auto session = self.lock();
            if (!session || !*session->m_open || session->m_reading)
                return;
            session->adjustReading();
            if (!session->m_reading)
                session->watchQueue();
        });
    }

    void closed(bool byBroker, std::int32_t fault) {
        if (!*m_open)
            return;
        *m_open = false;
        m_slots.clear();
        m_sessions->m_broker.scheduler.cancel(std::exchange(m_muteTimer, 0));
        const auto self = shared_from_this();
        if (ClientObserver* tap = observer())
            tap->closed(*m_origin, byBroker, fault);
        if (m_faults != nullptr)
            m_faults->closed(byBroker);
        m_sessions->forget(m_origin->connection);
    }

    Sessions* m_sessions;
    std::shared_ptr<Connection> m_connection;
    std::shared_ptr<bool> m_open;
    std::shared_ptr<const ListenerSecurity> m_security;
    SessionAuth m_auth;
    std::shared_ptr<const Origin> m_origin;
    std::deque<Slot> m_slots;
    std::uint64_t m_firstTicket = 0;
    std::uint64_t m_unansweredBytes = 0;
    Instant m_lastUsed;
    bool m_reading = true;
    Instant m_mutedUntil;
    TimerId m_muteTimer = 0;
    bool m_counted = false;                   ///< against the connection rate of its address
    std::optional<RequestContext> m_rejected; ///< over that rate: unanswered until the connection is closed
    std::string m_clientId;
    WallMs m_sinceMs = 0;
    std::uint64_t m_requests = 0;
    bool m_provesLink = false; ///< Its first request began a node's proof.
    bool m_ending = false;
    ConnectionFaults* m_faults = nullptr;
};

Sessions::Sessions(BrokerContext& broker, Duration idleMax) : m_broker(broker), m_idleMax(idleMax) {}

Sessions::~Sessions() { closeAll(); }

void Sessions::closeAll() {
    m_broker.scheduler.cancel(std::exchange(m_idleTimer, 0));
    auto sessions = std::move(m_sessions);
    m_sessions.clear();
    for (auto& [number, session] : sessions)
        session->detach();
}

void Sessions::accept(std::shared_ptr<Connection> connection, const ListenerFacts& listener) {
    if (const auto& budget = descriptorBudget(); m_sessions.size() >= budget.connections) {
        // Idle connections must neither lock clients out nor take the descriptors that logs need.
        const auto leastNeeded = std::ranges::min_element(m_sessions, {}, [](const auto& each) {
            return std::tuple(each.second->isPeer(), each.second->waiting(), each.second->lastUsed());
        });
        const auto session = leastNeeded->second; // closing erases the entry
        session->refuse(
            fmt::format("it was idle the longest, and a limit of {} open files (ulimit -n) allows only {} connections",
                        budget.limit, budget.connections));
    }
    const std::uint64_t number = m_next++;
    const auto session = std::make_shared<Session>(*this, std::move(connection), listener, number);
    m_sessions.emplace(number, session);
    session->start();
    if (m_idleTimer == 0 && m_idleMax > Duration::zero())
        m_idleTimer = m_broker.scheduler.after(m_idleMax, [this] { closeIdle(); });
}

void Sessions::serve() {
    m_held = false;
    for (const auto& [number, session] : std::map(m_sessions))
        session->recheck();
}

std::vector<ClientConnection> Sessions::clients() const {
    std::vector<ClientConnection> all;
    for (const auto& [number, session] : m_sessions)
        if (session->isClient())
            all.push_back(session->describe());
    return all;
}

bool Sessions::disconnect(std::uint64_t connection, std::int32_t fault) {
    const auto found = m_sessions.find(connection);
    if (found == m_sessions.end())
        return false;
    const auto session = found->second; // closing erases the entry
    session->disconnect(fault);
    return true;
}

void Sessions::forget(std::uint64_t number) {
    m_sessions.erase(number);
    for (const auto& watcher : m_watchers)
        watcher(number);
}

void Sessions::closeIdle() {
    // One timer for all: an idle connection lives at most twice the limit, and an idle broker wakes once in ten minutes for it.
    m_idleTimer = 0;
    const Instant before = m_broker.scheduler.now() - m_idleMax;
    std::vector<std::shared_ptr<Session>> idle;
    for (const auto& [number, session] : m_sessions)
        if (session->lastUsed() <= before && !session->waiting())
            idle.push_back(session);
    for (const auto& session : idle)
        session->close();
    if (!m_sessions.empty())
        m_idleTimer = m_broker.scheduler.after(m_idleMax, [this] { closeIdle(); });
}

} // namespace broker::handlers
