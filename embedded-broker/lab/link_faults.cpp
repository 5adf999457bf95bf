// Cuts, delays and bandwidth limits between nodes. Every connection has a dialling side, which applies the rules to
// both directions. The accepting side may see a socket close, but it believes in a death only after a refused connect,
// and that hangs like everything else.
//
//   supervisor tells "endpoints"  {"ports": [[port, node], ...]}

#include "embedded-broker/lab/active_rules.h"
#include "embedded-broker/lab/link.h"
#include "embedded-broker/lab/link_faults_connection.h"
#include "embedded-broker/lab/parts.h"

#include <algorithm>

namespace broker::lab {
namespace {

class NodeLinks final : public LinkFaults {
public:
    NodeLinks(Link& supervisor, ActiveRules& rules, Scheduler& scheduler, NodeId self)
        : m_rules(rules)
        , m_scheduler(scheduler)
        , m_self(self) {
        supervisor.on("endpoints", [this](const Json& body, const Reply&) {
            m_nodeOfPort = body.at("ports").get<std::map<std::uint16_t, NodeId>>();
            applyRules();
        });
        rules.onChange([this] { applyRules(); });
    }
    ~NodeLinks() override {
        for (const auto& [id, waiting] : m_waiting)
            m_scheduler.cancel(waiting.timer);
    }
    NodeLinks(const NodeLinks&) = delete;
    NodeLinks& operator=(const NodeLinks&) = delete;

    Network& wrap(Network& network) override {
        const std::shared_ptr<Network> unowned(&network, [](const Network*) {});
        return *m_plainNetworks.emplace_back(std::make_unique<Dialler>(*this, unowned));
    }

    MakeTlsNetwork wrap(MakeTlsNetwork makeTls) override {
        return [this, makeTls = std::move(makeTls)](const TlsOptions& options) -> Result<std::unique_ptr<Network>> {
            auto network = TRY(makeTls(options));
            return std::make_unique<Dialler>(*this, std::move(network));
        };
    }

private:
    struct Dial {
        std::weak_ptr<Network> network;
        Endpoint to;
        Instant deadline;
        std::uint32_t frameBytesMax = 0;
        Network::OnConnect onConnect;
    };
    struct WaitingDial {
        Dial dial;
        TimerId timer = 0;
    };

    class Dialler final : public Network {
    public:
        Dialler(NodeLinks& links, std::shared_ptr<Network> below)
            : m_links(links)
            , m_below(std::move(below)) {}
        Result<std::unique_ptr<Listener>> listen(const Endpoint& at, std::uint32_t frameBytesMax,
                                                 OnAccept onAccept) override {
            return m_below->listen(at, frameBytesMax, std::move(onAccept));
        }
        void connect(const Endpoint& to, Duration timeout, std::uint32_t frameBytesMax, OnConnect onConnect) override {
            m_links.connect({m_below, to, m_links.m_scheduler.now() + timeout, frameBytesMax, std::move(onConnect)});
        }

    private:
        NodeLinks& m_links;
        std::shared_ptr<Network> m_below;
    };

    [[nodiscard]] NodeId nodeAt(std::uint16_t port) const {
        const auto found = m_nodeOfPort.find(port);
        return found == m_nodeOfPort.end() ? kNoNode : found->second;
    }

    [[nodiscard]] LinkEffect effectOn(NodeId from, NodeId to) const {
        LinkEffect effect;
        for (const auto& rule : m_rules.all()) {
            const auto covers = [&rule](NodeId sender, NodeId receiver) {
                return std::ranges::count(rule->nodes, sender) > 0 && std::ranges::count(rule->peers, receiver) > 0;
            };
            if (from == to || (!covers(from, to) && (rule->oneWay || !covers(to, from))))
                continue;
            if (rule->verb == faults::Verb::Cut)
                effect.cut = true;
            else if (rule->verb == faults::Verb::Delay)
                effect.delay += rule->duration;
            else if (rule->verb != faults::Verb::Bandwidth)
                continue;
            else if (effect.bytesPerSecond == 0 || rule->bytesPerSecond < effect.bytesPerSecond)
                effect.bytesPerSecond = rule->bytesPerSecond;
            effect.rules.push_back(rule->id);
        }
        return effect;
    }

    /// TCP's handshake needs both directions.
    [[nodiscard]] bool isCut(const Endpoint& to) const {
        return effectOn(m_self, nodeAt(to.port)).cut || effectOn(nodeAt(to.port), m_self).cut;
    }

    void connect(const Dial& dial) {
        if (isCut(dial.to))
            return waitForHealing(dial);
        const auto network = dial.network.lock();
        if (!network)
            return;
        network->connect(dial.to, std::max(dial.deadline - m_scheduler.now(), Duration{}), dial.frameBytesMax,
                         [this, dial](std::expected<std::shared_ptr<Connection>, CloseReason> result) {
                             if (result)
                                 dial.onConnect(adopt(std::move(*result), dial.to.port));
                             else if (isCut(dial.to)) // The cut began meanwhile, and hides a refusal.
                                 waitForHealing(dial);
                             else
                                 dial.onConnect(std::move(result));
                         });
    }

    void waitForHealing(const Dial& dial) {
        const std::uint64_t id = ++m_lastDial;
        const TimerId timer = m_scheduler.at(dial.deadline, [this, id] {
            const auto late = m_waiting.extract(id);
            late.mapped().dial.onConnect(std::unexpected(CloseReason::TimedOut));
        });
        m_waiting.emplace(id, WaitingDial{dial, timer});
    }

    std::shared_ptr<Connection> adopt(std::shared_ptr<Connection> connection, std::uint16_t port) {
        auto link = std::make_shared<FaultyLink>(std::move(connection), m_scheduler,
                                                 [this](std::int32_t rule) { m_rules.countHits(rule); });
        std::erase_if(m_open, [](const auto& each) { return each.first.expired(); });
        m_open.emplace_back(link, port);
        applyRules(*link, port);
        return link;
    }

    void applyRules(FaultyLink& link, std::uint16_t port) const {
        link.setEffects(effectOn(m_self, nodeAt(port)), effectOn(nodeAt(port), m_self));
    }

    void applyRules() {
        for (const auto& [weak, port] : m_open)
            if (const auto link = weak.lock())
                applyRules(*link, port);
        for (const auto& [id, waiting] : std::exchange(m_waiting, {})) {
            m_scheduler.cancel(waiting.timer);
            connect(waiting.dial);
        }
    }

    ActiveRules& m_rules;
    Scheduler& m_scheduler;
    NodeId m_self;
    std::map<std::uint16_t, NodeId> m_nodeOfPort;
    std::vector<std::unique_ptr<Network>> m_plainNetworks;
    std::vector<std::pair<std::weak_ptr<FaultyLink>, std::uint16_t>> m_open; ///< Each with the port that was dialled.
    std::map<std::uint64_t, WaitingDial> m_waiting;
    std::uint64_t m_lastDial = 0;
};

} // namespace

std::unique_ptr<LinkFaults> makeLinkFaults(Link& supervisor, ActiveRules& rules, Scheduler& scheduler, NodeId self) {
    return std::make_unique<NodeLinks>(supervisor, rules, scheduler, self);
}

} // namespace broker::lab
