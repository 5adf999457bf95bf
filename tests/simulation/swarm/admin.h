#pragma once
// The operator's client. It sets the cluster up, changes it during the run, and reads everything at the end.

#include "tests/simulation/swarm/client.h"

namespace tests::swarm {

class Admin final : public Client {
public:
    explicit Admin(Stage& stage);

    /// Creates the topics, and applies the settings that the plan names.
    Async<> setUp();
    /// Creates those that are missing.
    Async<> createTopics();

    // These are sent once, and their outcome does not matter.
    Async<> reassign(std::string topic, int partition, std::optional<std::vector<int>> replicas);
    Async<> moveToDirectory(int node, std::string topic, int partition, std::string directory);
    Async<> recreate(std::string topic);
    Async<> deleteRecords(std::string topic, int partition);

    /// Waits until every voter follows the quorum and every replica is in sync.
    Async<> awaitHealth();
    /// Reads every partition at both isolation levels, and every group's offsets.
    Async<> readEverything();
    /// What the last of these is waiting for.
    [[nodiscard]] const std::string& waitsFor() const { return m_waitsFor; }

private:
    Async<> main() override;
    Async<> create(std::string topic);
    Async<> configureQueue();
    Async<> setFeature(std::string feature, int level);
    Async<> quorumIsWhole();
    Async<> replicasAreInSync();
    Async<> readWhole(std::string topic, int partition, bool committedOnly);

    std::string m_waitsFor;
};

} // namespace tests::swarm
