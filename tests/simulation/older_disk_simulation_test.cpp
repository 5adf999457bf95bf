// The whole cluster goes down right after small writes, and one node comes back with less than it acknowledged: its
// journal is damaged, missing or older, or all of its disk is an older copy. Nothing acknowledged may be lost, whoever
// starts first.
//
//   SAMSA_OLDER_SEEDS, SAMSA_OLDER_FIRST, SAMSA_OLDER_SEED  as sim_seeds.h says

#include "tests/support/simulation/sim_operator.h"
#include "tests/support/simulation/sim_seeds.h"
#include "tests/support/simulation/sim_troubles.h"
#include "tests/support/test_registry.h"

#include <QTest>
#include <fmt/format.h>

using namespace broker;
using namespace tests::simulation;

namespace {

using DiskCopy = std::map<std::string, std::string>;
enum class Setback : std::uint8_t { JournalZeroed, JournalMissing, JournalOlder, NodeOlder };

DiskCopy copyOf(const tests::FakeDisk& disk) {
    DiskCopy copy;
    for (const auto& path : disk.files())
        copy[path] = disk.content(path).value();
    return copy;
}

void restore(tests::FakeDisk& disk, const DiskCopy& copy) {
    disk.removeTree("/data").value();
    disk.syncDirectory("/").value();
    for (const auto& [path, content] : copy) {
        disk.createDirectories(path.substr(0, path.rfind('/'))).value();
        disk.syncDirectory("/").value();
        disk.syncDirectory("/data").value();
        disk.setContent(path, content);
    }
}

void setBack(tests::FakeDisk& disk, Setback setback, const DiskCopy& older, Random& random) {
    if (setback == Setback::NodeOlder)
        return restore(disk, older);
    for (auto [path, content] : copyOf(disk)) {
        if (!path.contains(".samsa-journal-"))
            continue;
        const auto used = content.find_last_not_of('\0') + 1;
        if (setback == Setback::JournalMissing)
            disk.remove(path).value();
        else if (setback == Setback::JournalOlder && older.contains(path))
            disk.setContent(path, older.at(path));
        else if (setback == Setback::JournalZeroed && used > 0)
            disk.setContent(path, content.replace(random.below(used), 512, 512, '\0'));
    }
    // Without its marks the node cannot tell, and only the other replicas can.
    if (random.below(2) == 0)
        static_cast<void>(disk.remove("/data/samsa.journal-marks"));
}

bool acknowledgeSome(SimCluster& cluster, std::size_t count) {
    const auto wanted = cluster.acknowledged() + count;
    for (int i = 0; i < 1000 && cluster.acknowledged() < wanted; ++i) {
        cluster.produce();
        cluster.consume();
        cluster.run(milliseconds(10));
    }
    return cluster.acknowledged() >= wanted;
}

void killEveryNode(SimCluster& cluster) {
    for (int node = 1; node <= cluster.nodeCount(); ++node)
        cluster.kill(node);
}

ClusterOptions threePartitions() {
    ClusterOptions options;
    options.partitions = 3;
    return options;
}

std::string goesOnWithEverything(SimCluster& cluster) {
    if (!comeTogether(cluster))
        return "the cluster does not come back: " + cluster.violation();
    if (!acknowledgeSome(cluster, 6))
        return "records are not acknowledged any more: " + cluster.violation();
    return cluster.verify(seconds(30));
}

std::string simulateSetback(std::uint64_t seed) {
    const auto random = makeSeededRandom(seed * 7919 + 11);
    auto options = threePartitions();
    slowDown(options, *random);
    SimCluster cluster(seed, options);
    if (auto problem = comeUp(cluster); !problem.empty())
        return problem;
    const int victim = static_cast<int>(random->between(1, 3));
    const auto setback = static_cast<Setback>(seed % 4);
    if (!acknowledgeSome(cluster, 6))
        return "nothing is acknowledged";
    const auto older = copyOf(cluster.disk(victim));
    if (!acknowledgeSome(cluster, 12))
        return "nothing is acknowledged";
    for (auto unanswered = random->below(4); unanswered > 0; --unanswered)
        cluster.produce();
    cluster.run(microseconds(random->between(0, 3000)));
    killEveryNode(cluster);
    setBack(cluster.disk(victim), setback, older, *random);

    // Nodes come and go before the cluster has settled.
    for (auto steps = random->below(8); steps > 0; --steps) {
        const int node = static_cast<int>(random->between(1, 3));
        random->below(4) == 0 ? cluster.kill(node) : cluster.start(node);
        cluster.run(milliseconds(random->between(0, random->below(2) == 0 ? 60 : 3000)));
        cluster.produce();
        cluster.consume();
    }
    const auto problem = goesOnWithEverything(cluster);
    return problem.empty() ? problem : fmt::format("{} (setback {} of node {})", problem, seed % 4, victim);
}

/// Nodes 1 and 2 take writes while node 3 is down. Node 1 then returns to an older copy of its disk, which leaves node
/// 2 as the only one with the latest metadata and records. Node 2 starts last.
std::string simulateOlderMajority(std::uint64_t seed) {
    SimCluster cluster(seed, threePartitions());
    if (auto problem = comeUp(cluster); !problem.empty())
        return problem;
    if (!acknowledgeSome(cluster, 6))
        return "nothing is acknowledged";
    const auto older = copyOf(cluster.disk(1));
    cluster.kill(3);
    if (!acknowledgeSome(cluster, 12))
        return "nothing is acknowledged without node 3";
    killEveryNode(cluster);
    restore(cluster.disk(1), older);
    cluster.start(1);
    cluster.start(3);
    cluster.run(milliseconds(static_cast<std::int64_t>(seed % 10) * 150));
    return goesOnWithEverything(cluster);
}

/// Node 1 returns to an older copy of its disk and only one other node starts. The two must accept writes again.
std::string simulateMissingNode(std::uint64_t seed) {
    SimCluster cluster(seed, threePartitions());
    if (auto problem = comeUp(cluster); !problem.empty())
        return problem;
    if (!acknowledgeSome(cluster, 6))
        return "nothing is acknowledged";
    const auto older = copyOf(cluster.disk(1));
    if (!acknowledgeSome(cluster, 12))
        return "nothing is acknowledged";
    killEveryNode(cluster);
    restore(cluster.disk(1), older);
    cluster.start(1);
    cluster.start(2 + static_cast<int>(seed % 2));
    if (!acknowledgeSome(cluster, 6))
        return "nothing is acknowledged with two of three nodes running: " + cluster.violation();
    return cluster.verify(seconds(30));
}

/// Every partition is reassigned to node 1 alone while that node restarts on an older copy of its disk.
std::string simulateShrinkingToOlderNode(std::uint64_t seed) {
    SimCluster cluster(seed, threePartitions());
    if (auto problem = comeUp(cluster); !problem.empty())
        return problem;
    if (!acknowledgeSome(cluster, 6))
        return "nothing is acknowledged";
    const auto older = copyOf(cluster.disk(1));
    if (!acknowledgeSome(cluster, 12))
        return "nothing is acknowledged";
    killEveryNode(cluster);
    restore(cluster.disk(1), older);
    for (int node = 1; node <= cluster.nodeCount(); ++node)
        cluster.start(node);
    SimOperator admin(cluster);
    for (int attempt = 0; attempt < 100; ++attempt) {
        for (int partition = 0; partition < cluster.partitions(); ++partition)
            admin.reassign(1 + attempt % 3, partition, std::vector<NodeId>{1});
        cluster.run(milliseconds(10));
    }
    if (!admin.awaitReassignments(seconds(20)))
        return "a reassignment does not complete: " + cluster.violation();
    return goesOnWithEverything(cluster);
}

} // namespace

