#pragma once
// The one way to run work away from the interface thread.
//
//     task::run(this, [path] { return readFile(path); }, [this](Result<QByteArray> bytes) { show(bytes); });

#include <QObject>
#include <functional>
#include <memory>
#include <optional>
#include <type_traits>

namespace models::task {

/// Where work runs.
enum class Lane {
    Pool,     ///< A shared pool for work that computes or reads files. The program waits for it when it ends.
    Ordered,  ///< One thread for work of milliseconds that waits for nothing. Results arrive in the order of the calls.
    Blocking, ///< A thread of its own for work that waits for the network. The program does not wait for it.
};

/// Runs `work`, whose result nobody needs.
void start(std::function<void()> work, Lane lane = Lane::Pool);

/// Starts a thread that ends by itself and that nobody joins. `work` must own everything that it touches.
void startThread(const char* name, std::function<void()> work);

/// Blocks until the Pool or Ordered lane has no work left. Results that it produced may still await delivery.
void waitForIdle(Lane lane);

/// The form of run() for work without a result.
void runThen(QObject* context, std::function<void()> work, std::function<void()> done, Lane lane = Lane::Pool);

/// Runs `work` and passes its result to `done` on the thread of `context`, unless `context` has been destroyed by then.
/// Call it on that thread. `work` must own everything that it touches.
template <class Work, class Done>
void run(QObject* context, Work work, Done done, Lane lane = Lane::Pool) {
    const auto result = std::make_shared<std::optional<std::invoke_result_t<Work&>>>();
    runThen(
        context, [result, work = std::move(work)]() mutable { result->emplace(work()); },
        [result, done = std::move(done)]() mutable { done(std::move(**result)); }, lane);
}

} // namespace models::task
