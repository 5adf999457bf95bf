#pragma once
// Messages as NDJSON: one object a line, in the order of its fields always the same. models/replay reads it again.

#include "models/client/kafka_types.h"
#include "models/serdes/decoder.h"
#include "models/serdes/json_text.h"
#include "models/wire/record_cursor.h"

#include <string>
#include <string_view>

namespace models::messages {

/// A message whose bytes belong to a batch or a record. A view without data is null. Reusing it saves allocations.
struct MessageView {
    std::string_view topic = {};
    int partition = 0;
    qint64 offset = 0, timestampMs = -1;
    std::string_view key = {}, value = {};
    std::vector<serdes::HeaderView> headers = {};
    const client::MaskNote* mask = nullptr;
    wire::TransactionState transaction = wire::TransactionState::Settled; ///< A client::Record does not know it.

    const MessageView& assign(const wire::ScanBatch& batch, const wire::RawRecord& record);
    const MessageView& assign(const client::Record& record);
    [[nodiscard]] serdes::Part part(bool ofKey) const { return {ofKey ? key : value, ofKey, headers, key}; }
    [[nodiscard]] bool isWithheld() const { return mask != nullptr && !mask->withheld.isEmpty(); }
};

/// "aborted", "open" or an empty text, as lines, files and tables have it.
const char* idOf(wire::TransactionState transaction);

/// The problem of bytes that name no schema, and look like no format.
inline constexpr QLatin1String kUnknownFormat("The format is not known");

struct Decoding {
    const serdes::Decoder* key = nullptr; ///< A null decoder leaves the bytes as they are.
    const serdes::Decoder* value = nullptr;
    bool keepsText =
        false; ///< Plain text, which includes JSON and XML, is not decoded unless a schema is named for it.
};

/// {"topic":"orders","partition":0,"offset":1,"timestamp":1764165600000,"key":"o-1","headers":[{"key":"source","value":"web"}],"value":"{..}"}
/// Null stays null. Bytes that are not UTF-8 are written as base64, and a field "keyEncoding", "valueEncoding" or, in a
/// header, "encoding" says "base64". Control characters are escaped, so that no message can talk to a terminal. A
/// masked record also gets "masked", a list of fields. A withheld one has "withheld" instead of key, headers and value.
/// A message of an aborted or open transaction has "transaction".
void appendJsonLine(std::string& to, const MessageView& message);
void appendJsonLine(std::string& to, std::string_view topic, const client::Record& record);

/// Adds to the line that was appended last: "decodedKey" and "decodedValue", as JSON whatever their format is; where
/// that cannot be, "keyProblem" or "valueProblem" says why. May wait for a schema. Returns the problem, or an empty
/// string if both were decoded.
QString appendDecoded(std::string& to, const MessageView& message, const Decoding& decoding);
QString appendDecoded(std::string& to, const client::Record& record, const serdes::Decoder& key,
                      const serdes::Decoder& value);

/// The part as text: its own bytes, or what `buffer` has received. A part that cannot be decoded sets `problem`.
/// A format that is only guessed is decoded and named if `showsGuesses`. Otherwise the part keeps its bytes.
std::string_view decodedText(const serdes::Part& part, const Decoding& decoding, std::string& buffer, QString& problem,
                             bool showsGuesses);

using serdes::appendJsonText;

} // namespace models::messages
