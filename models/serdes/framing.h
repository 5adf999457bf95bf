#pragma once
// What serializers put before a key or a value, or into the headers, to name its schema. Facts of bytes: whether such a
// schema exists, only a registry or a file can tell.

#include "models/serdes/schema.h"

#include <array>
#include <span>

namespace models::serdes {

struct HeaderView {
    std::string_view name, value;
};

/// The key or the value of a message.
struct Part {
    std::string_view bytes;
    bool isKey = false;
    std::span<const HeaderView> headers = {};
    std::string_view key = {}; ///< of a value's message: in Kafka's internal topics it names the value's type
    bool isUnwrapped = false;  ///< The bytes come from inside a wrapping, so no program is asked about them again.

    /// The same part with the bytes that its wrapping holds.
    [[nodiscard]] Part inside(std::string_view unwrapped) const { return {unwrapped, isKey, headers, key, true}; }
};

struct SchemaId {
    enum class Kind {
        None,
        Number,   ///< of Confluent's registry and all that speak like it
        Guid,     ///< the same schema, named for all registries
        GlobalId, ///< Apicurio's
        Glue,     ///< a schema version of AWS Glue
        Azure,    ///< a schema of Event Hubs' registry
    } kind = Kind::None;
    std::int64_t number = 0;
    std::array<char, 16> guid{};
    explicit operator bool() const { return kind != Kind::None; }
    bool operator==(const SchemaId&) const = default;
    auto operator<=>(const SchemaId&) const = default;
    [[nodiscard]] QString text() const; ///< "7", "6fd8a0c2-..."
};

struct Framing {
    SchemaId id = {};
    Payload payload = {};    ///< of the same bytes
    bool inHeaders = false;  ///< proof: nobody writes such a header by chance
    bool compressed = false; ///< the payload is zlib's
};

Framing framingOf(const Part& part);
/// Whether readers need this header to find the schema of the key or the value.
inline bool namesSchema(QByteArrayView header, QByteArrayView value) {
    return header == "__key_schema_id" || header == "__value_schema_id" || header.startsWith("apicurio.") ||
           (header == "content-type" && value.startsWith("avro/binary+"));
}

/// Where JSON begins: behind a schema's number, where there is one. -1 = the first character after it is neither `{`
/// nor `[`.
inline qsizetype jsonBegin(std::string_view bytes) {
    std::size_t at = 0;
    if (bytes.size() > 5 && bytes[0] == '\0')
        at = 5;
    else if (bytes.size() > 17 && bytes[0] == '\1')
        at = 17;
    while (at < bytes.size() && (bytes[at] == ' ' || bytes[at] == '\n' || bytes[at] == '\r' || bytes[at] == '\t'))
        ++at;
    return at < bytes.size() && (bytes[at] == '{' || bytes[at] == '[') ? static_cast<qsizetype>(at) : -1;
}

} // namespace models::serdes
