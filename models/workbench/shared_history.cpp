#include "models/workbench/shared_history.h"

#include "models/series/history.h"

#include <mutex>

namespace models::workbench {

Result<std::shared_ptr<series::History>> sharedHistory(const QString& path) {
    static std::mutex mutex;
    static std::weak_ptr<series::History> opened;
    const std::lock_guard lock(mutex);
    auto history = opened.lock();
    if (history == nullptr || history->database()->path() != path)
        opened = history = TRY(series::History::open(path));
    return history;
}

} // namespace models::workbench
