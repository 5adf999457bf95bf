#include "models/base/future_then.h"

#include <QThread>

namespace models::task {

std::shared_ptr<GuardedContext> GuardedContext::of(QObject* context) {
    auto guarded = std::make_shared<GuardedContext>();
    guarded->m_context = context;
    const auto forget = [weak = std::weak_ptr(guarded)] {
        if (const auto self = weak.lock()) {
            const std::scoped_lock lock(self->m_mutex);
            self->m_context = nullptr;
        }
    };
    guarded->m_destruction = QObject::connect(context, &QObject::destroyed, context, forget, Qt::DirectConnection);
    return guarded;
}

GuardedContext::~GuardedContext() {
    // Another thread may be destroying the context, which QObject::disconnect() allows.
    QObject::disconnect(m_destruction);
}

void GuardedContext::call(const std::function<void()>& function) {
    std::unique_lock lock(m_mutex);
    if (m_context == nullptr)
        return;
    if (m_context->thread() != QThread::currentThread()) {
        QMetaObject::invokeMethod(m_context, function, Qt::QueuedConnection);
        return;
    }
    lock.unlock();
    function();
}

} // namespace models::task
