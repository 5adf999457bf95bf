// Faults of clients' connections and requests. Each connection gets a ClientGate while a rule concerns clients.
//
// From the supervisor:
//   disconnect {id, words}   closes the selected connections, and answers {done, hits}
//   watch-first-request {}   asks for one `first-request {}` when an application next sends a request

#include "embedded-broker/handlers/session.h"
#include "embedded-broker/lab/client_gate.h"
#include "embedded-broker/lab/link.h"
#include "embedded-broker/lab/parts.h"
#include "embedded-broker/lab/request_subjects.h"

#include <algorithm>

namespace broker::lab {
namespace {

// Clients that time out under a cut leave requests behind. Beyond these limits the oldest connection's are lost, as
// when TCP gives up.
constexpr std::size_t kAbandonedConnectionsMax = 1000;
constexpr std::uint64_t kAbandonedBytesMax = 64U << 20;

/// A request meets the network first, then the broker's queue and its handler; its response is lost last.
int stageOfRequest(faults::Verb verb) {
    using faults::Verb;
    constexpr std::array kStages{Verb::Cut,        Verb::Delay, Verb::Bandwidth,    Verb::Hold,
                                 Verb::Disconnect, Verb::Error, Verb::LoseResponse, Verb::Crash};
    return static_cast<int>(std::ranges::find(kStages, verb) - kStages.begin());
}

class ClientFaultsPart final : public Part, private handlers::ClientFaults, private ClientGate::Owner {
public:
    explicit ClientFaultsPart(const PartContext& context)
        : m_supervisor(context.supervisor)
        , m_rules(context.rules)
        , m_broker(context.broker) {
        m_rules.onChange([this] { readRules(); });
        m_supervisor.on("disconnect", [this](const Json& body, const Reply& reply) { disconnect(body, reply); });
        m_supervisor.on("watch-first-request", [this](const Json&, const Reply&) {
            m_awaitsFirstRequest = true;
            publish();
        });
        readRules();
    }

    ~ClientFaultsPart() override {
        m_broker.faults = nullptr;
        const auto gates = std::exchange(m_gates, {});
    }

private:
    handlers::ConnectionFaults* attach(std::shared_ptr<handlers::FaultTarget> session) override {
        if (faults::isSamsaClient(session->clientId()))
            return nullptr;
        auto& gate = m_gates[session->origin().connection];
        gate = std::make_shared<ClientGate>(static_cast<Owner&>(*this), m_rules, m_broker, std::move(session));
        return gate.get();
    }

    [[nodiscard]] const std::vector<ActiveRules::RulePtr>& clientRules() const override { return m_clientRules; }

    void requestArrived() override {
        if (!std::exchange(m_awaitsFirstRequest, false))
            return;
        m_supervisor.tell("first-request", Json::object());
        publish();
    }

    void gateChanged(ClientGate& gate) override {
        if (gate.isIdle() && (gate.isClosed() || m_broker.faults == nullptr))
            return remove(gate.connection());
        if (gate.isClosed())
            keepAbandoned(gate);
    }

    void keepAbandoned(const ClientGate& gate) {
        if (m_abandoned.emplace(gate.connection(), gate.waitingBytes()).second)
            m_abandonedBytes += gate.waitingBytes();
        while (m_abandoned.size() > 1 &&
               (m_abandoned.size() > kAbandonedConnectionsMax || m_abandonedBytes > kAbandonedBytesMax))
            remove(m_abandoned.begin()->first);
    }

    void remove(std::uint64_t connection) {
        if (const auto abandoned = m_abandoned.extract(connection))
            m_abandonedBytes -= abandoned.mapped();
        const auto gate = m_gates.extract(connection); // It is destroyed after it has left the map.
    }

    void publish() { m_broker.faults = !m_clientRules.empty() || m_awaitsFirstRequest ? this : nullptr; }

    void readRules() {
        m_clientRules.clear();
        for (const auto& rule : m_rules.all())
            if (isClientRule(*rule, m_broker.settings.nodeId))
                m_clientRules.push_back(rule);
        std::ranges::stable_sort(m_clientRules, {}, [](const auto& rule) { return stageOfRequest(rule->verb); });
        publish();
        // Older connections go first: what a client sent before it reconnected arrives before its retries.
        for (const auto& [connection, gate] : std::map(m_gates))
            gate->rulesChanged();
    }

    /// The answer to one `disconnect`, which is sent when the last process has been looked up.
    struct Disconnection {
        Reply reply;
        int unfinished = 1;
        int hits = 0;

        void finishOne(bool hit) {
            hits += hit ? 1 : 0;
            if (--unfinished == 0)
                reply(Json{{"done", true}, {"hits", hits}});
        }
    };

    void disconnect(const Json& body, const Reply& reply) {
        const auto id = body.at("id").get<std::int32_t>();
        const auto rule = faults::parseRule(body.at("words").get<std::vector<std::string>>());
        if (!rule)
            return reply(std::unexpected(rule.error()));
        const auto progress = std::make_shared<Disconnection>(Disconnection{.reply = reply});
        for (const auto& client : m_broker.sessions->clients()) {
            if (!isClientRule(*rule, m_broker.settings.nodeId) || !client.clientId ||
                faults::isSamsaClient(*client.clientId) ||
                !selectsClient(rule->selector, *client.origin, *client.clientId))
                continue;
            ++progress->unfinished;
            const auto closeIfSelected = [this, alive = std::weak_ptr(m_alive), progress, id,
                                          wanted = rule->selector.pid,
                                          connection = client.origin->connection](std::int32_t pid) {
                if (!alive.expired())
                    progress->finishOne(pid == wanted && m_broker.sessions->disconnect(connection, id));
            };
            if (rule->selector.pid == 0)
                closeIfSelected(0);
            else
                lookUpClientPid(m_broker, *client.origin, closeIfSelected);
        }
        progress->finishOne(false);
    }

    Link& m_supervisor;
    ActiveRules& m_rules;
    handlers::BrokerContext& m_broker;
    std::vector<ActiveRules::RulePtr> m_clientRules;
    bool m_awaitsFirstRequest = false;
    std::map<std::uint64_t, std::shared_ptr<ClientGate>> m_gates; ///< By connection.
    std::map<std::uint64_t, std::uint64_t> m_abandoned;           ///< The bytes that closed connections left behind.
    std::uint64_t m_abandonedBytes = 0;
    std::shared_ptr<bool> m_alive = std::make_shared<bool>();
};

} // namespace

std::unique_ptr<Part> makeClientFaults(const PartContext& context) {
    return std::make_unique<ClientFaultsPart>(context);
}

} // namespace broker::lab
