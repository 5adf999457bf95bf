#include "embedded-broker/metadata/image_records.h"
#include "embedded-broker/metadata/leader_yield.h"
#include "embedded-broker/protocol/messages/allocate_producer_ids_request.h"
#include "embedded-broker/protocol/messages/allocate_producer_ids_response.h"
#include "embedded-broker/protocol/messages/alter_partition_reassignments_request.h"
#include "embedded-broker/protocol/messages/alter_partition_reassignments_response.h"
#include "embedded-broker/protocol/messages/alter_partition_request.h"
#include "embedded-broker/protocol/messages/alter_partition_response.h"
#include "embedded-broker/protocol/messages/controller_registration_request.h"
#include "embedded-broker/protocol/messages/controller_registration_response.h"
#include "embedded-broker/protocol/messages/create_topics_request.h"
#include "embedded-broker/protocol/messages/create_topics_response.h"
#include "embedded-broker/protocol/messages/elect_leaders_request.h"
#include "embedded-broker/protocol/messages/elect_leaders_response.h"
#include "embedded-broker/protocol/messages/incremental_alter_configs_request.h"
#include "embedded-broker/protocol/messages/incremental_alter_configs_response.h"
#include "embedded-broker/protocol/messages/unregister_broker_request.h"
#include "embedded-broker/protocol/messages/unregister_broker_response.h"
#include "embedded-broker/protocol/messages/unregister_controller_request.h"
#include "embedded-broker/protocol/messages/unregister_controller_response.h"
#include "embedded-broker/protocol/messages/update_features_request.h"
#include "embedded-broker/protocol/messages/update_features_response.h"
#include "tests/support/simulation/sim_controller.h"
#include "tests/support/test_registry.h"

#include <QTest>

using namespace broker;
using namespace broker::metadata;
using tests::simulation::SimController;

namespace {

int codeOf(KafkaError error) { return static_cast<int>(error); }

Uuid createTopic(SimController& sim, const std::string& name, std::vector<NodeId> replicas) {
    protocol::CreateTopicsRequest request;
    auto& topic = request.topics.emplace_back();
    topic.name = name;
    topic.numPartitions = -1;
    topic.replicationFactor = -1;
    topic.assignments.emplace_back().brokerIds = std::move(replicas);
    const auto response = sim.ask<protocol::CreateTopicsResponse>([&](auto reply) { sim.controller().createTopics(request, reply); });
    return response.topics.front().errorCode == 0 ? response.topics.front().topicId : Uuid{};
}

/// Returns the error code.
int setElrVersion(SimController& sim, int level) {
    protocol::UpdateFeaturesRequest request;
    auto& update = request.featureUpdates.emplace_back();
    update.feature = "eligible.leader.replicas.version";
    update.maxVersionLevel = static_cast<std::int16_t>(level);
    update.upgradeType = level == 0 ? 2 : 1;
    return sim
        .ask<protocol::UpdateFeaturesResponse>([&](auto reply) { sim.controller().updateFeatures(request, 2, reply); })
        .errorCode;
}

protocol::AlterPartitionResponse alterIsr(SimController& sim, NodeId leader, const Uuid& topic, std::vector<NodeId> isr,
                                          std::optional<std::int32_t> partitionEpoch = {},
                                          std::optional<BrokerEpoch> memberEpoch = {},
                                          std::int8_t recoveryState = kRecovered) {
    const auto* now = sim.controller().state()->partition(topic, 0);
    protocol::AlterPartitionRequest request;
    request.brokerId = leader;
    request.brokerEpoch = sim.epochs[leader];
    auto& asked = request.topics.emplace_back();
    asked.topicId = topic;
    auto& partition = asked.partitions.emplace_back();
    partition.leaderEpoch = now->leaderEpoch;
    partition.leaderRecoveryState = recoveryState;
    partition.partitionEpoch = partitionEpoch.value_or(now->partitionEpoch);
    for (const NodeId node : isr) {
        auto& member = partition.newIsrWithEpochs.emplace_back();
        member.brokerId = node;
        member.brokerEpoch = memberEpoch.value_or(sim.epochs[node]);
    }
    return sim.ask<protocol::AlterPartitionResponse>([&](auto reply) { sim.controller().alterPartition(request, 3, reply); });
}

int errorOf(const protocol::AlterPartitionResponse& response) { return response.topics.front().partitions.front().errorCode; }

/// Without `replicas`: cancels.
void reassignOrders(SimController& sim, std::optional<std::vector<NodeId>> replicas) {
    protocol::AlterPartitionReassignmentsRequest request;
    auto& topic = request.topics.emplace_back();
    topic.name = "orders";
    topic.partitions.emplace_back().replicas = std::move(replicas);
    sim.ask<protocol::AlterPartitionReassignmentsResponse>(
        [&](auto reply) { sim.controller().alterPartitionReassignments(request, reply); });
}

void electUncleanly(SimController& sim) {
    protocol::ElectLeadersRequest election;
    election.topicPartitions.reset();
    election.electionType = 1;
    sim.ask<protocol::ElectLeadersResponse>([&](auto reply) { sim.controller().electLeaders(election, 2, reply); });
}

} // namespace

