#pragma once
// A Protobuf Any may hold a type that the schema lacks. Its fields then have only numbers, and the span with which the
// Any is opened names that type.

#include "models/serdes/value_sink.h"

namespace models::serdes {

inline constexpr std::string_view kUnknownAnyPrefix = "Any of the unknown type ";

/// "shop.Login", or nothing if the span is not that of such an Any.
inline std::string_view unknownTypeIn(const ValueSpan& spot) {
    return spot.type.starts_with(kUnknownAnyPrefix) ? spot.type.substr(kUnknownAnyPrefix.size()) : std::string_view();
}

} // namespace models::serdes
