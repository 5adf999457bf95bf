#pragma once
// A schema together with the schemas that it references, ready to be shown and compared.

#include "models/registry/schema_types.h"
#include "models/serdes/schema_tree.h"

namespace models::registry {

class SubjectClient;

/// Immutable; any thread.
struct ParsedSchema {
    SchemaVersion version = {};
    QList<serdes::SchemaText> references = {};           ///< Including those of its references.
    std::shared_ptr<const serdes::SchemaTree> tree = {}; ///< Null if `problem` says why there is none.
    QString problem = {};                                ///< A clause that can follow a colon.
    QString title = {};                                  ///< Of a JSON Schema, whose types have no names.
};
using ParsedSchemaPointer = std::shared_ptr<const ParsedSchema>;

ParsedSchemaPointer parseVersion(const SchemaVersion& version, const QList<serdes::SchemaText>& references);
/// Fetches the references first. It blocks.
ParsedSchemaPointer resolveVersion(SubjectClient& client, const SchemaVersion& version);
/// Fetches the version too, even a deleted one. It blocks.
Result<ParsedSchemaPointer> fetchParsedVersion(SubjectClient& client, const QString& subject, int version);

/// The names of all fields that a schema's own text declares. It needs no references.
QStringList fieldNamesIn(const SchemaDraft& schema);
/// "Avro", "Protobuf" or "JSON Schema".
QString typeText(const QString& type);

} // namespace models::registry
