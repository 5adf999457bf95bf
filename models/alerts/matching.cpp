#include "models/alerts/matching.h"

#include "models/problems/problem_log.h"
#include "models/session/cluster_session.h"
#include "models/timeline/timeline.h"

namespace models::alerts {

using problems::Problem;

namespace {

/// A plain name is more specific than any pattern, and a longer pattern is more specific than a shorter one.
std::pair<bool, qsizetype> specificityOf(const QString& pattern) {
    return {!pattern.contains(u'*'), pattern.size() - pattern.count(u'*')};
}

bool hasMoreSpecificRule(const Rule& rule, const Problem& problem, const problems::ProblemLog& log) {
    return std::ranges::any_of(log.subscriptions(), [&](const problems::Subscription& other) {
        return other.covers(problem) && specificityOf(other.pattern) > specificityOf(rule.pattern);
    });
}

/// Whether the group has no members, and has left messages unread for a day.
bool isAbandonedGroup(const QString& id, const Round& round) {
    constexpr qint64 kAbandonedAfterMs = 24 * 3'600'000LL;
    const qint64 dayAgoMs = round.nowMs - kAbandonedAfterMs;
    const session::Group* group = round.session.groups() ? round.session.groups()->find(id) : nullptr;
    const timeline::GroupRecord* record = round.session.timeline()->groupOf(id);
    if (group == nullptr || record == nullptr || !group->isIdle())
        return false;
    if (!record->runs.isEmpty() && record->runs.last().toMs >= dayAgoMs)
        return false;
    // Where retention is shorter than a day, only the record of the standstill knows how long messages have waited.
    const auto isOldStandstill = [&](const problems::KindSpec& spec) {
        const Problem* problem = spec.isStandstill ? round.session.problems()->find(spec.kind, id) : nullptr;
        return problem != nullptr && problem->startMs < dayAgoMs;
    };
    return (group->unreadSinceMs > 0 && group->unreadSinceMs < dayAgoMs) ||
           std::ranges::any_of(problems::allKinds(), isOldStandstill);
}

bool skips(const Rule& rule, const Problem& problem, const Round& round) {
    if (!rule.hasWildcard() || rule.spec().limit.role == problems::LimitSpec::Role::Defines)
        return false;
    return hasMoreSpecificRule(rule, problem, *round.session.problems()) ||
           (rule.spec().subject == problems::Subject::Group && isAbandonedGroup(problem.subject, round));
}

/// The time of a recovery does not count, and a problem that is recovering fires only a rule without a duration.
bool isDue(const Rule& rule, const Problem& problem, qint64 sinceMs, const Round& round) {
    if (problem.seenMs < round.firstRoundMs)
        return false;
    return rule.forMs == 0 || (problem.recoveringSinceMs == 0 && problem.seenMs - sinceMs >= rule.forMs);
}

int rankOf(const Alert& alert) {
    return static_cast<int>(
        QList{Status::Firing, Status::Unknown, Status::Pending, Status::Muted}.indexOf(alert.status));
}

} // namespace

QList<Alert> alertsOf(const Rule& rule, const Round& round) {
    const problems::ProblemLog& log = *round.session.problems();
    const QHash<QString, Problem> firing = round.announcements.firing(rule, log);
    const problems::Subscription subscription = rule.subscription();
    QList<Alert> alerts;
    const auto add = [&](const Problem& problem, Status status) {
        if (std::max(problem.seenMs, problem.fineAtMs) < round.resumedMs)
            status = Status::Unknown;
        alerts.append({problem, problem.isMuted(round.nowMs) ? Status::Muted : status});
    };
    for (const Problem& problem : firing)
        add(problem, Status::Firing);
    const QList<Problem> open = log.open(rule.kind);
    const QList<qint64> announcedAsOtherKind =
        open.isEmpty() ? QList<qint64>() : round.announcements.changedStandstills(log);
    for (const Problem& problem : open) {
        const qint64 sinceMs = log.concernsSinceMs(subscription, problem);
        if (sinceMs == 0 || firing.contains(problem.subject) || skips(rule, problem, round))
            continue;
        const bool fires = isDue(rule, problem, sinceMs, round) && !announcedAsOtherKind.contains(problem.id);
        add(problem, fires ? Status::Firing : Status::Pending);
    }
    std::ranges::sort(alerts, {}, [](const Alert& alert) {
        return std::tuple(rankOf(alert), alert.problem.startMs, alert.problem.subject);
    });
    return alerts;
}

} // namespace models::alerts
