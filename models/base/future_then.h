#pragma once
// Use task::then(future, ...) instead of future.then(...). If a continuation is attached while another thread is
// finishing the future, Qt 6.4 runs it twice, and the second run crashes.

#include <QFuture>
#include <QPromise>
#include <atomic>
#include <memory>

namespace models::task {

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

/// Takes the arguments of QFuture::then, and returns the same.
template <class T, class... Arguments>
auto then(const QFuture<T>& future, Arguments&&... arguments) {
#if QT_VERSION < QT_VERSION_CHECK(6, 7, 0)
    // Qt's continuation goes on a second future, which cannot finish before it is attached.
    struct Relay {
        QPromise<T> promise;
        std::atomic_flag used;
    };
    const auto relay = std::make_shared<Relay>();
    relay->promise.start();
    auto next = relay->promise.future().then(std::forward<Arguments>(arguments)...);
    detail::FutureHook::set(QFutureInterfaceBase::get(future), [relay](const QFutureInterfaceBase& finished) {
        if (relay->used.test_and_set())
            return;
        QPromise<T> promise = std::move(relay->promise); // It cancels its future unless it is finished.
        if (const auto source = QFutureInterface<T>(finished).future();
            !source.isCanceled() && source.resultCount() > 0) {
            promise.addResult(source.result());
            promise.finish();
        }
    });
    return next;
#else
    return QFuture<T>(future).then(std::forward<Arguments>(arguments)...);
#endif
}

} // namespace models::task
