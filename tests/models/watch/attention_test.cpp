// What needs attention in a made-up cluster, from the judges to the words.
#include "models/diagnosis/diagnosis.h"
#include "tests/models/watch/watched_cluster.h"
#include "tests/support/test_registry.h"

#include <QTest>

using namespace Qt::StringLiterals;

class AttentionTest : public QObject {
    Q_OBJECT
    using BrokerState = models::session::BrokerState;
    using Certainty = models::Certainty;
    using Cluster = tests::WatchedCluster;
    using Kind = Cluster::Kind;
    using NodeState = models::localcluster::NodeState;
    using Problem = models::problems::Problem;
    using State = models::watch::ClusterState;

    /// Records a problem whose judge needs a timeline. The next round would end it, unless its subject is listed.
    static void record(Cluster& cluster, Kind kind, const QString& subject, double amount = 0) {
        cluster.log().report(
            {.kind = kind, .subject = subject, .isSevere = kind == Kind::Stalled, .startMs = 4000, .amount = amount},
            cluster.nowMs);
    }

private slots:
    void goodNewsNeedsEvidenceOfEverything() {
        Cluster cluster;
        QVERIFY(cluster.attention().state == State::Checking);
        QCOMPARE(cluster.attention().unchecked.join(u'|'), u"brokers|partitions|consumer groups|topics|dead letters"_s);
        cluster.addGroup(u"billing"_s, 0);
        cluster.run();
        QVERIFY(cluster.attention().state == State::Fine);
        QCOMPARE(cluster.attention().summary, u"Nothing needs attention."_s);

        cluster.addGroup(u"new"_s, 40); // It may turn out to be stalled.
        cluster.run();
        QCOMPARE(cluster.attention().unchecked, {u"1 consumer group(s)"_s});
        QVERIFY(cluster.attention().state == State::Checking);
        cluster.groups.groups.last().lagCertainty = Certainty::atLeast(u"broker 2 does not answer"_s);
        cluster.run();
        QVERIFY(cluster.attention().reasons.value(0).contains(u"broker 2 does not answer"));
        QVERIFY(cluster.attention().state == State::Unknown);
        cluster.groups.completeness = cluster.groups.groups.last().lagCertainty;
        cluster.checks = {};
        cluster.run();
        QCOMPARE(cluster.attention().unchecked.join(u'|'), u"consumer groups|connectors|dead letters|backups"_s);
    }

    void hiddenTopicsLeaveADoubtButLetAProblemEnd() {
        Cluster cluster;
        cluster.addTopic(u"orders"_s);
        cluster.brokers.visibility.clusterDenied = true;
        cluster.run();
        QCOMPARE(cluster.attention().unchecked, {u"partitions"_s});
        QVERIFY(cluster.log().whyUnchecked({.kind = Kind::Offline}));

        cluster.topics.offline = 1;
        cluster.run();
        const auto* problem = cluster.log().find(Kind::Offline, {});
        QVERIFY(problem != nullptr && !problem->value.certainty.isExact());
        cluster.topics.offline = 0;
        cluster.run(600);
        QVERIFY(cluster.log().find(Kind::Offline, {}) == nullptr);
    }

    void severeProblemsComeFirstAndAbandonedGroupsAfterSilentTopics() {
        Cluster cluster;
        cluster.topics.underReplicated = cluster.addTopic(u"orders"_s).underReplicated = 14;
        cluster.run();
        record(cluster, Kind::Stopped, u"old"_s);
        record(cluster, Kind::Silent, u"clicks"_s);
        record(cluster, Kind::Stalled, u"warehouse"_s);
        QCOMPARE(
            cluster.sentences(),
            QStringList({u"Group warehouse is stalled."_s, u"Replicas are out of sync in 14 partitions of orders."_s,
                         u"Topic clicks has gone silent."_s, u"Group old has stopped reading."_s}));
        const auto attention = cluster.attention();
        QVERIFY(attention.state == State::Severe);
        QCOMPARE(attention.summary, u"Group warehouse is stalled. There are 3 more problem(s)."_s);
        QVERIFY(attention.problems[0].button.place == models::problems::Place(u"groups"_s, u"warehouse"_s));
        QCOMPARE(attention.problems[0].badge, u"1 stalled"_s);
        QCOMPARE(attention.problems[0].sinceMs, 4000);
        QCOMPARE(attention.problems[1].badge, u"14 degraded"_s);
    }

