// The search for a cut, against simulated producers whose transactions the test knows.
#include "models/backup/transaction_cut.h"
#include "tests/support/test_registry.h"

#include <QRandomGenerator>
#include <QTest>

using models::backup::TransactionCut;

namespace {

/// Three producers write transactions to three partitions. Each step writes one batch, so a round, which reads one
/// partition after the other, can see a part of a commit.
class SimulatedLogs {
public:
    using Kind = TransactionCut::Batch::Kind;
    static constexpr int kPartitions = 3;
    struct Entry {
        Kind kind;
        int producer;
        int transaction;
    };

    explicit SimulatedLogs(quint32 seed)
        : m_random(seed) {}

    TransactionCut::Offsets read(bool isStable) {
        TransactionCut::Offsets offsets;
        for (int partition = 0; partition < kPartitions; ++partition) {
            for (int steps = m_random.bounded(3); steps > 0; --steps)
                step();
            qint64 end = logs[partition].size();
            for (const auto& producer : m_producers)
                end = isStable ? std::min(end, producer.firstOffsets.value(partition, end)) : end;
            offsets.append(end);
        }
        return offsets;
    }

    [[nodiscard]] TransactionCut::Producers producers() const {
        TransactionCut::Producers all;
        for (int id = 0; id < m_producers.size(); ++id)
            if (!m_producers[id].firstOffsets.isEmpty())
                (m_producers[id].messagesLeft > 0 ? all.ongoing : all.committing).insert(id);
        return all;
    }

    QList<QList<Entry>> logs{kPartitions};
    QSet<int> aborted;

private:
    struct Producer {
        int transaction = 0;
        int messagesLeft = 0;
        int pauseLeft = 0;
        QMap<int, qint64> firstOffsets; ///< Of the partitions that have no marker yet.
    };

    void step() {
        const int id = m_random.bounded(static_cast<int>(m_producers.size()));
        Producer& producer = m_producers[id];
        if (producer.messagesLeft > 0) {
            const int partition = m_random.bounded(kPartitions);
            producer.firstOffsets.insert(partition, producer.firstOffsets.value(partition, logs[partition].size()));
            logs[partition].append({Kind::Transactional, id, producer.transaction});
            --producer.messagesLeft;
        } else if (!producer.firstOffsets.isEmpty()) {
            const int partition = producer.firstOffsets.firstKey();
            producer.firstOffsets.remove(partition);
            logs[partition].append({aborted.contains(producer.transaction) ? Kind::Abort : Kind::Commit, id, 0});
        } else if (--producer.pauseLeft < 0) {
            producer = {++m_transactions, m_random.bounded(1, 5), m_random.bounded(6), {}};
            if (m_random.bounded(8) == 0)
                aborted.insert(producer.transaction);
        }
    }

    QRandomGenerator m_random;
    QList<Producer> m_producers{3};
    int m_transactions = 0;
};

} // namespace

class TransactionCutTest : public QObject {
    Q_OBJECT
    using Kind = TransactionCut::Batch::Kind;
    using Verdict = TransactionCut::Verdict;

private slots:
    void busyProducersAreCutBetweenTransactions() {
        for (quint32 seed = 0; seed < 2000; ++seed) {
            SimulatedLogs cluster(seed);
            for (int i = 0; i < 10; ++i)
                cluster.read(false);
            const auto stable = cluster.read(true);
            TransactionCut cut(stable, stable);
            cut.addRound(cluster.read(false));
            const auto producers = cluster.producers();
            TransactionCut::Outcome outcome{Verdict::NeedsRounds};
            auto next = stable;
            for (int round = 0; round < 1000 && outcome.verdict == Verdict::NeedsRounds; ++round) {
                cut.addRound(cluster.read(false));
                for (int i = 0; i < next.size(); ++i)
                    for (; next[i] < cut.highWatermarks()[i]; ++next[i])
                        cut.add({i, cluster.logs[i][next[i]].kind, cluster.logs[i][next[i]].producer, next[i],
                                 next[i] + 1});
                outcome = cut.find(producers);
            }
            QVERIFY2(outcome.verdict == Verdict::Found, qPrintable(QString::number(seed)));
            for (int i = 0; i < 20; ++i)
                cluster.read(false);
            QSet<int> inside, outside;
            for (int i = 0; i < stable.size(); ++i) {
                QVERIFY(outcome.ends[i] >= stable[i]);
                for (qint64 offset = 0; offset < cluster.logs[i].size(); ++offset)
                    if (const auto& entry = cluster.logs[i][offset]; entry.kind == Kind::Transactional)
                        (offset < outcome.ends[i] ? inside : outside).insert(entry.transaction);
            }
            QVERIFY2(!(inside - cluster.aborted).intersects(outside), qPrintable(QString::number(seed)));
        }
    }

    // Producer 1 has a transaction open in front of one that producer 2 has committed, and commits it later.
    void aTransactionWithOffsetsStaysWhereItsGroupWasRead() {
        TransactionCut cut({0}, {0});
        for (const qint64 end : {3, 3, 4, 4})
            cut.addRound({end});
        cut.add({0, Kind::Transactional, 1, 0, 1});
        cut.add({0, Kind::Transactional, 2, 1, 2});
        cut.add({0, Kind::Commit, 2, 2, 3});
        cut.add({0, Kind::Commit, 1, 3, 4});
        QCOMPARE(cut.find({.ongoing = {1}, .withOffsets = {2}}).ends, TransactionCut::Offsets{4});
        QVERIFY(cut.find({.ongoing = {1}, .withOffsets = {1}}).verdict == Verdict::Impossible);
        QVERIFY(cut.find({.ongoing = {1}, .committing = {2}, .withOffsets = {2}}).verdict == Verdict::Impossible);
    }
};

SAMSA_TEST(TransactionCutTest)
#include "transaction_cut_test.moc"
