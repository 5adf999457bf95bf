#pragma once
// The white space of schemas. Registries return JSON on one line, which nobody can review. Pure; any thread.

#include "models/registry/schema_types.h"

namespace models::state {

/// Indents Avro and JSON schemas and keeps the order of their keys. The result ends with one newline.
QString readableSchema(const registry::SchemaDraft& schema);
/// The schema as clients register it: JSON without white space, and Protobuf with one final newline.
registry::SchemaDraft compactSchema(registry::SchemaDraft schema);

} // namespace models::state
