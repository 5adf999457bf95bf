#pragma once
// The clusters of this computer as plain values, and what can be read about them without an event loop.

#include "models/base/error.h"

#include <QDateTime>
#include <QStringList>
#include <optional>

namespace models::localcluster {

enum class NodeState { Stopped, Starting, Running, Paused, Stopping, Killed, Crashed };

struct LocalNode {
    int id = -1;
    qint64 pid = 0; ///< 0 = no process
    quint16 port = 0;
    NodeState state = NodeState::Stopped;
    bool controller = false;
    QString logDirectory;
    QString logFile;
    QDateTime since; ///< when the state was entered
    QString lastExit;
    QStringList logDirectories = {}; ///< all of them; `logDirectory` is the first
    QString loss = {};               ///< What the broker has reported about lost records since its start.
    bool operator==(const LocalNode&) const = default;
};

/// One more place where clients find the cluster: from containers, other machines.
struct LocalAddress {
    QString name; ///< "EXTERNAL"
    QString bootstrapServers;
    quint16 port = 0;      ///< where the first broker listens; the others follow
    QString protocol = {}; ///< "PLAINTEXT", "SASL_PLAINTEXT"
    bool operator==(const LocalAddress&) const = default;
};

/// The schema registry beside its brokers.
struct LocalRegistry {
    QString url; ///< "http://localhost:19101"
    NodeState state = NodeState::Stopped;
    QString lastExit; ///< why it does not run, a sentence; empty: nothing happened
    QString logFile;
    bool operator==(const LocalRegistry&) const = default;
};

/// Why Samsa itself keeps a cluster's brokers from answering.
enum class Pause { None, Snapshot, Rewind };

struct LocalCluster {
    QString name;
    QString bootstrapServers;
    QString dataDirectory;
    QString engine;      ///< "samsa" or "apache"
    bool up = false;     ///< a supervisor runs
    bool leased = false; ///< ends with the program that started it
    bool secure = false; ///< SASL_SSL and ACLs: see superUserSettings
    QList<LocalNode> nodes;
    QList<LocalAddress> elsewhere;         ///< beside localhost
    std::optional<LocalRegistry> registry; ///< none: it has none
    QString clusterId = {};                ///< It changes when the cluster's data is deleted.
    bool unanswered = false;               ///< Its supervisor has not said yet which brokers are up.
    Pause pause = Pause::None;             ///< It lasts a few seconds longer, until clients have their answers again.
    [[nodiscard]] bool serving() const;
    /// Programs of others that are connected to it now: see connected_programs.h.
    [[nodiscard]] QStringList connectedPrograms() const;
    bool operator==(const LocalCluster&) const = default;
};

/// A broker that died, started to serve, was paused...: for timelines and notices.
struct LocalClusterEvent {
    enum Kind {
        NodeStarting,
        NodeReady,
        NodeDied,
        NodeStopped,
        NodePaused,
        NodeResumed,
        NodeAdded,
        ClusterStopping,
        NodeNotice
    };
    QString cluster;
    Kind kind = NodeDied;
    int node = -1;
    QDateTime at;
    bool expected = false; ///< died because it was asked to be killed
    QString reason;        ///< of a death: "ended by signal 9 (Killed)"; of a notice: what is wrong, a sentence
    QString logTail;       ///< of an unexpected death
};

/// Who may log in to a secure cluster, and by which files. Holds passwords: never log it.
struct LocalUser {
    QString name;
    QString password;
    QString javaSettings;       ///< a file for Java's clients and tools
    QString librdkafkaSettings; ///< and one for librdkafka's
};
struct LocalAccess {
    QString passwordFile;
    QList<LocalUser> users; ///< the first may do everything
};
/// None: the cluster is not secure, or its files are missing. Reads files: off the interface thread.
std::optional<LocalAccess> accessOf(const QString& cluster);

/// The file of librdkafka's settings by which a secure cluster's super user connects; empty where there is none. Reads
/// files: off the interface thread.
QString superUserSettings(const QString& cluster);

/// The settings by which clients reach a local cluster's schema registry, its login among them, by the names of
/// models/registry. Empty: it has none. Of a secure cluster it reads files: off the interface thread.
QList<std::pair<QString, QString>> registrySettings(const LocalCluster& cluster);
/// The same for the running local cluster that has one of these addresses. Reads files.
QList<std::pair<QString, QString>> registrySettingsAt(const QStringList& servers);

/// One more address to listen on, for containers, virtual machines and other machines.
struct Listener {
    QString address;   ///< "172.17.0.1", "0.0.0.0", or "NAME://ADDRESS:PORT"
    QString advertise; ///< what clients there connect to, HOST or HOST:PORT; empty = the address itself
    bool operator==(const Listener&) const = default;
};

struct StartOptions {
    QString name = QStringLiteral("local");
    std::optional<quint16> firstPort;      ///< of a new cluster; the others follow. None: free ones are found
    std::optional<QList<Listener>> listen; ///< beside localhost, instead of those that it has; none: as it is
    bool onlySettings = false;             ///< what is not among `settings` goes back to its default
    bool withoutPassword = false;          ///< confirmed: whoever reaches `listen` may do everything
    std::optional<int> brokers;
    QList<std::pair<QString, QString>> settings; ///< broker properties of every node
    QString kafkaHome;                           ///< not empty: Apache Kafka from there
    bool lease = true;
    bool secure = false;                    ///< a new one speaks SASL_SSL, with users and ACLs of its own
    std::optional<bool> registry;           ///< a schema registry beside the brokers; none: as it is
    std::optional<int> logDirectories = {}; ///< per broker, of a new cluster
    std::optional<int> racks = {};          ///< of a new cluster
};

/// The names of all local clusters, sorted. Reads files.
QStringList clusterNames();
/// Asks the cluster's supervisor, and blocks. NotFound if there is no such cluster.
Result<LocalCluster> findCluster(const QString& name);
/// The running local cluster that has one of these addresses, such as "localhost:19092". Blocks.
std::optional<LocalCluster> runningClusterAt(const QStringList& servers);
/// What an existing cluster was created with. Reads files.
Result<StartOptions> startOptionsOf(const QString& name);

} // namespace models::localcluster
