#include "models/alerts/problem_reading.h"

#include "models/alerts/text.h"
#include "models/base/format.h"
#include "models/diagnosis/diagnose.h"
#include "models/diagnosis/diagnoser.h"
#include "models/problems/problem_log.h"
#include "models/session/cluster_session.h"
#include "models/timeline/timeline.h"

#include <QDateTime>
#include <functional>

namespace models::alerts {

using namespace Qt::StringLiterals;
using problems::Problem;

namespace {

/// The kind of problem that a rule is about. ProblemLog::find() takes Behind for any problem with a group's progress.
std::optional<Problem::Kind> problemKindFor(Kind kind) {
    switch (kind) {
    case Kind::Unreachable:
        return Problem::Kind::Unreachable;
    case Kind::BrokersDown:
        return Problem::Kind::BrokerDown;
    case Kind::Quorum:
        return Problem::Kind::NoQuorum;
    case Kind::Offline:
        return Problem::Kind::Offline;
    case Kind::UnderMinIsr:
        return Problem::Kind::UnderMinIsr;
    case Kind::UnderReplicated:
        return Problem::Kind::UnderReplicated;
    case Kind::Lag:
        return Problem::Kind::Behind;
    case Kind::Stalled:
        return Problem::Kind::Stalled;
    case Kind::Stopped:
        return Problem::Kind::Stopped;
    case Kind::Expired:
        return Problem::Kind::Expired;
    case Kind::Silent:
        return Problem::Kind::Silent;
    case Kind::FailedTasks:
        return Problem::Kind::ConnectorFailed;
    case Kind::Backup:
        return Problem::Kind::Backup;
    case Kind::Disk:
    case Kind::Certificate:
        break;
    }
    return std::nullopt;
}

/// Whether the group has a problem, but still reads.
bool isSlowdown(const Problem& problem) {
    return problem.kind == Problem::Kind::Behind || problem.kind == Problem::Kind::Rebalancing;
}

/// Messages that expired while Samsa did not watch cannot be counted, if the group has passed them.
bool isCountPartial(const Problem& problem, const timeline::Timeline& timeline) {
    constexpr qint64 kSameProblemMs = 15 * 60'000LL;
    const timeline::GroupRecord* record = timeline.groupOf(problem.subject);
    if (record == nullptr)
        return timeline.breakMs > 0 && timeline.resumedMs > problem.startMs - kSameProblemMs;
    const qint64 resumedMs = std::max(record->resumedMs, timeline.resumedMs);
    return resumedMs > record->fromMs && resumedMs > problem.startMs - kSameProblemMs;
}

/// Whether the alert fired for a record that has ended since.
bool hasOutlivedItsProblem(const Alert& alert, const Problem* ended) {
    return alert.isFiring() && ended != nullptr && ended->startMs <= alert.sinceMs() &&
           alert.sinceMs() <= std::max(ended->seenMs, ended->endMs);
}

/// Says what has changed, where the reading without a problem would deny that there was one.
Reading resolvedReading(const Rule& rule, Reading plain, const session::ClusterSession& session) {
    if (plain.value != 0)
        return plain;
    if (rule.kind == Kind::Silent && session.topics() && session.topics()->find(rule.topic) != nullptr)
        plain.text = Text::tr("The topic gets messages again");
    else if (rule.kind == Kind::Expired && session.groups() && session.groups()->find(rule.group) != nullptr)
        plain.text = Text::tr("Messages no longer expire unread");
    return plain;
}

/// Names the partition in which messages wait, or counts them if there are several.
QString standstillText(const Problem& problem, const session::ClusterSession& session) {
    const bool isStalled = problem.kind == Problem::Kind::Stalled;
    const session::Group* group = session.groups() ? session.groups()->find(problem.subject) : nullptr;
    if (group != nullptr && problem.partitions.size() > 1) {
        const QSet<client::TopicPartition> affected(problem.partitions.cbegin(), problem.partitions.cend());
        qint64 lag = 0;
        for (const auto& each : group->partitions)
            lag += affected.contains(each.partition) ? std::max<qint64>(0, each.lag) : 0;
        const int count = static_cast<int>(affected.size());
        if (lag > 0)
            return (isStalled
                        ? Text::tr("The group gets no further in %Ln partition(s), with %1 unread", nullptr, count)
                        : Text::tr("No member reads %Ln partition(s), with %1 unread", nullptr, count))
                .arg(lagText(Rule::Measure::Messages, lag));
    } else if (group != nullptr && !problem.partitions.isEmpty()) {
        const auto& first = problem.partitions.first();
        const auto found = std::ranges::find(group->partitions, first, &session::GroupPartition::partition);
        if (found != group->partitions.end() && found->lag > 0) {
            QString text = Text::tr("No member reads partition %2 of %1, with %3 unread");
            if (!found->memberId.isEmpty())
                text = Text::tr("A member holds partition %2 of %1 but commits nothing, with %3 unread");
            else if (isStalled)
                text = Text::tr("The group gets no further in partition %2 of %1, with %3 unread");
            return text.arg(first.topic, QString::number(first.partition),
                            lagText(Rule::Measure::Messages, found->lag));
        }
    }
    return isStalled ? Text::tr("The group is stalled") : Text::tr("The group is stopped");
}

QString problemText(const Problem& problem, const session::ClusterSession& session, qint64 nowMs) {
    constexpr qint64 kMinuteMs = 60'000;
    const bool isRecovering = problem.recoveringSinceMs > 0;
    if (problem.kind == Problem::Kind::Expired)
        return (isCountPartial(problem, *session.timeline())
                    ? Text::tr("Samsa did not watch all the time, but saw %1 expire unread")
                    : Text::tr("%1 expired before the group read them"))
            .arg(lagText(Rule::Measure::Messages, static_cast<qint64>(problem.amount)));
    if (problem.kind == Problem::Kind::Silent && isRecovering)
        return Text::tr("The topic gets messages again, but has not recovered yet");
    if (problem.kind == Problem::Kind::Silent)
        return Text::tr("The topic has had no message for %1")
            .arg(format::duration((nowMs - problem.startMs) / kMinuteMs * kMinuteMs));
    if (isRecovering || isSlowdown(problem))
        return Text::tr("The group reads again, but has not recovered yet");
    return standstillText(problem, session);
}

/// A rule without a subject may be about several problems, such as brokers that are down. The latest stands for them.
std::optional<Problem> problemOf(const Event& event, const problems::ProblemLog& log) {
    constexpr qint64 kEndedLatelyMs = 2 * 3'600'000LL; // An end is dated at the start of the recovery.
    const auto kind = problemKindFor(event.rule.kind);
    const bool isOfProblem =
        event.status == Status::Firing || event.status == Status::Pending || event.status == Status::Resolved;
    if (!kind || !isOfProblem || event.rule.isPattern())
        return std::nullopt;
    const auto concerns = [&](const Problem& problem) {
        const bool isOfProgress = Problem{.kind = *kind}.isOfProgress();
        return (isOfProgress ? problem.isOfProgress() : problem.kind == *kind) &&
               (!hasSubject(event.rule.kind) || problem.subject == event.rule.subject());
    };
    QList<Problem> candidates = log.open();
    std::ranges::reverse(candidates);
    if (event.status == Status::Resolved) {
        if (followsProblems(event.rule.kind))
            candidates.removeIf(std::not_fn(isSlowdown));
        candidates += log.ended(event.timeMs - kEndedLatelyMs, std::numeric_limits<qint64>::max());
    }
    const auto found = std::ranges::find_if(candidates, concerns);
    return found == candidates.end() ? std::nullopt : std::optional(*found);
}

} // namespace

Reading problemReading(const Alert& alert, const Reading& plain, const session::ClusterSession& session, qint64 nowMs) {
    const Rule& rule = alert.rule();
    if (!followsProblems(rule.kind) || session.state() != session::SessionState::Connected)
        return plain;
    // An alert that fired before a restart must not resolve before its problem has been read.
    if (session.problems()->isReading() || (alert.isFiring() && session.timeline()->nowMs == 0))
        return unconnectedReading(session);
    const Problem::Kind kind = *problemKindFor(rule.kind);
    const Problem* problem = session.problems()->find(kind, rule.subject());
    if (problem == nullptr)
        return alert.isFiring() ? resolvedReading(rule, plain, session) : plain;
    if (hasOutlivedItsProblem(alert, session.problems()->findEnded(kind, rule.subject())))
        return {.value = 0, .text = Text::tr("This problem has ended, and another one has begun")};
    constexpr qint64 kRecoveryMs = 2 * 60'000LL;
    const qint64 lastedMs = problem->seenMs - session.problems()->kindSinceMs(*problem);
    const bool hasFiredForIt = alert.isFiring() && problem->startMs <= alert.sinceMs();
    if ((problem->kind != kind && !hasFiredForIt) || (isSlowdown(*problem) && lastedMs >= kRecoveryMs))
        return plain;
    if (problem->isMuted(nowMs) && !alert.isFiring())
        return {.value = 0, .text = Text::tr("The problem is muted"), .isMuted = true};
    if (plain.certainty.kind == Certainty::Kind::Stale)
        return plain;
    // A loss is over as soon as it is seen, and is still worth an alert.
    const bool isPresent = problem->recoveringSinceMs == 0 || kind == Problem::Kind::Expired;
    const bool isConfirmed = isPresent && problem->seenMs >= session.timeline()->resumedMs;
    return {.value = 1, .text = problemText(*problem, session, nowMs), .lastedMs = isConfirmed ? lastedMs : -1};
}

QJsonObject problemJson(const Problem& problem, const session::ClusterSession& session) {
    const auto timeJson = [](qint64 timeMs) {
        return QJsonValue(QDateTime::fromMSecsSinceEpoch(timeMs).toUTC().toString(Qt::ISODateWithMs));
    };
    QJsonObject json{{u"id"_s, problem.id},
                     {u"kind"_s, nameOf(problem.kind)},
                     {u"subject"_s, problem.subject.isEmpty() ? QJsonValue() : problem.subject},
                     {u"cause"_s, problem.cause.isEmpty() ? QJsonValue() : problem.cause},
                     {u"start"_s, timeJson(problem.startMs)},
                     {u"beganEarlier"_s, problem.beganEarlier},
                     {u"recovering"_s, problem.recoveringSinceMs > 0},
                     {u"end"_s, problem.isOpen() ? QJsonValue() : timeJson(problem.endMs)},
                     {u"endedEarlier"_s, problem.endedEarlier}};
    if (problem.kind == Problem::Kind::Expired) {
        json.insert(u"messages"_s, static_cast<qint64>(problem.amount));
        json.insert(u"messagesArePartial"_s, isCountPartial(problem, *session.timeline()));
    }
    return json;
}

Event withFindings(Event event, session::ClusterSession& session) {
    if (const auto problem = problemOf(event, *session.problems()))
        event.problem = problemJson(*problem, session);
    if (!event.rule.group.isEmpty() && (event.status == Status::Firing || event.status == Status::Pending))
        event.diagnosis = summaryJson(*diagnosis::Diagnoser::of(&session)->summary(event.rule.group));
    return event;
}

} // namespace models::alerts
