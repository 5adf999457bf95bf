#pragma once
// The reader of field_name.h, set to the rules of SQLite's JSON paths: a name without quotes ends only at a dot or a
// bracket, and an index may count from the end. Pure; any thread.

#include "models/serdes/field_name.h"

#include <optional>

namespace models::serdes {

/// Reads a path such as $.lines[0]."unit price", $["first name"] or $[#-1]. It refuses [*].
std::optional<std::vector<PathStep>> parseJsonPath(QStringView path);
/// Reads a field's name by the same rules, such as order:id or headers.it's.
std::optional<FieldName> parseLooseFieldName(QStringView text);

/// Whether the step's index counts back from the end, where 1 is the last element.
inline bool countsFromEnd(const PathStep& step) {
    return step.name.starts_with('-');
}

} // namespace models::serdes
