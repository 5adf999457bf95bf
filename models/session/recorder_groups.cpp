// The part of Recorder that notes groups: their members, commits, jumps and runs, and the series of each.
#include "models/session/commit_step.h"
#include "models/session/recorder.h"
#include "models/timeline/departures.h"
#include "models/timeline/past_join.h"

#include <QMap>
#include <algorithm>

namespace models::session {

using series::Quantity;
using series::Scope;
using timeline::GroupRecord;
using timeline::Jump;

/// One reading of a group, and what has been found out about it so far.
struct Recorder::Visit : Presence {
    qint64 nowMs = 0;
    bool isAfterBreak = false;
    bool isUnread = false;
    qint64 stillSinceMs = 0; ///< When an offset had last moved before.
    qint64 lagBefore = 0;
    qint64 wentOnMs = 0; ///< When the consumer went on, if this reading has found the end of a stall.
    bool hasAdvanced = false;
    bool hasGoneBack = false;
    bool isReadingKnown = true; ///< It is known how much was read since the previous one.
    /// When the group was last known not to read the partitions that are new in this reading, or 0.
    qint64 absentMs = 0;
    /// The members whose first commit in some partition covers only messages that were there before them.
    QSet<QString> readersOfOldMessages = {};
};

namespace {

constexpr qsizetype kRebalancesMax = 100, kJumpsMax = 500, kRunsMax = 48, kMemberlessMax = 5;

template <class T>
void appendBounded(QList<T>& list, const T& item, qsizetype sizeMax) {
    list.append(item);
    if (list.size() > sizeMax)
        list.removeFirst();
}

bool isRebalancingState(const QString& state) {
    return state.endsWith(u"Rebalance") || state == u"Assigning" || state == u"Reconciling";
}

void noteMembers(GroupRecord& record, const Group& group) {
    const qint64 nowMs = record.nowMs;
    if (!std::ranges::equal(std::as_const(record.members), group.members, {}, &timeline::Member::id,
                            &client::GroupMember::memberId)) {
        QHash<QString, timeline::Member> before;
        for (const auto& member : std::exchange(record.members, {}))
            before.insert(member.id, member);
        const qint64 newcomersJoinedMs = record.fromMs > 0 ? nowMs : 0;
        for (const auto& each : group.members) {
            const qint64 joinedMs =
                before.contains(each.memberId) ? before.take(each.memberId).joinedMs : newcomersJoinedMs;
            const QString host = each.host.startsWith(u'/') ? each.host.mid(1) : each.host;
            record.members.append({each.memberId, each.clientId, each.instanceId, host, joinedMs});
        }
        for (auto& member : before) {
            member.leftMs = nowMs;
            record.departed.append(member);
        }
        timeline::limitDepartures(record.departed);
        if (!record.rebalancesMs.isEmpty() && record.rebalancesMs.last() == record.rebalancingSinceMs)
            record.rebalancesMs.removeLast();
        record.membersChangedMs = nowMs;
    }
    if (!isRebalancingState(group.state) || record.isShare) {
        record.rebalancingSinceMs = 0;
    } else if (record.rebalancingSinceMs == 0) {
        record.rebalancingSinceMs = nowMs;
        if (record.membersChangedMs != nowMs)
            appendBounded(record.rebalancesMs, nowMs, kRebalancesMax);
    }
}

void alignPartitions(GroupRecord& record, const Group& group) {
    if (std::ranges::equal(std::as_const(record.partitions), group.partitions, {}, &timeline::Progress::partition,
                           &GroupPartition::partition))
        return;
    QHash<client::TopicPartition, timeline::Progress> before;
    for (const auto& progress : std::exchange(record.partitions, {}))
        before.insert(progress.partition, progress);
    for (const auto& seen : group.partitions)
        record.partitions.append(before.value(seen.partition, {.partition = seen.partition}));
}

/// Raises the earlier commits by messages that were never read, so that the trail keeps showing the speed of reading.
void leaveOut(timeline::Trail& commits, qint64 unread) {
    if (unread == 0)
        return;
    for (auto& point : commits.points)
        point.offset += unread;
}

/// The usual time between the group's commits, or 0 if it is not known.
qint64 commitsApartMs(const GroupRecord& record) {
    qint64 apartMs = 0;
    for (const auto& progress : record.partitions)
        if (const qint64 ownMs = recentStepsOf(progress.commits, record.resumedMs).apartMs; ownMs > 0)
            apartMs = apartMs == 0 ? ownMs : std::min(apartMs, ownMs);
    return apartMs;
}

/// For how long messages may wait for a commit before they count as not read. Until then, the line of reading waits.
qint64 commitPatienceMs(const GroupRecord& record) {
    constexpr qint64 kLeastMs = 15'000, kWithoutCommitsMs = 150'000, kMostMs = 10 * 60'000;
    if (record.members.isEmpty() && record.hasProtocol && !record.commitsWithoutMembers(record.nowMs))
        return 0;
    const qint64 apartMs = commitsApartMs(record);
    return apartMs == 0 ? kWithoutCommitsMs : std::clamp(2 * apartMs, kLeastMs, kMostMs);
}

/// The commit that ends a stall stands only for the time since the consumer went on, so the line of reading stays at
/// zero until then. Call this before that commit is noted. Returns false if nothing tells when the consumer went on.
bool extendStall(const GroupRecord& record, timeline::Progress& progress, const GroupPartition& seen,
                 const Presence& presence) {
    constexpr qint64 kStallMinMs = 45'000, kPromptMs = 15'000;
    const qint64 beforeMs = presence.beforeMs;
    timeline::Trail& reading = progress.reading;
    const qint64 waitedMs = beforeMs - std::max(progress.commits.stillSinceMs(), progress.clearMs);
    if (waitedMs < kStallMinMs || reading.isEmpty() || reading.lastMs() >= beforeMs ||
        waitedMs <= commitPatienceMs(record))
        return true;
    qint64 wentOnMs = beforeMs;
    if (seen.memberId.isEmpty() || seen.memberId == progress.memberId) {
        const qint64 apartMs = commitsApartMs(record);
        if (apartMs == 0 && progress.ownerSinceMs < reading.lastMs())
            return false;
        // A replay has the commit's own time, which is nearer to the truth than a guess of a few seconds.
        if (!presence.seesEveryMember || apartMs == 0 || apartMs > kPromptMs)
            wentOnMs = std::min(beforeMs, apartMs > 0 ? record.nowMs - apartMs : progress.ownerSinceMs);
    }
    if (wentOnMs > reading.lastMs())
        reading.note(wentOnMs, reading.last());
    return true;
}

/// Whether messages had been waiting in a partition whose commit is still the same.
bool leavesSomeWaiting(const GroupRecord& record, const Group& group) {
    return std::ranges::any_of(group.partitions, [&record](const GroupPartition& seen) {
        const timeline::Progress* before = record.find(seen.partition);
        return before != nullptr && before->hasCommit && before->lag > 0 && before->commits.last() == seen.committed;
    });
}

/// A consumer that starts at the end commits either all its partitions or none of them. So one that has committed old
/// messages in only some starts at the beginning, and has to read all that its other partitions hold.
void oweOldMessages(GroupRecord& record, const QSet<QString>& members) {
    for (timeline::Progress& progress : record.partitions) {
        if (!progress.hasCommit && progress.lag > 0 && members.contains(progress.memberId))
            progress.commits.note(record.nowMs, progress.position);
    }
}

/// Notes what waits after the commit. The trail of commits is up to date.
void noteBacklog(timeline::Progress& progress, const GroupPartition& seen, qint64 nowMs) {
    const bool hasCommit = seen.committed >= 0;
    const qint64 readFrom = hasCommit ? seen.committed : progress.commits.last();
    // Only the offsets after a message that the group need not read can all be markers.
    const bool mayBeMarkers = !seen.lagCertainty.isExact() && (hasCommit || readFrom > seen.position());
    if (std::min(seen.lag, seen.end - readFrom) <= (mayBeMarkers ? kMarkersMax : 0) && seen.openTransactionAt < 0)
        progress.clearMs = nowMs;
    progress.hasCommit = hasCommit;
    progress.position = seen.position();
    progress.lag = seen.lag;
    progress.unreadSinceMs = seen.unreadAtLeast ? 0 : std::max<qint64>(0, seen.unreadSinceMs);
    progress.unreadTimestampMs = seen.unreadTimestampMs;
    progress.deletedUnread = seen.deletedUnread;
    progress.transactionAt = seen.openTransactionAt;
}

/// Redpanda places groups by another hash than Kafka. So a partition of __consumer_offsets stands for the group's
/// coordinator only if its leader described the group, or had done so in the `earlier` record, which may be null.
bool isCoordinatedBy(const timeline::Log* log, const Group& group, const GroupRecord* earlier) {
    if (log == nullptr || log->leader.broker < 0)
        return false;
    return log->leader.broker == group.coordinator || (earlier != nullptr && earlier->coordinator.broker >= 0);
}

/// What the charts show of a group. A lag of -1 is not drawn.
struct Levels {
    qint64 lag = -1;
    Figure behind = {};
};

/// The sum of only some partitions would look like a lag that leaps. Partitions that the group merely may have, such as
/// those of hidden topics, are missing all the time. They only keep a lag of 0 from being known.
bool hasLagToDraw(const Group& group) {
    const auto isKnown = [](const GroupPartition& each) { return each.lagCertainty.isUpperBound(); };
    return group.lagCertainty.isUpperBound() || (group.lagCertainty.kind == Certainty::Kind::AtLeast && group.lag > 0 &&
                                                 std::ranges::all_of(group.partitions, isKnown));
}

/// All members of a share group hold a partition together, so it has one owner as long as any of them is assigned to
/// it. Without a lag from Kafka, nothing shows whether they get on.
QString ownerOf(const GroupRecord& record, const GroupPartition& seen) {
    if (!record.isShare)
        return seen.memberId;
    return !seen.memberId.isEmpty() && seen.lagCertainty.isExact() ? QStringLiteral("*") : QString();
}

/// A consumer that started at the end of a partition commits nothing there until a message arrives. The older messages
/// are only an upper bound of its lag, so they are left out until it has missed a commit.
Levels levelsOf(const GroupRecord& record, const Group& group) {
    QList<const GroupPartition*> counted;
    bool isWhole = group.lagCertainty.isUpperBound();
    for (qsizetype i = 0; i < group.partitions.size(); ++i) {
        const timeline::Progress& progress = record.partitions.at(i);
        const qint64 waitedMs = record.nowMs - progress.clearMs;
        if (!progress.hasCommit && progress.lag > 0 && (waitedMs == 0 || waitedMs <= commitPatienceMs(record)))
            isWhole = false;
        else if (progress.lag >= 0)
            counted.append(&group.partitions.at(i));
    }
    if (isWhole)
        return {group.lag, group.timeLagFigure(record.nowMs)};
    if (std::ranges::none_of(counted, [](const GroupPartition* each) { return each->committed >= 0 || each->lag > 0; }))
        return {};
    Levels levels{0, {0, {}}};
    for (const GroupPartition* each : std::as_const(counted)) {
        const Figure behind = each->timeLagFigure(record.nowMs);
        levels.lag += each->lag;
        levels.behind = {std::max(levels.behind.value, behind.value),
                         weakest(levels.behind.certainty, behind.certainty)};
    }
    return levels;
}

} // namespace

void Recorder::noteCoordinator(GroupRecord& record) const {
    if (const auto* log = m_timeline.offsetsLogOf(record.group)) {
        record.coordinator = log->leader;
        record.commitsRefusedSinceMs = log->underMinIsrSinceMs;
    }
}

void Recorder::noteUnreadGroup(const Group& group, qint64 nowMs) {
    const auto* log = m_timeline.offsetsLogOf(group.id);
    const bool hasKnownCoordinator = isCoordinatedBy(log, group, m_timeline.groupOf(group.id));
    const bool isPrevented = group.error || group.lagCertainty.kind == Certainty::Kind::Stale ||
                             (hasKnownCoordinator && log->leader.downSinceMs > 0);
    if (m_awaitsPast || !isPrevented)
        return;
    // Its trails end where they were last true. The next reading then finds a break if this one has been long.
    GroupRecord& record = m_timeline.groups[group.id];
    record.group = group.id;
    record.nowMs = record.disturbedMs = std::max(record.nowMs, nowMs);
    record.slackMs = 0;
    record.readUntilMs = 0;
    if (hasKnownCoordinator)
        noteCoordinator(record);
    for (auto& progress : record.partitions) {
        progress.lag = -1;
        progress.ownerSinceMs = record.nowMs;
    }
}

Recorder::Visit Recorder::visitOf(const GroupRecord& record, const Group& group, qint64 nowMs) const {
    Visit visit{{.beforeMs = record.nowMs, .seesEveryMember = m_seesEveryMember}, nowMs};
    qint64 lastSeenMs = record.partitions.isEmpty() ? record.nowMs : 0;
    for (const auto& progress : record.partitions) {
        lastSeenMs = std::max(lastSeenMs, progress.commits.lastMs());
        visit.stillSinceMs = std::max(visit.stillSinceMs, progress.commits.stillSinceMs());
        visit.lagBefore += std::max<qint64>(0, progress.lag);
    }
    visit.isAfterBreak = lastSeenMs < m_timeline.breakMs || nowMs - lastSeenMs > kReadingsApartMaxMs;
    // The members of a group that could not be read are not known to have left.
    visit.isUnread = group.error || (group.partitions.isEmpty() && group.pending);
    visit.hasJustStarted = record.members.isEmpty() && !group.members.isEmpty();
    visit.hasHadMembers = !record.members.isEmpty() || !group.members.isEmpty();
    visit.leavesSomeWaiting = !visit.hasHadMembers && leavesSomeWaiting(record, group);
    if (record.nowMs == 0 && m_allGroupsSeenMs >= m_timeline.resumedMs)
        visit.absentMs = m_allGroupsSeenMs;
    else if (record.fromMs > 0 && !visit.isAfterBreak)
        visit.absentMs = record.nowMs;
    return visit;
}

void Recorder::noteGroup(const Group& group, const timeline::Moment& moment) {
    if (m_awaitsPast)
        return;
    noteAnswer(moment.timeMs);
    GroupRecord& record = m_timeline.groups[group.id];
    // No rate is measured from a time at which the group could not be read, so any later answer will do.
    const bool wasUnread = record.readUntilMs == 0 && record.disturbedMs == record.nowMs;
    if (wasUnread ? moment.timeMs < record.nowMs : !moment.isClearlyAfter({record.nowMs, record.slackMs}))
        return;
    Visit visit = visitOf(record, group, moment.timeMs);

    record.group = group.id;
    record.nowMs = moment.timeMs;
    record.slackMs = moment.slackMs;
    record.isShare = group.type.compare(u"share", Qt::CaseInsensitive) == 0;
    record.hasProtocol = group.hasProtocol;
    if (isCoordinatedBy(m_timeline.offsetsLogOf(group.id), group, visit.isUnread ? &record : nullptr)) {
        noteCoordinator(record);
    } else {
        record.coordinator = {};
        record.commitsRefusedSinceMs = 0;
    }
    if (visit.isAfterBreak)
        record.resumedMs = visit.nowMs;
    if (!visit.isUnread) {
        noteMembers(record, group);
        if (record.fromMs == 0)
            record.fromMs = visit.nowMs;
        alignPartitions(record, group);
    }
    notePartitions(record, group, visit);
    noteRun(record, visit);
    countGroup(record, group, visit);
}

void Recorder::notePartitions(GroupRecord& record, const Group& group, Visit& visit) {
    const bool isCutOff = visit.isUnread || visit.isAfterBreak || record.coordinator.downSinceMs > 0;
    if (isCutOff || record.rebalancingSinceMs > 0 || record.commitsRefusedSinceMs > 0)
        record.disturbedMs = visit.nowMs;
    visit.isReadingKnown = !visit.isUnread && !visit.isAfterBreak;
    for (qsizetype i = 0; i < record.partitions.size(); ++i) {
        timeline::Progress& progress = record.partitions[i];
        if (visit.isUnread) {
            progress.lag = -1;
            progress.ownerSinceMs = visit.nowMs;
            continue;
        }
        const GroupPartition& seen = group.partitions[i];
        const auto* log = m_timeline.logOf(seen.partition);
        const bool isSeen = seen.lag >= 0 && seen.lagCertainty.kind < Certainty::Kind::Stale;
        if (progress.ownerSinceMs == 0)
            noteOldEnd(record.group, seen, visit);
        if (isSeen) {
            closeOpenStep(record, progress, seen, visit);
            noteCommit(record, progress, seen, visit);
        } else {
            progress.lag = -1;
            visit.isReadingKnown = visit.isReadingKnown && log == nullptr; // Nobody reads a deleted topic.
        }
        // While a group rebalances, Kafka may describe its members without their partitions.
        const bool keepsOwner = seen.memberId.isEmpty() && record.rebalancingSinceMs > 0;
        const QString owner = ownerOf(record, seen);
        const bool changesOwner = !keepsOwner && progress.memberId != owner;
        if (changesOwner)
            progress.memberId = owner;
        const bool isDown = log != nullptr && log->leader.downSinceMs > 0;
        if (changesOwner || isCutOff || !isSeen || isDown || progress.ownerSinceMs == 0 ||
            (record.isShare && record.membersChangedMs == visit.nowMs))
            progress.ownerSinceMs = visit.nowMs;
    }
    if (!visit.readersOfOldMessages.isEmpty())
        oweOldMessages(record, visit.readersOfOldMessages);
    // A member may have committed just before it left.
    if (visit.hasHadMembers || visit.hasGoneBack || group.isReplay)
        record.memberlessMs.clear();
    else if (visit.hasAdvanced && !visit.isAfterBreak)
        appendBounded(record.memberlessMs, visit.nowMs, kMemberlessMax);
}

void Recorder::noteOldEnd(const QString& group, const GroupPartition& seen, const Visit& visit) {
    const auto* log = m_timeline.logOf(seen.partition);
    if (visit.absentMs == 0 || log == nullptr || log->ends.isEmpty())
        return;
    if (log->ends.firstMs() <= visit.absentMs || (visit.seesEveryMember && seen.committed < 0))
        m_oldEnds[group].insert(seen.partition, static_cast<qint64>(log->ends.at(visit.absentMs)));
}

qint64 Recorder::noteFirstCommit(const QString& group, const timeline::Progress& progress, const GroupPartition& seen,
                                 Visit& visit) {
    const auto oldEnds = m_oldEnds.find(group);
    const qint64 oldEnd = oldEnds != m_oldEnds.end() ? oldEnds->take(seen.partition) : 0;
    if (seen.committed <= seen.begin)
        return 0;
    if (seen.committed <= oldEnd && !seen.memberId.isEmpty())
        visit.readersOfOldMessages.insert(seen.memberId);
    // The commit tells how much was read only if there was nothing older to start at.
    if (!progress.commits.isEmpty() && progress.commits.last() <= seen.begin)
        return seen.committed - seen.begin;
    visit.isReadingKnown = false;
    return 0;
}

void Recorder::closeOpenStep(GroupRecord& record, timeline::Progress& progress, const GroupPartition& seen,
                             Visit& visit) {
    const auto ofGroup = m_openSteps.find(record.group);
    if (ofGroup == m_openSteps.end() || !ofGroup->contains(seen.partition))
        return;
    const OpenStep open = ofGroup->value(seen.partition);
    // The clock may have gone back since, which moves the trail but not the step.
    const bool isLatest = !visit.isAfterBreak && progress.commits.stillSinceMs() == open.to.timeMs;
    if (isLatest && seen.committed == open.to.offset && visit.nowMs - open.to.timeMs <= commitPatienceMs(record))
        return;
    ofGroup->remove(seen.partition);
    const bool hasNext = isLatest && seen.committed > open.to.offset && seen.begin <= open.to.offset;
    const Step step = hasNext ? explainByNextStep(open, progress, seen, visit.nowMs) : Step();
    if (step.expired > 0)
        appendBounded(record.jumps,
                      {Jump::Kind::Expired, open.to.timeMs, seen.partition, open.from.offset, open.logStart},
                      kJumpsMax);
    if (step.expired + step.read == 0)
        visit.isReadingKnown = false;
    else
        progress.reading.note(open.to.timeMs, progress.reading.last() + step.read);
}

void Recorder::noteCommit(GroupRecord& record, timeline::Progress& progress, const GroupPartition& seen, Visit& visit) {
    constexpr qint64 kResetsApartMs = 2 * 60'000;
    const qint64 nowMs = visit.nowMs;
    const bool hasCommit = seen.committed >= 0;
    timeline::Trail& commits = progress.commits;
    const qint64 from = commits.last();
    const auto jump = [&](Jump::Kind kind, qint64 first, qint64 length) {
        if (length != 0)
            appendBounded(record.jumps, {kind, nowMs, seen.partition, first, first + length}, kJumpsMax);
    };
    const auto* log = m_timeline.logOf(seen.partition);
    const bool isOfOldTopic = log != nullptr && !commits.isEmpty() && log->ends.firstMs() > commits.lastMs();
    // Kafka resets only an empty share group, and its start offset may already have been where it is reset to.
    const qint64 doubt = record.isShare ? shareDoubt(log, nowMs) : 0;
    const bool wasShareReset = record.isShare && (record.members.isEmpty() || visit.hasJustStarted) &&
                               seen.end - seen.lag < from - std::max(doubt, kMarkersMax);
    qint64 reached = record.isShare ? finishedUpTo(seen) : seen.committed;
    qint64 read = 0;
    if (commits.isEmpty() || isOfOldTopic || hasCommit != progress.hasCommit) {
        if (isOfOldTopic) {
            commits = {};
            m_oldEnds.remove(record.group);
        }
        read = hasCommit ? noteFirstCommit(record.group, progress, seen, visit) : 0;
        commits = {};
    } else if (hasCommit && (seen.position() < progress.position || wasShareReset)) {
        const qint64 before = std::max(from, progress.position);
        progress.resets = nowMs - progress.resetMs < kResetsApartMs ? progress.resets + 1 : 1;
        progress.resetMs = nowMs;
        progress.resetBy = before - std::max(reached, seen.position());
        jump(Jump::Kind::Reset, before, -progress.resetBy);
        commits = {};
        visit.hasGoneBack = true;
    } else if (hasCommit && record.isShare) {
        // While the lag grows, a step within the doubt may be none. It counts once the steps add up to more.
        const bool isDoubtful = seen.lag > std::max(progress.lag, doubt) && reached - from <= doubt;
        reached = std::max(from, isDoubtful ? seen.committed : reached);
        const qint64 expired = reached >= seen.begin ? std::min(reached - from, progress.deletedUnread) : 0;
        jump(Jump::Kind::Expired, seen.begin - expired, expired);
        read = visit.hasHadMembers ? reached - from - expired : 0;
        visit.hasAdvanced = visit.hasAdvanced || reached > from;
        leaveOut(commits, expired);
    } else if (hasCommit && seen.committed > from) {
        const Committer committer = committerOf(record, progress, seen, visit);
        const Step step = explainStep(progress, seen, committer, record.resumedMs, nowMs);
        const bool isOpen = step.awaitsNext && committer == Committer::Consumer;
        if (isOpen)
            m_openSteps[record.group][seen.partition] = {
                commits.points.last(), {nowMs, seen.committed}, seen.begin, step.mayHoldExpired};
        const qint64 deleted = step.markers + step.expired;
        jump(Jump::Kind::Expired, from + step.markers, step.expired);
        jump(Jump::Kind::Skip, from + deleted, step.skipped);
        const qint64 readUntilMs = progress.reading.lastMs();
        if (step.read > 0 && !extendStall(record, progress, seen, visit))
            visit.isReadingKnown = false;
        if (progress.reading.lastMs() > readUntilMs)
            visit.wentOnMs = progress.reading.lastMs();
        if (step.skipped > 0 || step.mayHoldExpired || (deleted > 0 && step.read == 0))
            commits = {};
        else
            leaveOut(commits, deleted);
        read = step.read;
        if (!isOpen && from + deleted + step.skipped + read != seen.committed)
            visit.isReadingKnown = false;
        visit.hasAdvanced = true;
        progress.hasEpoch = progress.hasEpoch && step.read == 0;
    }
    if (!hasCommit)
        commits.note(nowMs, commits.isEmpty() ? seen.end : std::min(commits.last(), seen.end));
    else
        commits.note(nowMs, reached);
    commits.thin(observedMax());
    if (!record.isShare)
        read = m_sparseBacklogs.messagesRead(record.group, seen, read);
    if (read > 0)
        progress.reading.note(nowMs, progress.reading.last() + read);
    progress.hasEpoch = progress.hasEpoch || seen.leaderEpoch >= 0;
    noteBacklog(progress, seen, nowMs);
}

void Recorder::noteRun(GroupRecord& record, const Visit& visit) const {
    constexpr qint64 kPauseMinMs = 30'000;
    constexpr qint64 kInFlightMs = 5000;
    if (!visit.hasAdvanced)
        return;
    if (record.runs.isEmpty() || visit.beforeMs - record.runs.last().toMs >= kPauseMinMs || visit.isAfterBreak) {
        const qint64 pauseMs = visit.isAfterBreak ? 0 : visit.nowMs - visit.stillSinceMs;
        appendBounded(record.runs, {visit.nowMs, visit.nowMs, pauseMs}, kRunsMax);
        record.waitingAtRunStart = visit.lagBefore;
    }
    timeline::Run& run = record.runs.last();
    run.toMs = visit.nowMs;
    if (run.caughtUp)
        return;
    double left = 0;
    for (const auto& progress : std::as_const(record.partitions))
        if (const auto* log = m_timeline.logOf(progress.partition); log != nullptr && progress.clearMs < run.fromMs)
            left += std::max(0.0, log->ends.at(run.fromMs - kInFlightMs) - progress.commits.at(visit.nowMs) - 1);
    run.caughtUp = left <= static_cast<double>(record.waitingAtRunStart) / 10;
}

void Recorder::countGroup(GroupRecord& record, const Group& group, const Visit& visit) {
    Logs logs;
    for (const auto& progress : std::as_const(record.partitions))
        if (const auto* log = m_timeline.logOf(progress.partition))
            logs.append(log);
    if (logs.isEmpty())
        return;
    countWritten(timeline::Timeline::writtenKey(record.group), logs, record.writtenUntilMs);
    countReading(record, visit);
    if (visit.isAfterBreak || visit.isUnread || !hasLagToDraw(group))
        return;
    const auto [lag, behind] = levelsOf(record, group);
    addLevel({Quantity::Lag, Scope::Group, record.group}, visit.beforeMs, visit.nowMs, static_cast<double>(lag));
    // Messages that were there before Samsa looked are dated by their timestamps, which may be of much older events. A
    // group that keeps up is past them after two commits.
    constexpr qint64 kFirstCommitsMs = 12'000, kSurprisingMs = 60'000;
    qint64 firstLookMs = record.fromMs;
    for (const timeline::Log* log : std::as_const(logs))
        firstLookMs = std::max(firstLookMs, log->ends.firstMs()); // Its topic may have been created again.
    const bool mayBeOldEvents =
        !record.members.isEmpty() && visit.nowMs - firstLookMs < kFirstCommitsMs && behind.value > kSurprisingMs;
    if (behind.certainty.isUpperBound() && !mayBeOldEvents)
        addLevel({Quantity::TimeBehind, Scope::Group, record.group}, visit.beforeMs, visit.nowMs,
                 static_cast<double>(behind.value));
}

void Recorder::countReading(GroupRecord& record, const Visit& visit) {
    if (!visit.isReadingKnown || record.readUntilMs == 0) {
        for (auto& progress : record.partitions)
            progress.reading = {};
        record.readUntilMs = visit.nowMs;
    }
    const auto openSteps = m_openSteps.value(record.group);
    const auto hasOpenStep = [&openSteps](const timeline::Progress& each) {
        return openSteps.contains(each.partition);
    };
    if (!openSteps.isEmpty() && std::ranges::any_of(std::as_const(record.partitions), hasOpenStep))
        return;
    // A commit stands for the reading since the one before, so the series can grow only as far as every partition has
    // committed, has had nothing to read, or has been silent for too long.
    const qint64 patienceMs = commitPatienceMs(record);
    qint64 fromMs = record.readUntilMs, toMs = visit.nowMs;
    Terms all;
    QMap<QString, Terms> byTopic;
    for (auto& progress : record.partitions) {
        timeline::Trail& reading = progress.reading;
        const bool isWaiting = progress.lag > 0 && progress.clearMs < visit.nowMs;
        const qint64 idleUntilMs = visit.nowMs - (isWaiting ? patienceMs : 0);
        // The first commit may stand for reading from before the series began, so it only starts the trail.
        if (reading.isEmpty() && idleUntilMs >= record.readUntilMs)
            reading.note(isWaiting ? record.readUntilMs : visit.nowMs, 0);
        if (!reading.isEmpty() && idleUntilMs > reading.lastMs())
            reading.note(idleUntilMs, reading.last());
        while (reading.points.size() > 1 && reading.points.at(1).timeMs <= record.readUntilMs)
            reading.points.removeFirst();
        fromMs = std::max(fromMs, reading.firstMs());
        toMs = std::min(toMs, reading.lastMs());
        all.append({&reading});
        byTopic[progress.partition.topic].append({&reading});
    }
    if (toMs <= fromMs)
        return;
    record.readUntilMs = toMs;
    // No piece may reach across the last moment of a stall. In a replay, any previous reading may be that moment.
    const qint64 cutMs = std::clamp(visit.seesEveryMember ? visit.beforeMs : visit.wentOnMs, fromMs, toMs);
    for (const auto& [startMs, endMs] : {std::pair(fromMs, cutMs), std::pair(cutMs, toMs)}) {
        if (startMs == endMs)
            continue;
        addPieces(m_timeline.readKey(record.group), all, startMs, endMs);
        if (byTopic.size() > 1)
            for (const auto& [topic, terms] : byTopic.asKeyValueRange())
                addPieces(m_timeline.readKey(record.group, topic), terms, startMs, endMs);
    }
}

void Recorder::takePast(const GroupRecord& past) {
    if (const auto watched = m_timeline.groups.find(past.group); watched != m_timeline.groups.end())
        timeline::joinPast(*watched, past);
}

void Recorder::forgetGoneGroups(const GroupsSnapshot& groups) {
    constexpr qint64 kUnlistedMaxMs = 7 * 86'400'000LL;
    if (m_timeline.groups.size() <= groups.groups.size() || groups.pending)
        return;
    QSet<QString> listed;
    for (const auto& group : groups.groups)
        listed.insert(group.id);
    m_timeline.groups.removeIf([&](const auto& it) {
        const bool isOld = m_timeline.nowMs - it->nowMs > kUnlistedMaxMs;
        const bool isGone = !listed.contains(it.key()) && (groups.completeness.isExact() || isOld);
        if (isGone) {
            m_sparseBacklogs.forget(it.key());
            m_oldEnds.remove(it.key());
            m_openSteps.remove(it.key());
        }
        return isGone;
    });
}

} // namespace models::session
