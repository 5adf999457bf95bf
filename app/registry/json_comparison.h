#pragma once
// Decides whether one JSON Schema allows all the values that another one allows. Like Confluent's registry, it assumes
// that data has a required property if the schema gives it a default, and it compares keyword by keyword: a limit must
// have been there before. README.md lists where the verdicts differ from Confluent's.

#include "app/registry/json_parts.h"

namespace app::registry {

/// Confluent's compatibilityPolicy. Lenient assumes that data has only the properties that its schema declares.
enum class JsonPolicy { Strict, Lenient };

/// Returns why `reader` rejects data that `writer` allows, in one sentence per reason. Empty: it does not.
std::vector<std::string> compareJsonSchemas(const JsonDocuments& reader, const JsonDocuments& writer,
                                            JsonPolicy policy);

} // namespace app::registry
