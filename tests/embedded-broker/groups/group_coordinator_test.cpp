#include "embedded-broker/base/random.h"
#include "embedded-broker/groups/group_coordinator.h"
#include "tests/embedded-broker/groups/consumer_fixture.h"
#include "tests/embedded-broker/groups/fake_offsets_log.h"
#include "tests/support/manual_scheduler.h"
#include "tests/support/test_registry.h"

#include <QTest>
#include <map>
#include <optional>

using namespace broker;
using namespace broker::groups;

// Qt Test would print these enums through their toString, which gives a string_view.
#define SAME(actual, expected) QVERIFY((actual) == (expected))

struct Bench {
    tests::ManualScheduler scheduler;
    std::unique_ptr<Random> random = makeSeededRandom(7);
    FakeOffsetsLog log{scheduler};
    GroupConfig config = [] {
        GroupConfig c;
        c.initialRebalanceDelayMs = 0;
        return c;
    }();
    std::unique_ptr<GroupCoordinator> coordinator;

    Bench() { restart(); }
    /// A new broker takes over with what was committed.
    void restart() {
        coordinator = std::make_unique<GroupCoordinator>(config, scheduler, *random, log);
        coordinator->setPartitionCount(1);
        coordinator->elected(0, 1);
        scheduler.run();
    }

    struct Join {
        std::optional<JoinResult> result;
    };
    std::shared_ptr<Join> join(const std::string& memberId, std::optional<std::string> instance = {}, const std::string& metadata = "m",
        bool requireKnown = false) {
        JoinRequest request;
        request.groupId = "g";
        request.memberId = memberId;
        request.groupInstanceId = std::move(instance);
        request.clientId = "client";
        request.clientHost = "/127.0.0.1";
        request.requireKnownMemberId = requireKnown;
        request.supportsSkippingAssignment = true;
        request.protocolType = "consumer";
        request.protocols = {{"range", Slice::copy(metadata)}};
        request.rebalanceTimeoutMs = 60000;
        request.sessionTimeoutMs = 10000;
        auto join = std::make_shared<Join>();
        coordinator->join(std::move(request), [join](JoinResult result) { join->result = std::move(result); });
        scheduler.run();
        return join;
    }
    struct Sync {
        std::optional<SyncResult> result;
    };
    std::shared_ptr<Sync> sync(const std::string& memberId, int generation, std::map<std::string, Slice> assignments = {}) {
        auto sync = std::make_shared<Sync>();
        coordinator->sync({"g", generation, memberId, {}, "consumer", "range", std::move(assignments)},
            [sync](SyncResult result) { sync->result = std::move(result); });
        scheduler.run();
        return sync;
    }
    /// As a producer without membership.
    GroupError commitInTransaction(ProducerId producer, Offset offset, int generation = -1, const std::string& memberId = "") {
        TransactionalCommitRequest request;
        request.producer = {producer, 0, 2};
        request.commit = {"g", generation, memberId, {}, {}};
        CommittedOffset committed;
        committed.offset = offset;
        request.commit.items.push_back({{"t", 0}, committed, GroupError::None});
        const auto answer = std::make_shared<std::optional<GroupError>>();
        coordinator->commitInTransaction(std::move(request), [answer](std::vector<GroupError> errors) { *answer = errors.at(0); });
        scheduler.run();
        return answer->value_or(GroupError::UnknownServerError);
    }
    GroupError endTransaction(ProducerId producer, bool commit) {
        std::optional<GroupError> answer;
        coordinator->endTransaction(0, {{producer, 1, 2}, commit, 0}, [&](GroupError error) { answer = error; });
        scheduler.run();
        return answer.value_or(GroupError::UnknownServerError);
    }
    /// -1 = none.
    Offset committedOffset() const {
        const auto fetched = coordinator->fetchOffsets("g");
        const auto found = fetched.offsets.find({"t", 0});
        return found == fetched.offsets.end() ? -1 : found->second.offset;
    }
    bool isUnstable() const { return coordinator->fetchOffsets("g").unstable.contains({"t", 0}); }
    GroupError commit(const std::string& memberId, int generation, Offset offset, const std::string& metadata = "note") {
        CommitRequest request{"g", generation, memberId, {}, {}};
        CommittedOffset committed;
        committed.offset = offset;
        committed.metadata = metadata;
        committed.commitTimestamp = scheduler.wallNow();
        request.items.push_back({{"t", 0}, committed, GroupError::None});
        const auto answer = std::make_shared<std::optional<GroupError>>(); // it may come after this call
        coordinator->commit(std::move(request), [answer](std::vector<GroupError> errors) { *answer = errors.at(0); });
        scheduler.run();
        return answer->value_or(GroupError::UnknownServerError);
    }
    /// One member, stable. Returns its id.
    std::string stableMember() {
        auto first = join("");
        scheduler.advance(milliseconds(1));
        const std::string id = first->result->memberId;
        sync(id, first->result->generationId, {{id, Slice::copy("a")}});
        return id;
    }
};

