#pragma once
// How many bytes of a portion a run sends before it waits for the target. Under a quota or on a slow link, the producer
// queues far more than can arrive before a transaction times out. The window doubles while the target is quick, so a
// fast run waits four times in all, and a small one never. It does no I/O.

#include "models/replay/replay_store.h"

#include <algorithm>
#include <chrono>

namespace models::replay {

class SendWindow {
public:
    [[nodiscard]] bool isFull(qint64 portionBytes) const { return m_bytes < kChunkBytes && portionBytes >= m_bytes; }

    /// The run has waited so long until all of the portion had arrived. Returns whether that was slow.
    bool noteAcknowledged(qint64 portionBytes, std::chrono::steady_clock::duration waited) {
        const bool isSlow = waited > kSlowWait;
        if (isSlow)
            m_bytes = std::max<qint64>(kBytesMin, portionBytes * kWantedWait.count() / (waited / kMillisecond));
        else
            m_bytes = std::max(m_bytes, 2 * portionBytes);
        return isSlow;
    }

    void noteFailure() { m_bytes = kBytesMin; }

private:
    static constexpr std::chrono::milliseconds kMillisecond{1}, kSlowWait{2'000}, kWantedWait{3'000};
    static constexpr qint64 kBytesMin = 32 << 10;
    qint64 m_bytes = 1 << 20;
};

} // namespace models::replay
