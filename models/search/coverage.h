#pragma once
// What a read has left out, and what its reader must know about the messages that it shows. Searches, traces and SQL
// queries fill one Coverage for each topic. Only caveatsOf() words it, and decides whether the result is complete.
// Values; any thread.

#include "models/search/expression.h"
#include "models/wire/topic_scan.h"

#include <QStringList>

namespace models::serdes {
class Unread;
}

namespace models::search {

/// A number of messages, and why they are counted.
struct Reasons {
    qint64 count = 0;
    QMap<QString, qint64> countByReason = {}; ///< It has only the first few reasons.

    static Reasons of(const serdes::Unread& unread);
    /// It keeps only the first line. The rest is what a decoder program said, which may quote a masked original.
    void add(const QString& why, qint64 messages = 1);
    void add(const Reasons& other);
};

struct Coverage {
    QString topic = {};

    // What was not read.
    QList<wire::ScanProblem> problems = {}; ///< See addProblem(). Partition -1 means the whole topic.
    qint64 moreProblems = 0;
    QSet<int> heldBack = {};  ///< The partitions that were read only up to an open transaction.
    qint64 remoteOffsets = 0; ///< They were skipped, because only remote storage has them.
    bool isLocalByChoice = false;
    /// The partitions whose oldest messages have been deleted, if the read began where they now begin. Each has the
    /// timestamp of its first message, or -1.
    QMap<int, qint64> oldestMs = {};
    bool hasTimeRange = false;

    // What was read, but not understood.
    Reasons unchecked = {}; ///< These messages may match, but could not be decoded to find out.
    Reasons undecoded = {}; ///< These are part of the result, but lack their decoded key or value.
    Reasons withheld = {};
    qint64 opaque = 0;             ///< These have no known format, but the result has all of their bytes.
    QStringList unknownTypes = {}; ///< The types in Protobuf's Any whose fields the result has only by number.
    Evaluator::SkipCounts skipped = {};

    // What the messages of the result are.
    qint64 aborted = 0, open = 0;
    bool knowsTransactions = true;
    QStringList inheritedMasks = {}; ///< The fields that were masked although the topic has no rules of its own.
    qint64 withoutKey = 0;           ///< The latest values leave these messages out.
    qint64 halfDeletedKeys = 0;      ///< They end with a tombstone, but still have a value in another partition.

    /// It keeps the first few problems, and counts the others.
    void addProblem(const wire::ScanProblem& problem);
    /// Call it with the batches of a partition in their order. Returns whether it has set a time in `oldestMs`.
    bool takeOldest(const wire::ScanBatch& batch);
    void addInheritedMasks(const QStringList& fields);
    /// Adds another read of the same topic.
    void add(const Coverage& other);
    /// Whether reading again could find more among the stored messages.
    [[nodiscard]] bool hasUnreadParts() const { return !problems.isEmpty() || !heldBack.isEmpty(); }
};

/// The texts are translated. The window removes their hints at options with withoutFlagHints().
struct Caveats {
    QStringList gaps = {};  ///< Clauses. Each of them makes the result partial.
    QStringList notes = {}; ///< Sentences.

    [[nodiscard]] bool isComplete() const { return gaps.isEmpty(); }
    /// The lines that a command prints on standard error.
    [[nodiscard]] QStringList lines() const;
};

/// `found` is the size of the result. An empty result gets more notes, which say what else could explain it.
Caveats caveatsOf(const QList<Coverage>& topics, qint64 found);

/// "partition 3 of orders could not be read (…)"
QString toText(const QString& topic, const wire::ScanProblem& problem);

} // namespace models::search
