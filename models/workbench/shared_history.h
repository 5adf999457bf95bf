#pragma once
// Opens history.db once for all who use it in this process.

#include "models/base/error.h"
#include "models/store/state_paths.h"

#include <memory>

namespace models::series {
class History;
}

namespace models::workbench {

/// It blocks while the file is checked, and closes it when the last user lets go. Any thread.
Result<std::shared_ptr<series::History>> sharedHistory(const QString& path = store::historyPath());

} // namespace models::workbench
