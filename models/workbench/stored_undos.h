#pragma once
// The messages that Samsa has kept unasked, so that a deletion, a reset or a rewind can be undone.

#include "models/base/error.h"

#include <QList>
#include <functional>

namespace models::workbench {

struct StoredUndo {
    QString clusterKey;
    std::function<Result<void>()> erase; ///< It blocks.
};

/// It blocks, but asks no cluster.
QList<StoredUndo> storedUndos();

} // namespace models::workbench
