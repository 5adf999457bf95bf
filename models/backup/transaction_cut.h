#pragma once
// Finds ends for all partitions that hold each transaction completely or not at all, while producers keep writing.
// Pure.
//
// A log does not say which batches in two partitions belong to one transaction, but time does: a producer writes all
// messages of a transaction before its first marker, and the next transaction after its last one. So the caller reads
// the high watermarks in rounds, and each batch is dated by the round that first covers it. A round is not one moment,
// so only events that are two rounds apart have a known order.
//
// The groups are read between the rounds 0 and 1.

#include <QHash>
#include <QList>
#include <QMap>
#include <QSet>
#include <limits>

namespace models::backup {

class TransactionCut {
public:
    /// All lists of offsets have one entry for each partition, in an order that the caller chooses.
    using Offsets = QList<qint64>;

    struct Batch {
        enum class Kind { Plain, Transactional, Commit, Abort };
        qsizetype partition = 0;
        Kind kind = Kind::Plain;
        qint64 producerId = -1;
        qint64 first = 0;
        qint64 next = 0;
    };

    /// What the coordinators have said, by producer ID.
    struct Producers {
        QSet<qint64> ongoing = {};    ///< Their transactions had not begun to commit while the groups were read.
        QSet<qint64> committing = {}; ///< Theirs had.
        /// Their transactions also hold offsets of groups, so the cut must be where the groups were read.
        QSet<qint64> withOffsets = {};
        bool allHaveOffsets = false;
    };

    enum class Verdict {
        Found,
        NeedsRounds, ///< A transaction that the cut has to hold has not ended yet.
        Impossible,  ///< No cut fits the groups as they were read.
    };
    struct Outcome {
        Verdict verdict = Verdict::Impossible;
        Offsets ends = {};
    };

    /// `stable` has the last stable offsets from before round 0. The cut holds all plain messages before `wanted`.
    TransactionCut(const Offsets& stable, const Offsets& wanted);

    /// Returns whether any partition has grown.
    bool addRound(const Offsets& highWatermarks);
    [[nodiscard]] const Offsets& highWatermarks() const { return m_highWatermarks; }
    /// Takes the batches from `stable` to highWatermarks(), those of one partition in order.
    void add(const Batch& batch);
    /// Whether a transaction has ended since the groups were read.
    [[nodiscard]] bool hasLaterMarkers() const { return m_hasLaterMarkers; }

    /// The cut holds at least the transactions that had ended when the groups were read.
    [[nodiscard]] Outcome find(const Producers& producers) const;

private:
    static constexpr int kGroupRound = 1;
    static constexpr int kOpen = std::numeric_limits<int>::max();

    /// The messages of one transaction in one partition.
    struct Part {
        qsizetype partition = 0;
        qint64 producerId = -1;
        qint64 first = 0;
        qint64 next = 0;
        int lastMessageRound = 0;
        int markerRound = kOpen;
        bool isAborted = false;
    };

    Offsets m_wanted;
    Offsets m_leastEnds;
    Offsets m_highWatermarks;
    QList<QMap<qint64, int>> m_rounds; ///< For each partition, the first round that saw each high watermark.
    int m_lastRound = -1;
    QList<Part> m_parts;
    QHash<std::pair<qsizetype, qint64>, qsizetype> m_openParts; ///< By partition and producer.
    QSet<qint64> m_endedInGroupRound;
    bool m_hasLaterMarkers = false;
};

} // namespace models::backup
