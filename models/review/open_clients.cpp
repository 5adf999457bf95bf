#include "models/review/open_clients.h"

namespace models::review {

void OpenClients::watch(const std::shared_ptr<void>& client, std::function<void()> cancel) {
    const std::lock_guard guard(m_mutex);
    if (m_isCancelled)
        cancel();
    std::erase_if(m_entries, [](const Entry& entry) { return entry.client.expired(); });
    m_entries.push_back({client, std::move(cancel)});
}

void OpenClients::cancel() {
    const std::lock_guard guard(m_mutex);
    m_isCancelled = true;
    for (const auto& entry : m_entries)
        if (const auto alive = entry.client.lock())
            entry.cancel();
}

bool OpenClients::isCancelled() const {
    const std::lock_guard guard(m_mutex);
    return m_isCancelled;
}

} // namespace models::review
