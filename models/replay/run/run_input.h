#pragma once
// The reading side of a run: it opens the source, keeps it at the cursor, and deals with offsets that have expired or
// that an open transaction holds back. The calls block.

#include "models/replay/facts.h"
#include "models/replay/letters/letter_source.h"
#include "models/replay/replay_control.h"
#include "models/replay/run/range_cursor.h"

namespace models::replay {

class RunInput {
public:
    /// It updates what `prepared` says about held-back and expired offsets.
    RunInput(Prepared& prepared, ReplayStore& store, ReplayControl& control);

    /// Opens or replaces the source. Reading ahead pays only for many messages. With `gate`, the batches
    /// that pass it may come whole until the next restart().
    Result<void> open(bool readsAhead, std::shared_ptr<const sending::BatchGate> gate);
    /// Starts each partition at its first message that is left.
    Result<void> restart();
    /// Reads the batch that the next poll() returns. Another thread may call it while the target is being opened.
    void readFirstBatch();
    /// Returns nothing if offsets have expired. The cursor has then moved past them, and restart() is due.
    Result<std::optional<Source::Batch>> poll(int recordsMax, std::chrono::milliseconds timeout);
    /// Call it after waiting for something else, so that this time does not count as silence of the source.
    void resetTimeout() { m_lastRead = Clock::now(); }
    /// Waits a few seconds for open transactions. Returns whether they have released offsets; open() is then due.
    Result<bool> awaitHeldBack();
    /// If the transactions that held the replay back have ended, it stores ranges that reach their ends. Returns
    /// whether it has; open() is then due.
    Result<bool> extendIfReleased();

    [[nodiscard]] RangeCursor& cursor() { return m_cursor; }
    [[nodiscard]] RunLetters& letters() { return m_letters; }
    [[nodiscard]] const Source& source() const { return *m_source; }

private:
    using Clock = std::chrono::steady_clock;
    Result<std::unique_ptr<Source>> openSource(bool readsAhead, std::shared_ptr<const sending::BatchGate> gate);
    Result<bool> passExpired();
    Result<void> checkErrors(const Source::Batch& batch);

    Prepared& m_prepared;
    Order& m_order;
    ReplayStore& m_store;
    ReplayControl& m_control;
    RangeCursor m_cursor;
    RunLetters m_letters;
    std::shared_ptr<Source> m_source;
    std::optional<Result<Source::Batch>> m_firstBatch;
    std::optional<Error> m_lastError;
    Clock::time_point m_lastRead;
};

} // namespace models::replay
