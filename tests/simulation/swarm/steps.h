#pragma once
// Carries out the steps of a plan. It owns the clients, because some steps end them.

#include "tests/simulation/swarm/admin.h"
#include "tests/simulation/swarm/damage.h"
#include "tests/support/simulation/sim_snapshot.h"

namespace tests::swarm {

class Steps {
public:
    explicit Steps(Stage& stage);

    /// Starts those that are not running.
    void startClients();
    /// Waits until the step is due, and takes it. Returns false if it does not apply to the cluster as it is then.
    bool take(const Line& step);
    /// Ends every fault, and starts every node.
    void heal();

    /// The nodes whose disks were told to fail a sync.
    [[nodiscard]] const std::multiset<int>& failedSyncs() const { return m_failedSyncs; }
    [[nodiscard]] bool wasFilled(int node) const { return m_filled.contains(node); }

    Lab lab;
    Damage damage;
    std::unique_ptr<Admin> admin;
    std::vector<std::unique_ptr<Client>> clients;

private:
    /// The step that is being taken. Each family of verbs returns nothing for a verb of another.
    struct Target {
        std::string verb;
        std::string topic;
        int partition = 0;
        int node = 0;
        int other = 0; ///< Another node, and another replica of the partition if there is one.
        int pick = 0;
        std::unique_ptr<broker::Random> random;
    };
    using Taken = std::optional<bool>;
    Target aim(const Line& step);
    Taken onProcesses(const Target& target);
    Taken onLinks(const Target& target);
    Taken onDisks(const Target& target);
    Taken onClients(const Target& target);
    Taken onData(const Target& target);
    Taken onAssignments(const Target& target);
    bool writeOldRecord(const Target& target);
    bool snapshot(broker::Random& random);
    bool rewind(broker::Random& random);
    bool reset(broker::Random& random);
    /// Judges the history so far, and stops the nodes and the clients that cannot stay connected.
    void abandonHistory();
    /// Starts the nodes on their new disks.
    void continueFrom(History history, const broker::DataClock& clock);

    void startClient(std::size_t index);
    void forAllNodes(const std::function<void(int)>& action);
    [[nodiscard]] std::vector<simulation::SimNodeFiles> nodeFiles();

    struct Saved {
        simulation::SimSnapshot files;
        History history;
        broker::DataClock clock;
    };
    Stage& m_stage;
    simulation::SimNodes& m_nodes;
    std::optional<Saved> m_snapshot;
    broker::control::RewindMarks m_marks;
    std::multiset<int> m_failedSyncs;
    std::set<int> m_filled;
};

} // namespace tests::swarm
