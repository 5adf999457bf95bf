// Judges the limits on lag, says which groups and topics cannot be judged, and ends the problems of deleted ones.
#include "models/watch/judges.h"

#include "models/diagnosis/judge.h"
#include "models/watch/text.h"

namespace models::watch {

using namespace Qt::StringLiterals;
using problems::Problem;
using problems::Subscription;
using problems::Unchecked;

namespace {

/// Why nothing can be said about any group.
std::optional<Unchecked> whyGroupsAreUnseen(const Round& round) {
    if (const auto why = whyNotConnected(round.session, round.nowMs))
        return why;
    return round.session.groups() ? std::nullopt : std::optional(awaitedAnswer());
}

/// What the list of groups leaves in doubt. A rule that names a listed group does not need the rest of the list.
QList<Unchecked> unlistedGroups(const Round& round, Problem::Kind kind) {
    const session::GroupsSnapshot& groups = *round.session.groups();
    if (!groups.pending && groups.completeness.isExact())
        return unmatchedRules(round, kind);
    Unchecked doubt = groups.pending ? awaitedAnswer() : Unchecked{.reason = groups.completeness.reason};
    QList<Unchecked> unchecked{doubt};
    unchecked.first().mattersOnlyToPages = true;
    for (const Subscription& rule : round.log.subscriptionsTo(kind)) {
        doubt.subscription = rule.id;
        if (groups.find(rule.pattern) == nullptr)
            unchecked.append(doubt);
    }
    return unchecked;
}

/// Such a doubt passes within a minute.
bool hasDoubtfulTimestamp(const session::Group& group) {
    return std::ranges::any_of(group.partitions, &session::GroupPartition::unreadAtMost);
}

/// `lag` is one of the group's figures that says too little.
Unchecked uncheckedGroup(const session::Group& group, const Figure& lag) {
    if (group.error)
        return {.subject = group.id,
                .reason = Text::tr("group %1 cannot be read (%2)").arg(group.id, group.error->why)};
    const QString& reason = lag.certainty.reason;
    return {.subject = group.id,
            .reason = reason.isEmpty() ? Text::tr("the lag of %1 is not known yet").arg(group.id) : reason,
            .isAwaited = group.pending || reason.isEmpty() || hasDoubtfulTimestamp(group)};
}

/// During its first seconds, a group with unread messages looks the same whether it reads or not.
bool awaitsCommits(const Round& round, const session::Group& group, const diagnosis::ProgressJudge& progress) {
    constexpr qint64 kFirstLookMs = 15'000;
    if (group.lag <= 0)
        return false;
    const timeline::Timeline& timeline = *round.session.timeline();
    const timeline::GroupRecord* record = timeline.groupOf(group.id);
    return record == nullptr || record->nowMs - std::max(record->resumedMs, timeline.resumedMs) < kFirstLookMs ||
           progress.isUndecided(group.id);
}

/// A consumer may have fetched messages before they were deleted, and only its next commit tells. A first look has
/// not waited for that yet.
QList<Unchecked> undecidedLosses(const Round& round) {
    constexpr qint64 kFirstLookMs = 3 * 60'000LL;
    const timeline::Timeline& timeline = *round.session.timeline();
    QList<Unchecked> undecided;
    if (round.nowMs - timeline.resumedMs >= kFirstLookMs)
        return undecided;
    for (const timeline::GroupRecord& record : timeline.groups) {
        if (std::ranges::any_of(record.partitions, [](const auto& each) { return each.deletedUnread > 0; }) &&
            round.log.find(Problem::Kind::Expired, record.group) == nullptr &&
            round.log.findEnded(Problem::Kind::Expired, record.group) == nullptr)
            undecided.append({.subject = record.group,
                              .reason = Text::tr("messages were deleted that the group has not committed"),
                              .isAwaited = true});
    }
    return undecided;
}

/// For how many seconds a message has certainly been waiting.
qint64 certainSecondsBehind(const session::Group& group, qint64 nowMs) {
    qint64 ageMs = 0;
    for (const session::GroupPartition& partition : group.partitions) {
        const Figure age = partition.timeLagFigure(nowMs);
        if (!partition.unreadAtMost && age.certainty.kind != Certainty::Kind::AtMost)
            ageMs = std::max(ageMs, age.value);
    }
    return ageMs / 1000;
}

Problem measureLag(const session::Group& group, const QList<Subscription>& limits, qint64 nowMs) {
    Problem measured{.kind = Problem::Kind::Lag,
                     .subject = group.id,
                     .amount = static_cast<double>(std::max<qint64>(0, group.lag)),
                     .value = group.lagFigure(),
                     .seconds = group.timeLagFigure(nowMs)};
    if (measured.seconds.value > 0)
        measured.seconds.value /= 1000;
    if (group.readsNothing() && !group.pending)
        measured.value = measured.seconds = {0, {}};
    const auto isExceededInTime = [&measured](const Subscription& limit) {
        return limit.unit == problems::Unit::Seconds && limit.covers(measured) && limit.isExceededBy(measured);
    };
    // An age that may be too high can meet a limit, but only its certain part can exceed one.
    const Certainty certainty = measured.seconds.certainty;
    if ((certainty.kind == Certainty::Kind::AtMost || hasDoubtfulTimestamp(group)) &&
        std::ranges::any_of(limits, isExceededInTime))
        measured.seconds = {certainSecondsBehind(group, nowMs), Certainty::atLeast(certainty.reason)};
    if (std::ranges::any_of(limits, isExceededInTime))
        measured.details.insert(u"isInTime"_s, u"yes"_s);
    return measured;
}

bool hasGrownWhileWatched(const timeline::Timeline& timeline, const QString& topic) {
    return std::ranges::any_of(timeline.topics.value(topic).partitions, [&timeline](const timeline::Log& log) {
        // What the first reading after a break finds may have been written at any time in that break.
        const auto& points = log.ends.points;
        const auto first = std::ranges::lower_bound(points, timeline.resumedMs, {}, &timeline::Trail::Point::timeMs);
        return first != points.end() && log.ends.last() > first->offset;
    });
}

} // namespace

void judgeLag(const Round& round) {
    constexpr auto kKind = Problem::Kind::Lag;
    const auto limits = limitsOf(round, kKind);
    const auto isLimited = [&limits](const QString& group) {
        return std::ranges::any_of(limits, [&group](const Subscription& limit) { return limit.matches(group); });
    };
    for (const Problem& problem : round.log.open(kKind)) {
        if (!isLimited(problem.subject))
            round.log.reportGone(kKind, problem.subject, round.nowMs);
    }
    if (const auto why = whyGroupsAreUnseen(round))
        return round.log.setUnchecked(kKind, {*why});
    QList<Unchecked> unchecked = unlistedGroups(round, kKind);
    for (const session::Group& group : round.session.groups()->groups) {
        if (group.id.isEmpty() || !isLimited(group.id))
            continue;
        Problem measured = measureLag(group, limits, round.nowMs);
        measured.beganEarlier = isAfterBreak(round);
        reportAgainstLimits(round, measured, limits);
        for (const Subscription& limit : limits) {
            if (!limit.covers(measured) || limit.isExceededBy(measured) || (limit.isMetBy(measured) && !group.error))
                continue;
            unchecked.append(uncheckedGroup(group, limit.figureOf(measured)));
            unchecked.last().subscription = limit.id;
        }
    }
    round.log.setUnchecked(kKind, unchecked);
}

void noteUnjudgedGroups(const Round& round, const diagnosis::ProgressJudge& progress) {
    using enum Problem::Kind;
    if (const auto why = whyGroupsAreUnseen(round)) {
        for (const Problem::Kind kind : {Stalled, Stopped, Behind, Rebalancing, Expired})
            round.log.setUnchecked(kind, {*why});
        return;
    }
    QList<Unchecked> unreadable, undecided;
    for (const session::Group& group : round.session.groups()->groups) {
        if (group.isReplay || (group.readsNothing() && !group.pending) || round.log.find(Stalled, group.id) != nullptr)
            continue;
        if (group.error || group.lag < 0 || !group.lagCertainty.isUpperBound())
            unreadable.append(uncheckedGroup(group, group.lagFigure()));
        else if (awaitsCommits(round, group, progress))
            undecided.append(
                {.subject = group.id, .reason = Text::tr("Samsa has not seen enough commits"), .isAwaited = true});
    }
    for (const Problem::Kind kind : {Stalled, Stopped, Behind, Rebalancing})
        round.log.setUnchecked(kind, unlistedGroups(round, kind) + unreadable + undecided);
    round.log.setUnchecked(Expired, unlistedGroups(round, Expired) + unreadable + undecidedLosses(round));
}

void noteUnjudgedTopics(const Round& round) {
    constexpr auto kKind = Problem::Kind::Silent;
    constexpr qint64 kFirstLookMs = 3 * 60'000LL;
    if (const auto why = whyNotConnected(round.session, round.nowMs); why || !round.session.topics())
        return round.log.setUnchecked(kKind, {why.value_or(awaitedAnswer())});
    const auto rules = round.log.subscriptionsTo(kKind);
    if (rules.isEmpty()) // Pages name the partitions that cannot be read, and need no list of their topics.
        return round.log.setUnchecked(kKind, {});
    QList<Unchecked> unchecked = unmatchedRules(round, kKind);
    const timeline::Timeline& timeline = *round.session.timeline();
    // A first look cannot tell a topic that has gone silent from one that was never busy.
    const bool isNewlyWatched = timeline.resumedMs == 0 || round.nowMs - timeline.resumedMs < kFirstLookMs;
    for (const Subscription& rule : rules) {
        if (isNewlyWatched && !hasGrownWhileWatched(timeline, rule.pattern) &&
            std::ranges::count(unchecked, rule.id, &Unchecked::subscription) == 0)
            unchecked.append({.reason = Text::tr("Samsa has not watched the topics for long enough"),
                              .isAwaited = true,
                              .mattersOnlyToRules = true,
                              .subscription = rule.id});
    }
    for (const session::Topic& topic : round.session.topics()->topics) {
        if (!topic.internal && (topic.error || topic.offline + topic.leaderSilent > 0))
            unchecked.append({.subject = topic.name,
                              .reason = Text::tr("topic %1 cannot be read").arg(topic.name),
                              .mattersOnlyToRules = true});
    }
    round.log.setUnchecked(kKind, unchecked);
}

void endOrphanedProblems(const Round& round) {
    // A limited login never learns that something was deleted.
    constexpr qint64 kUnlistedMaxMs = 7 * 86'400'000LL;
    constexpr qint64 kLossShownMs = 15 * 60'000LL;
    const auto& groups = round.session.groups();
    const auto& topics = round.session.topics();
    for (const Problem& problem : round.log.open()) {
        const bool isLongUnseen = round.nowMs - problem.seenMs > kUnlistedMaxMs;
        // A group's offsets often expire together with its messages, and that loss must not end unnoticed.
        if (problem.kind == Problem::Kind::Expired && round.nowMs - problem.startMs < kLossShownMs)
            continue;
        bool isGone = false;
        if (problem.isOfGroup() && groups && !groups->pending)
            isGone = round.session.timeline()->groupOf(problem.subject) == nullptr &&
                     groups->find(problem.subject) == nullptr && (groups->completeness.isExact() || isLongUnseen);
        else if (problem.kind == Problem::Kind::Silent && topics && !topics->pending)
            isGone = topics->find(problem.subject) == nullptr && (!round.session.hasLimitedAccess() || isLongUnseen);
        if (isGone)
            round.log.reportGone(problem.kind, problem.subject, round.nowMs);
    }
}

} // namespace models::watch