class GroupCoordinatorTest : public QObject {
    Q_OBJECT
private slots:
    void findsThePartitionAsJavaDoes() {
        // "group".hashCode() = 98629247, "billing".hashCode() = -109829509 (computed with Java)
        QCOMPARE(partitionOfGroup("group", 50), 98629247 % 50);
        QCOMPARE(partitionOfGroup("billing", 50), 109829509 % 50);
        // Where Apache Kafka 4.3.1 looked for this group on directories of ours.
        QCOMPARE(partitionOfGroup("graduates", 50), 40);
        // Java hashes UTF-16 code units: U+00FC is one, U+1F600 is a surrogate pair.
        QCOMPARE(partitionOfGroup("g\xC3\xBC", 50), ('g' * 31 + 0xFC) % 50);
        QCOMPARE(partitionOfGroup("g\xF0\x9F\x98\x80", 50), (('g' * 31 + 0xD83D) * 31 + 0xDE00) % 50);
        QCOMPARE(partitionOfGroup("polygenelubricants", 50), 0); // its hash is Integer.MIN_VALUE
        // The byte of a truncated character counts as one code unit. Stored groups depend on this.
        QCOMPARE(partitionOfGroup("g\xC3", 50), ('g' * 31 + 0xC3) % 50);
    }

    void aNewMemberMustComeBackWithItsId() {
        Bench bench;
        auto first = bench.join("", {}, "m", true);
        QVERIFY(first->result.has_value());
        SAME(first->result->error, GroupError::MemberIdRequired);
        QVERIFY(first->result->memberId.starts_with("client-"));
        auto second = bench.join(first->result->memberId, {}, "m", true);
        bench.scheduler.advance(milliseconds(1));
        QVERIFY(second->result.has_value());
        SAME(second->result->error, GroupError::None);
        QCOMPARE(second->result->generationId, 1);
        QCOMPARE(second->result->leader, first->result->memberId);
        QCOMPARE(second->result->members.size(), 1U);
    }

    void offsetsGoWithTheirTopicHoweverMany() {
        Bench bench;
        auto cluster = std::make_unique<FakeClusterView>();
        cluster->addPartitions("u", 1000); // It is created again below.
        bench.coordinator->resigned(0);
        bench.coordinator->setCluster(std::move(cluster));
        bench.coordinator->elected(0, 2);
        bench.scheduler.run();
        const auto commitMany = [&](const std::string& group, const std::string& topic, int count) {
            for (int from = 0; from < count; from += 500) {
                CommitRequest request{group, -1, "", {}, {}};
                for (int i = from; i < from + 500; ++i) {
                    CommittedOffset committed;
                    committed.offset = i;
                    committed.commitTimestamp = bench.scheduler.wallNow();
                    request.items.push_back({{topic, i}, committed, GroupError::None});
                }
                bench.coordinator->commit(std::move(request), [](const std::vector<GroupError>&) {});
                bench.scheduler.run();
            }
        };
        const auto left = [&](const std::string& group) {
            return bench.coordinator->fetchOffsets(group).offsets.size();
        };
        commitMany("a", "t", 5000);
        commitMany("b", "t", 500);
        commitMany("b", "other", 500);
        bench.log.recordsMax = 100; // less than anybody expects
        bench.coordinator->topicsDeleted({"t"});
        bench.scheduler.run();
        QCOMPARE(left("a"), 0U);
        QCOMPARE(left("b"), 500U);

        bench.log.recordsMax = 1000;
        commitMany("a", "u", 1000);
        bench.log.nextError = GroupError::CoordinatorNotAvailable;
        bench.coordinator->topicsDeleted({"u"});
        bench.scheduler.run();
        QCOMPARE(left("a"), 1000U);
        bench.log.nextError = GroupError::None;
        commitMany("a", "u", 500); // of a new topic with that name
        bench.scheduler.advance(seconds(2));
        QCOMPARE(left("a"), 500U);

        // What expires is no less.
        bench.log.recordsMax = 50;
        bench.scheduler.advance(
            milliseconds(bench.config.offsetsRetentionMs + 2 * bench.config.retentionCheckIntervalMs));
        QCOMPARE(left("a") + left("b"), 0U);
        QVERIFY(bench.coordinator->list().groups.empty());
    }

