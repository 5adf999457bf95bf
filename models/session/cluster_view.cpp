#include "models/session/cluster_view.h"

#include "models/session/group_verdict.h"

#include <QSet>
#include <algorithm>
#include <array>
#include <utility>

namespace models::session {

using client::TopicPartition;

namespace {

void noteOpenTransactions(Group& group, const QHash<client::TopicPartition, qint64>& stableOffsets) {
    for (auto& each : group.partitions) {
        const qint64 stable = each.lag > 0 ? stableOffsets.value(each.partition, -1) : -1;
        // Markers and aborted messages may lie in between. They are not part of a lag that has been counted.
        const bool isReached = stable <= each.position() + 1 || each.lag <= each.end - stable;
        if (stable < 0 || stable >= each.end || stable < each.position() || !isReached)
            continue;
        each.judgement.openTransactionAt = stable;
    }
}

} // namespace

void ClusterView::setMetadata(client::ClusterMetadata metadata, qint64 nowMs) {
    QSet<int> up;
    for (const auto& node : metadata.brokers) {
        up.insert(node.id);
        auto& known = m_known[node.id];
        const QString rack = known.rack;
        known = node;
        if (known.rack.isEmpty())
            known.rack = rack;
    }
    for (const auto& topic : std::as_const(metadata.topics))
        for (const auto& partition : topic.partitions)
            for (const int id : partition.replicas)
                if (!m_known.contains(id))
                    m_known.insert(id, {id, {}, 0, {}});
    m_evidence.setBrokers(up, m_known.keys(), nowMs);
    if (metadata.withTopicIds) {
        m_clusterId = metadata.clusterId;
        m_recorder.noteClusterId(m_clusterId);
        for (const auto& topic : std::as_const(metadata.topics))
            if (!topic.topicId.isEmpty())
                noteTopicId(topic);
    }
    m_metadata = std::move(metadata);
    m_hasMetadata = true;
    m_partitionCount = 0;
    bool coordinated = true; // every partition of the offsets has somebody who can be asked for its groups
    QSet<QString> names;
    m_shortOfReplicas.clear();
    for (const auto& topic : std::as_const(m_metadata.topics)) {
        m_partitionCount += static_cast<int>(topic.partitions.size());
        names.insert(topic.name);
        if (std::ranges::any_of(topic.partitions,
                                [](const auto& each) { return each.inSync.size() < each.replicas.size(); }))
            m_shortOfReplicas.insert(topic.name);
        if (topic.name == QLatin1String("__consumer_offsets"))
            coordinated =
                std::ranges::all_of(topic.partitions, [](const auto& partition) { return partition.leader >= 0; });
    }
    m_groups.setCoordinators(up, coordinated);
    m_groups.setTopics(m_metadata.topics);
    // What belongs to topics that are gone goes too; a topic of the same name made anew starts with empty readings.
    m_readings.keepOnly(names);
    m_topicNotes.removeIf([&names](const auto& it) { return !names.contains(it.key()); });
    m_retention.removeIf([&names](const auto& it) { return !names.contains(it.key()); });
    // The setting may change before the topic is short of replicas again.
    m_minIsr.removeIf([this](const auto& it) { return !m_shortOfReplicas.contains(it.key()); });
    m_topicVisibility.setListed(names);
}

void ClusterView::noteTopicId(const client::TopicState& topic) {
    auto& note = m_topicNotes[topic.name];
    if (!note.id.isEmpty() && note.id != topic.topicId)
        m_readings.forgetOffsets(topic.name);
    note = {topic.topicId, topic.internal};
}

void ClusterView::setDescription(const client::ClusterDescription& description) {
    m_clusterId = description.clusterId;
    m_recorder.noteClusterId(m_clusterId);
    for (const auto& node : description.nodes)
        if (auto it = m_known.find(node.id); it != m_known.end())
            it->rack = node.rack;
}

void ClusterView::setTopicDetails(const QList<client::TopicState>& topics) {
    for (const auto& topic : topics)
        m_topicNotes.insert(topic.name, {topic.topicId, topic.internal});
}

void ClusterView::setOffsets(const QList<client::OffsetResult>& answers, client::OffsetAt at, qint64 monotonicNs,
                             const timeline::Moment& moment) {
    m_readings.setOffsets(answers, at, monotonicNs, moment);
    if (at != client::OffsetAt::Latest)
        return;
    for (const auto& answer : answers)
        if (!answer.error && answer.offset >= 0)
            m_recorder.noteEnd(answer.partition, m_topicNotes.value(answer.partition.topic).id, answer.offset, moment);
}

void ClusterView::setCoordinatedGroups(int broker, const wire::CoordinatedGroups& groups,
                                       const timeline::Moment& moment) {
    m_groups.setCoordinated(broker, groups, moment, m_readings);
}

void ClusterView::setCommitted(const QString& group, const Result<QList<client::CommittedOffset>>& committed,
                               const timeline::Moment& moment) {
    m_groups.setCommitted(group, committed, moment, m_readings);
}

void ClusterView::noteClockStep(qint64 byMs) {
    m_readings.restartRates();
    if (byMs < 0)
        m_recorder.noteClockWentBack(-byMs);
}

void ClusterView::setRetention(const QHash<QString, TopicRetention>& retention) {
    m_retention.insert(retention);
}

void ClusterView::setLogDirs(int broker, const wire::LogDirs& dirs, qint64 monotonicNs) {
    m_readings.setLogDirs(broker, dirs, monotonicNs);
    for (const auto& replica : dirs.replicas)
        m_topicVisibility.noteMentioned(replica.topic);
}

void ClusterView::setReassignments(const QList<wire::Reassignment>& reassignments) {
    m_adding.clear();
    for (const auto& each : reassignments)
        if (!each.adding.isEmpty())
            m_adding.insert(each.partition, each.adding);
}

QList<int> ClusterView::replicasOf(const QString& topic, const client::PartitionState& partition) const {
    const auto adding = m_adding.isEmpty() ? m_adding.cend() : m_adding.constFind({topic, partition.partition});
    QList<int> replicas = partition.replicas;
    if (adding != m_adding.cend())
        replicas.removeIf([&](int id) { return adding->contains(id) && !partition.inSync.contains(id); });
    return replicas;
}

GroupsSnapshot ClusterView::groups(qint64 nowMs, qint64 monotonicNs) {
    const Visibility visible = visibility();
    m_groups.setHiding(visible.clusterDenied || !visible.hiddenTopics.isEmpty(),
                       visible.clusterDenied || !visible.hiddenGroups.isEmpty());
    GroupsSnapshot snapshot = m_groups.snapshot(nowMs, m_readings, m_recorder.timeline(), monotonicNs);
    for (auto& group : snapshot.groups) {
        noteOpenTransactions(group, m_stableOffsets);
        if (const auto moment = m_groups.takeNews(group.id))
            m_recorder.noteGroup(group, *moment);
        else
            m_recorder.noteUnreadGroup(group, nowMs);
        deriveVerdict(group, m_recorder.timeline(), nowMs);
    }
    m_recorder.forgetGoneGroups(snapshot);
    return snapshot;
}

QHash<int, QList<TopicPartition>> ClusterView::partitionsByLeader() const {
    QHash<int, QList<TopicPartition>> all;
    for (const auto& topic : m_metadata.topics)
        for (const auto& partition : topic.partitions)
            if (partition.leader >= 0)
                all[partition.leader].append({topic.name, partition.partition});
    return all;
}

QStringList ClusterView::topicsToDescribe(int countMax) const {
    QStringList names;
    for (const auto& topic : m_metadata.topics) {
        if (names.size() >= countMax)
            break;
        if (!m_topicNotes.contains(topic.name) && !topic.error)
            names.append(topic.name);
    }
    return names;
}

BrokersSnapshot ClusterView::brokers(qint64 monotonicNs) const {
    BrokersSnapshot snapshot;
    snapshot.clusterId = m_clusterId;
    const wire::Quorum& quorum = m_evidence.describedQuorum();
    snapshot.quorum = m_evidence.quorum();
    const bool isLed = snapshot.quorum.state == QuorumState::HasLeader;
    snapshot.quorumLeader = isLed ? snapshot.quorum.lastLeader : -1;
    snapshot.quorumEpoch = quorum.epoch;
    snapshot.visibility = visibility();
    snapshot.pending = m_evidence.isPending();
    QMap<int, Broker> byId;
    for (auto it = m_known.cbegin(); it != m_known.cend(); ++it) {
        Broker broker;
        broker.id = it.key();
        broker.host = it->host;
        broker.port = it->port;
        broker.rack = it->rack;
        const auto status = m_evidence.statusOf(it.key());
        broker.state = status.state;
        broker.stateReason = status.reason;
        broker.stateSinceMs = status.sinceMs;
        broker.quorumLeader = snapshot.quorumLeader == it.key();
        for (const auto& voter : quorum.voters) {
            if (voter.id == it.key()) {
                broker.quorumVoter = true;
                broker.quorumLag = isLed ? voter.lag : -1;
            }
        }
        for (const auto& observer : quorum.observers)
            if (observer.id == it.key() && isLed)
                broker.quorumLag = observer.lag;
        if (const auto* sizes = m_readings.sizes(it.key())) {
            broker.bytes = 0;
            for (const auto& size : *sizes)
                broker.bytes += size.bytes;
        }
        byId.insert(it.key(), std::move(broker));
    }
    QHash<int, double> in;
    QHash<int, double> bytesIn;
    for (const auto& topic : m_metadata.topics) {
        for (const auto& partition : topic.partitions) {
            for (const int id : replicasOf(topic.name, partition)) {
                auto& broker = byId[id];
                ++broker.replicas;
                if (!partition.inSync.contains(id))
                    ++broker.notInSync;
            }
            if (partition.leader < 0)
                continue;
            ++byId[partition.leader].leaders;
            const TopicPartition key{topic.name, partition.partition};
            addKnown(in.insert(partition.leader, in.value(partition.leader, metrics::kGap)).value(), m_readings.rateOf(key, false, monotonicNs));
            addKnown(bytesIn.insert(partition.leader, bytesIn.value(partition.leader, metrics::kGap)).value(), m_readings.byteRateOf(partition.leader, key, monotonicNs));
        }
    }
    for (auto& broker : byId) {
        const bool up = broker.state == BrokerState::Up;
        broker.messagesPerSecond = up ? orUnknown(in.value(broker.id, 0)) : -1;
        broker.bytesInPerSecond = up && m_readings.sizes(broker.id) != nullptr ? orUnknown(bytesIn.value(broker.id, 0)) : -1;
        snapshot.brokers.append(broker);
    }
    return snapshot;
}

} // namespace models::session
