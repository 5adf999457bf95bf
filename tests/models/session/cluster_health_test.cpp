// The verdict on a cluster, from made-up answers and a made-up clock.
#include "models/session/cluster_health.h"
#include "models/session/cluster_view.h"
#include "models/session/event_diff.h"
#include "models/topics/topic_status.h"
#include "tests/support/test_registry.h"

#include <QTest>

using namespace models;
using namespace models::session;
using namespace Qt::StringLiterals;
using client::ResourceKind;

namespace {

const Error kConnectionRefused{ErrorCode::Unreachable, u"broker"_s, u"Connection refused"_s, 0};
const Error kNoAnswerInTime{ErrorCode::TimedOut, u"broker"_s, u"the broker is not responding"_s, 0};

/// Brokers 1 to 3, each leading one partition of "orders". Everything has answered when it is constructed.
struct WatchedCluster {
    explicit WatchedCluster(QList<int> voterIds = {1, 2, 3})
        : voters(std::move(voterIds)) {
        for (const int id : {1, 2, 3})
            metadata.brokers.append({id, u"localhost"_s, 9000 + id, {}});
        client::TopicState orders;
        orders.name = u"orders"_s;
        for (const int partition : {0, 1, 2})
            orders.partitions.append({partition, partition + 1, {1, 2, 3}, {1, 2, 3}});
        metadata.topics.append(orders);
        view.setMetadata(metadata, nowMs);
        pass(1);
    }

    /// Lets time pass. Each second every broker is asked, and the quorum is asked through broker 3.
    void pass(int seconds) {
        for (int i = 0; i < seconds; ++i) {
            const qint64 askedMs = std::exchange(nowMs, nowMs + 1000);
            for (const int id : {1, 2, 3})
                view.evidence().noteRequest(id, dead.contains(id) ? &kConnectionRefused : nullptr, nowMs);
            wire::Quorum quorum;
            quorum.leader = voters.first();
            for (const int id : std::as_const(voters))
                quorum.voters.append({id, 100, 0, id == quorum.leader ? 0 : followersSilentMs});
            view.evidence().noteQuorum(3, quorumError ? Result<wire::Quorum>(std::unexpected(*quorumError)) : quorum,
                                       askedMs, nowMs);
            view.evidence().update(nowMs, nowMs);
            look();
        }
    }
    void look() {
        const auto brokersNow = view.brokers(nowMs * 1'000'000);
        const auto topicsNow = view.topics(nowMs * 1'000'000);
        if (!brokers.brokers.isEmpty())
            for (const auto& event : eventsBetween(&brokers, brokersNow, &topics, topicsNow, nowMs))
                events.append(nameOf(event.kind));
        brokers = brokersNow;
        topics = topicsNow;
        health = assessCluster(&brokers, &topics);
    }
    void publishMetadata() {
        view.setMetadata(metadata, nowMs);
        look();
    }

    QList<int> voters;
    QSet<int> dead;
    std::optional<Error> quorumError;
    qint64 followersSilentMs = 100;
    qint64 nowMs = 1'000'000;
    client::ClusterMetadata metadata;
    ClusterView view;
    BrokersSnapshot brokers;
    TopicsSnapshot topics;
    ClusterHealth health;
    QStringList events;
};

} // namespace

class ClusterHealthTest : public QObject {
    Q_OBJECT
private slots:
    void metadataAloneProvesNothing() {
        const WatchedCluster healthy;
        QVERIFY(healthy.health.level == HealthLevel::Good && !healthy.health.pending);
        ClusterView view;
        view.setMetadata(healthy.metadata, 0);
        const auto brokers = view.brokers(0);
        const auto topics = view.topics(0);
        const auto health = assessCluster(&brokers, &topics);
        QVERIFY(brokers.find(1)->state == BrokerState::Unknown);
        QVERIFY(health.level == HealthLevel::Unknown && health.pending);
        QCOMPARE(health.brokersDown.value, -1);
        QCOMPARE(health.offline.value, -1);
    }

    void twoOfThreeDeadAreRedAlthoughStillListed() {
        WatchedCluster cluster;
        cluster.dead = {1, 2};
        cluster.quorumError = kNoAnswerInTime;
        cluster.pass(6);
        QVERIFY(cluster.health.level == HealthLevel::Bad);
        QCOMPARE(cluster.health.downIds, (QList<int>{1, 2}));
        QVERIFY(cluster.health.quorum.state == QuorumState::Lost);
        QCOMPARE(cluster.health.quorum.votersNeeded, 1);
        QCOMPARE(cluster.brokers.quorumLeader, -1);
        QCOMPARE(cluster.health.offline.value, 2);
        QVERIFY(cluster.health.offline.certainty.kind == Certainty::Kind::AtLeast);
        QCOMPARE(cluster.health.underReplicated.value, -1);
        QCOMPARE(cluster.health.underMinIsr.value, -1);
        const auto& partitions = cluster.topics.topics.first().partitions;
        QCOMPARE(topics::statusOf(partitions[0]).text, u"leader not responding"_s);
        QCOMPARE(topics::statusOf(partitions[2]).text, u"state unknown"_s);
        QCOMPARE(cluster.events, (QStringList{u"BrokerNotResponding"_s, u"BrokerNotResponding"_s, u"QuorumLost"_s}));

        cluster.events.clear();
        cluster.dead.clear();
        cluster.quorumError.reset();
        cluster.pass(1);
        QVERIFY(cluster.health.level == HealthLevel::Good);
        QCOMPARE(cluster.events, (QStringList{u"BrokerBack"_s, u"BrokerBack"_s, u"QuorumBack"_s}));
    }

