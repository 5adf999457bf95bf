// What scenarios cannot show of streams groups: timeouts, expiry, failing writes, limits and the lab.
#include "tests/embedded-broker/groups/streams_fixture.h"
#include "tests/support/test_registry.h"

#include <QTest>

using namespace broker;
using namespace broker::groups;

class StreamsMembersTest : public QObject {
    Q_OBJECT
private slots:
    void removesASilentMemberAlsoAfterAFailover() {
        StreamsFixture f;
        QVERIFY(f.ask(StreamsFixture::beat("a")));
        f.reload();
        f.scheduler.advance(seconds(44));
        QVERIFY(f.stored().state() == GroupState::Stable);
        f.scheduler.advance(seconds(2));
        QVERIFY(f.stored().state() == GroupState::Empty);
        QVERIFY(f.refusalOf(StreamsFixture::beat("a", 2)) == GroupError::UnknownMemberId);
    }

    void answersOnlyWhatIsCommitted() {
        StreamsFixture f;
        f.log.nextError = GroupError::NotEnoughReplicas;
        QVERIFY(f.refusalOf(StreamsFixture::beat("a")) == GroupError::CoordinatorNotAvailable);
        QVERIFY(f.coordinator.list().groups.empty());
        f.log.nextError = GroupError::None;
        f.log.hold = true;
        bool answered = false;
        f.post(StreamsFixture::beat("a"), 1,
               [&answered](const GroupResult<StreamsAnswer>& answer) { answered = answer.has_value(); });
        f.scheduler.run();
        QVERIFY(!answered && !f.streams().describe("g"));
        f.log.release();
        f.scheduler.run();
        QVERIFY(answered && f.streams().describe("g"));
    }

    void repeatsTheTasksOnANewConnection() {
        StreamsFixture f;
        const auto tasks = StreamsFixture::tasksIn(f.ask(StreamsFixture::beat("a")).value());
        QCOMPARE(tasks.value().size(), 8U);
        QVERIFY(!StreamsFixture::tasksIn(f.ask(StreamsFixture::beat("a", 2)).value()));
        QVERIFY(StreamsFixture::tasksIn(f.ask(StreamsFixture::beat("a", 2), 2).value()) == tasks);
        f.coordinator.setLikeKafka(true);
        QVERIFY(!StreamsFixture::tasksIn(f.ask(StreamsFixture::beat("a", 2), 3).value()));
    }

    void keepsOffsetsWhileItHasMembersAndThenExpires() {
        StreamsFixture f;
        QVERIFY(f.ask(StreamsFixture::beat("a")));
        CommitRequest commit;
        commit.groupId = "g";
        commit.memberId = "a";
        commit.generationId = 2;
        commit.knowsMemberEpochs = true;
        commit.items.resize(2);
        commit.items[0].tp = {"t", 0};
        commit.items[1].tp = {"c", 0};
        for (auto& item : commit.items)
            item.committed.commitTimestamp = f.scheduler.wallNow() - f.coordinator.config().offsetsRetentionMs;
        f.coordinator.commit(commit, [](const std::vector<GroupError>&) {});
        f.scheduler.run();
        QCOMPARE(f.coordinator.fetchOffsets("g").offsets.size(), 2U);
        f.coordinator.expire();
        f.scheduler.run();
        QCOMPARE(f.coordinator.fetchOffsets("g").offsets.size(), 1U);
        QVERIFY(f.ask(StreamsFixture::beat("a", kLeaveEpoch)));
        f.coordinator.expire();
        f.scheduler.run();
        QVERIFY(f.coordinator.list().groups.empty());
        f.compact(f.log.committed[0].size());
        for (const auto& item : f.log.committed[0])
            QVERIFY(!item.value);
    }

