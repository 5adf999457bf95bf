#include "models/operations/backends.h"

#include "models/operations/text.h"

namespace models::operations {

void Backends::add(std::type_index type, Entry entry) {
    const std::lock_guard lock(m_mutex);
    m_entries.insert_or_assign(type, std::move(entry));
}

Result<void*> Backends::find(std::type_index type) {
    std::unique_lock lock(m_mutex);
    const auto found = m_entries.find(type);
    if (found == m_entries.end())
        return fail(ErrorCode::Unsupported, {}, Text::tr("it is not available on this connection"));
    Entry& entry = found->second;
    if (entry.instance)
        return entry.instance.get();
    lock.unlock();
    const auto made = TRY(entry.make());
    lock.lock();
    if (!entry.instance) { // Another worker may have been faster.
        entry.instance = made;
        if (m_cancelled && entry.cancel != nullptr)
            entry.cancel(made.get());
    }
    return entry.instance.get();
}

void Backends::cancel() {
    const std::lock_guard lock(m_mutex);
    m_cancelled = true;
    for (const auto& [type, entry] : m_entries)
        if (entry.instance && entry.cancel != nullptr)
            entry.cancel(entry.instance.get());
}

} // namespace models::operations
