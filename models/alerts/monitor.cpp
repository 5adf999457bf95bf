#include "models/alerts/monitor.h"

#include "models/alerts/matching.h"
#include "models/alerts/text.h"
#include "models/diagnosis/diagnose.h"
#include "models/diagnosis/diagnoser.h"
#include "models/problems/problem_json.h"
#include "models/problems/problem_log.h"
#include "models/session/cluster_session.h"

#include <ranges>

namespace models::alerts {

namespace {

/// A longer time between two rounds was not watched.
constexpr qint64 kBreakMinMs = 90'000;

/// The figure of the record. Where there is none, 1 says that the problem is there, and 0 that it is not.
Figure figureOf(const News& news) {
    const bool isOver = news.status == Status::Resolved || news.status == Status::Ok;
    const bool isOpen = news.problem && news.problem->isOpen();
    if (isOpen && news.rule.spec().hasLimit())
        return news.rule.subscription().figureOf(*news.problem);
    if (isOpen && !isOver)
        return {1, {}};
    const bool isCount = news.rule.spec().limit.role != problems::LimitSpec::Role::Defines;
    return isOver && isCount ? Figure{0, {}} : Figure();
}

QList<Status> statusesOf(const QMap<QString, WatchedRule>& rules) {
    QList<Status> statuses;
    for (const WatchedRule& watched : rules) {
        if (!watched.isResting())
            statuses.append(watched.status());
    }
    return statuses;
}

/// Both histories have their newest event first. The result has the events that only `now` has, the oldest first.
QList<Event> eventsAfter(const QList<Event>& before, const QList<Event>& now) {
    QList<Event> added;
    for (const Event& event : now) {
        if (std::ranges::count(before, event.id, &Event::id) > 0)
            break;
        added.prepend(event);
    }
    return added;
}

} // namespace

Monitor::Monitor(session::ClusterSession* session, std::shared_ptr<store::Database> database, QObject* parent)
    : QObject(parent)
    , m_session(session)
    , m_store(std::move(database), session->key()) {
    connect(&m_sender, &WebhookSender::attempted, &m_history, &History::setDelivery);
    connect(&m_store, &AlertStore::failed, this, &Monitor::failed);
    connect(&m_store, &AlertStore::loaded, this, [this](const StoredAlerts& stored) {
        if (stored.webhook && !m_sender.webhook()) // Events wait until its URL has been fetched.
            m_sender.setWebhook(Webhook{stored.webhook->format, {}});
        take(stored);
    });
    connect(&m_store, &AlertStore::reloaded, this, &Monitor::take);
    m_store.load();
}

void Monitor::take(const StoredAlerts& stored) {
    QList<Event> ofOthers;
    if (m_store.hasDatabase()) {
        m_saved = stored.rulesFor(m_session->config().client);
        if (m_charge == Charge::Elsewhere || m_charge == Charge::Reading) {
            m_announcements.restore(stored.announcements);
            ofOthers = m_isLoaded ? eventsAfter(m_history.events(), stored.events) : QList<Event>();
            m_history.restore(stored.events);
        }
    }
    if (m_charge == Charge::Reading)
        m_charge = Charge::Resuming;
    const bool wasLoaded = std::exchange(m_isLoaded, true);
    if (!applyRules() && !wasLoaded)
        emit changed();
    for (Event& event : ofOthers) {
        event.cluster = m_session->name();
        emit reported(event);
    }
}

bool Monitor::applyRules() {
    QMap<QString, WatchedRule> rules;
    QList<problems::Subscription> subscriptions;
    bool differs = false;
    for (const Rule& saved : std::as_const(m_saved)) {
        const Rule rule = m_adjust ? m_adjust(saved) : saved;
        WatchedRule& watched = *rules.insert(rule.id(), m_rules.value(rule.id()));
        differs = differs || !m_rules.contains(rule.id()) || watched.rule != rule;
        watched.rule = rule;
    }
    if (!differs && rules.size() == m_rules.size())
        return false;
    m_rules = rules;
    for (const WatchedRule& watched : std::as_const(rules))
        subscriptions.append(watched.rule.subscription());
    m_session->problems()->setSubscriptions(subscriptions);
    emit changed();
    return true;
}

int Monitor::count(Status status) const {
    return static_cast<int>(statusesOf(m_rules).count(status));
}

void Monitor::set(const Rule& rule) {
    m_saved.removeIf([&rule](const Rule& each) { return each.id() == rule.id(); });
    m_saved.append(rule);
    m_store.write([rule](auto& connection, const QString& key) { return writeRule(connection, key, rule); });
    applyRules();
}

void Monitor::removeRule(const QString& id) {
    const auto found = std::ranges::find(m_saved, id, &Rule::id);
    if (found == m_saved.end())
        return;
    m_store.write([rule = *found](auto& connection, const QString& key) { return deleteRule(connection, key, rule); });
    m_saved.erase(found);
    applyRules();
}

void Monitor::setAdjustment(std::function<Rule(const Rule&)> adjust) {
    m_adjust = std::move(adjust);
    applyRules();
}

void Monitor::clear() {
    m_saved.clear();
    m_announcements.restore({});
    m_history.restore({});
    m_store.write(deleteAlerts);
    applyRules();
}

void Monitor::setInCharge(bool isInCharge) {
    if (isInCharge == this->isInCharge())
        return;
    m_charge = isInCharge ? Charge::Reading : Charge::Elsewhere;
    if (!isInCharge)
        m_sender.dropWaiting();
    else if (m_store.hasDatabase())
        m_store.reload();
    else
        m_charge = Charge::Announcing;
    emit changed();
}

void Monitor::resumeDelivery(qint64 nowMs) {
    const QList<Event> events = m_history.events();
    for (Event event : events | std::views::reverse) {
        if (event.delivery != Delivery::Queued && event.delivery != Delivery::Retrying)
            continue;
        event.cluster = m_session->name();
        if (m_sender.webhook() && nowMs - event.timeMs < WebhookSender::kUndeliveredMaxMs)
            m_sender.send(event);
        else
            emit m_sender.attempted(event.id, Delivery::Failed, Text::tr("Samsa closed before it was sent"));
    }
}

QList<News> Monitor::followRecords(qint64 nowMs) {
    const problems::ProblemLog& log = *m_session->problems();
    const bool announces = m_charge == Charge::Announcing && !log.isReading();
    QList<News> news;
    if (announces) {
        for (const WatchedRule& watched : std::as_const(m_rules))
            news += m_announcements.end(watched.rule, log, nowMs);
        news += m_announcements.endRemoved(m_saved, log);
    }
    const bool isConnected = m_session->state() == session::SessionState::Connected;
    for (WatchedRule& watched : m_rules) {
        watched.alerts = alertsOf(watched.rule, {*m_session, m_announcements, nowMs, m_firstRoundMs, m_resumedMs});
        watched.unchecked = log.whyUnchecked(watched.rule.subscription());
        if (!announces)
            continue;
        if (const auto unknown = m_announcements.noteUnknown(watched, isConnected, nowMs))
            news.append(*unknown);
        news += m_announcements.begin(watched, nowMs);
    }
    return news;
}

Event Monitor::eventOf(const News& news, qint64 nowMs) const {
    const QString text = news.text.isEmpty() && news.problem ? sentenceOf(*news.problem) : news.text;
    Event event = makeEvent(m_session->name(), news.rule, news.status, text, nowMs);
    event.value = figureOf(news);
    if (!news.problem)
        return event;
    event.subject = news.problem->subject;
    event.problem = news.problem;
    event.problemJson = problems::problemJson(*news.problem, *m_session->timeline());
    if (news.rule.spec().subject == problems::Subject::Group && news.status != Status::Resolved)
        event.diagnosis = summaryJson(*diagnosis::Diagnoser::of(m_session)->summary(event.subject));
    return event;
}

QList<Event> Monitor::statusEvents(const WatchedRule& watched, qint64 nowMs) const {
    QList<Event> events;
    News whole{watched.rule, watched.status(), std::nullopt, watched.text()};
    if (watched.rule.hasWildcard()) {
        for (const Alert& alert : watched.alerts)
            events.append(eventOf({watched.rule, alert.status, alert.problem, alert.text()}, nowMs));
    } else if (whole.status != Status::Unknown && !watched.alerts.isEmpty()) {
        whole.problem = watched.alerts.first().problem;
    }
    events.append(eventOf(whole, nowMs));
    return events;
}

QList<Event> Monitor::firingEvents(const std::function<bool(const QString&)>& isWanted, qint64 nowMs) const {
    QList<Event> events;
    for (const WatchedRule& watched : m_rules) {
        for (const problems::Problem& problem : m_announcements.firing(watched.rule, *m_session->problems())) {
            const QString key = Event{.rule = watched.rule, .subject = problem.subject}.alertKey();
            if (problem.seenMs >= m_firstRoundMs && !problem.isMuted(nowMs) && isWanted(key))
                events.append(eventOf({watched.rule, Status::Firing, problem}, nowMs));
        }
    }
    return events;
}

std::optional<Event> Monitor::heartbeat(qint64 nowMs) const {
    if (m_rules.isEmpty() || m_session->state() == session::SessionState::Idle ||
        m_session->stateError().code == ErrorCode::Locked)
        return std::nullopt;
    const QString text = Text::tr("Rules: %1 firing, %2 pending, %3 unknown, %4 OK")
                             .arg(count(Status::Firing))
                             .arg(count(Status::Pending))
                             .arg(count(Status::Unknown))
                             .arg(count(Status::Ok));
    return makeEvent(m_session->name(), {}, Status::Heartbeat, text, nowMs);
}

void Monitor::sendHeartbeatIfDue(qint64 nowMs) {
    const auto& webhook = m_sender.webhook();
    if (!webhook || webhook->heartbeatMs <= 0 || std::abs(nowMs - m_heartbeatMs) < webhook->heartbeatMs)
        return;
    // A heartbeat promises that alerts are being checked and delivered.
    if (m_charge != Charge::Announcing || webhook->url.isEmpty() || m_sender.queuedCount() > 0)
        return;
    if (const auto event = heartbeat(nowMs)) {
        m_heartbeatMs = nowMs;
        m_sender.send(*event);
    }
}

void Monitor::evaluate(qint64 nowMs) {
    m_firstRoundMs = m_firstRoundMs == 0 ? nowMs : std::min(m_firstRoundMs, nowMs);
    const bool isAfterBreak = nowMs - std::exchange(m_lastRoundMs, nowMs) > kBreakMinMs;
    m_resumedMs = isAfterBreak ? nowMs : std::min(m_resumedMs, nowMs);
    if (!m_isLoaded)
        return;
    emit evaluating();
    if (m_charge == Charge::Resuming) {
        m_charge = Charge::Announcing;
        resumeDelivery(nowMs);
    }
    const QList<Status> statuses = statusesOf(m_rules);
    const QList<Announcement> announced = m_announcements.all();
    QList<Event> events;
    for (const News& news : followRecords(nowMs)) {
        events.append(eventOf(news, nowMs));
        events.last().delivery = m_sender.webhook() ? Delivery::Queued : Delivery::NoWebhook;
    }
    if (!events.isEmpty() || announced != m_announcements.all())
        m_history.add(events, m_announcements.all());
    for (const Event& event : std::as_const(events)) {
        if (event.delivery == Delivery::Queued)
            m_sender.send(event);
        emit reported(event);
    }
    sendHeartbeatIfDue(nowMs);
    if (statuses != statusesOf(m_rules))
        emit changed();
    emit evaluated();
}

} // namespace models::alerts