class ControllerBrokersTest : public QObject {
    Q_OBJECT
private slots:
    void anUnregisteredBrokerIsNotEligibleAndAnUncleanElectionReplacesIt() {
        SimController sim;
        sim.join(1);
        sim.join(2);
        const Uuid topic = createTopic(sim, "t", {1, 2});
        alterIsr(sim, 1, topic, {1});
        protocol::UnregisterBrokerRequest unregister;
        unregister.brokerId = 1;
        sim.ask<protocol::UnregisterBrokerResponse>(
            [&](auto reply) { sim.controller().unregisterBroker(unregister, reply); });
        QCOMPARE(sim.image().partition(topic, 0)->leader, kNoLeader);
        QVERIFY(sim.image().partition(topic, 0)->elr.empty());

        protocol::ElectLeadersRequest election;
        election.topicPartitions.reset();
        const auto elect = [&](std::int8_t type) {
            election.electionType = type;
            const auto response = sim.ask<protocol::ElectLeadersResponse>(
                [&](auto reply) { sim.controller().electLeaders(election, 2, reply); });
            return int{response.replicaElectionResults.at(0).partitionResult.at(0).errorCode};
        };
        QCOMPARE(elect(0), codeOf(KafkaError::PreferredLeaderNotAvailable));
        QCOMPARE(elect(1), 0);
        QCOMPARE(sim.image().partition(topic, 0)->leader, 2);
        QCOMPARE(sim.image().partition(topic, 0)->leaderRecoveryState, kRecovering);
    }

    void startsWithTheBootstrapRecords() {
        SimController sim(ConfigMap{{"min.insync.replicas", "2"}});
        QVERIFY(sim.controller().active());
        QCOMPARE(sim.image().feature("metadata.version"), std::int16_t{30});
        QCOMPARE(sim.image().feature("eligible.leader.replicas.version"), std::int16_t{1});
        QCOMPARE(sim.image().config(ResourceType::Broker, "").at("min.insync.replicas"), std::string("2"));
    }

    void aBrokerRegistersAndIsUnfenced() {
        SimController sim;
        QCOMPARE(int(sim.registerBroker(sim.registration(1)).errorCode), 0);
        QVERIFY(sim.image().broker(1) != nullptr && sim.image().broker(1)->fenced);
        QCOMPARE(sim.image().broker(1)->epoch, sim.epochs[1]);
        const auto beat = sim.heartbeat(1);
        QVERIFY(beat.isCaughtUp && !beat.isFenced);
        QVERIFY(sim.image().broker(1)->active());

        auto wrong = sim.registration(2);
        wrong.clusterId = "another";
        QCOMPARE(int(sim.registerBroker(wrong).errorCode), codeOf(KafkaError::InconsistentClusterId));
        auto old = sim.registration(2);
        old.features.front().maxSupportedVersion = 20;
        QCOMPARE(int(sim.registerBroker(old).errorCode), codeOf(KafkaError::UnsupportedVersion));
        auto thief = sim.registration(2);
        thief.logDirs = sim.registration(1).logDirs;
        QCOMPARE(int(sim.registerBroker(thief).errorCode), codeOf(KafkaError::InvalidRegistration));
    }

    void aSilentBrokerIsFencedWithinItsSession() {
        SimController sim;
        for (const NodeId id : {1, 2, 3})
            sim.join(id);
        sim.beating = {1, 2, 3};
        const Uuid topic = createTopic(sim, "orders", {1, 2, 3});
        sim.run(seconds(3));
        QCOMPARE(sim.image().partition(topic, 0)->leader, 1);
        sim.beating = {2, 3};
        sim.run(milliseconds(1900));
        QVERIFY(sim.image().broker(1)->fenced);
        const auto* partition = sim.image().partition(topic, 0);
        QCOMPARE(partition->leader, 2);
        QCOMPARE(partition->leaderEpoch, 1);
        QVERIFY((partition->isr == std::vector<NodeId>{2, 3}));
        QVERIFY(!sim.image().broker(2)->fenced && !sim.image().broker(3)->fenced);
    }

