#pragma once
// Messages as NDJSON: one object a line, in the order of its fields always the same. models/replay reads it again.

#include "models/client/kafka_types.h"
#include "models/serdes/decoder.h"
#include "models/serdes/json_text.h"
#include "models/wire/record_cursor.h"

#include <string>
#include <string_view>

namespace models::messages {

/// {"topic":"orders","partition":0,"offset":1,"timestamp":1764165600000,"key":"o-1","headers":[{"key":"source","value":"web"}],"value":"{..}"}
/// Null stays null. Bytes that are not UTF-8 are written as base64, and a field "keyEncoding", "valueEncoding" or, in a header, "encoding" says "base64".
/// Control characters are escaped, so that no message can talk to a terminal.
void appendJsonLine(std::string& to, std::string_view topic, const wire::ScanBatch& batch, const wire::RawRecord& record);
/// A masked record also gets "masked", a list of fields. A withheld one has "withheld" instead of key, headers and
/// value.
void appendJsonLine(std::string& to, std::string_view topic, const client::Record& record);

/// Adds to the line that was appended last: "decodedKey" and "decodedValue", as JSON whatever their format is; where
/// that cannot be, "keyProblem" or "valueProblem" says why. May wait for a schema. Returns the problem, or an empty
/// string if both were decoded.
QString appendDecoded(std::string& to, const wire::RawRecord& record, const serdes::Decoder& key,
                      const serdes::Decoder& value);
QString appendDecoded(std::string& to, const client::Record& record, const serdes::Decoder& key,
                      const serdes::Decoder& value);

using serdes::appendJsonText;

} // namespace models::messages
