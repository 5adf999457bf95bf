#include "models/localcluster/local_cluster_service.h"

#include "embedded-broker/cluster/pause_marks.h"
#include "embedded-broker/platform/files.h"
#include "models/base/task.h"
#include "models/localcluster/engine_types.h"

#include <QDir>
#include <QFile>
#include <QFileSystemWatcher>
#include <QPointer>
#include <QSet>
#include <QSocketNotifier>
#include <QTimer>
#include <algorithm>
#include <map>
#include <vector>

namespace models::localcluster {

using namespace Qt::StringLiterals;

namespace {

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

Pause pauseOf(const LocalCluster& cluster) {
    const auto has = [&cluster](const char* mark) {
        return cluster.up && platform::exists(door::clusterDirectory(cluster.name.toStdString()) + '/' + mark);
    };
    return has(door::kSnapshotPauseMark) ? Pause::Snapshot : has(door::kRewindPauseMark) ? Pause::Rewind : Pause::None;
}

} // namespace

class LocalClusterService::Private {
public:
    /// One supervisor's connection. The newest of a name is the one that counts; older ones only wait for their answers.
    struct Connection {
        QString name;
        door::ClusterClient client;
        std::unique_ptr<QSocketNotifier> notifier;
        std::map<door::RequestId, Done> waiting;
        std::size_t refusalsTold = 0;
    };

    /// Adds a notice without a node for each refused user who is new to this connection. Its reason is the user.
    static void addRefusals(Connection& connection, const door::ClusterStatus& status,
                            QList<LocalClusterEvent>& events) {
        for (auto& told = connection.refusalsTold; told < status.refusedUsers.size(); ++told)
            events.append({connection.name,
                           LocalClusterEvent::NodeNotice,
                           -1,
                           QDateTime::currentDateTime(),
                           false,
                           text(status.refusedUsers[told]),
                           {}});
    }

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
            later(std::move(done), messageText(id.error().message));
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
            ended(connection, messageText(messages.error().message));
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
                addRefusals(*connection, event->status, events);
                const bool isRefusal = event->kind == door::EventKind::NodeNotice && event->node == broker::kNoNode;
                if (isRefusal || event->kind == door::EventKind::RegistryChanged)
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
            if (reply.result) {
                newest = clusterOf(*reply.result);
                addRefusals(*connection, *reply.result, events);
            } else {
                outcome = messageText(reply.result.error().message);
            }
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

    void publish(LocalCluster cluster) {
        if (!pretends)
            cluster.pause = pauseOf(cluster);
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

    /// A cluster whose supervisor took the connection is not stopped, but none of its brokers is known to serve yet.
    static LocalCluster untilItAnswers(LocalCluster cluster) {
        cluster.up = true;
        cluster.unanswered = true;
        for (auto& node : cluster.nodes)
            node.state = NodeState::Starting;
        return cluster;
    }

    /// Which clusters are there, and which of them can be connected to that are not yet?
    void look() {
        if (pretends)
            return;
        const QString root = text(door::stateDirectory()) + u"/clusters"_s;
        // What does not exist cannot be watched, and the first cluster may be somebody else's.
        platform::makeDirectories(QFile::encodeName(root).toStdString());
        QStringList watched{root};
        QStringList names;
        // A cluster is a folder before it is a cluster: one that says nothing yet is watched for what it will say.
        for (const auto& folder : QDir(root).entryList(QDir::Dirs | QDir::NoDotAndDotDot))
            watched.append(root + u'/' + folder);
        for (const auto& one : door::clusterNames()) {
            const QString name = text(one);
            names.append(name);
            if (current(name)) {
                if (const auto* known = cluster(name))
                    publish(*known); // A pause may have begun or ended.
                continue;
            }
            if (auto client = door::ClusterClient::connect(one)) {
                adopt(name, std::move(*client)); // its state comes with the answer
                if (!cluster(name))
                    if (const auto recorded = door::recordedStatus(one))
                        publish(untilItAnswers(clusterOf(*recorded)));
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
        task::run(
            q,
            [work = std::move(work)]() -> Outcome {
                const auto result = work();
                return result ? Outcome() : Outcome(forWindow(result.error().message));
            },
            [this, done = std::move(done)](const Outcome& outcome) {
                look();
                if (done)
                    done(outcome);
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
    task::run(
        this,
        [spec] { return std::make_shared<broker::Result<door::ClusterClient>>(door::ClusterClient::start(spec)); },
        [this, name = options.name, lease = options.lease, done = std::move(done)](const Started& started) mutable {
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
    task::run(
        this, [cluster] { return startOptionsOf(cluster); },
        [deliver = std::move(deliver)](const Result<StartOptions>& options) {
            deliver(options.value_or(StartOptions()), options ? Outcome() : Outcome(options.error().why));
        });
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
