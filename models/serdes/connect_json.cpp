#include "models/serdes/connect_json.h"

#include "models/serdes/connect_types.h"
#include "models/serdes/json_reader.h"
#include "models/serdes/json_value.h"
#include "models/serdes/number_parse.h"
#include "models/serdes/number_text.h"

#include <algorithm>

namespace models::serdes {
namespace {

/// Null where there is no such member.
const JsonValue& memberOrNull(const JsonValue& object, std::string_view name) {
    static const JsonValue kNull;
    // Schemas have a handful of members, and are looked through for every value.
    constexpr std::size_t kMembersMax = 32;
    const auto* found = object.children.size() > kMembersMax ? nullptr : object.find(name);
    return found != nullptr ? *found : kNull;
}

bool emitConnectDecimal(const JsonValue& base64, const JsonValue& scale, const ValueSpan& spot, Sink& sink) {
    const auto bytes =
        QByteArray::fromBase64Encoding(QByteArray::fromStdString(base64.text), QByteArray::AbortOnBase64DecodingErrors);
    const auto places = integerOf(scale.text);
    std::string digits;
    if (base64.kind != JsonValue::Kind::Text || !bytes || !places ||
        !appendDecimal(digits, bytes.decoded.toStdString(), *places))
        return false;
    sink.leaf({.kind = Leaf::Kind::Decimal, .text = digits}, spot);
    return true;
}

bool emitConnectType(const JsonValue& value, const JsonValue& schema, const ValueSpan& spot, Sink& sink) {
    using Shape = ConnectType::Shape;
    const auto* type = findConnectType(spot.type);
    if (type == nullptr)
        return false;
    if (type->shape == Shape::Decimal)
        return emitConnectDecimal(value, memberOrNull(memberOrNull(schema, "parameters"), "scale"), spot, sink);
    if (type->shape == Shape::VariableDecimal)
        return emitConnectDecimal(memberOrNull(value, "value"), memberOrNull(value, "scale"), spot, sink);
    const auto number = value.kind == JsonValue::Kind::Number ? integerOf(value.text) : std::nullopt;
    if (!number || (type->shape == Shape::Date && !std::in_range<std::int32_t>(*number)))
        return false;
    std::string text;
    if (type->shape == Shape::Date)
        appendDate(text, *number);
    else if (type->shape == Shape::TimeOfDay)
        appendTimeOfDay(text, *number, type->digits);
    else
        appendTimestamp(text, *number, type->digits, type->shape == Shape::Local);
    sink.leaf({.kind = Leaf::Kind::Moment, .integer = *number, .text = text}, spot);
    return true;
}

JsonValue parsedJson(std::string_view json) {
    JsonValue value;
    readJson(QByteArray::fromRawData(json.data(), static_cast<qsizetype>(json.size())), &value);
    return value;
}

/// Messages repeat their schema, so each thread remembers the last two: a key's and a value's. They are shared,
/// because a sink may walk the envelopes inside a field while the outer schema is in use.
std::shared_ptr<const JsonValue> connectSchema(std::string_view json) {
    thread_local std::array<std::pair<std::string, std::shared_ptr<const JsonValue>>, 2> recent;
    if (recent[0].first != json)
        std::swap(recent[0], recent[1]);
    if (recent[0].first != json)
        recent[0] = {std::string(json), std::make_shared<const JsonValue>(parsedJson(json))};
    return recent[0].second;
}

/// Goes through JSON that is known to be valid, and decodes only what the sink asks for.
class ConnectWalker {
public:
    ConnectWalker(std::string_view json, Sink& sink)
        : m_json(json)
        , m_sink(sink) {}

    void value(const JsonValue& schema, bool isRoot = false) {
        const char first = peek();
        const auto begin = m_at;
        ValueSpan spot{static_cast<qsizetype>(begin), 0, memberOrNull(schema, "name").text};
        if (first != '{' && first != '[') {
            const auto read = scalar(skip());
            spot.end = static_cast<qsizetype>(m_at);
            if (!emitConnectType(read, schema, spot, m_sink))
                m_sink.leaf({.kind = leafKind(read), .truth = read.truth, .text = read.text}, spot);
            return;
        }
        if (spot.type != kVariableScaleDecimal.name)
            return group(schema, spot, isRoot);
        const auto read = parsedJson(skip());
        spot.end = static_cast<qsizetype>(m_at);
        if (!emitConnectType(read, schema, spot, m_sink)) {
            m_at = begin;
            group({}, spot, false);
        }
    }

private:
    static Leaf::Kind leafKind(const JsonValue& value) {
        switch (value.kind) {
        case JsonValue::Kind::Number:
            return Leaf::Kind::Decimal;
        case JsonValue::Kind::Text:
            return Leaf::Kind::Text;
        case JsonValue::Kind::Bool:
            return Leaf::Kind::Bool;
        default:
            return Leaf::Kind::Null;
        }
    }
    static JsonValue scalar(std::string_view token) {
        if (token.starts_with('"') && !token.contains('\\'))
            return JsonValue::string(std::string(token.substr(1, token.size() - 2)));
        return parsedJson(token);
    }

    void group(const JsonValue& schema, const ValueSpan& spot, bool isRoot) {
        const bool object = m_json[m_at++] == '{';
        const auto& fields = memberOrNull(schema, "fields").children;
        const auto& others = memberOrNull(schema, object ? "values" : "items");
        std::shared_ptr<const JsonValue> payloadSchema;
        m_sink.open(object, spot);
        for (std::size_t i = 0; peek() != (object ? '}' : ']'); ++i) {
            const std::string name = object ? scalar(skip()).text : std::string();
            const auto begin = m_at;
            if (!(object ? m_sink.field(name) : m_sink.element(i)))
                skip();
            else if (payloadSchema != nullptr && name == "payload")
                value(*payloadSchema);
            else // the converter writes a struct's fields in the order of its schema
                value(i < fields.size() && memberOrNull(fields[i], "field").text == name ? fields[i] : others);
            if (isRoot && i == 0 && name == "schema") {
                const auto from = m_json.find(':', begin) + 1;
                payloadSchema = connectSchema(m_json.substr(from, m_at - from));
            }
        }
        m_sink.close(static_cast<qsizetype>(++m_at));
    }

    /// The first character of the next token.
    char peek() {
        while (m_json[m_at] == ',' || m_json[m_at] == ':' || static_cast<unsigned char>(m_json[m_at]) <= ' ')
            ++m_at;
        return m_json[m_at];
    }
    /// Passes over one value or name, and returns its text.
    std::string_view skip() {
        const char first = peek();
        const auto begin = m_at;
        if (first != '"' && first != '{' && first != '[')
            m_at = std::min(m_json.find_first_of(",]} \t\r\n", m_at), m_json.size());
        for (int depth = 0; m_at == begin || depth > 0; ++m_at) {
            const char c = m_json[m_at];
            if (c == '{' || c == '[')
                ++depth;
            else if (c == '}' || c == ']')
                --depth;
            else if (c == '"')
                for (++m_at; m_json[m_at] != '"';)
                    m_at += m_json[m_at] == '\\' ? 2 : 1;
        }
        return m_json.substr(begin, m_at - begin);
    }

    const std::string_view m_json;
    Sink& m_sink;
    std::size_t m_at = 0;
};

} // namespace

bool walkJson(std::string_view json, Sink& sink) {
    if (!checkJson(QByteArray::fromRawData(json.data(), static_cast<qsizetype>(json.size()))))
        return false;
    ConnectWalker(json, sink).value({}, true);
    return true;
}

} // namespace models::serdes
