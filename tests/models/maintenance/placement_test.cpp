#include "models/maintenance/placement.h"
#include "tests/support/test_registry.h"

#include <QTest>
#include <random>

using namespace models;
using namespace Qt::StringLiterals;
using maintenance::Placement;

class PlacementTest : public QObject {
    Q_OBJECT
    static constexpr int kPartitions = 120;

    /// Brokers 0 to 5 hold three replicas of each partition, one in each of three racks. Broker 6 is new, in rack 0.
    static Placement randomCluster(unsigned seed) {
        std::mt19937 random(seed);
        client::ClusterMetadata metadata;
        Placement::Sizes sizes;
        for (int id = 0; id < 7; ++id)
            metadata.brokers.append({id, {}, 0, QString::number(id % 3)});
        metadata.topics = {{u"a"_s, {}, false, {}, {}}, {u"b"_s, {}, false, {}, {}}};
        for (int i = 0; i < kPartitions; ++i) {
            QList<int> replicas;
            for (int rack = 0; rack < 3; ++rack)
                replicas.append((i + rack) % 3 + 3 * static_cast<int>(random() % 2));
            metadata.topics[i % 2].partitions.append({i / 2, replicas.first(), replicas, replicas});
            sizes.insert({metadata.topics[i % 2].name, i / 2}, static_cast<qint64>(random() % 1000));
        }
        return {metadata, sizes};
    }
    static void checkOneReplicaMoved(const Placement& placement) {
        const auto changes = placement.changes();
        for (const auto& [partition, replicas] : changes.asKeyValueRange()) {
            const auto before = placement.original(partition).replicas;
            QCOMPARE(replicas.size(), 3);
            QCOMPARE(placement.rackCount(replicas), 3);
            QCOMPARE(std::ranges::count_if(replicas, [&](int id) { return !before.contains(id); }), 1);
        }
    }
    static client::ClusterMetadata threeBrokers(const client::PartitionState& partition) {
        client::ClusterMetadata metadata;
        metadata.brokers = {{1, {}, 0, {}}, {2, {}, 0, {}}, {3, {}, 0, {}}};
        metadata.topics = {{u"a"_s, {}, false, {partition}, {}}};
        return metadata;
    }

private slots:
    void movingOffEmptiesTheBrokerAndKeepsRacks() {
        for (unsigned seed = 0; seed < 30; ++seed) {
            auto placement = randomCluster(seed);
            const int broker = static_cast<int>(seed % 6), held = placement.loads()[broker].replicas;
            QVERIFY(placement.moveOff(broker, {}));
            QCOMPARE(placement.loads()[broker], maintenance::BrokerLoad());
            QCOMPARE(placement.changes().size(), held);
            checkOneReplicaMoved(placement);
        }
    }
    void spreadingEvensOutTheRacksAndKeepsTheLeader() {
        auto metadata = threeBrokers({0, 1, {1, 2, 3, 4}, {1, 2, 3, 4}});
        metadata.brokers.clear();
        for (int id = 1; id <= 6; ++id)
            metadata.brokers.append({id, {}, 0, id <= 3 ? u"east"_s : u"west"_s});
        Placement placement(metadata, {});
        QCOMPARE(placement.spreadOverRacks({u"a"_s, 0}), (QList{1, 2, 5, 4}));
        QCOMPARE(placement.spreadOverRacks({u"a"_s, 0}), (QList{1, 2, 5, 4}));
    }
    void aNewBrokerGetsItsShareOfItsRack() {
        for (unsigned seed = 0; seed < 30; ++seed) {
            auto placement = randomCluster(seed);
            QVERIFY(placement.moveOnto(6, {}));
            QVERIFY(std::abs(placement.loads()[6].replicas - kPartitions / 3) <= 5);
            QVERIFY(std::abs(placement.loads()[6].preferred - kPartitions / 7) <= 5);
            checkOneReplicaMoved(placement);
        }
    }
    void onlyTheNamedTopicsMove() {
        auto placement = randomCluster(1);
        QVERIFY(placement.setReplicationFactor(4, {u"b"_s}));
        QCOMPARE(placement.changes().size(), kPartitions / 2);
        QCOMPARE(placement.changes().firstKey().topic, u"b"_s);
    }
    void aLowerFactorKeepsTheLeaderAndWhatIsInSync() {
        Placement placement(threeBrokers({0, 3, {1, 2, 3}, {3, 1}}), {});
        QVERIFY(placement.setReplicationFactor(2, {}));
        QCOMPARE(placement.changes().first(), QList({1, 3}));
        QVERIFY(placement.setReplicationFactor(1, {}));
        QCOMPARE(placement.changes().first(), QList{3});
    }
    void aBrokerThatIsDownCanBeLeftButNotJoined() {
        Placement placement(threeBrokers({0, 1, {1, 9, 2}, {1, 2}}), {});
        QVERIFY(placement.moveOff(9, {}));
        QCOMPARE(placement.changes().first(), QList({1, 3, 2}));
        QVERIFY(!placement.moveOnto(9, {}));
        QVERIFY(!placement.assign({{{u"a"_s, 0}, {1, 9}}}));
    }
    void impossibleGoalsAreRefused() {
        Placement placement(threeBrokers({0, 1, {1, 2, 3}, {1, 2, 3}}), {});
        QVERIFY(!placement.moveOff(1, {}));
        QVERIFY(!placement.setReplicationFactor(4, {}));
        QVERIFY(!placement.setReplicationFactor(0, {}));
        QVERIFY(!placement.assign({{{u"a"_s, 0}, {1, 1}}}));
        QVERIFY(!placement.assign({{{u"a"_s, 1}, {1}}}));
        QVERIFY(placement.changes().isEmpty());
    }
};

SAMSA_TEST(PlacementTest)
#include "placement_test.moc"
