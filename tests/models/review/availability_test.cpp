// tests/compatibility/workbench/stops applies and undoes the fixes on real brokers.
#include "tests/models/review/facts_builder.h"
#include "tests/support/test_registry.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace models;
using namespace models::review;

class AvailabilityTest : public QObject {
    Q_OBJECT
    const QString m_minInSync = u"min.insync.replicas"_s;
    const QString m_unclean = u"unclean.leader.election.enable"_s;

    /// A line for each finding of this area: "ID: SUBJECTS: COMMANDS".
    static QStringList reported(const FactsBuilder& cluster) {
        QStringList lines;
        for (const auto& finding : cluster.findings()) {
            if (finding.area != Area::Availability)
                continue;
            QStringList commands;
            for (const auto& words : finding.fix.change ? finding.fix.change->commands() : QList<QStringList>())
                commands.append(words.join(u' '));
            lines.append(u"%1: %2: %3"_s.arg(finding.id(), finding.subjects.join(u", "), commands.join(u"; ")));
        }
        return lines;
    }
    /// Gives all topics this value as the brokers' default.
    static void inherit(FactsBuilder& cluster, const QString& name, const QString& value) {
        const client::ConfigEntry entry{name, value, client::ConfigSource::StaticBroker, true, false, false, {}};
        for (auto& settings : *cluster.facts.topicSettings)
            settings.entries[name] = entry;
        for (auto& settings : *cluster.facts.brokerSettings)
            settings.entries[name] = entry;
    }
    static void setRacks(FactsBuilder& cluster, const QString& letters) {
        for (auto& broker : cluster.facts.metadata.brokers)
            broker.rack = letters.at(broker.id - 1);
    }

private slots:
    void harmlessLayoutsAreNotReported() {
        FactsBuilder cluster;
        setRacks(cluster, u"abc"_s);
        cluster.topic(u"__consumer_offsets"_s, 50).topic(u"one-partition"_s).topic(u"two-replicas"_s, 3, 2);
        cluster.topic(u"growing"_s, 1, 3).set(u"growing"_s, m_minInSync, u"1"_s).partition({u"growing"_s, 0}).inSync = {
            1, 2};
        cluster.facts.moves->insert({u"growing"_s, 0}, {{1, 2}, {1, 3}});
        QCOMPARE(reported(cluster), QStringList());
    }
    void singleReplicasAreOneFindingWhateverTheirSettings() {
        FactsBuilder cluster;
        cluster.topic(u"a"_s, 3, 1)
            .topic(u"b"_s, 3, 1)
            .set(u"a"_s, m_unclean, u"true"_s)
            .set(u"b"_s, m_minInSync, u"3"_s);
        QCOMPARE(reported(cluster), QStringList{u"single-replica: a, b: topic set b min.insync.replicas=2; "
                                                "partition set-replicas a b --replicas 3"_s});
    }
    void writesGoOnWhileALargeTopicGetsReplicas() {
        FactsBuilder cluster;
        cluster.topic(u"a"_s, 1, 1).set(u"a"_s, m_minInSync, u"2"_s);
        QCOMPARE(reported(cluster), QStringList{u"single-replica: a: partition set-replicas a --replicas 3"_s});
        const QStringList lowered{u"single-replica: a: topic set a min.insync.replicas=1; "
                                  "partition set-replicas a --replicas 3"_s};
        QCOMPARE(reported(cluster.log({u"a"_s, 0}, {.start = 0, .end = 9, .bytes = 20'000'000'000})), lowered);
        QCOMPARE(reported(cluster.log({u"a"_s, 0}, {.start = 0, .end = 9, .bytes = -1})), lowered);
    }
    void replicasAreNotAddedWhileTooFewBrokersAreUp() {
        FactsBuilder cluster;
        cluster.topic(u"a"_s, 1, 1).facts.metadata.brokers.removeLast();
        QVERIFY(!cluster.findings(u"single-replica"_s).at(0).fix.change);
    }
    void oneBrokerIsEnoughOnlyLocally() {
        FactsBuilder cluster(1);
        cluster.topic(u"a"_s, 3, 1);
        QCOMPARE(reported(cluster), QStringList{u"single-replica: a: "_s});
        cluster.facts.isLocal = true;
        QCOMPARE(reported(cluster), QStringList());
    }
    void roomIsMadeWithoutGivingUpSafety() {
        FactsBuilder cluster;
        cluster.topic(u"two"_s, 3, 2).set(u"two"_s, m_minInSync, u"2"_s);
        cluster.topic(u"three"_s).set(u"three"_s, m_minInSync, u"4"_s);
        QCOMPARE(reported(cluster),
                 (QStringList{u"min-insync-no-room:replicas: two: partition set-replicas two --replicas 3"_s,
                              u"min-insync-no-room:topics: three: topic set three min.insync.replicas=2"_s}));
    }
    void aDefaultIsFixedOnTheBrokers() {
        FactsBuilder cluster;
        cluster.topic(u"a"_s).topic(u"b"_s);
        inherit(cluster, m_minInSync, u"3"_s);
        inherit(cluster, m_unclean, u"true"_s);
        QCOMPARE(
            reported(cluster),
            (QStringList{u"min-insync-no-room:brokers: a, b: broker set all min.insync.replicas=2"_s,
                         u"unclean-election:brokers: a, b: broker set all unclean.leader.election.enable=false"_s}));
    }
    void aDefaultIsNotLoweredUnderATopicWithMoreReplicas() {
        FactsBuilder cluster(5);
        inherit(cluster.topic(u"ledger"_s, 1, 5).topic(u"logs"_s), m_minInSync, u"3"_s);
        QCOMPARE(reported(cluster),
                 QStringList{u"min-insync-no-room:brokers: logs: topic set logs min.insync.replicas=2"_s});
    }
    void aDefaultIsNotRaisedOverATopicWithTwoReplicas() {
        FactsBuilder cluster;
        inherit(cluster.topic(u"a"_s), m_minInSync, u"1"_s);
        QCOMPARE(reported(cluster.setOnBrokers(u"default.replication.factor"_s, u"2"_s)),
                 QStringList{u"min-insync-no-safety:brokers: a: topic set a min.insync.replicas=2"_s});
        cluster.setOnBrokers(u"default.replication.factor"_s, u"3"_s);
        QCOMPARE(reported(cluster),
                 QStringList{u"min-insync-no-safety:brokers: a: broker set all min.insync.replicas=2"_s});
        inherit(cluster.topic(u"b"_s, 1, 2), m_minInSync, u"1"_s);
        QCOMPARE(reported(cluster),
                 QStringList{u"min-insync-no-safety:brokers: a: topic set a min.insync.replicas=2"_s});
    }
    void aBrokerThatIsDownIsOneFinding() {
        FactsBuilder cluster(4);
        cluster.facts.quorum->removeLast();
        cluster.topic(u"a"_s).topic(u"b"_s);
        cluster.partition({u"a"_s, 0}).inSync = cluster.partition({u"b"_s, 0}).inSync = {1, 2};
        QCOMPARE(reported(cluster), QStringList{u"stop-broker: a, b, broker 1, broker 2, broker 3: "_s});
        cluster.facts.metadata.brokers.removeAt(2);
        QCOMPARE(reported(cluster),
                 QStringList{u"stop-broker: a, b, broker 1, broker 2, broker 3: broker drain 3 --topic a --topic b"_s});
    }
    void twoVotersAreTooFew() {
        FactsBuilder cluster;
        cluster.facts.quorum->removeLast();
        QCOMPARE(reported(cluster), QStringList{u"small-quorum: broker 1, broker 2: "_s});
    }
    void replicasAreSpreadWhereThatHelps() {
        FactsBuilder cluster;
        setRacks(cluster, u"aab"_s);
        cluster.topic(u"pair"_s, 2, 2).topic(u"triple"_s);
        QCOMPARE(reported(cluster),
                 (QStringList{u"stop-rack: pair: partition assign pair-0=1,3"_s, u"few-racks: rack a: "_s}));
    }
};

SAMSA_TEST(AvailabilityTest)
#include "availability_test.moc"
