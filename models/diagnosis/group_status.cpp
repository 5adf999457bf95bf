#include "models/diagnosis/group_status.h"

#include "models/diagnosis/diagnoser.h"
#include "models/diagnosis/rare_commits.h"
#include "models/diagnosis/text.h"
#include "models/problems/problem_log.h"
#include "models/session/cluster_session.h"

namespace models::diagnosis {

using namespace Qt::StringLiterals;

namespace {

GroupStatus statusOfProblem(const problems::Problem& problem, qint64 nowMs) {
    // The time between two deletions is no recovery, and lost messages do not come back.
    const bool isRecovering = problem.recoveringSinceMs > 0 && problem.kind != problems::Problem::Kind::Expired;
    const QString label = labelOf(problem);
    return {nameOf(problem.kind), isRecovering ? Text::tr("recovering") : label.left(1).toLower() + label.mid(1),
            problem.isSevere && !isRecovering ? GroupStatus::Level::Error : GroupStatus::Level::Warning,
            problem.isMuted(nowMs)};
}

/// The status of a group in which neither a record nor the diagnosis finds fault.
GroupStatus untroubledStatus(const session::Group& group, const Diagnosis& diagnosis, Cause cause) {
    using Level = GroupStatus::Level;
    if (group.isReplay)
        return {u"replay"_s, Text::tr("replay")};
    if (group.readsNothing())
        return {u"no-offsets"_s, Text::tr("no offsets")};
    if (diagnosis.topic.isEmpty() && group.partitionPastEnd() != nullptr)
        return {u"past-end"_s, Text::tr("past the end"), Level::Warning};
    // A summary may be older than the snapshot, so good news also needs the snapshot's lag.
    const bool isUnreadable = group.error || !group.lagCertainty.isUpperBound();
    if (isUnreadable || cause == Cause::Unknown)
        return {.label = isUnreadable && !group.pending ? Text::tr("unknown") : causeText(Cause::Unknown)};
    return {cause == Cause::None ? u"keeping-up"_s : nameOf(cause), causeText(cause), Level::Fine};
}

/// A diagnosis still reports a loss long after the group has caught up.
Cause presentCauseOf(const Diagnosis& diagnosis) {
    const bool keepsUp = diagnosis.findings.size() > 1 && diagnosis.progress().cause == Cause::None;
    return keepsUp ? Cause::None : diagnosis.cause();
}

} // namespace

QString GroupStatus::state() const {
    if (isMuted || level == Level::Unknown)
        return u"off"_s;
    if (level == Level::Fine)
        return u"ok"_s;
    return level == Level::Error ? u"error"_s : u"warning"_s;
}

const problems::Problem* problemOf(const session::ClusterSession& session, const QString& group, const QString& topic) {
    const auto* problem = session.problems()->find(problems::Problem::Kind::Stalled, group);
    const bool concernsTopic =
        problem != nullptr &&
        (topic.isEmpty() || std::ranges::count(problem->partitions, topic, &client::TopicPartition::topic) > 0);
    return concernsTopic ? problem : nullptr;
}

GroupStatus statusOf(const session::Group& group, const Diagnosis& diagnosis, const problems::Problem* problem) {
    const Cause cause = presentCauseOf(diagnosis);
    // Without fresh figures, a record says only what was last seen, unless the diagnosis confirms it.
    if (problem != nullptr && (group.lagCertainty.kind != Certainty::Kind::Stale || isAlarming(cause)))
        return statusOfProblem(*problem, diagnosis.takenMs);
    if (!isAlarming(cause))
        return untroubledStatus(group, diagnosis, cause);
    if (mayCommitRarely(diagnosis.first()))
        return {nameOf(cause), Text::tr("no commits"), GroupStatus::Level::Error};
    return {nameOf(cause), causeText(cause),
            stateOf(cause) == u"error" ? GroupStatus::Level::Error : GroupStatus::Level::Warning};
}

GroupStatus statusOf(session::ClusterSession& session, const session::Group& group, const QString& topic) {
    const auto summary = Diagnoser::of(&session)->summary(group.id, topic);
    const auto* problem = problemOf(session, group.id, topic);
    if (problem == nullptr && summary->cause() == Cause::Expired)
        problem = session.problems()->find(problems::Problem::Kind::Expired, group.id);
    return statusOf(group, *summary, problem);
}

} // namespace models::diagnosis
