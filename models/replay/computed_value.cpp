#include "models/replay/computed_value.h"

#include "models/messages/topic_decoding.h"
#include "models/replay/text.h"
#include "models/serdes/editable.h"
#include "models/sql/value.h"

#include <algorithm>

namespace models::replay {
namespace {

using serdes::JsonValue;

JsonValue textOf(const QByteArray& bytes) {
    std::string text;
    sql::appendText(text, sql::Value::ofText({bytes.constData(), static_cast<std::size_t>(bytes.size())}));
    return JsonValue::string(std::move(text));
}

std::expected<JsonValue, QString> decoded(const client::Record& record, const serdes::Decoder& decoder, bool ofKey) {
    const auto& bytes = ofKey ? record.key : record.value;
    if (!bytes || bytes->isEmpty())
        return bytes ? textOf(*bytes) : JsonValue();
    const auto part =
        serdes::Editable::open(decoder, messages::PartOf(record, ofKey).part(), serdes::SchemaSource::Wait::Yes);
    if (!part.why().isEmpty() && !part.hasFields())
        return std::unexpected(part.why());
    if (!part.hasFields() && !serdes::isUtf8({bytes->begin(), bytes->end()}))
        return std::unexpected(ReplayEditsText::tr("The expression uses a key or value that is not text."));
    return part.hasFields() ? part.value() : textOf(*bytes);
}

/// Names in SQL ignore case. Of a name that is repeated, the first value counts, as in a query.
JsonValue fieldOf(const JsonValue& value, const QString& name) {
    if (const auto exact = std::ranges::find(value.children, name.toStdString(), &JsonValue::name);
        exact != value.children.end())
        return *exact;
    const auto found = std::ranges::find_if(value.children, [&name](const JsonValue& member) {
        return name.compare(QString::fromStdString(member.name), Qt::CaseInsensitive) == 0;
    });
    return found != value.children.end() ? *found : JsonValue();
}

JsonValue headersOf(const client::Record& record) {
    auto headers = JsonValue::object({});
    for (const auto& [name, value] : record.headers) {
        std::erase_if(headers.children, [wanted = textOf(name).text](const auto& old) { return old.name == wanted; });
        headers.children.push_back((value ? textOf(*value) : JsonValue()).named(textOf(name).text));
    }
    return headers;
}

std::expected<std::vector<JsonValue>, QString> inputsOf(const sql::Formula& formula, const client::Record& record,
                                                        const messages::Decoders& decoders) {
    std::vector<JsonValue> values;
    std::optional<JsonValue> value;
    for (const auto& input : formula.inputs()) {
        const QString name = input.name.toLower();
        if (input.isField || name == u"value") {
            if (!value)
                value = TRY(decoded(record, *decoders.value, false));
            values.push_back(input.isField ? fieldOf(*value, input.name) : *value);
        } else if (name == u"key") {
            auto key = TRY(decoded(record, *decoders.key, true));
            values.push_back(std::move(key));
        } else if (name == u"headers") {
            values.push_back(headersOf(record));
        } else {
            const qint64 number = name == u"offset" ? record.offset : record.timestampMs;
            values.push_back(JsonValue::number(std::to_string(name == u"partition" ? record.partition : number)));
        }
    }
    return values;
}

} // namespace

QString usesMaskedFieldText() {
    return ReplayEditsText::tr("The expression uses a masked field. Name only unmasked fields, not the whole value.");
}

std::expected<JsonValue, QString> computedValue(sql::Formula& formula, const client::Record& record,
                                                const messages::Decoders& decoders, masking::Masker* hidden) {
    const auto values = TRY(inputsOf(formula, record, decoders));
    if (hidden != nullptr) {
        const auto shown = inputsOf(formula, hidden->maskOrWithhold(record), decoders);
        if (!shown || !std::ranges::equal(values, *shown, serdes::same))
            return std::unexpected(usesMaskedFieldText());
    }
    auto result = formula.evaluate(values);
    if (!result)
        return std::unexpected(ReplayEditsText::tr("The expression failed: %1.").arg(result.error().why));
    return std::move(*result);
}

} // namespace models::replay
