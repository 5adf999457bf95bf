// What the snapshots of a large cluster say while most of it is not asked about, in virtual time.
#include "models/session/cluster_view.h"

#include "models/diagnosis/diagnose.h"
#include "models/diagnosis/inquirer.h"
#include "models/diagnosis/judge.h"

#include "tests/support/test_registry.h"

#include <QTest>

using namespace models;
using namespace models::session;
using namespace Qt::StringLiterals;

namespace {

/// One broker with 600 topics of five partitions. Each of 100 groups has a member that reads the topic of its name.
struct RestingCluster {
    static constexpr qint64 kRoundMs = 5000;
    static constexpr int kPartitions = 5;

    RestingCluster() {
        client::ClusterMetadata metadata;
        metadata.brokers = {{1, u"localhost"_s, 9092, {}}};
        for (int i = 0; i < 600; ++i) {
            client::TopicState topic;
            topic.name = QString::number(1000 + i);
            for (int p = 0; p < kPartitions; ++p)
                topic.partitions.append({p, 1, {1}, {1}});
            metadata.topics.append(topic);
            ends.insert(topic.name, 10);
            if (i < 100)
                commits.insert(topic.name, 10);
        }
        view.setMetadata(metadata, nowMs);
        view.evidence().noteQuorumNotVisible(u"it uses ZooKeeper"_s);
        view.setFreshness(kRoundMs * 2'500'000, kRoundMs * 2'500'000);
        run(2);
    }

    [[nodiscard]] qint64 nowNs() const { return (nowMs - 1'799'000'000'000) * 1'000'000; }

    void answerOffsets() {
        const auto queries = view.takeOffsetQueries(false, nowNs()).value(1);
        askedEnds += queries.latest.size();
        if (!leaderAnswers)
            return;
        QList<client::OffsetResult> first, last;
        for (const auto& query : queries.earliest)
            first.append({query.partition, 0, -1, {}});
        for (const auto& query : queries.latest)
            last.append({query.partition, ends[query.partition.topic], -1, {}});
        view.setOffsets(first, client::OffsetAt::Earliest, nowNs(), {nowMs, 0});
        view.setOffsets(last, client::OffsetAt::Latest, nowNs(), {nowMs, 0});
    }

    void answerGroups() {
        const auto selection = view.takeGroupSelection(1, nowMs, nowNs());
        if (!coordinatorAnswers)
            return;
        wire::CoordinatedGroups answer;
        for (const auto& id : commits.keys()) {
            answer.listings.append({id, u"Stable"_s, u"Classic"_s});
            if (selection.skipped.contains(id))
                continue;
            ++askedGroups;
            client::GroupMember member{u"member"_s, {}, {}, {}, {}};
            QList<client::CommittedOffset> committed;
            for (int p = 0; p < kPartitions; ++p) {
                member.assignment.append({id, p});
                committed.append({{id, p}, commits[id], -1, {}, {}});
            }
            answer.descriptions.append({id, u"Stable"_s, {}, {}, {member}, {}});
            answer.committed.insert(id, committed);
        }
        view.schedule().noteList(1, answer.listings, true, nowNs() / 1'000'000);
        view.setCoordinatedGroups(1, answer, {nowMs, 0});
    }

    void run(int rounds) {
        for (int i = 0; i < rounds; ++i) {
            nowMs += kRoundMs;
            view.evidence().noteRequest(1, nullptr, nowMs);
            view.evidence().update(nowMs, nowMs);
            answerOffsets();
            answerGroups();
            topics = view.topics(nowNs());
            groups = view.groups(nowMs, nowNs());
        }
    }

    [[nodiscard]] bool isAllKnown() const {
        const auto hasRate = [](const Topic& topic) { return topic.messagesPerSecond >= 0; };
        const auto isFine = [](const Group& group) { return group.lagFigure() == Figure{0, {}}; };
        return std::ranges::all_of(topics.topics, hasRate) && std::ranges::all_of(groups.groups, isFine) &&
               groups.totalLag() == Figure{0, {}};
    }

    ClusterView view;
    QMap<QString, qint64> ends, commits;
    TopicsSnapshot topics;
    GroupsSnapshot groups;
    qint64 nowMs = 1'800'000'000'000;
    bool leaderAnswers = true;
    bool coordinatorAnswers = true;
    qsizetype askedEnds = 0;
    int askedGroups = 0;
};

} // namespace

