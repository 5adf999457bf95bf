#pragma once
// Guards a callback that is handed to something which lives longer than its owner, such as a service of the window.

#include <QPointer>
#include <utility>

namespace models {

/// The result calls `callback` unless `owner` has been destroyed. Call it on the owner's thread.
template <class Callback>
auto whileAlive(const QObject* owner, Callback callback) {
    return [alive = QPointer(owner), callback = std::move(callback)](const auto&... arguments) {
        if (alive)
            callback(arguments...);
    };
}

} // namespace models
