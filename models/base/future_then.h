#pragma once
// Use task::then(future, ...) instead of future.then(...). If a continuation is attached while another thread is
// finishing the future, Qt 6.4 runs it twice, and the second run crashes. It also crashes if that thread finishes the
// future while the continuation's context is being destroyed.

#include <QFuture>
#include <QPromise>
#include <atomic>
#include <functional>
#include <memory>
#include <mutex>

namespace models::task {

/// Lets any thread hand work to an object that its own thread may be destroying.
class GuardedContext {
public:
    static std::shared_ptr<GuardedContext> of(QObject* context);
    ~GuardedContext();
    /// Runs `function` on the context's thread, and at once if that is the calling one. It is dropped with the context.
    void call(const std::function<void()>& function);

private:
    std::mutex m_mutex;
    QObject* m_context = nullptr;
    QMetaObject::Connection m_destruction;
};

#if QT_VERSION < QT_VERSION_CHECK(6, 7, 0)
namespace detail {

/// Reaches the hook that QFuture::then uses, which is protected.
struct FutureHook : QFutureInterfaceBase {
    using Callback = std::function<void(const QFutureInterfaceBase&)>;
    static void set(QFutureInterfaceBase future, Callback callback) {
        void (QFutureInterfaceBase::* const hook)(Callback) = &FutureHook::setContinuation;
        (future.*hook)(std::move(callback));
    }
};

} // namespace detail
#endif

/// Like QFuture::then. With a `context`, `function` runs on its thread, and not at all once it has been destroyed.
template <class T, class Function>
auto then(const QFuture<T>& future, QObject* context, Function&& function) {
#if QT_VERSION < QT_VERSION_CHECK(6, 7, 0)
    // Qt's continuation goes on a second future, which cannot finish before it is attached.
    struct Relay {
        QPromise<T> promise;
        std::atomic_flag used;
    };
    const auto relay = std::make_shared<Relay>();
    relay->promise.start();
    auto next = relay->promise.future().then(std::forward<Function>(function));
    const auto guarded = context != nullptr ? GuardedContext::of(context) : nullptr;
    const auto finish = [relay, guarded](const QFutureInterfaceBase& finished) {
        if (relay->used.test_and_set())
            return;
        // The promise cancels its future unless it is finished.
        const auto pass = [promise = std::make_shared<QPromise<T>>(std::move(relay->promise)),
                           source = QFutureInterface<T>(finished).future()] {
            if (!source.isCanceled() && source.resultCount() > 0) {
                promise->addResult(source.result());
                promise->finish();
            }
        };
        if (guarded)
            guarded->call(pass);
        else
            pass();
    };
    detail::FutureHook::set(QFutureInterfaceBase::get(future), finish);
    return next;
#else
    return context != nullptr ? QFuture<T>(future).then(context, std::forward<Function>(function))
                              : QFuture<T>(future).then(std::forward<Function>(function));
#endif
}

/// `function` runs on the thread that finishes the future.
template <class T, class Function>
auto then(const QFuture<T>& future, Function&& function) {
    return then(future, nullptr, std::forward<Function>(function));
}

} // namespace models::task