    void theControllersOwnStallDoesNotCount() {
        SimController sim;
        sim.join(1);
        sim.scheduler().pause();
        sim.run(seconds(10));
        sim.scheduler().resume();
        sim.run(seconds(1));
        QVERIFY(!sim.image().broker(1)->fenced);
        sim.run(seconds(1));
        QVERIFY(sim.image().broker(1)->fenced);
    }

    void aHeartbeatThatWaitsForTheDiskDoesNotCount() {
        SimController sim({}, milliseconds(1500), {}, {seconds(3), seconds(3)});
        sim.run(seconds(20));
        sim.join(1); // The heartbeat that unfences it is answered after three seconds.
        sim.run(seconds(1));
        QVERIFY(!sim.controller().state()->broker(1)->fenced);
        sim.run(seconds(1));
        QVERIFY(sim.controller().state()->broker(1)->fenced);
    }

    void aNodeThatIsTheOnlyBrokerIsNotFencedForSilence() {
        SimController sim;
        sim.join(SimController::kNode);
        sim.run(seconds(10));
        QVERIFY(!sim.image().broker(SimController::kNode)->fenced);
        sim.join(1);
        sim.run(seconds(1));
        QVERIFY(sim.image().broker(SimController::kNode)->fenced);
    }

    void aRefusedConnectFencesAtOnce() {
        SimController sim;
        for (const NodeId id : {1, 2})
            sim.join(id);
        const Uuid topic = createTopic(sim, "orders", {1, 2});
        sim.controller().brokerConnectionDied(1); // it lives: only the connection ended
        sim.run(milliseconds(20));
        QVERIFY(!sim.image().broker(1)->fenced);
        sim.dead = {9001};
        sim.controller().brokerConnectionDied(1);
        sim.run(milliseconds(20));
        QVERIFY(sim.image().broker(1)->fenced);
        QCOMPARE(sim.image().partition(topic, 0)->leader, 2);
    }

    /// The first connection of a dying process ends while its listener still takes connects; the others end when it does not.
    void aDeathDuringAProbeIsNotMissed() {
        SimController sim;
        for (const NodeId id : {1, 2})
            sim.join(id);
        sim.controller().brokerConnectionDied(1);
        sim.dead = {9001};
        sim.controller().brokerConnectionDied(1);
        sim.run(milliseconds(20));
        QVERIFY(sim.image().broker(1)->fenced);
        QVERIFY(!sim.image().broker(2)->fenced);
    }

    void aListenerThatClosesAfterTheProbeIsNotMissed() {
        SimController sim;
        sim.join(1);
        sim.controller().brokerConnectionDied(1);
        sim.run(milliseconds(20));
        sim.dead = {9001};
        sim.run(milliseconds(220));
        QVERIFY(sim.image().broker(1)->fenced);
    }

    void aSecondIncarnationWaitsForTheProof() {
        SimController sim;
        sim.join(1);
        const auto before = sim.epochs[1];
        auto elsewhere = sim.registration(1, 2, before);
        elsewhere.listeners.front().port = 9999;
        QCOMPARE(int(sim.registerBroker(elsewhere).errorCode), codeOf(KafkaError::DuplicateBrokerRegistration));
        sim.dead = {9001};
        QCOMPARE(int(sim.registerBroker(elsewhere).errorCode), 0);
        QVERIFY(sim.epochs[1] > before);
        sim.epochs[1] = before; // a heartbeat of the old one
        QCOMPARE(int(sim.heartbeat(1).errorCode), codeOf(KafkaError::StaleBrokerEpoch));
    }

    /// A listener for containers came or went with the restart; the nodes' own says that it is the same place.
    void aSecondIncarnationWithOtherListenersHasTheSamePlace() {
        SimController sim;
        auto first = sim.registration(1);
        auto& external = first.listeners.emplace_back();
        external.name = "EXTERNAL";
        external.host = "host.docker.internal";
        external.port = 9501;
        QCOMPARE(int(sim.registerBroker(first).errorCode), 0);
        sim.heartbeat(1);
        QCOMPARE(int(sim.registerBroker(sim.registration(1, 2, sim.epochs[1])).errorCode), 0);
        QVERIFY(sim.image().broker(1)->endpoint("EXTERNAL") == nullptr);
    }

