// The half of GroupTracker that turns commits, assignments and log ends into lag.
#include "models/session/group_tracker.h"

#include "models/session/commit_step.h"
#include "models/session/lag_text.h"

#include <algorithm>

namespace models::session {

using client::TopicPartition;

namespace {

/// A group that keeps up commits past an end that was read a moment earlier. Only a later reading proves it is ahead.
constexpr qint64 kAheadMs = 5000;
constexpr qint64 kClockSkewMs = 2000;

/// The wall clock time of a reading, to the second so that it does not jitter from one snapshot to the next.
qint64 readingTimeMs(const Readings::Offsets& reading, qint64 nowMs, qint64 monotonicNs) {
    return monotonicNs < 0 ? nowMs : (nowMs - (monotonicNs - reading.takenNs) / 1'000'000) / 1000 * 1000;
}

bool isRecentCommit(qint64 committedSinceMs, qint64 nowMs) {
    return committedSinceMs > 0 && nowMs - committedSinceMs <= kAheadMs;
}

/// When a message was written, as far as the timeline tells.
struct Arrival {
    qint64 timeMs = -1;
    qint64 seenMs = 0;       ///< When Samsa first saw an end beyond it.
    qint64 unseenMs = 0;     ///< When Samsa last saw the log without it, or 0.
    bool wasEarlier = false; ///< It was there when Samsa first looked.
};

Arrival arrivalOf(const timeline::Log* log, qint64 offset, qint64 nowMs) {
    if (log == nullptr || log->ends.isEmpty())
        return {.timeMs = nowMs, .seenMs = nowMs, .wasEarlier = true};
    const auto& points = log->ends.points;
    const auto after = std::ranges::upper_bound(points, offset, {}, &timeline::Trail::Point::offset);
    if (after == points.end())
        return {log->ends.lastMs(), nowMs, log->ends.lastMs()};
    if (after == points.begin())
        return {after->timeMs, after->timeMs, 0, true};
    return {std::max(std::prev(after)->timeMs, log->ends.timeOf(offset)), after->timeMs, std::prev(after)->timeMs};
}

/// Sets the age of the oldest unread message, from when Samsa saw the log grow. Its timestamp counts only where it
/// agrees with that, because producers set it, and resends and backfills keep old ones.
void dateBacklog(GroupPartition& partition, const Backlog& backlog, const timeline::Timeline& timeline, qint64 nowMs) {
    if (partition.lag == 0) {
        partition.unreadSinceMs = 0;
        return;
    }
    const Arrival arrival = arrivalOf(timeline.logOf(partition.partition), backlog.position(), nowMs);
    partition.unreadSinceMs = arrival.timeMs;
    partition.unreadAtLeast = arrival.wasEarlier;
    const qint64 timestampMs = backlog.firstTimestampMs(arrival.wasEarlier, nowMs);
    partition.unreadTimestampMs = std::max<qint64>(0, timestampMs);
    if (timestampMs <= 0 || timestampMs > arrival.seenMs + kClockSkewMs ||
        timestampMs < arrival.unseenMs - kClockSkewMs)
        return;
    partition.unreadSinceMs = timestampMs;
    partition.unreadAtLeast = false;
    // A running consumer that is only seconds behind has passed such a message within a minute.
    constexpr qint64 kPassedWithinMs = 60'000;
    partition.unreadAtMost = arrival.wasEarlier && !partition.memberId.isEmpty() &&
                             nowMs - arrival.seenMs < kPassedWithinMs && nowMs - timestampMs > kPassedWithinMs;
}

void takeOldestBacklog(Group& group, const GroupPartition& partition) {
    if (partition.unreadSinceMs < 0)
        return;
    // Any backlog of unknown age may be the oldest.
    group.unreadAtLeast = group.unreadAtLeast || partition.unreadAtLeast;
    if (group.unreadSinceMs <= 0 || (partition.unreadSinceMs > 0 && partition.unreadSinceMs < group.unreadSinceMs))
        group.unreadSinceMs = partition.unreadSinceMs;
}

} // namespace

qint64 GroupTracker::ShareProgress::take(const GroupPartition& reported, qint64 takenNs) {
    if (std::exchange(hasNewLag, false) || lag < 0) {
        // An end that is newer than the last lag gives an upper bound, which shows a reset.
        if (lag >= 0 && takenNs != endTakenNs && reported.end - lag < finishedUpTo)
            finishedUpTo = -1;
        finishedUpTo = std::max({finishedUpTo, reported.committed, reported.end - reported.lag});
        lag = reported.lag;
        endTakenNs = takenNs;
    }
    return std::clamp<qint64>(reported.end - std::max(finishedUpTo, reported.begin), 0, reported.lag);
}

const client::TopicState* GroupTracker::topicNamed(const QString& name) const {
    const auto topic = std::ranges::lower_bound(m_topics, name, {}, &client::TopicState::name);
    return topic == m_topics.cend() || topic->name != name ? nullptr : &*topic;
}

int GroupTracker::leaderOf(const TopicPartition& partition) const {
    const auto* topic = topicNamed(partition.topic);
    if (topic == nullptr)
        return -1;
    const auto found =
        std::ranges::lower_bound(topic->partitions, partition.partition, {}, &client::PartitionState::partition);
    return found == topic->partitions.end() || found->partition != partition.partition ? -1 : found->leader;
}

QMap<TopicPartition, GroupPartition> GroupTracker::partitionsOf(const Note& note) const {
    QMap<TopicPartition, GroupPartition> partitions;
    if (note.isReplay)
        return partitions;
    QSet<QString> topics;
    for (const auto& offset : note.committed) {
        if (offset.offset < 0 && !offset.error)
            continue;
        auto& partition = partitions[offset.partition];
        partition.committed = offset.offset;
        partition.leaderEpoch = offset.leaderEpoch;
        partition.lag = offset.lag;
        if (offset.error)
            partition.lagCertainty = Certainty::unknown(
                LagText::tr("the committed offset of %1 could not be read").arg(partitionName(offset.partition)));
        topics.insert(offset.partition.topic);
    }
    for (const auto& member : note.description.members)
        for (const auto& assigned : member.assignment) {
            auto& partition = partitions[assigned];
            partition.memberId = member.memberId;
            partition.clientId = member.clientId;
            partition.host = member.host;
            topics.insert(assigned.topic);
        }
    // Subscribers read whole topics, including the partitions in which they have not committed yet.
    if (note.isSubscribed() && !note.isShare())
        for (const auto& name : std::as_const(topics))
            if (const auto* topic = topicNamed(name))
                for (const auto& partition : topic->partitions)
                    partitions[{name, partition.partition}];
    for (auto it = partitions.begin(); it != partitions.end(); ++it)
        it->partition = it.key();
    return partitions;
}

bool GroupTracker::measure(GroupPartition& partition, Progress& progress, const Readings& readings, qint64 nowMs,
                           qint64 monotonicNs) const {
    const auto unknown = [&](const QString& reason) {
        progress.backlog.moveTo(-1, nowMs); // A fetch from the last known position would date a backlog that is gone.
        partition.lag = -1;
        partition.lagCertainty = Certainty::unknown(reason);
        return true;
    };
    const auto* topic = topicNamed(partition.partition.topic);
    if (topic == nullptr) {
        // Kafka returns no offsets of a topic that is hidden from the login, so a commit here is of a deleted topic.
        unknown(
            LagText::tr("the topic %1 is not visible to this login, or does not exist").arg(partition.partition.topic));
        return partition.committed < 0;
    }
    if (progress.topicId != topic->topicId && !topic->topicId.isEmpty())
        progress = {.topicId = topic->topicId};
    const auto* reading = readings.offsets(partition.partition);
    const bool hasLeader = leaderOf(partition.partition) >= 0;
    const auto silence = [&] {
        return (hasLeader ? LagText::tr("the leader of %1 has not answered") : LagText::tr("%1 has no leader"))
            .arg(partitionName(partition.partition));
    };
    if (reading == nullptr || reading->end < 0)
        return unknown(silence());
    partition.begin = reading->end == 0 ? 0 : reading->begin;
    partition.end = reading->end;
    if (!partition.lagCertainty.isExact())
        return unknown(partition.lagCertainty.reason);
    if (partition.position() < 0)
        return unknown(silence());

    const qint64 readMs = readingTimeMs(*reading, nowMs, monotonicNs);
    if (partition.committed > partition.end) {
        const bool moving = progress.hasMoved && isRecentCommit(progress.committedSinceMs, readMs);
        if (!moving)
            return unknown(LagText::tr("the committed offset of %1 is past the end of the partition")
                               .arg(partitionName(partition.partition)));
    }
    if (partition.lag >= 0) { // Only share groups report their own lag.
        partition.lag = progress.share.take(partition, reading->takenNs);
        progress.backlog.moveTo(std::max(progress.share.finishedUpTo, partition.position()), nowMs);
    } else {
        progress.share = {};
        progress.backlog.moveTo(partition.position(), nowMs);
        const Figure unread = progress.backlog.messages(partition.partition, partition.end);
        partition.lag = unread.value;
        partition.lagCertainty = unread.certainty;
    }
    const bool isIntact = partition.begin <= std::max(partition.committed, progress.emptyUpTo);
    if (isIntact && progress.share.lag < 0 && partition.lag == 0 && partition.lagCertainty.isExact())
        progress.emptyUpTo = partition.end;
    // Without a commit, a consumer starts where its auto.offset.reset says, which the cluster does not know.
    if (partition.committed < 0 && partition.lag > 0)
        partition.lagCertainty = Certainty::atMost(
            LagText::tr("the group has no committed offset in %1, so its lag is counted from the first message")
                .arg(partitionName(partition.partition)));
    const qint64 restedMs = (readings.dueNs(*reading) - reading->takenNs) / 1'000'000;
    if (!hasLeader || nowMs - readMs - restedMs > kSilentMs + readings.offsetsFreshMs())
        partition.lagCertainty = Certainty::stale(readMs, silence());
    return true;
}

void GroupTracker::advance(Note& note, qint64 nowMs, const Readings& readings) const {
    auto partitions = partitionsOf(note);
    note.progress.removeIf([&partitions](const auto& it) { return !partitions.contains(it.key()); });
    for (auto& partition : partitions) {
        auto& progress = note.progress[partition.partition];
        progress.share.hasNewLag = true;
        if (!measure(partition, progress, readings, nowMs, -1) || partition.committed == progress.committed)
            continue;
        progress.hasMoved = progress.committed >= 0;
        progress.committed = partition.committed;
        progress.committedSinceMs = nowMs;
        progress.emptyUpTo = -1;
    }
}

Certainty GroupTracker::hiddenLag(const Note& note, const Readings& readings) const {
    if (note.isReplay || note.listing.type == u"connect")
        return {};
    if (note.description.id.isEmpty() && note.error)
        return Certainty::atLeast(LagText::tr("the members of the group could not be read"));
    if (note.error && note.error->code == ErrorCode::NotAuthorized)
        return Certainty::atLeast(LagText::tr("this login is not allowed to see everything that the group reads"));
    // Kafka silently leaves hidden topics out of a group's offsets. Only an assignment shows what the group reads.
    const bool assigned =
        std::ranges::any_of(note.description.members, [](const auto& member) { return !member.assignment.isEmpty(); });
    if (m_topicsMayBeHidden && !assigned)
        return Certainty::atLeast(LagText::tr("the group may read topics that are not visible to this login"));
    if (note.isSubscribed())
        return {};
    // A consumer that picks its own partitions may leave some out on purpose, or be stuck before its first commit.
    QHash<QString, QSet<int>> committed;
    for (const auto& offset : note.committed)
        if (offset.offset >= 0)
            committed[offset.partition.topic].insert(offset.partition.partition);
    for (const auto& partition : note.committed) {
        const QSet<int> numbers = committed.take(partition.partition.topic);
        const auto* topic = numbers.isEmpty() ? nullptr : topicNamed(partition.partition.topic);
        for (const auto& other : topic == nullptr ? QList<client::PartitionState>() : topic->partitions) {
            const auto* reading = readings.offsets({topic->name, other.partition});
            if (!numbers.contains(other.partition) &&
                (reading == nullptr || reading->end > std::max<qint64>(0, reading->begin)))
                return Certainty::atLeast(LagText::tr("the group has no committed offset in %1, which it may also read")
                                              .arg(partitionName({topic->name, other.partition})));
        }
    }
    return {};
}

void GroupTracker::noteCommitOutsideLog(GroupPartition& partition, const Progress& progress, qint64 nowMs) {
    if (partition.lagCertainty.kind == Certainty::Kind::Stale)
        return;
    if (partition.lag < 0 && partition.committed > partition.end && partition.end >= 0) {
        partition.isPastEnd = !isRecentCommit(progress.committedSinceMs, nowMs);
    } else if (partition.committed >= 0 && partition.committed < partition.begin) {
        const qint64 deleted =
            partition.begin - std::max({partition.committed, progress.emptyUpTo, progress.share.finishedUpTo});
        if (deleted > (progress.backlog.isGapless() ? 0 : kMarkersMax))
            partition.deletedUnread = deleted;
    }
}

Group GroupTracker::groupOf(Note& note, qint64 nowMs, const Readings& readings, const timeline::Timeline& timeline,
                            qint64 monotonicNs) {
    Group group;
    group.id = note.listing.id;
    group.state = note.description.state.isEmpty() ? note.listing.state : note.description.state;
    group.type = note.listing.type;
    group.assignor = note.description.assignor;
    group.coordinator = note.description.coordinator.id;
    group.members = note.description.members;
    group.topology = note.description.topology;
    group.error = note.error;
    group.isReplay = note.isReplay;
    group.hasProtocol = !note.listing.simple;
    group.hasStreamsCommits = note.hasStreamsCommits;

    // A new commit may lie beyond the end of a topic that was resting, until the next rounds have read that again.
    const qint64 endsCurrentMs = m_restMs > 0 ? nowMs - readings.offsetsFreshMs() : nowMs;
    FigureSum lag;
    bool readsSomething = false;
    auto partitions = partitionsOf(note);
    for (auto& partition : partitions) {
        auto& progress = note.progress[partition.partition];
        if (note.committedMs < 0)
            partition.lagCertainty = Certainty::unknown(LagText::tr("the group's offsets have not been read"));
        if (measure(partition, progress, readings, nowMs, monotonicNs)) {
            const bool isFromStartOffset = note.isShare() && progress.share.lag < 0 && partition.lag > 0;
            if (isFromStartOffset && partition.lagCertainty.isExact())
                partition.lagCertainty = Certainty::atMost(
                    LagText::tr("the cluster reports only the share group's start offset, and not its lag"));
            lag.add({partition.lag, partition.lagCertainty});
            if (partition.lag >= 0)
                dateBacklog(partition, progress.backlog, timeline, nowMs);
            takeOldestBacklog(group, partition);
            noteCommitOutsideLog(partition, progress, endsCurrentMs);
            if (note.isShare() && progress.share.lag < 0) // Its start offset alone does not show a loss.
                partition.deletedUnread = 0;
            readsSomething = true;
            const bool awaitsOffsets = partition.lag < 0 && leaderOf(partition.partition) >= 0 &&
                                       (partition.committed <= partition.end || partition.end < 0 ||
                                        isRecentCommit(progress.committedSinceMs, endsCurrentMs));
            const bool awaitsCount =
                note.listedMs > 0 && !progress.isCountPostponed && progress.backlog.isBeingCounted(partition.end);
            group.pending = group.pending || awaitsOffsets || awaitsCount;
        }
        group.partitions.append(partition);
    }
    const Figure total = lag.total();
    group.lag = readsSomething ? total.value : -1;
    group.lagCertainty = weakest(total.certainty, hiddenLag(note, readings));
    if (note.committedMs < 0) {
        group.pending = !note.error;
        group.lagCertainty =
            weakest(Certainty::unknown(LagText::tr("the group's offsets have not been read")), group.lagCertainty);
    }
    if (const qint64 heardMs = note.committedMs < 0 ? note.listedMs : note.committedMs;
        heardMs > 0 && nowMs - dueMs(note) > kSilentMs) {
        const bool denied = note.error && note.error->code == ErrorCode::NotAuthorized;
        group.lagCertainty =
            Certainty::stale(heardMs, denied ? LagText::tr("this login is no longer allowed to see the group")
                                             : LagText::tr("the group's coordinator has not answered"));
        for (auto& partition : group.partitions)
            partition.markStale(group.lagCertainty);
    }
    return group;
}

QHash<int, QList<wire::BacklogQuery>> GroupTracker::takeBacklogQueries(const QSet<int>& busyLeaders, qint64 nowMs,
                                                                       const Readings& readings,
                                                                       const timeline::Timeline& timeline,
                                                                       FetchBudget budget) {
    constexpr int kBytesPerLeaderMax = 2 << 20;
    struct DueFetch {
        Progress* progress;
        wire::BacklogQuery query;
        bool isLimited;
    };
    std::vector<DueFetch> due;
    for (auto& note : m_groups) {
        if (restsWithoutLag(note, nowMs) || (!m_onlyCounted.isEmpty() && note.listing.id != m_onlyCounted))
            continue;
        if (nowMs - dueMs(note) > kSilentMs) // The group may have read on since its offsets were last seen.
            continue;
        const bool isExempt = !budget.bytes || budget.exemptGroups.contains(note.listing.id);
        const bool isRunning = !note.description.members.isEmpty() || (note.built && note.built->commitsWithoutMembers);
        for (auto it = note.progress.begin(); it != note.progress.end(); ++it) {
            const auto* reading = readings.offsets(it.key());
            if (reading == nullptr || it->backlog.position() >= reading->end)
                continue;
            const bool undated = arrivalOf(timeline.logOf(it.key()), it->backlog.position(), nowMs).wasEarlier;
            // Whether a running group is stalled depends on whether any message waits, so that is always found out.
            const bool isUrgent = isRunning && !it->backlog.holdsMessages();
            if (const auto query = it->backlog.nextQuery(it.key(), reading->end, undated, nowMs))
                due.push_back({&*it, *query, !isExempt && !isUrgent});
        }
    }
    // Those that have waited longest go first, so that no backlog starves when more are due than a round may fetch.
    std::ranges::stable_sort(due, {}, [](const auto& each) { return each.progress->backlog.askedMs(); });

    QHash<int, QList<wire::BacklogQuery>> queries;
    QHash<int, int> bytes;
    QSet<TopicPartition> named;
    for (const auto& [progress, query, isLimited] : due) {
        progress->isCountPostponed = isLimited && query.bytesMax > *budget.bytes;
        if (progress->isCountPostponed)
            continue;
        const int leader = leaderOf(query.partition);
        if (leader < 0 || busyLeaders.contains(leader) || named.contains(query.partition) ||
            bytes[leader] + query.bytesMax > kBytesPerLeaderMax)
            continue;
        if (isLimited)
            *budget.bytes -= query.bytesMax;
        named.insert(query.partition);
        bytes[leader] += query.bytesMax;
        queries[leader].append(query);
        progress->backlog.markAsked(query.from, nowMs);
    }
    return queries;
}

void GroupTracker::setBacklog(const QList<wire::BacklogPart>& parts, qint64 nowMs) {
    QHash<TopicPartition, const wire::BacklogPart*> byPartition;
    for (const auto& part : parts)
        byPartition.insert(part.partition, &part);
    for (auto& note : m_groups) {
        if (restsWithoutLag(note, nowMs))
            continue;
        for (auto it = note.progress.begin(); it != note.progress.end(); ++it)
            if (const auto* part = byPartition.value(it.key())) {
                it->backlog.apply(*part, nowMs);
                note.isBuiltCurrent = false;
            }
    }
}

} // namespace models::session
