#include "models/localcluster/local_cluster_service.h"

#include "embedded-broker/cluster/cluster.h"
#include "models/localcluster/connected_programs.h"

#include <QCoreApplication>
#include <QDir>
#include <QFile>
#include <QFileSystemWatcher>
#include <QFutureWatcher>
#include <QPointer>
#include <QSet>
#include <QSocketNotifier>
#include <QTimer>
#include <QtConcurrent>
#include <algorithm>
#include <map>
#include <vector>

namespace models::localcluster {

namespace door = broker::cluster;
using namespace Qt::StringLiterals;

namespace {

QString text(const std::string& value) { return QString::fromStdString(value); }
QDateTime moment(broker::WallMs ms) { return ms > 0 ? QDateTime::fromMSecsSinceEpoch(ms) : QDateTime(); }

NodeState stateOf(door::NodeState state) {
    switch (state) {
    case door::NodeState::Stopped: return NodeState::Stopped;
    case door::NodeState::Starting: return NodeState::Starting;
    case door::NodeState::Running: return NodeState::Running;
    case door::NodeState::Paused: return NodeState::Paused;
    case door::NodeState::Stopping: return NodeState::Stopping;
    case door::NodeState::Killed: return NodeState::Killed;
    case door::NodeState::Crashed: return NodeState::Crashed;
    }
    return NodeState::Stopped;
}

LocalClusterEvent::Kind kindOf(door::EventKind kind) {
    switch (kind) {
    case door::EventKind::NodeStarting: return LocalClusterEvent::NodeStarting;
    case door::EventKind::NodeReady: return LocalClusterEvent::NodeReady;
    case door::EventKind::NodeDied: return LocalClusterEvent::NodeDied;
    case door::EventKind::NodeStopped: return LocalClusterEvent::NodeStopped;
    case door::EventKind::NodePaused: return LocalClusterEvent::NodePaused;
    case door::EventKind::NodeResumed: return LocalClusterEvent::NodeResumed;
    case door::EventKind::NodeAdded: return LocalClusterEvent::NodeAdded;
    case door::EventKind::ClusterStopping: return LocalClusterEvent::ClusterStopping;
    case door::EventKind::NodeNotice:
        return LocalClusterEvent::NodeNotice;
    case door::EventKind::RegistryChanged:
        break; // told by the cluster's new state alone
    }
    return LocalClusterEvent::NodeDied;
}

LocalCluster clusterOf(const door::ClusterStatus& status) {
    LocalCluster cluster;
    cluster.name = text(status.name);
    cluster.bootstrapServers = text(status.bootstrapServers);
    cluster.dataDirectory = text(status.dataDirectory);
    cluster.engine = text(std::string(door::toString(status.engine)));
    cluster.up = status.up();
    cluster.leased = status.leased;
    cluster.secure = status.secure;
    for (const auto& node : status.nodes) {
        cluster.nodes.append({node.id, node.pid, node.port, stateOf(node.state), node.controller, text(node.logDirectory), text(node.logFile),
                              moment(node.sinceMs), text(node.lastExit)});
        for (const auto& directory : node.logDirectories)
            cluster.nodes.last().logDirectories.append(text(directory));
    }
    for (std::size_t i = 1; i < status.listeners.size(); ++i)
        cluster.elsewhere.append(
            {text(status.listeners[i].name), text(status.listeners[i].bootstrapServers), status.listeners[i].port});
    if (status.registry)
        cluster.registry = LocalRegistry{text(status.registry->url), stateOf(status.registry->state),
                                         text(status.registry->lastExit), text(status.registry->logFile)};
    return cluster;
}

// The supervisor has its own deadlines; these are for one that does not answer at all.
constexpr auto kStartTimeout = broker::seconds(400);
constexpr auto kStopTimeout = broker::seconds(60);

/// The engine speaks to the command line; in the window there are fields.
QString forWindow(const std::string& message) {
    QString sentence = text(message);
    static const std::pair<QString, const char*> wordings[] = {
        {u"Create it with --secure, or pass --listen-without-password if this is intended"_s,
         QT_TRANSLATE_NOOP("LocalCluster", "Create a secure cluster, or explicitly allow access without a password.")},
        {u"; choose another with --port, or omit --port to use a free one"_s,
         QT_TRANSLATE_NOOP("LocalCluster", "; choose another port, or leave it empty to use a free one")},
        {u"use --advertise to specify how"_s, QT_TRANSLATE_NOOP("LocalCluster", "specify after the address how")},
        {u"--listen takes"_s, QT_TRANSLATE_NOOP("LocalCluster", "a line takes")},
        {u"--advertise takes"_s, QT_TRANSLATE_NOOP("LocalCluster", "the address must be followed by")},
        {u"--listen: "_s, ""}};
    for (const auto& [option, words] : wordings)
        sentence.replace(option, *words == '\0' ? QString() : QCoreApplication::translate("LocalCluster", words));
    if (!sentence.isEmpty())
        sentence[0] = sentence[0].toUpper();
    return sentence;
}

door::ClusterSpec specOf(const StartOptions& options) {
    door::ClusterSpec spec;
    spec.name = options.name.toStdString();
    spec.brokers = options.brokers;
    spec.firstPort = options.firstPort;
    spec.logDirectories = options.logDirectories;
    spec.racks = options.racks;
    spec.lease = options.lease;
    spec.secure = options.secure;
    spec.onlySettings = options.onlySettings;
    spec.withoutPassword = options.withoutPassword;
    spec.registry = options.registry;
    for (const auto& [key, value] : options.settings)
        spec.settings.emplace_back(key.toStdString(), value.toStdString());
    if (!options.kafkaHome.isEmpty()) {
        spec.engine = door::Engine::Apache;
        spec.kafkaHome = options.kafkaHome.toStdString();
    }
    if (options.listen) {
        spec.listen.emplace();
        for (const auto& [address, advertise] : *options.listen)
            spec.listen->push_back({address.toStdString(), advertise.toStdString()});
    }
    return spec;
}

/// Whether it ran. Waits until everything of it is gone.
broker::Result<bool> stopAndWait(const std::string& name) {
    auto client = door::ClusterClient::connect(name);
    if (!client && client.error().code == broker::ErrorCode::Unavailable)
        return false;
    if (!client)
        return std::unexpected(client.error());
    if (auto stopped = client->call({.action = door::Action::Stop}, kStopTimeout);
        !stopped && stopped.error().code != broker::ErrorCode::Unavailable)
        return std::unexpected(stopped.error());
    TRY(client->waitForEnd(kStopTimeout));
    return true;
}

} // namespace

std::optional<LocalAccess> accessOf(const QString& cluster) {
    const auto access = door::clusterAccess(cluster.toStdString());
    if (!access)
        return std::nullopt;
    LocalAccess found{text(access->passwordFile), {}};
    for (std::size_t i = 0; i < access->users.size(); ++i)
        found.users.append({text(access->users[i].name), text(access->users[i].password), text(access->javaSettings[i]),
                            text(access->librdkafkaSettings[i])});
    return found;
}

QString superUserSettings(const QString& cluster) {
    const auto access = door::clusterAccess(cluster.toStdString());
    return access && !access->librdkafkaSettings.empty() ? text(access->librdkafkaSettings.front()) : QString();
}

QList<std::pair<QString, QString>> registrySettings(const LocalCluster& cluster) {
    if (!cluster.registry)
        return {};
    QList<std::pair<QString, QString>> settings{{u"schema.registry.url"_s, cluster.registry->url}};
    const auto access = cluster.secure
                            ? door::clusterAccess(cluster.name.toStdString())
                            : broker::Result<door::ClusterAccess>(broker::fail(broker::ErrorCode::Unsupported, ""));
    if (access && !access->users.empty()) {
        settings.append(
            {u"basic.auth.user.info"_s, text(access->users.front().name + ':' + access->users.front().password)});
        settings.append({u"schema.registry.ssl.ca.location"_s, text(access->caFile)});
    }
    return settings;
}

QList<std::pair<QString, QString>> registrySettingsAt(const QStringList& servers) {
    for (const auto& name : door::clusterNames()) {
        const auto status = door::recordedStatus(name);
        if (!status || !status->registry)
            continue;
        const auto cluster = clusterOf(*status);
        const QStringList own = cluster.bootstrapServers.split(u',');
        for (const auto& server : servers)
            if (own.contains(server) || own.contains(QString(server).replace(u"127.0.0.1:"_s, u"localhost:"_s)))
                return registrySettings(cluster);
    }
    return {};
}

bool LocalCluster::serving() const {
    return !nodes.isEmpty() && std::ranges::all_of(nodes, [](const LocalNode& node) { return node.state == NodeState::Running; });
}

QStringList LocalCluster::connectedPrograms() const {
    QSet<quint16> ports;
    QSet<qint64> own;
    for (qsizetype i = 0; i < nodes.size(); ++i) {
        ports.insert(nodes[i].port);
        own.insert(nodes[i].pid);
        for (const auto& address : elsewhere)
            ports.insert(static_cast<quint16>(address.port + i));
    }
    return localcluster::connectedPrograms(ports, own);
}

class LocalClusterService::Private {
public:
    /// One supervisor's connection. The newest of a name is the one that counts; older ones only wait for their answers.
    struct Connection {
        QString name;
        door::ClusterClient client;
        std::unique_ptr<QSocketNotifier> notifier;
        std::map<door::RequestId, Done> waiting;
    };

