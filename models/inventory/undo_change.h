#pragma once

#include "models/operations/change.h"

namespace models::inventory {

/// Takes back a recorded change that someone else has made. Its plan is a batch of ordinary changes, and leaves out
/// whatever has been changed again. Samsa's own changes are undone through the audit log.
struct UndoChange {
    qint64 id = 0; ///< Of the record.
    SAMSA_CHANGE(UndoChange);
};

} // namespace models::inventory
