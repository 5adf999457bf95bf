#pragma once
// Writes the condition that finds other messages like a given one. Each result was checked against that message, so a
// search with it never wrongly finds nothing. It may wait for a schema, so it runs on a worker.

#include "models/messages/record_cells.h"
#include "models/serdes/field_name.h"

namespace models::search {

/// `value.customer.id == "C-7"`; an element of an array becomes [*]. It is empty if the value cannot be written as a
/// condition, for example because it is binary or too long.
QString conditionForField(const client::Record& record, const messages::ExportedTopic& topic,
                          const messages::FieldPath& path);

/// `key == "A-1"` for text, and `keyHex == "0000000107"` for everything else. It is empty without a key.
QString conditionForKey(const client::Record& record, const messages::ExportedTopic& topic);

using serdes::memberStep;

} // namespace models::search
