// The check of skewed leaders, on risks and on what only looks like one.
#include "models/maintenance/elect_leaders.h"
#include "tests/models/review/facts_builder.h"
#include "tests/support/test_registry.h"

#include <QTest>

using namespace models;
using namespace models::review;
using namespace Qt::StringLiterals;

namespace {

void addWrittenTopic(FactsBuilder& cluster, const QString& name, int partitions, int replicas = 3,
                     qint64 bytes = 1'000'000) {
    cluster.topic(name, partitions, replicas);
    for (int partition = 0; partition < partitions; ++partition)
        cluster.log({name, partition}, {0, 100, kTestNowMs - kTestDayMs, kTestNowMs, bytes});
}

/// Gives the first partitions of the topic these replicas, and the first of them as their leader.
void placeFirstPartitions(FactsBuilder& cluster, const QString& name, int partitions, const QList<int>& replicas) {
    for (int partition = 0; partition < partitions; ++partition)
        cluster.partition({name, partition}) = {partition, replicas.first(), replicas, replicas};
}

Finding leadersFinding(const FactsBuilder& cluster) {
    return cluster.findings(u"skewed-leaders"_s).value(0);
}

/// Applies the fix, and returns how many partitions each broker leads then.
QList<int> ledAfterFix(FactsBuilder& cluster) {
    const auto election = *leadersFinding(cluster).fix.change.as<maintenance::ElectLeaders>();
    for (const auto& partition : election.partitions) {
        auto& state = cluster.partition(partition);
        state.replicas = election.orders.value(partition, state.replicas);
        state.leader = state.replicas.first();
    }
    QList<int> led(cluster.facts.metadata.brokers.size());
    for (const auto& topic : std::as_const(cluster.facts.metadata.topics))
        for (const auto& partition : topic.partitions)
            ++led[partition.leader - 1];
    return led;
}

} // namespace

class LeadersTest : public QObject {
    Q_OBJECT
private slots:
    void aTopicWithOneLeaderGetsOtherPreferredReplicas() {
        FactsBuilder cluster;
        addWrittenTopic(cluster, u"orders"_s, 6);
        addWrittenTopic(cluster, u"even"_s, 30);
        QVERIFY(cluster.findings(u"skewed-leaders"_s).isEmpty());
        placeFirstPartitions(cluster, u"orders"_s, 6, {2, 1, 3});
        QCOMPARE(leadersFinding(cluster).sentence, u"Broker 2 leads all partitions of orders."_s);
        QCOMPARE(leadersFinding(cluster).subjects, (QStringList{u"broker 2"_s, u"orders"_s}));
        QCOMPARE(ledAfterFix(cluster), (QList{12, 12, 12}));
        QVERIFY(cluster.findings(u"skewed-leaders"_s).isEmpty());
    }

    void afterRestartsOneElectionFixesAllTopics() {
        FactsBuilder cluster;
        for (const auto& name : {u"orders"_s, u"payments"_s}) {
            addWrittenTopic(cluster, name, 6);
            for (int partition = 0; partition < 6; ++partition)
                cluster.partition({name, partition}).leader = 3;
        }
        QCOMPARE(cluster.findings(u"skewed-leaders"_s).size(), 1);
        QCOMPARE(leadersFinding(cluster).subjects, (QStringList{u"broker 3"_s, u"orders"_s, u"payments"_s}));
        QVERIFY(leadersFinding(cluster).fix.change.as<maintenance::ElectLeaders>()->orders.isEmpty());
        QCOMPARE(ledAfterFix(cluster), (QList{4, 4, 4}));
    }

    void aBrokerMayLeadTooMuchOfTheCluster() {
        FactsBuilder cluster;
        addWrittenTopic(cluster, u"orders"_s, 30);
        placeFirstPartitions(cluster, u"orders"_s, 6, {1, 2, 3});
        QVERIFY(cluster.findings(u"skewed-leaders"_s).isEmpty());
        placeFirstPartitions(cluster, u"orders"_s, 21, {1, 2, 3});
        QCOMPARE(leadersFinding(cluster).sentence, u"Broker 1 leads 24 of the 30 partitions of the larger topics."_s);
        QCOMPARE(ledAfterFix(cluster), (QList{10, 10, 10}));
    }

    void leadersThatMatterLittleOrCannotChangeAreNoFinding() {
        FactsBuilder cluster;
        for (int number = 0; number < 20; ++number)
            addWrittenTopic(cluster, u"single-%1"_s.arg(number), 1);
        addWrittenTopic(cluster, u"tiny"_s, 30, 3, 1000);
        placeFirstPartitions(cluster, u"tiny"_s, 30, {1, 2, 3});
        addWrittenTopic(cluster, u"pair"_s, 2);
        placeFirstPartitions(cluster, u"pair"_s, 2, {1, 2, 3});
        addWrittenTopic(cluster, u"unreplicated"_s, 6, 1);
        placeFirstPartitions(cluster, u"unreplicated"_s, 6, {1});
        for (const auto& name : {u"behind"_s, u"moving"_s, u"idle"_s}) {
            addWrittenTopic(cluster, name, 6);
            placeFirstPartitions(cluster, name, 6, {1, 2, 3});
        }
        cluster.partition({u"behind"_s, 0}).inSync = {1};
        cluster.facts.moves->insert({u"moving"_s, 0}, {{1, 2, 3}, {2, 3}});
        cluster.facts.uses[u"idle"_s].lastWriteMs = {kTestNowMs - 90 * kTestDayMs, {}};
        QCOMPARE(leadersFinding(cluster).subjects, QStringList());
    }
};

SAMSA_TEST(LeadersTest)
#include "leaders_test.moc"
