#pragma once
// Inside models/masking: the field of a rule, taken apart.

#include "models/base/error.h"

#include <string>
#include <vector>

namespace models::masking {

struct PathStep {
    std::string name = {}; ///< A member's name or an element's index, in UTF-8.
    bool any = false;      ///< [*]
    [[nodiscard]] bool isIndex() const {
        return !name.empty() && name.find_first_not_of("0123456789") == std::string::npos;
    }
};

struct RulePath {
    enum class Part { Key, Value, Headers } part = Part::Value;
    std::vector<PathStep> steps = {};
};

Result<RulePath> parsePath(const QString& field);
/// The one spelling under which a path is stored.
QString toText(const RulePath& path);

} // namespace models::masking