    /// Directories of Kafka hold registrations of controllers; from metadata.version 33 on one that is gone for good
    /// can be taken out.
    void aControllerIsUnregistered() {
        SimController sim;
        auto registration = sim.registration(1);
        registration.features.front().maxSupportedVersion = 33;
        sim.registerBroker(registration);
        protocol::ControllerRegistrationRequest controller;
        controller.controllerId = 7;
        auto& supported = controller.features.emplace_back();
        supported.name = "metadata.version";
        supported.minSupportedVersion = 7;
        supported.maxSupportedVersion = 33;
        sim.ask<protocol::ControllerRegistrationResponse>(
            [&](auto reply) { sim.controller().registerController(controller, reply); });
        QVERIFY(sim.image().controllers().contains(7));
        const auto unregister = [&](NodeId id) {
            protocol::UnregisterControllerRequest request;
            request.controllerId = id;
            return sim.ask<protocol::UnregisterControllerResponse>(
                [&](auto reply) { sim.controller().unregisterController(request, reply); });
        };
        QCOMPARE(int(unregister(7).errorCode), codeOf(KafkaError::UnsupportedVersion));
        protocol::UpdateFeaturesRequest raise;
        auto& update = raise.featureUpdates.emplace_back();
        update.feature = "metadata.version";
        update.maxVersionLevel = 33;
        update.upgradeType = 1;
        QCOMPARE(int(sim.ask<protocol::UpdateFeaturesResponse>(
                            [&](auto reply) { sim.controller().updateFeatures(raise, 2, reply); })
                         .errorCode),
                 0);
        QCOMPARE(int(unregister(8).errorCode), codeOf(KafkaError::ControllerIdNotRegistered));
        QCOMPARE(int(unregister(7).errorCode), 0);
        QVERIFY(!sim.image().controllers().contains(7));
    }

    void aCleanReturnKeepsItsPlace() {
        SimController sim;
        sim.join(1);
        const Uuid topic = createTopic(sim, "orders", {1});
        sim.heartbeat(1, false, true);
        sim.registerBroker(sim.registration(1, 2, sim.epochs[1]));
        const auto fenced = *sim.image().partition(topic, 0);
        QCOMPARE(fenced.leader, kNoLeader);
        QVERIFY(fenced.isr.empty() && fenced.elr == std::vector<NodeId>{1});
        sim.heartbeat(1);
        const auto back = *sim.image().partition(topic, 0);
        QCOMPARE(back.leader, 1);
        QVERIFY(back.isr == std::vector<NodeId>{1} && back.elr.empty());
        QCOMPARE(back.leaderRecoveryState, kRecovered);
        QVERIFY(back.leaderEpoch >= 2);
    }

    void aBrokerThatNobodyMissedGoesOnLeadingInANewEpoch() {
        SimController sim;
        for (const NodeId id : {1, 2, 3})
            sim.join(id);
        const Uuid led = createTopic(sim, "led", {1, 2, 3});
        const Uuid followed = createTopic(sim, "followed", {2, 1, 3});
        const auto before = *sim.image().partition(followed, 0);
        const auto oldEpoch = sim.epochs[1];
        sim.registerBroker(sim.registration(1, 2, oldEpoch));
        QVERIFY(sim.image().broker(1)->active() && sim.image().broker(1)->epoch > oldEpoch);
        QCOMPARE(sim.image().partition(led, 0)->leader, 1);
        QCOMPARE(sim.image().partition(led, 0)->leaderEpoch, 1);
        QCOMPARE(sim.image().partition(led, 0)->isr, (std::vector<NodeId>{1, 2, 3}));
        QVERIFY(*sim.image().partition(followed, 0) == before);

        sim.beating = {2, 3}; // it dies before its first heartbeat
        sim.run(seconds(3));
        QCOMPARE(sim.image().partition(led, 0)->leader, 2);
        QVERIFY(!sim.image().partition(followed, 0)->inIsr(1));
    }

