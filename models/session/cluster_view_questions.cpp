// The part of ClusterView that tells the schedule what the answers show, and turns its decisions into requests.
#include "models/session/cluster_view.h"

#include "models/session/current_rate.h"

#include <algorithm>
#include <array>

namespace models::session {
namespace {

constexpr qint64 kNsPerMs = 1'000'000;
/// A consumer that keeps up commits every message sooner than this.
constexpr qint64 kLittleBehindMs = 10'000;

/// Kafka's codes for an unknown or hidden topic, and for a partition whose leader is another or none.
bool meansOldMetadata(const Error& error) {
    constexpr std::array kCodes{3, 5, 6, 29, 74, 75};
    return std::ranges::find(kCodes, error.kafkaCode) != kCodes.end();
}

/// Partitions come in the order of their topics.
void appendOnce(QStringList& topics, const QString& topic) {
    if (topics.isEmpty() || topics.constLast() != topic)
        topics.append(topic);
}

const GroupPartition* partitionIn(const Group* group, const client::TopicPartition& partition) {
    if (group == nullptr)
        return nullptr;
    const auto found =
        std::ranges::lower_bound(group->partitions, partition, std::less<>(), &GroupPartition::partition);
    return found != group->partitions.end() && found->partition == partition ? &*found : nullptr;
}

} // namespace

bool ClusterView::isCalm() const {
    const auto isUp = [this](const client::Node& node) {
        return m_evidence.statusOf(node.id).state == BrokerState::Up;
    };
    return m_hasMetadata && !m_lacksLeaders && m_shortOfReplicas.isEmpty() && metadataCertainty().isExact() &&
           std::ranges::all_of(m_metadata.brokers, isUp);
}

bool ClusterView::mayRest(const Readings::OfPartition& reading, const timeline::Log* log, int leader) const {
    const bool isComplete = reading.offsets && reading.offsets->begin >= 0 && log != nullptr &&
                            !std::isnan(currentRate(log->ends, m_recorder.timeline().resumedMs));
    return isComplete && !reading.offsets->wantedNs && m_evidence.statusOf(leader).state == BrokerState::Up;
}

QHash<int, ClusterView::OffsetQueries> ClusterView::takeOffsetQueries(bool withBegins, qint64 monotonicNs) {
    using Offsets = PollSchedule::Offsets;
    m_schedule.setSize(m_partitionCount, m_groups.count());
    // When rests get shorter, what was read during the longer ones must not turn stale at once.
    m_restMs = std::max(m_restMs, m_schedule.restMs());
    m_readings.setRest(m_restMs * kNsPerMs);
    m_groups.setRest(std::max(m_restMs, m_schedule.groupTurnMs()));

    buildTopics(monotonicNs);
    QHash<int, OffsetQueries> byLeader;
    for (qsizetype row = 0; row < m_metadata.topics.size(); ++row) {
        const auto& topic = m_metadata.topics.at(row);
        const Offsets due = m_schedule.takeOffsets(topic.name, withBegins, monotonicNs / kNsPerMs);
        if (due == Offsets::None && m_built.at(row).mayRest)
            continue;
        for (const auto& state : topic.partitions) {
            if (state.leader < 0)
                continue;
            const client::TopicPartition partition{topic.name, state.partition};
            const auto& reading = m_readings.of(topic.name).at(state.partition);
            if (due == Offsets::None && mayRest(reading, m_recorder.timeline().logOf(partition), state.leader))
                continue;
            auto& queries = byLeader[state.leader];
            queries.latest.append({partition, client::OffsetAt::Latest});
            const bool lacksBegin = !reading.offsets || reading.offsets->begin < 0;
            if (due == Offsets::EndsAndBegins || (lacksBegin && m_restMs > 0))
                queries.earliest.append({partition, client::OffsetAt::Earliest});
            m_readings.noteWanted(partition, monotonicNs);
            m_built[row].currentUntilNs.reset();
        }
    }
    return byLeader;
}

wire::GroupSelection ClusterView::takeGroupSelection(int broker, qint64 nowMs, qint64 monotonicNs) {
    if (m_groups.missesGroups())
        m_schedule.doubtLists();
    wire::GroupSelection selection;
    if (m_evidence.statusOf(broker).state == BrokerState::Up)
        selection = m_schedule.selectGroups(broker, monotonicNs / kNsPerMs);
    m_groups.noteWanted(broker, selection.skipped, nowMs);
    return selection;
}

void ClusterView::scheduleAfterEnds(const QList<client::OffsetResult>& answers, qint64 monotonicNs) {
    for (const auto& answer : answers) {
        if (answer.error && meansOldMetadata(*answer.error))
            m_schedule.doubtTopics();
        const auto* before = m_readings.offsets(answer.partition);
        if (answer.error || answer.offset < 0 || before == nullptr || before->end < 0 || before->end == answer.offset)
            continue;
        m_schedule.noteEndsMoved(answer.partition.topic, monotonicNs / kNsPerMs);
        if (answer.offset < before->end) // The topic may have been recreated.
            m_schedule.doubtTopics();
    }
}

void ClusterView::scheduleAfterGroup(const Group& group, const Group* before, qint64 nowMs, qint64 monotonicNs) {
    GroupActivity activity{.hasNewMembers =
                               before != nullptr && (before->state != group.state || before->members != group.members),
                           .isRunning = !group.members.isEmpty() || group.commitsWithoutMembers,
                           .hasLag = group.lag > 0};
    for (const auto& each : group.partitions) {
        const QString& topic = each.partition.topic;
        appendOnce(activity.topics, topic);
        const auto* earlier = partitionIn(before, each.partition);
        const bool isAheadOfEnd = each.end >= 0 && each.committed > each.end;
        if (earlier != nullptr ? earlier->committed != each.committed : isAheadOfEnd)
            appendOnce(activity.committedIn, topic);
        if (each.lag > 0 && (each.unreadAtLeast || nowMs - each.unreadSinceMs > kLittleBehindMs))
            appendOnce(activity.behindIn, topic);
        if (earlier == nullptr && each.end < 0) // The partition may be newer than the metadata.
            m_schedule.doubtTopics();
    }
    m_schedule.noteGroup(group.id, activity, monotonicNs / kNsPerMs);
}

} // namespace models::session
