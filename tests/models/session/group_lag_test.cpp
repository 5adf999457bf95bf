// Lag means the messages that a group can still read. These are the cases in which the end minus the commit says
// something else.
#include "models/diagnosis/diagnose.h"
#include "models/diagnosis/inquirer.h"
#include "models/groups/group_table_model.h"
#include "models/session/cluster_view.h"
#include "tests/support/recorded_snapshots.h"
#include "tests/support/test_registry.h"

#include <QTest>
#include <map>

using namespace models;
using namespace models::session;
using namespace Qt::StringLiterals;

namespace {

QString diagnosisText(const Group& group, qint64 nowMs) {
    Recorder recorder;
    tests::recordSnapshots(recorder, {.groups = {group}}, {}, nowMs);
    const auto found = diagnose(diagnosis::Inquirer().historyOf(recorder.timeline(), group.id, &group)).first();
    return found.sentence + u' ' + found.evidence;
}

/// The group "billing" and the topic "orders", which has two partitions on broker 1.
struct LagScene {
    static constexpr qint64 kStartMs = 1'800'000'000'000;

    LagScene() {
        topic.name = u"orders"_s;
        topic.topicId = u"first"_s;
        topic.partitions = {{0, 1, {1}, {1}}, {1, 1, {1}, {1}}};
    }

    /// Polls once a second and returns the group as it looks afterwards.
    Group poll(int seconds = 1) {
        for (int i = 0; i < seconds; ++i) {
            nowMs += 1000;
            const qint64 nowNs = (nowMs - kStartMs) * 1'000'000;
            client::ClusterMetadata cluster;
            cluster.brokers = brokers;
            cluster.topics = {topic};
            cluster.withTopicIds = true;
            view.setMetadata(cluster, nowMs);
            for (int p = 0; p < 2; ++p) {
                if (ends[p] < 0)
                    continue;
                view.setOffsets({{{topic.name, p}, begins[p], -1, {}}}, client::OffsetAt::Earliest, nowNs, {nowMs});
                view.setOffsets({{{topic.name, p}, ends[p], -1, {}}}, client::OffsetAt::Latest, nowNs, {nowMs});
            }
            wire::CoordinatedGroups groups;
            groups.listings = {{id, u"Stable"_s, lags[0] >= 0 ? u"share"_s : u"Classic"_s, simple}};
            groups.descriptions = {{id, u"Stable"_s, {}, {}, {}, {}}};
            if (!assignment.isEmpty())
                groups.descriptions[0].members = {{u"member"_s, {}, {}, {}, assignment}};
            QList<client::CommittedOffset> committed;
            for (int p = 0; p < 2; ++p)
                if (commits[p] >= 0)
                    committed.append({{topic.name, p}, commits[p], -1, metadata, {}, lags[p]});
            groups.committed.insert(id, committed);
            view.setCoordinatedGroups(1, groups, {nowMs});
            for (const auto& query : view.takeBacklogQueries({}, nowMs).value(1)) {
                ++fetches;
                view.setBacklog({fetch(query)}, nowMs);
            }
            snapshot = view.groups(nowMs, nowNs);
        }
        return snapshot.groups.first();
    }

    /// The highest value of a series since the last call, or -1 if nothing was drawn.
    double peak(series::Quantity quantity) {
        double highest = -1;
        for (const auto& [key, piece] : view.recorder().take().measurements)
            if (key.quantity == quantity)
                highest = std::max(highest, piece.value());
        return highest;
    }

    diagnosis::Diagnosis diagnosisOf(const Group& group) {
        return diagnose(diagnosis::Inquirer().historyOf(view.recorder().timeline(), group.id, &group));
    }
    diagnosis::Cause cause() { return diagnosisOf(snapshot.groups.first()).cause(); }
    QString status(const Group& group) { return diagnosis::statusOf(group, diagnosisOf(group), nullptr).name; }

    ClusterView view;
    QList<client::Node> brokers{{1, u"localhost"_s, 9092, {}}};
    GroupsSnapshot snapshot;
    client::TopicState topic;
    QString id = u"billing"_s;
    QString metadata;
    qint64 nowMs = kStartMs;
    std::array<qint64, 2> begins{0, 0}, ends{0, 0}, commits{-1, -1};
    std::array<qint64, 2> lags{-1, -1}; ///< With these, it is a share group.
    QList<client::TopicPartition> assignment{{u"orders"_s, 0}, {u"orders"_s, 1}};
    bool simple = false;
    int fetches = 0;
    std::function<wire::BacklogPart(const wire::BacklogQuery&)> fetch = [](const wire::BacklogQuery& query) {
        return wire::BacklogPart{query.partition,       query.from,           query.to,
                                 query.to - query.from, kStartMs - 3'600'000, 100};
    };
};

} // namespace

