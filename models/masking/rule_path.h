#pragma once
// Inside models/masking: the field of a rule, taken apart. A rule is wider than a condition, because its digits name
// both an element and a member. So a step counts by its `name`, unless it is [*].

#include "models/serdes/field_name.h"

namespace models::masking {

using serdes::FieldName;
using serdes::PathStep;

inline bool isAny(const PathStep& step) {
    return step.kind == PathStep::Kind::Any;
}
inline bool isIndex(const PathStep& step) {
    return !step.name.empty() && step.name.find_first_not_of("0123456789") == std::string::npos;
}

} // namespace models::masking