    void aRateWithoutOneLeaderIsAGap() {
        WatchedCluster cluster;
        cluster.dead = {1};
        for (int second = 0; second < 3; ++second) {
            cluster.view.setOffsets({{{u"orders"_s, 2}, 100LL * second, -1, std::nullopt}}, client::OffsetAt::Latest,
                                    cluster.nowMs * 1'000'000, {cluster.nowMs});
            cluster.pass(1);
            cluster.view.recorder().noteTopics(cluster.topics, cluster.nowMs);
            cluster.view.recorder().measure(cluster.brokers, cluster.topics, cluster.nowMs);
        }
        QCOMPARE(cluster.brokers.find(3)->messagesPerSecond, 100.0);
        QSet<QString> measured;
        for (const auto& [key, piece] : cluster.view.recorder().take().measurements)
            measured.insert(key.entity);
        QVERIFY(measured.contains(u"3"_s));
        QVERIFY(!measured.contains(u"1"_s) && !measured.contains(u"orders"_s) && !measured.contains(QString()));
    }

    void oneFailedRequestIsNotADeadBroker() {
        WatchedCluster cluster;
        cluster.view.evidence().noteRequest(2, &kNoAnswerInTime, cluster.nowMs);
        cluster.view.evidence().update(cluster.nowMs, cluster.nowMs);
        cluster.look();
        cluster.pass(10);
        QVERIFY(cluster.health.level == HealthLevel::Good);
        QVERIFY(cluster.events.isEmpty());
    }