    void anAssignmentThatNoRecordHoldsIsRefused() {
        Bench bench;
        const auto member = bench.join("");
        bench.scheduler.advance(milliseconds(1));
        bench.log.recordsMax = 0;
        const std::string id = member->result->memberId;
        const auto sync = bench.sync(id, member->result->generationId, {{id, Slice::copy("a")}});
        QVERIFY(sync->result.has_value());
        SAME(sync->result->error, GroupError::UnknownServerError);
    }

    void offsetsOfTopicsDeletedMeanwhileGo() {
        Bench bench;
        bench.commit("", -1, 7);
        QCOMPARE(bench.committedOffset(), Offset{7});
        // While it loads.
        bench.coordinator = std::make_unique<GroupCoordinator>(bench.config, bench.scheduler, *bench.random, bench.log);
        bench.coordinator->setPartitionCount(1);
        bench.coordinator->elected(0, 2);
        bench.coordinator->topicsDeleted({"t"});
        bench.scheduler.run();
        QCOMPARE(bench.committedOffset(), Offset{-1});
        // While nobody led the partition.
        bench.commit("", -1, 8);
        bench.coordinator = std::make_unique<GroupCoordinator>(bench.config, bench.scheduler, *bench.random, bench.log);
        bench.coordinator->setPartitionCount(1);
        bench.coordinator->setTopicExists([](const std::string&) { return false; });
        bench.coordinator->elected(0, 3);
        bench.scheduler.run();
        QCOMPARE(bench.committedOffset(), Offset{-1});
    }

    /// The topic was deleted and created again while no coordinator was watching.
    void aRecreatedTopicInheritsNoOffsets() {
        ConsumerFixture fixture;
        CommitRequest request{"g", -1, "", {}, {}};
        for (const Uuid& id : {FakeClusterView::idOf("x"), FakeClusterView::idOf("t"), Uuid{}}) {
            auto& item = request.items.emplace_back();
            item.tp = {"t", static_cast<PartitionIndex>(request.items.size() - 1)};
            item.committed.topicId = id;
        }
        fixture.coordinator.commit(std::move(request), [](const std::vector<GroupError>&) {});
        fixture.scheduler.run();
        const auto visible = [&] {
            std::vector<PartitionIndex> partitions;
            for (const auto& [tp, committed] : fixture.coordinator.fetchOffsets("g").offsets)
                partitions.push_back(tp.partition);
            return partitions;
        };
        const std::vector<PartitionIndex> kept{1, 2}; // an offset without an id was written by an older release
        QCOMPARE(visible(), kept);
        fixture.reload();
        QCOMPARE(visible(), kept);
        const auto& last = fixture.log.committed[0].back();
        QVERIFY(!last.value && last.key.text() == offsetTombstone("g", {"t", 0}).key.text());
    }

    void assignmentsReachEveryMemberWhenTheyAreWritten() {
        Bench bench;
        const auto id1 = bench.stableMember();
        auto join2 = bench.join("");
        QVERIFY(!join2->result); // the first must rejoin
        SAME(bench.coordinator->heartbeat("g", 1, id1, {}), GroupError::RebalanceInProgress);
        auto join1 = bench.join(id1);
        QVERIFY(join1->result && join2->result);
        QCOMPARE(join1->result->generationId, 2);
        QCOMPARE(join1->result->members.size(), 2U);
        QVERIFY(join2->result->members.empty());
        const auto id2 = join2->result->memberId;

        auto sync2 = bench.sync(id2, 2);
        QVERIFY(!sync2->result);
        bench.log.hold = true;
        auto sync1 = bench.sync(id1, 2, {{id1, Slice::copy("one")}, {id2, Slice::copy("two")}});
        QVERIFY2(!sync1->result && !sync2->result, "an assignment was given out before it was committed");
        bench.log.release();
        bench.scheduler.run();
        QVERIFY(sync1->result && sync2->result);
        QCOMPARE(std::string(sync1->result->assignment.text()), std::string("one"));
        QCOMPARE(std::string(sync2->result->assignment.text()), std::string("two"));
        SAME(bench.coordinator->describe("g").state, GroupState::Stable);
    }

