#include "models/replay/computed_value.h"

#include "models/messages/topic_decoding.h"
#include "models/replay/text.h"
#include "models/serdes/field_lookup.h"
#include "models/serdes/number_text.h"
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

/// Writes a whole double as 5.0, because SQL would divide 5 as an integer.
class FormulaInputSink final : public serdes::Sink {
public:
    explicit FormulaInputSink(JsonValue* root)
        : m_to(root) {}
    bool field(std::string_view name) override { return m_to.field(name); }
    bool element(std::size_t index) override { return m_to.element(index); }
    void open(bool object, const serdes::ValueSpan& spot) override { m_to.open(object, spot); }
    void close(qsizetype end) override { m_to.close(end); }
    void restart() override { m_to.restart(); }
    void leaf(const serdes::Leaf& leaf, const serdes::ValueSpan& spot) override {
        using LeafKind = serdes::Leaf::Kind;
        std::string digits;
        if (leaf.kind == LeafKind::Real || leaf.kind == LeafKind::Single)
            serdes::appendReal(digits, leaf.real, leaf.kind == LeafKind::Single);
        if (digits.empty() || digits.find_first_not_of("-0123456789") != std::string::npos)
            return m_to.leaf(leaf, spot);
        digits += ".0";
        m_to.leaf({.kind = LeafKind::Decimal, .text = digits}, spot);
    }

private:
    serdes::ValueSink m_to;
};

/// The key or the value as an expression sees it. The result points into `opened` or to `made`.
std::expected<const JsonValue*, QString> decoded(const client::Record& record, const serdes::Decoder& decoder,
                                                 bool ofKey, bool seesEnvelope, std::optional<serdes::Editable>& opened,
                                                 JsonValue& made) {
    const auto& bytes = ofKey ? record.key : record.value;
    if (!bytes || bytes->isEmpty())
        return &(made = bytes ? textOf(*bytes) : JsonValue());
    const messages::PartOf whole(record, ofKey);
    if (!opened)
        opened = serdes::Editable::open(decoder, whole.part(), serdes::SchemaSource::Wait::Yes);
    const serdes::Editable& part = *opened;
    if (!part.why().isEmpty() && !part.hasFields())
        return std::unexpected(part.why());
    if (!part.hasFields() && !serdes::isUtf8({bytes->begin(), bytes->end()}))
        return std::unexpected(ReplayEditsText::tr("The expression uses a key or value that is not text."));
    if (!part.hasFields())
        return &(made = textOf(*bytes));
    if (serdes::isEnvelope(part.value()) ? seesEnvelope : part.format() == serdes::Format::Json)
        return &part.value();
    FormulaInputSink sink(&made);
    return decoder.tell(whole.part(), sink, serdes::SchemaSource::Wait::Yes, nullptr).isTold() ? &made : &part.value();
}

/// Names in SQL ignore case. Of a name that is repeated, the first value counts, as in a query.
JsonValue fieldOf(const JsonValue& root, const QString& name) {
    const std::string exactName = name.toStdString();
    const bool isInPayload = serdes::pathIn(root, {serdes::PathStep{.name = exactName}}).size() > 1;
    const JsonValue& value = isInPayload ? *root.find("payload") : root;
    if (const auto* member = serdes::memberOf(value, exactName))
        return *std::ranges::find(value.children, member->name, &JsonValue::name);
    const auto found = std::ranges::find_if(value.children, [&name](const JsonValue& member) {
        return name.compare(QString::fromStdString(member.name), Qt::CaseInsensitive) == 0;
    });
    return found != value.children.end() ? *found : JsonValue();
}

JsonValue headersOf(const client::Record& record) {
    auto headers = JsonValue::object({});
    for (const auto& [name, value] : record.headers) {
        std::erase_if(headers.children, [wanted = textOf(name).text](const auto& old) { return old.name == wanted; });
        JsonValue shown =
            value ? serdes::headerValue({value->constData(), static_cast<std::size_t>(value->size())}) : JsonValue();
        if (shown.kind == JsonValue::Kind::Text)
            shown = textOf(QByteArray::fromStdString(shown.text));
        headers.children.push_back(std::move(shown).named(textOf(name).text));
    }
    return headers;
}

std::expected<std::vector<JsonValue>, QString> inputsOf(const sql::Formula& formula, const client::Record& record,
                                                        const messages::Decoders& decoders, bool seesEnvelope,
                                                        std::optional<serdes::Editable>& openedValue) {
    const auto whole = [seesEnvelope](const JsonValue& part) { return seesEnvelope ? part : serdes::payloadOf(part); };
    std::vector<JsonValue> values;
    const JsonValue* value = nullptr;
    JsonValue madeValue;
    for (const auto& input : formula.inputs()) {
        const QString name = input.name.toLower();
        if (input.isField || name == u"value") {
            if (value == nullptr)
                value = TRY(decoded(record, *decoders.value, false, seesEnvelope, openedValue, madeValue));
            values.push_back(input.isField ? fieldOf(*value, input.name) : whole(*value));
        } else if (name == u"key") {
            std::optional<serdes::Editable> openedKey;
            JsonValue madeKey;
            const JsonValue* key = TRY(decoded(record, *decoders.key, true, seesEnvelope, openedKey, madeKey));
            values.push_back(whole(*key));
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
                                                const messages::Decoders& decoders, masking::Masker* hidden,
                                                bool seesEnvelope, std::optional<serdes::Editable>& openedValue) {
    const auto values = TRY(inputsOf(formula, record, decoders, seesEnvelope, openedValue));
    if (hidden != nullptr && hidden->appliesTo(record)) {
        std::optional<serdes::Editable> masked;
        const auto shown = inputsOf(formula, hidden->maskOrWithhold(record), decoders, seesEnvelope, masked);
        if (!shown || !std::ranges::equal(values, *shown, serdes::same))
            return std::unexpected(usesMaskedFieldText());
    }
    auto result = formula.evaluate(values);
    if (!result)
        return std::unexpected(ReplayEditsText::tr("The expression failed: %1.").arg(result.error().why));
    return std::move(*result);
}

} // namespace models::replay
