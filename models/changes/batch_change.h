#pragma once
// Changes that were selected together: one plan, applied in their order.

#include "models/operations/change.h"

namespace models::changes {

/// Returns the change itself if there is only one.
operations::Change makeBatch(const QList<operations::Change>& changes);
/// The changes of a batch; for any other change, that change alone.
QList<operations::Change> partsOf(const operations::Change& change);

} // namespace models::changes
