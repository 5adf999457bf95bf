// The half of GroupTracker that turns commits, assignments and log ends into lag and verdicts.
#include "models/session/group_tracker.h"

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

bool hasJustCommitted(const CommitWindow& window, qint64 nowMs) {
    return !window.commits().empty() && nowMs - window.commits().back().timeMs <= kAheadMs;
}

/// Sets the age of the oldest unread message, from its timestamp or else from when Samsa saw the log grow.
void dateBacklog(GroupPartition& partition, const Backlog& backlog, const Readings& readings, qint64 nowMs) {
    if (partition.lag == 0) {
        partition.unreadSinceMs = 0;
        return;
    }
    qint64 firstSeenMs = nowMs;
    if (const auto* history = readings.offsetHistoryOf(partition.partition)) {
        const auto seen =
            std::ranges::upper_bound(history->points(), partition.position(), {}, &OffsetHistory::Point::end);
        if (seen != history->points().end())
            firstSeenMs = seen->fromMs;
        partition.arrival = history->writtenAt(partition.position());
        if (partition.arrival.timeMs == 0 && !history->points().empty()) // The history is one poll behind the end.
            partition.arrival.timeMs = history->points().back().untilMs;
        partition.unreadSinceMs = partition.arrival.timeMs;
        partition.unreadAtLeast = partition.arrival.atLeast;
    }
    // A timestamp from after Samsa first saw the message comes from a wrong clock, and would hide the backlog's age.
    const qint64 timestampMs = backlog.firstTimestampMs(partition.arrival.atLeast, nowMs);
    if (timestampMs > 0 && timestampMs <= firstSeenMs + kClockSkewMs) {
        partition.unreadSinceMs = timestampMs;
        partition.unreadAtLeast = false;
    }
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
    if (note.isSubscribed() && note.listing.type.compare(u"share", Qt::CaseInsensitive) != 0)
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
    const auto unknown = [&partition](const QString& reason) {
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
        const bool moving = progress.window.commits().size() > 1 && hasJustCommitted(progress.window, readMs);
        if (!moving)
            return unknown(
                LagText::tr("the committed offset of %1 lies beyond its end").arg(partitionName(partition.partition)));
    }
    if (partition.lag < 0) { // Only share groups report their own lag.
        progress.backlog.moveTo(partition.position(), nowMs);
        const Figure unread = progress.backlog.messages(partition.partition, partition.end);
        partition.lag = unread.value;
        partition.lagCertainty = unread.certainty;
    }
    // Without a commit, a consumer starts where its auto.offset.reset says, which the cluster does not know.
    if (partition.committed < 0 && partition.lag > 0)
        partition.lagCertainty = Certainty::atMost(
            LagText::tr("the group has no committed offset in %1, so its lag is counted from the first message")
                .arg(partitionName(partition.partition)));
    if (!hasLeader || nowMs - readMs > kSilentMs + readings.offsetsFreshMs())
        partition.lagCertainty = Certainty::stale(readMs, silence());
    return true;
}