    explicit Private(LocalClusterService* owner)
        : q(owner) {
        refreshSoon.setSingleShot(true);
        refreshSoon.setInterval(0);
        QObject::connect(&refreshSoon, &QTimer::timeout, q, [this] { look(); });
        QObject::connect(&watcher, &QFileSystemWatcher::directoryChanged, q, [this] { refreshSoon.start(); });
    }

    Connection* current(const QString& name) {
        const auto it = std::ranges::find_if(connections.rbegin(), connections.rend(), [&](const auto& one) { return one->name == name; });
        return it == connections.rend() ? nullptr : it->get();
    }

    Connection* adopt(const QString& name, door::ClusterClient client) {
        // An older connection of this name stays: it may hold the lease until the new one's Start has been read.
        auto connection = std::make_unique<Connection>(Connection{name, std::move(client), nullptr, {}});
        Connection* const raw = connection.get();
        raw->notifier = std::make_unique<QSocketNotifier>(raw->client.fd(), QSocketNotifier::Read);
        QObject::connect(raw->notifier.get(), &QSocketNotifier::activated, q, [this, raw] { read(raw); });
        connections.push_back(std::move(connection));
        request(raw, {.action = door::Action::Subscribe}, {});
        return raw;
    }

    void request(Connection* connection, const door::Request& what, Done done) {
        const auto id = connection->client.send(what);
        if (id)
            connection->waiting.emplace(*id, std::move(done));
        else
            later(std::move(done), text(id.error().message));
    }