    void aGroupIsWordedByItsDiagnosisUnlessManyAreFolded() {
        Cluster cluster;
        int diagnosed = 0;
        const auto diagnose = [&diagnosed](const QString&) {
            ++diagnosed;
            auto diagnosis = std::make_shared<models::diagnosis::Diagnosis>();
            diagnosis->findings = {{.cause = models::diagnosis::Cause::Stuck, .partitions = {{u"refunds"_s, 0}}}};
            return diagnosis;
        };
        const auto firstRow = [&] {
            return models::watch::attentionOf(cluster.log(), cluster.nowMs, diagnose).problems[0];
        };
        record(cluster, Kind::Stalled, u"group-0"_s, 5);
        QCOMPARE(firstRow().sentence, u"group-0 is stuck in refunds-0."_s);
        for (int i = 1; i < 999; ++i)
            record(cluster, Kind::Stalled, u"group-%1"_s.arg(i), i == 500 ? 9000 : 5);
        diagnosed = 0;
        QCOMPARE(firstRow().sentence, u"999 groups are stalled, and group-500 has had the largest lag."_s);
        QCOMPARE(firstRow().button.place.view.value(u"only"_s), u"behind"_s);
        QCOMPARE(firstRow().badge, u"999 stalled"_s);
        QCOMPARE(diagnosed, 0);
        cluster.nowMs += 600'000;
        QVERIFY(firstRow().sentence.contains(u"Samsa last saw this at"));
    }

    void aProblemStaysUntilItsRecordEnds() {
        Cluster cluster;
        cluster.brokers.brokers[1].state = BrokerState::Down;
        cluster.run();
        cluster.brokers.brokers[1].state = BrokerState::Up;
        cluster.run();
        QVERIFY(cluster.sentences().value(0).startsWith(u"Broker 2 was down. It looks fine now"));
        QCOMPARE(cluster.attention().problems[0].label, u"Recovering"_s);
        QVERIFY(cluster.attention().state == State::Warning);
        cluster.run(10);
        QVERIFY(cluster.attention().state == State::Fine);
    }

