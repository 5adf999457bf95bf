#include "app/watch/reporter.h"

#include "app/common/exit_code.h"
#include "app/common/json_output.h"
#include "app/common/terminal.h"
#include "app/watch/metrics_server.h"
#include "embedded-broker/platform/descriptor.h"
#include "models/alerts/state_report.h"
#include "models/session/cluster_session.h"
#include "models/watch/watcher.h"

#include <QCoreApplication>
#include <QDateTime>
#include <QEventLoop>
#include <cerrno>
#include <cstring>

namespace app::watch {

using namespace models;
using namespace models::alerts;
using namespace Qt::StringLiterals;

namespace {

void exitUnless(bool isPrinted) {
    if (!isPrinted)
        QCoreApplication::exit(kFailure);
}

void reportFailedPost(const QString& id, Delivery delivery, const QString& error) {
    if (delivery != Delivery::Sent)
        common::printToStderr(u"webhook: %1; %2 event %3"_s.arg(
            error, delivery == Delivery::Retrying ? u"will retry"_s : u"gave up on"_s, id));
}

Event withGivenName(Event event, const Settings& settings) {
    if (!settings.name.isEmpty())
        event.cluster = settings.name;
    return event;
}

} // namespace

bool printJson(const QJsonObject& json) {
    if (const std::string line = common::jsonText(json, true).toStdString();
        platform::writeAll(platform::kStandardOutput, line))
        return true;
    common::printToStderr(u"cannot write to standard output (%1)"_s.arg(QString::fromLocal8Bit(std::strerror(errno))));
    return false;
}

bool printEvent(Event event, const Settings& settings) {
    return printJson(toJson(withGivenName(std::move(event), settings)));
}

bool printState(const Monitor& monitor, const Settings& settings) {
    QJsonObject state = stateReport(monitor, QDateTime::currentMSecsSinceEpoch());
    if (!settings.name.isEmpty())
        state.insert(u"cluster"_s, settings.name);
    return printJson(state);
}

void drain(const QList<const WebhookSender*>& senders) {
    constexpr std::chrono::seconds kDrainTimeout{5};
    const auto waiting = [&senders] {
        qsizetype count = 0;
        for (const auto* sender : senders)
            count += sender->queuedCount();
        return count;
    };
    QEventLoop loop;
    for (const auto* sender : senders)
        QObject::connect(sender, &WebhookSender::attempted, &loop, [&] {
            if (waiting() == 0)
                loop.quit();
        });
    QTimer::singleShot(kDrainTimeout, &loop, &QEventLoop::quit);
    if (waiting() > 0)
        loop.exec();
    if (waiting() > 0)
        common::printToStderr(u"webhook: events left undelivered: %1"_s.arg(waiting()));
}

Reporter::Reporter(Monitor& monitor, const Settings& settings, MetricsServer* metrics)
    : m_monitor(monitor)
    , m_settings(settings) {
    m_sender.setWebhook(settings.webhook);
    connect(&m_sender, &WebhookSender::attempted, this, &reportFailedPost);
    connect(&monitor.webhookSender(), &WebhookSender::attempted, this,
            [&monitor](const QString& id, Delivery delivery, const QString& error) {
                const bool isAlert = std::ranges::count(monitor.history().events(), id, &Event::id) > 0;
                if (isAlert && delivery == Delivery::Failed)
                    reportFailedPost(id, delivery, error);
            });
    connect(&monitor, &Monitor::reported, this, &Reporter::report);
    connect(&monitor, &Monitor::evaluated, this, &Reporter::printFirstStatuses);
    connect(&monitor, &Monitor::evaluated, this, &Reporter::postWhatFires);
    connect(&monitor, &Monitor::evaluated, this, &Reporter::sendHeartbeatIfDue);
    if (settings.stateIntervalMs > 0) {
        auto* timer = new QTimer(this);
        connect(timer, &QTimer::timeout, this, [this] {
            // The alerts and the figures must describe the same moment.
            models::watch::Watcher::of(&m_monitor.clusterSession())->judge();
            exitUnless(printState(m_monitor, m_settings));
        });
        timer->start(std::chrono::milliseconds(settings.stateIntervalMs));
    }
    if (metrics != nullptr)
        feed(*metrics);
}

void Reporter::shareWebhook() {
    if (!m_settings.webhook)
        return;
    m_postingLease.emplace(m_monitor.clusterSession().key() + u' ' + m_settings.webhook->url);
    m_postingLease->setPriority(workbench::WatchLock::Priority::Normal);
}

void Reporter::report(const Event& event) {
    m_printedRules.insert(event.rule.id());
    exitUnless(printEvent(event, m_settings));
    post(event);
}

void Reporter::printFirstStatuses() {
    for (const WatchedRule& watched : m_monitor.rules()) {
        const bool isAwaited = watched.isAwaited() && !m_firstAnswers.hasExpired();
        if (isAwaited || watched.isResting() || m_printedRules.contains(watched.rule.id()))
            continue;
        m_printedRules.insert(watched.rule.id());
        exitUnless(printEvent(m_monitor.statusEvents(watched, QDateTime::currentMSecsSinceEpoch()).last(), m_settings));
    }
}

bool Reporter::isPoster() {
    const auto& saved = m_monitor.webhookSender().webhook();
    if (!m_settings.webhook || (saved && saved->url == m_settings.webhook->url))
        return false;
    if (!m_postingLease || m_postingLease->renew())
        return true;
    m_postingLease->release();
    m_postedProblems.clear();
    return false;
}

/// Nothing is stored about this webhook, so it may have missed what was announced before this process began to post.
void Reporter::postWhatFires() {
    if (!isPoster())
        return;
    const auto isNew = [this](const QString& alertKey) { return !m_postedProblems.contains(alertKey); };
    for (const Event& event : m_monitor.firingEvents(isNew, QDateTime::currentMSecsSinceEpoch()))
        post(event);
}

void Reporter::post(Event event) {
    if (!isPoster())
        return;
    if (event.status == Status::Resolved) {
        m_postedProblems.remove(event.alertKey());
    } else if (event.status == Status::Firing && event.problem) {
        if (std::exchange(m_postedProblems[event.alertKey()], event.problem->id) == event.problem->id)
            return;
    }
    m_sender.send(withGivenName(std::move(event), m_settings));
}

void Reporter::sendHeartbeatIfDue() {
    const qint64 everyMs = m_settings.webhook ? m_settings.webhook->heartbeatMs : 0;
    if (everyMs <= 0 || !m_nextHeartbeat.hasExpired() || m_sender.queuedCount() > 0)
        return;
    if (const auto heartbeat = m_monitor.heartbeat(QDateTime::currentMSecsSinceEpoch())) {
        m_nextHeartbeat.setRemainingTime(everyMs);
        post(*heartbeat);
    }
}

void Reporter::feed(MetricsServer& server) {
    const auto publish = [this, &server] { server.publish(observationOf(m_monitor)); };
    auto* timer = new QTimer(this);
    connect(timer, &QTimer::timeout, this, publish);
    connect(&m_monitor, &Monitor::changed, this, publish);
    // These also let go of the snapshots that the session has replaced.
    const auto* cluster = &m_monitor.clusterSession();
    connect(cluster, &session::ClusterSession::stateChanged, this, publish);
    connect(cluster, &session::ClusterSession::topicsChanged, this, publish);
    connect(cluster, &session::ClusterSession::groupsChanged, this, publish);
    timer->start(std::chrono::seconds(1));
    publish();
}

} // namespace app::watch
