#pragma once
// The front door of the engine: clusters of this machine, by name.
//
// A named cluster is a directory ($SAMSA_HOME/clusters/NAME) with a cluster.json, one directory per node and, while it
// runs, one supervisor process: parent of its brokers, listening on a private Unix socket in that directory. Windows
// and command lines are clients of the supervisor and see the same state. Brokers die with their supervisor.
//
//   auto client = ClusterClient::start({.name = "local", .brokers = 3});   // supervisor up, brokers not yet
//   if (!client) return report(client.error());
//   auto status = client->call({.action = Action::Start}, seconds(60));    // answers when every broker serves
//
// Only types of base/ are seen through this door.

#include "embedded-broker/base/error.h"
#include "embedded-broker/base/ids.h"
#include "embedded-broker/base/time.h"
#include "embedded-broker/platform/descriptor.h"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>

namespace broker::cluster {

using platform::Descriptor;

inline constexpr const char* kDefaultClusterName = "local";
inline constexpr const char* kBeforeResetTag = "before-reset"; ///< The data that the last reset removed.
inline constexpr int kBrokersMax = 9;
inline constexpr int kBrokersDefault = 3;
inline constexpr int kLogDirectoriesMax = 4;

enum class Engine { Samsa, Apache };

/// Legal moves: Stopped -> Starting -> Running <-> Paused; Starting | Running | Paused -> Stopping -> Stopped;
/// any living state -> Killed (we did it) or Crashed (we did not); Killed | Crashed -> Starting.
enum class NodeState {
    Stopped,  ///< not started, or ended cleanly because it was asked to
    Starting, ///< the process runs, its broker does not serve yet
    Running,  ///< registered, unfenced and serving
    Paused,   ///< SIGSTOP: alive, silent
    Stopping, ///< asked to end; controlled shutdown under way
    Killed,   ///< ended by `kill`: no clean shutdown
    Crashed,  ///< ended by itself or by somebody else
};

std::string_view toString(Engine engine);     ///< "samsa", "apache"
std::string_view toString(NodeState state);   ///< "stopped", "starting", "running", ...

struct NodeStatus {
    NodeId id = kNoNode;
    std::int32_t pid = 0; ///< 0 = no process
    std::uint16_t port = 0;
    NodeState state = NodeState::Stopped;
    bool controller = false;      ///< takes part in the quorum
    std::string logDirectory;     ///< the first of log.dirs: partitions and the metadata log
    std::vector<std::string> logDirectories; ///< all of log.dirs
    std::string logFile;          ///< what the process printed
    std::string propertiesFile;   ///< as written at its last start
    WallMs sinceMs = 0;           ///< when the state was entered
    std::string lastExit;         ///< a sentence, empty while it has not died: "ended by signal 9 (Killed)"
    std::string lastNotice;       ///< a sentence about its disk, empty while there was nothing to say since its start
    bool alive() const { return pid != 0; }
    bool operator==(const NodeStatus&) const = default;
};

/// Where clients find the cluster by one listener. The first is the one for programs on this machine.
struct ListenerStatus {
    std::string name;             ///< "PLAINTEXT", "EXTERNAL"
    std::string address;          ///< where it listens; empty or 0.0.0.0: everywhere
    std::uint16_t port = 0;       ///< of the first broker
    std::string bootstrapServers; ///< what clients are given: "host.docker.internal:19112,..."
    std::string protocol;         ///< "PLAINTEXT", "SASL_SSL"
    bool operator==(const ListenerStatus&) const = default;
};

/// The schema registry that runs beside the brokers.
struct RegistryStatus {
    std::string url; ///< for programs on this machine: "http://localhost:19101"
    std::uint16_t port = 0;
    NodeState state = NodeState::Stopped;
    std::int32_t pid = 0; ///< 0 = no process
    WallMs sinceMs = 0;   ///< when the state was entered
    std::string logFile;
    std::string lastExit; ///< a sentence, empty while it has not died
    /// By listener, for programs elsewhere: {"EXTERNAL", "http://host.docker.internal:19101"}.
    std::vector<std::pair<std::string, std::string>> elsewhere;
    bool operator==(const RegistryStatus&) const = default;
};

struct ClusterStatus {
    std::string name;
    std::string bootstrapServers; ///< "localhost:19092,localhost:19093"
    std::string dataDirectory;    ///< the cluster's directory
    std::string clusterId;
    Engine engine = Engine::Samsa;
    std::int32_t supervisorPid = 0; ///< 0 = the cluster is down
    bool leased = false;            ///< stops when the window or command that started it ends
    bool ephemeral = false;         ///< thrown away when it stops
    bool secure = false;            ///< SASL_SSL and ACLs: see clusterAccess
    std::vector<NodeStatus> nodes;  ///< by id
    std::vector<ListenerStatus> listeners;  ///< of clients; empty when an older supervisor does not say
    std::optional<RegistryStatus> registry; ///< none: the cluster has none
    bool ownerOnly = false;                 ///< Its brokers refuse the other users of this machine.
    /// Whose clients were refused since the supervisor started, oldest first: "nobody (65534)".
    std::vector<std::string> refusedUsers = {};
    bool up() const { return supervisorPid != 0; }
    /// Every node serves.
    bool serving() const;
    bool operator==(const ClusterStatus&) const = default;
};

/// One more address to listen on, for containers, virtual machines and other machines.
struct ListenSpec {
    std::string address;   ///< "172.17.0.1", "0.0.0.0", or "NAME://ADDRESS:PORT" with the first broker's port
    std::string advertise; ///< the host, or HOST:PORT, that clients there are told; empty: the address itself
};

/// What a cluster shall be. Of a cluster that exists only `settings` and `listen` may change, and only while it is
/// down.
struct ClusterSpec {
    std::string name = kDefaultClusterName; ///< [A-Za-z0-9._-], 1 to 64 characters, not beginning with '.' or '-'
    std::optional<int> brokers;             ///< [1, kBrokersMax]; of a new cluster kBrokersDefault
    std::optional<std::uint16_t> firstPort; ///< client ports are consecutive; searched when not given, then kept
    std::vector<std::pair<std::string, std::string>> settings; ///< broker properties of every node, over the defaults
    std::optional<Engine> engine;           ///< of a new cluster Samsa
    std::string kafkaHome;                  ///< Engine::Apache: the directory that has libs/
    bool lease = false;     ///< the cluster stops when this client's connection ends, until Action::KeepRunning
    bool ephemeral = false; ///< new, and removed with all its data when it stops (`cluster run`)
    bool secure = false;    ///< a new cluster speaks SASL_SSL, with a CA, certificates, users and ACLs of its own
    /// Beside localhost, where every cluster listens; replaces what was given before. Only "localhost": nowhere else.
    /// "127.0.0.1" adds no listener, but opens those on this machine to all its users.
    std::optional<std::vector<ListenSpec>> listen;
    bool onlySettings =
        false; ///< `settings` are all there are: what else an existing cluster has goes back to its default
    bool withoutPassword = false; ///< confirmed: whoever reaches those addresses may do everything (see openAddresses)
    std::optional<bool>
        registry; ///< a schema registry beside the brokers. Of a running cluster: see Action::StartRegistry
    std::uint16_t registryPort = 0;         ///< 0: as it was, or one of the cluster's own
    std::optional<int> logDirectories = {}; ///< per broker, [1, kLogDirectoriesMax]; of a new cluster 1
    std::optional<int> racks = {};          ///< brokers take turns among them, [0, kBrokersMax]; of a new cluster none
    std::string from = {}; ///< "NAME@TAG": the new cluster is a fork of that snapshot, and has its shape.
};

struct ClusterUser {
    std::string name;
    std::string password; ///< a secret
};

/// How clients get into a secure cluster. Holds secrets: never log it.
struct ClusterAccess {
    std::string caFile;             ///< PEM
    std::string passwordFile;       ///< JSON: the users and their passwords
    std::vector<ClusterUser> users; ///< the first is a super user
    /// Of each user, beside `users`: a file of client settings, for Java's clients and for librdkafka's.
    std::vector<std::string> javaSettings;
    std::vector<std::string> librdkafkaSettings;
};

enum class Action {
    Status,
    Start,       ///< every node that is not alive; answers when all serve. If the first start fails the supervisor ends
    Stop,        ///< every node, at most 1 s of controlled shutdown each and all at once, then the supervisor
    KillNode,    ///< SIGKILL; answers when it is dead
    PauseNode,   ///< SIGSTOP; answers when it stands still
    ResumeNode,  ///< SIGCONT
    StartNode,   ///< one that is dead; answers when it serves
    StopNode,    ///< cleanly
    RestartNode, ///< cleanly (a killed one simply starts); answers when it serves
    AddNode,     ///< one more broker; answers when it serves
    ReplaceDisk, ///< starts a dead one whose disk is lost on an empty one, to be filled from the others; answers when
                 ///< it serves
    KeepRunning, ///< ends the lease: the cluster outlives this client
    StartRegistry, ///< gives the cluster a schema registry for good; answers when it serves
    StopRegistry,  ///< and takes it away; the schemas stay in the cluster
    Subscribe,     ///< from now on events arrive on this connection
    OpenLab,       ///< After the answer, this connection carries the lab's calls (lab_client.h).
};

struct Request {
    Action action = Action::Status;
    NodeId node = kNoNode; ///< for the ...Node actions except AddNode
    std::uint16_t port = 0; ///< StartRegistry: where it listens; 0: as it was, or one of the cluster's own
};

using RequestId = std::int64_t;

struct Reply {
    RequestId id = 0;
    Result<ClusterStatus> result; ///< the state after the action, or why it could not be done
};

enum class EventKind {
    NodeStarting,
    NodeReady,
    NodeDied,
    NodeStopped,
    NodePaused,
    NodeResumed,
    NodeAdded,
    ClusterStopping,
    NodeNotice,
    RegistryChanged
};
std::string_view toString(EventKind kind);

struct Event {
    EventKind kind = EventKind::NodeDied;
    NodeId node = kNoNode; ///< A NodeNotice without one says that a client was refused.
    WallMs atMs = 0;
    std::optional<int> exitCode; ///< NodeDied, NodeStopped
    std::optional<int> signal;   ///< NodeDied by one
    bool expected = false;       ///< NodeDied: by our own Kill
    std::string logTail;         ///< NodeDied unexpectedly: the last lines of its log; NodeNotice: the sentence
    ClusterStatus status;        ///< after it
};

using Message = std::variant<Reply, Event>;

/// A connection to one supervisor. One owner, one thread; fd() can be watched by any event loop for reading.
class ClusterClient {
public:
    /// Connects to a running cluster. NoSuchCluster: no such cluster. Unavailable: it is down.
    static Result<ClusterClient> connect(const std::string& name);
    /// Connects to the cluster, creating its directory and starting its supervisor where needed. The brokers start with
    /// Action::Start. Takes a few milliseconds. InvalidArgument, Busy (ports), Unsupported: sentences for people.
    static Result<ClusterClient> start(const ClusterSpec& spec);

