#include "models/groups/one_look.h"

#include "models/problems/problem.h"

namespace models::groups {

using diagnosis::Cause;
using problems::Problem;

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

/// As in the window, a problem of the group's progress comes before its losses.
std::optional<Problem> recordOf(const QString& group, const QList<Problem>& watched) {
    std::optional<Problem> found;
    for (const Problem& each : watched) {
        if (each.subject == group && (each.isOfProgress() || (each.kind == Problem::Kind::Expired && !found)))
            found = each;
    }
    return found;
}

/// Whether the group has left the problem behind since its record was saved.
bool looksFine(const session::Group& group, const Problem& problem, qint64 nowMs) {
    // A group that is only beginning to fall behind, or that keeps rebalancing, may still read promptly.
    const bool isStandstill = problem.kind == Problem::Kind::Stalled || problem.kind == Problem::Kind::Stopped;
    return problem.kind != Problem::Kind::Rebalancing &&
           std::ranges::all_of(group.partitions, [&](const session::GroupPartition& each) {
               return each.lag == 0 || (isStandstill && !each.memberId.isEmpty() && isReadPromptly(each, nowMs)) ||
                      !problem.partitions.contains(each.partition);
           });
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

diagnosis::GroupStatus statusAtOneLook(const session::Group& group, const QList<Problem>& watched, qint64 nowMs) {
    const diagnosis::Diagnosis look{.findings = {{causeAtOneLook(group, nowMs)}}, .takenMs = nowMs};
    auto problem = recordOf(group.id, watched);
    if (problem && problem->kind == Problem::Kind::Behind && look.cause() == Cause::NoMembers)
        problem.reset(); // The group has stopped since its record was saved.
    if (problem && problem->isOfProgress() && !group.error && !isAlarming(look.cause()) &&
        looksFine(group, *problem, nowMs))
        problem->recoveringSinceMs = nowMs;
    return diagnosis::statusOf(group, look, problem ? &*problem : nullptr);
}

} // namespace models::groups
