// The lab's elections, --like-kafka, and what the controller puts on the timeline.
#include "embedded-broker/protocol/messages/create_topics_request.h"
#include "embedded-broker/protocol/messages/create_topics_response.h"
#include "tests/support/simulation/sim_controller.h"
#include "tests/support/test_registry.h"
#include "tests/support/timeline_recorder.h"

#include <QTest>

using namespace broker;
using namespace broker::metadata;
using tests::simulation::SimController;

class ControllerFaultsTest : public QObject {
    Q_OBJECT

    /// Broker 1 leads every partition of "orders".
    static void populate(SimController& sim, int partitions) {
        for (const NodeId id : {1, 2, 3})
            sim.join(id);
        sim.beating = {1, 2, 3};
        protocol::CreateTopicsRequest request;
        auto& topic = request.topics.emplace_back();
        topic.name = "orders";
        topic.numPartitions = -1;
        topic.replicationFactor = -1;
        for (int i = 0; i < partitions; ++i) {
            auto& assignment = topic.assignments.emplace_back();
            assignment.partitionIndex = i;
            assignment.brokerIds = {1, 2, 3};
        }
        sim.ask<protocol::CreateTopicsResponse>(
            [&](const auto& reply) { sim.controller().createTopics(request, reply); });
    }
    static void killBroker(SimController& sim, NodeId id) {
        sim.beating.erase(id);
        sim.dead.insert(static_cast<std::uint16_t>(9000 + id));
        sim.controller().brokerConnectionDied(id);
    }
    static Result<LeaderMove> moveTo(SimController& sim, NodeId to) {
        return sim.ask<Result<LeaderMove>>(
            [&](const auto& reply) { sim.controller().moveLeader({"orders", 0}, to, reply); });
    }

private slots:
    void aLeaderMovesOnlyAmongInSyncReplicas() {
        SimController sim;
        populate(sim, 1);
        tests::TimelineRecorder timeline;
        QCOMPARE(moveTo(sim, kNoNode).value().to, 2);
        QCOMPARE(moveTo(sim, kNoNode).value().to, 3);
        QCOMPARE(sim.image().partition("orders", 0)->leaderEpoch, 2);
        QCOMPARE(sim.image().partition("orders", 0)->isr.size(), 3U);
        sim.run(milliseconds(500));
        QCOMPARE(timeline.take(), "The leader of orders-0 moved from broker 1 to 2 because of a fault; "
                                  "The leader of orders-0 moved from broker 2 to 3 because of a fault");
        killBroker(sim, 1);
        sim.run(milliseconds(100));
        QCOMPARE(moveTo(sim, 1).error().message, "broker 1 has no in-sync replica of orders-0; choose 2");
        QCOMPARE(moveTo(sim, 3).error().message, "broker 3 already leads orders-0; choose 2");
        killBroker(sim, 2);
        sim.run(milliseconds(100));
        QVERIFY(!moveTo(sim, kNoNode));
        QCOMPARE(sim.image().partition("orders", 0)->leader, 3);
    }

    void manyChangesWithOneCauseAreSummedUp() {
        SimController sim;
        tests::TimelineRecorder timeline;
        populate(sim, 600); // More than the controller changes in one write.
        sim.run(milliseconds(500));
        QCOMPARE(timeline.take(), "");
        killBroker(sim, 1);
        sim.run(milliseconds(500));
        QCOMPARE(timeline.take(), "600 partitions got new leaders because broker 1 died; "
                                  "Broker 1 left the ISR of 600 partitions because broker 1 died");
    }

    void likeKafkaADeadBrokerKeepsItsSession() {
        SimController sim;
        populate(sim, 1);
        sim.controller().setLikeKafka(true);
        killBroker(sim, 1);
        sim.run(milliseconds(8500));
        QCOMPARE(sim.image().partition("orders", 0)->leader, 1);
        sim.run(milliseconds(1000));
        QCOMPARE(sim.image().partition("orders", 0)->leader, 2);

        killBroker(sim, 2);
        sim.run(milliseconds(100));
        QCOMPARE(sim.image().partition("orders", 0)->leader, 2);
        sim.controller().setLikeKafka(false);
        sim.run(milliseconds(100));
        QCOMPARE(sim.image().partition("orders", 0)->leader, 3);
    }
};

SAMSA_TEST(ControllerFaultsTest)
#include "controller_faults_test.moc"