    void anUncleanReturnIsOnlyTheLastKnownLeader() {
        SimController sim;
        for (const NodeId id : {1, 2})
            sim.join(id);
        const Uuid topic = createTopic(sim, "orders", {1, 2});
        sim.registerBroker(sim.registration(1, 2, -1)); // lost its tail: 2 leads, 1 is not in sync
        QCOMPARE(sim.image().partition(topic, 0)->leader, 2);
        QVERIFY((sim.image().partition(topic, 0)->isr == std::vector<NodeId>{2}));
        sim.heartbeat(1);
        sim.registerBroker(sim.registration(2, 2, -1));
        const auto nobody = *sim.image().partition(topic, 0);
        QCOMPARE(nobody.leader, kNoLeader);
        QVERIFY(nobody.isr.empty() && nobody.elr.empty() && nobody.lastKnownElr == std::vector<NodeId>{2});
        sim.heartbeat(2);
        QCOMPARE(sim.image().partition(topic, 0)->leader, 2);
        QCOMPARE(sim.image().partition(topic, 0)->leaderRecoveryState, kRecovering);
    }

    /// All of them, one after the other, before any may lead: then one must, or the partition is lost for good.
    void whenAllReturnUncleanlySomebodyLeads() {
        SimController sim;
        for (const NodeId id : {1, 2, 3})
            sim.join(id);
        const Uuid topic = createTopic(sim, "orders", {1, 2, 3});
        for (const NodeId id : {1, 2, 3})
            sim.registerBroker(sim.registration(id, 2, -1));
        QCOMPARE(sim.image().partition(topic, 0)->leader, kNoLeader);
        for (const NodeId id : {1, 2, 3})
            sim.heartbeat(id);
        QVERIFY(sim.image().partition(topic, 0)->leader != kNoLeader);
        QCOMPARE(sim.image().partition(topic, 0)->leaderRecoveryState, kRecovering);
    }

    void theLastKnownLeaderWaitsForAllReplicas() {
        SimController sim;
        for (const NodeId id : {1, 2})
            sim.join(id);
        const Uuid topic = createTopic(sim, "orders", {1, 2});
        sim.heartbeat(2, false, true);
        sim.join(1, 2, -1);
        QCOMPARE(sim.image().partition(topic, 0)->leader, kNoLeader);
        sim.heartbeat(2);
        QCOMPARE(sim.image().partition(topic, 0)->leader, 1);
    }

    void theLastKnownLeaderWaitsAgainUntilItRecoversOrALossIsAccepted() {
        for (const bool givenUp : {false, true}) {
            SimController sim;
            for (const NodeId id : {1, 2})
                sim.join(id);
            const Uuid topic = createTopic(sim, "orders", {1, 2});
            const auto now = [&] { return *sim.image().partition(topic, 0); };
            alterIsr(sim, 1, topic, {1});
            sim.join(1, 2, -1);
            QVERIFY(now().leader == 1 && now().recoversFromAllReplicas());
            sim.heartbeat(2, false, true);
            alterIsr(sim, 1, topic, {}, {}, {}, kYielding);
            QCOMPARE(now().leader, kNoLeader);
            if (givenUp)
                electUncleanly(sim);
            sim.heartbeat(2);
            QCOMPARE(now().leader, 1);
            QCOMPARE(now().recoversFromAllReplicas(), !givenUp);
            alterIsr(sim, 1, topic, {1, 2});
            QVERIFY(now().leaderRecoveryState == kRecovered && now().lastKnownElr.empty());
            QCOMPARE(now().uncleanEpoch, givenUp ? now().leaderEpoch : 0);
        }
    }

    void anUncleanElectionIsRememberedAfterTheRecoveryAndInSnapshots() {
        SimController sim;
        for (const NodeId id : {1, 2})
            sim.join(id);
        const Uuid topic = createTopic(sim, "orders", {1, 2});
        alterIsr(sim, 1, topic, {1});
        sim.heartbeat(1, false, true);
        electUncleanly(sim);
        const LeaderEpoch unclean = sim.image().partition(topic, 0)->leaderEpoch;
        alterIsr(sim, 2, topic, {2});
        sim.heartbeat(2, false, true);
        sim.heartbeat(2);
        const PartitionState later = *sim.image().partition(topic, 0);
        QVERIFY(unclean > 0 && later.leaderEpoch > unclean);
        QCOMPARE(later.uncleanEpoch, unclean);

        std::optional<protocol::PartitionRecord> stored;
        for (const auto& record : imageRecords(sim.image()))
            if (std::holds_alternative<protocol::PartitionRecord>(record.body))
                stored = std::get<protocol::PartitionRecord>(decodeRecord(encodeRecord(record)).value().body);
        QCOMPARE(uncleanEpochOf(stored.value()), unclean);
        stored.value().unknownTaggedFields.clear(); // as Apache Kafka writes it
        QCOMPARE(uncleanEpochOf(stored.value()), later.leaderEpoch);
    }

