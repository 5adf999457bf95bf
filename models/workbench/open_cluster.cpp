#include "models/workbench/open_cluster.h"

#include "models/audit/record_read.h"
#include "models/changes/principal.h"
#include "models/client/cluster_handle.h"
#include "models/client/route_settings.h"
#include "models/connect/connect_client.h"
#include "models/connections/cluster_lock.h"
#include "models/masking/reached_masks.h"
#include "models/masking/saved_masks.h"
#include "models/operations/shell_text.h"
#include "models/store/peek.h"
#include "models/store/state_paths.h"
#include "models/wire/admin_client.h"
#include "models/workbench/all_operations.h"
#include "models/workbench/other_clusters.h"
#include "models/workbench/server_locks.h"
#include "models/workbench/text.h"
#include <QDeadlineTimer>

namespace models::workbench {
namespace {

using connections::Access;
using connections::ConnectionProfile;

/// Whether an address that the user typed is this connection's cluster. It looks up no host names.
bool leadsTo(const ConnectionProfile& profile, const connections::ClusterIdentity& cluster) {
    if (!profile.clusterId.isEmpty() && !cluster.id.isEmpty())
        return profile.clusterId == cluster.id;
    return profile.config.properties.value(client::kRouteSetting) == cluster.route &&
           std::ranges::any_of(profile.config.servers(), [&cluster](const QString& server) {
               return cluster.servers.contains(server, Qt::CaseInsensitive);
           });
}

Error lockedBy(const ConnectionProfile& profile) {
    const QString why =
        profile.production
            ? Text::tr("this is '%1', which is marked production: nothing was changed. To change it anyway, add "
                       "--unlock %2")
            : Text::tr("this is '%1', which is marked read-only: nothing was changed. To change it anyway, add "
                       "--unlock %2");
    return {ErrorCode::ReadOnly, {}, why.arg(profile.name, operations::shellQuoted(profile.name)), 0};
}

class OpenCluster final : public Cluster, public std::enable_shared_from_this<OpenCluster> {
public:
    OpenCluster(ResolvedCluster resolved, std::shared_ptr<UserProfile> profile)
        : m_resolved(std::move(resolved))
        , m_profile(std::move(profile))
        , m_info(m_resolved.info) {
        provideProfile(*m_backends, m_profile->backends());
        if (m_profile->isForAssistant())
            provideClustersForAssistant(*m_backends, m_profile->backends());
        if (m_info.key.isEmpty())
            return;
        m_handle = client::ClusterHandle::onDemand(m_info.config);
        provideKafka(*m_backends, m_handle);
        provideServices(*m_backends, m_info.config);
    }

    /// The back ends must not own the cluster that owns them. If it is gone, the rules are unknown.
    void provideMasks() {
        const auto load = [weak = weak_from_this()](bool mayAskCluster, bool needsKey) {
            const auto self = weak.lock();
            return self ? self->loadMasks(mayAskCluster, needsKey)
                        : masking::Masks{.problem = Text::tr("the cluster was closed")};
        };
        masking::MaskSource source{.load = [load](bool mayAskCluster) { return load(mayAskCluster, false); },
                                   .forAssistant = m_profile->isForAssistant()};
        if (!source.forAssistant)
            source.recordReveal = [weak = weak_from_this()](const QString& topic, const QString& what) {
                const auto self = weak.lock();
                return self ? self->recordReveal(topic, what)
                            : fail(ErrorCode::Cancelled, {}, Text::tr("the cluster was closed"));
            };
        m_backends->provide<masking::MaskSource>([source]() -> Result<std::shared_ptr<masking::MaskSource>> {
            return std::make_shared<masking::MaskSource>(source);
        });
        m_backends->provide<masking::Masks>([load]() -> Result<std::shared_ptr<masking::Masks>> {
            return std::make_shared<masking::Masks>(load(true, true));
        });
    }

    [[nodiscard]] operations::ClusterInfo info() const override {
        const std::lock_guard guard(m_mutex);
        return m_info;
    }
    [[nodiscard]] QStringList warnings() const override { return m_resolved.warnings; }
    [[nodiscard]] operations::Context context() override { return {info(), m_backends}; }