class GroupLagTest : public QObject {
    Q_OBJECT
private slots:
    void aPartitionWithoutACommitCountsFromItsStart() {
        LagScene scene;
        scene.begins = {0, 200};
        scene.ends = {1, 5200};
        scene.commits = {1, -1};
        auto group = scene.poll(90);
        QCOMPARE(group.lag, 5000);
        QVERIFY(group.lagCertainty.kind == Certainty::Kind::AtMost);
        // A consumer that started at the end looks the same, so this is not red either.
        QVERIFY(scene.status(group) == u"unknown");
        QVERIFY(diagnosisText(group, scene.nowMs).contains(u"orders-1"));

        scene.ends[1] = 5210;
        scene.poll(160);
        QVERIFY(scene.cause() == diagnosis::Cause::Stuck);
        scene.commits[1] = 5210;
        group = scene.poll();
        QVERIFY(scene.status(group) == u"keeping-up");
        QCOMPARE(group.lagFigure(), (Figure{0, {}}));
    }

    void aConsumerThatRetriesTheFirstMessageOfAQuietPartitionIsStuck() {
        for (const bool areMessagesOld : {false, true}) {
            LagScene scene;
            scene.ends = areMessagesOld ? std::array<qint64, 2>{5, 5} : std::array<qint64, 2>{0, 0};
            const auto assignment = std::exchange(scene.assignment, {});
            scene.poll(10);
            scene.assignment = assignment;
            scene.poll(2);
            scene.ends = {5, areMessagesOld ? 5 : 1};
            scene.commits[0] = 5;
            scene.poll(160);
            QVERIFY(scene.cause() == diagnosis::Cause::Stuck);
            QCOMPARE_GT(scene.peak(series::Quantity::TimeBehind), 150'000);
        }
    }

    void aConsumerThatStartedAtTheEndOwesNoOldMessages() {
        LagScene scene;
        scene.ends = {5, 5};
        const auto assignment = std::exchange(scene.assignment, {});
        scene.poll(10);
        scene.assignment = assignment;
        scene.ends[0] = 6; // This arrives before Samsa has seen the member.
        scene.poll(2);
        scene.commits[0] = 6;
        scene.poll(200);
        QVERIFY(!isAlarming(scene.cause()));
    }

    void aGroupThatMayOweEverythingIsNotChartedAsUpToDate() {
        LagScene scene;
        scene.ends = {0, 5};
        scene.poll(30);
        QCOMPARE(scene.peak(series::Quantity::TimeBehind), -1);
    }

    void aGroupWithoutMembersStillOwesItsUncommittedPartitions() {
        LagScene scene;
        scene.assignment = {};
        scene.ends = {10, 300};
        scene.commits = {10, -1};
        QCOMPARE(scene.poll().lag, 300);
    }

    void aConsumerThatPicksItsPartitionsHasALowerBound() {
        LagScene scene;
        scene.assignment = {};
        scene.simple = true;
        scene.ends = {10, 0};
        scene.commits = {4, -1};
        QCOMPARE(scene.poll().lagFigure(), (Figure{6, {}}));
        scene.ends[1] = 300;
        const auto group = scene.poll();
        QCOMPARE(group.lag, 6);
        QVERIFY(group.lagCertainty.kind == Certainty::Kind::AtLeast);
        QVERIFY(group.lagCertainty.reason.contains(u"orders-1"));
    }

    void deletedMessagesAreNoLagAndNotCaughtUp() {
        LagScene scene;
        scene.ends = {1000, 0};
        scene.commits = {100, -1};
        scene.begins = {400, 0};
        QCOMPARE(scene.poll().lag, 600);
        scene.begins = {1000, 0};
        const auto group = scene.poll();
        QCOMPARE(group.lag, 0);
        QVERIFY(diagnosisText(group, scene.nowMs).contains(u"deleted before"));
    }

    void aShareGroupIsMeasuredByItsLagAndNotItsStartOffset() {
        LagScene scene;
        scene.commits = {0, -1};
        scene.ends = {5000, 0};
        scene.lags = {1, -1};
        scene.fetch = [](const wire::BacklogQuery& query) {
            const qint64 writtenMs = LagScene::kStartMs + (query.from - 5000) * 100;
            return wire::BacklogPart{query.partition, query.from, query.to, query.to - query.from, writtenMs, 100};
        };
        const auto run = [&scene](int seconds, qint64 growth) {
            for (int second = 0; second < seconds; ++second) {
                scene.ends[0] += 10;
                scene.lags[0] += growth;
                scene.poll();
            }
            return scene.snapshot.groups.first();
        };
        run(60, 0);
        QCOMPARE_LT(scene.peak(series::Quantity::TimeBehind), 2000);
        QCOMPARE(run(100, 10).timeLagFigure(scene.nowMs), (Figure{100'100, {}}));
        QVERIFY(scene.cause() == diagnosis::Cause::Stuck);

        scene.begins[0] = scene.ends[0] - 300;
        const Group group = run(1, 10);
        QCOMPARE(group.lagFigure(), (Figure{310, {}}));
        QCOMPARE(group.partitions.first().deletedUnread, 701);
        scene.lags[0] = 0;
        run(5, 0);
        QCOMPARE_LE(scene.peak(series::Quantity::ReadPerSecond), 320);

        scene.assignment = {}; // It is reset to where its start offset has been all along.
        scene.lags[0] = scene.ends[0] - scene.begins[0];
        QCOMPARE(run(5, 10).lag, 410);
        QVERIFY(scene.view.recorder().timeline().groupOf(scene.id)->jumps.last().kind == timeline::Jump::Kind::Reset);
    }

    void aShareGroupWhoseLagJittersIsStillStuck() {
        LagScene scene;
        scene.commits = {0, -1};
        for (int second = 1; second <= 170; ++second) {
            scene.ends[0] = second * 1000LL;
            scene.lags[0] = scene.ends[0] - second * 5LL; // The two are read further and further apart.
            scene.poll();
        }
        QVERIFY(scene.cause() == diagnosis::Cause::Stuck);
    }

    void aStoppedGroupIsChartedAlthoughTopicsMayBeHidden() {
        LagScene scene;
        scene.view.setClusterDenied(true);
        scene.assignment = {};
        scene.ends = scene.commits = {7, 7};
        scene.poll(5);
        QCOMPARE(scene.peak(series::Quantity::TimeBehind), -1);
        scene.ends[0] = 1207;
        QVERIFY(scene.poll(30).lagCertainty.kind == Certainty::Kind::AtLeast);
        QCOMPARE_GT(scene.peak(series::Quantity::TimeBehind), 29'000);
    }

    void aBacklogIsNotDatedFromWhereTheGroupWasLastSeen() {
        LagScene scene;
        scene.ends = {100, 0};
        scene.commits = {90, -1};
        scene.poll(5);
        QVERIFY(scene.view.takeBacklogQueries({}, scene.nowMs + 110'000).isEmpty());
    }

    void compactedMessagesAreNotRead() {
        LagScene scene;
        scene.ends = scene.commits = {10, 0};
        scene.poll(5);
        scene.fetch = [](const wire::BacklogQuery& query) {
            return wire::BacklogPart{query.partition, query.from, query.to, 30, LagScene::kStartMs, 100};
        };
        scene.ends[0] = 128;
        QCOMPARE(scene.poll(10).lag, 30);
        for (const qint64 commit : {110, 128}) {
            scene.commits[0] = commit;
            scene.poll();
        }
        scene.poll(5);
        double read = 0;
        for (const auto& [key, piece] : scene.view.recorder().take().measurements)
            read += key.quantity == series::Quantity::ReadPerSecond ? piece.amount : 0;
        QCOMPARE(qRound(read), 30);
    }

    void deletedMarkersAreNoLoss() {
        const auto lost = [](LagScene& scene) { return scene.poll(10).partitions.first().deletedUnread; };
        LagScene unseen; // The partition was empty before Samsa looked.
        unseen.commits = {1000, -1};
        unseen.begins = unseen.ends = {1001, 0};
        QCOMPARE(lost(unseen), 0);

        LagScene aborted;
        aborted.fetch = [](const wire::BacklogQuery& query) {
            return wire::BacklogPart{query.partition, query.from, query.to, 0, -1, 100};
        };
        aborted.commits = {1000, -1};
        aborted.ends = {1050, 0};
        QCOMPARE(aborted.poll(10).lag, 0);
        aborted.begins = aborted.ends;
        QCOMPARE(lost(aborted), 0);
        aborted.begins = aborted.ends = {1060, 0};
        QCOMPARE(lost(aborted), 10);

        LagScene plain;
        plain.commits = {1000, -1};
        plain.ends = {1001, 0};
        QCOMPARE(plain.poll(10).lag, 1);
        plain.begins = plain.ends;
        QCOMPARE(lost(plain), 1);
    }

    void aPartitionThatWasNeverReadIsNotChartedAsLag() {
        LagScene scene;
        scene.ends = {100, 5000};
        scene.commits = {100, -1};
        scene.poll(30);
        scene.ends[1] += 10; // The consumer started at the end, and commits these soon.
        scene.poll(5);
        const auto peaks = [&scene] {
            std::map<series::Quantity, double> highest;
            for (const auto& [key, piece] : scene.view.recorder().take().measurements)
                highest[key.quantity] = std::max(highest[key.quantity], piece.value());
            return highest;
        };
        const auto idle = peaks();
        QVERIFY(idle.contains(series::Quantity::Lag) && idle.contains(series::Quantity::TimeBehind));
        QCOMPARE(idle.at(series::Quantity::Lag), 0);
        QCOMPARE(idle.at(series::Quantity::TimeBehind), 0);
        scene.poll(200);
        QCOMPARE(peaks()[series::Quantity::Lag], 5010);
    }

    void groupsThatWaitForTheirTurnWithLibrdkafkaAreNotStale() {
        LagScene scene;
        scene.ends = {10, 10};
        scene.poll();
        QList<client::GroupListing> listings;
        for (int i = 0; i < 1000; ++i)
            listings.append({QString::number(i), u"Empty"_s, u"Classic"_s, false});
        ClusterView& view = scene.view;
        view.schedule().askAboutEverything();
        for (int round = 1; round <= 40; ++round) {
            const qint64 nowMs = scene.nowMs + round * 2000LL, nowNs = (nowMs - LagScene::kStartMs) * 1'000'000;
            QVERIFY(!view.takeOffsetQueries(false, nowNs).isEmpty());
            view.setOffsets({{{u"orders"_s, 0}, 10, -1, {}}, {{u"orders"_s, 1}, 10, -1, {}}}, client::OffsetAt::Latest,
                            nowNs, {nowMs});
            view.setGroups(listings, true);
            for (const QString& id : view.schedule().takeGroupTurn(view.groupIds(), 2000))
                view.setCommitted(id, QList<client::CommittedOffset>{{{u"orders"_s, 0}, 4, -1, {}, {}}}, {nowMs});
            for (const Group& group : view.groups(nowMs, nowNs).groups)
                QVERIFY2(round < 15 || group.lagCertainty.isUpperBound(), qPrintable(group.lagCertainty.reason));
        }
        for (const auto& record : view.recorder().timeline().groups)
            QCOMPARE(record.resumedMs, record.fromMs);
    }

    void aMissingPartitionMakesALowerBoundWithoutAForecast() {
        LagScene scene;
        scene.ends = {100'000, -1};
        scene.commits = {0, 5};
        Group group;
        for (int i = 0; i < 30; ++i) {
            scene.commits[0] += 100;
            group = scene.poll();
        }
        QCOMPARE(group.lag, 97'000);
        QVERIFY(group.lagCertainty.kind == Certainty::Kind::AtLeast);
        QVERIFY(scene.status(group) == u"unknown");
        QCOMPARE(group.lagPerSecond, 0.0);
        for (const auto& [key, piece] : scene.view.recorder().take().measurements)
            QVERIFY(key.quantity != series::Quantity::Lag);
        QVERIFY(scene.snapshot.totalLag().certainty.kind == Certainty::Kind::AtLeast);
    }

    void aHiddenTopicIsAGap() {
        LagScene scene;
        scene.ends = {7, 7};
        scene.commits = {7, 7};
        scene.view.setClusterDenied(true);
        QVERIFY2(scene.status(scene.poll()) == u"keeping-up", "its assignment shows everything that it reads");
        scene.assignment.append({u"secret"_s, 0});
        auto group = scene.poll();
        QVERIFY(group.lagCertainty.kind == Certainty::Kind::AtLeast);
        QVERIFY(diagnosisText(group, scene.nowMs).contains(u"secret"));
        scene.assignment = {};
        QVERIFY(scene.status(scene.poll()) == u"unknown");
        scene.commits = {-1, -1};
        group = scene.poll();
        QVERIFY(!group.readsNothing());
        QVERIFY(scene.status(group) == u"unknown");
    }

    void aPartitionWithoutALeaderIsStaleAtOnce() {
        LagScene scene;
        scene.ends = {7, 7};
        scene.commits = {7, 7};
        scene.poll();
        scene.topic.partitions[1].leader = -1;
        scene.ends[1] = -1;
        const auto group = scene.poll();
        QVERIFY(group.lagCertainty.kind == Certainty::Kind::Stale);
        QVERIFY(scene.status(group) == u"unknown");
    }

    void aCommitBeyondTheEndIsNeverZero() {
        LagScene scene;
        scene.ends = {10, 0};
        scene.commits = {25, -1};
        QVERIFY(!scene.poll().lagCertainty.isUpperBound());
        QVERIFY(diagnosisText(scene.poll(10), scene.nowMs).contains(u"recreated"));
    }

    void gapsAreNotMessages() {
        LagScene scene;
        scene.ends = {1000, 0};
        scene.commits = {0, -1};
        scene.fetch = [](const wire::BacklogQuery& query) {
            const qint64 to = std::min(query.to, query.from + 400);
            return wire::BacklogPart{query.partition, query.from, to, (to - query.from) / 10, LagScene::kStartMs, 1000};
        };
        auto group = scene.poll();
        QCOMPARE(group.lag, 640);
        QVERIFY(group.lagCertainty.kind == Certainty::Kind::AtMost && group.pending);
        group = scene.poll(2);
        QCOMPARE(group.lagFigure(), (Figure{100, {}}));
        QVERIFY(!group.pending);
        QCOMPARE(group.lagPerSecond, 0.0);

        // What was counted in the old topic says nothing about a new one of the same name.
        scene.topic.topicId = u"second"_s;
        scene.fetch = LagScene().fetch;
        QCOMPARE(scene.poll().lag, 1000);
    }

    void lagInTimeComesFromTheFirstUnreadMessage() {
        LagScene scene;
        scene.ends = {1000, 0};
        scene.commits = {0, -1};
        // A consumer that keeps up with a backfill would look the same at first.
        scene.poll();
        const Figure first = scene.snapshot.groups.first().timeLagFigure(scene.nowMs);
        QCOMPARE(first.value, 3'601'000);
        QVERIFY(first.certainty.kind == Certainty::Kind::AtMost);
        const auto group = scene.poll(60);
        QCOMPARE(group.timeLagFigure(scene.nowMs), (Figure{3'661'000, {}}));
    }

    void aMessageWithAnOldTimestampHasWaitedOnlySinceItArrived() {
        LagScene scene;
        scene.ends = scene.commits = {10, 0};
        scene.poll(30);
        scene.ends[0] = 15;
        const auto group = scene.poll(10);
        QCOMPARE(group.timeLagFigure(scene.nowMs), (Figure{10'000, {}}));
        QCOMPARE(group.partitions.first().unreadTimestampMs, LagScene::kStartMs - 3'600'000);
        QCOMPARE_LE(scene.peak(series::Quantity::TimeBehind), 10'001);
    }

    void aStaleLagInTimeDoesNotGrow() {
        LagScene scene;
        scene.ends = {1000, 0};
        scene.commits = {0, -1};
        scene.poll();
        markStale(scene.snapshot, Certainty::stale(scene.nowMs, u"nobody answers"_s));
        QCOMPARE(scene.snapshot.groups.first().timeLagFigure(scene.nowMs + 60'000).value, 3'601'000);
    }

    void aTimestampCountsWhenTheArrivalWasNotSeen() {
        LagScene scene;
        scene.ends = {10, 0};
        scene.commits = {10, -1};
        scene.poll();
        scene.ends[0] = -1; // Its leader is down.
        scene.poll(30);
        const qint64 writtenMs = scene.nowMs;
        scene.ends[0] = 11;
        scene.fetch = [writtenMs](const wire::BacklogQuery& query) {
            return wire::BacklogPart{query.partition, query.from, query.to, 1, writtenMs, 100};
        };
        const auto group = scene.poll(10);
        QCOMPARE(group.timeLagFigure(scene.nowMs), (Figure{10'000, {}}));
    }

    void aTimestampInTheFutureDoesNotHideABacklog() {
        LagScene scene;
        scene.ends = {1000, 0};
        scene.commits = {0, -1};
        scene.fetch = [](const wire::BacklogQuery& query) {
            return wire::BacklogPart{query.partition, query.from, query.to, query.to, 2 * LagScene::kStartMs, 100};
        };
        const auto group = scene.poll(31);
        const Figure age = group.timeLagFigure(scene.nowMs);
        QCOMPARE(age.value, 30'000);
        QVERIFY(age.certainty.kind == Certainty::Kind::AtLeast);
    }

    void aLongBacklogIsSampledAndNotRead() {
        LagScene scene;
        scene.ends = {50'000'000, 0};
        scene.commits = {0, -1};
        scene.fetch = [](const wire::BacklogQuery& query) {
            return wire::BacklogPart{query.partition, query.from, query.from + 30, 30, LagScene::kStartMs, 30'000};
        };
        QCOMPARE(scene.poll(50).lag, 50'000'000);
        QCOMPARE(scene.fetches, 1);
    }

    void anAbandonedBacklogIsCountedLessAndLessOften() {
        LagScene scene;
        scene.ends = {1000, 0};
        scene.commits = {0, -1};
        scene.poll(70);
        QCOMPARE(scene.fetches, 2);
        scene.poll(530); // It is counted again after 2, 4 and 8 minutes.
        QCOMPARE(scene.fetches, 5);
    }

    void aDeniedFetchIsNotRepeatedSoon() {
        LagScene scene;
        scene.ends = {1000, 0};
        scene.commits = {0, -1};
        scene.fetch = [](const wire::BacklogQuery& query) {
            return wire::BacklogPart{.partition = query.partition,
                                     .from = query.from,
                                     .to = query.from,
                                     .error = Error{ErrorCode::NotAuthorized, {}, {}, 29}};
        };
        const auto group = scene.poll(200);
        QCOMPARE(scene.fetches, 1);
        QCOMPARE(group.lag, 1000);
        QVERIFY(group.lagCertainty.kind == Certainty::Kind::AtMost && !group.pending);
    }

    void anUnreadableBatchIsNotFetchedAgainSoon() {
        LagScene scene;
        scene.ends = {1000, 0};
        scene.commits = {0, -1};
        scene.fetch = [](const wire::BacklogQuery& query) {
            return wire::BacklogPart{.partition = query.partition,
                                     .from = query.from,
                                     .to = query.from,
                                     .error = Error{ErrorCode::Corrupt, {}, {}, 0}};
        };
        const auto group = scene.poll(200);
        QCOMPARE(scene.fetches, 1);
        QVERIFY(group.lagCertainty.kind == Certainty::Kind::AtMost && !group.pending);
    }

    void theGroupOfAReplayHasNoLag() {
        LagScene scene;
        scene.id = u"samsa-replay-1"_s;
        scene.metadata = u"samsa1 0:40"_s;
        scene.assignment = {};
        scene.ends = {40, 900};
        scene.commits = {40, -1};
        const auto group = scene.poll(30);
        QVERIFY(group.readsNothing());
        QCOMPARE(scene.status(group), u"replay"_s);
    }

    void aGroupThatCommitsWithoutMembersIsNeitherEmptyNorStopped() {
        LagScene scene;
        scene.assignment = {};
        scene.simple = true;
        scene.commits = {0, 0};
        Group group;
        for (int second = 1; second <= 200; ++second) { // A checkpoint every 30 seconds.
            scene.ends[0] += 10;
            if (second % 30 == 0)
                scene.commits[0] = scene.ends[0] - 5;
            group = scene.poll();
            QCOMPARE(group.commitsWithoutMembers, second >= 90);
            QVERIFY(second < 90 || (!isAlarming(scene.cause()) && !group.isIdle()));
        }
        QCOMPARE(groups::stateText(group), u"committing"_s);
        group = scene.poll(300);
        QVERIFY(!group.commitsWithoutMembers && scene.cause() == diagnosis::Cause::NoMembers);
    }

    void theListIsCompleteWhenEveryBrokerHasAnswered() {
        LagScene scene;
        scene.poll();
        QVERIFY(scene.snapshot.completeness.isExact());
        scene.brokers.append({2, u"localhost"_s, 9093, {}});
        scene.poll();
        QVERIFY(scene.snapshot.completeness.reason.contains(u"broker 2") && scene.snapshot.pending);
    }
};

SAMSA_TEST(GroupLagTest)
#include "group_lag_test.moc"
