#pragma once
// Masks messages of one schema, or of none. JSON in these tests has backticks in place of double quotes.

#include "models/masking/masker.h"
#include "tests/models/serdes/one_schema.h"

namespace tests {

inline QByteArray quotedJson(QByteArray text) {
    return text.replace('`', '"');
}

inline models::masking::Masks masksOf(const QString& rules) {
    models::masking::Masks masks{.key = "the secret of this test"};
    for (const auto& rule : rules.split(u' ', Qt::SkipEmptyParts))
        masks.rules.append(models::masking::parseRule(QStringLiteral("orders"), rule).value());
    return masks;
}

inline models::client::Record withValue(const QByteArray& value) {
    models::client::Record record;
    record.value = value;
    return record;
}

struct MaskingRig {
    explicit MaskingRig(const QString& rules, const models::serdes::SchemaPointer& schema = nullptr)
        : decoder(std::make_shared<models::serdes::Decoder>(models::serdes::Choice(),
                                                            schema ? std::make_shared<OneSchema>(schema) : nullptr))
        , masker(masksOf(rules), QStringLiteral("orders"), decoder, decoder) {}

    [[nodiscard]] models::serdes::Editable open(const QByteArray& bytes) const {
        return models::serdes::Editable::open(*decoder, {{bytes.constData(), static_cast<std::size_t>(bytes.size())}},
                                              models::serdes::SchemaSource::Wait::Yes);
    }
    /// The masked value, or "withheld".
    QByteArray bytes(const QByteArray& value) {
        return masker.maskOrWithhold(withValue(value)).value.value_or("withheld");
    }
    /// The same as JSON with backticks.
    QByteArray fields(const QByteArray& value) {
        const QByteArray masked = bytes(value);
        return masked == "withheld" ? masked : fieldsOf(open(masked)).replace('"', '`');
    }

    std::shared_ptr<const models::serdes::Decoder> decoder;
    models::masking::Masker masker;
};

} // namespace tests
