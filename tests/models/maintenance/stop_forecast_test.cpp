// The cases that a real cluster does not hold still for. tests/compatibility/workbench/stops has the others.
#include "models/maintenance/stop_forecast.h"
#include "tests/support/test_registry.h"

#include <QTest>

using namespace models;
using namespace Qt::StringLiterals;
using maintenance::forecastStop;

class StopForecastTest : public QObject {
    Q_OBJECT
    using QuorumState = maintenance::QuorumFate::State;

    /// Three brokers, three controllers of their own, and one partition.
    static maintenance::StopFacts clusterWith(const QList<int>& replicas, const QList<int>& inSync, int minInSync) {
        maintenance::StopFacts facts;
        for (const int id : {1, 2, 3}) {
            facts.metadata.brokers.append({id, {}, 0, {}});
            facts.quorum->append({100 + id, true, id == 1, 0, 0, {}});
        }
        facts.metadata.topics = {{u"orders"_s, {}, false, {{0, inSync.first(), replicas, inSync}}, {}}};
        facts.rules.insert(u"orders"_s, {minInSync, false});
        return facts;
    }

private slots:
    void onlyNewerBrokersCapMinInSync() {
        auto facts = clusterWith({1}, {1}, 2);
        QVERIFY(forecastStop(facts, {2}).isSafe());
        facts.capsMinInSync = false;
        const auto forecast = forecastStop(facts, {2});
        QCOMPARE(forecast.blocked.size(), 1);
        QVERIFY(forecast.blocked.first().isAlready);
    }
    void anEligibleReplicaTakesOverWithoutALoss() {
        auto facts = clusterWith({1, 2, 3}, {1}, 2);
        QCOMPARE(forecastStop(facts, {1}).offline.size(), 1);
        facts.eligible.insert({u"orders"_s, 0}, {2});
        facts.rules[u"orders"_s].electsUncleanly = true;
        const auto forecast = forecastStop(facts, {1});
        QVERIFY(forecast.offline.isEmpty() && forecast.unclean.isEmpty());
        QCOMPARE(forecast.blocked.size(), 1);
        QCOMPARE(forecastStop(facts, {1, 2}).unclean.size(), 1);
    }
    void anUncleanElectionIsNotSafe() {
        auto facts = clusterWith({1, 2}, {1}, 1);
        facts.rules[u"orders"_s].electsUncleanly = true;
        const auto forecast = forecastStop(facts, {1});
        QVERIFY(forecast.offline.isEmpty() && forecast.blocked.isEmpty() && !forecast.isSafe());
    }
    void aBrokerThatIsDownButStillInSyncDoesNotCount() {
        auto facts = clusterWith({1, 2, 3}, {1, 2, 3}, 2);
        QVERIFY(forecastStop(facts, {1}).isSafe());
        facts.metadata.brokers.removeLast();
        QCOMPARE(forecastStop(facts, {1}).blocked.size(), 1);
    }
    void separateControllersCountOnlyIfTheyStop() {
        auto facts = clusterWith({1, 2, 3}, {1, 2, 3}, 1);
        QVERIFY(forecastStop(facts, {1, 2, 101}).isSafe());
        (*facts.quorum)[2].silentMs = 60'000;
        QVERIFY(forecastStop(facts, {1, 2}).isSafe());
        QCOMPARE(forecastStop(facts, {101}).quorum.state, QuorumState::Lost);
    }
    void whatIsUnknownIsNotSafe() {
        const auto healthy = clusterWith({1, 2, 3}, {1, 2, 3}, 2);
        auto facts = healthy;
        facts.quorum = fail(ErrorCode::NotAuthorized, {}, u"denied"_s);
        QVERIFY(!forecastStop(facts, {1}).isSafe());
        facts.quorum = fail(ErrorCode::Unsupported, {}, u"ZooKeeper"_s);
        QVERIFY(forecastStop(facts, {1}).isSafe());
        facts.rules.clear();
        QVERIFY(!forecastStop(facts, {1}).isSafe());
        facts = healthy;
        facts.completeness = Certainty::atLeast(u"topics are hidden"_s);
        QVERIFY(!forecastStop(facts, {1}).isSafe());
    }
    void theLossOfOffsetsIsSpelledOut() {
        auto facts = clusterWith({1}, {1}, 1);
        facts.metadata.topics.first().name = u"__consumer_offsets"_s;
        QCOMPARE(maintenance::failureSentences(forecastStop(facts, {1})).last(),
                 u"Some groups could not commit offsets or rebalance."_s);
    }
};

SAMSA_TEST(StopForecastTest)
#include "stop_forecast_test.moc"
