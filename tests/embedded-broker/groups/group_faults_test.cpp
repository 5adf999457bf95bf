// The causes of rebalances, and what the lab does to groups.
#include "tests/embedded-broker/groups/consumer_fixture.h"
#include "tests/support/test_registry.h"
#include "tests/support/timeline_recorder.h"

#include <QTest>

using namespace broker;
using namespace broker::groups;

class GroupFaultsTest : public QObject {
    Q_OBJECT

    static JoinResult settle(ConsumerFixture& f) {
        auto joined = f.joinClassic();
        f.syncClassic(joined);
        return joined;
    }
    static GroupError disturb(ConsumerFixture& f, const std::string& evicted = {}) {
        std::optional<GroupError> answer;
        f.coordinator.disturb("g", evicted, [&](GroupError error) { answer = error; });
        f.scheduler.run();
        return answer.value();
    }
    /// Members heartbeat and give up what they are told to, until the group is stable.
    static void reconcileAll(ConsumerFixture& f) {
        for (int round = 0; round < 4; ++round)
            for (const auto members = f.group().members(); const auto& [id, member] : members)
                QVERIFY(f.send(f.request(id, member.current.epoch, withoutEpochs(member.current.assigned))));
        QVERIFY(f.group().state() == GroupState::Stable);
    }
    static JoinRequest joinOf(const std::string& memberId, const std::string& topic, const std::string& reason) {
        protocol::ConsumerProtocolSubscription subscription;
        subscription.topics = {topic};
        JoinRequest join;
        join.groupId = "g";
        join.memberId = memberId;
        join.clientId = "billing";
        join.protocolType = "consumer";
        join.protocols = {{"range", protocol::encodeCoordinatorValue(subscription, 3)}};
        join.sessionTimeoutMs = 40'000;
        join.rebalanceTimeoutMs = 10'000;
        join.reason = reason;
        return join;
    }

private slots:
    void classicMembersThatGoAreToldApart() {
        ConsumerFixture f;
        tests::TimelineRecorder timeline;
        f.coordinator.leave("g", {{settle(f).memberId, {}, "the consumer is being closed"}});
        QCOMPARE(timeline.take("cause"), "joined; stable; left");
        f.coordinator.leave("g", {{settle(f).memberId, {}, "consumer poll timeout has expired."}});
        QCOMPARE(timeline.take("cause"), "joined; stable; poll-timeout");
        settle(f);
        f.scheduler.advance(seconds(41));
        QCOMPARE(timeline.take("cause"), "joined; stable; session-timeout");
        settle(f);
        QVERIFY(disturb(f) == GroupError::None);
        QVERIFY(disturb(f) == GroupError::RebalanceInProgress);
        f.scheduler.advance(seconds(11));
        QCOMPARE(timeline.take("cause"), "joined; stable; fault; poll-timeout");
        QVERIFY(disturb(f) == GroupError::UnknownMemberId);
    }

    void aRejoinCarriesTheClientsReason() {
        ConsumerFixture f;
        const auto member = settle(f).memberId;
        tests::TimelineRecorder timeline;
        f.coordinator.join(joinOf(member, "u", ""), [](const JoinResult&) {});
        QCOMPARE(timeline.take(), "g, generation 2: billing changed its subscription");
        f.coordinator.sync({"g", 2, member, {}, {}, {}, {}}, [](const SyncResult&) {});
        f.scheduler.run();
        QCOMPARE(timeline.take(), "g, generation 2: stable with 1 member");
        f.coordinator.join(joinOf(member, "u", "deploy"), [](const JoinResult&) {});
        QCOMPARE(timeline.take(), "g, generation 3: billing asked for a rebalance (\"deploy\")");
    }

