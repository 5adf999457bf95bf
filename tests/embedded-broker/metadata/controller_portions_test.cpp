// A broker's coming and going changes thousands of partitions: a portion at a time, and in the end all of them.

#include "embedded-broker/protocol/messages/create_topics_request.h"
#include "embedded-broker/protocol/messages/create_topics_response.h"
#include "embedded-broker/protocol/messages/unregister_broker_request.h"
#include "embedded-broker/protocol/messages/unregister_broker_response.h"
#include "tests/support/simulation/sim_controller.h"
#include "tests/support/test_registry.h"

#include <QTest>
#include <algorithm>

using namespace broker;
using namespace broker::metadata;

constexpr std::ptrdiff_t kManyPartitions = 1800;
constexpr std::ptrdiff_t kPortion = 500;

/// Three brokers with a replica of each partition, min.insync.replicas=2. Watches the size of what is published.
class CrowdedCluster final : public MetadataPublisher {
public:
    CrowdedCluster() {
        for (const NodeId id : {1, 2, 3})
            sim.join(id);
        protocol::CreateTopicsRequest request;
        auto& topic = request.topics.emplace_back();
        topic.name = "many";
        topic.numPartitions = kManyPartitions;
        topic.replicationFactor = 3;
        sim.ask<protocol::CreateTopicsResponse>([&](auto reply) { sim.controller().createTopics(request, reply); });
        sim.addPublisher(this);
    }

    void onMetadata(const MetadataDelta& delta, const ImagePtr&) override {
        for (const auto& [id, indexes] : delta.changedPartitions())
            mostAtOnce = std::max(mostAtOnce, indexes.size());
    }

    template <class Predicate>
    [[nodiscard]] std::ptrdiff_t count(Predicate predicate) const {
        return std::ranges::count_if(sim.image().topic("many")->partitions,
                                     [&](const PartitionPtr& partition) { return predicate(*partition); });
    }
    /// Partitions that `node` leads, or could lead without losing anything.
    [[nodiscard]] std::ptrdiff_t trusting(NodeId node) const {
        return count([node](const PartitionState& partition) {
            return partition.leader == node || partition.inIsr(node) || std::ranges::count(partition.elr, node) > 0;
        });
    }
    [[nodiscard]] std::ptrdiff_t led() const {
        return count([](const PartitionState& partition) { return partition.leader != kNoLeader; });
    }
    void fence(NodeId node) {
        sim.heartbeat(node, false, true);
        sim.run(milliseconds(100));
    }

    tests::simulation::SimController sim{ConfigMap{{"min.insync.replicas", "2"}}, seconds(60)};
    std::size_t mostAtOnce = 0;
};

class ControllerPortionsTest : public QObject {
    Q_OBJECT
private slots:
    void aDeadBrokerLeavesEveryPartition() {
        CrowdedCluster cluster;
        cluster.sim.dead = {9003};
        cluster.sim.controller().brokerConnectionDied(3);
        cluster.sim.run(milliseconds(100));
        QCOMPARE(cluster.trusting(3), 0);
        QCOMPARE(cluster.led(), kManyPartitions);
        QCOMPARE(cluster.mostAtOnce, std::size_t{kPortion});
    }

    void aBrokerMayStopWhenAllKnowItsLastSuccessor() {
        CrowdedCluster cluster;
        const Offset withFirstPortion = cluster.sim.raft().logEndOffset() + kPortion;
        QVERIFY(!cluster.sim.heartbeat(1, true).shouldShutDown);
        for (const NodeId other : {2, 3}) {
            protocol::BrokerHeartbeatRequest request;
            request.brokerId = other;
            request.brokerEpoch = cluster.sim.epochs[other];
            request.currentMetadataOffset = withFirstPortion;
            cluster.sim.controller().brokerHeartbeat(request, [](const auto&) {});
        }
        cluster.sim.run(milliseconds(100));
        QCOMPARE(cluster.trusting(1), 0);
        QVERIFY(!cluster.sim.heartbeat(1, true).shouldShutDown);
        cluster.sim.heartbeat(2);
        cluster.sim.heartbeat(3);
        QVERIFY(cluster.sim.heartbeat(1, true).shouldShutDown);
    }

    void aReturningBrokerLeadsAllThatHadNoLeader() {
        CrowdedCluster cluster;
        for (const NodeId id : {1, 2, 3})
            cluster.fence(id);
        QCOMPARE(cluster.led(), 0);
        cluster.sim.heartbeat(2);
        cluster.sim.run(milliseconds(100));
        QCOMPARE(cluster.led(), kManyPartitions);
        QCOMPARE(cluster.mostAtOnce, std::size_t{kPortion});
    }

    void aBrokerThatLostRecordsIsTrustedNowhereOnceItIsRegistered_data() {
        QTest::addColumn<QList<NodeId>>("fenced");
        QTest::newRow("in sync") << QList<NodeId>{};
        QTest::newRow("in sync with one other") << QList<NodeId>{1};
        QTest::newRow("eligible") << QList<NodeId>{1, 2};
    }
    void aBrokerThatLostRecordsIsTrustedNowhereOnceItIsRegistered() {
        QFETCH(const QList<NodeId>, fenced);
        CrowdedCluster cluster;
        for (const NodeId id : fenced)
            cluster.fence(id);
        QCOMPARE(cluster.trusting(2), kManyPartitions);
        const auto response = cluster.sim.registerBroker(cluster.sim.registration(2, 2, -1));
        QCOMPARE(response.brokerEpoch, cluster.sim.image().broker(2)->epoch);
        QCOMPARE(cluster.trusting(2), 0);
        QCOMPARE(cluster.led(), kManyPartitions);
        QCOMPARE(cluster.mostAtOnce, std::size_t{kPortion});
    }

    void anUnregisteredBrokerIsTrustedNowhere() {
        CrowdedCluster cluster;
        cluster.fence(1);
        protocol::UnregisterBrokerRequest request;
        request.brokerId = 2;
        cluster.sim.ask<protocol::UnregisterBrokerResponse>(
            [&](auto reply) { cluster.sim.controller().unregisterBroker(request, reply); });
        QVERIFY(cluster.sim.image().broker(2) == nullptr);
        QCOMPARE(cluster.trusting(2), 0);
    }

    void theNextControllerFinishesWhatTheLastOneBegan() {
        CrowdedCluster cluster;
        auto& controller = cluster.sim.controller();
        protocol::BrokerHeartbeatRequest request;
        request.brokerId = 3;
        request.brokerEpoch = cluster.sim.epochs[3];
        request.wantFence = true;
        controller.brokerHeartbeat(request, [](const auto&) {});
        controller.onController(kNoNode, cluster.sim.raft().epoch());
        cluster.sim.run(milliseconds(100));
        QVERIFY(cluster.sim.image().broker(3)->fenced);
        QCOMPARE(cluster.trusting(3), kManyPartitions - kPortion);

        controller.onController(tests::simulation::SimController::kNode, cluster.sim.raft().epoch());
        cluster.sim.run(milliseconds(100));
        QCOMPARE(cluster.trusting(3), 0);
    }
};

SAMSA_TEST(ControllerPortionsTest)
#include "controller_portions_test.moc"
