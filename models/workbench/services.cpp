#include "app/desktop/services.h"

#include "models/changes/command_notes.h"
#include "models/changes/throttle_keeper.h"
#include "models/client/properties_file.h"
#include "models/connections/cluster_lock.h"
#include "models/connections/connection_form.h"
#include "models/metrics/metrics_store.h"
#include "models/store/state_paths.h"
#include "models/workbench/session_target.h"

#include <QCoreApplication>
#include <QFileSystemWatcher>
#include <QPointer>
#include <QThreadPool>

namespace app::desktop {

using namespace models;

namespace {

const auto kRegistryUrl = QStringLiteral("schema.registry.url");

/// Instead of what it said of a registry before.
void takeRegistry(client::ClientConfig& config, const QList<std::pair<QString, QString>>& settings) {
    for (const auto& name :
         {kRegistryUrl, QStringLiteral("basic.auth.user.info"), QStringLiteral("schema.registry.ssl.ca.location")}) {
        config.properties.remove(name);
        config.secrets.remove(name);
    }
    for (const auto& [name, value] : settings)
        config.set(name, value);
}

/// Who asks it too early remembers for a while that it does not answer: until then nobody is told of it.
bool isRegistryStarting(const localcluster::LocalCluster& cluster) {
    return cluster.registry && cluster.registry->state != localcluster::NodeState::Running &&
           cluster.registry->state != localcluster::NodeState::Crashed;
}
QList<std::pair<QString, QString>> registryNow(const localcluster::LocalCluster& cluster) {
    if (isRegistryStarting(cluster))
        return {};
    return localcluster::registrySettings(cluster);
}

/// Some brokers run, and the others are not about to.
bool runsDegraded(const localcluster::LocalCluster& cluster) {
    const auto has = [&cluster](localcluster::NodeState state) {
        return std::ranges::any_of(cluster.nodes, [state](const auto& node) { return node.state == state; });
    };
    return has(localcluster::NodeState::Running) && !has(localcluster::NodeState::Starting);
}

/// What commands of a shell did comes into the audit log, now and whenever one does something.
void followCommands(Services& services) {
    const QString path = store::stateDirectory() + QStringLiteral("/audit.notes");
    auto* watcher = new QFileSystemWatcher(&services);
    const auto take = [path, watcher, log = QPointer(services.audit.get()), database = services.database] {
        QThreadPool::globalInstance()->start([path, watcher = QPointer(watcher), log, database] {
            const auto taken = changes::takeCommandNotes(*database, path);
            QMetaObject::invokeMethod(
                QCoreApplication::instance(),
                [path, watcher, log, came = taken.value_or(0) > 0] {
                    if (watcher && watcher->files().isEmpty()) // it is there now
                        watcher->addPath(path);
                    if (log && came)
                        emit log->changed();
                },
                Qt::QueuedConnection);
        });
    };
    QObject::connect(watcher, &QFileSystemWatcher::fileChanged, &services, take);
    take();
}

} // namespace

Services::Services(std::unique_ptr<secrets::Keychain> keychain, QObject* parent)
    : QObject(parent)
    , jobs(nullptr, 2) {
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
        followCommands(*this);
        connect(connections.get(), &connections::ConnectionStore::changed, this, &Services::clustersChanged);
        connections->load();
    } else {
        databaseProblem = opened.error().why;
    }
    connect(&local, &localcluster::LocalClusterService::clustersChanged, this, &Services::followLocal);
    connect(&local, &localcluster::LocalClusterService::clusterChanged, this, &Services::followLocal);
    connect(&local, &localcluster::LocalClusterService::eventHappened, this,
            [this](const localcluster::LocalClusterEvent& event) {
                // What the supervisor saw is exact and comes before any metadata tells of it.
                auto* session = m_sessions.value(localKey(event.cluster));
                if (!session || event.node < 0)
                    return;
                session::Event told;
                told.wallMs = event.at.toMSecsSinceEpoch();
                told.broker = event.node;
                switch (event.kind) {
                case localcluster::LocalClusterEvent::NodeDied:
                    told.kind = event.expected ? session::EventKind::BrokerKilled : session::EventKind::BrokerDied;
                    told.severity = 2;
                    told.title =
                        event.expected ? tr("broker %1 killed").arg(event.node) : tr("broker %1 died").arg(event.node);
                    told.detail = event.reason;
                    break;
                case localcluster::LocalClusterEvent::NodePaused:
                    told.kind = session::EventKind::BrokerPaused;
                    told.severity = 1;
                    told.title = tr("broker %1 paused").arg(event.node);
                    told.detail = tr("its process is frozen, its connections stay open");
                    break;
                case localcluster::LocalClusterEvent::NodeStarting:
                    told.kind = session::EventKind::BrokerStarted;
                    told.title = tr("broker %1 started").arg(event.node);
                    break;
                case localcluster::LocalClusterEvent::NodeNotice:
                    told.severity = 2;
                    told.title = tr("disk of broker %1").arg(event.node);
                    told.detail = event.reason;
                    break;
                default:
                    return;
                }
                session->events()->add(told); // the session makes the mark of it
            });
    openHistory();
    m_localBrokers = std::make_unique<changes::LocalBrokers>(&local);
    followLocal();
}

