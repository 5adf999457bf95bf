#pragma once
// Inside models/compose: what a field probably holds, judging by its type and its name.

#include "models/serdes/outline.h"

namespace models::compose {

struct FieldName {
    std::string name = {};  ///< Elements have the name of their list.
    std::string owner = {}; ///< The label of its record.
    bool isTop = false;     ///< Its record is the whole message.
    auto operator<=>(const FieldName&) const = default;
};

/// Whether it identifies the message: "id", or "orderId" in an Order.
bool isOwnId(const FieldName& field);
/// The name of the field that is best used as the key of such values; empty if there is none.
std::string keyFieldOf(const serdes::Outline& outline);
/// Returns a text with placeholders, such as "C-{{sequence 1001}}", for a type that holds no other values.
std::string guessPlaceholders(const FieldName& field, const serdes::OutlineType& type);
/// The symbols without those such as STATUS_UNSPECIFIED, unless there are no others.
std::vector<serdes::JsonValue> likelySymbols(const serdes::OutlineType& type);

} // namespace models::compose
