#pragma once
// How far a log is on disk. What happened to its files moves it, one method for each event, and nothing else does: so
// what is acknowledged, checkpointed or left to the journal never says more than the disk has.
//
//     checkpointable <= recoveryPoint (segments synced) <= durable (segment or journal synced)

#include "embedded-broker/base/ids.h"

#include <algorithm>
#include <array>
#include <cstdint>

namespace broker::storage {

class DiskProgress {
public:
    /// In the segment files, readable there; not necessarily synced.
    [[nodiscard]] Offset written() const { return m_written; }
    /// Acknowledged up to here.
    [[nodiscard]] Offset durable() const { return m_durable; }
    /// A start reads the segments from here on again.
    [[nodiscard]] Offset recoveryPoint() const { return m_recoveryPoint; }
    /// Recovery point whose epochs are on disk too.
    [[nodiscard]] Offset checkpointable() const { return m_checkpointable; }
    /// A cut or a gap is on its way: only a direct sync makes anything durable.
    [[nodiscard]] bool barrierNeeded() const { return m_barrierNeeded; }
    /// The log was emptied in memory, but the disk may still have its old segments, or none.
    [[nodiscard]] bool emptying() const { return m_emptying; }
    /// The directory is not synced, and no Create entry says that it exists.
    [[nodiscard]] bool createPending() const { return m_createPending; }
    /// Of a journal file: it is needed until the recovery point passes this; -1 = not.
    [[nodiscard]] Offset journaledEnd(std::size_t slot) const { return m_journaledEnd[slot]; }
    [[nodiscard]] bool journaled() const { return m_journaledEnd[0] >= 0 || m_journaledEnd[1] >= 0; }
    /// Of the journal file that got this log's entries; they can be replayed while it lasts. 0 = none did.
    [[nodiscard]] std::uint64_t journalGeneration(std::size_t slot) const { return m_journalGeneration[slot]; }

    // --- what happens to a log

    void created() { m_createPending = true; }
    /// At a start: what the segments have.
    void foundWritten(Offset end) { m_written = end; }
    /// At a start: what counts as synced of it.
    void foundSynced(Offset end) { m_durable = m_recoveryPoint = m_checkpointable = end; }
    void segmentsWritten(Offset end) {
        m_written = std::max(m_written, end);
        forgetPassed();
    }
    /// `clearsBarrier`: the cut was among what was synced. `withState`: epochs, indexes and snapshot of `end` were,
    /// too.
    void segmentsSynced(Offset end, bool clearsBarrier, bool withState) {
        m_recoveryPoint = std::max(m_recoveryPoint, end);
        m_durable = std::max(m_durable, end);
        m_createPending = false;
        m_barrierNeeded = m_barrierNeeded && !clearsBarrier;
        m_emptying = m_emptying && !clearsBarrier;
        if (withState)
            m_checkpointable = std::max(m_checkpointable, end);
        forgetPassed();
    }
    /// With everything that was written before. The journal had it already, so it was durable.
    void fileSystemSynced(Offset end) {
        m_recoveryPoint = std::max(m_recoveryPoint, end);
        forgetPassed();
    }
    void stateSynced() { m_checkpointable = m_recoveryPoint; }
    void journalSynced(std::size_t slot, std::uint64_t generation, Offset end) {
        m_journaledEnd[slot] = std::max(m_journaledEnd[slot], end);
        m_journalGeneration[slot] = generation;
        m_createPending = false;
        m_durable = std::max(m_durable, end);
    }
    /// Of a cluster that acknowledges from memory.
    void takenForDurable(Offset end) {
        m_barrierNeeded = m_emptying = false;
        m_durable = end;
    }
    /// What is at or above `offset` is gone; a barrier keeps it from coming back.
    void cut(Offset offset) {
        for (auto* end : {&m_written, &m_durable, &m_recoveryPoint, &m_checkpointable})
            *end = std::min(*end, offset);
        for (auto& end : m_journaledEnd)
            end = std::min(end, offset);
    }
    void barrier() { m_barrierNeeded = true; }
    /// Every record was removed, and the next one gets the offset `start`.
    void emptied(Offset start) {
        foundWritten(start);
        foundSynced(start);
        journalForgotten();
        m_barrierNeeded = m_emptying = true;
    }
    /// Nobody wants the log's entries any more.
    void journalForgotten() { m_journaledEnd = {-1, -1}; }
    /// Its next entries go to the journal of another log directory.
    void journalChanged() { m_journalGeneration = {0, 0}; }

private:
    void forgetPassed() {
        for (auto& end : m_journaledEnd)
            if (end >= 0 && end <= m_recoveryPoint)
                end = -1;
    }

    Offset m_written = 0;
    Offset m_durable = 0;
    Offset m_recoveryPoint = 0;
    Offset m_checkpointable = 0;
    std::array<Offset, 2> m_journaledEnd{-1, -1};
    std::array<std::uint64_t, 2> m_journalGeneration{0, 0};
    bool m_createPending = false;
    bool m_barrierNeeded = false;
    bool m_emptying = false;
};

} // namespace broker::storage