    void noMoreMembersThanAllowed() {
        Bench bench;
        const auto first = bench.stableMember();
        const auto joined = bench.join("");
        bench.join(first);
        const auto second = joined->result->memberId;
        bench.sync(second, 2);
        bench.sync(first, 2, {{first, Slice::copy("a")}, {second, Slice::copy("b")}});
        bench.config.maxSize = 1;
        bench.restart(); // with a group of two
        const auto stays = bench.join(first);
        QVERIFY(!stays->result);
        SAME(bench.join(second)->result->error, GroupError::GroupMaxSizeReached);
        QVERIFY(stays->result.has_value());
        SAME(stays->result->error, GroupError::None);
        QCOMPARE(stays->result->members.size(), 1U);

        // Two are told to come back when there is room for one.
        bench.coordinator->leave("g", {{first, {}}});
        bench.scheduler.advance(seconds(1));
        const auto quick = bench.join("", {}, "m", true)->result->memberId;
        const auto slow = bench.join("", {}, "m", true)->result->memberId;
        bench.join(quick);
        bench.scheduler.advance(seconds(1));
        SAME(bench.join(slow)->result->error, GroupError::GroupMaxSizeReached);
        QCOMPARE(bench.coordinator->describe("g").members.size(), 1U);
    }

    void aSilentMemberIsRemoved() {
        Bench bench;
        const auto id = bench.stableMember();
        bench.scheduler.advance(seconds(9));
        SAME(bench.coordinator->heartbeat("g", 1, id, {}), GroupError::None);
        bench.scheduler.advance(seconds(9));
        SAME(bench.coordinator->describe("g").state, GroupState::Stable);
        bench.scheduler.advance(seconds(2));
        SAME(bench.coordinator->describe("g").state, GroupState::Empty);
        SAME(bench.coordinator->heartbeat("g", 1, id, {}), GroupError::UnknownMemberId);
    }

    void offsetsAppearWhenTheyAreCommittedAndNotBefore() {
        Bench bench;
        const auto id = bench.stableMember();
        SAME(bench.commit(id, 1, 5), GroupError::None);
        bench.log.hold = true;
        bench.commit(id, 1, 9);
        QCOMPARE(bench.coordinator->fetchOffsets("g").offsets.at({"t", 0}).offset, Offset{5});
        bench.log.release();
        bench.scheduler.run();
        QCOMPARE(bench.coordinator->fetchOffsets("g").offsets.at({"t", 0}).offset, Offset{9});
        QCOMPARE(bench.coordinator->fetchOffsets("g").offsets.at({"t", 0}).metadata, std::string("note"));
    }

    void commitsAreCheckedAsKafkaDoes() {
        Bench bench;
        SAME(bench.commit("nobody", 3, 1), GroupError::IllegalGeneration); // no such group, but a generation
        SAME(bench.commit("", -1, 1), GroupError::None);                   // a simple consumer
        const auto id = bench.stableMember();
        SAME(bench.commit("", -1, 2), GroupError::UnknownMemberId);
        SAME(bench.commit("stranger", 1, 2), GroupError::UnknownMemberId);
        SAME(bench.commit(id, 7, 2), GroupError::IllegalGeneration);
        SAME(bench.commit(id, 1, 2, std::string(4097, 'x')), GroupError::OffsetMetadataTooLarge);
        std::string umlauts;
        for (int i = 0; i < 4096; ++i)
            umlauts += "\u00fc";
        SAME(bench.commit(id, 1, 2, umlauts), GroupError::None);
        SAME(bench.commit(id, 1, 2), GroupError::None);
    }

