#include "app/common/interrupts.h"

#include "app/common/exit_code.h"

#include <atomic>
#include <cerrno>
#include <csignal>
#include <semaphore.h>
#include <termios.h>
#include <unistd.h>

namespace app::common {
namespace {

/// What the signal handler shares with the program. It uses only calls that are safe in a handler.
struct InterruptState {
    std::atomic<bool> isCaught{false}; ///< An InterruptScope is waiting for the first signal.
    std::atomic<bool> hasArrived{false};
    sem_t wakeUp{};
    std::atomic<int> terminal{-1};
    termios terminalSettings{};
};
InterruptState interruptState;

void onInterrupt(int) {
    if (interruptState.isCaught.exchange(false)) {
        const int error = errno;
        interruptState.hasArrived = true;
        ::sem_post(&interruptState.wakeUp);
        errno = error;
        return;
    }
    if (const int terminal = interruptState.terminal; terminal >= 0) {
        ::tcsetattr(terminal, TCSAFLUSH, &interruptState.terminalSettings);
        [[maybe_unused]] const auto written = ::write(terminal, "\n", 1);
    }
    ::_exit(kInterrupted);
}

} // namespace

void exitOnInterrupt() {
    ::sem_init(&interruptState.wakeUp, 0, 0);
    struct sigaction action{};
    action.sa_handler = onInterrupt;
    action.sa_flags = SA_RESTART;
    ::sigaction(SIGINT, &action, nullptr);
    ::sigaction(SIGTERM, &action, nullptr);
    struct sigaction hangUp{};
    if (::sigaction(SIGHUP, nullptr, &hangUp) == 0 && hangUp.sa_handler != SIG_IGN)
        ::sigaction(SIGHUP, &action, nullptr);
}

void restoreOnInterrupt(int terminal, const termios* settings) {
    interruptState.terminal = -1;
    if (settings == nullptr)
        return;
    interruptState.terminalSettings = *settings;
    interruptState.terminal = terminal;
}

InterruptScope::InterruptScope(std::function<void()> stop) {
    interruptState.hasArrived = false;
    interruptState.isCaught = true;
    m_waiter = std::thread([stop = std::move(stop)] {
        while (::sem_wait(&interruptState.wakeUp) != 0 && errno == EINTR) {
        }
        if (interruptState.hasArrived)
            stop();
    });
}

InterruptScope::~InterruptScope() {
    // Whoever clears the flag wakes the thread, so it is woken exactly once.
    if (interruptState.isCaught.exchange(false))
        ::sem_post(&interruptState.wakeUp);
    m_waiter.join();
}

} // namespace app::common
