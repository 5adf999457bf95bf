#pragma once
// Compares a reading with the stored inventory, and records what has changed. Call each step inside a transaction, so
// that processes which look at the same cluster record a change once.

#include "models/inventory/change_store.h"
#include "models/inventory/inventory_store.h"
#include "models/inventory/own_changes.h"
#include "models/inventory/reading.h"

namespace models::inventory {

struct Comparison {
    InventoryStore inventory;
    ChangeStore changes;
    const Reading& reading;
    const QList<OwnChange>& own; ///< The oldest comes first.
    qint64 watchedSinceMs = 0;   ///< Since when this process has been looking without a break.
};

/// Records Samsa's own changes that the inventory does not have yet, and applies them to it.
Result<void> takeOwnChanges(Comparison& comparison);
/// The differences that record() would take for changes, or for a sign of another cluster. It changes nothing.
Result<QList<Difference>> suspectedDifferences(Comparison& comparison);
/// Makes the reading the inventory. A change is recorded only if its place is `confirmed`, and otherwise the inventory
/// keeps the old value. The reading of another cluster starts a new inventory.
Result<void> record(Comparison& comparison, const QSet<Place>& confirmed);

} // namespace models::inventory
