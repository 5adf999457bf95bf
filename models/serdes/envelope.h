#pragma once
// What frameworks wrap around their data, in any format: Debezium's change events, CloudEvents, Spring's type headers.

#include "models/serdes/decode.h"
#include "models/serdes/framing.h"

#include <optional>

namespace models::serdes {

/// A row before and after a change. Points into the tree it was found in.
struct ChangeEvent {
    const JsonNode* before = nullptr; ///< null: the event has none
    const JsonNode* after = nullptr;
    QString title; ///< "Debezium update on shop.orders"; translated
};
std::optional<ChangeEvent> changeEventOf(const JsonNode& root);

/// The schema of a value whose content-type header says that it is a CloudEvent in Avro or Protobuf, or null.
SchemaPointer cloudEventSchemaOf(const Part& part);

/// "CloudEvent com.shop.order.placed"; translated and safe to show. Empty = none of them.
QString envelopeOf(const Part& part, const JsonNode& root);

} // namespace models::serdes
