#pragma once
// Inside models/formats: messages in the JSON of other Kafka tools. Pure; any thread.
//
// | tool | value | tombstone | headers | bytes that are not UTF-8 |
// |---|---|---|---|---|
// | kcat -J | "payload" | null | names and values in turn, or name: [values] | written as they are |
// | Redpanda Console | "value": {"payload"} | "isPayloadNull" | [{key, value: {"payload"}}] | base64 in "rawPayload" |
// | kafka-ui | "Value", "content" | null or missing | name: value | lost |
// | AKHQ | "value" | null or missing | [{key, value}] or name: value | lost |
// | rpk | "value" | missing | [{key, value}] | lost |
// | kaf | "payload" | "" | [{Key, Value}] in base64, or [{key, value}] | lost |
// | kafkactl | "Value" | null | name: value | lost |

#include "models/formats/import_format.h"

namespace models::formats {

/// `json` must be valid. An object with a partition, an offset and a key or value counts as a message even if it has
/// unknown fields, which parseToolMessage() then reports.
JsonShape shapeOf(std::string_view json);

/// Translated where it is not a name.
QString toolName(JsonShape shape);

/// The reason to refuse an object that holds a list of exported messages, as a web API returns it. Empty otherwise.
QString whyWrappedExport(std::string_view json);

/// Fails where the tool has lost the original bytes: it decoded them with a schema, truncated them or replaced them.
std::expected<client::Record, QString> parseToolMessage(std::string_view json, JsonShape shape, QStringList& caveats);

/// Headers as a JSON object or array, in any of the forms above.
std::expected<QList<client::Header>, QString> parseToolHeaders(std::string_view json, JsonShape shape);

/// Fails if the key, the value or a header contains U+FFFD, which tools write in place of bytes that are not text.
std::expected<void, QString> checkNothingReplaced(const client::Record& record);

} // namespace models::formats
