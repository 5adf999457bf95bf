// How much of the logs' tails stays in memory.
#include "embedded-broker/platform/heap.h"
#include "embedded-broker/storage/flusher.h"

#include <algorithm>

namespace broker::storage {

void Flusher::trimHot(LogCore& log) {
    log.trimHot();
    if (!log.warm && !log.hot.empty() &&
        log.hot.front().next <= std::min(log.progress.written(), log.progress.durable())) {
        log.warm = true;
        m_warm.push_back(log.weak_from_this());
    }
}

std::uint64_t Flusher::tooMuchWaiting() const {
    const auto allowed = m_context->hotBytesAllMax + m_writingBack;
    return m_context->hotBytesAll - std::min(m_context->hotBytesAll, allowed);
}

void Flusher::dropWritten(std::uint64_t bytes) {
    while (!m_warm.empty() && m_context->hotBytesAll > bytes) {
        const auto log = m_warm.front().lock();
        m_warm.pop_front();
        if (!log)
            continue;
        log->warm = false;
        log->trimHotTo(0);
    }
}

void Flusher::makeRoom() {
    dropWritten(m_context->hotBytesAllMax);
    if (!m_deferred.empty() && tooMuchWaiting() > 0)
        armWriteBack(m_scheduler.now());
}

void Flusher::watchLoad() {
    const std::uint64_t much = m_context->hotBytesAllMax / 4;
    if (m_loadTimer != 0 || m_draining || m_context->hotBytesAll <= much)
        return;
    m_loadTimer = m_scheduler.after(seconds(1), [this, much, before = m_context->appendedBytes] {
        m_loadTimer = 0;
        if (m_context->appendedBytes - before < much / 16 && !m_warm.empty()) {
            const platform::MemoryRelease release;
            dropWritten(0);
            platform::MemoryRelease::trim();
        }
        watchLoad();
    });
}

} // namespace broker::storage
