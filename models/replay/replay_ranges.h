#pragma once
// Which offsets a replay reads. The calls block.

#include "models/client/record_reader.h"
#include "models/replay/order.h"

namespace models::wire {
class AdminClient;
}

namespace models::replay {

/// Turns a from or until that was read as an offset into a time, if it can only be one.
Result<void> recognizeTimes(Order& order, client::RecordReader& reader, const client::TopicState& topic);

/// Sets the offsets that can hold messages between from and until, or checks that the selected ones exist. A time does
/// not end a range: selectMessages narrows the ranges afterwards.
Result<void> fillRanges(Order& order, wire::AdminClient& cluster, client::RecordReader& reader,
                        const client::TopicState& topic);

/// A replay reads committed messages, which end where the first open transaction begins. Returns a sentence if that
/// cuts the requested range short, and nothing otherwise.
QString whyCutByTransaction(const Order& order, wire::AdminClient& cluster, const client::TopicState& topic);

} // namespace models::replay
