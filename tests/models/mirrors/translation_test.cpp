// Where a group continues on the target, held against a model of MirrorMaker.
#include "models/mirrors/translation.h"
#include "tests/support/test_registry.h"

#include <QRandomGenerator>
#include <QTest>

using models::mirrors::chooseStart;
using models::mirrors::PartitionEvidence;
using Basis = models::mirrors::StartingPoint::Basis;

namespace {

/// One partition on both clusters. Time advances by a minute with each step.
class MirrorModel {
public:
    explicit MirrorModel(quint32 seed)
        : m_random(seed)
        , m_hasGaps(seed % 2 == 0)
        , m_hasAccidents(seed % 4 < 2) {}

    void step() {
        m_now += 60'000;
        const int kind = m_random.bounded(m_hasAccidents ? 24 : 20);
        if (kind < 5)
            produce();
        else if (kind < 10)
            copy();
        else if (kind < 15)
            m_group = std::min(m_sourceEnd, m_group + m_random.bounded(40));
        else if (kind < 19)
            writeCheckpoint();
        else if (kind == 19)
            m_group = std::max<qint64>(0, m_group - m_random.bounded(30));
        else if (kind == 20) // MirrorMaker restarts from its last stored position, and copies some messages twice.
            m_next = std::max<qsizetype>(0, m_next - m_random.bounded(15)), m_sinceSync = kSyncEvery;
        else if (kind == 21) // The copy is deleted and created again.
            m_copies.clear(), m_begin = 0, m_sinceSync = kSyncEvery;
        else
            m_begin = std::min<qint64>(m_copies.size(), m_begin + m_random.bounded(20));
    }

    [[nodiscard]] PartitionEvidence evidence() const {
        PartitionEvidence seen{m_begin, m_copies.size(), -1, m_checkpoint, -1, -1, m_group, m_syncs};
        for (qint64 offset = m_copies.size() - 1; m_checkpoint && offset >= m_begin; --offset)
            if (m_copies[offset].timeMs > m_checkpoint->writtenMs)
                seen.firstNewer = seen.firstMuchNewer = offset;
        return seen;
    }
    /// Whether a message that the group has not read is on the target only before `start`.
    [[nodiscard]] bool skips(qint64 start) const {
        QSet<qint64> unread;
        for (qint64 offset = m_begin; offset < m_copies.size(); ++offset)
            if (offset >= start)
                unread.remove(m_copies[offset].offset);
            else if (m_copies[offset].offset >= m_group)
                unread.insert(m_copies[offset].offset);
        for (qsizetype i = m_next; i < m_source.size(); ++i) // These are still to be copied.
            unread.remove(m_source[i].offset);
        return !unread.isEmpty();
    }
    [[nodiscard]] qint64 readAgain(qint64 start) const {
        return std::ranges::count_if(m_copies.sliced(start),
                                     [this](const auto& copy) { return copy.offset < m_group; });
    }
    [[nodiscard]] bool hasGaps() const { return m_hasGaps; }
    [[nodiscard]] bool hasAccidents() const { return m_hasAccidents; }

private:
    static constexpr int kSyncEvery = 10;
    struct Stored {
        qint64 offset; ///< On the source.
        qint64 timeMs;
    };

    void produce() {
        for (int count = m_random.bounded(40); count > 0; --count) {
            m_sourceEnd += m_hasGaps && m_random.bounded(4) == 0 ? m_random.bounded(5) : 0;
            m_source.append({m_sourceEnd++, m_now});
        }
    }
    void copy() {
        for (int count = m_random.bounded(50); count > 0 && m_next < m_source.size(); --count) {
            if (m_sinceSync++ >= kSyncEvery) {
                m_syncs.append({m_source[m_next].offset, m_copies.size()});
                m_sinceSync = 1;
            }
            m_copies.append(m_source[m_next++]);
        }
    }
    /// MirrorMaker forgets some syncs, and lowers a checkpoint only if the group has moved back.
    void writeCheckpoint() {
        for (auto sync = m_syncs.crbegin(); sync != m_syncs.crend(); ++sync) {
            if (sync->upstream > m_group || m_random.bounded(5) == 0)
                continue;
            const qint64 downstream = sync->downstream + (sync->upstream < m_group ? 1 : 0);
            if (!m_checkpoint || m_group < m_checkpoint->upstream || downstream > m_checkpoint->downstream)
                m_checkpoint = {m_group, downstream, m_now};
            return;
        }
    }

