#include "embedded-broker/cluster/lab_faults.h"

#include "embedded-broker/base/log.h"
#include "embedded-broker/cluster/clocks.h"
#include "embedded-broker/faults/describe.h"

namespace broker::cluster {

namespace {

constexpr std::ptrdiff_t kActiveFaultsMax = 100;
constexpr std::size_t kEndedFaultsMax = 20;
constexpr std::size_t kRecentFaultsMax = 200;
constexpr Duration kEndedFaultListed = std::chrono::minutes(10);
constexpr Duration kFaultActTimeout = seconds(15);
/// A broker that is started without a quorum does not serve until others are back.
constexpr Duration kReviveTimeout = seconds(90);
/// How long a used-up rule remains beyond its own duration, so that its last hit is through when it ends.
constexpr Duration kSpentMargin = milliseconds(250);

bool stopsProcess(const faults::Rule& rule) {
    return rule.verb == faults::Verb::Kill || rule.verb == faults::Verb::Pause;
}

NodeState stateCausedBy(const faults::Rule& rule) {
    return rule.verb == faults::Verb::Kill ? NodeState::Killed : NodeState::Paused;
}

/// Combines the brokers' answers about a fault that happens once.
Result<void> readOutcome(Fault& fault, const LabHub::Answers& answers) {
    bool happened = false;
    std::optional<Error> refusal;
    std::string silence;
    for (const auto& [node, answer] : answers) {
        if (answer && answer->value("done", false)) {
            happened = true;
            fault.hits += answer->value("hits", std::int64_t{1});
            fault.text = answer->value("text", fault.text);
        } else if (!answer && answer.error().code == ErrorCode::Unavailable) {
            silence += (silence.empty() ? "" : "; ") + answer.error().message;
        } else if (!answer && !refusal) {
            refusal = answer.error();
        }
    }
    if (happened && fault.rule.verb == faults::Verb::Disconnect)
        fault.text = fmt::format("{}, which closed {} connection{}", faults::startTextOf(fault.rule), fault.hits,
                                 fault.hits == 1 ? "" : "s");
    if (happened)
        return {};
    if (refusal)
        return std::unexpected(*refusal);
    if (!silence.empty())
        return fail(ErrorCode::Unavailable, fmt::format("{} was not carried out: {}", fault.rule.words[0], silence));
    const auto& rule = fault.rule;
    return fail(ErrorCode::NotFound,
                fmt::format("no broker is responsible for '{}'; check the name, or try again after the election",
                            rule.name.empty() ? rule.partition.topic : rule.name));
}

} // namespace

FaultDone afterAllOf(std::size_t count, FaultDone done) {
    struct State {
        std::size_t left = 0;
        Result<void> result = {};
        FaultDone done = {};
    };
    return [state = std::make_shared<State>(State{count, {}, std::move(done)})](const Result<void>& result) {
        if (state->result)
            state->result = result;
        if (--state->left == 0)
            state->done(state->result);
    };
}

Faults::Faults(LabHub& hub)
    : m_hub(hub)
    , m_services(hub) {
    listenToBrokers();
    hub.onEvent([this](const Event& event) { onEvent(event); });
    hub.onClientGone([this](LabHub::ClientId client) {
        heal([client](const Fault& fault) { return fault.owner.lease == client; });
    });
}

NodeState Faults::stateOf(NodeId node) const {
    const auto nodes = m_hub.host().status().nodes;
    const auto found = std::ranges::find(nodes, node, &NodeStatus::id);
    return found == nodes.end() ? NodeState::Stopped : found->state;
}

Result<void> Faults::checkBroker(NodeId node) const {
    const auto& nodes = m_hub.host().file.nodes;
    if (std::ranges::find(nodes, node, &NodePlan::id) != nodes.end())
        return {};
    std::vector<NodeId> ids(nodes.size());
    std::ranges::transform(nodes, ids.begin(), &NodePlan::id);
    return fail(ErrorCode::InvalidArgument,
                fmt::format("the cluster has no broker {}; it has {}", node, faults::brokersText(ids)));
}

Result<void> Faults::checkEngine(std::string_view what) const {
    if (m_hub.host().file.engine == Engine::Samsa)
        return {};
    return fail(ErrorCode::Unsupported,
                fmt::format("{} needs Samsa's engine; this cluster runs Apache Kafka, where the faults are kill, pause "
                            "and restart",
                            what));
}

Result<void> Faults::check(const faults::Rule& rule) const {
    if (!stopsProcess(rule) && rule.verb != faults::Verb::Restart)
        TRY(checkEngine(rule.words.front()));
    if (rule.verb == faults::Verb::Crash)
        TRY(m_services.check(rule.name));
    for (const auto* nodes : {&rule.nodes, &rule.peers, &rule.selector.brokers})
        for (const NodeId node : *nodes)
            TRY(checkBroker(node));
    if (rule.verb <= faults::Verb::Bandwidth && !rule.nodes.empty() && peersOf(rule).empty())
        return fail(ErrorCode::InvalidArgument,
                    fmt::format("the cluster has no other broker than {}; to affect clients, use --client or --broker",
                                faults::brokersText(rule.nodes)));
    return {};
}

void Faults::observe(std::function<void()> done) {
    if (m_hub.host().file.engine == Engine::Apache)
        m_hub.after({}, std::move(done));
    else
        m_hub.call("observe", {{"on", true}}, [done = std::move(done)](const Result<Json>&) { done(); });
}

void Faults::add(faults::Rule rule, const FaultOwner& owner, Added done) {
    auto allowed = check(rule);
    const auto active = std::ranges::count_if(m_faults, [](const auto& each) { return !each.second->isOver(); });
    if (allowed && m_stopping)
        allowed = fail(ErrorCode::Unavailable, "the cluster is shutting down");
    if (allowed && (faults::isLasting(rule) ? active : m_happening) >= kActiveFaultsMax)
        allowed = fail(ErrorCode::OutOfRange,
                       fmt::format("a cluster has at most {} faults at a time; heal some first", kActiveFaultsMax));
    if (!allowed) {
        m_hub.after({}, [done = std::move(done), error = allowed.error()] { done(std::unexpected(error)); });
        return;
    }
    rule.id = ++m_lastId;
    const auto fault = std::make_shared<Fault>(Fault{.rule = std::move(rule), .owner = owner, .sinceMs = wallMs()});
    fault->random = makeSeededRandom(chanceSeedOf(fault->rule));
    if (faults::isLasting(fault->rule))
        m_faults.emplace(fault->rule.id, fault);
    else
        ++m_happening;
    observe([this, fault, done = std::move(done)] {
        fault->sinceMs = wallMs();
        apply(fault, [this, fault, done](const Result<void>& result) {
            finishAdding(fault, result);
            done(result ? Result<FaultPtr>(fault) : std::unexpected(result.error()));
            for (const auto& waiting : std::exchange(fault->whenBegun, {}))
                waiting();
        });
    });
}

void Faults::apply(const FaultPtr& fault, const FaultDone& done) {
    const faults::Rule& rule = fault->rule;
    if (faults::isKeptByBrokers(rule)) {
        record(*fault, "start", faults::startTextOf(withPeers(rule))); // It comes before the first hit.
        enforceRules(done);
    } else if (rule.verb == faults::Verb::LoseUnreplicated) {
        loseUnreplicated(m_hub, *this, fault, done);
    } else if (rule.verb == faults::Verb::Crash) {
        fault->hits = 1;
        done(m_services.crash(rule.name));
    } else if (rule.nodes.empty()) {
        applyOnce(fault, done);
    } else if (rule.likeKafka) {
        enforceRules([this, fault, done](const Result<void>& result) {
            if (result)
                applyToProcess(fault, done);
            else
                done(result);
        });
    } else {
        applyToProcess(fault, done);
    }
}

void Faults::applyOnce(const FaultPtr& fault, const FaultDone& done) {
    m_hub.askAll(fault->rule.verb == faults::Verb::Disconnect ? "disconnect" : "act",
                 {{"id", fault->rule.id}, {"words", fault->rule.words}}, kFaultActTimeout,
                 [fault, done](const LabHub::Answers& answers) { done(readOutcome(*fault, answers)); });
}

void Faults::applyToProcess(const FaultPtr& fault, const FaultDone& done) {
    const faults::Rule& rule = fault->rule;
    const NodeId node = rule.nodes.front();
    const NodeState state = stateOf(node);
    const bool alive = state != NodeState::Stopped && state != NodeState::Killed && state != NodeState::Crashed;
    if (stopsProcess(rule) && (!alive || state == stateCausedBy(rule)))
        return done(fail(ErrorCode::InvalidArgument, fmt::format("broker {} is already {}", node, toString(state))));
    const Action action = rule.verb == faults::Verb::Kill    ? Action::KillNode
                          : rule.verb == faults::Verb::Pause ? Action::PauseNode
                                                             : Action::RestartNode;
    fault->hits = 1;
    m_hub.host().act({.action = action, .node = node}, done);
}

void Faults::finishAdding(const FaultPtr& fault, const Result<void>& result) {
    const faults::Rule& rule = fault->rule;
    if (!faults::isLasting(rule)) {
        --m_happening;
        fault->phase = Fault::Phase::Ended;
        if (fault->text.empty())
            fault->text = faults::startTextOf(rule);
        if (result)
            record(*fault, "once", fault->text);
    } else if (!result) {
        if (faults::isKeptByBrokers(rule))
            markEnded(fault, "Withdrawn");
        fault->phase = Fault::Phase::Ended;
        m_faults.erase(rule.id);
        sendRules();
    } else if (fault->phase == Fault::Phase::Beginning) { // Otherwise, it is used up already.
        fault->phase = Fault::Phase::Active;
        if (stopsProcess(rule))
            record(*fault, "start", faults::startTextOf(rule));
        if (rule.trigger.lasts != Duration{}) {
            fault->untilMs = wallMs() + toMs(rule.trigger.lasts);
            fault->timer = m_hub.after(rule.trigger.lasts, [this, fault] { expire(fault, "Time is up"); });
        }
    }
}

void Faults::spend(const FaultPtr& fault) {
    fault->phase = Fault::Phase::Spent;
    fault->untilMs = wallMs();
    m_hub.cancel(fault->timer);
    fault->timer = m_hub.after(fault->rule.duration + kSpentMargin, [this, fault] { expire(fault, "Used up"); });
    sendRules();
}

void Faults::markEnded(const FaultPtr& fault, std::string_view why) {
    m_hub.cancel(std::exchange(fault->timer, 0));
    const auto before = std::exchange(fault->phase, Fault::Phase::Ended);
    if (before == Fault::Phase::Ended)
        return;
    if (before != Fault::Phase::Spent)
        fault->untilMs = wallMs();
    record(*fault, "end",
           fmt::format("{}: {}", before == Fault::Phase::Spent ? "Used up" : why,
                       faults::titleOf(withPeers(fault->rule))));
    m_recent.push_back(fault);
    if (m_recent.size() > kRecentFaultsMax)
        m_recent.pop_front();
}

void Faults::expire(const FaultPtr& fault, std::string_view why) {
    markEnded(fault, why);
    sendRules();
    revive(*fault, [](const Result<void>& result) {
        if (!result)
            log::warning("lab", "{}", result.error().message);
    });
    const std::int32_t id = fault->rule.id;
    if (fault->owner.repeats || stopsProcess(fault->rule))
        m_faults.erase(id);
    else
        fault->timer = m_hub.after(kEndedFaultListed, [this, id] { m_faults.erase(id); });
    std::vector<FaultPtr> ended;
    for (const auto& [key, each] : m_faults)
        if (each->phase == Fault::Phase::Ended)
            ended.push_back(each);
    if (ended.size() > kEndedFaultsMax) {
        const FaultPtr oldest = std::ranges::min(ended, {}, [](const FaultPtr& each) { return each->untilMs; });
        m_hub.cancel(oldest->timer);
        m_faults.erase(oldest->rule.id);
    }
}

void Faults::revive(const Fault& fault, const FaultDone& done) {
    const faults::Rule& rule = fault.rule;
    const bool isDisk = rule.verb == faults::Verb::Disk && rule.disk != faults::DiskFault::Slow;
    if (m_stopping || (!isDisk && !stopsProcess(rule)) ||
        stateOf(rule.nodes.front()) != (isDisk ? NodeState::Crashed : stateCausedBy(rule)))
        return done({});
    const NodeId node = rule.nodes.front();
    const auto open = std::make_shared<FaultDone>(done);
    const auto timer = m_hub.after(kReviveTimeout, [open, node] {
        std::exchange(*open, {})(
            fail(ErrorCode::TimedOut, fmt::format("the fault has ended and broker {} was started, but it does not "
                                                  "serve yet; it may be waiting for other brokers",
                                                  node)));
    });
    const Action action = rule.verb == faults::Verb::Pause ? Action::ResumeNode : Action::StartNode;
    m_hub.host().act({.action = action, .node = node}, [this, open, timer](const Result<void>& result) {
        m_hub.cancel(timer);
        if (*open)
            std::exchange(*open, {})(result);
    });
}

void Faults::heal(const std::function<bool(const Fault&)>& chosen, Healed done) {
    std::vector<FaultPtr> found;
    for (const auto& [id, fault] : m_faults)
        if (chosen(*fault))
            found.push_back(fault);
    if (!done && found.empty())
        return;
    if (!done)
        done = [](const Result<std::vector<FaultPtr>>& result) {
            if (!result)
                log::warning("lab", "{}", result.error().message);
        };
    const auto begun = afterAllOf(
        found.size() + 1, [this, found, done = std::move(done)](const Result<void>&) { finishHealing(found, done); });
    for (const auto& fault : found) {
        if (fault->phase == Fault::Phase::Beginning)
            fault->whenBegun.emplace_back([begun] { begun({}); });
        else
            begun({});
    }
    begun({});
}

void Faults::healWhatPreventsAStart() {
    heal([](const Fault& fault) {
        const faults::Rule& rule = fault.rule;
        return rule.verb == faults::Verb::Disk || (rule.verb == faults::Verb::Cut && !rule.nodes.empty());
    });
}

void Faults::finishHealing(const std::vector<FaultPtr>& chosen, const Healed& done) {
    std::vector<FaultPtr> healed;
    for (const auto& fault : chosen) {
        if (!fault->isOver())
            healed.push_back(fault);
        markEnded(fault, "Healed");
        m_faults.erase(fault->rule.id);
    }
    const auto finished = afterAllOf(healed.size() + 1, [healed, done](const Result<void>& result) {
        done(result ? Result<std::vector<FaultPtr>>(healed) : std::unexpected(result.error()));
    });
    enforceRules(finished);
    // All start together, because none may serve until a majority is back.
    for (const auto& fault : healed)
        revive(*fault, finished);
}

void Faults::onEvent(const Event& event) {
    if (event.kind == EventKind::ClusterStopping) {
        m_stopping = true;
        if (!m_faults.empty() || m_likeKafka)
            sendRules();
        return;
    }
    if (m_faults.empty() && m_waits.empty())
        return;
    const NodeState state = stateOf(event.node);
    if (state == NodeState::Paused) {
        std::vector<std::int64_t> waits;
        waits.reserve(m_waits.size());
        for (const auto& [number, wait] : m_waits)
            waits.push_back(number);
        for (const std::int64_t wait : waits)
            stopWaitingFor(event.node, wait, Heard::Paused);
    }
    // A kill or pause is over when the broker was started, resumed or killed by other means.
    std::vector<FaultPtr> over;
    for (const auto& [id, fault] : m_faults)
        if (fault->phase == Fault::Phase::Active && stopsProcess(fault->rule) &&
            fault->rule.nodes.front() == event.node && state != stateCausedBy(fault->rule))
            over.push_back(fault);
    for (const auto& fault : over)
        expire(fault, "Ended");
}

void Faults::record(const Fault& fault, std::string_view phase, const std::string& text, NodeId node) {
    Json entry{{"kind", "fault"},
               {"text", text},
               {"fault", fault.rule.id},
               {"title", faults::titleOf(withPeers(fault.rule))},
               {"verb", fault.rule.words.front()},
               {"phase", phase}};
    if (node != kNoNode)
        entry["broker"] = node;
    // A cause comes before the elections and rebalances that it led to. A loss is the outcome of its cut and kill.
    if (phase == "start" || (phase == "once" && fault.rule.verb != faults::Verb::LoseUnreplicated))
        entry["atMs"] = fault.sinceMs;
    m_hub.record(std::move(entry));
}

} // namespace broker::cluster
