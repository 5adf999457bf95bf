#pragma once
// Which offsets a replay reads. The calls block.

#include "models/client/record_reader.h"
#include "models/replay/order.h"

namespace models::wire {
class AdminClient;
}

namespace models::replay {

class ReplayControl;

/// Turns a from or until that was read as an offset into a time, if it can only be one.
Result<void> recognizeTimes(Order& order, client::RecordReader& reader, const client::TopicState& topic);

/// Sets the offsets that can hold messages between from and until, or checks that the selected ones exist. A time does
/// not end a range: selectMessages narrows the ranges afterwards. It returns the offsets that are held back.
Result<QList<Range>> fillRanges(Order& order, wire::AdminClient& cluster, client::RecordReader& reader,
                                const client::TopicState& topic);

struct UnavailableOffsets {
    QList<Range> expired; ///< The source has deleted them.
    /// They lie behind the start of an open transaction, where a reader of committed messages stops.
    QList<Range> heldBack;
};
Result<UnavailableOffsets> findUnavailable(client::RecordReader& reader, const QString& topic,
                                           const QList<Range>& ranges);

/// Waits a few seconds at most for the transactions that hold these offsets back. Returns those that are still held.
Result<QList<Range>> awaitTransactions(client::RecordReader& reader, const QString& topic, QList<Range> heldBack,
                                       ReplayControl& control);
/// A transaction that held a replay back may have written more after the plan, also to other partitions. So once it
/// has ended, this extends the ranges from `decided.openEnds` to all that is committed, and clears those.
Result<void> extendPastTransactions(Order& order, client::RecordReader& reader);
/// A sentence about offsets that are held back.
QString heldBackText(const QString& topic, const QList<Range>& heldBack);
/// The refusal of a replay that chooses messages by their content. Only its offsets are stored, so it could not choose
/// among the rest later, and sends nothing.
std::unexpected<Error> cannotSelectYet(const QString& topic, const QList<Range>& heldBack);

} // namespace models::replay
