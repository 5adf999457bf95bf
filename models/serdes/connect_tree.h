#pragma once
// Inside models/serdes: Connect's logical types in the trees of Avro and JSON Schema.

#include "models/serdes/connect_types.h"
#include "models/serdes/json_value.h"
#include "models/serdes/schema_tree.h"

namespace models::serdes {

/// Gives a scalar the logical type that `name` names, if it is one of Connect's. `parameters` is the value of
/// "connect.parameters". Either may be null.
inline void noteConnectType(TreeType& type, const JsonValue* name, const JsonValue* parameters) {
    const ConnectType* known = name != nullptr ? findConnectType(name->text) : nullptr;
    if (known == nullptr || type.kind != TreeType::Kind::Scalar || type.name == u"null")
        return;
    type.logicalType = QString::fromStdString(name->text);
    const JsonValue* scale = parameters != nullptr ? parameters->find("scale") : nullptr;
    if (known->shape == ConnectType::Shape::Decimal && scale != nullptr)
        type.scale = QString::fromStdString(scale->text).toInt();
}

} // namespace models::serdes
