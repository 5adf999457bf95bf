#include "models/serdes/field_lookup.h"

#include "models/serdes/connect_types.h"
#include "models/serdes/number_parse.h"
#include "models/serdes/number_text.h"
#include "models/serdes/protobuf_fields.h"
#include "models/serdes/text_sink.h"
#include "models/serdes/value_order.h"

#include <algorithm>

namespace models::serdes {
namespace {

constexpr std::size_t kUuidSize = 16;

const JsonValue* schemaPart(const JsonValue* schema, std::string_view name) {
    return schema != nullptr ? schema->find(name) : nullptr;
}

std::string_view schemaText(const JsonValue* schema, std::string_view name) {
    const auto* part = schemaPart(schema, name);
    return part != nullptr ? std::string_view(part->text) : std::string_view();
}

std::optional<JsonValue> connectDecimalOf(std::string_view number, int scale) {
    const auto bytes = decimalBytes(number, scale);
    if (!bytes)
        return std::nullopt;
    std::string base64;
    appendBase64(base64, *bytes);
    return JsonValue::string(std::move(base64));
}

/// Connect's converter would cut a fraction or a large number, and read any other text as zero.
bool fitsPlainType(const JsonValue& value, std::string_view type) {
    if (type == "float" || type == "double")
        return isNumberText(value.text);
    const auto bits = type.starts_with("int") ? integerOf(type.substr(3)) : std::nullopt;
    if (!bits || *bits < 8 || *bits > 64)
        return true;
    const auto number = isNumberText(value.text) ? integerOf(value.text) : std::nullopt;
    return number && (*number >> (*bits - 1) == 0 || *number >> (*bits - 1) == -1);
}

/// What is already in the converter's form stays as it is. Digits are a number, although they could be base64 too.
std::optional<JsonValue> connectFormOf(const JsonValue& value, const ConnectType& type, const JsonValue* schema) {
    using Shape = ConnectType::Shape;
    if (type.shape == Shape::Decimal) {
        const auto scale = integerOf(schemaText(schemaPart(schema, "parameters"), "scale"));
        if (!isNumberText(value.text) && value.text.size() % 4 == 0 && value.kind == JsonValue::Kind::Text &&
            base64Bytes(value.text))
            return value;
        return scale && std::in_range<std::int16_t>(*scale) ? connectDecimalOf(value.text, static_cast<int>(*scale))
                                                            : std::nullopt;
    }
    if (type.shape == Shape::VariableDecimal) {
        const int scale = writtenDecimalsOf(value.text);
        auto digits = connectDecimalOf(value.text, scale);
        if (!digits)
            return std::nullopt;
        return JsonValue::object(
            {JsonValue::number(std::to_string(scale)).named("scale"), std::move(*digits).named("value")});
    }
    const auto units = isNumberText(value.text)         ? integerOf(value.text)
                       : type.shape == Shape::Date      ? dateOf(value.text)
                       : type.shape == Shape::TimeOfDay ? timeOfDayOf(value.text, type.digits)
                                                        : timestampOf(value.text, type.digits);
    return units ? std::optional(JsonValue::number(std::to_string(*units))) : std::nullopt;
}

} // namespace

bool isEnvelope(const JsonValue& root) {
    return root.children.size() == 2 && root.find("payload") != nullptr && root.find("schema") != nullptr;
}

const JsonValue& payloadOf(const JsonValue& root) {
    return *(isEnvelope(root) ? root.find("payload") : &root);
}

EnvelopePath envelopePathOf(const std::vector<PathStep>& path) {
    if (path.empty() || path.front().kind != PathStep::Kind::Field || path.front().name == "schema")
        return {};
    if (path.front().name != "payload") {
        std::vector<PathStep> wrapped{PathStep{.name = "payload"}};
        wrapped.insert(wrapped.end(), path.begin(), path.end());
        return {wrapped, true, path.front().name, {"schema", "payload"}};
    }
    // Without its wrapper, only a Debezium event can be told from ordinary data that lacks a field named `payload`.
    constexpr std::array<std::string_view, 8> kEventFields{"before", "after", "source", "op",
                                                           "ts_ms",  "ts_us", "ts_ns",  "transaction"};
    if (path.size() < 2 || std::ranges::find(kEventFields, path[1].name) == kEventFields.end())
        return {};
    return {{path.begin() + 1, path.end()}, false, "payload", {"op", "source"}};
}

std::vector<PathStep> pathIn(const JsonValue& root, const std::vector<PathStep>& path) {
    const EnvelopePath other = envelopePathOf(path);
    return other.applies([&root](std::string_view name) { return memberOf(root, name) != nullptr; }) ? other.path
                                                                                                     : path;
}

const JsonValue* connectSchemaOf(const JsonValue* groupSchema, const JsonValue& group, std::size_t index) {
    if (const auto* fields = schemaPart(groupSchema, "fields"))
        for (const auto& field : fields->children)
            if (schemaText(&field, "field") == group.children[index].name)
                return &field;
    return schemaPart(groupSchema, group.kind == JsonValue::Kind::Object ? "values" : "items");
}

bool toConnectForm(JsonValue& value, const JsonValue* schema, const JsonValue* was) {
    for (std::size_t i = 0; schema != nullptr && i < value.children.size(); ++i) {
        const std::string step = value.kind == JsonValue::Kind::Array ? std::to_string(i) : value.children[i].name;
        if (!toConnectForm(value.children[i], connectSchemaOf(schema, value, i),
                           was != nullptr ? was->child(step) : nullptr))
            return false;
    }
    const auto* type = findConnectType(schemaText(schema, "name"));
    const bool isUnchanged = was != nullptr && was->kind == value.kind && was->text == value.text;
    if (isUnchanged || value.isGroup() || value.kind == JsonValue::Kind::Null)
        return true;
    if (type == nullptr)
        return fitsPlainType(value, schemaText(schema, "type"));
    // With decimal.format=NUMERIC, the converter writes a decimal as a number.
    if (type->shape == ConnectType::Shape::Decimal && was != nullptr && was->kind == JsonValue::Kind::Number)
        return value.kind == JsonValue::Kind::Number;
    auto form = connectFormOf(value, *type, schema);
    if (form)
        value = std::move(*form).named(value.name);
    return form.has_value();
}

const JsonValue* memberOf(const JsonValue& object, std::string_view name) {
    const JsonValue* found = object.find(name);
    // A CloudEvent may have a null for its data beside data_base64.
    if (name == "data")
        for (const auto& member : object.children)
            if ((found == nullptr || found->kind == JsonValue::Kind::Null) && isEventData(member.name))
                found = &member;
    return found;
}

std::optional<std::int64_t> numberInBytes(std::string_view bytes) {
    if (bytes.size() != 1 && bytes.size() != 2 && bytes.size() != 4 && bytes.size() != 8)
        return std::nullopt;
    if (std::ranges::all_of(bytes, [](char c) { return c >= 0x20 && c < 0x7F; }))
        return std::nullopt;
    // NOLINTNEXTLINE(bugprone-signed-char-misuse): the first byte carries the sign.
    auto number = static_cast<std::int64_t>(static_cast<signed char>(bytes[0]));
    for (const char byte : bytes.substr(1))
        number = static_cast<std::int64_t>(static_cast<std::uint64_t>(number) << 8 | static_cast<unsigned char>(byte));
    return number;
}

std::optional<std::int64_t> headerNumber(std::string_view bytes) {
    return (bytes.size() == 4 || bytes.size() == 8) && !isPrintable(bytes) ? numberInBytes(bytes) : std::nullopt;
}

JsonValue headerValue(std::string_view bytes) {
    if (bytes.data() == nullptr)
        return {};
    if (const auto number = headerNumber(bytes))
        return JsonValue::number(std::to_string(*number));
    if (bytes.size() != kUuidSize || isPrintable(bytes))
        return JsonValue::string(std::string(bytes));
    std::string uuid;
    appendUuid(uuid, bytes);
    return JsonValue::string(std::move(uuid));
}

std::vector<std::string> binaryHeadersOf(std::string_view text) {
    std::vector<std::string> forms;
    if (const auto uuid = uuidBytes(text))
        forms.push_back(*uuid);
    if (const auto number = isNumberText(text) ? integerOf(text) : std::nullopt) {
        std::string bytes;
        for (int shift = 56; shift >= 0; shift -= 8)
            bytes += static_cast<char>(*number >> shift);
        forms = {bytes, bytes.substr(4)};
        std::erase_if(forms, [text](const std::string& form) { return headerValue(form).text != text; });
    }
    return forms;
}

void TextSink::leaf(const Leaf& leaf, const ValueSpan& spot) {
    using Kind = Leaf::Kind;
    const bool isBase64 = std::exchange(m_isBase64, false);
    std::string digits;
    if (leaf.kind == Kind::Integer)
        digits = std::to_string(leaf.integer);
    else if (leaf.kind == Kind::Unsigned)
        digits = std::to_string(static_cast<std::uint64_t>(leaf.integer));
    else if (leaf.kind == Kind::Real || leaf.kind == Kind::Single)
        appendReal(digits, leaf.real, leaf.kind == Kind::Single);
    if (!digits.empty())
        return text(digits, leaf.kind);
    if (leaf.text.empty())
        return;
    if (!m_opener.walk(leaf, spot, *this)) {
        auto inner = m_opener.open(leaf.text); // It may be a text without fields.
        if (!inner && !isBase64)
            return text(leaf.text, leaf.kind);
        text(inner ? std::move(inner->bytes) : base64Bytes(leaf.text).value_or(std::string()), Kind::Text);
    }
    wrapping(leaf.text);
}

} // namespace models::serdes