    Result<std::optional<Lock>> lock(const QList<client::Server>& servers) override {
        auto locks = TRY(currentLocks());
        if (locks.isEmpty())
            locks = foreignLocksOn(servers).value(0).by;
        if (locks.isEmpty())
            return std::nullopt;
        return Lock{locks.first().name, locks.first().production};
    }

    Result<void> unlock(const QString& connection, const QList<client::Server>& servers) override {
        auto locks = TRY(currentLocks());
        const auto ownCount = locks.size();
        for (const auto& foreign : foreignLocksOn(servers))
            locks += foreign.by;
        if (locks.isEmpty())
            return {};
        const auto named = std::ranges::find_if(locks, [&connection](const ConnectionProfile& profile) {
            return profile.name == connection || profile.id == connection;
        });
        if (named == locks.end())
            return std::unexpected(lockedBy(locks.first()));
        const bool isForeign = named - locks.begin() >= ownCount;
        auto setup = TRY(pipelineWith(std::nullopt)).setup();
        QString duration = Text::tr("for one command");
        if (isForeign) { // The change is logged under this cluster, so the owner's log has to say where to look.
            duration = Text::tr("for one command on %1").arg(setup.cluster.name);
            setup.cluster = {.key = named->id, .name = named->name};
        }
        TRY(changes::Pipeline(setup).recordUnlock(duration));
        const std::lock_guard guard(m_mutex);
        m_unlocked.insert(named->id, named->access());
        return {};
    }

    Result<changes::Pipeline> pipeline() override {
        const auto locks = currentLocks();
        if (!locks)
            return pipelineWith(locks.error());
        return pipelineWith(locks->isEmpty() || isUnlocked(*locks) ? std::nullopt
                                                                   : std::optional(lockedBy(locks->first())));
    }

    void cancel() override {
        m_backends->cancel();
        if (m_handle)
            m_handle->close();
    }

private:
    /// An unlock does not cover a connection that was marked as production afterwards.
    bool isUnlocked(const QList<ConnectionProfile>& locks) const {
        const std::lock_guard guard(m_mutex);
        return std::ranges::any_of(locks, [this](const ConnectionProfile& profile) {
            return m_unlocked.contains(profile.id) && profile.access() <= m_unlocked[profile.id];
        });
    }

    Result<changes::Pipeline> pipelineWith(const std::optional<Error>& locked) {
        const auto log = TRY(m_profile->auditLog());
        return changes::Pipeline({.cluster = info(),
                                  .backends = m_backends,
                                  .registry = &allOperations(),
                                  .audit = log.get(),
                                  .locked = locked,
                                  .via = m_profile->via(),
                                  .exclusive = m_exclusive,
                                  .protect = std::bind_front(&OpenCluster::protect, shared_from_this())});
    }

    /// It goes by the connections as currentLocks() last read them.
    QList<ForeignLock> foreignLocksOn(const QList<client::Server>& servers) const {
        std::unique_lock guard(m_mutex);
        const auto saved = m_saved;
        auto own = m_ownLocks;
        guard.unlock();
        return foreignLocks(saved, servers, m_resolved.info.config.properties.value(client::kRouteSetting),
                            [&own] { return own; });
    }

    changes::Protection protect(const QList<client::Server>& servers) {
        const auto self = shared_from_this();
        return protectionOf(foreignLocksOn(servers),
                            {.ofCluster = [self] { return self->isStillUnlocked(); },
                             .ofConnection = [self](const ConnectionProfile& lock) { return self->isUnlocked({lock}); },
                             .advice =
                                 [](const QString& name) {
                                     return Text::tr("Nothing was changed. To change it anyway, add --unlock %1")
                                         .arg(operations::shellQuoted(name));
                                 }});
    }

    /// Another process may mark the cluster while a change runs. The cluster is asked only if a connection has changed.
    bool isStillUnlocked() {
        std::unique_lock guard(m_mutex);
        if (m_resolved.info.key.isEmpty() || !m_nextLook.hasExpired())
            return true;
        const auto before = m_saved;
        guard.unlock();
        if (m_profile->savedConnections() != before)
            if (const auto locks = currentLocks(); !locks || !(locks->isEmpty() || isUnlocked(*locks))) {
                guard.lock();
                m_saved = before; // Every later call finds the difference, too.
                return false;
            }
        guard.lock();
        m_nextLook.setRemainingTime(std::chrono::milliseconds(100));
        return true;
    }

