#pragma once
// Turns a replay's time range, filter and limit into the offsets of exactly the messages that they select.
//
// The result is stored like any other selection. Continuing a replay, its progress and the warning about duplicates
// therefore deal with offsets only.

#include "models/base/time_range.h"
#include "models/client/kafka_types.h"
#include "models/replay/order.h"

#include <functional>

namespace models::replay {

class ReplayControl;

/// The bounds of an order that are times.
TimeRange timeRangeOf(const Order& order);
/// Whether the messages must be read to know which of them the order wants.
bool selectsByContent(const Order& order);

struct MessageSelection {
    QList<Range> ranges;   ///< sorted and disjoint
    qint64 messages = 0;   ///< The number of selected messages.
    qint64 duplicates = 0; ///< The number of messages that were left out as such.
    qint64 undecoded = 0;  ///< The number of messages that the filter could not decode.
    qint64 offsetsRead = 0;
    bool complete = true; ///< False if `offsetsMax` ended the search before the ranges or the limit did.
    qint64 oldestMs = -1; ///< of the selected messages; -1 if none has a timestamp
    qint64 newestMs = -1;
    QStringList warnings; ///< Sentences about messages that the filter could not read.
};

/// Gives `take` the committed messages of `order.ranges`, and some around them, until it returns false. It blocks, and
/// fails if `control` is stopped or a message cannot be read. `progressText` gets the count so far and the total.
/// `scans` is for TopicSource.
Result<void> readRanges(const Order& order, ReplayControl& control, const QString& progressText, bool scans,
                        const std::function<Result<bool>(const client::Record&)>& take);

/// Reads `order.ranges` and keeps the messages that the order wants. It blocks, reports progress to `control`, and
/// fails if that is stopped or a message cannot be read. With `offsetsMax`, it reads about that many offsets, from the
/// start of each partition.
Result<MessageSelection> selectMessages(const Order& order, ReplayControl& control, qint64 offsetsMax = 0);

} // namespace models::replay
