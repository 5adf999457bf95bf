// Records the messages that were deleted before a group read them.
#include "models/diagnosis/judge.h"

#include <algorithm>

namespace models::diagnosis {

using timeline::Jump;
using timeline::Problem;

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

} // namespace

LossJudge::Offsets& LossJudge::lostUpToOf(const QString& group, const timeline::ProblemLog& problems) {
    if (const auto known = m_lostUpTo.find(group); known != m_lostUpTo.end())
        return *known;
    const Problem* last = problems.find(Problem::Kind::Expired, group);
    if (last == nullptr)
        last = problems.findEnded(Problem::Kind::Expired, group);
    return *m_lostUpTo.insert(group, last != nullptr ? last->lostUpTo : Offsets());
}

void LossJudge::judge(const Hearing& hearing, const session::GroupsSnapshot& groups) {
    constexpr qint64 kFirstLookMs = 180'000;
    m_lostUpTo.removeIf([&hearing](const auto& it) { return hearing.timeline.groupOf(it.key()) == nullptr; });
    for (const session::Group& group : groups.groups) {
        const timeline::GroupRecord* record = hearing.timeline.groupOf(group.id);
        if (record == nullptr || record->nowMs < hearing.timeline.resumedMs || group.isReplay)
            continue;
        const Problem* open = hearing.problems.find(Problem::Kind::Expired, group.id);
        Problem seen = open != nullptr ? *open : Problem{.kind = Problem::Kind::Expired, .subject = group.id};
        const double amountBefore = seen.amount;
        for (const Jump& loss : lossesOf(*record)) {
            if (!isOfPresentTopic(hearing.timeline, loss.partition, loss.to) ||
                loss.timeMs < hearing.timeline.logOf(loss.partition)->ends.firstMs())
                continue;
            Offsets& lostUpTo = lostUpToOf(group.id, hearing.problems);
            const qint64 counted = lostUpTo.value(loss.partition);
            const qint64 from =
                isOfPresentTopic(hearing.timeline, loss.partition, counted) ? std::max(counted, loss.from) : loss.from;
            if (loss.to <= from)
                continue;
            lostUpTo.insert(loss.partition, loss.to);
            seen.lostUpTo = lostUpTo;
            seen.amount += static_cast<double>(loss.to - from);
            seen.startMs = seen.startMs > 0 ? std::min(seen.startMs, loss.timeMs) : loss.timeMs;
            if (!seen.partitions.contains(loss.partition))
                seen.partitions.append(loss.partition);
        }
        if (seen.amount > amountBefore) {
            seen.cause = nameOf(Cause::Expired);
            seen.isSevere = true;
            seen.beganEarlier = seen.startMs - record->resumedMs < kFirstLookMs && record->jumps.isEmpty();
            // Whoever muted an abandoned group does not want to hear of each segment that it misses.
            if (const Problem* progress = hearing.problems.find(Problem::Kind::Stopped, group.id))
                seen.mutedUntilMs = progress->kind == Problem::Kind::Stopped ? progress->mutedUntilMs : 0;
            hearing.problems.report(seen, hearing.nowMs);
        } else if (open != nullptr && !group.error && group.lagCertainty.kind < Certainty::Kind::Stale) {
            hearing.problems.reportFine(Problem::Kind::Expired, group.id, hearing.nowMs);
        }
    }
}

} // namespace models::diagnosis
