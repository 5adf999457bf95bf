// The part of ClusterView that builds the snapshot of topics and says how sure its figures are.
#include "models/base/failure_names.h"
#include "models/base/names.h"
#include "models/session/cluster_view.h"
#include "models/session/current_rate.h"

#include <QCoreApplication>
#include <algorithm>
#include <limits>

namespace models::session {
namespace {

struct TopicViewText {
    Q_DECLARE_TR_FUNCTIONS(ClusterView)
};

void addCount(qint64& sum, qint64 count) {
    if (count >= 0)
        sum = std::max<qint64>(sum, 0) + count;
}

void weaken(Certainty& certainty, const Certainty& other) {
    if (!other.isExact())
        certainty = weakest(certainty, other);
}

} // namespace

bool ClusterView::setMinIsr(const QString& topic, const Result<int>& value, qint64 steadyMs) {
    const auto before = m_minIsr.constFind(topic);
    const bool isNews = before == m_minIsr.cend() || before->value.value_or(-1) != value.value_or(-1);
    m_minIsr.insert(topic, {value, steadyMs});
    rebuildTopic(topic);
    return isNews;
}

QStringList ClusterView::topicsNeedingMinIsr(qint64 steadyMs, int countMax) const {
    QStringList unread;
    QStringList outdated;
    for (const auto& topic : m_shortOfReplicas) {
        const auto known = m_minIsr.constFind(topic);
        if (known == m_minIsr.cend())
            unread.append(topic);
        else if (known->readSteadyMs < steadyMs)
            outdated.append(topic);
    }
    return (unread + outdated).mid(0, countMax);
}

Visibility ClusterView::visibility() const {
    return {m_clusterDenied, m_topicVisibility.hidden(), m_groupVisibility.hidden()};
}

Certainty ClusterView::metadataCertainty() const {
    switch (m_evidence.quorum().state) {
    case QuorumState::Lost:
        return Certainty::unknown(TopicViewText::tr("the cluster has no quorum to keep its metadata up to date"));
    case QuorumState::InDoubt:
        return Certainty::unknown(m_evidence.quorum().reason);
    case QuorumState::HasLeader:
    case QuorumState::NotVisible:
        break;
    }
    return {};
}

void ClusterView::judgeHealth(Topic& topic, const client::TopicState& state, const Certainty& metadata) const {
    topic.health = metadata;
    if (topic.error && metadata.isExact())
        topic.health =
            Certainty::unknown(TopicViewText::tr("topic %1 cannot be read (%2)").arg(topic.name, topic.error->why));
    const auto minIsr = m_minIsr.constFind(topic.name);
    const bool hasMinIsr = minIsr != m_minIsr.cend() && minIsr->value;
    for (qsizetype i = 0; i < topic.partitions.size(); ++i) {
        Partition& partition = topic.partitions[i];
        const auto replicas = static_cast<int>(state.partitions[i].replicas.size()); // Kafka counts those being added.
        if (hasMinIsr)
            partition.minInSync = std::min(*minIsr->value, replicas);
        else if (!partition.offline() && partition.inSync.size() < replicas && topic.minIsrCertainty.isExact())
            topic.minIsrCertainty = Certainty::unknown(
                minIsr == m_minIsr.cend() ? TopicViewText::tr("min.insync.replicas has not been read yet")
                                          : TopicViewText::tr("min.insync.replicas of %1 cannot be read (%2)")
                                                .arg(topic.name, minIsr->value.error().why));
        partition.confirmed = metadata.isExact();
        if (!partition.offline()) {
            partition.leaderSilent = m_evidence.statusOf(partition.leader).state == BrokerState::NotResponding;
            for (const int id : std::as_const(partition.inSync)) {
                if (m_evidence.statusOf(id).state == BrokerState::Up)
                    continue;
                partition.confirmed = false;
                if (topic.health.isExact())
                    topic.health = Certainty::atLeast(TopicViewText::tr("broker %1 does not answer").arg(id));
            }
        }
        topic.offline += partition.offline() ? 1 : 0;
        topic.leaderSilent += partition.leaderSilent ? 1 : 0;
        topic.underMinIsr += partition.underMinIsr() ? 1 : 0;
        topic.underReplicated += partition.underReplicated() ? 1 : 0;
    }
}

ClusterView::Rates ClusterView::ratesOf(const Partition& partition, const Readings::OfPartition& reading,
                                        const timeline::Log* log, qint64 monotonicNs) const {
    if (partition.offline()) // Nobody can write to it.
        return {.messages = 0};
    if (log == nullptr || !m_readings.hasFreshEnd(reading, monotonicNs))
        return {};
    Rates rates{.messages = currentRate(log->ends, m_recorder.timeline().resumedMs)};
    if (m_readings.hasFreshSize(partition.leader, reading, monotonicNs) &&
        (rates.messages == 0 || bytesPerWrite(*log) > 0))
        rates.bytes = rates.messages * std::max(0.0, bytesPerWrite(*log));
    return rates;
}

void ClusterView::measure(BuiltTopic& built, qint64 monotonicNs) const {
    Topic& topic = built.topic;
    built.currentUntilNs = std::numeric_limits<qint64>::max();
    double rate = series::kGap;
    double byteRate = series::kGap;
    bool lacksOffsets = false;
    bool lacksSize = false;
    const Readings::OfTopic& readings = m_readings.of(topic.name);
    const auto logs = m_recorder.timeline().topics.value(topic.name).partitions;
    for (auto& partition : topic.partitions) {
        const Readings::OfPartition& reading = readings.at(partition.id);
        const timeline::Log* log = partition.id >= 0 && partition.id < logs.size() ? &logs[partition.id] : nullptr;
        if (reading.offsets) {
            partition.begin = reading.offsets->begin;
            partition.end = reading.offsets->end;
        }
        // The leader's replica counts. For an offline partition, any known replica does.
        const auto* size = reading.sizeOn(partition.leader);
        for (auto id = partition.replicas.cbegin(); size == nullptr && id != partition.replicas.cend(); ++id)
            size = reading.sizeOn(*id);
        if (size != nullptr)
            partition.bytes = size->bytes;
        addCount(topic.messages, partition.messages());
        addCount(topic.bytes, partition.bytes);
        lacksOffsets = lacksOffsets || partition.messages() < 0;
        lacksSize = lacksSize || partition.bytes < 0;
        built.rates.append(ratesOf(partition, reading, log, monotonicNs));
        addKnown(rate, built.rates.last().messages);
        addKnown(byteRate, built.rates.last().bytes);
        built.mayRest = built.mayRest && mayRest(reading, log, partition.leader);
        built.currentUntilNs = std::min(*built.currentUntilNs, m_readings.freshUntilNs(partition.leader, reading));
    }
    if (topic.leaderSilent > 0) { // The rate of the other partitions alone would look like a drop in traffic.
        topic.messageCertainty = topic.byteCertainty =
            Certainty::atLeast(TopicViewText::tr("the leader of a partition does not answer"));
        return;
    }
    topic.messagesPerSecond = orUnknown(rate);
    topic.bytesPerSecond = orUnknown(byteRate);
    if (lacksOffsets)
        topic.messageCertainty = Certainty::atLeast(TopicViewText::tr("the offsets of some partitions are not known"));
    if (lacksSize)
        topic.byteCertainty = Certainty::atLeast(TopicViewText::tr("the sizes of some partitions are not known"));
    if (topic.messageCertainty.isExact() && topic.retention && topic.retention->cleanupPolicy.contains(u"compact"))
        topic.messageCertainty = Certainty::atMost(TopicViewText::tr("compaction leaves gaps between offsets"));
}

void ClusterView::rebuildTopic(const QString& name) {
    if (const int row = m_rowOfTopic.value(name, -1); row >= 0)
        m_built[row].currentUntilNs.reset();
}

void ClusterView::rebuildAllTopics() {
    for (auto& built : m_built)
        built.currentUntilNs.reset();
}

ClusterView::BuiltTopic ClusterView::buildTopic(const client::TopicState& state, qint64 monotonicNs) const {
    BuiltTopic built;
    Topic& topic = built.topic;
    topic.name = state.name;
    const auto note = m_topicNotes.value(state.name);
    topic.id = note.id;
    topic.internal = state.internal || note.internal || ownerOfTopic(state.name) == TopicOwner::Registry ||
                     state.name == kResendRecordTopic;
    topic.error = state.error;
    if (const auto retention = m_retention.constFind(state.name); retention != m_retention.cend())
        topic.retention = *retention;
    topic.partitions.reserve(state.partitions.size());
    built.rates.reserve(state.partitions.size());
    for (const auto& each : state.partitions) {
        topic.partitions.append({each.partition, each.leader, replicasOf(state.name, each), each.inSync});
        const auto adding = m_adding.value({state.name, each.partition}).size();
        topic.replicationFactor = std::max(topic.replicationFactor, static_cast<int>(each.replicas.size() - adding));
        topic.moving += adding > 0 ? 1 : 0;
        if (adding == 0 && each.leader >= 0 && !each.replicas.isEmpty() && each.leader != each.replicas.first() &&
            each.inSync.contains(each.replicas.first()))
            ++built.notPreferred;
    }
    judgeHealth(topic, state, m_builtCertainty);
    measure(built, monotonicNs);
    return built;
}

void ClusterView::buildTopics(qint64 monotonicNs) {
    QList<BrokerState> states;
    for (auto it = m_known.keyBegin(); it != m_known.keyEnd(); ++it)
        states.append(m_evidence.statusOf(*it).state);
    const Certainty metadata = metadataCertainty();
    if (states != m_builtStates || metadata != m_builtCertainty)
        rebuildAllTopics();
    m_builtStates = states;
    m_builtCertainty = metadata;
    for (qsizetype row = 0; row < m_built.size(); ++row)
        if (auto& built = m_built[row]; !built.currentUntilNs || monotonicNs > *built.currentUntilNs)
            built = buildTopic(m_metadata.topics.at(row), monotonicNs);
}

TopicsSnapshot ClusterView::topics(qint64 monotonicNs) {
    buildTopics(monotonicNs);
    TopicsSnapshot snapshot;
    snapshot.topics.reserve(m_built.size());
    snapshot.rowOfName = m_rowOfTopic;
    snapshot.health = m_builtCertainty;
    double rate = series::kGap;
    double byteRate = series::kGap;
    bool ratesComplete = true;
    for (const auto& built : std::as_const(m_built)) {
        const Topic& topic = built.topic;
        snapshot.notPreferred += built.notPreferred;
        if (!topic.internal) { // What the cluster writes about itself is not the user's traffic.
            addKnown(rate, topic.messagesPerSecond < 0 ? series::kGap : topic.messagesPerSecond);
            addKnown(byteRate, topic.bytesPerSecond < 0 ? series::kGap : topic.bytesPerSecond);
            ratesComplete = ratesComplete && topic.leaderSilent == 0;
            addCount(snapshot.messages, topic.messages);
            weaken(snapshot.messageCertainty, topic.messageCertainty);
        }
        snapshot.partitions += static_cast<int>(topic.partitions.size());
        snapshot.underReplicated += topic.underReplicated;
        snapshot.underMinIsr += topic.underMinIsr;
        snapshot.offline += topic.offline;
        snapshot.leaderSilent += topic.leaderSilent;
        snapshot.moving += topic.moving;
        addCount(snapshot.bytes, topic.bytes);
        weaken(snapshot.health, topic.health);
        weaken(snapshot.minIsrCertainty, topic.minIsrCertainty);
        weaken(snapshot.byteCertainty, topic.byteCertainty);
        snapshot.pending = snapshot.pending || (!topic.minIsrCertainty.isExact() && !m_minIsr.contains(topic.name));
        snapshot.topics.append(topic);
    }
    if (ratesComplete) {
        snapshot.messagesPerSecond = orUnknown(rate);
        snapshot.bytesPerSecond = orUnknown(byteRate);
    }
    if (const auto hidden = static_cast<int>(m_topicVisibility.hidden().size()); hidden > 0) {
        const auto partial =
            Certainty::atLeast(TopicViewText::tr("this login cannot see %Ln topic(s)", nullptr, hidden));
        for (auto* certainty : {&snapshot.health, &snapshot.messageCertainty, &snapshot.byteCertainty})
            weaken(*certainty, partial);
    } else if (m_topicVisibility.isPending()) {
        weaken(snapshot.health, Certainty::atLeast(TopicViewText::tr("the list of topics may be incomplete")));
        snapshot.pending = true;
    }
    return snapshot;
}

} // namespace models::session
