#include "app/common/interrupts.h"

#include "app/common/exit_code.h"
#include "embedded-broker/platform/program_end.h"
#include "embedded-broker/platform/signals.h"
#include "embedded-broker/platform/terminal.h"
#include "embedded-broker/platform/thread.h"

#include <future>
#include <mutex>

namespace app::common {
namespace {

using platform::Signal;

/// It is never destroyed, because a signal may arrive while the program exits.
struct Interrupts {
    std::mutex mutex;
    std::function<void()> stop; ///< That of an InterruptScope that waits for the first signal.
    std::shared_future<void> stopping;
    std::optional<platform::SignalWatch> watch;
};
Interrupts& interrupts = *new Interrupts;

void takeSignals() {
    const std::scoped_lock lock(interrupts.mutex);
    while (interrupts.watch && interrupts.watch->take()) {
        if (!interrupts.stop) {
            platform::restoreTerminal();
            platform::ProgramEnd::abandon(kInterrupted);
        }
        interrupts.stopping = std::async(std::launch::async, std::exchange(interrupts.stop, nullptr));
    }
}

/// It waits without the lock, so that a second signal can end the program.
void waitForStop() {
    std::unique_lock lock(interrupts.mutex);
    const auto stopping = interrupts.stopping;
    lock.unlock();
    if (stopping.valid())
        stopping.wait();
}

} // namespace

void handleInterrupts() {
    takeSignals();
    waitForStop();
}

void exitOnInterrupt() {
    std::vector watched{Signal::Interrupt, Signal::Terminate};
    if (!platform::isIgnored(Signal::HangUp))
        watched.push_back(Signal::HangUp);
    platform::startThread("signals", [arrived = interrupts.watch.emplace(watched).descriptor()] {
        while (platform::waitFor(arrived, platform::kReadable, platform::kForever))
            takeSignals();
    });
}

InterruptScope::InterruptScope(std::function<void()> stop) {
    handleInterrupts();
    const std::scoped_lock lock(interrupts.mutex);
    interrupts.stop = std::move(stop);
}

InterruptScope::~InterruptScope() {
    {
        const std::scoped_lock lock(interrupts.mutex);
        interrupts.stop = nullptr;
    }
    waitForStop();
}

} // namespace app::common
