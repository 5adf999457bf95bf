#pragma once
// Bytes of keys and values as text that is safe to show: whatever a message holds, no control character, no bidirectional override and no
// line break reaches a cell. Pure functions; hostile input is expected.

#include <QByteArray>
#include <QList>
#include <QString>
#include <string_view>

namespace models::serdes {

enum class Format {
    Automatic,
    Json,
    Text,
    Hex,
    Avro,
    Protobuf,
    MessagePack,
    Cbor,
    Xml,
    Number,
    Uuid,
    Connect,    ///< JSON with its Kafka Connect schema
    Encoded,    ///< text, JSON or XML that is not UTF-8
    Internal,   ///< a record of a coordinator, of tiered storage or of MirrorMaker
    WindowKey,  ///< Kafka Streams: a key and the start of its time window
    SessionKey, ///< Kafka Streams: a key, and the end and start of its session
    Wrapped,    ///< another format inside gzip, base64 or the like
};
/// In the order in which people are asked.
inline constexpr Format kFormats[] = {Format::Automatic,   Format::Avro,      Format::Protobuf,   Format::Json,
                                      Format::MessagePack, Format::Cbor,      Format::Xml,        Format::Number,
                                      Format::Uuid,        Format::WindowKey, Format::SessionKey, Format::Text,
                                      Format::Hex};

/// It refers to the bytes, and does not copy them.
inline QByteArray asByteArray(std::string_view bytes) {
    return QByteArray::fromRawData(bytes.data(), static_cast<qsizetype>(bytes.size()));
}

/// What the bytes look like: Json when the whole is one JSON object or array, Text when it is UTF-8 without NULs, else
/// Hex. `decoder.h` knows more.
Format detect(const QByteArray& bytes);
/// Text that a person reads: UTF-8 whose control characters are the usual ones. `cut`: the last character may be
/// incomplete.
bool looksLikeText(const QByteArray& bytes, bool cut);
/// "JSON", "Avro", "text", "hex": stable, it is stored
QString formatName(Format format);

/// One line for a table cell: at most `charactersMax`, ended by an ellipsis when cut. Looks at the first bytes only.
QString preview(const QByteArray& bytes, Format format = Format::Automatic, int charactersMax = 300);

/// What a detail pane shows.
struct Decoded {
    Format format = Format::Text; ///< never Automatic
    QString text;                 ///< JSON indented by two; text with escapes; hex dump lines
    QString problem;              ///< why the wished format could not be used, in the parser's words; empty = none
    bool truncated = false;       ///< more than `bytesMax` were there
};
Decoded decode(const QByteArray& bytes, Format format = Format::Automatic, qsizetype bytesMax = 1 << 20);

/// A node of a decoded value, of JSON or any other format, with the bytes it came from: [begin, end) within the value.
struct JsonNode {
    enum class Kind { Object, Array, String, Number, Bool, Null } kind = Kind::Null;
    QString name;  ///< member name or index; safe text
    QString text;  ///< of a leaf: safe text, numbers with the very digits of the message
    qsizetype begin = 0;
    qsizetype end = 0;
    QString type = {};        ///< as a schema calls it: "long, timestamp-millis"; empty for JSON
    bool isDefault = false;   ///< the message leaves it out: this is what its schema says then
    bool isUnwrapped = false; ///< It is JSON inside a field, and has that field's range.
    QList<JsonNode> children = {};
    [[nodiscard]] bool isGroup() const { return kind == Kind::Object || kind == Kind::Array; }
    [[nodiscard]] const JsonNode* child(QStringView named) const; ///< null = none
};
/// What stands for a node in one line: a leaf's text, or "object, 3 fields".
QString shownAs(const JsonNode& node);
/// The tree of a JSON value. Fails (false) on what is not JSON, deeper than 500 levels or of more than `nodesMax`
/// nodes. `offset` is added to all ranges: where `bytes` begin within the value.
bool parseJson(const QByteArray& bytes, JsonNode* root, QString* problem = nullptr, int nodesMax = 20000,
               qsizetype offset = 0);

/// Lines "00000010  6f da ...  o.." of 16 bytes.
QString hexDump(const QByteArray& bytes, qsizetype bytesMax = 1 << 16);
/// Control, format and bidi characters, lone surrogates and bad UTF-8 as visible escapes: "\n" -> "\\n" (or kept, for a pane), U+202E -> "\\u{202E}".
QString safeText(const QString& text, bool keepLineBreaks = false);
QString safeText(const QByteArray& utf8, bool keepLineBreaks = false);

} // namespace models::serdes
