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
    // Reports the start and the end of one kind of problem. An empty text means that there is none.
    const auto reporter = [this, key] {
        return [this, key, last = std::make_shared<QString>()](const QString& problem) {
            const QString before = std::exchange(*last, problem);
            if (before != problem && !before.isEmpty())
                emit alertsUnblocked(key, before);
            if (before != problem && !problem.isEmpty())
                emit alertsBlocked(key, problem);
        };
    };
    connect(saved, &alerts::SavedWebhook::changed, this, [session, saved, report = reporter()] {
        report(saved->problem().isEmpty()
                   ? QString()
                   : tr("Alerts of %1 are not reaching the webhook. %2").arg(session->name(), saved->problem()));
    });
    connect(session, &session::ClusterSession::stateChanged, monitor, [session, monitor, report = reporter()] {
        const auto& error = session->stateError();
        report(error.code == ErrorCode::Locked && !monitor->rules().isEmpty()
                   ? tr("Alerts of %1 are not being checked: %2").arg(session->name(), error.why)
                   : QString());
    });
    // A cluster with rules is watched from the start, even if none of its pages is opened.
    connect(monitor, &alerts::Monitor::changed, this, [this, key, monitor, hadRules = std::make_shared<bool>()] {
        if (!std::exchange(*hadRules, !monitor->rules().isEmpty()) && *hadRules)
            connectTo(key);
    });
    if (audit) // Every command that changes alerts writes an audit entry.
        connect(audit.get(), &audit::AuditLog::changed, &monitor->alertStore(), &alerts::AlertStore::reload);
}

} // namespace models::workbench