class RestingTest : public QObject {
    Q_OBJECT
private slots:
    void whatRestsStaysKnownAndIsNotBuiltAgain() {
        RestingCluster cluster;
        cluster.askedEnds = cluster.askedGroups = 0;
        int sharedTopics = 0, sharedGroups = 0;
        for (int round = 0; round < 24; ++round) {
            const Topic topic = cluster.topics.topics.constLast();
            const Group group = cluster.groups.groups.constLast();
            cluster.run(1);
            QVERIFY(cluster.isAllKnown());
            sharedTopics += topic.partitions.constData() == cluster.topics.topics.constLast().partitions.constData();
            sharedGroups += group.partitions.constData() == cluster.groups.groups.constLast().partitions.constData();
        }
        QCOMPARE(cluster.askedEnds, (2 * 500 + 4 * 100) * RestingCluster::kPartitions);
        QCOMPARE(cluster.askedGroups, 2 * 100);
        QCOMPARE(sharedTopics, 22);
        QCOMPARE(sharedGroups, 22);
    }
    void aGroupThatKeepsUpNeverShowsLagWhenItWakes() {
        RestingCluster cluster;
        for (int round = 0; round < 24; ++round) {
            for (const auto& id : cluster.commits.keys())
                cluster.commits[id] = cluster.ends[id] += 100;
            cluster.run(1);
            QCOMPARE(cluster.groups.totalLag(), (Figure{0, {}}));
        }
        QCOMPARE(cluster.topics.messagesPerSecond, 100 * RestingCluster::kPartitions * 20.0);
    }
    void messagesForAQuietGroupShowWithinHalfAMinute() {
        RestingCluster cluster;
        cluster.run(20);
        for (const auto& id : cluster.commits.keys())
            ++cluster.ends[id];
        cluster.run(6);
        QCOMPARE(cluster.groups.totalLag().value, 100 * RestingCluster::kPartitions);
    }
    void everyQuietGroupsStallIsRecordedWithinTwoMinutes() {
        RestingCluster cluster;
        problems::ProblemLog log;
        diagnosis::ProgressJudge judge;
        const timeline::Timeline& timeline = cluster.view.recorder().timeline();
        const auto diagnose = [&](const QString& id) {
            return std::make_shared<const diagnosis::Diagnosis>(
                diagnosis::diagnose(diagnosis::Inquirer().historyOf(timeline, id, cluster.groups.find(id))));
        };
        cluster.run(36);
        // The groups have their turns in different rounds, and none has been seen to commit.
        for (qint64 passedMs = 0; passedMs < 110'000; passedMs += RestingCluster::kRoundMs) {
            for (const auto& id : cluster.commits.keys())
                cluster.ends[id] += 5;
            cluster.run(1);
            judge.judge({timeline, log, cluster.nowMs}, cluster.groups, diagnose);
        }
        QCOMPARE(log.open().size(), cluster.commits.size());
    }
    void whatIsOverdueTurnsStaleUntilItIsAnswered_data() {
        QTest::addColumn<bool>("isLeader");
        QTest::newRow("the leader") << true;
        QTest::newRow("the coordinator") << false;
    }
    void whatIsOverdueTurnsStaleUntilItIsAnswered() {
        QFETCH(bool, isLeader);
        RestingCluster cluster;
        bool& answers = isLeader ? cluster.leaderAnswers : cluster.coordinatorAnswers;
        answers = false;
        cluster.run(24);
        for (const auto& group : std::as_const(cluster.groups.groups))
            QVERIFY(group.lagCertainty.kind == Certainty::Kind::Stale);
        QCOMPARE(cluster.topics.messagesPerSecond, isLeader ? -1.0 : 0.0);
        answers = true;
        cluster.run(1);
        QVERIFY(cluster.isAllKnown());
    }
    void aWrongLeaderMakesTheMetadataDue() {
        RestingCluster cluster;
        const qint64 steadyMs = cluster.nowNs() / 1'000'000;
        cluster.view.schedule().noteTopics(steadyMs);
        const Error notLeader{ErrorCode::Unreachable, {}, {}, 6};
        QVERIFY(!cluster.view.schedule().areTopicsDue(steadyMs));
        cluster.view.setOffsets({{{u"1000"_s, 0}, -1, -1, notLeader}}, client::OffsetAt::Latest, cluster.nowNs(), {});
        QVERIFY(cluster.view.schedule().areTopicsDue(steadyMs));
    }
    void aReusedListDoesNotShowThatAGroupIsGone() {
        RestingCluster cluster;
        for (const bool isListNew : {true, false, false, true}) {
            QCOMPARE(cluster.view.groupIds().size(), 100);
            cluster.view.setCoordinatedGroups(1, {}, {cluster.nowMs += 10'000, 0}, isListNew);
        }
        QVERIFY(cluster.view.groupIds().isEmpty());
    }
    void withoutABudgetOnlyTheFirstProofOfLagIsFetched() {
        RestingCluster cluster;
        cluster.ends[u"1000"_s] = 50;
        cluster.run(6);
        const FetchBudget spent{.bytes = 0};
        const auto samples = cluster.view.takeBacklogQueries({}, cluster.nowMs, spent).value(1);
        QCOMPARE(samples.size(), RestingCluster::kPartitions);
        for (const auto& query : samples)
            cluster.view.setBacklog({{query.partition, query.from, query.from + 5, 5, 1, 100}}, cluster.nowMs);
        QVERIFY(cluster.view.takeBacklogQueries({}, cluster.nowMs, spent).isEmpty());
        cluster.run(1);
        QVERIFY(!cluster.groups.groups.first().pending);
        QVERIFY(!cluster.view.takeBacklogQueries({}, cluster.nowMs, {0, {u"1000"_s}}).isEmpty());
    }
};

SAMSA_TEST(RestingTest)
#include "resting_test.moc"
