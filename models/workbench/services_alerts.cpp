// The alerts of the window's sessions.

#include "models/workbench/services.h"

namespace models::workbench {

alerts::Monitor* Services::alerts(const QString& key) {
    return session(key) ? m_alerts.value(key) : nullptr;
}

alerts::SavedWebhook* Services::webhook(const QString& key) {
    const auto* monitor = alerts(key);
    return monitor ? monitor->findChild<alerts::SavedWebhook*>() : nullptr;
}

QString Services::alertObstacle(const QString& key) {
    const auto* of = session(key);
    if (of == nullptr)
        return {};
    if (of->state() == session::SessionState::Failed && of->handle() == nullptr)
        return tr("Alerts of %1 are not being checked: %2").arg(of->name(), of->stateError().why);
    if (m_purpose.isWindow && webhook(key)->waitsForVault() && !alerts(key)->isInCharge())
        return tr("samsa watch posts the alerts of %1. To mute a problem here, unlock the vault first.")
            .arg(of->name());
    const QString problem = webhook(key)->problem();
    return problem.isEmpty() ? problem : tr("Alerts of %1 are not reaching the webhook. %2").arg(of->name(), problem);
}

void Services::startAlerts(session::ClusterSession* session) {
    const QString key = session->key();
    auto* monitor = new alerts::Monitor(session, database, session);
    const auto* saved = new alerts::SavedWebhook(*monitor, *secrets);
    m_alerts.insert(key, monitor);
    connect(monitor, &alerts::Monitor::changed, this, &Services::clustersChanged);
    connect(monitor, &alerts::Monitor::reported, this,
            [this, key](const alerts::Event& event) { emit alertReported(key, event); });
    connect(monitor, &alerts::Monitor::failed, this, [this, session](const Error& error) {
        emit alertStoreFailed(tr("Could not read or save the alerts of %1: %2").arg(session->name(), error.why));
    });
    const auto tellObstacle = [this, key, monitor, saved, last = std::make_shared<QString>()] {
        const bool matters = m_alerts.contains(key) && (!monitor->rules().isEmpty() || saved->entry());
        const QString obstacle = matters ? alertObstacle(key) : QString();
        const QString before = std::exchange(*last, obstacle);
        if (before != obstacle && !before.isEmpty())
            emit alertsUnblocked(key, before);
        if (before != obstacle && !obstacle.isEmpty())
            emit alertsBlocked(key, obstacle);
    };
    connect(saved, &alerts::SavedWebhook::changed, this, tellObstacle);
    connect(monitor, &alerts::Monitor::changed, this, tellObstacle);
    connect(session, &session::ClusterSession::stateChanged, monitor, tellObstacle);
    // A cluster with rules is watched from the start, even if none of its pages is opened.
    connect(monitor, &alerts::Monitor::changed, this, [this, key, monitor, hadRules = std::make_shared<bool>()] {
        if (!std::exchange(*hadRules, !monitor->rules().isEmpty()) && *hadRules)
            connectTo(key);
    });
    if (audit) // Every command that changes alerts writes an audit entry.
        connect(audit.get(), &audit::AuditLog::changed, &monitor->alertStore(), &alerts::AlertStore::reload);
}

} // namespace models::workbench
