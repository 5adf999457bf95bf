#include "models/groups/one_look.h"

namespace models::groups {

using diagnosis::Cause;

namespace {

/// Whether the partition's member has committed all but the last seconds. A timestamp in the future dates nothing.
bool isReadPromptly(const session::GroupPartition& partition, qint64 nowMs) {
    constexpr qint64 kTwoCommitsMs = 12'000, kClocksApartMs = 2000;
    const Figure age = partition.timeLagFigure(nowMs);
    return partition.committed >= 0 && age.value >= 0 && age.value <= kTwoCommitsMs && age.certainty.isUpperBound() &&
           std::max(partition.unreadSinceMs, partition.unreadTimestampMs) <= nowMs + kClocksApartMs;
}

/// Consumers that pick their own partitions are no members, and one that restarts is none for a moment.
bool isLeftWithoutConsumer(const session::Group& group, qint64 nowMs) {
    constexpr qint64 kRestartAndCommitMs = 150'000;
    return group.isIdle() && group.hasProtocol && group.timeLagFigure(nowMs).value >= kRestartAndCommitMs;
}

} // namespace

Cause causeAtOneLook(const session::Group& group, qint64 nowMs) {
    if (std::ranges::any_of(group.partitions, [](const auto& each) { return each.deletedUnread > 0; }))
        return Cause::Expired;
    if (group.lag <= 0)
        return group.lag == 0 ? Cause::None : Cause::Unknown;
    if (isLeftWithoutConsumer(group, nowMs))
        return Cause::NoMembers;
    const auto keepsUp = [nowMs](const auto& each) { return each.lag == 0 || isReadPromptly(each, nowMs); };
    return !group.members.isEmpty() && std::ranges::all_of(group.partitions, keepsUp) ? Cause::None : Cause::Unknown;
}

} // namespace models::groups
