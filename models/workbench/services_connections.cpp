// Connects the sessions of saved connections, and keeps them up to date.

#include "models/workbench/services.h"

#include "models/connections/connection_settings.h"
#include "models/workbench/server_locks.h"
#include "models/workbench/session_lock.h"
#include "models/workbench/text.h"

namespace models::workbench {

void Services::connectSaved(const connections::ConnectionProfile& profile) {
    const QString key = profile.id;
    auto* target = session(key);
    if (const auto usable = connections::checkUsable(profile); !usable) {
        target->refuse(usable.error());
        return;
    }
    if (profile.missingSecrets().isEmpty()) {
        target->connectToCluster();
        return;
    }
    m_fetching.insert(key);
    secrets->fetch(profile.place, key, this, [this, key](const Result<connections::NamedSecrets>& fetched) {
        m_fetching.remove(key);
        const auto* now = connections->find(key);
        auto* waiting = m_sessions.value(key);
        if (now == nullptr || waiting == nullptr)
            return;
        const auto config = connections::resolveConfig(*now, [&fetched] { return fetched; });
        if (fetched)
            connections->giveSecrets(key, *fetched);
        if (!config) {
            waiting->refuse(config.error());
            return;
        }
        waiting->setClientConfig(*config);
        waiting->connectToCluster();
    });
}

void Services::retryLocked() {
    for (auto* waiting : m_sessions.values()) {
        if (waiting->state() != session::SessionState::Failed || waiting->stateError().code != ErrorCode::Locked)
            continue;
        waiting->disconnectFromCluster();
        connectTo(waiting->key());
    }
}

void Services::update(const QString& key, const connections::ConnectionProfile& profile) {
    auto* known = m_sessions.value(key);
    if (known == nullptr)
        return;
    known->setClientConfig(profile.config);
    known->setIdentity(profile.name, known->config().production);
    known->findChild<SessionLock*>()->relock();
}

void Services::reconnect(const QString& key, const connections::ConnectionProfile& profile) {
    if (auto* known = m_sessions.value(key))
        known->disconnectFromCluster();
    update(key, profile);
    connectTo(key);
}

changes::Protect Services::protect(const QString& key) const {
    const auto* own = m_sessions.value(key);
    const auto* lock = own != nullptr ? own->findChild<SessionLock*>() : nullptr;
    if (lock == nullptr)
        return {};
    QHash<QString, std::shared_ptr<const std::atomic<bool>>> readOnly;
    for (const auto* each : m_sessions)
        readOnly.insert(each->key(), each->readOnlyFlag());
    const auto isUnlocked = [readOnly](const QString& id) { return readOnly.contains(id) && !*readOnly.value(id); };
    const Unlocks unlocks{
        .ofCluster = [isUnlocked, key] { return isUnlocked(key); },
        .ofConnection = [isUnlocked](const connections::ConnectionProfile& profile) { return isUnlocked(profile.id); },
        .advice = [](const QString& name) { return Text::tr("To change it, open %1 and unlock it.").arg(name); }};
    return
        [saved = connections->profiles(), cluster = lock->identity(), unlocks](const QList<client::Server>& servers) {
            const auto ownLocks = [&] { return connections::locksOn(saved, cluster); };
            return protectionOf(foreignLocks(saved, servers, cluster.route, ownLocks), unlocks);
        };
}

/// Runs after the connections were read again. Each session's lock follows them by itself.
void Services::followConnections() {
    if (connections->loadError())
        return;
    for (const auto* known : m_sessions.values()) {
        if (known->config().local)
            continue;
        const auto* found = connections->find(known->key());
        if (found == nullptr) {
            emit connectionRemoved(known->key());
            continue;
        }
        const auto profile = *found;
        const auto& config = known->config().client;
        if (profile.name == known->name() && profile.config.bootstrapServers == config.bootstrapServers &&
            profile.config.properties == config.properties)
            continue;
        if (known->state() == session::SessionState::Idle)
            update(profile.id, profile);
        else
            reconnect(profile.id, profile);
    }
}

} // namespace models::workbench
