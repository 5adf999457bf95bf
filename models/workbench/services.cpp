#include "models/workbench/services.h"

#include "models/base/task.h"
#include "models/connections/connection_settings.h"
#include "models/localcluster/local_control.h"
#include "models/maintenance/throttle_cleaner.h"
#include "models/prometheus/session_history.h"
#include "models/secrets/secret_client.h"
#include "models/store/state_paths.h"
#include "models/workbench/all_operations.h"
#include "models/workbench/other_clusters.h"
#include "models/workbench/services_urls.h"
#include "models/workbench/session_lock.h"
#include "models/workbench/session_target.h"
#include "models/workbench/shared_history.h"

#include <QPointer>

namespace models::workbench {

Services::Services(std::unique_ptr<secrets::Keychain> keychain, Purpose purpose)
    : jobs(nullptr, 2)
    , m_purpose(std::move(purpose)) {
    secrets = std::make_unique<secrets::SecretService>(std::move(keychain),
                                                       store::stateDirectory() + QStringLiteral("/vault"));
    connect(secrets.get(), &secrets::SecretService::vaultChanged, this, [this] {
        if (secrets->vault() == secrets::VaultState::Open)
            retryLocked();
        emit clustersChanged();
    });
    auto opened = store::Database::open(store::databasePath());
    if (opened) {
        database = *opened;
        connections = std::make_unique<connections::ConnectionStore>(database);
        audit = std::make_unique<audit::AuditLog>(database);
        audit->closeForgotten();
        followCommands();
        connect(connections.get(), &connections::ConnectionStore::changed, this, &Services::clustersChanged);
        connect(connections.get(), &connections::ConnectionStore::loaded, this, &Services::followConnections);
        connections->load();
    } else {
        databaseProblem = opened.error().why;
    }
    connect(&local, &localcluster::LocalClusterService::clustersChanged, this, &Services::followLocal);
    connect(&local, &localcluster::LocalClusterService::clusterChanged, this, &Services::followLocal);
    connect(&local, &localcluster::LocalClusterService::eventHappened, this, &Services::addLocalEvent);
    openHistory();
    makeProfile();
    followLocal();
}

Services::~Services() {
    demo.stop();
    delete m_profileChanges;
    qDeleteAll(m_changes); // They go before the sessions that they change.
    qDeleteAll(m_sessions);
}

void Services::openHistory() {
    // Checking a large file takes a while, and the window does not wait for it.
    task::run(
        this, [path = store::historyPath()] { return sharedHistory(path); },
        [this](const Result<std::shared_ptr<series::History>>& opened) {
            if (!opened) {
                historyProblem = opened.error().why;
                emit historyFailed(historyProblem);
            }
            history = opened.value_or(nullptr);
            for (auto* session : std::as_const(m_sessions))
                session->setHistory(history);
        });
}

void Services::makeProfile() {
    const auto orProblem = [this]<class T>(const std::shared_ptr<T>& part) -> Profile::Get<T> {
        using Part = Result<std::shared_ptr<T>>;
        return
            [result = part ? Part(part) : Part(fail(ErrorCode::Storage, QStringLiteral("samsa.db"), databaseProblem))] {
                return result;
            };
    };
    m_profile.database = orProblem(database);
    // A query may outlive this object, so it gets a log of its own on the same database.
    m_profile.audit = orProblem(database ? std::make_shared<audit::AuditLog>(database) : nullptr);
    m_profile.secrets = orProblem(std::make_shared<secrets::SecretClient>(secrets.get()));
    m_profile.localControl = localcluster::controlThrough(&local);
}

QString Services::commandNameOf(const QString& key) const {
    const auto saved = connections ? connections->profiles() : QList<connections::ConnectionProfile>();
    if (const QString name = localName(key); !name.isEmpty())
        return connections::connectionsNamed(saved, name).isEmpty() ? name : key;
    const auto* profile = connections ? connections->find(key) : nullptr;
    return profile == nullptr || local.cluster(profile->name) ? key : connections::commandNameOf(saved, *profile);
}

changes::ChangeService* Services::changes(const QString& key) {
    auto* of = session(key); // Creating a session may create its service.
    if (of == nullptr)
        return nullptr;
    if (auto* known = m_changes.value(key))
        return known;
    const auto provideMore = [profile = m_profile, provideMasks = maskBackends(key),
                              store = QPointer(connections.get())](operations::Backends& backends) {
        provideProfile(backends, profile);
        provideOtherClusters(backends, profile, store);
        provideMasks(backends);
    };
    // The back ends keep the rules that they have read, so they are replaced when the rules change.
    auto target = targetOf(of, provideMore, [rules = QPointer(masks(key))] {
        return rules ? rules->current().rules : QList<masking::Rule>();
    });
    target.info = [this, info = target.info] {
        auto now = info();
        now.commandOptions = {QStringLiteral("-c"), commandNameOf(now.key)};
        return now;
    };
    target.locked = [locked = target.locked, lock = QPointer(of->findChild<SessionLock*>())] {
        const auto reason = locked();
        return reason || !lock ? reason : lock->doubt();
    };
    target.protect = std::bind_front(&Services::protect, this, key);
    auto* made = new changes::ChangeService(target, audit.get(), this);
    m_changes.insert(key, made);
    if (database) {
        const auto* cleaner = new maintenance::ThrottleCleaner(of, made, database);
        connect(cleaner, &maintenance::ThrottleCleaner::failed, this,
                [this, key](const Error& error) { emit throttleStuck(key, error.why); });
    }
    return made;
}

changes::ChangeService* Services::profileChanges() {
    if (m_profileChanges != nullptr)
        return m_profileChanges;
    auto backends = std::make_shared<operations::Backends>();
    provideProfile(*backends, m_profile);
    const changes::Target target{.info = [] { return operations::ClusterInfo(); },
                                 .locked = [] { return std::optional<Error>(); },
                                 .connected = [] { return false; },
                                 .backends = [backends] { return backends; },
                                 .applied =
                                     [this] {
                                         if (connections)
                                             connections->load();
                                     },
                                 .registry = &allOperations()};
    m_profileChanges = new changes::ChangeService(target, audit.get(), this);
    return m_profileChanges;
}

session::ClusterSession* Services::session(const QString& key) {
    if (auto* known = m_sessions.value(key))
        return known;
    if (!m_purpose.onlyKey.isEmpty() && key != m_purpose.onlyKey)
        return nullptr;
    session::SessionConfig config;
    config.key = key;
    if (const QString name = localName(key); !name.isEmpty()) {
        const auto cluster = local.cluster(name);
        if (!cluster)
            return nullptr;
        config.name = name;
        config.local = true;
        config.cadence = session::Cadence::local();
        config.client.bootstrapServers = cluster->bootstrapServers;
    } else {
        const auto* profile = connections ? connections->find(key) : nullptr;
        if (!profile)
            return nullptr;
        config.name = profile->name;
        config.client = profile->config;
        config.readOnly = profile->opensReadOnly();
        config.production = profile->production;
    }
    config.awaitsHistory = historyProblem.isEmpty();
    auto* made = new session::ClusterSession(config, this);
    m_sessions.insert(key, made);
    if (history)
        made->setHistory(history);
    prometheus::attachHistory(made);
    if (config.local)
        followLocalServices(*this, made);
    startAlerts(made);
    startWatcher(made);
    if (connections)
        connect(new SessionLock(made, connections.get(), &local), &SessionLock::changed, this,
                &Services::clustersChanged);
    connect(made, &session::ClusterSession::stateChanged, this, &Services::clustersChanged);
    connect(made, &session::ClusterSession::topicsChanged, this, &Services::clustersChanged);
    connect(made, &session::ClusterSession::groupsChanged, this, &Services::clustersChanged);
    emit sessionCreated(made);
    return made;
}

QList<session::ClusterSession*> Services::sessions() const {
    auto all = m_sessions.values();
    std::ranges::sort(all, {}, &session::ClusterSession::name);
    return all;
}

QList<session::ClusterSession*> Services::connected() const {
    auto all = sessions();
    all.removeIf([](const auto* each) { return each->state() != session::SessionState::Connected; });
    return all;
}

void Services::connectTo(const QString& key) {
    const auto* idle = session(key);
    if (idle == nullptr || idle->state() != session::SessionState::Idle)
        return;
    if (m_purpose.isWindow)
        changes(key); // It may have a throttle to remove.
    if (m_fetching.contains(key))
        return;
    if (const auto cluster = local.cluster(localName(key)))
        connectLocal(*cluster);
    else if (const auto* profile = connections ? connections->find(key) : nullptr)
        connectSaved(*profile);
}

void Services::forget(const QString& key) {
    // They are deleted later, because a page that is being closed may still use them.
    if (auto* changes = m_changes.take(key))
        changes->deleteLater();
    m_maskLoaders.remove(key); // The rules stay in samsa.db, so that an undo of the removal brings them back.
    if (auto* monitor = m_alerts.value(key)) { // deleted with its session
        webhook(key)->remove();
        monitor->clear();
        m_alerts.remove(key);
    }
    if (auto* session = m_sessions.take(key)) {
        session->disconnectFromCluster();
        session->deleteLater();
    }
    if (history)
        history->forget(key);
}

} // namespace models::workbench
