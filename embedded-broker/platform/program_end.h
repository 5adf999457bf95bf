#pragma once
// Ends a program whose threads may still run. A return from main() would destroy the static objects that they use.

#include <cstdio>
#include <cstdlib>
#include <functional>
#include <mutex>
#include <utility>
#include <vector>

namespace platform {

class ProgramEnd {
public:
    /// `work` runs once, in exit() below or when main() returns. Any thread may call this.
    static void add(std::function<void()> work) {
        const std::lock_guard lock(state().mutex);
        if (state().work.empty())
            std::atexit(runAll);
        state().work.push_back(std::move(work));
    }

    /// Runs what was added and flushes the standard streams, but destroys nothing.
    [[noreturn]] static void exit(int code) {
        runAll();
        std::fflush(nullptr);
        std::_Exit(code);
    }

private:
    struct State {
        std::mutex mutex;
        std::vector<std::function<void()>> work;
    };
    static State& state() {
        static auto* shared = new State;
        return *shared;
    }
    static void runAll() {
        std::unique_lock lock(state().mutex);
        const auto all = std::exchange(state().work, {});
        lock.unlock();
        for (const auto& work : all)
            work();
    }
};

} // namespace platform
