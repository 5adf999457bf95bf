#pragma once

#include "models/registry/add_schema.h"

namespace models::state {

/// Registers a version that depends on an earlier step of its batch, such as the previous version, a schema that it
/// refers to, or a new compatibility level. Unlike with AddSchema, the registry can judge it only when it is applied.
struct AddLaterSchema {
    registry::AddSchema schema;
    int version = 0; ///< The number that it will get, on which later references rely.
    /// It belongs to a subject that the batch creates. Such a history may be older than the subject's level, so the
    /// level is lifted while an incompatible version is registered.
    bool isHistory = false;
    SAMSA_CHANGE(AddLaterSchema);
};

} // namespace models::state
