#include "ui/overview/broker_facts.h"

#include "ui/overview/text.h"

#include <QMap>

namespace ui::overview {

using models::localcluster::NodeState;
using models::session::BrokerState;

namespace {

BrokerFacts::State stateOf(NodeState state) {
    switch (state) {
    case NodeState::Stopped: return BrokerFacts::State::Stopped;
    case NodeState::Starting: return BrokerFacts::State::Starting;
    case NodeState::Running: return BrokerFacts::State::Up;
    case NodeState::Paused: return BrokerFacts::State::Paused;
    case NodeState::Stopping: return BrokerFacts::State::Stopping;
    case NodeState::Killed: return BrokerFacts::State::Killed;
    case NodeState::Crashed: return BrokerFacts::State::Crashed;
    }
    return BrokerFacts::State::Unknown;
}

BrokerFacts::State stateOf(BrokerState state) {
    switch (state) {
    case BrokerState::Up:
        return BrokerFacts::State::Up;
    case BrokerState::Down:
        return BrokerFacts::State::Down;
    case BrokerState::NotResponding:
        return BrokerFacts::State::NotResponding;
    case BrokerState::Unknown:
        break;
    }
    return BrokerFacts::State::Unknown;
}

/// A running process does not prove that the broker is up; `facts` has what the session knows.
void takeRunningNode(BrokerFacts& facts, qint64 runningSinceMs) {
    if (facts.isFailing() && facts.sinceMs > runningSinceMs) {
        facts.state = BrokerFacts::State::NotResponding;
        return;
    }
    if (facts.isFailing())
        facts.state = BrokerFacts::State::Joining;
    facts.sinceMs = runningSinceMs;
}

} // namespace

Liveness BrokerFacts::standing() const {
    switch (state) {
    case State::Up:
    case State::Stopping:
        return leadership.isExact() ? Liveness::Up : Liveness::Unknown;
    case State::Paused:
        return Liveness::Paused;
    case State::NotResponding:
        return Liveness::NotResponding;
    case State::Unknown:
        return Liveness::Unknown;
    default:
        return Liveness::Down;
    }
}

QList<BrokerFacts> factsOf(const models::session::BrokersSnapshot* brokers, const std::optional<models::localcluster::LocalCluster>& cluster) {
    QMap<int, BrokerFacts> all;
    if (brokers) {
        for (const auto& broker : brokers->brokers) {
            BrokerFacts& facts = all[broker.id];
            facts.id = broker.id;
            facts.address = broker.host.isEmpty() ? QString() : QStringLiteral("%1:%2").arg(broker.host).arg(broker.port);
            facts.state = stateOf(broker.state);
            facts.reason = broker.stateReason;
            facts.leadership = facts.size = brokers->certainty;
            if (brokers->quorum.state == models::session::QuorumState::Lost)
                facts.leadership = models::Certainty::unknown(Text::tr("the cluster has no quorum"));
            if (isFailing(broker.state) && broker.stateSinceMs > 0)
                facts.size = models::Certainty::stale(broker.stateSinceMs, Text::tr("the broker does not answer"));
            facts.sinceMs = broker.stateSinceMs;
            facts.quorumLeader = broker.quorumLeader;
            facts.leaders = broker.leaders;
            facts.replicas = broker.replicas;
            facts.notInSync = broker.notInSync;
            facts.bytes = broker.bytes;
            facts.bytesInPerSecond = broker.bytesInPerSecond;
            facts.messagesPerSecond = broker.messagesPerSecond;
        }
    }
    if (cluster) {
        for (const auto& node : cluster->nodes) {
            BrokerFacts& facts = all[node.id];
            facts.id = node.id;
            facts.local = true;
            const qint64 sinceMs = node.since.isValid() ? node.since.toMSecsSinceEpoch() : 0;
            if (node.state == NodeState::Running) {
                takeRunningNode(facts, sinceMs);
            } else {
                facts.state = stateOf(node.state);
                facts.sinceMs = sinceMs;
                facts.reason = node.lastExit;
            }
            if (cluster->pause != models::localcluster::Pause::None && facts.state != BrokerFacts::State::Up) {
                facts.state = BrokerFacts::State::Unknown;
                facts.reason = Text::tr("Samsa has paused the cluster for a snapshot or a rewind.");
            }
            if (facts.address.isEmpty() && node.port > 0)
                facts.address = QStringLiteral("localhost:%1").arg(node.port);
        }
    }
    for (auto& facts : all) {
        if (facts.state != BrokerFacts::State::Up) { // what it did before says nothing of now
            facts.quorumLeader = false;
            facts.bytesInPerSecond = -1;
            facts.messagesPerSecond = -1;
        }
    }
    return all.values();
}

} // namespace ui::overview
