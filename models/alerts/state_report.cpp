#include "models/alerts/state_report.h"

#include "models/diagnosis/diagnoser.h"
#include "models/diagnosis/group_status.h"
#include "models/problems/problem_json.h"
#include "models/problems/problem_log.h"
#include "models/session/cluster_session.h"
#include "models/session/whole_health.h"

#include <QDateTime>
#include <QJsonArray>
#include <QSet>
#include <utility>

namespace models::alerts {

using namespace Qt::StringLiterals;

namespace {

QJsonObject withText(QJsonObject json, const QString& field, const QString& text) {
    if (!text.isEmpty())
        json.insert(field, text);
    return json;
}

QJsonArray brokersJson(const session::ClusterSession& session) {
    QJsonArray brokers;
    if (session.brokers())
        for (const auto& broker : session.brokers()->brokers)
            brokers.append(withText({{u"id"_s, broker.id}, {u"state"_s, stableName(broker.state)}}, u"reason"_s,
                                    broker.stateReason));
    return brokers;
}

QJsonObject quorumJson(const session::QuorumStatus& quorum) {
    const bool hasLeader = quorum.state == session::QuorumState::HasLeader;
    return withText({{u"state"_s, stableName(quorum.state)},
                     {u"leader"_s, hasLeader ? QJsonValue(quorum.lastLeader) : QJsonValue()}},
                    u"reason"_s, quorum.reason);
}

QJsonArray groupsJson(session::ClusterSession& session, qint64 nowMs) {
    auto* diagnoser = diagnosis::Diagnoser::of(&session);
    QJsonArray groups;
    if (!session.groups())
        return groups;
    for (const auto& group : session.groups()->groups) {
        Figure timeLag = group.timeLagFigure(nowMs);
        if (timeLag.value > 0)
            timeLag.value /= 1000;
        groups.append(QJsonObject{{u"group"_s, group.id},
                                  {u"lag"_s, models::toJson(group.lagFigure())},
                                  {u"lagSeconds"_s, models::toJson(timeLag)},
                                  {u"cause"_s, nameOf(diagnoser->summary(group.id)->cause())},
                                  {u"verdict"_s, diagnosis::statusOf(session, group).name}});
    }
    return groups;
}

AlertState alertStateOf(const Rule& rule, const QString& subject, Status status, const QString& detail) {
    AlertState state{.alert = nameOf(rule.kind),
                     .status = nameOf(status),
                     .pattern = rule.hasWildcard() ? rule.pattern : QString(),
                     .detail = detail};
    (rule.spec().subject == problems::Subject::Group ? state.group : state.topic) = subject;
    return state;
}

QList<AlertState> statesOfSubjects(const WatchedRule& watched, const problems::ProblemLog& log) {
    QList<AlertState> states;
    QSet<QString> listed{QString()};
    for (const Alert& alert : watched.alerts) {
        listed.insert(alert.problem.subject);
        states.append(alertStateOf(watched.rule, alert.problem.subject, alert.status, alert.text()));
    }
    const problems::Subscription subscription = watched.rule.subscription();
    for (const problems::Unchecked& each : log.unchecked(watched.rule.kind)) {
        if (!each.concerns(subscription) || listed.contains(each.subject))
            continue;
        listed.insert(each.subject);
        states.append(alertStateOf(watched.rule, each.subject, Status::Unknown,
                                   WatchedRule{.rule = watched.rule, .unchecked = each}.text()));
    }
    return states;
}

QJsonArray alertsJson(const Monitor& monitor) {
    QJsonArray alerts;
    for (const AlertState& state : alertStatesOf(monitor)) {
        QJsonObject json{{u"alert"_s, state.alert}, {u"status"_s, state.status}, {u"detail"_s, state.detail}};
        json = withText(withText(json, u"group"_s, state.group), u"topic"_s, state.topic);
        alerts.append(withText(json, u"pattern"_s, state.pattern));
    }
    return alerts;
}

QJsonArray problemsJson(const session::ClusterSession& session) {
    QJsonArray problems;
    for (const auto& problem : session.problems()->open())
        problems.append(problemJson(problem, *session.timeline()));
    return problems;
}

} // namespace

QList<AlertState> alertStatesOf(const Monitor& monitor) {
    QList<AlertState> states;
    for (const WatchedRule& watched : monitor.rules()) {
        const Rule& rule = watched.rule;
        if (watched.isResting())
            continue;
        states.append(
            alertStateOf(rule, rule.hasWildcard() ? QString() : rule.pattern, watched.status(), watched.text()));
        if (rule.hasWildcard())
            states += statesOfSubjects(watched, *monitor.clusterSession().problems());
    }
    return states;
}

QJsonObject stateReport(const Monitor& monitor, qint64 nowMs) {
    auto& session = monitor.clusterSession();
    const auto health = session::ofWholeCluster(session.health());
    const QJsonObject partitions{{u"offline"_s, models::toJson(health.offline)},
                                 {u"underMinIsr"_s, models::toJson(health.underMinIsr)},
                                 {u"underReplicated"_s, models::toJson(health.underReplicated)},
                                 {u"mayHideTopics"_s, health.mayHideTopics}};
    return {
        {u"status"_s, u"state"_s},
        {u"time"_s, QDateTime::fromMSecsSinceEpoch(nowMs).toUTC().toString(Qt::ISODateWithMs)},
        {u"cluster"_s, session.name()},
        {u"connected"_s, session.state() == session::SessionState::Connected},
        {u"health"_s, stableName(health.level)},
        {u"brokers"_s, brokersJson(session)},
        {u"brokersDown"_s, models::toJson(health.brokersDown)},
        {u"quorum"_s, quorumJson(health.quorum)},
        {u"partitions"_s, partitions},
        {u"groups"_s, groupsJson(session, nowMs)},
        {u"groupList"_s, models::toJson(session.groups() ? session.groups()->completeness : Certainty::unknown({}))},
        {u"problems"_s, problemsJson(session)},
        {u"alerts"_s, alertsJson(monitor)}};
}

bool isStateAwaited(const session::ClusterSession& session) {
    if (session.state() != session::SessionState::Connected)
        return session.state() == session::SessionState::Connecting;
    const auto& groups = session.groups();
    return !groups || groups->pending || std::ranges::any_of(groups->groups, &session::Group::pending) ||
           session::assessCluster(session.brokers().data.get(), session.topics().data.get()).pending;
}

} // namespace models::alerts