    void aNewCoordinatorKnowsGroupAndOffsets() {
        Bench bench;
        const auto id = bench.stableMember();
        SAME(bench.commit(id, 1, 42), GroupError::None);
        bench.restart();
        QCOMPARE(bench.coordinator->fetchOffsets("g").offsets.at({"t", 0}).offset, Offset{42});
        const auto description = bench.coordinator->describe("g");
        SAME(description.state, GroupState::Stable);
        QCOMPARE(description.members.size(), 1U);
        QCOMPARE(std::string(description.members[0].assignment.text()), std::string("a"));
        SAME(bench.coordinator->heartbeat("g", 1, id, {}), GroupError::None);
    }

    void aStaticMemberComesBackWithoutARebalance() {
        Bench bench;
        auto first = bench.join("", "pod-1");
        bench.scheduler.advance(milliseconds(1));
        const auto oldId = first->result->memberId;
        QVERIFY(oldId.starts_with("pod-1-"));
        bench.sync(oldId, 1, {{oldId, Slice::copy("a")}});
        auto again = bench.join("", "pod-1");
        QVERIFY(again->result.has_value());
        SAME(again->result->error, GroupError::None);
        QCOMPARE(again->result->generationId, 1);
        QVERIFY(again->result->memberId != oldId);
        QVERIFY(again->result->skipAssignment);
        SAME(bench.coordinator->heartbeat("g", 1, oldId, "pod-1"), GroupError::FencedInstanceId);
        SAME(bench.coordinator->heartbeat("g", 1, again->result->memberId, "pod-1"), GroupError::None);
        const auto sync = bench.sync(again->result->memberId, 1);
        QCOMPARE(std::string(sync->result->assignment.text()), std::string("a"));
    }

    void leavingLeavesAtOnce() {
        Bench bench;
        const auto id = bench.stableMember();
        auto result = bench.coordinator->leave("g", {{id, {}}, {"stranger", {}}});
        bench.scheduler.run();
        SAME(result.error, GroupError::None);
        SAME(result.members[0].second, GroupError::None);
        SAME(result.members[1].second, GroupError::UnknownMemberId);
        SAME(bench.coordinator->describe("g").state, GroupState::Empty);
    }

    void onlyAnEmptyGroupIsDeleted() {
        Bench bench;
        const auto id = bench.stableMember();
        bench.commit(id, 1, 3);
        std::optional<GroupError> answer;
        const auto note = [&](GroupError error) { answer = error; };
        bench.coordinator->deleteGroup("g", note);
        SAME(answer, std::optional(GroupError::NonEmptyGroup));
        bench.coordinator->deleteGroup("other", note);
        SAME(answer, std::optional(GroupError::GroupIdNotFound));
        bench.coordinator->leave("g", {{id, {}}});
        bench.scheduler.run();
        bench.coordinator->deleteGroup("g", note);
        bench.scheduler.run();
        SAME(answer, std::optional(GroupError::None));
        QVERIFY(bench.coordinator->list().groups.empty());
        bench.restart();
        QVERIFY(bench.coordinator->list().groups.empty());
    }

    void waitersAreToldWhenLeadershipGoes() {
        Bench bench;
        bench.stableMember();
        auto waiting = bench.join("");
        QVERIFY(!waiting->result);
        bench.coordinator->resigned(0);
        QVERIFY(waiting->result.has_value());
        SAME(waiting->result->error, GroupError::NotCoordinator);
        SAME(bench.coordinator->fetchOffsets("g").error, GroupError::NotCoordinator);
        bench.scheduler.advance(seconds(3600)); // no timer of the old shard fires into nothing
    }

    void offsetsOfATransactionAppearWithItsCommit() {
        Bench bench;
        bench.commit("", -1, 3);
        SAME(bench.commitInTransaction(7, 5), GroupError::None);
        QCOMPARE(bench.committedOffset(), Offset{3});
        QVERIFY(bench.isUnstable());
        bench.restart(); // an open transaction is found again
        QCOMPARE(bench.committedOffset(), Offset{3});
        QVERIFY(bench.isUnstable());
        SAME(bench.endTransaction(7, true), GroupError::None);
        QCOMPARE(bench.committedOffset(), Offset{5});
        QVERIFY(!bench.isUnstable());
        bench.restart();
        QCOMPARE(bench.committedOffset(), Offset{5});
        QVERIFY(!bench.isUnstable());
    }