    void aFrozenBrokerBecomesUnknownAndThenRed() {
        WatchedCluster cluster;
        auto& evidence = cluster.view.evidence();
        evidence.noteRequest(2, &kNoAnswerInTime, cluster.nowMs);
        evidence.update(0, cluster.nowMs + 3000);
        QVERIFY(evidence.statusOf(2).state == BrokerState::Unknown);
        evidence.update(0, cluster.nowMs + 6000);
        QVERIFY(evidence.statusOf(2).state == BrokerState::NotResponding);
        // Answers grow old even if nothing fails.
        evidence.update(0, cluster.nowMs + 60'000);
        QVERIFY(evidence.statusOf(1).state == BrokerState::Unknown);
        QVERIFY(evidence.quorum().state == QuorumState::InDoubt);
    }

    void dedicatedControllersGetTimeForAnElection() {
        WatchedCluster cluster({101, 102, 103});
        cluster.quorumError = kNoAnswerInTime;
        cluster.pass(30);
        QVERIFY(cluster.health.quorum.state == QuorumState::InDoubt);
        QVERIFY(cluster.health.level == HealthLevel::Unknown);
        cluster.pass(10);
        QVERIFY(cluster.health.quorum.state == QuorumState::Lost);
        QVERIFY(cluster.health.level == HealthLevel::Bad);
        // No broker is blamed, but without a quorum the list of brokers cannot be trusted either.
        QVERIFY(cluster.health.downIds.isEmpty());
        QVERIFY(cluster.health.brokersDown.certainty.kind == Certainty::Kind::Unknown);
    }

    void aLeaderWithoutFollowersIsNoQuorum() {
        WatchedCluster cluster({3, 1, 2});
        cluster.dead = {1, 2};
        cluster.followersSilentMs = 28'000;
        cluster.pass(6);
        QVERIFY(cluster.health.quorum.state == QuorumState::Lost);
        QVERIFY(!cluster.brokers.find(3)->quorumLeader);
    }

    void aQuorumThatIsNotDescribedIsNotRed() {
        for (const Error& error :
             {Error{ErrorCode::Unsupported, {}, {}, 0}, Error{ErrorCode::NotAuthorized, {}, {}, 31},
              Error{ErrorCode::Refused, {}, u"POLICY_VIOLATION"_s, 44},
              Error{ErrorCode::Refused, {}, u"UNKNOWN_SERVER_ERROR"_s, -1}}) {
            WatchedCluster cluster;
            cluster.quorumError = error;
            cluster.pass(120);
            QVERIFY(cluster.health.quorum.state == QuorumState::NotVisible);
            QVERIFY(!cluster.health.quorum.reason.isEmpty());
            QVERIFY(cluster.health.level == HealthLevel::Good);
            QCOMPARE(cluster.brokers.quorumLeader, -1);
        }
    }

    void partitionsThatRefuseWritesAreRed() {
        WatchedCluster cluster;
        cluster.metadata.topics[0].partitions[0].inSync = {1};
        cluster.metadata.topics[0].partitions[1].inSync = {1, 2};
        cluster.publishMetadata();
        QVERIFY(cluster.health.level == HealthLevel::Warning && cluster.health.pending);
        QCOMPARE(cluster.health.underMinIsr.value, -1);
        QCOMPARE(cluster.view.topicsNeedingMinIsr(0, 10), QStringList{u"orders"_s});

        cluster.view.setMinIsr(u"orders"_s, fail(ErrorCode::NotAuthorized, {}, u"denied"_s), cluster.nowMs);
        cluster.look();
        QCOMPARE(cluster.health.underMinIsr.value, -1);
        QVERIFY(!cluster.health.pending);

        cluster.view.setMinIsr(u"orders"_s, 2, cluster.nowMs);
        cluster.look();
        QVERIFY(cluster.health.level == HealthLevel::Bad);
        QCOMPARE(cluster.health.underMinIsr, (Figure{1, {}}));
        QCOMPARE(cluster.health.underReplicated, (Figure{2, {}}));
        QCOMPARE(topics::statusOf(cluster.topics.topics[0]).text, u"1 partition(s) under min ISR"_s);
        QVERIFY(cluster.events.contains(u"UnderMinIsr"_s));

        // Kafka caps the setting at the number of replicas, so partition 2 still takes writes.
        cluster.view.setMinIsr(u"orders"_s, 5, cluster.nowMs);
        cluster.look();
        QCOMPARE(cluster.health.underMinIsr, (Figure{2, {}}));
    }

    void aStaleSnapshotIsNotGreen() {
        WatchedCluster cluster;
        markStale(cluster.brokers, unansweredSince(5000));
        markStale(cluster.topics, unansweredSince(5000));
        const auto health = assessCluster(&cluster.brokers, &cluster.topics);
        QVERIFY(health.level == HealthLevel::Unknown);
        QCOMPARE(health.offline.certainty.sinceMs, 5000);
        QVERIFY(cluster.brokers.find(1)->state == BrokerState::Unknown);
        QCOMPARE(topics::statusOf(cluster.topics.topics[0]).text, u"state unknown"_s);
    }

    void aHiddenTopicIsNotDeleted() {
        WatchedCluster cluster;
        const auto orders = cluster.metadata.topics.takeFirst();
        cluster.publishMetadata();
        QVERIFY(cluster.events.isEmpty());
        QVERIFY(cluster.health.level == HealthLevel::Unknown && cluster.health.pending);
        auto& tracker = cluster.view.visibilityOf(ResourceKind::Topic);
        const auto hidden = tracker.takeCheck(tracker.namesToCheck(), QSet<QString>{u"orders"_s}, 1);
        QCOMPARE(hidden.size(), 1);
        QCOMPARE(hidden[0].title, u"topic no longer visible"_s);
        cluster.look();
        QCOMPARE(cluster.health.offline.value, -1);
        QVERIFY(cluster.health.mayHideTopics && !cluster.health.pending);

        const auto before = cluster.topics;
        cluster.metadata.topics.append(orders);
        cluster.publishMetadata();
        auto back = eventsBetween(nullptr, cluster.brokers, &before, cluster.topics, 1);
        tracker.reportReturned(back, 1);
        QCOMPARE(back.value(0).title, u"topic visible again"_s);
        QVERIFY(cluster.health.level == HealthLevel::Good);
    }

    void whatVanishedIsReportedOnceAndAsFarAsItIsKnown() {
        VisibilityTracker tracker(ResourceKind::Group);
        tracker.setListed({u"billing"_s, u"shipping"_s});
        tracker.setListed({u"shipping"_s});
        QCOMPARE(tracker.takeCheck(tracker.namesToCheck(), QSet<QString>(), 1).value(0).title, u"group removed"_s);
        QVERIFY(tracker.namesToCheck().isEmpty());
        tracker.setListed({});
        const auto unexplained = tracker.takeCheck(tracker.namesToCheck(), fail(ErrorCode::Unsupported, {}, {}), 1);
        QCOMPARE(unexplained.value(0).title, u"group no longer visible"_s);
        QVERIFY(tracker.hidden().isEmpty());
    }

    void logDirectoriesRevealHiddenTopics() {
        WatchedCluster cluster;
        wire::LogDirs dirs;
        dirs.replicas = {{u"orders"_s, 0, 10}, {u"payroll"_s, 0, 10}, {u"leftover"_s, 0, 10}};
        cluster.view.setLogDirs(1, dirs, 0);
        auto& tracker = cluster.view.visibilityOf(ResourceKind::Topic);
        QCOMPARE(tracker.namesToCheck(), (QStringList{u"leftover"_s, u"payroll"_s}));
        QVERIFY(tracker.takeCheck(tracker.namesToCheck(), QSet<QString>{u"payroll"_s}, 1).isEmpty());
        cluster.view.setLogDirs(1, dirs, 0);
        QVERIFY(tracker.namesToCheck().isEmpty());
        cluster.look();
        QCOMPARE(cluster.brokers.visibility.hiddenTopics, QStringList{u"payroll"_s});
        QVERIFY(cluster.health.level == HealthLevel::Unknown);
    }
};

SAMSA_TEST(ClusterHealthTest)
#include "cluster_health_test.moc"
