#pragma once
// One named cluster's supervisor: the parent of its brokers. One thread, one loop, woken by events only: a client's
// bytes, a child's death, a "ready" through a pipe, a deadline. It never polls and never sleeps.

#include "embedded-broker/cluster/cluster_file.h"
#include "embedded-broker/cluster/engine.h"
#include "embedded-broker/cluster/wire.h"
#include "embedded-broker/platform/poller.h"

#include <functional>
#include <map>
#include <memory>

namespace broker::cluster {

class Faults;
class LabHub;

class Supervisor {
public:
    /// `lock` is the held supervisor.lock. `firstConnection` (or -1) is the socket of the client that started us.
    Supervisor(ClusterPaths paths, ClusterFile file, Descriptor lock, int firstConnection);
    ~Supervisor();

    /// Until the cluster is stopped: the process's exit code.
    int run();

private:
    /// How far a snapshot has stopped a node. Nobody is told of it, unlike of a pause.
    enum class Freeze { None, Signalled, Standing };
    struct Hold;
    struct Node {
        NodePlan plan;
        NodeState state = NodeState::Stopped;
        platform::Pid pid = 0;
        Descriptor ready;
        std::string readyText;   ///< what came through `ready` and is no whole line yet
        bool formatting = false; ///< Apache: the process is StorageTool
        bool served = false;     ///< since this start: where Paused goes back to
        Freeze freeze = Freeze::None;
        bool killWanted = false;
        bool startAgain = false; ///< a restart: start when dead
        WallMs sinceMs = 0;
        std::string lastExit;
        bool overdue = false; ///< The supervisor has killed it for missing its deadline.
        std::string lastNotice;
        bool hasUnreadableLog = false; ///< One of its coordinators has failed to load its log.
        std::string lastTail;    ///< of the log, at an unexpected death
        std::int64_t logFrom = 0; ///< size of the log when this start began
        Instant deadline{};      ///< Starting: gives up; Stopping: SIGKILL. Zero = none
    };
    /// The schema registry. One that ends by itself is started again.
    struct RegistryChild {
        NodeState state = NodeState::Stopped;
        platform::Pid pid = 0;
        Descriptor ready;
        std::string readyText; ///< The line that is arriving through `ready`.
        bool served = false;   ///< since this start
        int failures = 0;      ///< starts in a row that came to nothing
        WallMs sinceMs = 0;
        std::string lastExit;
        std::string lastTail;
        std::int64_t logFrom = 0;
        Instant deadline{}; ///< Starting: gives up; Stopping: SIGKILL. Zero = none
        Instant again{};    ///< when it is started again. Zero = not by itself
    };
    struct Client {
        Descriptor fd;
        std::string in;
        std::string out;
        bool owesProof = false; ///< On Windows, a client's first bytes prove that it is trusted.
        bool lease = false;
        bool subscribed = false;
        bool lab = false; ///< The lab takes the connection over at the end of this turn.
    };
    /// A request that is answered when its node, or every node, has got there.
    struct Waiting {
        int client = -1; ///< its descriptor
        IncomingRequest request;
        bool firstStart = false;
        std::vector<NodeId> started; ///< Start: those that this request started
        std::string lost;            ///< Start: which were not, for want of their disks
    };

    bool listen();
    void watch(int fd);
    void unwatch(Descriptor& descriptor); ///< It closes it, too.
    void handleEvent(const platform::Poller::Event& event);
    void accept();
    void readClient(int fd);
    void writeClient(Client& client);
    void dropClient(int fd);
    void answer(int clientFd, const Reply& reply);
    void act(const Request& request, std::function<void(Result<void>)> done);
    void handle(int clientFd, const IncomingRequest& request);
    void begin(int clientFd, const IncomingRequest& request);
    Result<bool> settled(const Waiting& waiting);
    [[nodiscard]] bool canDoWithoutLost() const;
    void settleAll();
    void finishStart(const Waiting& waiting, bool succeeded);

    Node* node(NodeId id);
    Result<void> startNode(Node& node);
    Result<void> launch(Node& node);
    void stopNode(Node& node);
    void killNode(Node& node);
    Result<void> addNode(const IncomingRequest& request);
    void readReady(Node& node);
    void readNotices(Node& node);
    /// Takes a line of a broker or the registry, and ignores it unless it reports a refused client.
    void noteRefusal(std::string_view line);
    void enter(Node& node, NodeState state, std::optional<EventKind> event);
    void reap();
    void died(Node& node, platform::Ending ending);
    void startAgainIfWanted(Node& node);
    void stopAll();
    void addSnapshotCalls();
    void freezeNodes();
    void stopForRewind();
    void settleHold();
    /// Does nothing if there is no hold. After a committed rewind, `done` runs when the brokers serve again.
    void releaseHold(std::function<void(Result<void>)> done = {});
    /// Finishes a rewind that was committed, here or before a crash.
    Result<void> completeRewind();
    Result<void> startRegistry();
    void stopRegistry();
    void tryRegistry();
    Result<void> changeRegistry(const Request& request);
    [[nodiscard]] Result<bool> registrySettled() const;
    void enterRegistry(NodeState state);
    void readRegistryReady();
    void registryDied(platform::Ending ending);
    void checkDeadlines();
    [[nodiscard]] Duration untilNextDeadline() const;
    static std::string describeExit(platform::Ending ending);
    void leaseEnded();
    void publish(Event event);
    ClusterStatus status() const;
    void cleanUp();

    ClusterPaths m_paths;
    ClusterFile m_file;
    Descriptor m_lock;
    platform::Poller m_poller;
    platform::SignalWatch m_signals{
        {platform::Signal::Child, platform::Signal::Terminate, platform::Signal::Interrupt}};
    Descriptor m_listener;
    std::map<int, Client> m_clients; ///< by descriptor
    std::vector<int> m_gone;         ///< clients to forget when no handler is using them
    std::vector<std::unique_ptr<Node>> m_nodes;
    RegistryChild m_registry;
    std::vector<std::string> m_refusedUsers;
    std::vector<Waiting> m_waiting;
    std::unique_ptr<LabHub> m_lab;
    Faults* m_faults = nullptr; ///< It belongs to the lab.
    /// The lab's requests that are waiting for an answer. They have negative numbers in place of a descriptor.
    std::map<int, std::function<void(Result<void>)>> m_labRequests;
    int m_lastLabRequest = -1;
    std::shared_ptr<Hold> m_hold; ///< While a snapshot or a rewind needs the nodes' files to itself.
    bool m_heldStopped = false;   ///< The hold is a rewind's, for which all processes end.
    std::vector<std::pair<int, IncomingRequest>> m_postponed; ///< Until the hold ends; with the client's descriptor.
    bool m_keep = false;      ///< outlives its clients
    bool m_everServed = false;
    bool m_stopping = false;
};

/// `samsa-supervisor --directory DIR [--connection FD | --creator FD]`: takes the lock, detaches, runs. A creator is
/// still writing the directory and sends one byte when it has finished. If it goes away instead, the directory goes
/// too.
int supervisorMain(int argc, char** argv);

} // namespace broker::cluster
