#include "models/workbench/session_lock.h"

#include "models/base/task.h"
#include "models/client/route_settings.h"
#include "models/connections/connection_store.h"
#include "models/localcluster/local_cluster_service.h"
#include "models/session/cluster_session.h"

namespace models::workbench {
namespace {

connections::Access strongestAccess(const QList<connections::ConnectionProfile>& profiles,
                                    const connections::ClusterIdentity& cluster) {
    const auto locks = connections::locksOn(profiles, cluster);
    return locks.isEmpty() ? connections::Access::Writable : locks.first().access();
}

} // namespace

SessionLock::SessionLock(session::ClusterSession* session, connections::ConnectionStore* store,
                         const localcluster::LocalClusterService* local)
    : QObject(session)
    , m_session(session)
    , m_store(store)
    , m_local(local)
    , m_access(store->find(session->key()) != nullptr ? store->find(session->key())->access()
                                                      : connections::Access::Writable) {
    connect(store, &connections::ConnectionStore::changed, this, &SessionLock::check);
    connect(session, &session::ClusterSession::stateChanged, this, &SessionLock::check);
    connect(session, &session::ClusterSession::brokersChanged, this, [this] {
        if (const auto& brokers = m_session->brokers(); brokers && !brokers->clusterId.isEmpty())
            m_store->noteCluster(m_session->key(), brokers->clusterId);
        check();
    });
    check();
}

std::optional<Error> SessionLock::doubt() const {
    if (const auto& error = m_store->loadError())
        return Error{
            ErrorCode::Storage, m_session->name(),
            tr("cannot read the saved connections to check whether this cluster is locked: %1").arg(error->why), 0};
    if (!m_store->isLoaded() || m_lookingUp)
        return Error{ErrorCode::Busy, m_session->name(), tr("Samsa is still checking whether this cluster is locked"),
                     0};
    return std::nullopt;
}

void SessionLock::relock() {
    check();
    m_session->setReadOnly(m_access != connections::Access::Writable);
}

connections::ClusterIdentity SessionLock::identity() const {
    const auto& config = m_session->config();
    connections::ClusterIdentity cluster{
        {}, config.client.servers(), config.client.properties.value(client::kRouteSetting), config.key};
    if (const auto* own = m_store->find(config.key))
        cluster.id = own->clusterId;
    else if (const auto local = config.local ? m_local->cluster(config.name) : std::nullopt)
        cluster.id = local->clusterId;
    if (const auto& brokers = m_session->brokers()) {
        if (!brokers->clusterId.isEmpty())
            cluster.id = brokers->clusterId;
        for (const auto& broker : brokers->brokers)
            if (!broker.host.isEmpty())
                cluster.servers.append(QStringLiteral("%1:%2").arg(broker.host).arg(broker.port));
    }
    return cluster;
}

void SessionLock::check() {
    auto profiles = m_store->profiles();
    profiles.removeIf([](const auto& profile) { return !profile.opensReadOnly(); });
    const auto cluster = identity();
    if (cluster == m_checkedIdentity && profiles == m_checkedProfiles)
        return;
    m_checkedIdentity = cluster;
    m_checkedProfiles = profiles;
    const quint64 number = ++m_check;

    // IDs are compared at once. Addresses need name lookups, so until they answer the lock can only get stronger.
    const auto byId = strongestAccess(profiles, {.id = cluster.id, .servers = {}, .connection = cluster.connection});
    m_lookingUp = std::ranges::any_of(profiles, [byId](const auto& profile) { return profile.access() > byId; });
    const bool lookUp = m_lookingUp;
    apply(lookUp ? std::max(byId, m_access) : byId);
    if (lookUp)
        task::run(
            this, [profiles, cluster] { return strongestAccess(profiles, cluster); },
            [this, number](connections::Access access) {
                if (number != m_check)
                    return;
                m_lookingUp = false;
                apply(access);
            },
            task::Lane::Blocking);
}

void SessionLock::apply(connections::Access access) {
    if (std::exchange(m_access, access) == access)
        return;
    m_session->setIdentity(m_session->name(), access == connections::Access::Production);
    m_session->setReadOnly(access != connections::Access::Writable);
    emit changed();
}

} // namespace models::workbench
