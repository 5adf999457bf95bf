#include "models/alerts/watched_rule.h"

#include "models/alerts/group_reading.h"
#include "models/alerts/problem_reading.h"
#include "models/alerts/topic_reading.h"
#include "models/base/names.h"
#include "models/problems/problem_log.h"
#include "models/session/cluster_session.h"

namespace models::alerts {

namespace {

/// Whether people have heard of a match that has yet to resolve.
bool isUnresolved(const WatchedRule& match) {
    return match.alert.isFiring() || match.notified != Status::Ok;
}

void readGroups(WatchedRule& watched, const session::ClusterSession& session, qint64 nowMs) {
    const Rule& rule = watched.alert.rule();
    auto& matches = watched.matches;
    const auto& snapshot = *session.groups();
    QHash<QString, const session::Group*> listed;
    for (const auto& group : snapshot.groups) {
        if (group.id.isEmpty() || !matchesGlob(rule.pattern, group.id, true))
            continue;
        listed.insert(group.id, &group);
        if (!matches.contains(group.id))
            matches.insert(group.id, {Alert(rule.withSubject(group.id))});
    }
    // A loss is worth an alert even if the group has expired with its messages.
    if (rule.kind == Kind::Expired) {
        for (const auto& problem : session.problems()->open()) {
            const QString& id = problem.subject;
            if (problem.kind != problems::Problem::Kind::Expired || listed.contains(id) ||
                !matchesGlob(rule.pattern, id, true))
                continue;
            listed.insert(id, nullptr);
            if (!matches.contains(id))
                matches.insert(id, {Alert(rule.withSubject(id))});
        }
    }
    QList<std::pair<QString, Reading>> readings;
    for (auto match = matches.begin(); match != matches.end();) {
        const auto* group = listed.value(match.key());
        if (!listed.contains(match.key()) && !isUnresolved(*match)) {
            match = matches.erase(match);
            continue;
        }
        const Reading plain = groupReading(match->alert.rule(), group, snapshot.completeness, nowMs);
        match->reading = problemReading(match->alert, plain, session, nowMs);
        readings.append({match.key(), match->reading});
        ++match;
    }
    watched.reading = patternReading(rule, readings, snapshot.completeness);
    watched.reading.awaited = watched.reading.awaited || snapshot.pending;
}

/// A cluster may have thousands of topics, so only the silent ones become matches.
void readTopics(WatchedRule& watched, const session::ClusterSession& session, qint64 nowMs) {
    const Rule& rule = watched.alert.rule();
    auto& matches = watched.matches;
    matches.removeIf([](const auto& match) { return !isUnresolved(match.value()); });
    for (const auto& problem : session.problems()->open()) {
        const bool isMatch =
            problem.kind == problems::Problem::Kind::Silent && matchesGlob(rule.pattern, problem.subject, true);
        if (isMatch && !matches.contains(problem.subject))
            matches.insert(problem.subject, {Alert(rule.withSubject(problem.subject))});
    }
    QList<std::pair<QString, Reading>> readings;
    for (auto match = matches.begin(); match != matches.end(); ++match) {
        const Reading plain = topicReading(match->alert.rule(), session, nowMs);
        match->reading = problemReading(match->alert, plain, session, nowMs);
        readings.append({match.key(), match->reading});
    }
    watched.reading = topicPatternReading(rule, readings, session, nowMs);
}

} // namespace

Status WatchedRule::status() const {
    const auto isIn = [this](Alert::State state) {
        const auto has = [state](const WatchedRule& each) { return each.alert.state() == state; };
        return has(*this) || std::any_of(matches.cbegin(), matches.cend(), has);
    };
    if (isIn(Alert::State::Firing))
        return Status::Firing;
    if (!reading.value)
        return Status::Unknown;
    return isIn(Alert::State::Over) ? Status::Pending : Status::Ok;
}

Event WatchedRule::toEvent(const QString& cluster, Status eventStatus, qint64 nowMs) const {
    auto event = makeEvent(cluster, alert.rule(), eventStatus, reading.value, reading.text, nowMs);
    event.certainty = reading.certainty;
    if (silencedUntilMs > 0)
        event.delivery = Delivery::Silenced;
    return event;
}

void WatchedRule::setRule(const Rule& rule) {
    const Alert before = std::exchange(alert, Alert(rule));
    if (before.isFiring())
        alert.resumeFiring(before.sinceMs());
    for (auto match = matches.begin(); match != matches.end(); ++match)
        match->setRule(rule.withSubject(match.key()));
}

void WatchedRule::readMatches(const session::ClusterSession& session, qint64 nowMs) {
    const bool ofTopics = watchesTopics(alert.rule().kind);
    const bool hasSnapshot = ofTopics ? bool(session.topics()) : bool(session.groups());
    if (session.state() != session::SessionState::Connected || !hasSnapshot) {
        reading = unconnectedReading(session);
        for (auto& match : matches)
            match.reading = reading;
    } else if (ofTopics) {
        readTopics(*this, session, nowMs);
    } else {
        readGroups(*this, session, nowMs);
    }
}

} // namespace models::alerts