    void recoveringProblemsFollowAllOthersAndAreNotCountedWithThem() {
        Cluster cluster;
        for (const auto& group : {u"a"_s, u"b"_s, u"c"_s})
            record(cluster, Kind::Stalled, group, 5);
        record(cluster, Kind::Stalled, u"recovered"_s, 9000);
        cluster.log().report({.kind = Kind::Expired, .subject = u"slow"_s, .isSevere = true}, cluster.nowMs);
        record(cluster, Kind::Stopped, u"old"_s);
        cluster.log().reportFine(Kind::Stalled, u"recovered"_s, cluster.nowMs);
        cluster.log().reportFine(Kind::Expired, u"slow"_s, cluster.nowMs);
        const auto rowsAfter = [&](qint64 minutes) {
            for (qint64 i = 0; i < minutes; ++i)
                cluster.log().reportFine(Kind::Expired, u"slow"_s, cluster.nowMs += 60'000);
            return models::watch::attentionOf(cluster.log(), cluster.nowMs).problems;
        };
        QCOMPARE(rowsAfter(0)[0].sentence, u"3 groups are stalled, and a has had the largest lag."_s);
        QVERIFY(rowsAfter(5)[1].kind == Kind::Expired); // The next deletion may still come.
        const auto rows = rowsAfter(2);
        QCOMPARE(rows.size(), 4);
        QVERIFY(rows[1].kind == Kind::Stopped);
        QVERIFY(rows[2].isRecovering && rows[2].sentence.startsWith(u"Group recovered was stalled."));
        QVERIFY(rows[3].isRecovering && !rows[3].isSevere && rows[3].sentence.contains(u"no further loss since"));
    }

    void mutedProblemsLeaveTheCounts() {
        Cluster cluster;
        cluster.brokers.brokers[0].state = cluster.brokers.brokers[1].state = BrokerState::NotResponding;
        cluster.run();
        QCOMPARE(cluster.attention().count(), 2);
        cluster.log().mute(cluster.attention().problems[0].records, cluster.nowMs + 5000);
        QCOMPARE(cluster.sentences(), {u"Broker 2 is not responding."_s});
        QVERIFY(!cluster.attention().isHealthMuted);
        cluster.log().mute(cluster.attention().problems[0].records, Problem::kUntilItChanges);
        QVERIFY(cluster.attention().isHealthMuted);
        QCOMPARE(cluster.attention().muted->records.size(), 2);
        QCOMPARE(cluster.attention().summary, u"Only muted problems are open."_s);
        cluster.run(5);
        QCOMPARE(cluster.sentences(), {u"Broker 1 is not responding."_s});
    }

    void aLostQuorumComesFirstAndSaysWhatToDo() {
        Cluster cluster;
        cluster.brokers.quorum = {models::session::QuorumState::Lost, u"2 of its 3 voters do not answer"_s, 1, 1};
        cluster.brokers.brokers[0].state = cluster.brokers.brokers[1].state = BrokerState::NotResponding;
        cluster.topics.health = Certainty::unknown(u"there is no quorum"_s);
        cluster.run();
        QCOMPARE(cluster.sentences().value(0),
                 u"The cluster has no quorum and cannot elect leaders, because 2 of its 3 voters do not answer."_s);
        QVERIFY(cluster.attention().unchecked.contains(u"partitions"));

        cluster.makeLocal({NodeState::Killed, NodeState::Paused, NodeState::Running});
        cluster.run();
        QVERIFY(cluster.sentences()[0].contains(u"until you start 1 more"));
        QCOMPARE(cluster.sentences().sliced(1), QStringList({u"Broker 1 is down."_s, u"Broker 2 is paused."_s}));
        QCOMPARE(cluster.attention().problems[1].button.text, u"Start broker 1"_s);
        QCOMPARE(cluster.attention().problems[2].button.place.view.value(models::problems::kButtonCommand),
                 u"resume"_s);
    }

    void brokersThatSamsaPausesOrStopsAreNoProblem() {
        Cluster cluster;
        cluster.makeLocal({NodeState::Stopped, NodeState::Stopping, NodeState::Running});
        cluster.run();
        cluster.makeLocal({NodeState::Paused, NodeState::Paused, NodeState::Paused});
        cluster.local->pause = models::localcluster::Pause::Snapshot;
        cluster.run();
        QVERIFY(cluster.log().open().isEmpty());
        QCOMPARE(cluster.attention().summary, u"The cluster is paused while Samsa takes a snapshot."_s);
    }

    void onlyTheMetadataCanSayThatEveryPartitionHasALeader() {
        Cluster cluster;
        cluster.makeLocal({NodeState::Running, NodeState::Killed, NodeState::Running});
        cluster.run();
        QCOMPARE(cluster.sentences(), {u"Broker 2 is down."_s});
        cluster.brokers.brokers[1].state = BrokerState::Down;
        cluster.run();
        QCOMPARE(cluster.sentences(), {u"Broker 2 is down, but every partition has a leader."_s});
        auto& orders = cluster.addTopic(u"orders"_s);
        cluster.topics.offline = orders.offline = 3;
        cluster.topics.underMinIsr = orders.underMinIsr = 14;
        cluster.run();
        QCOMPARE(cluster.sentences()[0], u"Broker 2 is down."_s);
        QVERIFY(cluster.sentences()[1].startsWith(u"Nobody can read or write 3 partitions of orders"));
        QCOMPARE(cluster.attention().problems[2].button.place.view.value(u"only"_s), u"under-min-isr"_s);
    }

    void whatASupervisorReportsIsRecorded() {
        Cluster cluster;
        cluster.makeLocal({NodeState::Running, NodeState::Running, NodeState::Running});
        cluster.local->nodes[2].loss = u"orders-0 lacks 5 messages."_s;
        cluster.local->registry = {
            .url = {}, .state = NodeState::Crashed, .lastExit = {}, .logFile = u"registry.log"_s};
        cluster.run();
        QCOMPARE(cluster.sentences().value(0), u"Broker 3 reports lost messages: orders-0 lacks 5 messages."_s);
        QVERIFY(cluster.sentences().value(1).endsWith(u"Its log is in registry.log."));
    }

    void withoutAnAnswerNothingEndsAndNothingIsFine() {
        Cluster cluster;
        cluster.checks.letters = {{{u"orders.DLT"_s, u"orders"_s, {12, {}}}}};
        cluster.run();
        cluster.checks.letters.emplace();
        models::session::SessionFiller::setState(cluster.session, models::session::SessionState::Stale,
                                                 {models::ErrorCode::Unreachable, {}, u"connection refused"_s, 0});
        for (int second = 0; second < 30; ++second) {
            cluster.nowMs += 1000;
            cluster.watcher.judge();
        }
        QCOMPARE(cluster.sentences().value(0), u"The cluster does not respond: connection refused."_s);
        QVERIFY(cluster.sentences().value(1).contains(u"Samsa last saw this at"));
        QCOMPARE(cluster.attention().unchecked.join(u'|'), u"brokers|partitions|consumer groups|topics|dead letters"_s);
    }

    void snapshotsFromBeforeASleepConfirmNothing() {
        Cluster cluster;
        cluster.topics.underReplicated = 1;
        cluster.run();
        const qint64 seenMs = cluster.nowMs;
        models::session::SessionFiller::setLastAnswer(cluster.session, seenMs);
        cluster.nowMs += 3'600'000;
        cluster.watcher.judge();
        QCOMPARE(cluster.log().open().value(0).seenMs, seenMs);
        QVERIFY(cluster.attention().isChecking);
    }

    void deadLettersSayOnlyWhatWasRead() {
        Cluster cluster;
        cluster.checks.letters = {{{u"orders.DLT"_s, u"orders"_s, {12, {}}, u"orders"_s, u"billing"_s, 5000},
                                   {u"big-dlq"_s, u"big-dlq"_s, {480, Certainty::atMost({})}},
                                   {u"sent.DLT"_s, u"sent"_s, {0, {}}},
                                   {u"silent.DLT"_s, u"silent"_s}}};
        cluster.run();
        QCOMPARE(cluster.sentences(), QStringList({u"12 messages of orders failed in billing."_s,
                                                   u"big-dlq has at most 480 open dead letters."_s}));
        QCOMPARE(cluster.attention().problems[0].button.place.name, u"orders"_s);
        QCOMPARE(cluster.attention().problems[0].badge, u"12 failed"_s);
        QCOMPARE(cluster.attention().unchecked, {u"dead letters"_s});
    }

    void aConnectClusterThatDoesNotAnswerEndsNoProblem() {
        using ConnectState = models::connect::State;
        Cluster cluster;
        auto& list = *cluster.checks.connectors;
        list.clusters.emplaceBack();
        list.connectors = {{.cluster = u"main"_s,
                            .name = u"archive"_s,
                            .state = ConnectState::Degraded,
                            .tasks = {{0, ConnectState::Running}, {1, ConnectState::Failed}}},
                           {.cluster = u"main"_s, .name = u"fine"_s, .state = ConnectState::Running}};
        cluster.run();
        QCOMPARE(cluster.sentences(), {u"Connector archive is running only 1 of its 2 tasks."_s});
        QCOMPARE(cluster.attention().problems[0].button.place.view.value(u"connect"_s), u"main"_s);
        list.clusters[0].error = models::Error();
        list.connectors[0].staleSinceMs = cluster.nowMs;
        cluster.run(30);
        QCOMPARE(cluster.log().open().value(0).recoveringSinceMs, 0);
        QCOMPARE(cluster.attention().unchecked, {u"connectors"_s});
        list = {{}, {{}}, {}}; // The connector was deleted.
        cluster.run(11);
        QVERIFY(cluster.attention().state == State::Fine);
    }
};

SAMSA_TEST(AttentionTest)
#include "attention_test.moc"