    masking::Masks loadMasks(bool mayAskCluster, bool needsKey) {
        if (!needsKey && store::isKnownEmpty(store::databasePath(), "mask_rule"))
            return {.hidesConnectSecrets = true};
        const auto database = m_profile->database();
        if (!database)
            return {.problem = database.error().toString()};
        const auto& config = m_resolved.info.config;
        masking::MaskRequest request{
            .reached = {m_resolved.info.key, {{}, config.servers(), config.properties.value(client::kRouteSetting)}},
            .needsKey = needsKey,
            .config = [config] { return config; }};
        // A command that follows a topic loads the rules twice a second, but the cluster is asked only once.
        std::unique_lock guard(m_mutex);
        const auto answered = m_answeredIdentity;
        guard.unlock();
        if (answered) {
            request.reached.identity = *answered;
        } else if (mayAskCluster && m_resolved.localClusterId.isEmpty() && !config.servers().isEmpty()) {
            const auto asked = askCluster(request.reached.identity);
            request.reached.isConfirmed = asked.has_value();
            if (!asked)
                request.doubt = Text::tr("the cluster does not say which one it is: %1").arg(asked.error().why);
        }
        auto masks = masking::loadMasks(*database, request);
        guard.lock();
        if (request.reached.isConfirmed && masks.problem.isEmpty())
            m_answeredIdentity = request.reached.identity;
        return masks;
    }

    Result<void> recordReveal(const QString& topic, const QString& what) {
        (void)currentLocks(); // It finds the saved connection under which an address is logged.
        const auto log = TRY(m_profile->auditLog());
        const auto cluster = info();
        TRY(audit::recordRead(*log, cluster.key, cluster.name, audit::kRevealKind, topic, what, m_profile->via(),
                              changes::principalOf(cluster.config))
                .result());
        return {};
    }

    /// Adds the cluster's ID and the addresses of all its brokers.
    Result<void> askCluster(connections::ClusterIdentity& identity) {
        auto* admin = TRY(m_backends->get<wire::AdminClient>());
        const auto metadata = TRY(admin->metadata());
        if (!metadata.clusterId.isEmpty())
            identity.id = metadata.clusterId;
        for (const auto& node : metadata.brokers)
            identity.servers.append(QStringLiteral("%1:%2").arg(node.host).arg(node.port));
        return {};
    }

    /// Kafka Connect can be changed while Kafka is down, so this does not wait long. The worker says which Kafka
    /// cluster it belongs to.
    Result<void> askClusterBriefly(connections::ClusterIdentity& identity) {
        auto* clusters = TRY(m_backends->get<connect::ConnectClusters>());
        if (const QString id = clusters->kafkaClusterId(); !id.isEmpty())
            identity.id = id;
        return {};
    }

    /// Null unless the user has named one Connect cluster, or the connection has only one.
    connect::ConnectClient* namedWorker() {
        if (!m_resolved.connect)
            return nullptr;
        const auto clusters = m_backends->get<connect::ConnectClusters>();
        return clusters ? (*clusters)->client(*m_resolved.connect).value_or(nullptr) : nullptr;
    }

    /// Adds the connections that protect the worker, and keeps the strongest first.
    static Result<void> addWorkerLocks(QList<ConnectionProfile>& locks, const QList<ConnectionProfile>& saved,
                                       connect::ConnectClient& worker, const QString& route) {
        const auto info = worker.worker();
        if (!info && info.error().code != ErrorCode::Unsupported && info.error().code != ErrorCode::NotAuthorized)
            return std::unexpected(info.error());
        locks += locksOnServer(saved, {worker.cluster().urls, info ? info->kafkaClusterId : QString()}, route);
        std::ranges::stable_sort(locks, std::greater(), &ConnectionProfile::access);
        return {};
    }