void Services::openHistory() {
    // A large file takes its time to be checked: the window does not wait for it.
    const QPointer<Services> self(this);
    QThreadPool::globalInstance()->start([self, path = store::historyPath()] {
        auto opened = metrics::History::open(path);
        QMetaObject::invokeMethod(
            QCoreApplication::instance(),
            [self, opened = std::move(opened)] {
                if (!self)
                    return;
                if (!opened) {
                    self->historyProblem = opened.error().why;
                    emit self->historyFailed(self->historyProblem);
                    return;
                }
                self->history = *opened;
                for (auto* session : std::as_const(self->m_sessions))
                    session->setHistory(self->history);
            },
            Qt::QueuedConnection);
    });
}

Services::~Services() {
    demo.stop();
    qDeleteAll(m_changes); // before the sessions that they change
    qDeleteAll(m_sessions);
}

changes::ChangeService* Services::changes(const QString& key) {
    if (auto* known = m_changes.value(key))
        return known;
    auto* of = session(key);
    if (!of)
        return nullptr;
    auto* made = new changes::ChangeService(models::workbench::targetOf(of), audit.get(), m_localBrokers.get(), this);
    m_changes.insert(key, made);
    if (database) {
        const auto* keeper = new changes::ThrottleKeeper(of, made, database);
        connect(keeper, &changes::ThrottleKeeper::failed, this,
                [this, key](const Error& error) { emit throttleStuck(key, error.why); });
    }
    return made;
}

groups::AlertService* Services::alerts(const QString& key) {
    return session(key) ? m_alerts.value(key) : nullptr;
}

alerts::SavedWebhook* Services::webhook(const QString& key) {
    const auto* monitor = alerts(key);
    return monitor ? monitor->findChild<alerts::SavedWebhook*>() : nullptr;
}

void Services::startAlerts(session::ClusterSession* session) {
    const QString key = session->key();
    auto* monitor = new groups::AlertService(session, database, session);
    const auto* saved = new alerts::SavedWebhook(*monitor, *secrets);
    m_alerts.insert(key, monitor);
    connect(monitor, &alerts::Monitor::changed, this, &Services::clustersChanged);
    connect(monitor, &alerts::Monitor::reported, this,
            [this, key](const alerts::Event& event) { emit alertReported(key, event); });
    connect(monitor, &alerts::Monitor::failed, this, [this, session](const Error& error) {
        emit alertStoreFailed(tr("Could not read or save the alerts of %1: %2").arg(session->name(), error.why));
    });
    connect(saved, &alerts::SavedWebhook::changed, this, [this, session, saved, last = QString()]() mutable {
        if (std::exchange(last, saved->problem()) != saved->problem() && !last.isEmpty())
            emit alertsBlocked(session->key(),
                               tr("Alerts of %1 are not reaching the webhook. %2").arg(session->name(), last));
    });
    connect(session, &session::ClusterSession::stateChanged, monitor, [this, session, monitor] {
        if (const auto& error = session->stateError(); error.code == ErrorCode::Locked && !monitor->rules().isEmpty())
            emit alertsBlocked(session->key(),
                               tr("Alerts of %1 are not being checked: %2").arg(session->name(), error.why));
    });
    // A cluster with rules is watched from the start, even if none of its pages is opened.
    connect(&monitor->alertStore(), &alerts::AlertStore::loaded, this, [this, key](const alerts::StoredAlerts& stored) {
        if (!stored.rules.isEmpty())
            connectTo(key);
    });
}

