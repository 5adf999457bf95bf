#pragma once
// Runs work of which only the newest result matters. Use it on the interface thread.

#include "models/base/task.h"

#include <atomic>
#include <functional>
#include <memory>

namespace ui::messages {

/// Runs `work` on a worker and `done` here, unless something newer was begun meanwhile. Small values are done at once:
/// nobody sees a flicker.
class Latest {
public:
    static constexpr qsizetype kAtOnceMax = 32 << 10; ///< bytes
    template <class T>
    void run(QObject* context, qsizetype bytes, std::function<T()> work, std::function<void(T)> done);
    void drop() { ++*m_number; }

private:
    std::shared_ptr<std::atomic<quint64>> m_number = std::make_shared<std::atomic<quint64>>(0);
};

template <class T>
void Latest::run(QObject* context, qsizetype bytes, std::function<T()> work, std::function<void(T)> done) {
    const quint64 number = ++*m_number;
    if (bytes <= kAtOnceMax) {
        done(work());
        return;
    }
    models::task::run(
        context,
        [number, newest = m_number, work = std::move(work)] {
            return number == *newest ? std::optional<T>(work()) : std::nullopt;
        },
        [number, newest = m_number, done = std::move(done)](std::optional<T> made) {
            if (made && number == *newest)
                done(std::move(*made));
        });
}

/// Shares a value that takes long to destroy, such as a tree of many fields. Its destructor runs on a worker.
template <class T>
std::shared_ptr<const T> destroyOnWorker(T value) {
    return {new T(std::move(value)), [](const T* made) { models::task::start([made] { delete made; }); }};
}

} // namespace ui::messages
