#pragma once
// How the messages of a file are to be read and encoded. Value.

#include "models/client/client_config.h"
#include "models/sending/schema_choice.h"

namespace models::formats {

using sending::SchemaChoice;

/// The topic whose schemas encode and decode the messages. Without it, decoded keys and values are not looked at.
struct ImportTarget {
    client::ClientConfig config = {};
    QString topic = {};
};

struct ImportOptions {
    QString keyField;        ///< "customer.id": a message without a key takes it from this field of its value
    bool valuesOnly = false; ///< each JSON value, row or line is a value by itself, whatever it looks like
    bool lines = false;      ///< each line is a value, and no format is detected
    /// By default, keys and values are encoded with the topic's subjects, unless the file is an export with stored
    /// bytes. This encodes such an export too, and makes a topic without a subject an error.
    bool encode = false;
    std::optional<SchemaChoice> valueSchema = {}; ///< If set, values are encoded with it.
    std::optional<SchemaChoice> keySchema = {};
    bool hasHeader = false;    ///< The file is a table with a header row, even if that row could be data.
    bool usesDecoded = false;  ///< Where an export's decoded key or value differs from its bytes, it is what gets sent.
    bool valuesAsText = false; ///< Values are not encoded, whatever the topic has.
    bool keysAsText = false;
    QString textEncoding = {}; ///< The file's encoding if it has no byte order mark. Empty means UTF-8.

    [[nodiscard]] bool asksForEncoding() const { return encode || valueSchema || keySchema; }
    bool operator==(const ImportOptions&) const = default;
};

/// The options about encoding as one word without spaces, for storage. It is empty if none is set.
QString encodingWord(const ImportOptions& options);
/// Sets those options from such a word.
void readEncodingWord(const QString& word, ImportOptions& options);

} // namespace models::formats
