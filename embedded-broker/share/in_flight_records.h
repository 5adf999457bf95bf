#pragma once
// The state of every record that a share partition has in flight, as runs of offsets that are alike. Memory follows the
// number of runs, so a compacted batch that spans a billion offsets costs no more than any other.

#include "embedded-broker/base/ids.h"
#include "embedded-broker/base/time.h"

#include <map>

namespace broker::share {

/// The numbers are Kafka's, and are stored.
enum class RecordState : std::int8_t { Available = 0, Acquired = 1, Acknowledged = 2, Archiving = 3, Archived = 4 };

[[nodiscard]] constexpr bool isDeliveryComplete(RecordState state) {
    return state == RecordState::Acknowledged || state == RecordState::Archived;
}

struct InFlightRun {
    Offset last = 0;
    /// The offsets that were first acquired together. They are also delivered again together.
    Offset batchFirst = 0;
    Offset batchLast = 0;
    RecordState state = RecordState::Available;
    std::int16_t deliveryCount = 0;
    /// The state is not committed yet. Nothing may use or change it, and a failed write makes it Acquired again.
    bool writing = false;
    std::string member = {}; ///< who acquired it last
    Instant lockEnds = {};

    [[nodiscard]] bool isAvailable() const { return state == RecordState::Available && !writing; }
};

/// Offsets at or after the start that are in no run have never been delivered.
class InFlightRecords {
public:
    using Runs = std::map<Offset, InFlightRun>; ///< by first offset
    using Entry = Runs::value_type;
    struct Range {
        Runs::iterator from;
        Runs::iterator to;
        [[nodiscard]] Runs::iterator begin() const { return from; }
        [[nodiscard]] Runs::iterator end() const { return to; }
    };

    explicit InFlightRecords(Offset start)
        : m_start(start) {}

    [[nodiscard]] Offset start() const { return m_start; }
    /// The offset after the last run.
    [[nodiscard]] Offset end() const { return m_runs.empty() ? m_start : m_runs.rbegin()->second.last + 1; }
    /// How many offsets of the runs need no further delivery.
    [[nodiscard]] std::int64_t completeCount() const { return m_complete; }
    [[nodiscard]] const Runs& runs() const { return m_runs; }
    [[nodiscard]] Range all() { return {m_runs.begin(), m_runs.end()}; }

    /// The runs that touch the offsets from `first` to `last`. They may reach beyond them.
    [[nodiscard]] Range touching(Offset first, Offset last);
    /// The same, after splitting the runs that reach beyond.
    [[nodiscard]] Range exactly(Offset first, Offset last);
    /// The lowest offset that is available or has never been delivered.
    [[nodiscard]] Offset firstAcquirable();

    /// The offsets must be in no run yet.
    void add(Offset first, InFlightRun run);
    void change(Entry& entry, RecordState state, bool writing = false);
    /// Moves the start past the records whose completion is committed.
    void advance();
    /// Moves the start to `offset` and forgets what lies before it.
    void dropBefore(Offset offset);

private:
    void splitAt(Offset offset);

    Runs m_runs;
    Offset m_start = 0;
    Offset m_searchFrom = 0; ///< nothing before it can be acquired
    std::int64_t m_complete = 0;
};

} // namespace broker::share