    void theOnlyReplicaThatStaysMustBeConfirmedByTheLeader() {
        SimController sim;
        for (const NodeId id : {1, 2, 3})
            sim.join(id);
        const Uuid topic = createTopic(sim, "orders", {1, 2});
        const auto replicas = [&] { return sim.image().partition(topic, 0)->replicas; };
        reassignOrders(sim, std::vector<NodeId>{2});
        QCOMPARE(replicas(), (std::vector<NodeId>{2, 1}));
        alterIsr(sim, 1, topic, {1, 2}, {}, -1);
        QCOMPARE(replicas(), (std::vector<NodeId>{2, 1}));
        alterIsr(sim, 1, topic, {1, 2});
        QCOMPARE(replicas(), std::vector<NodeId>{2});

        reassignOrders(sim, std::vector<NodeId>{1, 3});
        alterIsr(sim, 2, topic, {2, 1});
        reassignOrders(sim, std::nullopt);
        QCOMPARE(replicas(), (std::vector<NodeId>{2, 1}));
        alterIsr(sim, 2, topic, {2, 1}, {}, -1); // A leader with a damaged log does not confirm itself.
        QCOMPARE(replicas(), (std::vector<NodeId>{2, 1}));
        alterIsr(sim, 2, topic, {2, 1});
        QCOMPARE(replicas(), std::vector<NodeId>{2});
    }

    void aLeaderHandsOverToTheReplicaItNames() {
        SimController sim;
        for (const NodeId id : {1, 2, 3})
            sim.join(id);
        const Uuid topic = createTopic(sim, "orders", {1, 2, 3});
        QCOMPARE(errorOf(alterIsr(sim, 1, topic, {}, {}, {}, kYielding)), codeOf(KafkaError::IneligibleReplica));
        QCOMPARE(errorOf(alterIsr(sim, 1, topic, {3}, {}, {}, kYielding)), codeOf(KafkaError::NewLeaderElected));
        QCOMPARE(sim.image().partition(topic, 0)->leader, 3);
        QCOMPARE(sim.image().partition(topic, 0)->isr, (std::vector<NodeId>{1, 2, 3}));
        QCOMPARE(sim.image().partition(topic, 0)->leaderRecoveryState, kRecovered);
    }

    void aLeaderResignsUntilAReplicaIsBackOrAnUncleanElection() {
        SimController sim(ConfigMap{{"min.insync.replicas", "2"}});
        for (const NodeId id : {1, 2})
            sim.join(id);
        const Uuid topic = createTopic(sim, "orders", {1, 2});
        const auto resign = [&] {
            sim.heartbeat(2, false, true);
            alterIsr(sim, 1, topic, {}, {}, {}, kYielding);
            return sim.image().partition(topic, 0)->leader;
        };
        QCOMPARE(resign(), kNoLeader);
        QCOMPARE(sim.image().partition(topic, 0)->elr.size(), std::size_t{2});
        sim.heartbeat(2);
        QCOMPARE(sim.image().partition(topic, 0)->leader, 1);
        QCOMPARE(sim.image().partition(topic, 0)->leaderRecoveryState, kRecovered);

        QCOMPARE(resign(), kNoLeader);
        electUncleanly(sim);
        QCOMPARE(sim.image().partition(topic, 0)->leader, 1);
        QCOMPARE(sim.image().partition(topic, 0)->leaderRecoveryState, kRecovering);
        QVERIFY(sim.image().partition(topic, 0)->elr.empty());
    }

    /// With the lower value the leader commits records that the eligible replica does not get.
    void aNewMinIsrEndsEligibilityWhereThereIsALeader() {
        for (const bool ofTopic : {true, false}) {
            SimController sim(ConfigMap{{"min.insync.replicas", "2"}});
            for (const NodeId id : {1, 2})
                sim.join(id);
            const Uuid led = createTopic(sim, "led", {1, 2});
            const Uuid offline = createTopic(sim, "offline", {2});
            sim.heartbeat(2, false, true);
            QCOMPARE(sim.image().partition(led, 0)->elr, std::vector<NodeId>{2});

            protocol::IncrementalAlterConfigsRequest lower;
            auto& resource = lower.resources.emplace_back();
            resource.resourceType = static_cast<std::int8_t>(ofTopic ? ResourceType::Topic : ResourceType::Broker);
            resource.resourceName = ofTopic ? "led" : "";
            auto& config = resource.configs.emplace_back();
            config.name = "min.insync.replicas";
            config.value = "1";
            const auto answer = sim.ask<protocol::IncrementalAlterConfigsResponse>(
                [&](auto reply) { sim.controller().incrementalAlterConfigs(lower, reply); });
            QCOMPARE(int(answer.responses.at(0).errorCode), 0);
            QCOMPARE(sim.image().partition(led, 0)->leader, 1);
            QVERIFY(sim.image().partition(led, 0)->elr.empty());
            QCOMPARE(sim.image().partition(offline, 0)->elr, std::vector<NodeId>{2});

            sim.heartbeat(1, false, true);
            sim.heartbeat(2);
            QCOMPARE(sim.image().partition(led, 0)->leader, kNoLeader);
            QCOMPARE(sim.image().partition(offline, 0)->leader, 2);
        }
    }