    ClusterClient(ClusterClient&& other) noexcept;
    ClusterClient& operator=(ClusterClient&& other) noexcept;
    ~ClusterClient();

    [[nodiscard]] int fd() const { return m_fd; }

    /// Sends without waiting for the answer.
    Result<RequestId> send(const Request& request);
    /// What has arrived; never waits. Unavailable when the supervisor is gone (what arrived before it comes first).
    Result<std::vector<Message>> receive();
    /// Sends and waits for the answer; events that arrive meanwhile are kept for receive().
    Result<ClusterStatus> call(const Request& request, Duration timeout);
    /// Waits until the supervisor has ended and everything of it is gone: after Action::Stop.
    Result<void> waitForEnd(Duration timeout);

private:
    explicit ClusterClient(int fd);
    Result<void> readAvailable();

    int m_fd = -1;
    RequestId m_lastId = 0;
    bool m_ended = false;
    bool m_lease = false;
    std::string m_in; ///< bytes of a line that is not whole yet
    std::vector<Message> m_pending;
    std::vector<Descriptor> m_portReservations; ///< See preflight.h. They end with the connection.
};

/// Where all state lives: $SAMSA_HOME, else $XDG_DATA_HOME/samsa, else ~/.local/share/samsa.
std::string stateDirectory();
std::string clusterDirectory(const std::string& name);

/// The names of all clusters that have a directory, sorted. Never waits for a supervisor.
std::vector<std::string> clusterNames();
/// What is on disk of a cluster, as if it were down: for those who then connect without waiting. NoSuchCluster.
Result<ClusterStatus> recordedStatus(const std::string& name);

// The next two ask the supervisors and wait for their answers.
/// Every cluster that has a directory, by name, running or not.
Result<std::vector<ClusterStatus>> listClusters();
/// One of them. NoSuchCluster when there is none of that name.
Result<ClusterStatus> clusterStatus(const std::string& name);
/// Of a secure cluster, from its files. NoSuchCluster when there is none of that name, Unsupported when it is not
/// secure.
Result<ClusterAccess> clusterAccess(const std::string& name);
struct FeatureLevel {
    std::string feature; ///< "transaction.version"
    int before = 0;
    int after = 0;
};
/// Raises every feature of a running cluster to the highest level that its nodes have: one made by an older engine
/// stays at its old levels until somebody asks for this. Answers what was raised. Unavailable: a node is down;
/// Unsupported: Apache Kafka has a tool of its own. With `wanted`, each "FEATURE=LEVEL", only those features are
/// raised.
Result<std::vector<FeatureLevel>> upgradeFeatures(const std::string& name, const std::vector<std::string>& wanted = {});
/// Where a cluster would newly be open, without a password, to whoever reaches this machine: ClusterClient::start
/// refuses that until `withoutPassword` says that it is meant. Empty when it is secure, listens on localhost only, or
/// did so already.
std::vector<std::string> openAddresses(const ClusterSpec& spec);
/// Action::ReplaceDisk for a stopped cluster: at its next start. Busy while it runs.
Result<void> replaceDisk(const std::string& name, NodeId node);
/// What an existing cluster was made with, to be shown and changed. NoSuchCluster.
Result<ClusterSpec> clusterSpec(const std::string& name);
/// Gives a stopped cluster the settings and listeners of `spec`, without starting it. Refused as by
/// ClusterClient::start, and then nothing changes. Busy: they are good, and the cluster runs.
Result<void> changeCluster(const ClusterSpec& spec);
/// Removes a stopped cluster's data; its name, ports, settings and snapshots stay. Busy while it runs.
/// With `keepsSnapshot`, the data becomes the snapshot "before-reset" if canUndoReset(). Returns whether it did.
Result<bool> resetCluster(const std::string& name, bool keepsSnapshot = false);
/// Whether the cluster has data that a snapshot can hold, and no broker has more than 100 MB of it.
bool canUndoReset(const std::string& name);
/// Removes a stopped cluster altogether. Busy while it runs.
Result<void> removeCluster(const std::string& name);
/// The last `lines` lines of a text file that begin at byte `from` or later, at most 64 KiB of it; empty when there is none.
std::string logTail(const std::string& path, int lines, std::int64_t from = 0);

/// The one JSON object that `--json` prints (two-space indentation, no final newline).
std::string toJson(const ClusterStatus& status);
/// The same with caFile and users, passwords included.
std::string toJson(const ClusterStatus& status, const ClusterAccess& access);
std::string toJson(const std::vector<ClusterStatus>& clusters); ///< {"clusters": [...]}

} // namespace broker::cluster