void GroupTracker::record(Note& note, qint64 nowMs, Readings& readings) {
    auto partitions = partitionsOf(note);
    note.progress.removeIf([&partitions](const auto& it) { return !partitions.contains(it.key()); });
    FigureSum lag;
    qint64 committedSum = 0;
    int committedCount = 0;
    for (auto& partition : partitions) {
        auto& progress = note.progress[partition.partition];
        if (!measure(partition, progress, readings, nowMs, -1))
            continue;
        lag.add({partition.lag, partition.lagCertainty});
        if (partition.end < 0)
            continue;
        readings.trail(partition.partition, nowMs, partition.end);
        if (partition.committed >= 0) {
            if (std::exchange(progress.endWithoutCommit, -1) >= 0)
                progress.window = {};
            progress.window.note(nowMs, partition.committed, std::max<qint64>(0, partition.lag));
            committedSum += partition.committed;
            ++committedCount;
        } else if (partition.lag >= 0) {
            // Wherever a consumer started, it has to read what was written after Samsa first saw it without a commit.
            if (progress.endWithoutCommit < 0 || progress.endWithoutCommit > partition.end) {
                progress.endWithoutCommit = partition.end;
                progress.window = {};
            }
            progress.window.note(nowMs, progress.endWithoutCommit,
                                 std::min(partition.lag, partition.end - progress.endWithoutCommit));
        }
    }
    // A partition's first commit would look like a burst of progress.
    if (std::exchange(note.committedCount, committedCount) != committedCount)
        note.history.clear();
    // The sum of only some partitions would look like a lag that leaps.
    const Figure total = lag.total();
    if (partitions.isEmpty() || !total.certainty.isUpperBound() || !hiddenLag(note, readings).isExact())
        return;
    note.history.push_back({nowMs, total.value, committedSum});
    while (note.history.size() > 2 && nowMs - note.history.front().timeMs > 60'000)
        note.history.pop_front();
}

Certainty GroupTracker::hiddenLag(const Note& note, const Readings& readings) const {
    if (note.isReplay || note.listing.type == u"connect")
        return {};
    if (note.description.id.isEmpty() && note.error)
        return Certainty::atLeast(LagText::tr("the members of the group could not be read"));
    if (note.error && note.error->code == ErrorCode::NotAuthorized)
        return Certainty::atLeast(LagText::tr("this login may not see everything that the group reads"));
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

Assessment GroupTracker::assess(const GroupPartition& partition, const Progress& progress, bool hasReader,
                                qint64 nowMs) {
    Assessment assessment = judge(progress.window, partition.lag, hasReader, nowMs);
    if (partition.lagCertainty.kind == Certainty::Kind::Stale) {
        assessment = {.hasReader = hasReader};
    } else if (partition.lag < 0 && partition.committed > partition.end && partition.end >= 0) {
        if (!hasJustCommitted(progress.window, nowMs)) {
            assessment.before = partition.committed;
            assessment.after = partition.end;
        }
    } else if (partition.committed < 0 && partition.lag > 0) {
        if (assessment.verdict < Verdict::Stall)
            assessment = {.hasReader = hasReader, .after = partition.lag};
        assessment.uncommitted = true;
    } else if (partition.committed >= 0 && partition.committed < partition.begin) {
        assessment.deletedUnread = partition.begin - partition.committed;
    }
    assessment.partition = partition.partition;
    return assessment;
}

Group GroupTracker::groupOf(Note& note, qint64 nowMs, const Readings& readings, qint64 monotonicNs) {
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
    group.commitsWithoutMembers = note.commitsWithoutMembers(nowMs);

    FigureSum lag;
    QList<Assessment> assessments;
    std::optional<Assessment> beyondEnd;
    auto partitions = partitionsOf(note);
    for (auto& partition : partitions) {
        auto& progress = note.progress[partition.partition];
        if (note.committedMs < 0)
            partition.lagCertainty = Certainty::unknown(LagText::tr("the group's offsets have not been read"));
        if (measure(partition, progress, readings, nowMs, monotonicNs)) {
            lag.add({partition.lag, partition.lagCertainty});
            if (partition.lag >= 0)
                dateBacklog(partition, progress.backlog, readings, nowMs);
            takeOldestBacklog(group, partition);
            partition.judgement =
                assess(partition, progress, !partition.memberId.isEmpty() || group.commitsWithoutMembers, nowMs);
            // A share group's start offset trails its acknowledgements. Only a lag beyond the log shows a loss.
            if (auto& lost = partition.judgement.deletedUnread;
                lost > 0 && group.type.compare(u"share", Qt::CaseInsensitive) == 0)
                lost = std::clamp<qint64>(partition.lag - (partition.end - partition.begin), 0, lost);
            assessments.append(partition.judgement);
            if (partition.judgement.isPastEnd())
                beyondEnd = partition.judgement;
            const bool awaitsOffsets =
                partition.lag < 0 && leaderOf(partition.partition) >= 0 &&
                (partition.committed <= partition.end || partition.end < 0 || hasJustCommitted(progress.window, nowMs));
            group.pending =
                group.pending || awaitsOffsets || (note.listedMs > 0 && progress.backlog.isBeingCounted(partition.end));
        }
        group.partitions.append(partition);
    }
    const Figure total = lag.total();
    group.lag = assessments.isEmpty() ? -1 : total.value;
    group.lagCertainty = weakest(total.certainty, hiddenLag(note, readings));
    if (note.committedMs < 0) {
        group.pending = !note.error;
        group.lagCertainty =
            weakest(Certainty::unknown(LagText::tr("the group's offsets have not been read")), group.lagCertainty);
    }
    if (const qint64 heardMs = note.committedMs < 0 ? note.listedMs : note.committedMs;
        heardMs > 0 && nowMs - heardMs > kSilentMs) {
        const bool denied = note.error && note.error->code == ErrorCode::NotAuthorized;
        group.lagCertainty =
            Certainty::stale(heardMs, denied ? LagText::tr("this login may no longer see the group")
                                             : LagText::tr("the group's coordinator has not answered"));
        for (auto& partition : group.partitions) {
            partition.lagCertainty = weakest(partition.lagCertainty, group.lagCertainty);
            partition.judgement = {.partition = partition.partition};
        }
        assessments.clear();
    }
    group.judgement = worstOf(assessments);
    if (beyondEnd && group.judgement.verdict <= Verdict::Ok)
        group.judgement = *beyondEnd;

    std::vector<std::array<qint64, 3>> samples;
    note.hasWholeLag = group.lagCertainty.isUpperBound();
    if (!note.hasWholeLag)
        note.history.clear();
    samples.reserve(note.history.size());
    for (const auto& point : note.history)
        samples.push_back({point.timeMs, point.lag, point.committed});
    group.lagPerSecond = lagGrowth(samples);
    // Between two checkpoints, a job that commits without members only seems to stand still.
    auto pace = paceOf(samples, static_cast<int>(group.members.size()));
    if (pace == GroupPace::Stopped && group.commitsWithoutMembers)
        pace = GroupPace::Unknown;
    if (pace != note.pace) {
        note.firstPace = note.pace == GroupPace::Unknown ? pace : GroupPace::Unknown;
        note.pace = pace;
        note.paceSinceMs = nowMs;
    }
    group.pace = note.pace;
    group.paceSinceMs = note.paceSinceMs;
    reachBack(group, note);
    return group;
}

QHash<int, QList<wire::BacklogQuery>> GroupTracker::takeBacklogQueries(const QSet<int>& busyLeaders, qint64 nowMs,
                                                                       const Readings& readings) {
    constexpr int kBytesPerLeaderMax = 2 << 20;
    std::vector<std::pair<Backlog*, wire::BacklogQuery>> due;
    for (auto& note : m_groups) {
        if (!m_onlyCounted.isEmpty() && note.listing.id != m_onlyCounted)
            continue;
        for (auto it = note.progress.begin(); it != note.progress.end(); ++it) {
            const auto* reading = readings.offsets(it.key());
            const auto* history = readings.offsetHistoryOf(it.key());
            const bool undated = history == nullptr || history->writtenAt(it->backlog.position()).atLeast;
            if (const auto query = it->backlog.nextQuery(it.key(), reading ? reading->end : -1, undated, nowMs))
                due.emplace_back(&it->backlog, *query);
        }
    }
    // Those that have waited longest go first, so that no backlog starves when more are due than a round may fetch.
    std::ranges::stable_sort(due, {}, [](const auto& each) { return each.first->askedMs(); });

    QHash<int, QList<wire::BacklogQuery>> queries;
    QHash<int, int> bytes;
    QSet<TopicPartition> named;
    for (const auto& [backlog, query] : due) {
        const int leader = leaderOf(query.partition);
        if (leader < 0 || busyLeaders.contains(leader) || named.contains(query.partition) ||
            bytes[leader] + query.bytesMax > kBytesPerLeaderMax)
            continue;
        named.insert(query.partition);
        bytes[leader] += query.bytesMax;
        queries[leader].append(query);
        backlog->markAsked(query.from, nowMs);
    }
    return queries;
}

void GroupTracker::setBacklog(const QList<wire::BacklogPart>& parts, qint64 nowMs) {
    for (auto& note : m_groups)
        for (const auto& part : parts)
            if (const auto progress = note.progress.find(part.partition); progress != note.progress.end())
                progress->backlog.apply(part, nowMs);
}

} // namespace models::session