    void eligibilityDoesNotOutlastATimeWithoutTheFeature() {
        SimController sim(ConfigMap{{"min.insync.replicas", "2"}});
        for (const NodeId id : {1, 2})
            sim.join(id);
        const Uuid topic = createTopic(sim, "led", {1, 2});
        sim.heartbeat(2, false, true);
        QCOMPARE(sim.image().partition(topic, 0)->elr, std::vector<NodeId>{2});
        for (const int level : {0, 1})
            QCOMPARE(setElrVersion(sim, level), 0);
        QVERIFY(sim.image().partition(topic, 0)->elr.empty());
    }

    void anEligibleReplicaLeadsAlsoAfterTheFeatureIsTurnedOff() {
        SimController sim(ConfigMap{{"min.insync.replicas", "2"}});
        for (const NodeId id : {1, 2})
            sim.join(id);
        const Uuid topic = createTopic(sim, "offline", {1, 2});
        for (const NodeId id : {2, 1})
            sim.heartbeat(id, false, true);
        QVERIFY(sim.image().partition(topic, 0)->isr.empty());
        QCOMPARE(setElrVersion(sim, 0), 0);
        sim.heartbeat(1);
        QCOMPARE(sim.image().partition(topic, 0)->leader, 1);
        QVERIFY(sim.image().partition(topic, 0)->elr.empty());
    }

    void theFirstControllerStoresMinIsrEvenIfNobodyGaveIt() {
        const SimController sim;
        QVERIFY((sim.image().config(ResourceType::Broker, "") == ConfigMap{{"min.insync.replicas", "1"}}));
    }

    void allowingUncleanElectionsGivesAnOfflinePartitionALeader() {
        const std::string controller = std::to_string(SimController::kNode);
        for (const auto& [type, name] : {ConfigResource{ResourceType::Topic, "t"},
                                         {ResourceType::Broker, ""},
                                         {ResourceType::Broker, controller}}) {
            SimController sim;
            for (const NodeId id : {1, 2, SimController::kNode})
                sim.join(id);
            const Uuid topic = createTopic(sim, "t", {1, 2});
            alterIsr(sim, 1, topic, {1});
            sim.heartbeat(1, false, true);
            QCOMPARE(sim.image().partition(topic, 0)->leader, kNoLeader);
            protocol::IncrementalAlterConfigsRequest request;
            auto& resource = request.resources.emplace_back();
            resource.resourceType = static_cast<std::int8_t>(type);
            resource.resourceName = name;
            resource.configs.emplace_back().name = "unclean.leader.election.enable";
            resource.configs.back().value = "true";
            sim.ask<protocol::IncrementalAlterConfigsResponse>(
                [&](auto reply) { sim.controller().incrementalAlterConfigs(request, reply); });
            sim.run(milliseconds(100));
            QCOMPARE(sim.image().partition(topic, 0)->leader, 2);
        }
    }

    void whoLostADirectoryIsNotInSync() {
        SimController sim;
        for (const NodeId id : {1, 2})
            sim.join(id);
        const Uuid topic = createTopic(sim, "orders", {1, 2});
        auto again = sim.registration(1, 2, sim.epochs[1]);
        again.logDirs.front().bytes[15] = 77; // another disk in its place
        sim.registerBroker(again);
        QVERIFY((sim.image().partition(topic, 0)->isr == std::vector<NodeId>{2} &&
                 sim.image().partition(topic, 0)->elr.empty()));
    }

