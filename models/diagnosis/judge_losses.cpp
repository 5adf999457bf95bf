// Records the messages that were deleted before a group read them.
#include "models/diagnosis/judge.h"

#include <algorithm>

namespace models::diagnosis {

using problems::Problem;
using timeline::Jump;

namespace {

/// A consumer may have fetched messages that were deleted before its next commit. So the offsets between a commit and
/// the start of the log are lost only if the group does not read.
bool isLeftUnread(const timeline::GroupRecord& record, const timeline::Progress& progress) {
    constexpr qint64 kCommitsApartMaxMs = 150'000;
    const bool hasNoConsumer = record.members.isEmpty() && record.hasProtocol && record.memberlessMs.isEmpty();
    return hasNoConsumer || record.nowMs - progress.commits.stillSinceMs() >= kCommitsApartMaxMs;
}

/// The ranges may overlap, and some may have been counted before.
QList<Jump> lossesOf(const timeline::GroupRecord& record) {
    QList<Jump> losses;
    for (const Jump& jump : record.jumps) {
        if (jump.kind == Jump::Kind::Expired)
            losses.append(jump);
    }
    for (const timeline::Progress& progress : record.partitions) {
        if (progress.deletedUnread > 0 && progress.lag >= 0 && isLeftUnread(record, progress))
            losses.append({Jump::Kind::Expired, record.nowMs, progress.partition,
                           progress.position - progress.deletedUnread, progress.position});
    }
    return losses;
}

/// The offsets of a topic that was deleted, or created again, cannot be compared with the present ones.
bool isOfPresentTopic(const timeline::Timeline& timeline, const client::TopicPartition& partition, qint64 offset) {
    const timeline::Log* log = timeline.logOf(partition);
    return log != nullptr && !log->ends.isEmpty() && offset <= log->ends.last();
}

/// The partition's first offset, or -1.
qint64 logStartOf(const session::TopicsSnapshot& topics, const client::TopicPartition& partition) {
    const session::Topic* topic = topics.find(partition.topic);
    if (topic == nullptr)
        return -1;
    const auto found = std::ranges::lower_bound(topic->partitions, partition.partition, {}, &session::Partition::id);
    return found != topic->partitions.end() && found->id == partition.partition ? found->begin : -1;
}

/// Whether the logs went back after the loss, as in a rewind. A new leader may also have deleted a little less than the
/// old one, so their starts count only if all messages are there again.
bool wasUndone(const Problem& loss, const timeline::Timeline& timeline, const session::TopicsSnapshot& topics) {
    qint64 restored = 0;
    bool haveEndsGoneBack = !loss.partitions.isEmpty();
    for (const auto& partition : loss.partitions) {
        const timeline::Log* log = timeline.logOf(partition);
        const qint64 start = logStartOf(topics, partition);
        const qint64 back = start < 0 ? 0 : std::max<qint64>(0, loss.lostUpTo.value(partition) - start);
        restored += back;
        // A trail also starts again when a topic was hidden for a while, or the timeline was not saved.
        haveEndsGoneBack = haveEndsGoneBack && back > 0 && log != nullptr && log->ends.firstMs() > loss.seenMs;
    }
    return haveEndsGoneBack || (restored > 0 && static_cast<double>(restored) >= loss.amount);
}

/// Whether the group has read or just committed all but the last seconds of the partition.
bool isAtEnd(const Hearing& hearing, const timeline::GroupRecord& record, const timeline::Progress& progress) {
    constexpr qint64 kInFlightMs = 10'000, kJustCommittedMs = 30'000;
    const timeline::Log* log = hearing.timeline.logOf(progress.partition);
    if (log == nullptr || progress.lag < 0 || progress.deletedUnread > 0)
        return false;
    const qint64 committedMs = progress.commits.stillSinceMs();
    return progress.lag == 0 || (progress.hasCommit && record.nowMs - committedMs <= kJustCommittedMs &&
                                 static_cast<double>(progress.position) >= log->ends.at(committedMs - kInFlightMs));
}

/// Whether the group has caught up, so that the next deletions can take nothing from it.
bool hasEscapedRetention(const Hearing& hearing, const timeline::GroupRecord& record, const Problem& loss) {
    constexpr qint64 kKeptUpMs = 2 * 60'000LL, kComesBackWithinMs = 3'600'000;
    // A slow consumer that continues at the end after each loss has not caught up, and soon falls behind again.
    const qint64 jumpMs = record.jumps.isEmpty() ? 0 : record.jumps.last().timeMs;
    if (record.nowMs - std::max({loss.recoveringSinceMs, jumpMs, hearing.timeline.resumedMs}) < kKeptUpMs)
        return false;
    // A group that has caught up before, and lost messages again, must wait for the whole recovery.
    const Problem* earlier = hearing.problems.findEnded(loss.kind, loss.subject);
    if (earlier != nullptr && loss.startMs - earlier->endMs < kComesBackWithinMs)
        return false;
    return std::ranges::all_of(loss.partitions, [&](const client::TopicPartition& partition) {
        const timeline::Progress* progress = record.find(partition);
        return progress != nullptr && isAtEnd(hearing, record, *progress);
    });
}

} // namespace

LossJudge::Counted& LossJudge::countedOf(const QString& group, const problems::ProblemLog& problems) {
    if (const auto known = m_counted.find(group); known != m_counted.end())
        return *known;
    const Problem* last = problems.find(Problem::Kind::Expired, group);
    if (last == nullptr)
        last = problems.findEnded(Problem::Kind::Expired, group);
    return *m_counted.insert(group, last != nullptr ? Counted{last->lostUpTo} : Counted());
}

void LossJudge::noteVanishedCommits(const Hearing& hearing) {
    constexpr qint64 kQuietStartsApartMs = 90'000, kBusyStartsApartMs = 20'000;
    const auto hasCommitIn = [](const timeline::GroupRecord* record, const client::TopicPartition& partition) {
        const timeline::Progress* progress = record != nullptr ? record->find(partition) : nullptr;
        return progress != nullptr && progress->hasCommit;
    };
    const auto previous = std::exchange(m_previous, hearing.timeline.groups);
    for (const timeline::GroupRecord& before : previous) {
        const timeline::GroupRecord* record = hearing.timeline.groupOf(before.group);
        // The group may have read on during a break.
        if (before.nowMs < hearing.timeline.resumedMs || (record != nullptr && record->nowMs == before.nowMs))
            continue;
        for (const timeline::Progress& progress : before.partitions) {
            if (!progress.hasCommit || progress.clearMs >= progress.commits.lastMs() ||
                hasCommitIn(record, progress.partition))
                continue;
            // Deleting its offsets is how a user ends the losses of an abandoned group.
            if (progress.deletedUnread > 0 && hearing.problems.find(Problem::Kind::Expired, before.group) != nullptr)
                continue;
            const qint64 offset = std::max(progress.commits.last(), progress.position - progress.deletedUnread);
            m_vanished[before.group].append(
                {progress.partition, offset, hearing.nowMs, hearing.nowMs + kQuietStartsApartMs});
        }
    }
    for (const auto& [group, commits] : m_vanished.asKeyValueRange()) {
        for (VanishedCommit& each : commits)
            if (hasCommitIn(hearing.timeline.groupOf(group), each.partition))
                each.untilMs = std::min(each.untilMs, hearing.nowMs + kBusyStartsApartMs);
        commits.removeIf([&hearing](const VanishedCommit& each) {
            return hearing.nowMs > each.untilMs || hearing.nowMs < each.vanishedMs;
        });
    }
    m_vanished.removeIf([](const auto& it) { return it->isEmpty(); });
}

void LossJudge::undoRestoredLosses(const Hearing& hearing, const session::TopicsSnapshot& topics) {
    for (const Problem& problem : hearing.problems.open()) {
        if (problem.kind == Problem::Kind::Expired && wasUndone(problem, hearing.timeline, topics)) {
            countedOf(problem.subject, hearing.problems);
            hearing.problems.reportGone(problem.kind, problem.subject, hearing.nowMs);
        }
    }
    // Messages that are back can be lost again.
    for (const auto& [group, counted] : m_counted.asKeyValueRange()) {
        if (hearing.problems.find(Problem::Kind::Expired, group) != nullptr)
            continue;
        for (auto upTo = counted.upTo.begin(); upTo != counted.upTo.end(); ++upTo) {
            if (const qint64 start = logStartOf(topics, upTo.key()); start >= 0 && start < *upTo) {
                *upTo = 0;
                counted.undoneMs = hearing.nowMs;
                counted.unwatched.remove(upTo.key());
            }
        }
    }
}

void LossJudge::countUnwatched(Counted& counted, Problem& seen, const QList<Jump>& losses) {
    for (const auto& [partition, unwatched] : counted.unwatched.asKeyValueRange()) {
        qint64 lost = 0;
        for (const Jump& loss : losses) {
            if (loss.partition == partition && loss.timeMs >= seen.startMs)
                lost += std::max<qint64>(0, std::min(loss.to, unwatched.to) - std::max(loss.from, unwatched.from));
        }
        seen.amount += static_cast<double>(std::max<qint64>(0, lost - unwatched.lost));
        unwatched.lost = std::max(unwatched.lost, lost);
    }
}

bool LossJudge::count(const Hearing& hearing, const QString& group, const session::TopicsSnapshot& topics) {
    constexpr qint64 kFirstLookMs = 180'000;
    constexpr qint64 kMarkersMax = 2;
    const timeline::GroupRecord* record = hearing.timeline.groupOf(group);
    QList<Jump> losses = record != nullptr ? lossesOf(*record) : QList<Jump>();
    const QList<VanishedCommit> vanished = m_vanished.value(group);
    for (const VanishedCommit& each : vanished) {
        if (const qint64 start = logStartOf(topics, each.partition); start - each.offset > kMarkersMax)
            losses.append({Jump::Kind::Expired, each.vanishedMs, each.partition, each.offset, start});
    }
    if (losses.isEmpty())
        return false;
    const Problem* open = hearing.problems.find(Problem::Kind::Expired, group);
    Problem seen = open != nullptr ? *open : Problem{.kind = Problem::Kind::Expired, .subject = group};
    const double amountBefore = seen.amount;
    for (const Jump& loss : std::as_const(losses)) {
        const qint64 start = logStartOf(topics, loss.partition);
        if (!isOfPresentTopic(hearing.timeline, loss.partition, loss.to) || (start >= 0 && start < loss.to) ||
            loss.timeMs < hearing.timeline.logOf(loss.partition)->ends.firstMs())
            continue;
        Counted& counted = countedOf(group, hearing.problems);
        const qint64 upTo = counted.upTo.value(loss.partition);
        const qint64 from =
            isOfPresentTopic(hearing.timeline, loss.partition, upTo) ? std::max(upTo, loss.from) : loss.from;
        if (loss.to <= from || loss.timeMs < counted.undoneMs)
            continue;
        if (Unwatched& unwatched = counted.unwatched[loss.partition]; unwatched.resumedMs != hearing.timeline.resumedMs)
            unwatched = {hearing.timeline.resumedMs, upTo, from};
        counted.upTo.insert(loss.partition, loss.to);
        seen.lostUpTo = counted.upTo;
        seen.amount += static_cast<double>(loss.to - from);
        seen.startMs = seen.startMs > 0 ? std::min(seen.startMs, loss.timeMs) : loss.timeMs;
        if (!seen.partitions.contains(loss.partition))
            seen.partitions.append(loss.partition);
    }
    if (open != nullptr)
        countUnwatched(countedOf(group, hearing.problems), seen, losses);
    if (seen.amount <= amountBefore)
        return false;
    seen.cause = nameOf(Cause::Expired);
    seen.isSevere = true;
    if (open != nullptr && open->seenMs < hearing.timeline.resumedMs)
        seen.details.insert(QStringLiteral("spansBreak"), {});
    seen.beganEarlier = record != nullptr && vanished.isEmpty() && seen.startMs - record->resumedMs < kFirstLookMs &&
                        (record->jumps.isEmpty() || record->jumps.last().timeMs < record->resumedMs);
    // Whoever muted an abandoned group does not want to hear of each segment that it misses.
    if (const Problem* progress = hearing.problems.find(Problem::Kind::Stopped, group))
        seen.mutedUntilMs = progress->kind == Problem::Kind::Stopped ? progress->mutedUntilMs : 0;
    hearing.problems.report(seen, hearing.nowMs);
    return true;
}

void LossJudge::judge(const Hearing& hearing, const session::GroupsSnapshot& groups,
                      const session::TopicsSnapshot& topics) {
    m_counted.removeIf([&hearing](const auto& it) { return hearing.timeline.groupOf(it.key()) == nullptr; });
    noteVanishedCommits(hearing);
    undoRestoredLosses(hearing, topics);
    for (const session::Group& group : groups.groups) {
        const timeline::GroupRecord* record = hearing.timeline.groupOf(group.id);
        if (record == nullptr || record->nowMs < hearing.timeline.resumedMs || group.isReplay)
            continue;
        if (count(hearing, group.id, topics) || group.error || group.lagCertainty.kind >= Certainty::Kind::Stale)
            continue;
        hearing.problems.reportFine(Problem::Kind::Expired, group.id, hearing.nowMs);
        if (const Problem* loss = hearing.problems.find(Problem::Kind::Expired, group.id);
            loss != nullptr && hasEscapedRetention(hearing, *record, *loss))
            hearing.problems.reportGone(Problem::Kind::Expired, group.id, hearing.nowMs);
    }
    for (auto group = m_vanished.keyBegin(); group != m_vanished.keyEnd(); ++group) {
        if (hearing.timeline.groupOf(*group) == nullptr)
            count(hearing, *group, topics);
    }
}

} // namespace models::diagnosis
