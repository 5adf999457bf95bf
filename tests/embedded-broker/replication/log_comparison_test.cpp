#include "embedded-broker/replication/log_comparison.h"
#include "tests/support/test_registry.h"

#include <QTest>
#include <set>

using namespace broker;
using namespace broker::replication;

namespace {

/// Broker 1 has been elected, and its log ends at offset 100 in epoch 4.
struct Elected {
    PartitionFacts facts{.leader = 1, .leaderEpoch = 5, .partitionEpoch = 9, .replicas = {1, 2, 3}, .isr = {1, 2, 3}};
    LogComparison logs{.doubt = Doubt::Crashed, .own = {4, 0, 100}, .heard = {}};
    std::set<NodeId> down;
    std::set<NodeId> unregistered;

    [[nodiscard]] bool decides(LogComparison::Step step, NodeId replica = kNoNode) const {
        return logs.decide(facts, {[this](NodeId node) { return !down.contains(node); },
                                   [this](NodeId node) { return !unregistered.contains(node); }}) ==
               LogComparison::Decision{step, replica};
    }
};

} // namespace

class LogComparisonTest : public QObject {
    Q_OBJECT
    using Step = LogComparison::Step;
private slots:
    void theLaterEpochWinsThenTheLongerLog() {
        QVERIFY((LogPosition{4, 0, 101}.aheadOf({4, 0, 100})));
        QVERIFY((LogPosition{5, 0, 90}.aheadOf({4, 0, 100})));
        QVERIFY(!(LogPosition{4, 0, 100}.aheadOf({4, 0, 100})));
        // Retention has emptied a log, and it has no epoch.
        QVERIFY((LogPosition{kNoEpoch, 100, 100}.aheadOf({4, 0, 50})));
        QVERIFY(!(LogPosition{4, 0, 50}.aheadOf({kNoEpoch, 100, 100})));
    }

    void afterACrashAllInSyncReplicasAreHeard() {
        Elected one;
        one.logs.heard[2] = {4, 0, 100};
        QVERIFY(one.decides(Step::Wait));
        one.logs.heard[3] = {4, 0, 99};
        QVERIFY(one.decides(Step::Lead));
        one.logs.heard = {{2, {4, 0, 101}}, {3, {4, 0, 102}}};
        QVERIFY(one.decides(Step::HandOver, 3));
    }

    void aReplicaThatNeverFetchesDoesNotBlockForEver() {
        Elected one;
        one.logs.overdue = true;
        QVERIFY(one.decides(Step::Wait));
        one.logs.heard[2] = {4, 0, 100};
        QVERIFY(one.decides(Step::Lead));
    }

    void aLaggingReplicaConfirmsNothing() {
        Elected one;
        one.facts.isr = {1};
        one.facts.elr = {2};
        one.down = {2};
        one.logs.heard[3] = {4, 0, 10};
        QVERIFY(one.decides(Step::Resign, 2));
        one.facts.elr = {};
        QVERIFY(one.decides(Step::Resign, 2));
        one.unregistered = {2};
        QVERIFY(one.decides(Step::Lead));
    }

    void anUncleanElectionWaitsForNobodyWhoIsDown() {
        Elected one;
        one.facts.isr = {1};
        one.facts.recovering = true;
        one.down = {2};
        QVERIFY(one.decides(Step::Wait));
        one.logs.heard[3] = {4, 0, 10};
        QVERIFY(one.decides(Step::Lead));
    }

    void theLastKnownLeaderWaitsForAReplicaThatDiesBeforeItIsHeard() {
        Elected one;
        one.facts.isr = {1};
        one.facts.recovering = one.facts.lossless = true;
        one.down = {2};
        one.logs.heard[3] = {4, 0, 10};
        QVERIFY(one.decides(Step::Resign, 2));
        one.logs.heard[3] = {4, 0, 110};
        QVERIFY(one.decides(Step::Resign, 2));
        one.down = {};
        one.logs.heard[2] = {4, 0, 120};
        QVERIFY(one.decides(Step::HandOver, 2));
    }

    void theLastKnownLeaderWaitsForAReplicaThatIsCutOff() {
        Elected one;
        one.facts.isr = {1};
        one.facts.recovering = one.facts.lossless = one.logs.overdue = true;
        QVERIFY(one.decides(Step::Wait));
        one.logs.heard[3] = {4, 0, 110};
        QVERIFY(one.decides(Step::Wait));
        one.facts.lossless = false;
        QVERIFY(one.decides(Step::HandOver, 3));
    }

    void aLaterEpochOnAnotherBranchWinsOnlyInSync() {
        Elected one;
        one.logs.heard = {{2, {5, 0, 100, true}}, {3, {4, 0, 10}}};
        QVERIFY(one.decides(Step::HandOver, 2));
        one.facts.isr = {1};
        QVERIFY(one.decides(Step::Lead));
        one.logs.heard[2].forks = false;
        QVERIFY(one.decides(Step::HandOver, 2));
    }

    void anOnlyReplicaLeads() {
        Elected one;
        one.facts.replicas = one.facts.isr = {1};
        QVERIFY(one.decides(Step::Lead));
    }

    void afterACleanStopOneReplicaIsEnoughAndNoneIsNeeded() {
        Elected one;
        one.logs.doubt = Doubt::Stopped;
        QVERIFY(one.decides(Step::Wait));
        one.logs.heard[2] = {4, 0, 120};
        QVERIFY(one.decides(Step::HandOver, 2));
        one.logs.heard.clear();
        one.facts.isr = {1};
        one.facts.elr = {2};
        one.down = {2, 3};
        QVERIFY(one.decides(Step::Lead));
    }
};

SAMSA_TEST(LogComparisonTest)
#include "log_comparison_test.moc"
