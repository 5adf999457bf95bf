#pragma once
// What SIGINT, SIGTERM and SIGHUP do to a command that blocks. A program with an event loop uses QuitSignals instead.

#include <functional>

namespace app::common {

/// From now on, these signals end the program at once with kInterrupted. SIGHUP stays ignored under nohup.
void exitOnInterrupt();

/// Another thread handles them, which takes a moment. Call this at the end of input, which Ctrl+C may have cut short.
/// If a signal has arrived, it returns only after the `stop` of the InterruptScope has run.
void handleInterrupts();

/// While this object exists, the first signal calls `stop` on another thread, and only the second ends the program.
/// There is at most one at a time, after exitOnInterrupt().
class InterruptScope {
public:
    explicit InterruptScope(std::function<void()> stop);
    /// Waits for `stop` if that is running.
    ~InterruptScope();
    InterruptScope(const InterruptScope&) = delete;
    InterruptScope& operator=(const InterruptScope&) = delete;
};

} // namespace app::common
