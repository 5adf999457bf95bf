#pragma once

#include "models/operations/change.h"
#include "models/registry/schema_types.h"

namespace models::registry {

/// A new version of a subject, where the registry finds it compatible.
struct AddSchema {
    QString subject;
    SchemaDraft schema;
    SAMSA_CHANGE(AddSchema);
};

} // namespace models::registry
