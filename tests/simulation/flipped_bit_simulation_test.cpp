// The whole cluster crashes, and one bit on one node's disk flips while it is down. That node is still in sync when it
// comes back, and may be the leader: nothing acknowledged may be lost, and all replicas must end up alike.
//
//   SAMSA_BIT_SEEDS, SAMSA_BIT_FIRST, SAMSA_BIT_SEED  as sim_seeds.h says

#include "embedded-broker/protocol/messages/delete_records_request.h"
#include "embedded-broker/protocol/messages/delete_records_response.h"
#include "embedded-broker/protocol/record_batch.h"
#include "tests/support/simulation/sim_operator.h"
#include "tests/support/simulation/sim_seeds.h"
#include "tests/support/simulation/sim_troubles.h"
#include "tests/support/test_registry.h"

#include <QTest>
#include <array>
#include <fmt/format.h>

using namespace broker;
using namespace tests::simulation;

namespace {

constexpr std::size_t kSyncedInItsSegment = 256U << 10; ///< smaller batches go through the journal
constexpr Duration kUntilWrittenBack = seconds(11);
constexpr Duration kUntilCheckpoints = seconds(70);

struct BatchField {
    const char* name;
    std::size_t at;
    std::size_t bytes;
};
constexpr BatchField kEpochField{"leader epoch", 12, 4};
constexpr BatchField kUnusedEpochBytes{"leader epoch", 12,
                                       3}; ///< a lower epoch would look like bytes from before a cut
constexpr std::array kBatchFields{BatchField{"base offset", 0, 8},
                                  BatchField{"end of the base offset", 7, 1},
                                  BatchField{"length", 8, 4},
                                  kEpochField,
                                  BatchField{"end of the leader epoch", 15, 1},
                                  BatchField{"magic", 16, 1},
                                  BatchField{"checksum", 17, 4},
                                  BatchField{"last offset delta", 23, 4},
                                  BatchField{"record count", 57, 4},
                                  BatchField{"records", 61, 8}};

std::string segmentPath(const tests::FakeDisk& disk, bool metadata) {
    for (const auto& path : disk.files())
        if (path.ends_with(".log") && !path.contains("-stray/") && path.contains("__cluster_metadata") == metadata)
            return path;
    return {};
}

std::vector<std::size_t> batchStarts(const std::string& segment) {
    std::vector<std::size_t> starts;
    std::size_t end = 0;
    protocol::BatchWalker walker(asBytes(segment));
    while (const auto batch = walker.next())
        starts.push_back(std::exchange(end, end + batch->bytes().size()));
    return starts;
}

/// Without the epochs: one that has flipped to a value between those of its neighbours goes unnoticed, and does no
/// harm.
std::string recordsOf(const tests::FakeDisk& disk) {
    auto content = disk.content(segmentPath(disk, false)).value_or("");
    for (const auto start : batchStarts(content))
        content.replace(start + kEpochField.at, kEpochField.bytes, kEpochField.bytes, '\0');
    return content;
}

/// In one of the last `batches` of a segment. Returns which bit it was.
std::string flipBit(tests::FakeDisk& disk, const std::string& path, const BatchField& field, std::size_t batches,
                    Random& random) {
    auto content = disk.content(path).value_or("");
    const auto starts = batchStarts(content);
    if (starts.empty())
        return {};
    const auto fromEnd = 1 + random.below(std::min(batches, starts.size()));
    const auto byte = random.below(field.bytes);
    const auto bit = random.below(8);
    auto& flipped = content[starts[starts.size() - fromEnd] + field.at + byte];
    flipped = static_cast<char>(flipped ^ (1 << bit));
    disk.setContent(path, content);
    return fmt::format("bit {} of byte {} of the {}, batch {} from the end of {}", bit, byte, field.name, fromEnd,
                       path);
}

/// Every file is as likely as any other, however small; zeros at its end do not count.
std::string flipAnyBit(tests::FakeDisk& disk, Random& random) {
    auto paths = disk.files();
    const auto usedBytes = [&](const std::string& path) { return disk.content(path)->find_last_not_of('\0') + 1; };
    // A node that cannot tell who it is refuses to start.
    std::erase_if(paths, [&](const auto& path) { return usedBytes(path) == 0 || path.ends_with("meta.properties"); });
    const auto& path = paths[random.below(paths.size())];
    // quorum-state ends with its version, and a node refuses one that it does not know.
    const auto byte = random.below(usedBytes(path) - (path.ends_with("quorum-state") ? 2 : 0));
    const auto bit = random.below(8);
    auto content = *disk.content(path);
    content[byte] = static_cast<char>(content[byte] ^ (1 << bit));
    disk.setContent(path, content);
    return fmt::format("bit {} of byte {} of {}", bit, byte, path);
}

bool produceAcknowledged(SimCluster& cluster, std::size_t count, std::size_t valueBytes = 0) {
    const auto wanted = cluster.acknowledged() + count;
    for (int i = 0; i < 200 && cluster.acknowledged() < wanted; ++i) {
        cluster.produce(valueBytes);
        cluster.run(milliseconds(50));
    }
    return cluster.acknowledged() == wanted;
}

void crashAll(SimCluster& cluster, Random& random) {
    const bool power = random.below(2) == 0;
    for (int node = 1; node <= cluster.nodeCount(); ++node)
        power ? cluster.powerCut(node) : cluster.kill(node);
}

std::string checkRecovery(SimCluster& cluster, Random& random) {
    // The second crash shows whether the first start left something behind that a later one trips over.
    for (const bool again : {false, true}) {
        if (again)
            crashAll(cluster, random);
        if (!comeTogether(cluster))
            return "the cluster does not come back: " + cluster.violation();
        if (!produceAcknowledged(cluster, 2))
            return "records are not acknowledged any more: " + cluster.violation();
        if (auto lost = cluster.verify(seconds(30)); !lost.empty())
            return lost;
    }
    cluster.run(kUntilWrittenBack);
    for (int node = 2; node <= cluster.nodeCount(); ++node)
        if (recordsOf(cluster.disk(node)) != recordsOf(cluster.disk(1)))
            return fmt::format("the segments of nodes 1 and {} differ", node);
    return {};
}

enum class Target : std::uint8_t { LastBatches, AnyFile, EpochOfOnlyReplica };

std::string damage(tests::FakeDisk& disk, Target target, Random& random) {
    if (target == Target::AnyFile)
        return flipAnyBit(disk, random);
    const auto path = segmentPath(disk, random.below(5) == 0);
    if (target == Target::EpochOfOnlyReplica)
        return flipBit(disk, path, kUnusedEpochBytes, 1, random);
    return flipBit(disk, path, kBatchFields[random.below(kBatchFields.size())], 2, random);
}

/// Empty = all is well.
std::string simulateFlip(std::uint64_t seed, Target target) {
    const int nodes = target == Target::EpochOfOnlyReplica ? 1 : 3;
    const auto random = makeSeededRandom(seed * 7919 + 3);
    ClusterOptions options;
    options.nodes = nodes;
    options.partitions = 1;
    SimCluster cluster(seed, options);
    if (auto problem = comeUp(cluster); !problem.empty())
        return problem;
    for (auto restarts = random->below(3); restarts > 0; --restarts) { // for epochs other than 0
        if (!produceAcknowledged(cluster, random->below(2)))
            return "nothing is acknowledged";
        crashAll(cluster, *random);
        comeTogether(cluster);
    }
    const bool large = random->below(2) == 0;
    if (!produceAcknowledged(cluster, 2, large ? kSyncedInItsSegment : 0))
        return "nothing is acknowledged";
    cluster.run(random->below(target == Target::AnyFile ? 2 : 8) == 0 ? kUntilCheckpoints : kUntilWrittenBack);
    if (!produceAcknowledged(cluster, random->below(3))) // these are in the journal only
        return "nothing is acknowledged";
    const int victim = random->below(3) > 0 ? cluster.leaderOf(0) : static_cast<int>(random->between(1, nodes));
    for (int node = 1; node <= nodes; ++node)
        cluster.kill(node);
    const auto flipped = damage(cluster.disk(victim), target, *random);
    if (flipped.empty())
        return "there is no batch to damage";
    const auto problem = checkRecovery(cluster, *random);
    return problem.empty() ? problem : fmt::format("{} ({} on node {})", problem, flipped, victim);
}

bool deleteRecordsBefore(SimOperator& admin, Offset offset) {
    protocol::DeleteRecordsRequest request;
    request.timeoutMs = 5000;
    auto& topic = request.topics.emplace_back();
    topic.name = SimOperator::kTopic;
    topic.partitions.emplace_back().offset = offset;
    const auto response = admin.ask<protocol::DeleteRecordsResponse>(1, request);
    return response && response->topics.at(0).partitions.at(0).errorCode == 0;
}

enum class Remedy : std::uint8_t { StartIntactReplica, DeleteRecords };

/// Node 1 finds its damage only after node 2 has died. Then the partition is reassigned to node 1 alone.
std::string simulateShrinkingToDamagedLeader(std::uint64_t seed, Remedy remedy) {
    ClusterOptions options;
    options.partitions = 1;
    SimCluster cluster(seed, options);
    if (auto problem = comeUp(cluster); !problem.empty())
        return problem;
    SimOperator admin(cluster);
    admin.reassign(1, 0, std::vector<NodeId>{2, 1});
    if (!admin.awaitReassignments(seconds(20)) || !produceAcknowledged(cluster, 30, 1000))
        return "nothing is acknowledged";
    cluster.run(kUntilCheckpoints);
    cluster.kill(1);
    const auto path = segmentPath(cluster.disk(1), false);
    auto content = cluster.disk(1).content(path).value();
    content[batchStarts(content).at(3) - 1] ^= 1;
    cluster.disk(1).setContent(path, content);
    cluster.run(seconds(5));
    cluster.start(1);
    cluster.run(milliseconds(900)); // It checks its old segments a second after its start.
    cluster.kill(2);
    cluster.run(seconds(5));
    for (int attempt = 0; attempt < 50 && cluster.leaderOf(0) != 1; ++attempt) {
        cluster.refresh();
        cluster.run(milliseconds(100));
    }
    if (cluster.leaderOf(0) != 1)
        return "the damaged node does not lead";
    admin.reassign(1, 0, std::vector<NodeId>{1});
    if (admin.awaitReassignments(seconds(5)))
        return "the intact replica was removed";
    if (remedy == Remedy::StartIntactReplica) {
        cluster.start(2);
    } else {
        if (!deleteRecordsBefore(admin, 2) || admin.awaitReassignments(seconds(5)))
            return "deleting the records before the damage fails, or ends the wait";
        if (!deleteRecordsBefore(admin, -1))
            return "the records cannot be deleted";
    }
    if (!admin.awaitReassignments(seconds(30)))
        return "the reassignment does not complete: " + cluster.violation();
    return remedy == Remedy::StartIntactReplica ? cluster.verify(seconds(30)) : cluster.violation();
}

} // namespace

