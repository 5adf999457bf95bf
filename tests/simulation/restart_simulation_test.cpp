// A broker that restarts leaves its in-sync sets. Whoever waits until it is ready expects a healthy cluster.
//
//   SAMSA_RESTART_SEEDS, SAMSA_RESTART_FIRST, SAMSA_RESTART_SEED  as sim_seeds.h says

#include "embedded-broker/handlers/broker_context.h"
#include "embedded-broker/metadata/metadata_image.h"
#include "tests/support/simulation/sim_seeds.h"
#include "tests/support/simulation/sim_troubles.h"
#include "tests/support/test_registry.h"

#include <QTest>
#include <fmt/format.h>

using namespace broker;
using namespace tests::simulation;

namespace {

bool isInSyncEverywhere(NodeId node, const metadata::MetadataImage& image) {
    for (const auto& [name, topic] : image.topics())
        for (const auto& partition : topic->partitions)
            if (!partition->inIsr(node))
                return false;
    return true;
}

/// Stops one node or all of them, and starts them again some milliseconds apart.
std::string simulateRestart(std::uint64_t seed) {
    std::map<int, handlers::BrokerContext*> contexts;
    SimCluster cluster(seed, {.partitions = 6});
    cluster.onAttach = [&contexts](int node, handlers::BrokerContext* context) { contexts[node] = context; };
    if (auto problem = comeUp(cluster); !problem.empty())
        return problem;
    for (int i = 0; i < 30; ++i) {
        cluster.produce();
        cluster.run(milliseconds(10));
    }
    const int restarted = seed % 2 == 0 ? 1 : cluster.nodeCount();
    for (int node = 1; node <= restarted; ++node)
        cluster.kill(node);
    for (int node = 1; node <= restarted; ++node) {
        cluster.run(milliseconds(cluster.world().random().between(0, 100)));
        cluster.start(node);
    }
    if (!cluster.runUntil(seconds(30), [&cluster] { return allReady(cluster); }))
        return "the cluster does not come back: " + cluster.violation();
    for (int node = 1; node <= restarted; ++node)
        if (!isInSyncEverywhere(node, *contexts.at(node)->image))
            return fmt::format("node {} is ready, but not in sync", node);
    return {};
}

} // namespace

class RestartSimulationTest : public QObject {
    Q_OBJECT
private slots:
    void aReadyBrokerIsInSyncAgain() {
        const auto seeds = runSeeds(QStringLiteral("SAMSA_RESTART"), 100, simulateRestart);
        QVERIFY2(seeds.problem.isEmpty(), qPrintable(seeds.problem));
    }
};

SAMSA_TEST(RestartSimulationTest)
#include "restart_simulation_test.moc"
