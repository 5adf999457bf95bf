#pragma once
// Inside models/serdes: writes the Protobuf values that are not messages, such as numbers, texts and enums.

#include "models/serdes/protobuf_schema.h"
#include "models/serdes/value_writer.h"

namespace models::serdes {

/// Appends the bytes after their length.
void appendSized(std::string& to, std::string_view bytes);
/// Appends the value without its tag. If it does not fit the field, it returns false and `path` has the reason.
bool writeProtobufScalar(const ProtobufTypes& types, const ProtobufField& field, const JsonValue& now, std::string& to,
                         WritePath& path);
/// What the field takes, for an error: "a 32-bit integer".
QString expectedOf(const ProtobufTypes& types, const ProtobufField& field);

} // namespace models::serdes
