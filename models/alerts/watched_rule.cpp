#include "models/alerts/watched_rule.h"

#include "models/alerts/group_reading.h"
#include "models/base/names.h"
#include "models/session/cluster_session.h"

namespace models::alerts {

namespace {

Rule ruleForGroup(Rule patternRule, const QString& group) {
    patternRule.group = group;
    return patternRule;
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
        match->setRule(ruleForGroup(rule, match.key()));
}

void WatchedRule::readMatches(const session::ClusterSession& session, qint64 nowMs) {
    const Rule& rule = alert.rule();
    if (session.state() != session::SessionState::Connected || !session.groups()) {
        reading = unconnectedReading(session);
        for (auto& match : matches)
            match.reading = reading;
        return;
    }
    const auto& snapshot = *session.groups();
    QHash<QString, const session::Group*> listed;
    for (const auto& group : snapshot.groups) {
        if (group.id.isEmpty() || !matchesGlob(rule.pattern, group.id, true))
            continue;
        listed.insert(group.id, &group);
        if (!matches.contains(group.id))
            matches.insert(group.id, {Alert(ruleForGroup(rule, group.id))});
    }
    QList<std::pair<QString, Reading>> readings;
    for (auto match = matches.begin(); match != matches.end();) {
        const auto* group = listed.value(match.key());
        if (group == nullptr && !match->alert.isFiring() && match->notified == Status::Ok) {
            match = matches.erase(match);
            continue;
        }
        match->reading = groupReading(match->alert.rule(), group, snapshot.completeness, nowMs);
        readings.append({match.key(), match->reading});
        ++match;
    }
    reading = patternReading(rule, readings, snapshot.completeness);
    reading.awaited = reading.awaited || snapshot.pending;
}

} // namespace models::alerts
