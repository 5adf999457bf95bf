// The watchers of the sessions.

#include "models/workbench/services.h"

#include "models/watch/watcher.h"
#include "models/workbench/charge.h"

namespace models::workbench {

watch::Watcher* Services::watcher(const QString& key) {
    const auto* watched = session(key);
    return watched != nullptr ? watch::Watcher::of(watched) : nullptr;
}

void Services::startWatcher(session::ClusterSession* session) {
    const QString key = session->key();
    watch::Sources sources{.alerts = m_alerts.value(key), .database = database};
    sources.masks = [this, key]() -> std::optional<masking::Masks> {
        const auto* rules = masks(key);
        return rules != nullptr && rules->isLoaded() ? std::optional(rules->current()) : std::nullopt;
    };
    if (session->config().local)
        sources.local = [this, name = localName(key)] { return local.cluster(name); };
    auto* made = new watch::Watcher(session, sources);
    connect(made, &watch::Watcher::changed, this, &Services::clustersChanged);
    if (session->config().local)
        connect(&local, &localcluster::LocalClusterService::clustersChanged, made, &watch::Watcher::judge);
    if (audit) // Every change to a cluster, by this window or by a command, is followed by an entry in the audit log.
        connect(audit.get(), &audit::AuditLog::changed, made, &watch::Watcher::checkSoon);
    new Charge(*m_alerts.value(key), *webhook(key), database, m_purpose.isWindow);
}

} // namespace models::workbench
