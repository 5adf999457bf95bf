#include "tests/models/maintenance/fake_brokers.h"
#include "tests/support/test_registry.h"

#include <QTest>
#include <random>

using namespace models;
using namespace Qt::StringLiterals;

class BalanceTest : public QObject {
    Q_OBJECT
    tests::FakeRig m_rig;

    /// Most replicas go to the first brokers. With `racks`, the brokers are spread over three racks.
    void makeCluster(unsigned seed, int partitions, bool racks, bool hugeOnes) {
        std::mt19937 random(seed);
        auto& state = m_rig.state = {};
        const int brokers = 4 + static_cast<int>(random() % 6);
        for (int id = 0; id < brokers; ++id)
            state.metadata.brokers.append({id, {}, 0, racks ? QString::number(id % 3) : QString()});
        state.metadata.topics = {{u"t"_s, u"id"_s, false, {}, {}}};
        for (int i = 0; i < partitions; ++i) {
            QList<int> replicas;
            for (const auto count = 1 + random() % 2; std::cmp_less(replicas.size(), count);)
                if (const auto id = static_cast<int>(std::min(random() % brokers, random() % brokers));
                    !replicas.contains(id))
                    replicas.append(id);
            state.metadata.topics[0].partitions.append({i, replicas.first(), replicas, replicas});
            state.sizes.insert({u"t"_s, i}, static_cast<qint64>(random() % 1000) * (hugeOnes && i % 9 == 0 ? 50 : 1));
        }
    }
    Result<client::Assignment> balance() {
        const auto plan = TRY(m_rig.plan("partition balance", {}));
        return TRY(maintenance::MovePartitions::fromJson(plan.change->toJson()[u"move"].toObject())).targets;
    }
    QMap<int, qint64> loads(const client::Assignment& targets = {}) const {
        QMap<int, qint64> bytes;
        for (const auto& node : m_rig.state.metadata.brokers)
            bytes[node.id] = 0;
        for (const auto& each : m_rig.state.metadata.topics[0].partitions)
            for (const int id : targets.value({u"t"_s, each.partition}, each.replicas))
                bytes[id] += m_rig.state.sizes[{u"t"_s, each.partition}];
        return bytes;
    }
    qsizetype racksOf(const QList<int>& replicas) const {
        QSet<QString> racks;
        for (const int id : replicas)
            racks.insert(m_rig.state.metadata.brokers[id].rack);
        return racks.size();
    }

private slots:
    void itNeverMakesThingsWorse() {
        int planned = 0;
        for (unsigned seed = 0; seed < 100; ++seed) {
            makeCluster(seed, 3 + static_cast<int>(seed), seed % 2 == 0, seed % 3 == 0);
            const auto targets = balance();
            if (!targets) {
                QVERIFY2(targets.error().why.startsWith(u"the brokers hold"), qPrintable(targets.error().why));
                continue;
            }
            ++planned;
            const auto before = loads(), after = loads(*targets);
            const qint64 most = std::ranges::max(before.values());
            qint64 copied = 0, gained = 0;
            for (const int id : before.keys()) {
                QVERIFY(after[id] <= most);
                QVERIFY(after[id] >= std::ranges::min(before.values()));
                gained += std::max<qint64>(0, after[id] - before[id]);
            }
            for (const auto& [partition, replicas] : targets->asKeyValueRange()) {
                const auto old = m_rig.state.metadata.topics[0].partitions[partition.partition].replicas;
                QCOMPARE(QSet<int>(replicas.begin(), replicas.end()).size(), old.size());
                QVERIFY(racksOf(replicas) >= racksOf(old));
                for (const int id : replicas)
                    copied += old.contains(id) ? 0 : m_rig.state.sizes[partition];
            }
            QCOMPARE(copied, gained); // No plan could reach these loads with fewer bytes.
        }
        QVERIFY(planned > 90);
    }
    void manySmallPartitionsEndWithinTheTolerance() {
        for (unsigned seed = 0; seed < 20; ++seed) {
            makeCluster(seed, 300, false, false);
            const auto targets = balance().value();
            const auto after = loads(targets).values();
            const qint64 mean = std::reduce(after.begin(), after.end()) / after.size();
            for (const qint64 bytes : after)
                QVERIFY2(std::abs(bytes - mean) <= mean / 10,
                         qPrintable(u"seed %1: %2, mean %3"_s.arg(seed).arg(bytes).arg(mean)));
            for (auto& each : m_rig.state.metadata.topics[0].partitions)
                each.inSync = each.replicas = targets.value({u"t"_s, each.partition}, each.replicas);
            QVERIFY(balance().error().why.contains(u"already within") &&
                    balance().error().code == ErrorCode::NothingToDo);
        }
    }
    void whatIsMovingOrOutOfSyncStays() {
        makeCluster(1, 200, false, false);
        for (auto& each : m_rig.state.metadata.topics[0].partitions) {
            if (each.partition % 3 == 1)
                each.inSync.removeLast();
            if (each.partition % 3 == 2)
                m_rig.state.moves.insert({u"t"_s, each.partition}, {each.replicas, each.replicas});
        }
        for (const auto& partition : balance().value().keys())
            QCOMPARE(partition.partition % 3, 0);
    }
    void unknownSizesAreRefused() {
        makeCluster(1, 50, false, false);
        m_rig.state.hidden = {{u"secret"_s, {}, false, {{0, 1, {1}, {1}}}, {}}};
        QVERIFY(balance().error().code == ErrorCode::NotAuthorized);
        m_rig.state.hidden.clear();
        m_rig.state.silent = {2};
        QVERIFY(balance().error().why.startsWith(u"broker 2 did not report its sizes"));
    }
};

SAMSA_TEST(BalanceTest)
#include "balance_test.moc"
