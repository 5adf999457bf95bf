#include "models/alerts/state_report.h"

#include "models/alerts/problem_reading.h"
#include "models/diagnosis/diagnoser.h"
#include "models/diagnosis/group_status.h"
#include "models/problems/problem_log.h"
#include "models/session/cluster_health.h"
#include "models/session/cluster_session.h"

#include <QDateTime>
#include <QJsonArray>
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

QJsonArray alertsJson(const Monitor& monitor) {
    QJsonArray alerts;
    const auto add = [&alerts](const WatchedRule& watched) {
        const auto& rule = watched.alert.rule();
        QJsonObject json{{u"alert"_s, nameOf(rule.kind)},
                         {u"status"_s, nameOf(watched.status())},
                         {u"detail"_s, watched.reading.text}};
        json = withText(json, watchesTopics(rule.kind) ? u"topic"_s : u"group"_s, rule.subject());
        alerts.append(withText(json, u"pattern"_s, rule.pattern));
    };
    for (const auto& watched : monitor.rules()) {
        add(watched);
        for (const auto& match : watched.matches)
            add(match);
    }
    return alerts;
}

QJsonArray problemsJson(const session::ClusterSession& session) {
    QJsonArray problems;
    for (const auto& problem : session.problems()->open())
        problems.append(problemJson(problem, session));
    return problems;
}

} // namespace

QJsonObject stateReport(const Monitor& monitor, qint64 nowMs) {
    auto& session = monitor.clusterSession();
    const auto health = session::assessCluster(session.brokers().data.get(), session.topics().data.get());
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