    void onCluster(const QString& name, const door::Request& what, Done done) {
        if (Connection* const connection = current(name))
            request(connection, what, std::move(done));
        else
            later(std::move(done), LocalClusterService::tr("The cluster %1 is down.").arg(name));
    }

    /// Never from inside the call: who asked has not returned yet.
    void later(Done done, Outcome outcome) {
        if (done)
            QTimer::singleShot(0, q, [done = std::move(done), outcome = std::move(outcome)] { done(outcome); });
    }

    void read(Connection* connection) {
        auto messages = connection->client.receive();
        if (!messages) {
            ended(connection, text(messages.error().message));
            return;
        }
        // The callbacks may start and stop clusters: what this connection needs is taken out before each.
        const QString name = connection->name;
        const bool counts = current(name) == connection;
        std::vector<std::pair<Done, Outcome>> answers;
        QList<LocalClusterEvent> events;
        std::optional<LocalCluster> newest;
        for (auto& message : *messages) {
            if (auto* const event = std::get_if<door::Event>(&message)) {
                newest = clusterOf(event->status);
                if (event->kind == door::EventKind::RegistryChanged)
                    continue;
                const auto node = std::ranges::find(newest->nodes, event->node, &LocalNode::id);
                events.append({name, kindOf(event->kind), event->node, moment(event->atMs), event->expected,
                               event->kind == door::EventKind::NodeNotice ? text(event->logTail)
                               : event->kind == door::EventKind::NodeDied && node != newest->nodes.end()
                                   ? node->lastExit
                                   : QString(),
                               text(event->logTail)});
                continue;
            }
            auto& reply = std::get<door::Reply>(message);
            Outcome outcome;
            if (reply.result)
                newest = clusterOf(*reply.result);
            else
                outcome = text(reply.result.error().message);
            if (const auto it = connection->waiting.find(reply.id); it != connection->waiting.end()) {
                answers.emplace_back(std::move(it->second), std::move(outcome));
                connection->waiting.erase(it);
            }
        }
        QPointer<LocalClusterService> alive(q);
        if (counts && newest)
            publish(*newest);
        for (const auto& event : events)
            if (alive && counts)
                emit q->eventHappened(event);
        for (const auto& [done, outcome] : answers)
            if (alive && done)
                done(outcome);
    }

