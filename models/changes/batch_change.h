#pragma once
// Changes that were selected together: one plan, applied in their order.

#include "models/operations/change.h"

namespace models::changes {

/// Returns the change itself if there is only one.
operations::Change makeBatch(const QList<operations::Change>& changes);
/// For changes that Samsa has chosen. What they remove is a harm, because the user has not asked for it by name.
operations::Change makeHarmfulBatch(const QList<operations::Change>& changes, const operations::Harm& harm);
/// Replaces the parts of a change. It keeps the harm of makeHarmfulBatch().
operations::Change withParts(const operations::Change& change, const QList<operations::Change>& parts);
/// The changes of a batch; for any other change, that change alone.
QList<operations::Change> partsOf(const operations::Change& change);

} // namespace models::changes
