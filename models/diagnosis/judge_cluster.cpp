// Records the problems of the cluster itself, and ends those whose subjects it no longer has.
#include "models/diagnosis/judge.h"

#include "models/session/cluster_session.h"

namespace models::diagnosis {

using problems::Problem;
using session::SessionState;

namespace {

/// What is there at the first look after a break began at some time during that break.
Problem clusterProblem(const Hearing& hearing, Problem::Kind kind, bool isSevere) {
    constexpr qint64 kFirstLookMs = 5000;
    const qint64 resumedMs = hearing.timeline.resumedMs;
    const bool isAfterBreak = hearing.nowMs - hearing.timeline.nowMs > kFirstLookMs;
    return {
        .kind = kind, .isSevere = isSevere, .beganEarlier = isAfterBreak || hearing.nowMs - resumedMs < kFirstLookMs};
}

void judgeConnection(const Hearing& hearing, const session::ClusterSession& session) {
    constexpr qint64 kNoticedWithinMs = 90'000;
    if (session.state() == SessionState::Connected)
        return hearing.problems.reportFine(Problem::Kind::Unreachable, {}, hearing.nowMs);
    const bool isLost = session.state() == SessionState::Stale || session.state() == SessionState::Failed;
    if (!isLost || session.stateError().code == ErrorCode::Locked)
        return;
    const bool wasWatching = hearing.nowMs - hearing.timeline.nowMs < kNoticedWithinMs;
    hearing.problems.report({.kind = Problem::Kind::Unreachable,
                             .isSevere = true,
                             .startMs = wasWatching ? hearing.timeline.nowMs : 0,
                             .beganEarlier = !wasWatching},
                            hearing.nowMs);
}

void judgeBrokers(const Hearing& hearing, const session::BrokersSnapshot& brokers, const Figure& down) {
    QList<Problem> failing;
    for (const session::Broker& broker : brokers.brokers) {
        const QString id = QString::number(broker.id);
        if (isFailing(broker.state)) {
            failing.append(clusterProblem(hearing, Problem::Kind::BrokerDown, true));
            failing.last().subject = id;
            failing.last().cause = stableName(broker.state);
        } else if (broker.state == session::BrokerState::Up && !down.certainty.isExact()) {
            hearing.problems.reportFine(Problem::Kind::BrokerDown, id, hearing.nowMs);
        }
    }
    // Only a complete list also ends the problem of a broker that has been retired.
    if (down.certainty.isExact())
        return hearing.problems.reportAll(Problem::Kind::BrokerDown, failing, hearing.nowMs);
    for (const Problem& problem : std::as_const(failing))
        hearing.problems.report(problem, hearing.nowMs);
}

void judgeCount(const Hearing& hearing, Problem::Kind kind, const Figure& count) {
    if (count.value > 0) {
        Problem problem = clusterProblem(hearing, kind, kind != Problem::Kind::UnderReplicated);
        problem.amount = static_cast<double>(count.value);
        hearing.problems.report(problem, hearing.nowMs);
    } else if (count.value == 0) {
        hearing.problems.reportFine(kind, {}, hearing.nowMs);
    }
}

} // namespace

void judgeCluster(const Hearing& hearing, const session::ClusterSession& session) {
    judgeConnection(hearing, session);
    if (session.state() != SessionState::Connected || !session.brokers())
        return;
    const session::ClusterHealth health = session.health();
    judgeBrokers(hearing, *session.brokers(), health.brokersDown);
    if (health.quorum.state == session::QuorumState::Lost)
        hearing.problems.report(clusterProblem(hearing, Problem::Kind::NoQuorum, true), hearing.nowMs);
    else if (health.quorum.state == session::QuorumState::HasLeader)
        hearing.problems.reportFine(Problem::Kind::NoQuorum, {}, hearing.nowMs);
    judgeCount(hearing, Problem::Kind::Offline, health.offline);
    judgeCount(hearing, Problem::Kind::UnderMinIsr, health.underMinIsr);
    judgeCount(hearing, Problem::Kind::UnderReplicated, health.underReplicated);
}

void endOrphanedProblems(const Hearing& hearing, const session::ClusterSession& session) {
    // A limited login never learns that something was deleted.
    constexpr qint64 kUnlistedMaxMs = 7 * 86'400'000LL;
    constexpr qint64 kLossShownMs = 15 * 60'000LL;
    const auto& groups = session.groups();
    const auto& topics = session.topics();
    for (const Problem& problem : hearing.problems.open()) {
        const bool isLongUnseen = hearing.nowMs - problem.seenMs > kUnlistedMaxMs;
        // A group's offsets often expire together with its messages, and that loss must not end unnoticed.
        if (problem.kind == Problem::Kind::Expired && hearing.nowMs - problem.startMs < kLossShownMs)
            continue;
        bool isGone = false;
        if (problem.isOfGroup() && groups && !groups->pending)
            isGone = hearing.timeline.groupOf(problem.subject) == nullptr && groups->find(problem.subject) == nullptr &&
                     (groups->completeness.isExact() || isLongUnseen);
        else if (problem.kind == Problem::Kind::Silent && topics && !topics->pending)
            isGone = topics->find(problem.subject) == nullptr && (!session.hasLimitedAccess() || isLongUnseen);
        if (isGone)
            hearing.problems.reportGone(problem.kind, problem.subject, hearing.nowMs);
    }
}

} // namespace models::diagnosis