    void offsetsOfAnAbortedTransactionGo() {
        Bench bench;
        bench.commitInTransaction(7, 5);
        bench.endTransaction(7, false);
        QCOMPARE(bench.committedOffset(), Offset{-1});
        QVERIFY(!bench.isUnstable());
        bench.restart();
        QCOMPARE(bench.committedOffset(), Offset{-1});
    }

    void whatWasCommittedAfterTheTransactionStays() {
        Bench bench;
        bench.commitInTransaction(7, 5);
        bench.commit("", -1, 9);
        bench.endTransaction(7, true);
        QCOMPARE(bench.committedOffset(), Offset{9});
        bench.restart();
        QCOMPARE(bench.committedOffset(), Offset{9});
    }

    void offsetsAreUnstableBeforeTheyAreWritten() {
        Bench bench;
        bench.log.hold = true;
        TransactionalCommitRequest request;
        request.producer = {7, 0, 2};
        request.commit = {"g", -1, "", {}, {{{"t", 0}, {}, GroupError::None}}};
        bench.coordinator->commitInTransaction(std::move(request), [](std::vector<GroupError>) {});
        bench.scheduler.run();
        QVERIFY(bench.isUnstable());
        bench.log.nextError = GroupError::CoordinatorNotAvailable;
        bench.log.release();
        bench.scheduler.run();
        QVERIFY(!bench.isUnstable());
    }

    void aTransactionCommitsOnlyForTheCurrentGeneration() {
        Bench bench;
        const auto id = bench.stableMember();
        SAME(bench.commitInTransaction(7, 5, 0, id), GroupError::IllegalGeneration);
        SAME(bench.commitInTransaction(7, 5, 1, "stranger"), GroupError::UnknownMemberId);
        SAME(bench.commitInTransaction(7, 5, 1, id), GroupError::None);
        SAME(bench.commitInTransaction(8, 5), GroupError::None); // of before KIP-447: it does not say for whom
    }

    void deletingAGroupDropsWhatIsOpen() {
        Bench bench;
        bench.commitInTransaction(7, 5);
        std::optional<GroupError> answer;
        bench.coordinator->deleteGroup("g", [&](GroupError error) { answer = error; });
        bench.scheduler.run();
        SAME(answer, std::optional(GroupError::None));
        bench.endTransaction(7, true);
        QCOMPARE(bench.committedOffset(), Offset{-1});
        QVERIFY(bench.coordinator->list().groups.empty());
        bench.restart();
        QCOMPARE(bench.committedOffset(), Offset{-1});
    }

    void anOpenTransactionKeepsItsGroup() {
        Bench bench;
        bench.commitInTransaction(7, 5);
        bench.scheduler.advance(seconds(9 * 24 * 3600));
        bench.endTransaction(7, true);
        QCOMPARE(bench.committedOffset(), Offset{5});
    }

    void offsetsOnTheirWayIntoTheLogAreDeletedToo() {
        const std::vector<std::function<void(GroupCoordinator&)>> ways = {
            [](auto& coordinator) { coordinator.deleteGroup("g", [](GroupError) {}); },
            [](auto& coordinator) {
                coordinator.deleteOffsets("g", {{"t", 0}}, [](GroupError, const std::vector<GroupError>&) {});
            },
            [](auto& coordinator) { coordinator.topicsDeleted({"t"}); },
        };
        for (const auto& remove : ways) {
            Bench bench;
            bench.log.hold = true;
            bench.commit("", -1, 7);
            remove(*bench.coordinator);
            bench.log.release();
            bench.scheduler.run();
            QCOMPARE(bench.committedOffset(), Offset{-1});
            bench.restart();
            QCOMPARE(bench.committedOffset(), Offset{-1});
        }
    }

    void anOffsetThatIsBeingRenewedDoesNotExpire() {
        Bench bench;
        bench.commit("", -1, 1);
        bench.scheduler.advance(milliseconds(bench.config.offsetsRetentionMs) - seconds(1));
        bench.log.hold = true;
        bench.commit("", -1, 2);
        bench.scheduler.advance(seconds(2));
        bench.log.release();
        bench.scheduler.run();
        QCOMPARE(bench.committedOffset(), Offset{2});
    }