    void consumerGroupsNameTheirCauses() {
        ConsumerFixture f;
        tests::TimelineRecorder timeline;
        QVERIFY(f.send(f.request("a")));
        QCOMPARE(timeline.take("cause"), "joined; stable");
        f.cluster->addPartitions("t", 2);
        reconcileAll(f);
        QCOMPARE(timeline.take("cause"), "metadata; stable");
        QVERIFY(f.send(f.request("b")));
        const CurrentAssignment held = f.group().member("a")->current;
        QVERIFY(f.send(f.request("a", held.epoch, withoutEpochs(held.assigned))));
        f.scheduler.advance(seconds(46)); // "a" never gives up a partition, and "b" goes silent.
        QCOMPARE(timeline.take("cause"), "joined; poll-timeout; session-timeout");
        QVERIFY(f.send(f.request("c")));
        QVERIFY(f.send(f.request("c", kLeaveEpoch)));
        QCOMPARE(timeline.take("member"), "c; -; c");
    }

    void aForcedRebalanceMovesAConsumerGroupsPartitions() {
        ConsumerFixture f;
        QVERIFY(f.send(f.request("a")) && f.send(f.request("b")));
        reconcileAll(f);
        const PartitionSet ofA = withoutEpochs(f.group().member("a")->current.assigned);
        tests::TimelineRecorder timeline;
        QVERIFY(disturb(f) == GroupError::None);
        reconcileAll(f);
        QCOMPARE(ofA.size(), 2U);
        QVERIFY(withoutEpochs(f.group().member("b")->current.assigned) == ofA);
        const auto epoch = f.group().epoch;
        QVERIFY(disturb(f, "a") == GroupError::None);
        QVERIFY(f.errorOf(f.request("a", epoch)) == GroupError::UnknownMemberId);
        QCOMPARE(timeline.take("cause"), "fault; stable; fault");
    }

    void noSessionExpiresWhileAGroupSeemsToLoad() {
        ConsumerFixture f;
        const auto epoch = f.send(f.request("a"))->epoch;
        f.coordinator.setSeemsLoading([](const std::string&, std::string_view client) { return client != "window"; });
        for (int i = 0; i < 4; ++i) {
            QVERIFY(f.errorOf(f.request("a", epoch)) == GroupError::CoordinatorLoadInProgress);
            f.scheduler.advance(seconds(30));
        }
        QVERIFY(f.coordinator.fetchOffsets("g").error == GroupError::CoordinatorLoadInProgress);
        QVERIFY(f.coordinator.fetchOffsets("g", {}, -1, "window").error == GroupError::None);
        f.coordinator.setSeemsLoading({});
        QVERIFY(f.errorOf(f.request("a", epoch)) == GroupError::None);
    }

    void aCoordinatorThatLoadsSendsASyncBackToJoin() {
        ConsumerFixture f;
        f.coordinator.setSeemsLoading([](const std::string&, std::string_view) { return true; });
        GroupError error = GroupError::None;
        f.coordinator.sync({"g", 1, "a", {}, {}, {}, {}}, [&error](const auto& result) { error = result.error; });
        QVERIFY(error == GroupError::RebalanceInProgress);
    }

    void likeKafkaANewGroupWaits() {
        ConsumerFixture f;
        f.coordinator.setLikeKafka(true);
        bool joined = false;
        f.coordinator.join(joinOf("", "t", ""), [&](const JoinResult&) { joined = true; });
        f.scheduler.advance(milliseconds(2999));
        QVERIFY(!joined);
        f.scheduler.advance(milliseconds(1));
        QVERIFY(joined);
    }

    void likeKafkaNoAssignmentIsSentAgain() {
        ConsumerFixture f;
        auto brief = f.request("a", f.send(f.request("a"))->epoch);
        brief.owned.reset();
        for (const bool likeKafka : {true, false}) {
            f.coordinator.setLikeKafka(likeKafka);
            ++brief.connection;
            QCOMPARE(f.send(brief)->assignment.has_value(), !likeKafka);
        }
    }
};

SAMSA_TEST(GroupFaultsTest)
#include "group_faults_test.moc"
