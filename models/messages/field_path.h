#pragma once
// One field of a message, for a column of the list. Any thread.

#include "models/client/kafka_types.h"
#include "models/serdes/decoder.h"

namespace models::messages {

/// "key", "headers" or "value", then the names as the tree of fields shows them.
using FieldPath = QStringList;

/// "customer.name" for a field of the value; else with its part: "key.id", "headers.source".
QString fieldTitle(const FieldPath& path);

/// One line, safe to show; empty where the message has no such field. `decoder` is that of the path's part.
QString fieldText(const client::Record& record, const FieldPath& path, const serdes::Decoder& decoder, bool* pending);

/// The value's fields that are not among `columns`, on one line: "channel: web, items: 2". An array shows its length.
QString otherFieldsText(const client::Record& record, const QList<FieldPath>& columns, const serdes::Decoder& decoder,
                        bool* pending);

/// A leaf without the quotes of a string. An empty string keeps them.
QString leafText(const serdes::JsonNode& node);

/// Whether masking left out the message's key, value and headers.
inline bool isWithheld(const client::Record& record) {
    return record.mask && !record.mask->withheld.isEmpty();
}

} // namespace models::messages
