#pragma once
// Edits of a schema's text that the form for a new version offers. They keep the rest of the text as it is. Pure.

#include "models/registry/schema_types.h"
#include "models/serdes/schema_tree.h"

namespace models::registry {

/// Replaces [begin, end) of a text, counted in QChars.
struct SchemaEdit {
    int begin = 0, end = 0;
    QString replacement = {};
};

/// The types that addOptionalField() takes for "AVRO", "PROTOBUF" or "JSON".
QStringList simpleTypesOf(const QString& schemaType);
/// Adds a field that messages may lack to the schema's record, object or first message. The `why` of an error is a
/// sentence.
Result<SchemaEdit> addOptionalField(const SchemaDraft& schema, const QString& name, const QString& type);
/// Lets an Avro field be null, with null as its default. Returns nothing if a reference declares the field.
std::optional<SchemaEdit> makeOptional(const QByteArray& text, const serdes::TreeField& field);

} // namespace models::registry
