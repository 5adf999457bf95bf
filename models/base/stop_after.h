#pragma once

#include <condition_variable>
#include <functional>
#include <thread>

namespace models {

/// Calls `stop` on another thread after `delay`, unless the returned object is gone by then.
[[nodiscard]] inline std::jthread stopAfter(std::chrono::seconds delay, std::function<void()> stop) {
    return std::jthread([delay, stop = std::move(stop)](const std::stop_token& finished) {
        std::mutex mutex;
        std::unique_lock lock(mutex);
        std::condition_variable_any().wait_for(lock, finished, delay, [] { return false; });
        if (!finished.stop_requested())
            stop();
    });
}

} // namespace models