    void ended(Connection* connection, const QString& why) {
        const QString name = connection->name;
        std::vector<Done> failed;
        for (auto& [id, done] : connection->waiting)
            failed.push_back(std::move(done));
        // Its notifier is on the stack above us.
        connection->notifier->setEnabled(false);
        connection->notifier.release()->deleteLater();
        std::erase_if(connections, [&](const auto& one) { return one.get() == connection; });
        QPointer<LocalClusterService> alive(q);
        look();
        for (const auto& done : failed)
            if (alive && done)
                done(why);
    }

    void publish(const LocalCluster& cluster) {
        const auto it = std::ranges::find(clusters, cluster.name, &LocalCluster::name);
        if (it != clusters.end() && *it == cluster)
            return;
        if (it != clusters.end()) {
            *it = cluster;
        } else {
            clusters.append(cluster);
            std::ranges::sort(clusters, {}, &LocalCluster::name);
        }
        emit q->clusterChanged(cluster.name);
        emit q->clustersChanged();
    }

    /// Which clusters are there, and which of them can be connected to that are not yet?
    void look() {
        if (pretends)
            return;
        const QString root = text(door::stateDirectory()) + u"/clusters"_s;
        // What does not exist cannot be watched, and the first cluster may be somebody else's.
        if (!QFile::exists(root) && QDir().mkpath(root))
            QFile::setPermissions(root, QFile::ReadOwner | QFile::WriteOwner | QFile::ExeOwner);
        QStringList watched{root};
        QStringList names;
        // A cluster is a folder before it is a cluster: one that says nothing yet is watched for what it will say.
        for (const auto& folder : QDir(root).entryList(QDir::Dirs | QDir::NoDotAndDotDot))
            watched.append(root + u'/' + folder);
        for (const auto& one : door::clusterNames()) {
            const QString name = text(one);
            names.append(name);
            if (current(name))
                continue;
            if (auto client = door::ClusterClient::connect(one)) {
                adopt(name, std::move(*client)); // its state comes with the answer
                if (!cluster(name))
                    if (const auto recorded = door::recordedStatus(one))
                        publish(clusterOf(*recorded));
            } else if (const auto recorded = door::recordedStatus(one)) {
                publish(clusterOf(*recorded));
            }
        }
        const auto removed = clusters.removeIf([&](const LocalCluster& one) { return !names.contains(one.name) && !current(one.name); });
        if (removed > 0)
            emit q->clustersChanged();
        const QStringList before = watcher.directories();
        bool fresh = false;
        for (const auto& directory : watched)
            if (!before.contains(directory))
                fresh |= watcher.addPath(directory); // refused while it does not exist: the next look tries again
        if (fresh)
            refreshSoon.start(); // it may have become a cluster between the look and the watch
    }

    /// Blocking work on files and supervisors, on another thread.
    void elsewhere(std::function<broker::Result<void>()> work, std::function<void(Outcome)> done) {
        QtConcurrent::run([work = std::move(work)]() -> Outcome {
            const auto result = work();
            return result ? Outcome() : Outcome(forWindow(result.error().message));
        }).then(q, [this, done = std::move(done)](const Outcome& outcome) {
            look();
            if (done)
                done(outcome);
        });
    }

    /// What can be done only to a cluster that is down. One that ran is started again, whatever came of it.
    void whileDown(const QString& name, std::function<broker::Result<void>()> work, Done done) {
        auto ran = std::make_shared<bool>(false);
        const auto* now = cluster(name);
        const bool leased = now != nullptr && now->leased;
        elsewhere(
            [name = name.toStdString(), work = std::move(work), ran]() -> broker::Result<void> {
                const auto stopped = TRY(stopAndWait(name));
                *ran = stopped;
                return work();
            },
            [this, name, ran, leased, done = std::move(done)](const Outcome& outcome) {
                if (!*ran) {
                    if (done)
                        done(outcome);
                    return;
                }
                StartOptions again;
                again.name = name;
                again.lease = leased;
                q->start(again, [outcome, done](const Outcome& started) {
                    if (done)
                        done(outcome ? outcome : started);
                });
            });
    }

