// The supervisor's side of the messages that lab/active_rules.cpp describes.
#include "embedded-broker/cluster/lab_faults.h"
#include "embedded-broker/faults/describe.h"

namespace broker::cluster {

namespace {

constexpr Duration kEnforceTimeout = seconds(20);

} // namespace

std::uint64_t chanceSeedOf(const faults::Rule& rule) {
    // The words include --seed. Hashing them keeps two rules from drawing in step.
    std::uint64_t seed = 0;
    for (const auto& word : rule.words)
        for (const unsigned char byte : word)
            seed = seed * 1'000'003 + byte;
    return seed;
}

void Faults::listenToBrokers() {
    const auto find = [this](std::int32_t id) -> FaultPtr {
        if (const auto found = m_faults.find(id); found != m_faults.end())
            return found->second;
        const auto recent = std::ranges::find(m_recent, id, [](const FaultPtr& each) { return each->rule.id; });
        return recent == m_recent.end() ? nullptr : *recent;
    };
    m_hub.onLaunch([this](NodeId) {
        // The others hear it too, because a new broker joins the other side of `cut 3`.
        if (!m_faults.empty() || m_likeKafka)
            sendRules();
    });
    m_hub.onMessage("hits", [find](NodeId, const Json& body, const control::Reply&) {
        for (const auto& [id, hits] : body.at("hits").get<std::map<std::int32_t, std::int64_t>>())
            if (const auto fault = find(id))
                fault->hits += hits;
    });
    m_hub.onMessage("decide", [this](NodeId, const Json& body, const control::Reply& reply) {
        const auto id = body.at("id").get<std::int32_t>();
        reply(Json{{"fires", decide(id, body.value("pid", 0))}});
        const auto found = m_faults.find(id);
        if (found != m_faults.end() && !found->second->isOver() &&
            found->second->hits >= std::max<std::int64_t>(found->second->rule.trigger.times, 1))
            spend(found->second);
    });
    m_hub.onMessage("fault-hit", [this, find](NodeId node, const Json& body, const control::Reply&) {
        if (const auto fault = find(body.at("id").get<std::int32_t>()))
            record(*fault, "hit", body.at("text").get<std::string>(), node);
    });
}

bool Faults::decide(std::int32_t id, std::int32_t pid) {
    const auto found = m_faults.find(id);
    if (found == m_faults.end() || found->second->isOver())
        return false;
    Fault& fault = *found->second;
    const bool isCrash = fault.rule.verb == faults::Verb::Crash;
    if (isCrash && !m_services.owns(fault.rule.name, pid))
        return false;
    if (++fault.matches < fault.rule.trigger.nth || !faults::drawsHit(fault.rule.trigger, *fault.random))
        return false;
    ++fault.hits;
    if (isCrash && m_services.crash(fault.rule.name))
        record(fault, "hit", faults::crashTextOf(fault.rule));
    return true;
}

std::vector<NodeId> Faults::peersOf(const faults::Rule& rule) const {
    if (rule.verb > faults::Verb::Bandwidth || rule.nodes.empty() || !rule.peers.empty())
        return rule.peers;
    std::vector<NodeId> others;
    for (const auto& node : m_hub.host().file.nodes)
        if (std::ranges::find(rule.nodes, node.id) == rule.nodes.end())
            others.push_back(node.id);
    return others;
}

faults::Rule Faults::withPeers(faults::Rule rule) const {
    rule.peers = peersOf(rule);
    return rule;
}

bool Faults::likeKafka() const {
    if (m_hub.host().file.engine == Engine::Apache)
        return true;
    return m_likeKafka || std::ranges::any_of(m_faults, [](const auto& each) {
               return each.second->rule.likeKafka && each.second->phase != Fault::Phase::Ended;
           });
}

void Faults::setLikeKafka(bool on, FaultDone done) {
    m_likeKafka = on;
    enforceRules(std::move(done));
}

void Faults::suspendDiskFaults(bool on) {
    m_diskFaultsSuspended = on;
    if (!m_faults.empty())
        sendRules();
}

void Faults::sendRules() {
    for (const auto& node : m_hub.host().file.nodes) {
        Json rules = Json::array();
        for (const auto& [id, fault] : m_faults)
            if (!m_stopping && fault->phase != Fault::Phase::Ended && faults::isKeptByBrokers(fault->rule) &&
                !(m_diskFaultsSuspended && fault->rule.verb == faults::Verb::Disk))
                rules.push_back({{"id", id},
                                 {"words", fault->rule.words},
                                 {"peers", peersOf(fault->rule)},
                                 {"seed", chanceSeedOf(fault->rule) + static_cast<std::uint64_t>(node.id)},
                                 {"spent", fault->phase == Fault::Phase::Spent}});
        m_hub.tell(node.id, "rules", {{"rules", std::move(rules)}, {"likeKafka", !m_stopping && likeKafka()}});
    }
}

void Faults::enforceRules(FaultDone done) {
    sendRules();
    awaitBrokers(kEnforceTimeout, [this, done = std::move(done)](const Unheard& unheard) {
        // A broker that is paused or starting reads the rules as soon as it runs.
        for (const auto& [node, heard] : unheard)
            if (heard == Heard::Late && stateOf(node) == NodeState::Running)
                return done(fail(ErrorCode::TimedOut, fmt::format("broker {} did not confirm the change within {} s",
                                                                  node, toMs(kEnforceTimeout) / 1000)));
        done({});
    });
}

void Faults::awaitBrokers(Duration timeout, std::function<void(const Unheard&)> done) {
    const std::int64_t number = ++m_lastWait;
    Wait& wait = m_waits[number];
    wait.done = std::move(done);
    for (const auto& node : m_hub.host().file.nodes) {
        wait.open.insert(node.id);
        m_hub.ask(node.id, "send-hits", Json::object(), timeout,
                  [this, number, id = node.id](const Result<Json>& answer) {
                      Heard heard = Heard::Yes; // A dead broker has nothing to report.
                      if (!answer && answer.error().code == ErrorCode::TimedOut)
                          heard = Heard::Late;
                      else if (!answer && m_hub.host().file.engine == Engine::Samsa && stateOf(id) == NodeState::Paused)
                          heard = Heard::Paused;
                      stopWaitingFor(id, number, heard);
                  });
    }
}

void Faults::stopWaitingFor(NodeId node, std::int64_t wait, Heard heard) {
    const auto found = m_waits.find(wait);
    if (found == m_waits.end() || found->second.open.erase(node) == 0)
        return;
    if (heard != Heard::Yes)
        found->second.unheard.emplace(node, heard);
    if (!found->second.open.empty())
        return;
    const Wait finished = std::move(m_waits.extract(found).mapped());
    finished.done(finished.unheard);
}

} // namespace broker::cluster
