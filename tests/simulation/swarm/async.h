#pragma once
// Coroutines, so that a client reads like the loop of a real one. Destroying one ends it where it waits, as a crash
// does.
//
// GCC 12 destroys braced temporaries inside a co_await expression twice. Give such arguments a name first.

#include <coroutine>
#include <exception>
#include <memory>
#include <optional>
#include <utility>

namespace tests::swarm {

/// It begins when it is awaited or started. Every coroutine returns a value; `true` stands for none.
template <class T = bool>
class [[nodiscard]] Async {
public:
    // NOLINTBEGIN(readability-identifier-naming): the language prescribes these names.
    struct promise_type {
        std::optional<T> value;
        std::coroutine_handle<> caller = std::noop_coroutine();

        struct Return : std::suspend_always {
            std::coroutine_handle<> await_suspend(std::coroutine_handle<promise_type> self) noexcept {
                return self.promise().caller;
            }
        };
        Async get_return_object() { return Async(std::coroutine_handle<promise_type>::from_promise(*this)); }
        std::suspend_always initial_suspend() { return {}; }
        Return final_suspend() noexcept { return {}; }
        void return_value(T result) { value.emplace(std::move(result)); }
        void unhandled_exception() { std::terminate(); }
    };
    [[nodiscard]] bool await_ready() const { return false; }
    std::coroutine_handle<> await_suspend(std::coroutine_handle<> caller) {
        m_handle.promise().caller = caller;
        return m_handle;
    }
    T await_resume() { return std::move(*m_handle.promise().value); }
    // NOLINTEND(readability-identifier-naming)

    Async(Async&& other) noexcept
        : m_handle(std::exchange(other.m_handle, {})) {}
    Async& operator=(Async&&) = delete;
    ~Async() {
        if (m_handle)
            m_handle.destroy();
    }

    void start() { m_handle.resume(); }
    [[nodiscard]] bool done() const { return m_handle.done(); }

private:
    explicit Async(std::coroutine_handle<promise_type> handle)
        : m_handle(handle) {}
    std::coroutine_handle<promise_type> m_handle;
};

/// A value that a callback brings. Its work is under way before anybody waits for it.
template <class T>
class Pending {
public:
    Pending() = default;
    void resolve(T value) const {
        m_state->value.emplace(std::move(value));
        if (m_state->waiter)
            m_state->waiter.resume();
    }

    // NOLINTBEGIN(readability-identifier-naming): the language prescribes these names.
    [[nodiscard]] bool await_ready() const { return m_state->value.has_value(); }
    void await_suspend(std::coroutine_handle<> waiter) const { m_state->waiter = waiter; }
    T await_resume() const { return std::move(*m_state->value); }
    // NOLINTEND(readability-identifier-naming)

private:
    struct State {
        std::optional<T> value;
        std::coroutine_handle<> waiter;
    };
    std::shared_ptr<State> m_state = std::make_shared<State>();
};

} // namespace tests::swarm
