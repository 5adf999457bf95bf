#pragma once
// One message as a line of JSON: as `samsa search` prints it, or written by hand. Pure; any thread.
//
//     {"topic":"orders","partition":0,"offset":7,"timestamp":1764165600000,"key":"o-1","headers":[{"key":"source","value":"web"}],"value":"{\"n\":1}"}
//     {"key": "o-1", "value": {"n": 1}, "headers": {"source": "web"}, "timestamp": "2026-11-26T14:00:00Z"}
//     {"key": "o-1", "value": null}
//
// "value" must be there; null is a tombstone. What is not a text is taken as it is written: {"n": 1}. "keyEncoding",
// "valueEncoding" and, in a header, "keyEncoding" and "encoding" may say "base64". "topic", "transaction",
// "decodedKey" and "decodedValue" become notes. "offset" marks an export. What `samsa trace` adds is ignored. Any other
// name is refused, because it may be misspelt.
// import_tools.h reads the JSON of other tools.

#include "models/client/kafka_types.h"
#include "models/formats/export_notes.h"

#include <expected>
#include <optional>
#include <string_view>

namespace models::formats {

struct JsonMessage {
    client::Record record; ///< partition as wished; -1 = none
    ExportNotes notes;
};

/// The error is a sentence without the number of the line: "\"valeu\" is not a field of a message."
std::expected<JsonMessage, QString> parseJsonMessage(std::string_view line, bool isKnownValid = false);

/// A member of a JSON object, or an element of an array.
struct JsonField {
    enum class Kind { Null, String, Object, Array, Scalar, Invalid }; ///< Invalid: half a surrogate pair, or 1e999
    QByteArray name;                                                  ///< empty in an array
    Kind kind = Kind::Null;
    std::optional<QByteArray> bytes; ///< as bytesOfJson() returns them
};
using JsonFields = QList<JsonField>;

/// The members or elements in their order. None if `json` is not an object or an array in UTF-8.
std::optional<JsonFields> fieldsOfJson(std::string_view json);

/// Whether an object with these members is a message in Samsa's own format.
bool hasOwnFields(const JsonFields& fields);

/// None if `text` is not strict base64.
std::optional<QByteArray> bytesOfBase64(const QByteArray& text);

inline std::string_view viewOfBytes(const QByteArray& bytes) {
    return {bytes.constData(), static_cast<std::size_t>(bytes.size())};
}

/// Whether the text is exactly one JSON value. Bytes that are not UTF-8 are tolerated inside strings.
bool isJson(std::string_view text);

/// The text without spaces, tabs and line breaks at either end.
std::string_view withoutBlanks(std::string_view text);

/// A JSON value as the bytes of a message: a text without its quotes, null as none, anything else as it is written, in
/// one line.
std::expected<std::optional<QByteArray>, QString> bytesOfJson(std::string_view json, bool isKnownValid = false);

/// The bytes of the field at "customer.id" of a JSON object; none = it is not there, or null.
std::optional<QByteArray> fieldOfJson(std::string_view json, const QString& path);

/// "2026-11-26T14:00:00Z", or a number since 1970. An error is a sentence.
std::expected<qint64, QString> timestampOf(const QString& text);

} // namespace models::formats