class OlderDiskSimulationTest : public QObject {
    Q_OBJECT
private slots:
    void oneNodeWithLessLosesNothing() {
        const auto seeds = runSeeds(QStringLiteral("SAMSA_OLDER"), 200, simulateSetback);
        QVERIFY2(seeds.problem.isEmpty(), qPrintable(seeds.problem));
    }

    void anOlderVoterDoesNotElectALaggingOne() {
        const auto seeds = runSeeds(QStringLiteral("SAMSA_OLDER"), 20, simulateOlderMajority);
        QVERIFY2(seeds.problem.isEmpty(), qPrintable(seeds.problem));
    }

    void aReassignmentToAnOlderNodeLosesNothing() {
        const auto seeds = runSeeds(QStringLiteral("SAMSA_OLDER"), 20, simulateShrinkingToOlderNode);
        QVERIFY2(seeds.problem.isEmpty(), qPrintable(seeds.problem));
    }

    void twoNodesGoOnWithoutTheThird() {
        const auto seeds = runSeeds(QStringLiteral("SAMSA_OLDER"), 20, simulateMissingNode);
        QVERIFY2(seeds.problem.isEmpty(), qPrintable(seeds.problem));
    }
};

SAMSA_TEST(OlderDiskSimulationTest)
#include "older_disk_simulation_test.moc"