session::ClusterSession* Services::session(const QString& key) {
    if (auto* known = m_sessions.value(key))
        return known;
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
    auto* made = new session::ClusterSession(config, this);
    m_sessions.insert(key, made);
    made->setHistory(history);
    startAlerts(made);
    follow(made);
    emit sessionCreated(made);
    return made;
}

QList<session::ClusterSession*> Services::connected() const {
    QList<session::ClusterSession*> all;
    for (auto* one : m_sessions)
        if (one->state() == session::SessionState::Connected)
            all.append(one);
    std::sort(all.begin(), all.end(), [](const auto* a, const auto* b) { return a->name() < b->name(); });
    return all;
}

/// A cluster that is locked under one name is locked under every other, until it is unlocked there.
void Services::noteIdentity(session::ClusterSession* session) {
    const auto brokers = session->brokers();
    const auto* profile = connections ? connections->find(session->key()) : nullptr;
    if (!brokers || brokers->clusterId.isEmpty() || !profile)
        return;
    connections->noteCluster(session->key(), brokers->clusterId);
    if (connections::lockById(connections->profiles(), brokers->clusterId) && !session->isProtected())
        session->setReadOnly(true);
}

void Services::follow(session::ClusterSession* session) {
    connect(session, &session::ClusterSession::brokersChanged, this, [this, session] { noteIdentity(session); });
    connect(session, &session::ClusterSession::stateChanged, this, &Services::clustersChanged);
    connect(session, &session::ClusterSession::topicsChanged, this, &Services::clustersChanged);
    connect(session, &session::ClusterSession::groupsChanged, this, &Services::clustersChanged);
}

void Services::connectTo(const QString& key) {
    auto* s = session(key);
    if (!s || s->state() != session::SessionState::Idle)
        return;
    changes(key); // it may have a throttle to remove
    if (const QString name = localName(key); !name.isEmpty()) {
        const auto cluster = local.cluster(name);
        if (!cluster || !cluster->up || cluster->bootstrapServers.isEmpty())
            return;
        if (cluster->secure) {
            connectSecure(key, *cluster);
            return;
        }
        auto config = s->config().client;
        config.bootstrapServers = cluster->bootstrapServers;
        takeRegistry(config, registryNow(*cluster));
        s->setClientConfig(config);
    } else if (const auto* profile = connections->find(key)) {
        if (!profile->readablePassword && connections::sendsReadablePassword(connections::formOf(profile->config))) {
            s->refuse({ErrorCode::Invalid, profile->name,
                       tr("its password would be sent unencrypted: edit the connection and choose a login over TLS, or "
                          "allow an unencrypted password"),
                       0});
            return;
        }
        if (!profile->anyCertificate && connections::trustsAnyCertificate(connections::formOf(profile->config))) {
            s->refuse({ErrorCode::Invalid, profile->name,
                       tr("certificates would not be verified: edit the connection and specify the CA, or trust any "
                          "certificate"),
                       0});
            return;
        }
        if (!profile->missingSecrets().isEmpty()) {
            fetchAndConnect(*profile);
            return;
        }
    }
    s->connectToCluster();
}

/// As its super user: whoever may read the cluster's files may do that anyway.
void Services::connectSecure(const QString& key, const localcluster::LocalCluster& cluster) {
    if (m_fetching.contains(key))
        return;
    m_fetching.insert(key);
    QThreadPool::globalInstance()->start([self = QPointer<Services>(this), key, cluster] {
        const QString file = localcluster::superUserSettings(cluster.name);
        auto config = file.isEmpty() ? Result<client::ClientConfig>(fail(
                                           ErrorCode::NotFound, cluster.name,
                                           QStringLiteral("the client settings of this secure cluster are missing")))
                                     : client::readPropertiesFile(file);
        if (config) {
            config->bootstrapServers = cluster.bootstrapServers;
            takeRegistry(*config, registryNow(cluster));
        }
        QMetaObject::invokeMethod(
            QCoreApplication::instance(),
            [self, key, config] {
                if (!self)
                    return;
                self->m_fetching.remove(key);
                auto* s = self->m_sessions.value(key);
                if (!s || s->state() != session::SessionState::Idle)
                    return;
                if (!config) {
                    s->refuse(config.error());
                    return;
                }
                s->setClientConfig(*config);
                s->connectToCluster();
                if (const auto present = self->local.cluster(localName(key)))
                    self->followRegistry(*present);
            },
            Qt::QueuedConnection);
    });
}

