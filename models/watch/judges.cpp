#include "models/watch/judges.h"

#include "models/timeline/timeline.h"
#include "models/watch/text.h"

namespace models::watch {

using problems::Problem;
using problems::Subscription;
using problems::Unchecked;
using session::SessionState;

namespace {

bool matchesAnySubject(const Subscription& rule, const session::ClusterSession& session) {
    if (problems::specOf(rule.kind).subject == problems::Subject::Group)
        return std::ranges::any_of(session.groups()->groups,
                                   [&rule](const session::Group& group) { return rule.matches(group.id); });
    return std::ranges::any_of(session.topics()->topics,
                               [&rule](const session::Topic& topic) { return rule.matches(topic.name); });
}

} // namespace

std::optional<Unchecked> whyNotConnected(const session::ClusterSession& session, qint64 nowMs) {
    // When the computer wakes, the session still counts as connected, but its snapshots are from before the sleep.
    constexpr qint64 kAnswerFreshMs = 90'000;
    const bool hasSlept = session.lastAnswerMs() > 0 && nowMs - session.lastAnswerMs() > kAnswerFreshMs;
    if (session.state() == SessionState::Connected)
        return hasSlept ? std::optional(awaitedAnswer()) : std::nullopt;
    if (session.state() == SessionState::Idle || session.stateError().code == ErrorCode::Locked)
        return Unchecked{.reason = Text::tr("Samsa is not connected to the cluster")};
    if (session.state() == SessionState::Connecting)
        return awaitedAnswer();
    return Unchecked{.reason = Text::tr("the cluster does not respond")};
}

Unchecked awaitedAnswer() {
    return {.reason = Text::tr("the cluster has not answered yet"), .isAwaited = true};
}

bool isAfterBreak(const Round& round) {
    constexpr qint64 kFirstLookMs = 5000;
    const timeline::Timeline& timeline = *round.session.timeline();
    return round.nowMs - timeline.nowMs > kFirstLookMs || round.nowMs - timeline.resumedMs < kFirstLookMs;
}

bool isFirstLook(const Round& round, Problem::Kind kind) {
    return std::ranges::any_of(round.log.unchecked(kind), [](const Unchecked& each) {
        return each.subject.isEmpty() && each.subscription.isEmpty() && (each.isAwaited || !each.mattersOnlyToRules);
    });
}

QList<Unchecked> unmatchedRules(const Round& round, Problem::Kind kind) {
    const bool isOfGroups = problems::specOf(kind).subject == problems::Subject::Group;
    QList<Unchecked> unmatched;
    for (const Subscription& rule : round.log.subscriptionsTo(kind)) {
        if (rule.pattern.isEmpty() || rule.pattern == u"*" || matchesAnySubject(rule, round.session))
            continue;
        const QString reason = !rule.pattern.contains(u'*') ? Text::tr("the cluster does not list %1")
                               : isOfGroups                 ? Text::tr("no group matches %1")
                                                            : Text::tr("no topic matches %1");
        unmatched.append({.reason = reason.arg(rule.pattern), .mattersOnlyToRules = true, .subscription = rule.id});
    }
    return unmatched;
}

QList<Subscription> limitsOf(const Round& round, Problem::Kind kind) {
    QList<Subscription> limits = round.log.subscriptionsTo(kind);
    if (const problems::LimitSpec& spec = problems::specOf(kind).limit; limits.isEmpty() && spec.appliesWithoutRule)
        limits.append({.kind = kind, .unit = spec.unit, .limit = spec.usual});
    return limits;
}

void reportAgainstLimits(const Round& round, const Problem& measured, const QList<Subscription>& limits) {
    bool isExceeded = false, isMet = true, isCleared = true;
    for (const Subscription& limit : limits) {
        if (!limit.covers(measured))
            continue;
        isExceeded = isExceeded || limit.isExceededBy(measured);
        isMet = isMet && limit.isMetBy(measured);
        isCleared = isCleared && limit.isClearedBy(measured);
    }
    if (isCleared)
        round.log.reportFine(measured.kind, measured.subject, round.nowMs);
    else if (isExceeded || (isMet && round.log.find(measured.kind, measured.subject) != nullptr))
        round.log.report(measured, round.nowMs);
}

void reportOthersFine(const Round& round, Problem::Kind kind, const QSet<QString>& subjects) {
    for (const Problem& problem : round.log.open(kind)) {
        if (!subjects.contains(problem.subject))
            round.log.reportFine(kind, problem.subject, round.nowMs);
    }
}

} // namespace models::watch
