// Gives pages and operations the masking rules of each session's cluster.

#include "models/workbench/services.h"

#include "models/masking/cluster_rules.h"
#include "models/masking/saved_masks.h"
#include "models/workbench/session_lock.h"

namespace models::workbench {

/// Reads a cluster's rules on any thread, with the identity that its session had last.
class Services::MaskLoader {
public:
    MaskLoader(QString key, std::shared_ptr<store::Database> database, QString problem)
        : m_key(std::move(key))
        , m_database(std::move(database))
        , m_problem(std::move(problem)) {}

    /// Returns whether something has changed.
    bool setIdentity(const connections::ClusterIdentity& identity, bool hasAnswered) {
        const std::lock_guard lock(m_mutex);
        const std::pair now(identity, hasAnswered || m_cluster.second || !identity.id.isEmpty());
        return std::exchange(m_cluster, now) != now;
    }

    /// Those of `keys` that lead to this cluster. It needs the database.
    Result<QStringList> ownKeys(const QStringList& keys) const {
        std::unique_lock lock(m_mutex);
        const auto [identity, isCertain] = m_cluster;
        lock.unlock();
        if (!isCertain)
            return fail(ErrorCode::Busy, {},
                        tr("the rules of other connections may apply, and the cluster has not identified itself yet"));
        return masking::keysOfCluster(keys, TRY(connections::storedProfiles(*m_database)), identity);
    }

    masking::Masks load(bool needsKey) const {
        if (!m_database)
            return {.problem = m_problem};
        const auto sameCluster = [this](const QStringList& keys) { return ownKeys(keys); };
        return masking::loadMasks(*m_database, m_key, sameCluster, needsKey);
    }

private:
    const QString m_key;
    const std::shared_ptr<store::Database> m_database;
    const QString m_problem;
    mutable std::mutex m_mutex;
    std::pair<connections::ClusterIdentity, bool> m_cluster; ///< The flag says that it will not tell more.
};

masking::ClusterMasks* Services::masks(const QString& key) {
    auto* of = session(key);
    if (of == nullptr)
        return nullptr;
    if (auto* known = of->findChild<masking::ClusterMasks*>())
        return known;
    const auto loader = std::make_shared<MaskLoader>(key, database, databaseProblem);
    m_maskLoaders.insert(key, loader);
    const auto identify = [of, loader] {
        const auto* lock = of->findChild<SessionLock*>();
        return lock != nullptr && loader->setIdentity(lock->identity(), static_cast<bool>(of->brokers()));
    };
    identify();
    auto* made = new masking::ClusterMasks(key, of->name(), [loader] { return loader->load(false); }, audit.get(), of);
    const auto follow = [made, identify] {
        if (identify())
            made->reload();
    };
    connect(of, &session::ClusterSession::brokersChanged, made, follow);
    connect(of, &session::ClusterSession::stateChanged, made, follow);
    // Every change of rules, by this window or by a command, is followed by an entry in the audit log.
    if (audit)
        connect(audit.get(), &audit::AuditLog::changed, made, &masking::ClusterMasks::reload);
    if (connections)
        connect(connections.get(), &connections::ConnectionStore::changed, made, &masking::ClusterMasks::reload);
    return made;
}

std::function<void(operations::Backends&)> Services::maskBackends(const QString& key) {
    masks(key);
    return [loader = m_maskLoaders.value(key)](operations::Backends& backends) {
        backends.provide<masking::MaskSource>([loader]() -> Result<std::shared_ptr<masking::MaskSource>> {
            return std::make_shared<masking::MaskSource>(
                masking::MaskSource{[loader](bool) { return loader->load(false); }});
        });
        backends.provide<masking::SameCluster>([loader]() -> Result<std::shared_ptr<masking::SameCluster>> {
            return std::make_shared<masking::SameCluster>(
                [loader](const QStringList& keys) { return loader->ownKeys(keys); });
        });
        // A failure is not kept, so the next plan tries again.
        backends.provide<masking::Masks>([loader]() -> Result<std::shared_ptr<masking::Masks>> {
            const auto loaded = loader->load(true);
            if (!loaded.problem.isEmpty())
                return fail(ErrorCode::Storage, tr("read the masking rules"), loaded.problem);
            return std::make_shared<masking::Masks>(loaded);
        });
    };
}

} // namespace models::workbench
