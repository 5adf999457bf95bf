#include "ui/connections/pending_call.h"

#include <sys/eventfd.h>
#include <unistd.h>
#include <utility>

namespace ui::connections {

StopSignal::StopSignal()
    : m_descriptor(::eventfd(0, EFD_CLOEXEC | EFD_NONBLOCK)) {}

StopSignal::~StopSignal() {
    if (m_descriptor >= 0)
        ::close(m_descriptor);
}

void StopSignal::onStop(const std::function<void()>& stop) {
    const std::lock_guard lock(m_mutex);
    m_stop = stop;
    if (m_sent)
        stop();
}

void StopSignal::send() {
    const std::lock_guard lock(m_mutex);
    m_sent = true;
    ::eventfd_write(m_descriptor, 1);
    if (m_stop)
        m_stop();
}

void PendingCall::cancel() {
    if (const auto signal = std::exchange(m_signal, nullptr))
        signal->send();
}

} // namespace ui::connections
