#include "models/past/group_span.h"

#include "models/past/member_changes.h"

namespace models::past {
namespace {

void appendCommit(QList<Commit>& commits, const Commit& commit) {
    if (!commits.isEmpty() && commits.last().timeMs == commit.timeMs)
        commits.removeLast();
    if (commits.isEmpty() || commits.last().offset != commit.offset)
        commits.append(commit);
}

/// Coordinators' clocks differ, so the offsets decide what belongs to the span, and the times are made to agree.
void orderTimes(QList<wire::GroupRecord>& records, const GroupSpan& span) {
    qint64 lastMs = 0;
    for (auto& record : records) {
        lastMs = std::max(lastMs, record.timeMs);
        if (record.offset < span.fromOffset)
            lastMs = std::min(lastMs, span.fromMs);
        else if (record.offset < span.toOffset)
            lastMs = std::clamp(lastMs, span.fromMs + 1, span.toMs);
        else
            lastMs = std::max(lastMs, span.toMs + 1);
        record.timeMs = lastMs;
    }
}

void addCommits(GroupSpan& span, const SpanEvidence& evidence) {
    const Commit none{0, -1};
    auto& commits = span.commits;
    if (evidence.before)
        for (const auto& [partition, commit] : evidence.before->commits.asKeyValueRange())
            commits[partition] = {commit};
    const bool beginsComplete = evidence.beginsWithLog || (evidence.before && evidence.before->hasAllPartitions);
    QSet<client::TopicPartition> named = evidence.after.unknownPartitions;
    for (const auto& record : evidence.records) {
        if (record.kind != wire::GroupRecord::Kind::Commit)
            continue;
        named.insert(record.partition);
        const bool isKnownAlready =
            record.offset < span.fromOffset && evidence.before && evidence.before->commits.contains(record.partition);
        if (isKnownAlready || record.timeMs > span.toMs)
            continue;
        auto& entries = commits[record.partition];
        if (entries.isEmpty() && beginsComplete)
            entries.append(none);
        appendCommit(entries, {record.timeMs, record.committed, record.epoch});
    }
    for (const auto& [partition, commit] : evidence.after.commits.asKeyValueRange())
        if (!named.contains(partition) && !commits.contains(partition) && !evidence.beginsWithLog)
            commits[partition] = {{std::min(commit.timeMs, span.fromMs), commit.offset, commit.leaderEpoch}};
    const auto isListed = [&commits](const auto& partition) { return commits.contains(partition); };
    span.hasAllPartitions = beginsComplete || (evidence.after.hasAllPartitions && std::ranges::all_of(named, isListed));
}

/// Lists the partitions that were assigned, but never had a commit.
void addUncommitted(GroupSpan& span) {
    if (span.hasAllPartitions)
        for (const auto& change : std::as_const(span.members))
            for (const auto& partition : change.member.assignment)
                if (!span.commits.contains(partition))
                    span.commits[partition] = {{span.fromMs, -1}};
    for (auto& commits : span.commits)
        if (commits.first().timeMs == 0)
            commits.first().timeMs = span.fromMs;
}

void appendSpan(GroupSpan& older, const GroupSpan& newer) {
    for (const auto& [partition, commits] : newer.commits.asKeyValueRange()) {
        auto& entries = older.commits[partition];
        if (entries.isEmpty() && older.hasAllPartitions)
            entries.append({older.fromMs, -1});
        for (auto commit : commits) {
            if (commit.timeMs <= newer.fromMs && !entries.isEmpty())
                continue;
            appendCommit(entries, commit);
        }
    }
    appendMembers(older, newer);
    older.hasAllPartitions = older.hasAllPartitions || newer.hasAllPartitions;
    older.toMs = newer.toMs;
    older.toOffset = newer.toOffset;
    addUncommitted(older);
}

GroupState stateAt(const GroupSpan& span, qint64 timeMs) {
    GroupState state{.hasAllPartitions = span.hasAllPartitions};
    for (const auto& [partition, commits] : span.commits.asKeyValueRange()) {
        const auto next = std::ranges::upper_bound(commits, timeMs, {}, &Commit::timeMs);
        if (next == commits.begin())
            state.unknownPartitions.insert(partition);
        else
            state.commits.insert(partition, *std::prev(next));
    }
    if (span.membersKnownFromMs <= timeMs)
        state.members = membersAt(span.members, timeMs);
    return state;
}

} // namespace

GroupState stateAtStart(const GroupSpan& span) {
    return stateAt(span, span.fromMs);
}

GroupState stateAtEnd(const GroupSpan& span) {
    return stateAt(span, span.toMs);
}

GroupSpan spanOf(GroupSpan bounds, const SpanEvidence& evidence) {
    SpanEvidence ordered = evidence;
    orderTimes(ordered.records, bounds);
    addCommits(bounds, ordered);
    addMembers(bounds, ordered);
    beginAt(bounds, bounds.fromMs);
    addUncommitted(bounds);
    return bounds;
}

bool isStartKnown(const GroupSpan& span) {
    const auto state = stateAtStart(span);
    return state.hasAllPartitions && state.unknownPartitions.isEmpty() && state.members;
}

qint64 lastEntryMs(const GroupSpan& span) {
    qint64 lastMs = std::max(span.fromMs, span.rebalancesMs.isEmpty() ? 0 : span.rebalancesMs.last());
    for (const auto& commits : span.commits)
        lastMs = std::max(lastMs, commits.last().timeMs);
    if (span.membersKnownFromMs != GroupSpan::kNever)
        lastMs = std::max(lastMs, span.membersKnownFromMs);
    return span.members.isEmpty() ? lastMs : std::max(lastMs, span.members.last().timeMs);
}

void beginAt(GroupSpan& span, qint64 fromMs) {
    span.fromMs = fromMs;
    for (auto& commits : span.commits) {
        const auto next = std::ranges::upper_bound(commits, fromMs, {}, &Commit::timeMs);
        if (next != commits.begin())
            commits.erase(commits.begin(), std::prev(next));
    }
    QList<MemberChange> members;
    QSet<QString> seen;
    for (auto change = span.members.crbegin(); change != span.members.crend(); ++change) {
        const bool isEarlier = change->timeMs <= fromMs;
        if (!isEarlier || (!seen.contains(change->member.memberId) && !change->hasLeft))
            members.prepend(*change);
        if (isEarlier)
            seen.insert(change->member.memberId);
    }
    span.members = members;
    span.membersKnownFromMs = std::max(span.membersKnownFromMs, fromMs);
    span.rebalancesMs.removeIf([fromMs](qint64 timeMs) { return timeMs <= fromMs; });
}

void forgetBefore(QList<GroupSpan>& spans, qint64 timeMs) {
    spans.removeIf([timeMs](const GroupSpan& span) { return span.toMs <= timeMs; });
    if (!spans.isEmpty() && spans.first().fromMs < timeMs) {
        beginAt(spans.first(), timeMs);
        spans.first().fromOffset = -1;
    }
}

void insertSpan(QList<GroupSpan>& spans, GroupSpan span) {
    qsizetype index = std::ranges::lower_bound(spans, span.fromMs, {}, &GroupSpan::fromMs) - spans.begin();
    if (index < spans.size() && spans[index].fromMs == span.toMs)
        appendSpan(span, spans.takeAt(index));
    if (index > 0 && spans[index - 1].toMs == span.fromMs)
        appendSpan(spans[index - 1], span);
    else
        spans.insert(index, std::move(span));
}

} // namespace models::past
