#include "models/alerts/monitor.h"

#include "models/alerts/problem_reading.h"
#include "models/alerts/text.h"
#include "models/diagnosis/diagnoser.h"
#include "models/session/cluster_session.h"

#include <QDateTime>

namespace models::alerts {

namespace {

/// One broker that stays down, or one task that stays failed, must not hide the next one.
bool notePeak(WatchedRule& watched) {
    const Kind kind = watched.alert.rule().kind;
    if (!watched.alert.isFiring() || (kind != Kind::BrokersDown && kind != Kind::FailedTasks)) {
        watched.peak.reset();
        return false;
    }
    const bool rose = watched.peak && watched.reading.value > watched.peak;
    watched.peak = std::max(watched.peak, watched.reading.value);
    return rose;
}

} // namespace

Monitor::Monitor(session::ClusterSession* session, std::shared_ptr<store::Database> database, QObject* parent)
    : QObject(parent)
    , m_session(session)
    , m_nowMs(&QDateTime::currentMSecsSinceEpoch)
    , m_store(std::move(database), session->key()) {
    m_tick.setInterval(1000);
    connect(&m_tick, &QTimer::timeout, this, &Monitor::evaluate);
    connect(session, &session::ClusterSession::groupsChanged, this, &Monitor::evaluate);
    connect(session, &session::ClusterSession::stateChanged, this, &Monitor::evaluate);
    connect(&m_sender, &WebhookSender::attempted, &m_history, &History::setDelivery);
    connect(&m_store, &AlertStore::failed, this, &Monitor::failed);
    connect(&m_store, &AlertStore::loaded, this, &Monitor::restore);
    connect(&m_store, &AlertStore::reloaded, this, &Monitor::followStore);
    m_store.load();
}

void Monitor::restore(const StoredAlerts& stored) {
    for (const auto& watched : stored.rules)
        if (const QString id = watched.alert.rule().id(); !m_rules.contains(id)) // one set meanwhile is newer
            m_rules.insert(id, watched);
    if (stored.webhook && !m_sender.webhook()) // events wait until its URL has been fetched
        m_sender.setWebhook(Webhook{stored.webhook->format, {}});
    m_loaded = true;
    evaluate();
    emit changed();
}

void Monitor::followStore(const StoredAlerts& stored) {
    QMap<QString, WatchedRule> rules;
    bool differs = stored.rules.size() != m_rules.size();
    for (const auto& saved : stored.rules) {
        const auto& rule = saved.alert.rule();
        differs = differs || !m_rules.contains(rule.id());
        auto& watched = *rules.insert(rule.id(), m_rules.value(rule.id(), saved));
        const qint64 silencedUntilMs = saved.silencedUntilMs > m_nowMs() ? saved.silencedUntilMs : 0;
        differs = differs || watched.alert.rule() != rule || watched.silencedUntilMs != silencedUntilMs;
        if (watched.alert.rule() != rule)
            watched.setRule(rule);
        watched.silencedUntilMs = silencedUntilMs;
    }
    if (!differs)
        return;
    m_rules = rules;
    evaluate();
    emit changed();
}

int Monitor::count(Status status) const {
    return static_cast<int>(std::ranges::count(m_rules, status, &WatchedRule::status));
}

void Monitor::set(const Rule& rule) {
    auto& watched = m_rules[rule.id()];
    watched.setRule(rule);
    m_store.saveRule(watched);
    evaluate();
    emit changed();
}

void Monitor::removeRule(const QString& id) {
    if (!m_rules.contains(id))
        return;
    m_store.removeRule(m_rules.take(id).alert.rule());
    evaluate();
    emit changed();
}

void Monitor::silence(const QString& id, qint64 untilMs) {
    const auto watched = m_rules.find(id);
    if (watched == m_rules.end())
        return;
    watched->silencedUntilMs = untilMs;
    m_store.saveRule(*watched);
    evaluate();
    emit changed();
}

void Monitor::clear() {
    for (const auto& id : m_rules.keys())
        removeRule(id);
    m_history.clear();
}

std::optional<Status> Monitor::advance(WatchedRule& watched, qint64 nowMs) const {
    const auto value = watched.reading.value;
    if (watched.silencedUntilMs <= nowMs)
        watched.silencedUntilMs = 0;
    if (value || m_session->state() != session::SessionState::Connected)
        watched.unknownSinceMs = 0;
    else if (watched.unknownSinceMs == 0)
        watched.unknownSinceMs = nowMs;

    // A pattern reports only that it cannot be checked, and its groups report only that they fire and resolve.
    const auto& rule = watched.alert.rule();
    const bool isMatch = !rule.pattern.isEmpty() && !rule.isPattern();
    auto effect = Alert::Effect::None;
    if (!followsProblems(rule.kind) && !rule.isPattern()) {
        effect = watched.alert.step(nowMs, value);
    } else if (!rule.isPattern()) {
        const qint64 lastedMs = watched.reading.lastedMs;
        effect = watched.alert.follow(nowMs, value, lastedMs >= 0 && isAnnouncedAsOtherKind(rule) ? -1 : lastedMs);
    }
    if (notePeak(watched) || effect == Alert::Effect::Fired)
        return Status::Firing;
    if (effect == Alert::Effect::Recovered)
        return Status::Resolved;

    // What people were last told may be out of date after a silence, or after a time without values.
    const auto status = watched.status();
    if (watched.silencedUntilMs > 0 || status == watched.notified)
        return std::nullopt;
    if (status == Status::Ok)
        return Status::Resolved;
    if (watched.alert.isFiring() && !watched.reading.awaited && (!value || !rule.isClearedBy(*value)))
        return Status::Firing;
    if (status == Status::Unknown && !isMatch && watched.unknownSinceMs > 0 &&
        nowMs - watched.unknownSinceMs >= kUnknownMsMax)
        return Status::Unknown;
    return std::nullopt;
}

bool Monitor::isAnnouncedAsOtherKind(const Rule& rule) const {
    if (rule.kind != Kind::Stalled && rule.kind != Kind::Stopped)
        return false;
    const Kind otherKind = rule.kind == Kind::Stalled ? Kind::Stopped : Kind::Stalled;
    const auto hasAnnounced = [&](const WatchedRule& each) {
        return each.alert.rule().kind == otherKind && each.alert.rule().group == rule.group && each.alert.isFiring() &&
               each.notified == Status::Firing;
    };
    return std::any_of(m_rules.cbegin(), m_rules.cend(), [&](const WatchedRule& each) {
        const auto match = each.matches.constFind(rule.group);
        return hasAnnounced(match == each.matches.cend() ? each : *match);
    });
}

Event Monitor::record(WatchedRule& watched, Status status, qint64 nowMs) {
    auto event = withFindings(watched.toEvent(m_session->name(), status, nowMs), *m_session);
    if (watched.silencedUntilMs > 0 || (status == Status::Resolved && watched.notified == Status::Ok)) {
        event.delivery = Delivery::Silenced;
    } else {
        event.delivery = m_sender.webhook() ? Delivery::Queued : Delivery::NoWebhook;
        watched.notified = watched.status();
    }
    m_store.saveRule(watched);
    return event;
}

void Monitor::sendHeartbeatIfDue(qint64 nowMs) {
    const auto& webhook = m_sender.webhook();
    if (!webhook || webhook->heartbeatMs <= 0 || std::abs(nowMs - m_heartbeatMs) < webhook->heartbeatMs)
        return;
    // A heartbeat promises that alerts are being checked and delivered.
    const bool isWatching =
        m_session->state() != session::SessionState::Idle && m_session->stateError().code != ErrorCode::Locked;
    if (!isWatching || webhook->url.isEmpty() || m_sender.queuedCount() > 0)
        return;
    m_heartbeatMs = nowMs;
    const QString text = Text::tr("Rules: %1 firing, %2 pending, %3 unknown, %4 OK")
                             .arg(count(Status::Firing))
                             .arg(count(Status::Pending))
                             .arg(count(Status::Unknown))
                             .arg(count(Status::Ok));
    m_sender.send(makeEvent(m_session->name(), {}, Status::Heartbeat, std::nullopt, text, nowMs));
}

void Monitor::evaluate() {
    m_checks.poll(*m_session, m_rules.contains(nameOf(Kind::Disk)), m_rules.contains(nameOf(Kind::Certificate)));
    m_connectChecks.poll(*m_session, m_rules.contains(nameOf(Kind::FailedTasks)));
    m_backupChecks.poll(m_session->key(), m_rules.contains(nameOf(Kind::Backup)));
    if (m_rules.isEmpty()) {
        m_tick.stop();
        return;
    }
    m_tick.start();
    diagnosis::Diagnoser::of(m_session); // Its judge records the problems.
    const qint64 nowMs = m_nowMs();
    QList<Event> events; // emitted after the loop, because receivers may change the rules
    bool anyChanged = false;
    for (auto& watched : m_rules) {
        const std::pair before(watched.status(), watched.silencedUntilMs);
        if (watched.alert.rule().isPattern())
            watched.readMatches(*m_session, nowMs);
        else if (watched.alert.rule().kind == Kind::FailedTasks)
            watched.reading = m_connectChecks.reading(watched.alert.rule());
        else if (watched.alert.rule().kind == Kind::Backup)
            watched.reading = m_backupChecks.reading(nowMs);
        else
            watched.reading = problemReading(
                watched.alert, readingOf(watched.alert.rule(), *m_session, m_checks, nowMs), *m_session, nowMs);
        for (auto& match : watched.matches) {
            match.silencedUntilMs = watched.silencedUntilMs;
            if (const auto status = advance(match, nowMs))
                events.append(record(match, *status, nowMs));
        }
        if (const auto status = advance(watched, nowMs))
            events.append(record(watched, *status, nowMs));
        anyChanged = anyChanged || before != std::pair(watched.status(), watched.silencedUntilMs);
    }
    for (const auto& event : std::as_const(events)) {
        m_history.add(event);
        if (event.delivery == Delivery::Queued)
            m_sender.send(event);
        emit reported(event);
    }
    sendHeartbeatIfDue(nowMs);
    if (anyChanged)
        emit changed();
    emit evaluated();
}

} // namespace models::alerts
