#include "models/session/cluster_view.h"

#include "models/session/group_trend.h"

#include <QSet>
#include <algorithm>
#include <map>
#include <utility>

namespace models::session {

namespace {

void noteOpenTransactions(Group& group, const QHash<client::TopicPartition, qint64>& stableOffsets) {
    for (auto& each : group.partitions) {
        const qint64 stable = each.lag > 0 ? stableOffsets.value(each.partition, -1) : -1;
        // Markers and aborted messages may lie in between. They are not part of a lag that has been counted.
        const bool isReached = stable <= each.position() + 1 || each.lag <= each.end - stable;
        if (stable < 0 || stable >= each.end || stable < each.position() || !isReached)
            continue;
        each.openTransactionAt = stable;
    }
}

} // namespace

bool ClusterView::setMetadata(client::ClusterMetadata metadata, qint64 nowMs) {
    if (m_hasMetadata && metadata.clusterId == m_metadata.clusterId && metadata.brokers == m_metadata.brokers &&
        metadata.topics == m_metadata.topics)
        return false;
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
    m_lacksLeaders = false;
    m_rowOfTopic.clear();
    m_built.clear();
    for (const auto& topic : std::as_const(m_metadata.topics)) {
        m_rowOfTopic.insert(topic.name, static_cast<int>(m_built.size()));
        m_built.emplaceBack();
        m_partitionCount += static_cast<int>(topic.partitions.size());
        names.insert(topic.name);
        if (std::ranges::any_of(topic.partitions,
                                [](const auto& each) { return each.inSync.size() < each.replicas.size(); }))
            m_shortOfReplicas.insert(topic.name);
        const bool isLed = std::ranges::all_of(topic.partitions, [](const auto& each) { return each.leader >= 0; });
        m_lacksLeaders = m_lacksLeaders || !isLed || topic.error;
        if (topic.name == QLatin1String("__consumer_offsets"))
            coordinated = isLed;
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
    m_schedule.doubtLists(); // Groups move with the leaders of __consumer_offsets.
    return true;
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
    for (const auto& topic : topics) {
        m_topicNotes.insert(topic.name, {topic.topicId, topic.internal});
        rebuildTopic(topic.name);
    }
}

void ClusterView::setOffsets(const QList<client::OffsetResult>& answers, client::OffsetAt at, qint64 monotonicNs,
                             const timeline::Moment& moment) {
    auto known = answers; // A topic may have been deleted since the request.
    known.removeIf([this](const auto& answer) { return !m_rowOfTopic.contains(answer.partition.topic); });
    const bool areEnds = at == client::OffsetAt::Latest;
    if (areEnds)
        scheduleAfterEnds(known, monotonicNs);
    m_readings.setOffsets(known, at, monotonicNs);
    for (const auto& answer : std::as_const(known)) {
        if (answer.error || answer.offset < 0)
            continue;
        const auto& [topic, partition] = answer.partition;
        const int row = m_rowOfTopic.value(topic);
        m_built[row].currentUntilNs.reset();
        // The recorder makes room for every partition up to this one, whatever number a broker sends.
        if (areEnds && partition < m_metadata.topics.at(row).partitions.size())
            m_recorder.noteEnd(answer.partition, m_topicNotes.value(topic).id, answer.offset, moment);
    }
}

void ClusterView::setCoordinatedGroups(int broker, const wire::CoordinatedGroups& groups,
                                       const timeline::Moment& moment, bool isListNew) {
    m_groups.setCoordinated(broker, groups, moment, m_readings, isListNew);
}

void ClusterView::setCommitted(const QString& group, const Result<QList<client::CommittedOffset>>& committed,
                               const timeline::Moment& moment) {
    m_groups.setCommitted(group, committed, moment, m_readings);
}

void ClusterView::noteClockStep(qint64 byMs) {
    m_schedule.refresh();
    if (byMs < 0)
        m_recorder.noteClockWentBack(-byMs);
}

void ClusterView::setRetention(const QHash<QString, TopicRetention>& retention) {
    m_retention.insert(retention);
    for (auto it = retention.keyBegin(); it != retention.keyEnd(); ++it)
        rebuildTopic(*it);
}

void ClusterView::setLogDirs(int broker, const wire::LogDirs& dirs, qint64 monotonicNs) {
    m_readings.setLogDirs(broker, dirs, monotonicNs);
    for (const auto& replica : dirs.replicas)
        m_topicVisibility.noteMentioned(replica.topic);
    rebuildAllTopics();
}

void ClusterView::setReassignments(const QList<wire::Reassignment>& reassignments) {
    const auto before = std::exchange(m_adding, {});
    for (const auto& each : reassignments)
        if (!each.adding.isEmpty())
            m_adding.insert(each.partition, each.adding);
    if (m_adding != before)
        rebuildAllTopics();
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
    if (!isCalm())
        m_groups.rebuildAll();
    const auto complete = [&](Group& group, const Group* before, const std::optional<timeline::Moment>& news) {
        noteOpenTransactions(group, m_stableOffsets);
        if (news)
            m_recorder.noteGroup(group, *news);
        else
            m_recorder.noteUnreadGroup(group, nowMs);
        deriveTrend(group, m_recorder.timeline(), nowMs);
        if (news)
            scheduleAfterGroup(group, before, nowMs, monotonicNs);
    };
    GroupsSnapshot snapshot = m_groups.snapshot(nowMs, m_readings, m_recorder.timeline(), monotonicNs, complete);
    m_recorder.forgetGoneGroups(snapshot);
    const auto isUnread = [](const Group& group) { return group.pending && group.partitions.isEmpty(); };
    if (snapshot.completeness.isExact() && !snapshot.pending && std::ranges::none_of(snapshot.groups, isUnread))
        m_recorder.noteAllGroupsSeen(nowMs - m_schedule.restMs() / 2); // A list is reused for a part of a rest.
    return snapshot;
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

BrokersSnapshot ClusterView::brokers(qint64 monotonicNs) {
    buildTopics(monotonicNs);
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
        broker.bytes = m_readings.bytesOn(it.key()).value_or(broker.bytes);
        byId.insert(it.key(), std::move(broker));
    }
    std::map<int, Rates> led;
    for (const auto& built : std::as_const(m_built)) {
        for (qsizetype i = 0; i < built.topic.partitions.size(); ++i) {
            const Partition& partition = built.topic.partitions[i];
            for (const int id : partition.replicas) {
                auto& broker = byId[id];
                ++broker.replicas;
                if (!partition.inSync.contains(id))
                    ++broker.notInSync;
            }
            if (partition.offline())
                continue;
            ++byId[partition.leader].leaders;
            if (built.topic.internal) // The brokers' rates add up to the cluster's, which leaves these out.
                continue;
            Rates& sum = led[partition.leader];
            addKnown(sum.messages, built.rates[i].messages);
            addKnown(sum.bytes, built.rates[i].bytes);
        }
    }
    for (auto& broker : byId) {
        const bool up = broker.state == BrokerState::Up;
        const Rates rates = led.contains(broker.id) ? led[broker.id] : Rates{0, 0};
        broker.messagesPerSecond = up ? orUnknown(rates.messages) : -1;
        broker.bytesInPerSecond = up && m_readings.bytesOn(broker.id) ? orUnknown(rates.bytes) : -1;
        snapshot.brokers.append(broker);
    }
    return snapshot;
}

} // namespace models::session