    /// Clients of before Kafka 2.1 say how long their offsets shall live.
    void offsetsOfTopicsThatAreConsumedDoNotExpire() {
        Bench bench;
        bench.config.retentionCheckIntervalMs = 1000;
        bench.restart();
        const auto id = bench.stableMember();
        CommitRequest request{"g", 1, id, {}, {{{"t", 0}, {}, GroupError::None}}};
        request.items.front().committed.offset = 5;
        request.items.front().committed.commitTimestamp = bench.scheduler.wallNow();
        request.items.front().committed.expireTimestamp = bench.scheduler.wallNow() + 1000;
        bench.coordinator->commit(std::move(request), [](const std::vector<GroupError>&) {});
        bench.scheduler.advance(seconds(5));
        QCOMPARE(bench.committedOffset(), Offset{5});
        bench.coordinator->leave("g", {{id, {}}});
        bench.scheduler.advance(seconds(5));
        QCOMPARE(bench.committedOffset(), Offset{-1});
    }

    void whatCouldNotBeLoadedIsLoadedLater() {
        Bench bench;
        bench.commit("", -1, 7);
        bench.log.readable = false;
        bench.restart();
        SAME(bench.coordinator->fetchOffsets("g").error, GroupError::NotCoordinator);
        SAME(bench.coordinator->list().error, GroupError::None);
        bench.log.readable = true;
        bench.scheduler.advance(seconds(10));
        QCOMPARE(bench.committedOffset(), Offset{7});
    }

    void groupsThatAreNotThereAnswerAsInKafka() {
        Bench bench;
        const auto left = bench.coordinator->leave("g", {{"m", {}}});
        SAME(left.error, GroupError::None);
        QCOMPARE(left.members.size(), 1U);
        SAME(left.members.front().second, GroupError::UnknownMemberId);
        // Nothing to commit: no group comes of it.
        std::vector<GroupError> errors;
        bench.coordinator->commit({"g", -1, "", {}, {{{"gone", 0}, {}, GroupError::UnknownTopicOrPartition}}},
                                  [&](auto each) { errors = std::move(each); });
        SAME(errors, std::vector{GroupError::UnknownTopicOrPartition});
        QVERIFY(bench.coordinator->list().groups.empty());
    }

    void anEmptyGroupIdIsInvalidForOffsetDeleteButNotForOffsetCommit() {
        Bench bench;
        std::vector<GroupError> errors;
        bench.coordinator->commit({"", 1, "m", {}, {{{"t", 0}, {}, GroupError::None}}},
                                  [&](auto each) { errors = std::move(each); });
        SAME(errors, std::vector{GroupError::IllegalGeneration});
        GroupError deleted = GroupError::None;
        bench.coordinator->deleteOffsets("", {{"t", 0}}, [&](GroupError error, const auto&) { deleted = error; });
        SAME(deleted, GroupError::InvalidGroupId);
    }

    /// Simple consumers may commit for it.
    void theGroupWithoutANameCanBeDeleted() {
        Bench bench;
        bench.coordinator->commit({"", -1, "", {}, {{{"t", 0}, {}, GroupError::None}}},
                                  [](const std::vector<GroupError>&) {});
        bench.scheduler.run();
        QCOMPARE(bench.coordinator->list().groups.size(), 1U);
        bench.coordinator->deleteGroup("", [](GroupError) {});
        bench.scheduler.run();
        QVERIFY(bench.coordinator->list().groups.empty());
    }

    void offsetsOutliveTheGroupByTheirRetention() {
        Bench bench;
        const auto id = bench.stableMember();
        bench.commit(id, 1, 3);
        bench.coordinator->leave("g", {{id, {}}});
        bench.scheduler.run();
        bench.scheduler.advance(seconds(6 * 24 * 3600));
        QCOMPARE(bench.coordinator->fetchOffsets("g").offsets.size(), 1U);
        bench.scheduler.advance(seconds(2 * 24 * 3600));
        QVERIFY(bench.coordinator->fetchOffsets("g").offsets.empty());
    }
};

SAMSA_TEST(GroupCoordinatorTest)
#include "group_coordinator_test.moc"