void Services::followRegistry(const localcluster::LocalCluster& cluster) {
    const QString key = localKey(cluster.name);
    const auto* s = m_sessions.value(key);
    if (!s || s->state() == session::SessionState::Idle || // connectTo() takes it along
        isRegistryStarting(cluster) ||
        s->config().client.properties.value(kRegistryUrl) == (cluster.registry ? cluster.registry->url : QString()))
        return;
    QThreadPool::globalInstance()->start([self = QPointer<Services>(this), key, cluster] {
        QMetaObject::invokeMethod(
            QCoreApplication::instance(),
            [self, key, settings = localcluster::registrySettings(cluster)] {
                auto* now = self ? self->m_sessions.value(key) : nullptr;
                if (!now)
                    return;
                auto config = now->config().client;
                takeRegistry(config, settings);
                now->setClientConfig(config);
                if (const auto present = self->local.cluster(localName(key))) // it may have changed once more
                    self->followRegistry(*present);
                emit self->clustersChanged();
            },
            Qt::QueuedConnection);
    });
}

void Services::fetchAndConnect(const connections::ConnectionProfile& profile) {
    const QString key = profile.id;
    if (m_fetching.contains(key))
        return;
    if (profile.place == connections::SecretStorage::Session) {
        session(key)->refuse(
            {ErrorCode::Locked, profile.name,
             tr("its secrets (%1) were only kept until Samsa closed: edit the connection and enter them again")
                 .arg(profile.missingSecrets().join(QStringLiteral(", "))),
             0});
        return;
    }
    m_fetching.insert(key);
    secrets->fetch(profile.place, key, this, [this, key](const Result<secrets::SecretService::Named>& found) {
        m_fetching.remove(key);
        const auto* now = connections->find(key);
        auto* s = m_sessions.value(key);
        if (!now || !s)
            return;
        if (!found) {
            s->refuse({ErrorCode::Locked, now->name, found.error().why, 0});
            return;
        }
        connections->giveSecrets(key, *found);
        now = connections->find(key);
        if (const auto missing = now->missingSecrets(); !missing.isEmpty()) {
            s->refuse({ErrorCode::Locked, now->name,
                       tr("the saved %1 could not be found: edit the connection and enter it again")
                           .arg(missing.join(QStringLiteral(", "))),
                       0});
            return;
        }
        s->setClientConfig(now->config);
        s->connectToCluster();
    });
}

void Services::retryLocked() {
    for (auto it = m_sessions.begin(); it != m_sessions.end(); ++it) {
        if (it.value()->state() != session::SessionState::Failed || it.value()->stateError().code != ErrorCode::Locked)
            continue;
        it.value()->disconnectFromCluster();
        connectTo(it.key());
    }
}

void Services::reconnect(const QString& key, const connections::ConnectionProfile& profile) {
    if (auto* known = m_sessions.value(key)) {
        known->disconnectFromCluster();
        known->setClientConfig(profile.config);
        known->setIdentity(profile.name, profile.production);
        known->setReadOnly(profile.opensReadOnly());
    }
    connectTo(key);
}

void Services::forget(const QString& key) {
    // Later: a page that was told to go may still be asking.
    if (auto* changes = m_changes.take(key))
        changes->deleteLater();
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

void Services::followLocal() {
    for (const auto& cluster : local.clusters()) {
        const QString key = localKey(cluster.name);
        followRegistry(cluster);
        if (cluster.up && (cluster.serving() || runsDegraded(cluster)))
            connectTo(key);
        else if (!cluster.up && m_sessions.contains(key) && m_sessions[key]->state() != session::SessionState::Idle)
            m_sessions[key]->disconnectFromCluster();
    }
    // One that was deleted elsewhere may never have been seen to be down; the next of its name has ports of its own.
    const auto sessions = m_sessions;
    for (auto it = sessions.cbegin(); it != sessions.cend(); ++it)
        if (const QString name = localName(it.key());
            !name.isEmpty() && !local.cluster(name) && it.value()->state() != session::SessionState::Idle)
            it.value()->disconnectFromCluster();
    emit clustersChanged();
}

} // namespace app::desktop
