#pragma once
// Where a topic's partitions ended at earlier times, by the timestamps of their messages. Kafka finds the first offset
// at or after a time, and that was the end then, unless one of the doubts in README.md applies.

#include "models/past/offset_reader.h"
#include "models/past/saved_past.h"
#include "models/series/pieces.h"
#include "models/timeline/trail.h"

#include <QMap>

namespace models::past {

struct Lookup {
    qint64 offset = 0;       ///< The first offset at or after the time, or the end if there was none.
    qint64 timestampMs = -1; ///< Of the message at that offset, or -1 for the end.
    bool operator==(const Lookup&) const = default;
};

/// What a sample showed.
struct Finding {
    bool isDue = true;      ///< The sample is needed, but could not be taken yet.
    bool hasOffset = false; ///< The offset that was asked for has a record.
    qint64 oldestMs = -1;
    qint64 disorderMs = 0; ///< How far the timestamps repeatedly go back.
    qint64 firstMs = -1;   ///< The timestamp at the offset that was asked for.
    bool operator==(const Finding&) const = default;
};

/// What Samsa saw of a partition when it described the topic earlier.
struct Look {
    qint64 timeMs = 0;
    qint64 begin = 0;
    qint64 end = 0;
    bool operator==(const Look&) const = default;
};

/// Whether messages arrived when their timestamps say. From the most to the least sure.
enum class Dating {
    Trusted,
    Unconfirmed, ///< Their timestamps were already old when a witness first knew of them.
    Contradicted,
};

/// What noteArrivals() in arrivals.h has found. It is not stored.
struct Arrivals {
    /// About the offsets [from, to).
    struct Doubt {
        qint64 from = 0;
        qint64 to = 0;
        Dating dating = Dating::Unconfirmed;
        bool operator==(const Doubt&) const = default;
    };
    timeline::Trail leastEnds = {}; ///< From the time of each point on, the end was at least its offset.
    timeline::Trail mostEnds = {};  ///< Until the time of each point, the end was at most its offset.
    QList<Doubt> doubts = {};
    bool operator==(const Arrivals&) const = default;
};

struct PartitionLog {
    QMap<qint64, Lookup> lookups = {}; ///< By time. None is kept that deleted messages may have changed.
    qint64 firstMessageMs = -1;        ///< Both are -1 if there is no message, or if that is not known.
    qint64 lastMessageMs = -1;
    qint64 datedBegin = -1; ///< The log start and the end for which those two were asked.
    qint64 datedEnd = -1;
    qint64 provisionalMs = -1;           ///< The lookup at the present, which the next one replaces.
    QMap<qint64, Finding> findings = {}; ///< By the offset that was sampled.
    /// The offsets of messages that are stamped ahead of those after them, and from when lookups that find them
    /// mislead. That time is 0 for a message that is ahead of this computer's clock. Such an entry is not stored, and
    /// each check recomputes it, because the clock may be wrong.
    QMap<qint64, qint64> misleadingFromMs = {};
    std::optional<Error> error = {}; ///< Why a lookup has failed since the last refresh.
    bool mayBeRewound = false;       ///< The next refresh checks that the lookups still hold. It is true after loading.
    QList<Look> looks = {};          ///< Oldest first.
    Arrivals arrivals = {};
    bool operator==(const PartitionLog&) const = default;
};

/// All that has been read of a topic. It stays true after retention has deleted the messages.
struct TopicLog {
    QString topic = {};
    TopicFacts facts = {};
    QList<PartitionLog> partitions = {}; ///< By number.
    std::optional<Error> error = {};     ///< Why the topic could not be described the last time.
    bool isTransactional = false;        ///< These two are what samples showed.
    bool hasGaps = false;
    std::optional<Error> sampleError = {}; ///< Why the last samples failed.
    qint64 samplesRefusedMs = std::numeric_limits<qint64>::min();
    qint64 recreatedBeforeMs = 0; ///< Until this time, the name may have belonged to an earlier topic.
    bool operator==(const TopicLog&) const = default;
};
using TopicLogs = QHash<QString, TopicLog>;

/// Describes the topics again, and forgets what no longer holds, as after one was recreated. It adds missing topics.
/// It fails only if the cluster does not answer or the reader was cancelled.
Result<void> refreshTopics(OffsetReader& reader, TopicLogs& logs, const QStringList& topics, Budget& budget);
/// Finds the ends of refreshed topics at these times, newest first, and checks them for doubts. It asks for nothing
/// that the logs have or imply. A time after `facts.readMs` stands for that time.
Result<void> lookUpEnds(OffsetReader& reader, TopicLogs& logs, const QStringList& topics, const QList<qint64>& timesMs,
                        Budget& budget);
/// The same with times of its own for each partition.
Result<void> lookUpEnds(OffsetReader& reader, TopicLogs& logs,
                        const QHash<client::TopicPartition, QList<qint64>>& timesMs, Budget& budget);
/// Adds the findings at these offsets of refreshed topics, unless the logs have them.
Result<void> sampleOffsets(OffsetReader& reader, TopicLogs& logs,
                           const QList<std::pair<client::TopicPartition, qint64>>& offsets, Budget& budget);

/// `watched` is the topic's series. If it has messages from before the topic's first one, the topic was recreated, and
/// the time before that message is not known to have been empty.
void noteEarlierTopic(TopicLog& log, const series::Pieces& watched);

/// Whether a partition's leader did not answer, so that another try may find more.
bool mayKnowMoreLater(const TopicLog& log);

/// Where the partition ended at that time, if a lookup says so or implies it.
std::optional<qint64> endAt(const TopicLog& log, int partition, qint64 timeMs);
/// All times at which the end is known, including those of the messages that lookups found. Between two points, it is
/// known only that the end lay between them.
timeline::Trail knownEnds(const TopicLog& log, int partition);

struct StepCount {
    qint64 messages = -1; ///< It is -1 if it is unknown.
    QString reason = {};  ///< Why it is not exact, as a clause that can follow "because".
    bool operator==(const StepCount&) const = default;
};
/// The messages of a partition in each step of the period.
QList<StepCount> countsIn(const TopicLog& log, int partition, const Period& period);
/// Their sums. A sum is approximate if only small partitions are unknown, but it is then never zero.
QList<StepCount> countsIn(const TopicLogs& logs, const QList<client::TopicPartition>& partitions, const Period& period);
/// A TopicLog's error as a clause that can follow "because".
QString reasonOf(const Error& error);
/// The messages written to these partitions: one piece for each step of the period that is not unknown. The topics
/// must be among the logs.
series::Reconstruction writtenIn(const TopicLogs& logs, const QList<client::TopicPartition>& partitions,
                                 const Period& period);
QList<client::TopicPartition> partitionsOf(const TopicLog& log);

/// The stored form, which history.db holds. It thins old lookups, and keeps fewer if the log is too large.
QByteArray toBytes(const TopicLog& log, qsizetype bytesMax = kStoredLogBytesMax);
/// Bytes that cannot be read give an empty log.
TopicLog topicLogFromBytes(const QByteArray& bytes);

} // namespace models::past
