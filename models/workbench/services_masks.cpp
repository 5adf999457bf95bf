// Gives pages and operations the masking rules of each session's cluster.

#include "models/workbench/services.h"

#include "models/masking/reached_masks.h"
#include "models/masking/saved_masks.h"
#include "models/workbench/session_lock.h"

namespace models::workbench {

/// Reads a cluster's rules on any thread, with the identity that its session had last.
class Services::MaskLoader : public std::enable_shared_from_this<MaskLoader> {
public:
    MaskLoader(QString key, std::shared_ptr<store::Database> database, QString problem)
        : m_key(std::move(key))
        , m_database(std::move(database))
        , m_problem(std::move(problem)) {}

    /// Returns whether the rules must be read again.
    bool update(const connections::ClusterIdentity& identity, bool hasAnswered, const client::ClientConfig& config) {
        const std::lock_guard lock(m_mutex);
        m_config = config;
        const bool isNews = identity != m_identity || hasAnswered != m_hasAnswered;
        m_identity = identity;
        m_hasAnswered = hasAnswered;
        return isNews;
    }

    masking::Masks load(bool needsKey) const {
        if (!m_database)
            return {.problem = m_problem};
        masking::MaskRequest request{.reached = {m_key}, .needsKey = needsKey};
        request.config = [self = shared_from_this()] {
            const std::lock_guard lock(self->m_mutex);
            return self->m_config;
        };
        std::unique_lock lock(m_mutex);
        request.reached.identity = m_identity;
        request.reached.isConfirmed = m_hasAnswered;
        if (!m_hasAnswered)
            request.doubt = tr("the cluster has not identified itself yet");
        lock.unlock();
        return masking::loadMasks(m_database, request);
    }

private:
    const QString m_key;
    const std::shared_ptr<store::Database> m_database;
    const QString m_problem;
    mutable std::mutex m_mutex; ///< Guards the members below.
    connections::ClusterIdentity m_identity;
    bool m_hasAnswered = false;
    client::ClientConfig m_config;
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
        return lock != nullptr &&
               loader->update(lock->identity(), static_cast<bool>(of->brokers()), of->config().client);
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