    const LocalCluster* cluster(const QString& name) const {
        const auto it = std::ranges::find(clusters, name, &LocalCluster::name);
        return it == clusters.end() ? nullptr : &*it;
    }

    LocalClusterService* q;
    QList<LocalCluster> clusters;
    std::vector<std::unique_ptr<Connection>> connections; ///< the newest of a name stands last
    QFileSystemWatcher watcher;
    QTimer refreshSoon;
    bool pretends = false; ///< what is shown is made up
    QSet<QString> ours;    ///< started here, to stop with this program
};

LocalClusterService::LocalClusterService(QObject* parent)
    : QObject(parent)
    , d(std::make_unique<Private>(this)) {
    d->look();
}

LocalClusterService::~LocalClusterService() = default;

const QList<LocalCluster>& LocalClusterService::clusters() const { return d->clusters; }

std::optional<LocalCluster> LocalClusterService::cluster(const QString& name) const {
    const auto* found = d->cluster(name);
    return found ? std::optional(*found) : std::nullopt;
}

void LocalClusterService::refresh() { d->look(); }

void LocalClusterService::start(const StartOptions& options, Done done) {
    const auto spec = specOf(options);
    // Choosing ports, writing the directory and starting a process are a few milliseconds, and a lock that another
    // command may hold: not for the interface thread.
    using Started = std::shared_ptr<broker::Result<door::ClusterClient>>;
    QtConcurrent::run(
        [spec] { return std::make_shared<broker::Result<door::ClusterClient>>(door::ClusterClient::start(spec)); })
        .then(this, [this, name = options.name, lease = options.lease,
                     done = std::move(done)](const Started& started) mutable {
            if (!*started) {
                if (done)
                    done(forWindow(started->error().message));
                return;
            }
            if (lease)
                d->ours.insert(name);
            else
                d->ours.remove(name);
            auto* const connection = d->adopt(name, std::move(**started));
            d->request(connection, {.action = door::Action::Start}, std::move(done));
            d->look(); // a new one has a directory to watch
        });
}

void LocalClusterService::stop(const QString& cluster, Done done) { d->onCluster(cluster, {.action = door::Action::Stop}, std::move(done)); }
void LocalClusterService::kill(const QString& cluster, int node, Done done) {
    d->onCluster(cluster, {.action = door::Action::KillNode, .node = node}, std::move(done));
}
void LocalClusterService::pause(const QString& cluster, int node, Done done) {
    d->onCluster(cluster, {.action = door::Action::PauseNode, .node = node}, std::move(done));
}
void LocalClusterService::resume(const QString& cluster, int node, Done done) {
    d->onCluster(cluster, {.action = door::Action::ResumeNode, .node = node}, std::move(done));
}
void LocalClusterService::restart(const QString& cluster, int node, Done done) {
    d->onCluster(cluster, {.action = door::Action::RestartNode, .node = node}, std::move(done));
}
void LocalClusterService::addNode(const QString& cluster, Done done) { d->onCluster(cluster, {.action = door::Action::AddNode}, std::move(done)); }
void LocalClusterService::keepRunning(const QString& cluster, Done done) {
    d->onCluster(cluster, {.action = door::Action::KeepRunning}, std::move(done));
}

void LocalClusterService::setRegistry(const QString& cluster, bool wanted, Done done) {
    if (d->current(cluster) != nullptr) {
        d->onCluster(cluster, {.action = wanted ? door::Action::StartRegistry : door::Action::StopRegistry},
                     std::move(done));
        return;
    }
    door::ClusterSpec spec;
    spec.name = cluster.toStdString();
    spec.registry = wanted;
    d->elsewhere([spec]() -> broker::Result<void> { return door::changeCluster(spec); }, std::move(done));
}

QStringList LocalClusterService::stopWithUs() const {
    QStringList names;
    for (const auto& one : d->clusters)
        if (one.up && one.leased && d->ours.contains(one.name))
            names.append(one.name);
    return names;
}

void LocalClusterService::optionsOf(const QString& cluster,
                                    std::function<void(const StartOptions&, const Outcome&)> deliver) {
    using Read = std::shared_ptr<broker::Result<door::ClusterSpec>>;
    QtConcurrent::run([name = cluster.toStdString()] {
        return std::make_shared<broker::Result<door::ClusterSpec>>(door::clusterSpec(name));
    }).then(this, [deliver = std::move(deliver)](const Read& read) {
        if (!*read) {
            deliver({}, forWindow(read->error().message));
            return;
        }
        const auto& spec = **read;
        StartOptions options;
        options.name = text(spec.name);
        options.brokers = spec.brokers;
        options.firstPort = spec.firstPort;
        options.secure = spec.secure;
        options.kafkaHome = text(spec.kafkaHome);
        options.onlySettings = true;
        for (const auto& [key, value] : spec.settings)
            options.settings.append({text(key), text(value)});
        options.listen.emplace();
        for (const auto& each : *spec.listen)
            options.listen->append({text(each.address), text(each.advertise)});
        deliver(options, {});
    });
}

void LocalClusterService::change(const StartOptions& options, Done done) {
    auto spec = specOf(options);
    spec.engine.reset(); // these stay as they are
    spec.brokers.reset();
    spec.firstPort.reset();
    spec.secure = false;
    // What cannot be is refused before anything is stopped for it.
    auto runs = std::make_shared<bool>(false);
    d->elsewhere(
        [spec, runs]() -> broker::Result<void> {
            const auto changed = door::changeCluster(spec);
            *runs = !changed && changed.error().code == broker::ErrorCode::Busy;
            return *runs ? broker::Result<void>() : changed;
        },
        [this, spec, runs, name = options.name, done = std::move(done)](const Outcome& outcome) {
            if (*runs)
                d->whileDown(name, [spec] { return door::changeCluster(spec); }, done);
            else if (done)
                done(outcome);
        });
}

void LocalClusterService::reset(const QString& cluster, Done done) {
    d->whileDown(cluster, [name = cluster.toStdString()] { return door::resetCluster(name); }, std::move(done));
}

void LocalClusterService::remove(const QString& cluster, Done done) {
    d->elsewhere(
        [name = cluster.toStdString()]() -> broker::Result<void> {
            TRY(stopAndWait(name));
            return door::removeCluster(name);
        },
        std::move(done));
}

void LocalClusterService::restartAll(const QString& cluster, Done done) {
    d->elsewhere(
        [name = cluster.toStdString()]() -> broker::Result<void> {
            auto client = TRY(door::ClusterClient::connect(name));
            const auto now = TRY(client.call({.action = door::Action::Status}, kStopTimeout));
            for (const auto& node : now.nodes)
                TRY(client.call({.action = door::Action::RestartNode, .node = node.id}, kStartTimeout));
            return {};
        },
        std::move(done));
}

void LocalClusterService::replaceDisk(const QString& cluster, int node, Done done) {
    d->onCluster(cluster, {.action = door::Action::ReplaceDisk, .node = node}, std::move(done));
}

void LocalClusterService::upgrade(const QString& cluster,
                                  std::function<void(const QStringList&, const Outcome&)> deliver) {
    auto raised = std::make_shared<QStringList>();
    d->elsewhere(
        [name = cluster.toStdString(), raised]() -> broker::Result<void> {
            const auto levels = TRY(door::upgradeFeatures(name));
            for (const auto& level : levels)
                raised->append(u"%1: %2 → %3"_s.arg(text(level.feature)).arg(level.before).arg(level.after));
            return {};
        },
        [raised, deliver = std::move(deliver)](const Outcome& outcome) { deliver(*raised, outcome); });
}

void LocalClusterService::pretend(const LocalCluster& cluster) {
    d->pretends = true;
    d->publish(cluster);
}

QString LocalClusterService::tailOf(const QString& logFile, int lines) { return text(door::logTail(logFile.toStdString(), lines)); }

QString LocalClusterService::logTail(const QString& cluster, int node, int lines) const {
    const auto* found = d->cluster(cluster);
    if (!found)
        return {};
    const auto it = std::ranges::find(found->nodes, node, &LocalNode::id);
    return it == found->nodes.end() ? QString() : tailOf(it->logFile, lines);
}

} // namespace models::localcluster