    void changesItsKindAcrossFailovers() {
        StreamsFixture f;
        QVERIFY(f.ask(StreamsFixture::beat("a")));
        QVERIFY(f.joinClassic().error == GroupError::InconsistentGroupProtocol);
        QVERIFY(f.errorOf(ConsumerFixture::request("b")) == GroupError::GroupIdNotFound);
        QVERIFY(f.ask(StreamsFixture::beat("a", kLeaveEpoch)));
        const JoinResult joined = f.joinClassic();
        f.syncClassic(joined);
        f.reload();
        QVERIFY(f.coordinator.list().groups.at(0).type == "classic");
        QVERIFY(f.refusalOf(StreamsFixture::beat("a")) == GroupError::GroupIdNotFound);
        f.coordinator.leave("g", {{joined.memberId, {}}});
        f.scheduler.advance(milliseconds(1));
        QVERIFY(f.ask(StreamsFixture::beat("a")));
        f.reload();
        QCOMPARE(f.coordinator.list().groups.size(), 1U);
        QVERIFY(f.coordinator.list().groups.at(0).type == "streams");
    }

    void obeysTheLab() {
        StreamsFixture f;
        QVERIFY(f.ask(StreamsFixture::beat("a")) && f.ask(StreamsFixture::beat("b")));
        QVERIFY(f.ask(StreamsFixture::beat("a", 2)) && f.ask(StreamsFixture::beat("b", 3)));
        const TaskSet before = f.stored().member("a")->target;
        f.coordinator.disturb("g", {}, [](GroupError) {});
        QVERIFY(f.ask(StreamsFixture::beat("b", 3)));
        QVERIFY(f.stored().member("b")->target == before);

        f.coordinator.setSeemsLoading([](const std::string&, std::string_view) { return true; });
        f.scheduler.advance(seconds(40));
        QVERIFY(f.refusalOf(StreamsFixture::beat("a", 3)) == GroupError::CoordinatorLoadInProgress);
        f.scheduler.advance(seconds(40));
        QCOMPARE(f.coordinator.members("g").value().size(), 1U);
        f.coordinator.disturb("g", "a", [](GroupError) {});
        f.scheduler.run();
        QVERIFY(f.stored().members().empty());
    }

    void refusesRequestsThatCostTooMuch() {
        auto request = StreamsFixture::beat("a");
        QVERIFY(checkLimits(request) && validate(request));
        request.topology->subtopologies[1].subtopologyId = "0";
        QVERIFY(validate(request).error().error == GroupError::StreamsInvalidTopology);
        request.topology->subtopologies.resize(10'001);
        QVERIFY(checkLimits(request).error().error == GroupError::StreamsInvalidTopology);
        request = StreamsFixture::beat("a", 2);
        request.activeTasks->emplace_back().partitions.resize(kStreamsTasksMax + 1);
        QVERIFY(checkLimits(request).error().error == GroupError::InvalidRequest);
        QVERIFY(!checkLimits(StreamsFixture::beat(std::string(256, 'm'))));

        StreamsFixture f;
        request = StreamsFixture::beat("a");
        request.topology->subtopologies[0].copartitionGroups.emplace_back().sourceTopics = {1};
        QVERIFY(f.refusalOf(request) == GroupError::StreamsInvalidTopology);
        f.cluster->addPartitions("t", 60'000);
        f.cluster->addPartitions("c", 60'000);
        QVERIFY(f.refusalOf(StreamsFixture::beat("a")) == GroupError::StreamsInvalidTopology);
        QVERIFY(f.log.committed[0].empty());
    }

    void sizesAChainOfRepartitionTopicsInAnyOrder() {
        constexpr int kLength = 2000;
        StreamsTopology topology;
        for (int i = 0; i < kLength; ++i) {
            auto& subtopology = topology.subtopologies.emplace_back();
            subtopology.subtopologyId = std::to_string(i);
            if (i > 0)
                subtopology.repartitionSinkTopics = {"r" + std::to_string(i - 1)};
            if (i + 1 < kLength)
                subtopology.repartitionSourceTopics.emplace_back().name = "r" + std::to_string(i);
        }
        const FakeClusterView cluster;
        QVERIFY(!planTopology(topology, cluster));
        topology.subtopologies.back().sourceTopics = {"t"};
        const auto plan = planTopology(topology, cluster).value();
        QCOMPARE(std::ssize(plan.missing), kLength - 1);
        QCOMPARE(plan.missing.front().partitions, 4);
    }
};

SAMSA_TEST(StreamsMembersTest)
#include "streams_members_test.moc"
