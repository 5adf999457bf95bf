#pragma once
// Avro schemas as compact JSON that needs no references, and has no documentation or default values. Pure.

#include "models/applications/field_type.h"

namespace models::applications {

/// A schema that decodes the same bytes as `schema`.
QString writerSchemaText(const serdes::AvroSchema& schema);
/// A schema that reads messages as `type`. Every field is optional, so it also reads older versions. Without
/// `withMicros`, timestamps in microseconds are plain numbers.
QString readerSchemaText(const FieldType& type, bool withMicros);

} // namespace models::applications
