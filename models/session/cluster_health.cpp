#include "models/session/cluster_health.h"

#include "models/session/whole_health.h"

#include <QCoreApplication>
#include <algorithm>

namespace models::session {

using namespace Qt::StringLiterals;

namespace {

struct HealthText {
    Q_DECLARE_TR_FUNCTIONS(ClusterHealth)
};

HealthLevel levelOf(const ClusterHealth& health) {
    const auto found = [](const Figure& count) {
        return count.value > 0 && count.certainty.kind != Certainty::Kind::Stale;
    };
    if (health.quorum.state == QuorumState::Lost || found(health.brokersDown) || found(health.offline) ||
        found(health.underMinIsr))
        return HealthLevel::Bad;
    if (found(health.underReplicated))
        return HealthLevel::Warning;
    const bool exact = health.brokersDown.certainty.isExact() && health.offline.certainty.isExact() &&
                       health.underMinIsr.certainty.isExact() && health.underReplicated.certainty.isExact();
    return exact && health.quorum.state != QuorumState::InDoubt ? HealthLevel::Good : HealthLevel::Unknown;
}

} // namespace

Certainty certaintyOfService(const std::optional<ClusterHealth>& health) {
    if (!health)
        return Certainty::unknown(HealthText::tr("Kafka does not answer"));
    if (health->quorum.state == QuorumState::Lost)
        return Certainty::unknown(HealthText::tr("Kafka has no quorum"));
    return health->offline.value > 0 ? Certainty::unknown(HealthText::tr("some partitions in Kafka have no leader"))
                                     : Certainty();
}

QString stableName(HealthLevel level) {
    switch (level) {
    case HealthLevel::Good:
        return u"good"_s;
    case HealthLevel::Unknown:
        return u"unknown"_s;
    case HealthLevel::Warning:
        return u"warning"_s;
    case HealthLevel::Bad:
        return u"bad"_s;
    }
    std::unreachable();
}

QString stableName(BrokerState state) {
    switch (state) {
    case BrokerState::Up:
        return u"up"_s;
    case BrokerState::Down:
        return u"down"_s;
    case BrokerState::NotResponding:
        return u"not-responding"_s;
    case BrokerState::Unknown:
        return u"unknown"_s;
    }
    std::unreachable();
}

QString stableName(QuorumState state) {
    switch (state) {
    case QuorumState::HasLeader:
        return u"has-leader"_s;
    case QuorumState::Lost:
        return u"lost"_s;
    case QuorumState::InDoubt:
        return u"unknown"_s;
    case QuorumState::NotVisible:
        return u"not-visible"_s;
    }
    std::unreachable();
}

Figure problemCount(int found, const Certainty& certainty) {
    if (certainty.isExact() || certainty.kind == Certainty::Kind::Stale)
        return {found, certainty};
    return found > 0 ? Figure{found, Certainty::atLeast(certainty.reason)}
                     : Figure{-1, Certainty::unknown(certainty.reason)};
}

ClusterHealth assessCluster(const BrokersSnapshot* brokers, const TopicsSnapshot* topics) {
    ClusterHealth health;
    const Figure awaited{-1, Certainty::unknown(HealthText::tr("the cluster has not answered yet"))};
    health.brokersDown = health.offline = health.underMinIsr = health.underReplicated = awaited;
    health.quorum = {QuorumState::InDoubt, awaited.certainty.reason};
    health.pending = brokers == nullptr || topics == nullptr || brokers->pending || topics->pending;
    if (brokers != nullptr) {
        Certainty certainty = brokers->certainty;
        for (const auto& broker : brokers->brokers) {
            if (isFailing(broker.state))
                health.downIds.append(broker.id);
            else if (broker.state == BrokerState::Unknown && certainty.isExact())
                certainty = Certainty::atLeast(HealthText::tr("broker %1 has not answered").arg(broker.id));
        }
        // Without a quorum, a surviving broker may list nobody but itself.
        const QuorumState quorum = brokers->quorum.state;
        if (health.downIds.isEmpty() && certainty.isExact() &&
            (quorum == QuorumState::Lost || quorum == QuorumState::InDoubt))
            certainty = Certainty::atLeast(brokers->quorum.reason);
        health.brokersDown = problemCount(static_cast<int>(health.downIds.size()), certainty);
        health.quorum = brokers->quorum;
        health.mayHideTopics = brokers->visibility.clusterDenied || !brokers->visibility.hiddenTopics.isEmpty();
    }
    if (topics != nullptr) {
        Certainty certainty = topics->health;
        if (topics->topics.isEmpty() && health.mayHideTopics && certainty.isExact())
            certainty = Certainty::unknown(HealthText::tr("this login cannot see any topic"));
        health.offline = problemCount(topics->offline + topics->leaderSilent, certainty);
        health.underReplicated = problemCount(topics->underReplicated, certainty);
        health.underMinIsr =
            problemCount(topics->underMinIsr, certainty.isExact() ? topics->minIsrCertainty : certainty);
    }
    health.level = levelOf(health);
    return health;
}

ClusterHealth ofWholeCluster(ClusterHealth visible) {
    if (!visible.mayHideTopics)
        return visible;
    const auto partial = Certainty::atLeast(HealthText::tr("some topics may be hidden from this login"));
    for (Figure* count : {&visible.offline, &visible.underMinIsr, &visible.underReplicated}) {
        if (count->certainty.isExact())
            *count = problemCount(static_cast<int>(count->value), partial);
    }
    visible.level = levelOf(visible);
    return visible;
}

Certainty unansweredSince(qint64 lastAnswerMs) {
    return Certainty::stale(lastAnswerMs, HealthText::tr("there is no connection to the cluster"));
}

void markStale(BrokersSnapshot& brokers, const Certainty& stale) {
    brokers.certainty = stale;
    brokers.pending = false;
    brokers.quorumLeader = -1;
    brokers.quorum = {QuorumState::InDoubt, stale.reason, brokers.quorum.lastLeader};
    for (auto& broker : brokers.brokers) {
        if (broker.state == BrokerState::Up) {
            broker.state = BrokerState::Unknown;
            broker.stateReason = stale.reason;
        }
        broker.quorumLeader = false;
        broker.quorumLag = -1;
        broker.messagesPerSecond = broker.bytesInPerSecond = -1;
    }
}

void markStale(TopicsSnapshot& topics, const Certainty& stale) {
    const auto mark = [&stale](auto& figures) {
        figures.health = figures.messageCertainty = figures.byteCertainty = stale;
        figures.messagesPerSecond = figures.bytesPerSecond = -1;
    };
    mark(topics);
    topics.pending = false;
    for (auto& topic : topics.topics) {
        mark(topic);
        for (auto& partition : topic.partitions)
            partition.confirmed = false;
    }
}

} // namespace models::session
