// What scenarios cannot show of consumer groups: timers, failing writes, reloads and broker settings.
#include "tests/embedded-broker/groups/consumer_fixture.h"
#include "tests/support/test_registry.h"

#include <QTest>
#include <algorithm>

using namespace broker;
using namespace broker::groups;

class ConsumerMembersTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void noResponseOvertakesItsRecords() {
        ConsumerFixture f;
        f.log.hold = true;
        int answers = 0;
        for (int i = 0; i < 2; ++i) // the repeated request writes nothing, but depends on the first
            f.coordinator.consumerHeartbeat(f.request("a"), [&](const auto& result) { answers += result ? 1 : 0; });
        f.scheduler.run();
        QCOMPARE(answers, 0);
        QVERIFY(!f.coordinator.consumerGroup("g"));
        f.log.release();
        f.scheduler.run();
        QCOMPARE(answers, 2);
    }
    /// Apache Kafka takes a member whose record lacks the tag for a classic one.
    void aMembersRecordHasAnExplicitNullForItsClassicMetadata() {
        const GroupRecord record = memberMetadataRecord("g", "a", {});
        QVERIFY(record.value->text().ends_with(std::string_view("\1\0\1\0", 4))); // one field: tag 0, one byte, null
        ConsumerGroupMap loaded;
        QVERIFY(applyConsumerRecord(loaded, record).value_or(false));
        QVERIFY(!loaded.at("g").member("a")->metadata.classic);
    }
    void steadyHeartbeatsWriteNothing() {
        ConsumerFixture f;
        const auto a = f.send(f.request("a")).value();
        const auto written = f.log.committed[0].size();
        f.reload();
        f.cluster->addPartitions("u", 1);
        QCOMPARE(f.send(f.request("a", a.epoch, *a.assignment))->epoch, a.epoch);
        QCOMPARE(f.log.committed[0].size(), written);
    }
    void aMemberThatReconnectsGetsItsAssignmentAgain() {
        ConsumerFixture f;
        auto brief = f.request("a", f.send(f.request("a"))->epoch);
        brief.owned.reset();
        brief.connection = 1;
        QVERIFY(f.send(f.request("b")));
        const auto missed = f.send(brief)->assignment.value();
        QVERIFY(!f.send(brief)->assignment);
        brief.connection = 2;
        QVERIFY(f.send(brief)->assignment == missed);
    }
    void theEpochRisesWhenMostMembersWantAnotherAssignor() {
        ConsumerFixture f;
        const auto choose = [&f](const char* memberId, const char* assignor) {
            auto request = f.request(memberId);
            request.assignor = assignor;
            return f.send(request) ? f.group().epoch : -1;
        };
        choose("a", "uniform");
        choose("b", "uniform");
        const auto epoch = choose("c", "uniform");
        QCOMPARE(choose("a", "range"), epoch);
        QCOMPARE(choose("b", "range"), epoch + 1);
        QCOMPARE(choose("c", "range"), epoch + 1);
    }
    void aRefusedClassicJoinNamesNoMember() {
        ConsumerFixture f({.maxSize = 1});
        QVERIFY(f.send(f.request("a")));
        const auto refused = f.joinClassic("b");
        QVERIFY(refused.error == GroupError::GroupMaxSizeReached);
        QCOMPARE(refused.memberId, "");
    }
    void sessionsRestartAfterAReload() {
        ConsumerFixture f;
        QVERIFY(f.send(f.request("a")));
        f.scheduler.advance(seconds(44));
        f.reload();
        f.scheduler.advance(seconds(44));
        QVERIFY(f.group().member("a"));
        f.scheduler.advance(seconds(1));
        QVERIFY(f.group().members().empty());
    }
    void heartbeatsDoNotExtendTheRebalanceTimeout() {
        ConsumerFixture f;
        const auto a = f.send(f.request("a")).value();
        QVERIFY(f.send(f.request("b")));
        const auto stubborn = f.request("a", a.epoch, *a.assignment);
        QCOMPARE(f.send(stubborn)->assignment->size(), 2U);
        f.reload();
        f.scheduler.advance(seconds(29));
        QVERIFY(f.send(stubborn));
        f.scheduler.advance(seconds(1));
        QVERIFY(f.errorOf(stubborn) == GroupError::UnknownMemberId);
    }
    void theAssignorWaitsForItsInterval() {
        ConsumerFixture f;
        f.cluster->configured.assignmentIntervalMs = 1000;
        QVERIFY(f.send(f.request("a")));
        QCOMPARE(f.send(f.request("b"))->epoch, 2);
        QVERIFY(f.group().state() == GroupState::Assigning);
        f.scheduler.advance(seconds(1));
        QCOMPARE(f.send(f.request("b", 2))->epoch, 3);
    }
    void aRefusedWriteIsRolledBackWithoutAReload() {
        ConsumerFixture f;
        QVERIFY(f.send(f.request("a")));
        f.log.readable = false;
        f.log.nextError = GroupError::NotEnoughReplicas;
        QVERIFY(f.errorOf(f.request("b")) == GroupError::CoordinatorNotAvailable);
        QVERIFY(f.errorOf(f.request("b", 3)) == GroupError::UnknownMemberId);
        f.scheduler.advance(seconds(45));
        QVERIFY(f.group().member("a"));
        f.log.nextError = GroupError::None;
        f.scheduler.advance(seconds(45));
        QVERIFY(f.group().members().empty());
    }
    void aFailedUpgradeLeavesTheClassicGroup() {
        ConsumerFixture f;
        const auto old = f.joinClassic();
        f.syncClassic(old);
        f.log.nextError = GroupError::NotEnoughReplicas;
        QVERIFY(f.errorOf(f.request("a")) == GroupError::CoordinatorNotAvailable);
        QVERIFY(f.coordinator.describe("g").state == GroupState::Stable);
        QVERIFY(f.coordinator.heartbeat("g", old.generationId, old.memberId, {}) == GroupError::None);
    }
    void migrationsSurviveCompactionAndReloads() {
        ConsumerFixture f;
        const auto old = f.joinClassic();
        f.syncClassic(old);
        for (int round = 0; round < 2; ++round) {
            QVERIFY(f.send(f.request("a")));
            const ConsumerGroup before = f.group();
            f.compact(f.log.committed[0].size());
            f.reload();
            QVERIFY(f.group() == before);
            QVERIFY(f.send(f.request("a", kLeaveEpoch)));
            f.reload();
            QVERIFY(!f.coordinator.consumerGroup("g"));
            QCOMPARE(f.coordinator.describe("g").members.at(0).memberId, old.memberId);
        }
    }
    void aDowngradeInterruptedByAFailoverStillRebalances() {
        ConsumerFixture f;
        QVERIFY(f.send(f.request("a")));
        const auto old = f.joinClassic();
        f.syncClassic(old);
        QVERIFY(f.send(f.request("a", kLeaveEpoch)));
        f.reload();
        QVERIFY(f.coordinator.heartbeat("g", old.generationId, old.memberId, {}) == GroupError::RebalanceInProgress);
    }
    void aClassicMemberMustSyncAndRejoinInTime() {
        ConsumerFixture f;
        QVERIFY(f.send(f.request("a")));
        const auto first = f.joinClassic();
        f.syncClassic(first);
        QVERIFY(f.joinClassic().error == GroupError::None);
        QVERIFY(f.coordinator.heartbeat("g", first.generationId, first.memberId, {}) ==
                GroupError::RebalanceInProgress);
        f.scheduler.advance(seconds(10));
        QCOMPARE(f.group().members().size(), 1U);
    }
    void thePolicyForbidsOnlineMigrationOnly() {
        ConsumerFixture f({.onlineUpgrade = false, .onlineDowngrade = false});
        QVERIFY(f.send(f.request("a")));
        QVERIFY(f.joinClassic().error == GroupError::InconsistentGroupProtocol);
        QVERIFY(f.send(f.request("a", kLeaveEpoch)));
        QVERIFY(f.joinClassic().error == GroupError::None);
        QVERIFY(f.errorOf(f.request("a")) == GroupError::GroupIdNotFound);
    }
    void classicMembersTakeOverWhereNoDowngradeIsAllowed() {
        ConsumerFixture f({.onlineDowngrade = false});
        QVERIFY(f.send(f.request("a")));
        const auto old = f.joinClassic();
        QVERIFY(f.send(f.request("a", kLeaveEpoch)));
        QVERIFY(f.coordinator.heartbeat("g", old.generationId, old.memberId, {}) == GroupError::RebalanceInProgress);
        f.joinClassic(old.memberId);
        QCOMPARE(f.group().member(old.memberId)->current.assigned.size(), 4U);
    }
    void aFullGroupRefusesNewMembers() {
        ConsumerFixture f({.maxSize = 1});
        QVERIFY(f.send(f.request("a")));
        QVERIFY(f.errorOf(f.request("b")) == GroupError::GroupMaxSizeReached);
        QVERIFY(f.joinClassic().error == GroupError::GroupMaxSizeReached);
        QVERIFY(f.send(f.request("a")));
    }
    void aRegexFollowsNewTopicsThatTheMemberMayDescribe() {
        ConsumerFixture f;
        auto request = f.request("a");
        request.topics.reset();
        request.regex = "[uv]";
        request.mayDescribe = [](const std::string& topic) { return topic != "v"; };
        QVERIFY(f.send(request)->assignment->empty());
        f.cluster->addPartitions("u", 2);
        f.cluster->addPartitions("v", 3);
        f.scheduler.advance(seconds(1));
        QCOMPARE(f.send(request)->assignment->size(), 2U);
        QVERIFY(f.send(f.request("a", kLeaveEpoch)));
        QVERIFY(f.group().regexTopics.empty());
    }
    void offsetsExpireUnlessSubscribedAndThenTheGroupDoes() {
        ConsumerFixture f;
        f.cluster->configured.sessionTimeoutMs = INT32_MAX;
        CommitRequest commit{"g", f.send(f.request("a"))->epoch, "a", {}, {{{"t", 0}, {}}, {{"u", 0}, {}}}};
        commit.knowsMemberEpochs = true;
        f.coordinator.commit(commit, [](const auto&) {}); // dated 1970
        f.scheduler.advance(seconds(600));
        QCOMPARE(f.coordinator.fetchOffsets("g").offsets.size(), 1U);
        QVERIFY(f.send(f.request("a", kLeaveEpoch)));
        f.scheduler.advance(seconds(600));
        QVERIFY(f.coordinator.list().groups.empty());
        f.reload();
        QVERIFY(f.coordinator.list().groups.empty());
        f.compact(f.log.committed[0].size());
        QVERIFY(std::ranges::none_of(f.log.committed[0], [](const auto& item) { return item.value.has_value(); }));
    }
};

SAMSA_TEST(ConsumerMembersTest)
#include "consumer_members_test.moc"