    QRandomGenerator m_random;
    const bool m_hasGaps, m_hasAccidents;
    QList<Stored> m_source, m_copies;
    QList<models::mirrors::OffsetSync> m_syncs;
    std::optional<models::mirrors::Checkpoint> m_checkpoint;
    qint64 m_now = 0, m_sourceEnd = 0, m_begin = 0, m_group = 0;
    qsizetype m_next = 0;
    int m_sinceSync = kSyncEvery;
};

PartitionEvidence usualEvidence() {
    return {.begin = 0, .end = 500, .checkpoint = {{450, 405, 1000}}, .syncs = {{8, 0}, {311, 303}, {412, 404}}};
}

} // namespace

class TranslationTest : public QObject {
    Q_OBJECT
private slots:
    void noMessageIsEverSkipped() {
        QMap<Basis, int> seen;
        for (quint32 seed = 1; seed <= 400; ++seed) {
            MirrorModel model(seed);
            for (int step = 0; step < 80; ++step) {
                model.step();
                auto evidence = model.evidence();
                const auto start = chooseStart(evidence, false);
                const QByteArray where = "seed " + QByteArray::number(seed) + ", step " + QByteArray::number(step);
                ++seen[start.basis];
                QVERIFY2(start.offset >= evidence.begin && start.offset <= evidence.end, where);
                QVERIFY2(!model.skips(start.offset), where);
                if (!model.hasAccidents()) {
                    const qint64 again = model.readAgain(start.offset);
                    QVERIFY2(model.hasGaps() ? again <= start.readAgain.value : again == start.readAgain.value, where);
                }
                // Only the source knows that the group has moved back since its checkpoint.
                if (start.basis != Basis::MovedBack) {
                    evidence.sourceCommitted = -1;
                    QCOMPARE(chooseStart(evidence, false).offset, start.offset);
                }
            }
        }
        for (const auto basis :
             {Basis::Checkpoint, Basis::NoCheckpoint, Basis::Recreated, Basis::MovedBack, Basis::Expired})
            QVERIFY(seen.value(basis) > 100);
    }

    void theCountSaysHowSureItIs() {
        auto evidence = usualEvidence();
        QCOMPARE(chooseStart(evidence, false).readAgain.value, 37);
        QVERIFY(chooseStart(evidence, false).readAgain.certainty.kind == models::Certainty::Kind::Stale);
        evidence.sourceCommitted = 460;
        QCOMPARE(chooseStart(evidence, false).readAgain.value, 47);
        QVERIFY(chooseStart(evidence, false).readAgain.certainty.isUpperBound());
        evidence.syncs.clear();
        QCOMPARE(chooseStart(evidence, false).offset, 405);
        QCOMPARE(chooseStart(evidence, false).readAgain.value, -1);
    }

    void aLaterOffsetIsKeptUnlessItCannotBeRight() {
        auto evidence = usualEvidence();
        for (const auto& [committed, expected] : {std::pair(100, 405), std::pair(480, 480), std::pair(501, 405)}) {
            evidence.committed = committed;
            QCOMPARE(chooseStart(evidence, false).offset, expected);
            QCOMPARE(chooseStart(evidence, true).offset, 405);
        }
        evidence.committed = 405; // MirrorMaker has committed its checkpoint to a recreated topic.
        evidence.firstNewer = evidence.firstMuchNewer = 0;
        QCOMPARE(chooseStart(evidence, false).offset, 0);
    }

    void aCheckpointThatTheSyncsContradictIsLowered() {
        auto evidence = usualEvidence();
        evidence.checkpoint->downstream = 442; // As if the source had no gaps after its offset 412.
        evidence.syncs.append({460, 410});
        QCOMPARE(chooseStart(evidence, false).offset, 405);
    }

    void aProducerWhoseClockIsAheadCostsOnlyItsLatestMessages() {
        auto evidence = usualEvidence();
        evidence.firstNewer = 400;
        QCOMPARE(chooseStart(evidence, false).offset, 400);
    }
};

SAMSA_TEST(TranslationTest)
#include "translation_test.moc"
