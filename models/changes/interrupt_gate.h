#pragma once
// A back end that holds an interruption back while a change has altered something that it must put back, as a purge
// does with the settings of a compacted topic. The front end that can be interrupted provides it. Thread-safe.

#include "models/base/error.h"

#include <functional>
#include <mutex>

namespace models::changes {

class InterruptGate {
public:
    /// Calls `stop` and returns true. While a step is protected, it returns false, and that step's end calls `stop`.
    bool interrupt(std::function<void()> stop);
    [[nodiscard]] bool isInterrupted() const;
    /// Runs the step to its end. After an interruption, it starts no step and returns Cancelled.
    Result<void> protect(const std::function<Result<void>()>& step);

private:
    mutable std::mutex m_mutex; ///< Guards the members below.
    bool m_isInterrupted = false;
    bool m_isProtecting = false;
    std::function<void()> m_waitingStop;
};

} // namespace models::changes
