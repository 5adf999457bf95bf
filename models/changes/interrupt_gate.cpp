#include "models/changes/interrupt_gate.h"

#include "models/changes/text.h"

#include <utility>

namespace models::changes {

bool InterruptGate::interrupt(std::function<void()> stop) {
    std::unique_lock lock(m_mutex);
    m_isInterrupted = true;
    if (m_isProtecting) {
        m_waitingStop = std::move(stop);
        return false;
    }
    lock.unlock();
    stop();
    return true;
}

bool InterruptGate::isInterrupted() const {
    const std::lock_guard lock(m_mutex);
    return m_isInterrupted;
}

Result<void> InterruptGate::protect(const std::function<Result<void>()>& step) {
    std::unique_lock lock(m_mutex);
    if (m_isInterrupted)
        return std::unexpected(Error{ErrorCode::Cancelled, {}, Text::tr("it was interrupted"), 0, true});
    m_isProtecting = true;
    lock.unlock();
    auto result = step();
    lock.lock();
    m_isProtecting = false;
    const auto stop = std::exchange(m_waitingStop, nullptr);
    lock.unlock();
    if (stop)
        stop();
    return result;
}

} // namespace models::changes