    void controlledShutdownMovesLeadersFirst() {
        SimController sim;
        for (const NodeId id : {1, 2})
            sim.join(id);
        const Uuid topic = createTopic(sim, "orders", {1, 2});
        auto beat = sim.heartbeat(1, true);
        QVERIFY(!beat.shouldShutDown && !beat.isFenced);
        QVERIFY(sim.image().broker(1)->inControlledShutdown);
        QCOMPARE(sim.image().partition(topic, 0)->leader, 2);
        QVERIFY(!sim.heartbeat(1, true).shouldShutDown); // 2 has not seen it yet
        sim.heartbeat(2);
        beat = sim.heartbeat(1, true);
        QVERIFY(beat.shouldShutDown && beat.isFenced);
    }

    void alterPartitionRefusesWhatIsOld() {
        SimController sim;
        for (const NodeId id : {1, 2, 3})
            sim.join(id);
        const Uuid topic = createTopic(sim, "orders", {1, 2, 3});
        const auto answer = alterIsr(sim, 1, topic, {1, 2});
        QCOMPARE(errorOf(answer), 0);
        QCOMPARE(answer.topics.front().partitions.front().partitionEpoch, 1);
        QVERIFY((sim.image().partition(topic, 0)->isr == std::vector<NodeId>{1, 2}));
        QCOMPARE(errorOf(alterIsr(sim, 1, topic, {1, 2, 3}, 0)), codeOf(KafkaError::InvalidUpdateVersion));
        QCOMPARE(errorOf(alterIsr(sim, 1, topic, {1, 2, 3}, 9)), codeOf(KafkaError::NotController));
        QCOMPARE(errorOf(alterIsr(sim, 2, topic, {1, 2})), codeOf(KafkaError::InvalidRequest));
        QCOMPARE(errorOf(alterIsr(sim, 1, topic, {2})), codeOf(KafkaError::InvalidRequest));
        QCOMPARE(errorOf(alterIsr(sim, 1, topic, {1, 2, 3}, {}, 12345)), codeOf(KafkaError::IneligibleReplica));
        sim.dead = {9003};
        sim.controller().brokerConnectionDied(3);
        sim.run(milliseconds(20));
        QCOMPARE(errorOf(alterIsr(sim, 1, topic, {1, 2, 3})), codeOf(KafkaError::IneligibleReplica));
        sim.epochs[1] += 1;
        QCOMPARE(int(alterIsr(sim, 1, topic, {1}).errorCode), codeOf(KafkaError::StaleBrokerEpoch));
    }

    void preferredLeadersComeBack() {
        SimController sim;
        for (const NodeId id : {1, 2})
            sim.join(id);
        sim.beating = {1, 2};
        const Uuid topic = createTopic(sim, "orders", {1, 2});
        sim.heartbeat(1, false, true);
        sim.join(1, 2, sim.epochs[1]);
        QCOMPARE(sim.image().partition(topic, 0)->leader, 2);
        QCOMPARE(errorOf(alterIsr(sim, 2, topic, {2, 1})), 0);
        sim.run(seconds(3));
        QCOMPARE(sim.image().partition(topic, 0)->leader, 1);
    }

    void producerIdsComeInBlocks() {
        SimController sim;
        sim.join(1);
        const auto block = [&] {
            protocol::AllocateProducerIdsRequest request;
            request.brokerId = 1;
            request.brokerEpoch = sim.epochs[1];
            return sim.ask<protocol::AllocateProducerIdsResponse>([&](auto reply) { sim.controller().allocateProducerIds(request, reply); });
        };
        QCOMPARE(block().producerIdStart, ProducerId{0});
        const auto second = block();
        QCOMPARE(second.producerIdStart, ProducerId{1000});
        QCOMPARE(second.producerIdLen, 1000);
        sim.epochs[1] = 99;
        QCOMPARE(int(block().errorCode), codeOf(KafkaError::StaleBrokerEpoch));
    }

    void whoStopsLeadingAnswersNotController() {
        SimController sim;
        sim.join(1);
        std::optional<protocol::BrokerRegistrationResponse> answer;
        sim.controller().registerBroker(sim.registration(2), [&](auto response) { answer = response; });
        QVERIFY(!answer); // not committed yet
        sim.raft().stop(seconds(1), [] {});
        sim.run(milliseconds(100));
        QVERIFY(answer);
        QCOMPARE(int(answer->errorCode), codeOf(KafkaError::NotController));
        QVERIFY(!sim.controller().active());
        QCOMPARE(int(sim.registerBroker(sim.registration(3)).errorCode), codeOf(KafkaError::NotController));
    }
};

SAMSA_TEST(ControllerBrokersTest)
#include "controller_brokers_test.moc"