class FlippedBitSimulationTest : public QObject {
    Q_OBJECT
private slots:
    void threeReplicasLoseNothing() {
        const auto seeds = runSeeds(QStringLiteral("SAMSA_BIT"), 150,
                                    [](std::uint64_t seed) { return simulateFlip(seed, Target::LastBatches); });
        QVERIFY2(seeds.problem.isEmpty(), qPrintable(seeds.problem));
    }

    void anyFileMayBeDamaged() {
        const auto seeds = runSeeds(QStringLiteral("SAMSA_BIT"), 100,
                                    [](std::uint64_t seed) { return simulateFlip(seed, Target::AnyFile); });
        QVERIFY2(seeds.problem.isEmpty(), qPrintable(seeds.problem));
    }

    void aReassignmentToADamagedLeaderWaitsForTheRepair() {
        const auto seeds = runSeeds(QStringLiteral("SAMSA_BIT"), 10, [](std::uint64_t seed) {
            return simulateShrinkingToDamagedLeader(seed, Remedy::StartIntactReplica);
        });
        QVERIFY2(seeds.problem.isEmpty(), qPrintable(seeds.problem));
    }

    void deletingTheDamagedRecordsEndsThatWait() {
        const auto seeds = runSeeds(QStringLiteral("SAMSA_BIT"), 10, [](std::uint64_t seed) {
            return simulateShrinkingToDamagedLeader(seed, Remedy::DeleteRecords);
        });
        QVERIFY2(seeds.problem.isEmpty(), qPrintable(seeds.problem));
    }

    void aSingleReplicaLosesNothingToAWrongEpoch() {
        const auto seeds = runSeeds(QStringLiteral("SAMSA_BIT"), 60,
                                    [](std::uint64_t seed) { return simulateFlip(seed, Target::EpochOfOnlyReplica); });
        QVERIFY2(seeds.problem.isEmpty(), qPrintable(seeds.problem));
    }
};

SAMSA_TEST(FlippedBitSimulationTest)
#include "flipped_bit_simulation_test.moc"
