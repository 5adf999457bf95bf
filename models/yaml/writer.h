#pragma once
// Writes readable YAML. The same tree always gives the same text. Whatever YAML 1.1 or 1.2 would take for another type
// is quoted, such as no, 012, 1e3, 12:30 and 2024-01-01. Texts with several lines become literal blocks.

#include "models/yaml/node.h"

namespace models::yaml {

/// Ends with a newline. The root's comment comes first.
QString write(const Node& document);
/// Separates the documents with "---".
QString writeAll(const QList<Node>& documents);

} // namespace models::yaml
