#pragma once
// Reads one YAML document with yaml-cpp. Aliases and merge keys ("<<") are expanded.

#include "models/base/error.h"
#include "models/yaml/node.h"

namespace models::yaml {

/// Invalid, with a reason that starts with the line, for a syntax error, a duplicate key, a second document, nesting
/// that is too deep, and aliases that expand to far more than the text. An empty text gives a null node.
Result<Node> read(const QString& text);

/// "line 3: REASON", translated.
QString atLine(int line, const QString& reason);

} // namespace models::yaml
