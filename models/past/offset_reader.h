#pragma once
// The questions about a topic's past that Kafka answers. The calls block, and add what they cost to the budget. Tests
// answer them from a model.

#include "models/base/error.h"
#include "models/client/client_config.h"
#include "models/client/kafka_types.h"
#include "models/past/period.h"

#include <QHash>
#include <memory>
#include <optional>

namespace models::past {

struct PartitionFacts {
    qint64 begin = -1;
    qint64 end = -1;
    qint64 localBegin = -1;          ///< Earlier offsets are only in tiered storage. It is -1 without one.
    qint64 localFromMs = -1;         ///< The timestamp at `localBegin`, where that lies after `begin`.
    std::optional<Error> error = {}; ///< Why the partition cannot be read now.
    bool operator==(const PartitionFacts&) const = default;
};

struct TopicFacts {
    QString id = {};                       ///< It may be empty.
    qint64 readMs = 0;                     ///< When the offsets were true.
    QList<PartitionFacts> partitions = {}; ///< By number.
    std::optional<bool> isCompacted = {};  ///< It is empty if the login may not read the settings.
    bool hasAppendTimes = false;           ///< The broker sets the timestamps.
    qint64 retentionMs = 0;                ///< It is -1 for ever, and 0 if it is not known.
    bool operator==(const TopicFacts&) const = default;
};

/// A batch or a few, from the offset that was asked for, with transaction markers. It is empty if they were too large.
struct Sample {
    client::TopicPartition partition = {};
    QList<std::pair<qint64, qint64>> timestamps = {}; ///< Offsets and their timestamps, in order.
    bool isTransactional = false;
    std::optional<Error> error = {};
};

/// The error of whatever a reader leaves unanswered because the budget has run out.
Error budgetError();

class OffsetReader {
public:
    static std::shared_ptr<OffsetReader> open(const client::ClientConfig& config);
    virtual ~OffsetReader() = default;

    /// The cluster's ID, which is empty if it has none.
    virtual Result<QString> clusterId(Budget& budget) = 0;
    /// Each topic answers for itself. One that does not exist fails with NotFound.
    virtual Result<QHash<QString, Result<TopicFacts>>> describe(const QStringList& topics, Budget& budget) = 0;
    /// The first offset at or after each time, or -1. A partition may be named many times, and its earlier
    /// queries are the first to be paid for. The results are in the order of the queries.
    virtual Result<QList<client::OffsetResult>> lookUp(const QList<client::OffsetQuery>& queries, Budget& budget) = 0;
    /// The same rules hold for samples.
    virtual Result<QList<Sample>> sample(const QList<std::pair<client::TopicPartition, qint64>>& offsets,
                                         Budget& budget) = 0;
    /// Ends what waits now, and lets every later call fail. Any thread.
    virtual void cancel() = 0;
};

} // namespace models::past
