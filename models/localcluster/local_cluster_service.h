#pragma once
// The face of local clusters towards the window: snapshots and signals over embedded-broker/cluster.
//
// Lives on the interface thread; one connection per running cluster, watched by a QSocketNotifier, so nothing here
// waits. A cluster started here holds a lease: it stops when the window ends, unless keepRunning() was called.

#include <QDateTime>
#include <QList>
#include <QObject>
#include <QString>
#include <functional>
#include <memory>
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
    bool operator==(const LocalNode&) const = default;
};

/// One more place where clients find the cluster: from containers, other machines.
struct LocalAddress {
    QString name; ///< "EXTERNAL"
    QString bootstrapServers;
    quint16 port = 0; ///< where the first broker listens; the others follow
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

struct LocalCluster {
    QString name;
    QString bootstrapServers;
    QString dataDirectory;
    QString engine; ///< "samsa" or "apache"
    bool up = false;     ///< a supervisor runs
    bool leased = false; ///< ends with the program that started it
    bool secure = false; ///< SASL_SSL and ACLs: see superUserSettings
    QList<LocalNode> nodes;
    QList<LocalAddress> elsewhere;         ///< beside localhost
    std::optional<LocalRegistry> registry; ///< none: it has none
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

/// The file of librdkafka's settings by which a secure cluster's super user connects; empty where there is none. Reads files: off the interface thread.
QString superUserSettings(const QString& cluster);

/// The settings by which clients reach a local cluster's schema registry, its login among them, by the names of
/// models/registry. Empty: it has none. Of a secure cluster it reads files: off the interface thread.
QList<std::pair<QString, QString>> registrySettings(const LocalCluster& cluster);
/// The same of the local cluster that has one of these addresses ("localhost:19092"). Reads files.
QList<std::pair<QString, QString>> registrySettingsAt(const QStringList& servers);

/// An outcome: no value = done; else the reason, a sentence.
using Outcome = std::optional<QString>;
using Done = std::function<void(Outcome)>;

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
    QString kafkaHome; ///< not empty: Apache Kafka from there
    bool lease = true;
    bool secure = false; ///< a new one speaks SASL_SSL, with users and ACLs of its own
    std::optional<bool> registry;           ///< a schema registry beside the brokers; none: as it is
    std::optional<int> logDirectories = {}; ///< per broker, of a new cluster
    std::optional<int> racks = {};          ///< of a new cluster
};

class LocalClusterService : public QObject {
    Q_OBJECT
public:
    explicit LocalClusterService(QObject* parent = nullptr);
    ~LocalClusterService() override;

    /// Every cluster of this machine, by name. Changes are told by clustersChanged().
    [[nodiscard]] const QList<LocalCluster>& clusters() const;
    [[nodiscard]] std::optional<LocalCluster> cluster(const QString& name) const;

    /// Looks at the clusters' directory again. Needed only by the impatient: what others start, stop, make and remove is
    /// noticed through the file system. Cheap.
    void refresh();

    // Each answers through `done` on the interface thread, later; never called when the service is destroyed first.
    void start(const StartOptions& options, Done done = {});
    void stop(const QString& cluster, Done done = {});
    void kill(const QString& cluster, int node, Done done = {});
    void pause(const QString& cluster, int node, Done done = {});
    void resume(const QString& cluster, int node, Done done = {});
    void restart(const QString& cluster, int node, Done done = {});
    void addNode(const QString& cluster, Done done = {});
    void keepRunning(const QString& cluster, Done done = {});
    /// Gives it a schema registry, or takes that away; the brokers go on. Of one that is down: from its next start on.
    void setRegistry(const QString& cluster, bool wanted, Done done = {});
    /// Those that run and stop when this program ends.
    [[nodiscard]] QStringList stopWithUs() const;

    /// What an existing cluster was made with.
    void optionsOf(const QString& cluster,
                   std::function<void(const StartOptions& options, const Outcome& problem)> deliver);
    /// Gives it the settings and listeners of `options`; one that runs is stopped for that and started again. What
    /// cannot be is refused, and nothing changes.
    void change(const StartOptions& options, Done done = {});
    /// Deletes all its data; name, ports and settings stay. One that runs is stopped for that and started again.
    void reset(const QString& cluster, Done done = {});
    /// Stops it and deletes it with all its data.
    void remove(const QString& cluster, Done done = {});
    /// Every broker, one after the other, so that the cluster goes on serving.
    void restartAll(const QString& cluster, Done done = {});
    /// Starts a broker whose disk is lost on an empty one, to be filled from the others.
    void replaceDisk(const QString& cluster, int node, Done done = {});
    /// Raises its feature levels to those of this version; `raised` has a line for each that was lower.
    void upgrade(const QString& cluster,
                 std::function<void(const QStringList& raised, const Outcome& problem)> deliver);

    /// The last lines that a node printed. Reads a file: not for the interface thread, see tailOf.
    [[nodiscard]] QString logTail(const QString& cluster, int node, int lines = 200) const;
    /// The last lines of a node's log file (LocalNode::logFile). Any thread.
    [[nodiscard]] static QString tailOf(const QString& logFile, int lines);

signals:
    void clustersChanged();
    void clusterChanged(const QString& name);
    void eventHappened(const models::localcluster::LocalClusterEvent& event);

private:
    friend struct LocalFiller; ///< tests/support: shows clusters that nobody has to start
    void pretend(const LocalCluster& cluster);
    class Private;
    std::unique_ptr<Private> d;
};

} // namespace models::localcluster

Q_DECLARE_METATYPE(models::localcluster::LocalClusterEvent)
