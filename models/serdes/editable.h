#pragma once
// A key or a value that is changed in its decoded form and written as it was: with the same schema, behind the same
// framing. What does not change keeps its very bytes.
//
//     const auto was = Editable::open(*decoder, part, SchemaSource::Wait::Yes);
//     JsonValue now = was.value();
//     now.find("amount")->text = "12.5";
//     const auto bytes = was.write(now);   // or a sentence: "amount must be a number, not "x"."

#include "models/serdes/decoder.h"
#include "models/serdes/json_value.h"

#include <expected>

namespace models::serdes {

class Editable {
public:
    /// Copies what it needs of the part. `memory` may be null: see Decoder.
    static Editable open(const Decoder& decoder, const Part& part, SchemaSource::Wait wait,
                         Decoder::Memory* memory = nullptr);

    /// False: it is a text, or nothing that can be written again; `why` says why, empty for a text.
    [[nodiscard]] bool hasFields() const { return m_hasFields; }
    [[nodiscard]] const QString& why() const { return m_why; }
    [[nodiscard]] Format format() const { return m_format; }
    /// "Avro, shop.Order"
    [[nodiscard]] QString title() const;
    [[nodiscard]] const JsonValue& value() const { return m_value; }
    [[nodiscard]] const QByteArray& bytes() const { return m_bytes; }

    /// As JSON for a person; characters that a text field would change or not show are escaped.
    [[nodiscard]] QString text(JsonWriter::Style style = JsonWriter::Style::Lines) const;

    /// An error is a sentence that names the field. Only with fields. If the edit could not be checked against all of
    /// the message's JSON Schema, `unchecked` receives a sentence that says why; otherwise it is left alone.
    [[nodiscard]] std::expected<QByteArray, QString> write(const JsonValue& now, QString* unchecked = nullptr) const;
    [[nodiscard]] std::expected<QByteArray, QString> write(const QString& text, QString* unchecked = nullptr) const;

private:
    bool readAs(const Payload& payload);
    void readEncoded(std::string_view encoding);
    void openWrapped(const Decoder& decoder, const Part& part, Unwrapped inner, SchemaSource::Wait wait,
                     Decoder::Memory* memory);
    QByteArray m_bytes;
    std::shared_ptr<const Editable> m_inner; ///< of Format::Wrapped
    Unwrapped m_wrapping;                    ///< without its bytes
    std::string m_encoding;                  ///< of Format::Encoded
    std::string m_unpacked;                  ///< of a payload that is compressed, or text as UTF-8
    qsizetype m_packedAt = -1;
    SchemaPointer m_schema;
    int m_type = -1; ///< the message of a Protobuf schema
    Format m_format = Format::Hex;
    JsonValue m_value;
    QString m_why;
    QString m_missingSchema; ///< the ID of a JSON Schema that the message names and that is not available
    bool m_hasFields = false;
};

} // namespace models::serdes
