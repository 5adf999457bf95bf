#pragma once
// Lets a worker wait for the answer of an object that lives on a thread with an event loop.
//
//     return callAndWait<QString>(QCoreApplication::instance(), 20s, [service](const Reply<QString>& reply) {
//         if (service)
//             service->read(reply);
//     });

#include "models/base/error.h"

#include <QCoreApplication>
#include <QSemaphore>
#include <chrono>
#include <functional>
#include <memory>

namespace models {

template <class T>
using Reply = std::function<void(const Result<T>&)>;

/// Runs `ask` on the thread of `receiver`, which must not be the calling thread. Cancelled if `ask` drops its reply
/// without calling it, and TimedOut if there is no answer in time.
template <class T>
Result<T> callAndWait(QObject* receiver, std::chrono::milliseconds timeout, std::function<void(const Reply<T>&)> ask) {
    struct State {
        QSemaphore finished;
        Result<T> answer = fail(ErrorCode::Cancelled, {}, QCoreApplication::translate("Task", "Samsa is closing"));
    };
    const auto state = std::make_shared<State>();
    // The caller continues when the reply is called, or when its last copy is destroyed.
    std::shared_ptr<State> answering(state.get(), [state](State*) { state->finished.release(); });
    Reply<T> reply = [answering =
                          std::make_shared<std::shared_ptr<State>>(std::move(answering))](const Result<T>& answer) {
        if (const auto open = std::exchange(*answering, nullptr))
            open->answer = answer;
    };
    QMetaObject::invokeMethod(
        receiver, [ask = std::move(ask), reply = std::exchange(reply, nullptr)] { ask(reply); }, Qt::QueuedConnection);
    if (!state->finished.tryAcquire(1, static_cast<int>(timeout.count())))
        return fail(ErrorCode::TimedOut, {}, QCoreApplication::translate("Task", "there was no answer in time"));
    return state->answer;
}

} // namespace models
