#include "models/session/group_snapshot.h"

#include "models/session/lag_text.h"

#include <algorithm>

namespace models::session {
namespace {

Figure timeLagOf(const Figure& lag, qint64 unreadSinceMs, bool atLeast, qint64 nowMs) {
    if (lag.value < 0 || unreadSinceMs < 0)
        return {-1, Certainty::unknown(lag.certainty.reason)};
    // The group may have read on since a stale figure was taken, so its age stops there.
    const qint64 untilMs = lag.certainty.kind == Certainty::Kind::Stale ? lag.certainty.sinceMs : nowMs;
    const qint64 ageMs = unreadSinceMs == 0 ? 0 : std::max<qint64>(0, untilMs - unreadSinceMs);
    if (!atLeast)
        return {ageMs, lag.certainty};
    return {ageMs, weakest(lag.certainty,
                           Certainty::atLeast(LagText::tr("the timestamp of the oldest unread message is not known")))};
}

/// Gaps between the offsets make the count an upper bound, but do not change the age of the first message.
Figure withoutGaps(Figure lag, bool uncommitted) {
    if (lag.certainty.kind == Certainty::Kind::AtMost && !uncommitted)
        lag.certainty = {};
    return lag;
}

Figure doubtingTimestamp(Figure age, bool isInDoubt) {
    if (isInDoubt && age.certainty.isExact())
        age.certainty = Certainty::atMost(
            LagText::tr("the oldest unread message may have arrived much later than its timestamp says"));
    return age;
}

} // namespace

Figure GroupPartition::timeLagFigure(qint64 nowMs) const {
    return doubtingTimestamp(timeLagOf(withoutGaps(lagFigure(), committed < 0), unreadSinceMs, unreadAtLeast, nowMs),
                             unreadAtMost);
}

void GroupPartition::markStale(const Certainty& stale) {
    lagCertainty = weakest(lagCertainty, stale);
    isPastEnd = false;
    openTransactionAt = -1;
    deletedUnread = 0;
}

const GroupPartition* Group::partitionPastEnd() const {
    const auto found = std::ranges::find_if(partitions, &GroupPartition::isPastEnd);
    return found == partitions.end() ? nullptr : &*found;
}

Figure Group::lagFigure() const {
    if (readsNothing())
        return {-1, Certainty::unknown(LagText::tr("the group has no committed offsets"))};
    return {lag, lag < 0 ? Certainty::unknown(lagCertainty.reason) : lagCertainty};
}

Figure Group::timeLagFigure(qint64 nowMs) const {
    const bool uncommitted = std::ranges::any_of(
        partitions, [](const GroupPartition& partition) { return partition.committed < 0 && partition.lag > 0; });
    const bool isInDoubt = std::ranges::any_of(partitions, [this](const GroupPartition& partition) {
        return partition.unreadAtMost && partition.unreadSinceMs == unreadSinceMs;
    });
    return doubtingTimestamp(timeLagOf(withoutGaps(lagFigure(), uncommitted), unreadSinceMs, unreadAtLeast, nowMs),
                             isInDoubt);
}

Figure GroupsSnapshot::totalLag() const {
    FigureSum sum;
    for (const auto& group : groups)
        if (!group.readsNothing())
            sum.add(group.lagFigure());
    const Figure total = sum.total();
    return {total.value, weakest(total.certainty, completeness)};
}

void markStale(GroupsSnapshot& groups, const Certainty& stale) {
    groups.completeness = weakest(groups.completeness, stale);
    groups.pending = false;
    for (auto& group : groups.groups) {
        group.pending = false;
        group.lagCertainty = weakest(group.lagCertainty, stale);
        for (auto& partition : group.partitions)
            partition.markStale(stale);
        group.lagPerSecond = 0;
    }
}

const Group* GroupsSnapshot::find(const QString& id) const {
    const auto it = std::find_if(groups.begin(), groups.end(), [&id](const Group& group) { return group.id == id; });
    return it == groups.end() ? nullptr : &*it;
}

} // namespace models::session
