#pragma once

#include "models/operations/change.h"
#include "models/registry/schema_types.h"

namespace models::registry {

/// Registers a new version of a subject, if the registry finds it compatible.
struct AddSchema {
    QString subject;
    SchemaDraft schema;
    SAMSA_CHANGE(AddSchema);
};

/// Returns "PROTOBUF" or "JSON" if the text looks like such a schema, and "AVRO" otherwise.
QString guessSchemaType(const QByteArray& text);

} // namespace models::registry
