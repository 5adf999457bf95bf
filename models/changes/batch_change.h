#pragma once
// Changes that were selected together: one plan, applied in their order.

#include "models/operations/change.h"

namespace models::changes {

/// Returns the change itself if there is only one.
operations::Change makeBatch(const QList<operations::Change>& changes);

} // namespace models::changes
