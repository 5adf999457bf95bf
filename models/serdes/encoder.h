#pragma once
// Writes new keys or values from JSON, as a serializer with a schema registry does. It takes JSON as Decoder writes it,
// and for unions also as Avro's own JSON has it. Immutable; any thread.
//
//     const auto encoder = TRY(Encoder::make(schema, {.ids = {.number = 7}}));
//     std::string bytes;
//     if (const auto fault = encoder->write(value, bytes)) ...   // "total must be a number, not "x"."

#include "models/serdes/id_placement.h"
#include "models/serdes/outline.h"

namespace models::serdes {

/// The names that a registry has for one schema.
struct SchemaIds {
    std::int64_t number = 0;
    QByteArray guid = {};      ///< 16 bytes; empty if the registry has no GUIDs.
    std::int64_t globalId = 0; ///< Apicurio's.
};

struct EncoderOptions {
    SchemaIds ids = {};
    IdPlacement placement = IdPlacement::Prefix;
    QString message = {}; ///< The Protobuf message type, by its full or its short name. Empty for the first one.
    bool isKey = false;
};

class Encoder {
public:
    using Header = std::pair<QByteArray, QByteArray>;

    /// Invalid if the schema has no such message type, or if the placement needs an ID that is not given.
    static Result<std::shared_ptr<const Encoder>> make(const SchemaPointer& schema, const EncoderOptions& options);

    /// Appends the schema's ID and the value. If the value does not fit, it returns why, and `to` is of no use. If a
    /// JSON Schema could not be applied in full, `unchecked` receives a sentence that says why.
    [[nodiscard]] std::optional<ValueFault> write(const JsonValue& value, std::string& to,
                                                  QString* unchecked = nullptr) const;
    /// The same for a value that write() has accepted before. It skips the JSON Schema, which takes most of the time.
    [[nodiscard]] std::optional<ValueFault> writeAgain(const JsonValue& value, std::string& to) const;
    /// The headers that each message needs.
    [[nodiscard]] const QList<Header>& headers() const { return m_headers; }
    [[nodiscard]] const Schema& schema() const { return *m_schema; }
    [[nodiscard]] const std::shared_ptr<const Outline>& outline() const { return m_outline; }
    /// The full name of the Protobuf message type; empty for other schemas.
    [[nodiscard]] QString message() const;

private:
    Result<void> chooseMessage(const QString& name);
    void frame(const EncoderOptions& options);

    SchemaPointer m_schema;
    std::shared_ptr<const Outline> m_outline;
    int m_message = -1;
    std::string m_prefix;
    QList<Header> m_headers;
};

/// Whether a header of this name says which schema a message's key, or its value, has.
bool isSchemaHeader(QByteArrayView name, bool ofKey);

/// The message types that a Protobuf schema declares, without the entries of maps. Empty for other schemas.
QStringList messageTypesOf(const Schema& schema);

} // namespace models::serdes