    /// The strongest of the connections that protect the cluster. Any of their names unlocks it.
    Result<QList<ConnectionProfile>> currentLocks() {
        if (m_resolved.info.key.isEmpty())
            return QList<ConnectionProfile>();
        const auto saved = m_profile->savedConnections();
        if (!saved)
            return fail(saved.error().code, {},
                        Text::tr("cannot read the saved connections to check whether this cluster is locked: %1")
                            .arg(saved.error().toString()));
        const auto found = std::ranges::find(*saved, m_resolved.connection, &ConnectionProfile::id);
        const auto own = found == saved->end() ? ConnectionProfile() : *found;
        const auto& config = m_resolved.info.config;
        connections::ClusterIdentity identity{own.id.isEmpty() ? m_resolved.localClusterId : own.clusterId,
                                              config.servers(), config.properties.value(client::kRouteSetting), own.id};

        const auto hasStrongerThan = [&saved](Access access) {
            return std::ranges::any_of(*saved, [access](const auto& profile) { return profile.access() > access; });
        };
        const bool unnamed = m_resolved.connection.isEmpty() && !m_resolved.info.local;
        const bool needsId = hasStrongerThan(own.access()) || (own.opensReadOnly() && own.clusterId.isEmpty()) ||
                             (unnamed && !saved->isEmpty());
        auto* worker = namedWorker();
        Result<void> asked;
        if (needsId && m_resolved.localClusterId.isEmpty() && !config.servers().isEmpty())
            asked = worker != nullptr ? askClusterBriefly(identity) : askCluster(identity);
        if (!own.id.isEmpty() && identity.id != own.clusterId) {
            const auto database = TRY(m_profile->database());
            TRY(connections::storeClusterId(*database, own.id, identity.id).result());
        }

        // A settings file can name a cluster at its provider, too. It counts as the connection without an ID.
        auto candidates = *saved;
        if (own.id.isEmpty())
            candidates.emplaceBack().config = config;
        auto locks = connections::locksOn(candidates, identity);
        if (worker != nullptr && hasStrongerThan(locks.isEmpty() ? Access::Writable : locks.first().access()))
            TRY(addWorkerLocks(locks, *saved, *worker, identity.route));
        const auto all = locks;
        const auto access = locks.isEmpty() ? Access::Writable : locks.first().access();
        locks.removeIf([access](const ConnectionProfile& profile) { return profile.access() < access; });

        auto now = m_resolved.info;
        now.production = access == Access::Production;
        now.isProtected = access != Access::Writable;
        if (unnamed) {
            const auto same = std::ranges::find_if(*saved, [&](const auto& one) { return leadsTo(one, identity); });
            if (const auto* known = !locks.isEmpty() ? &locks.first() : same != saved->end() ? &*same : nullptr) {
                now.key = known->id;
                now.name = known->name;
            }
        }
        {
            const std::lock_guard guard(m_mutex);
            m_info = now;
            m_saved = *saved;
            m_ownLocks = all;
        }
        if (!asked && identity.id.isEmpty() && hasStrongerThan(access))
            return fail(asked.error().code, {},
                        Text::tr("cannot check whether this cluster is locked, because it does not answer: %1")
                            .arg(asked.error().why));
        return locks;
    }

    const ResolvedCluster m_resolved;
    const std::shared_ptr<UserProfile> m_profile;
    const std::shared_ptr<operations::Backends> m_backends = std::make_shared<operations::Backends>();
    const std::shared_ptr<std::mutex> m_exclusive = std::make_shared<std::mutex>();
    std::shared_ptr<client::ClusterHandle> m_handle;

    mutable std::mutex m_mutex; ///< Guards the members below.
    operations::ClusterInfo m_info;
    Profiles m_saved;    ///< As the lock was last checked.
    Profiles m_ownLocks; ///< Those of them that protect the cluster.
    QDeadlineTimer m_nextLook;
    std::optional<connections::ClusterIdentity> m_answeredIdentity; ///< What the cluster told loadMasks().
    QMap<QString, Access> m_unlocked;                               ///< By a connection's ID, its access at that time.
};

} // namespace

std::shared_ptr<Cluster> openCluster(ResolvedCluster resolved, std::shared_ptr<UserProfile> profile) {
    auto cluster = std::make_shared<OpenCluster>(std::move(resolved), std::move(profile));
    if (!cluster->info().key.isEmpty())
        cluster->provideMasks();
    return cluster;
}

} // namespace models::workbench
