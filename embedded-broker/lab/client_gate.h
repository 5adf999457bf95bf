#pragma once
// Applies the rules to one client connection. Requests pass one at a time and in order, so one that waits holds those
// behind it, as in Kafka. Responses wait in the session until the gate releases them.

#include "embedded-broker/handlers/broker_context.h"
#include "embedded-broker/handlers/client_faults.h"
#include "embedded-broker/lab/active_rules.h"

#include <deque>

namespace broker::lab {

/// Finds the client's process off the loop. `done` runs on the loop, with zero if there is none.
void lookUpClientPid(const handlers::BrokerContext& broker, const handlers::Origin& origin,
                     std::function<void(std::int32_t pid)> done);

class ClientGate final : public handlers::ConnectionFaults, public std::enable_shared_from_this<ClientGate> {
public:
    class Owner {
    public:
        virtual ~Owner() = default;
        /// The rules in force that concern clients of this broker, in the order in which a request meets them.
        [[nodiscard]] virtual const std::vector<ActiveRules::RulePtr>& clientRules() const = 0;
        virtual void requestArrived() = 0;
        /// The gate has become idle, or its connection has closed.
        virtual void gateChanged(ClientGate& gate) = 0;
    };

    ClientGate(Owner& owner, ActiveRules& rules, const handlers::BrokerContext& broker,
               std::shared_ptr<handlers::FaultTarget> session);
    /// Requests that still wait are dropped, and then the connection is closed.
    ~ClientGate() override;
    ClientGate(const ClientGate&) = delete;
    ClientGate& operator=(const ClientGate&) = delete;

    void take(std::uint64_t ticket, handlers::RequestContext request) override;
    Release release(std::uint64_t ticket, const Payload* response) override;
    void closed(bool byBroker) override;

    /// Releases what waits for a rule that is gone.
    void rulesChanged();

    [[nodiscard]] std::uint64_t connection() const { return m_session->origin().connection; }
    [[nodiscard]] bool isClosed() const { return m_closed; }
    [[nodiscard]] bool isIdle() const { return m_requests.empty() && !m_closesAt && !m_advancing; }
    [[nodiscard]] std::uint64_t waitingBytes() const { return m_waitingBytes; }

private:
    struct WaitingRequest {
        std::uint64_t ticket = 0;
        handlers::RequestContext request;
        Instant arrives; ///< When it reaches the broker, after the delays so far.
        bool countedAsCut = false;
        /// Set when the request is first in line: the rules that match it and have not been applied yet.
        std::optional<std::deque<ActiveRules::RulePtr>> rules = {};
    };
    struct Wait {
        ActiveRules::RulePtr rule;
        TimerId timer = 0;
    };

    /// A fetch counts for a crash only if its response has records.
    struct WatchedFetch {
        std::uint64_t ticket = 0;
        std::int16_t version = 0;
        ActiveRules::RulePtr rule;
    };

    void advance();
    /// Returns false if the first request has to wait.
    bool step();
    bool isBehindCut();
    std::deque<ActiveRules::RulePtr> rulesFor(const handlers::RequestContext& request) const;
    void decide(const ActiveRules::RulePtr& rule);
    void apply(const ActiveRules::RulePtr& rule);
    void waitUntil(Instant when, const ActiveRules::RulePtr& rule);
    handlers::RequestContext takeFirst();
    void dropRequests();

    Release releaseLast();
    void reportFetch(std::uint64_t ticket, const Payload& response);
    bool limitsResponse(std::uint64_t ticket, std::uint64_t bytes);
    void offerResponsesAt(Instant when, const ActiveRules::RulePtr& rule);
    void endWait(Wait& wait);

    /// Returns false while the client's process is needed and is being looked up.
    bool knowsProcess();
    [[nodiscard]] bool selects(const faults::Rule& rule) const;
    [[nodiscard]] std::string clientName() const;

    Owner& m_owner;
    ActiveRules& m_rules;
    const handlers::BrokerContext& m_broker;
    std::shared_ptr<handlers::FaultTarget> m_session;
    std::optional<std::int32_t> m_pid;
    bool m_lookingUp = false;
    bool m_closed = false;

    std::deque<WaitingRequest> m_requests;
    std::uint64_t m_waitingBytes = 0;
    bool m_advancing = false;
    bool m_deciding = false;
    Wait m_requestWait;
    Instant m_requestsFreeAt; ///< When a limited bandwidth has carried the last request.

    /// The ticket whose response is replaced by closing the connection. Nothing behind it runs.
    std::optional<std::uint64_t> m_closesAt;
    std::deque<WatchedFetch> m_fetches;
    Wait m_responseWait;
    Instant m_responsesFreeAt;
    std::optional<Instant> m_lastSent;
    std::optional<std::uint64_t> m_cutResponse;     ///< The last one that was counted as a hit of a cut.
    std::optional<std::uint64_t> m_limitedResponse; ///< The last one that was charged to a bandwidth.
};

} // namespace broker::lab
