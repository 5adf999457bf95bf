#include "models/groups/past_look.h"

#include "models/activity/reconstructor.h"
#include "models/diagnosis/diagnose.h"
#include "models/diagnosis/inquirer.h"
#include "models/operations/context.h"
#include "models/session/recorder.h"

namespace models::groups {

using diagnosis::Cause;
using diagnosis::GroupStatus;

namespace {

/// Whether the group is behind by a known amount, and consumers may be running.
bool mayCommitSlowly(const session::Group& group) {
    return !group.error && group.lag > 0 && group.lagCertainty.isUpperBound() &&
           (!group.members.isEmpty() || !group.hasProtocol);
}

/// A single look reads the ends after the commits, so its own timeline lacks the lag.
diagnosis::History historyOf(const session::Group& group, const timeline::GroupRecord& past, qint64 nowMs) {
    session::Recorder recorder;
    for (const session::GroupPartition& each : group.partitions)
        if (each.end >= 0)
            recorder.noteEnd(each.partition, {}, each.end, {nowMs});
    recorder.noteGroup(group, {nowMs});
    recorder.takePast(past);
    return diagnosis::Inquirer().historyOf(recorder.timeline(), group.id, &group);
}

/// Whether the history knows of every backlog that the look has found. Wrong timestamps can hide one from the past.
bool showsBacklogs(const diagnosis::History& history, const session::Group& group) {
    constexpr qint64 kMarkersMax = 2;
    return std::ranges::all_of(group.partitions, [&history](const session::GroupPartition& seen) {
        return seen.lag <= kMarkersMax || std::ranges::any_of(history.partitions, [&](const auto& each) {
                   return each.partition == seen.partition && each.lag > 0 && each.clearMs < history.nowMs;
               });
    });
}

} // namespace

std::optional<GroupStatus> fineStatusWithPast(const session::Group& group, const timeline::GroupRecord& past,
                                              qint64 nowMs) {
    const diagnosis::History history = historyOf(group, past, nowMs);
    if (!showsBacklogs(history, group))
        return std::nullopt;
    const diagnosis::Diagnosis found = diagnose(history);
    if (found.cause() != Cause::None && found.cause() != Cause::Harmless)
        return std::nullopt;
    return diagnosis::statusOf(group, found, nullptr);
}

void settleByPast(QMap<QString, GroupStatus>& statuses, const session::Observation& seen,
                  const operations::Context& context) {
    constexpr qint64 kLookedBackMs = 15 * series::kMinuteMs;
    constexpr int kSteps = 15;
    const auto period = past::Period::rounded(seen.takenMs - kLookedBackMs, seen.takenMs, kSteps);
    past::Budget budget{.limit = {.requests = 200, .bytes = 8'000'000}, .checksCounts = false};
    for (const auto& [id, status] : statuses.asKeyValueRange()) {
        const session::Group* group = seen.groups->find(id);
        if (status.level != GroupStatus::Level::Unknown || !mayCommitSlowly(*group))
            continue;
        const auto reconstructor = context.backend<activity::Reconstructor>();
        if (!reconstructor)
            return;
        const auto read = (*reconstructor)->readGroup({id, period}, budget);
        // A broker that does not answer would hold up the list once for each group.
        if (!read || read->mayKnowMoreLater || budget.hasRunOut)
            return;
        status = fineStatusWithPast(*group, read->record, seen.takenMs).value_or(status);
    }
}

} // namespace models::groups
