// Judges the connection, the quorum and the partitions.
#include "models/watch/judges.h"

#include "models/base/format.h"
#include "models/session/whole_health.h"
#include "models/timeline/timeline.h"
#include "models/watch/text.h"

namespace models::watch {

using namespace Qt::StringLiterals;
using problems::Problem;
using problems::Unchecked;
using session::SessionState;

namespace {

void judgeConnection(const Round& round) {
    constexpr qint64 kNoticedWithinMs = 90'000, kTriedAgainMs = 30'000;
    constexpr auto kKind = Problem::Kind::Unreachable;
    const session::ClusterSession& session = round.session;
    const bool isLost = (session.state() == SessionState::Stale || session.state() == SessionState::Failed) &&
                        session.stateError().code != ErrorCode::Locked;
    if (const auto why = whyNotConnected(session, round.nowMs); why && !isLost)
        return round.log.setUnchecked(kKind, {*why});
    // The session's state is from before a sleep until it has had time to try again.
    if (isLost && round.nowMs - round.wokeMs < kTriedAgainMs && round.log.find(kKind, {}) != nullptr)
        return round.log.setUnchecked(kKind, {awaitedAnswer()});
    round.log.setUnchecked(kKind, {});
    if (!isLost)
        return round.log.reportFine(kKind, {}, round.nowMs);
    const qint64 answeredMs = session.timeline()->nowMs;
    const bool wasWatching = round.nowMs - answeredMs < kNoticedWithinMs;
    round.log.report({.kind = kKind,
                      .isSevere = true,
                      .startMs = wasWatching ? answeredMs : 0,
                      .beganEarlier = !wasWatching,
                      .details = {{u"why"_s, session.stateError().why}}},
                     round.nowMs);
}

void judgeQuorum(const Round& round, const session::ClusterHealth& health) {
    constexpr auto kKind = Problem::Kind::NoQuorum;
    constexpr qint64 kJudgedWithinMs = 90'000; // A quorum that does not answer is given time for an election.
    const session::QuorumStatus& quorum = health.quorum;
    if (quorum.state == session::QuorumState::HasLeader) {
        round.log.reportFine(kKind, {}, round.nowMs);
    } else if (quorum.state == session::QuorumState::Lost) {
        Problem problem{.kind = kKind,
                        .isSevere = true,
                        .beganEarlier =
                            isAfterBreak(round) || round.nowMs - round.session.timeline()->resumedMs < kJudgedWithinMs,
                        .details = {{u"reason"_s, quorum.reason}}};
        const auto canBeStarted = [](const Problem& broker) { return broker.details.value(u"command"_s) == u"start"; };
        if (std::ranges::any_of(round.log.open(Problem::Kind::BrokerDown), canBeStarted))
            problem.details.insert(u"brokersToStart"_s, QString::number(quorum.votersNeeded));
        round.log.report(problem, round.nowMs);
    } else {
        const bool isInDoubt = quorum.state == session::QuorumState::InDoubt;
        return round.log.setUnchecked(
            kKind,
            {{.reason = quorum.reason, .isAwaited = isInDoubt && health.pending, .mattersOnlyToRules = !isInDoubt}});
    }
    round.log.setUnchecked(kKind, {});
}

int affectedPartitionsOf(const session::Topic& topic, Problem::Kind kind) {
    if (kind == Problem::Kind::Offline)
        return topic.offline + topic.leaderSilent;
    return kind == Problem::Kind::UnderMinIsr ? topic.underMinIsr : topic.underReplicated;
}

/// "a, b, c and 4 more", with internal topics last.
QString affectedTopicsOf(const session::TopicsSnapshot& topics, Problem::Kind kind) {
    constexpr qsizetype kNamedMax = 3;
    QStringList names, internal;
    for (const session::Topic& topic : topics.topics) {
        if (affectedPartitionsOf(topic, kind) > 0)
            (topic.internal ? internal : names).append(topic.name);
    }
    names += internal;
    const QString first = names.mid(0, kNamedMax).join(u", "_s);
    return names.size() > kNamedMax ? Text::tr("%1 and %2 more").arg(first, format::count(names.size() - kNamedMax))
                                    : first;
}

void judgePartitions(const Round& round, const session::ClusterHealth& health, Problem::Kind kind,
                     Figure session::ClusterHealth::* figure) {
    const Figure& visible = health.*figure;
    const Figure count = session::ofWholeCluster(health).*figure;
    if (count.value > 0 && count.certainty.kind != Certainty::Kind::Stale) {
        round.log.report({.kind = kind,
                          .isSevere = kind != Problem::Kind::UnderReplicated,
                          .beganEarlier = isAfterBreak(round),
                          .amount = static_cast<double>(count.value),
                          .value = count,
                          .details = {{u"topics"_s, affectedTopicsOf(*round.session.topics(), kind)}}},
                         round.nowMs);
    } else if (visible == Figure{0, {}}) { // A problem that began among the visible topics also ends there.
        round.log.reportFine(kind, {}, round.nowMs);
    }
    QList<Unchecked> unchecked;
    if (!visible.certainty.isExact())
        unchecked.append({.reason = visible.certainty.reason, .isAwaited = health.pending});
    else if (health.mayHideTopics)
        unchecked.append({.reason = Text::tr("this login may not see every topic")});
    round.log.setUnchecked(kind, unchecked);
}

} // namespace

void judgeCluster(const Round& round) {
    using enum Problem::Kind;
    judgeConnection(round);
    if (const auto why = whyNotConnected(round.session, round.nowMs)) {
        for (const Problem::Kind kind : {NoQuorum, Offline, UnderMinIsr, UnderReplicated})
            round.log.setUnchecked(kind, {*why});
        return;
    }
    const session::ClusterHealth health = round.session.health();
    judgeQuorum(round, health);
    judgePartitions(round, health, Offline, &session::ClusterHealth::offline);
    judgePartitions(round, health, UnderMinIsr, &session::ClusterHealth::underMinIsr);
    judgePartitions(round, health, UnderReplicated, &session::ClusterHealth::underReplicated);
}

} // namespace models::watch
