#include "models/sql/json_fields.h"

#include "models/search/json_document.h"
#include "models/serdes/decode.h"
#include "models/serdes/value_order.h"
#include "models/serdes/wrapped_fields.h"

namespace models::sql {

namespace ondemand = simdjson::ondemand;
using simdjson::SUCCESS;

namespace {

// A sample describes no more than this of a value.
constexpr qsizetype kTopFieldsMax = 1000, kMembersMax = 200;
constexpr int kDescribedDepthMax = 8, kDescribedElementsMax = 20;

void widen(Field& field, ColumnType type) {
    if (type != ColumnType::Unknown)
        field.type = field.type == ColumnType::Unknown ? type : commonType(field.type, type);
}

void describeScalar(Field& field, const Value& value) {
    using enum ColumnType;
    if (value.isNumber() || value.isLongNumber) {
        field.hasNumbers = true;
        if (const auto point = value.bytes.find('.');
            point != std::string_view::npos && value.bytes.find_first_of("eE") == std::string_view::npos)
            field.scale = std::max(field.scale, static_cast<int>(value.bytes.size() - point - 1));
        widen(field, value.isNumber() ? (value.kind == Value::Kind::Real ? Real : Integer)
                     : value.bytes.find_first_of(".eE") == std::string_view::npos ? Unsigned
                                                                                  : Decimal);
    } else if (value.kind == Value::Kind::Text && serdes::timeOf(value.bytes)) {
        widen(field, value.bytes.contains(':') ? Time : Date);
    } else if (value.kind == Value::Kind::Text) {
        (serdes::isNumberText(value.bytes) ? field.hasQuotedNumbers : field.hasWords) = true;
        widen(field, Text);
    }
}

/// The search begins at `next`, because members nearly always come in the same order. It is null if there is no room.
Field* childNamed(Field& field, const QString& name, qsizetype& next, qsizetype countMax) {
    auto& children = field.children;
    for (qsizetype tried = 0; tried < children.size(); ++tried)
        if (Field& child = children[next++ % children.size()]; child.name == name)
            return &child;
    next = 0;
    return children.size() < countMax ? &children.emplace_back(Field{name}) : nullptr;
}

} // namespace

void mergeFields(Field& field, const Field& other) {
    widen(field, other.type);
    field.scale = std::max(field.scale, other.scale);
    field.hasNumbers = field.hasNumbers || other.hasNumbers;
    field.hasQuotedNumbers = field.hasQuotedNumbers || other.hasQuotedNumbers;
    field.hasWords = field.hasWords || other.hasWords;
    for (qsizetype next = 0; const auto& each : other.children)
        if (Field* child = childNamed(field, each.name, next, kTopFieldsMax))
            mergeFields(*child, each);
}

std::optional<std::vector<PathStep>> stepsOfSelector(const QString& selector) {
    const QLatin1String root(selector.startsWith(u'$') ? "" : selector.startsWith(u'[') ? "$" : "$.");
    return serdes::parseJsonPath(QString(root + selector));
}

struct JsonFields::Private {
    search::Document document;
    std::string padded;
    std::string compact;
    std::vector<char> isTaken;

    bool open(std::string_view json, bool isInBatch, ondemand::value& root) {
        if (!isInBatch) {
            padded.reserve(json.size() + search::kPaddingBytes);
            json = padded.assign(json);
        }
        document.reset(json);
        return document.root(root);
    }

    std::optional<Reached> asJson(ondemand::value value) {
        std::string_view raw;
        std::size_t size = 0;
        if (simdjson::to_json_string(value).get(raw) != SUCCESS)
            return std::nullopt;
        compact.resize(raw.size() + search::kPaddingBytes);
        if (simdjson::minify(raw.data(), raw.size(), compact.data(), size) != SUCCESS)
            return std::nullopt;
        return Reached{Value::ofText({compact.data(), size}), true};
    }

    /// It is empty if the text is not valid.
    std::optional<Reached> read(ondemand::value value, bool isDecimal = false) {
        ondemand::json_type type{};
        if (value.type().get(type) != SUCCESS)
            return std::nullopt;
        if (type == ondemand::json_type::object || type == ondemand::json_type::array)
            return asJson(value);
        std::string_view text;
        if (type == ondemand::json_type::string)
            return value.get_string().get(text) == SUCCESS ? std::optional(Reached{Value::ofText(text)}) : std::nullopt;
        text = value.raw_json_token();
        text = text.substr(0, text.find_last_not_of(" \t\r\n") + 1);
        if (const Value number = isDecimal ? exactDecimal(text) : exactNumber(text);
            number.kind != Value::Kind::Null || text == "null")
            return Reached{number};
        if (text == "true" || text == "false")
            return Reached{Value::of(text == "true" ? 1 : 0)};
        return std::nullopt;
    }

    /// False if the text is not valid.
    bool describe(ondemand::value value, Field& field, int depth) {
        const std::string_view token = value.raw_json_token();
        const bool isObject = token.starts_with('{');
        if (!isObject && !token.starts_with('[')) {
            const auto scalar = read(value);
            if (token.starts_with('t') || token.starts_with('f'))
                widen(field, ColumnType::Boolean);
            else if (scalar)
                describeScalar(field, scalar->value);
            return scalar.has_value();
        }
        widen(field, isObject ? ColumnType::Object : ColumnType::List);
        qsizetype next = 0;
        const auto add = [&](std::string_view name, ondemand::value inner) {
            Field* child = childNamed(field, QString::fromUtf8(name), next, depth == 0 ? kTopFieldsMax : kMembersMax);
            return child == nullptr || describe(inner, *child, depth + 1);
        };
        if (ondemand::object object;
            isObject && depth < kDescribedDepthMax && value.get_object().get(object) == SUCCESS)
            for (auto member : object) {
                std::string_view name;
                ondemand::value inner;
                if (member.unescaped_key().get(name) != SUCCESS || member.value().get(inner) != SUCCESS ||
                    !add(name, inner))
                    return false;
            }
        if (ondemand::array array; !isObject && depth < kDescribedDepthMax && value.get_array().get(array) == SUCCESS)
            for (int count = 0; auto element : array) {
                ondemand::value inner;
                if (element.get(inner) != SUCCESS || (++count <= kDescribedElementsMax && !add({}, inner)))
                    return false;
            }
        return true;
    }

    static bool descend(ondemand::value& value, const PathStep& step, bool isLast) {
        if (step.kind == PathStep::Kind::Field) {
            ondemand::object object;
            if (value.get_object().get(object) != SUCCESS)
                return false;
            for (auto member : object) {
                ondemand::field field;
                if (std::move(member).get(field) != SUCCESS)
                    return false;
                // A CloudEvent may have a null for its data beside data_base64.
                if (search::answersTo(field, step.name) &&
                    (step.name != "data" || !field.value().raw_json_token().starts_with('n') || isLast)) {
                    value = field.value();
                    return true;
                }
            }
            return false;
        }
        ondemand::array array;
        std::size_t count = 0;
        if (value.get_array().get(array) != SUCCESS)
            return false;
        if (!serdes::countsFromEnd(step))
            return array.at(step.index).get(value) == SUCCESS;
        return array.count_elements().get(count) == SUCCESS && step.index <= count &&
               array.at(count - step.index).get(value) == SUCCESS;
    }
};

JsonFields::JsonFields()
    : m_private(std::make_unique<Private>()) {}

JsonFields::~JsonFields() = default;

JsonFields::Found JsonFields::pick(std::string_view json, bool isInBatch, const std::vector<std::string>& names,
                                   Rows& rows, std::size_t firstColumn, const std::vector<std::string>& decimals) {
    ondemand::value root;
    ondemand::object object;
    if (!m_private->open(json, isInBatch, root))
        return Found::Invalid;
    // The parser looks only at what it is asked for, and would accept a text that is cut off.
    const char last = json[json.find_last_not_of(" \t\r\n")];
    if (root.get_object().get(object) != SUCCESS)
        return last == ']' ? Found::Array : Found::Invalid;
    if (last != '}')
        return Found::Invalid;
    auto& isTaken = m_private->isTaken;
    isTaken.assign(names.size(), 0);
    std::size_t taken = 0;
    for (auto member : object) {
        ondemand::field field;
        if (std::move(member).get(field) != SUCCESS)
            return Found::Invalid;
        const char* written = field.key().raw();
        std::string_view name(written, std::strcspn(written, "\"\\"));
        if (written[name.size()] == '\\' && field.unescaped_key().get(name) != SUCCESS)
            return Found::Invalid;
        const auto index = static_cast<std::size_t>(std::ranges::find(names, name) - names.begin());
        if (index == names.size() || std::exchange(isTaken[index], 1) != 0)
            continue;
        const auto reached = m_private->read(field.value(), std::ranges::find(decimals, name) != decimals.end());
        if (!reached)
            return Found::Invalid;
        rows.set(firstColumn + index, reached->value);
        if (++taken == names.size())
            break;
    }
    return Found::Object;
}

std::vector<std::string> JsonFields::names(std::string_view json) {
    ondemand::value root;
    ondemand::object object;
    std::vector<std::string> all;
    if (m_private->open(json, false, root) && root.get_object().get(object) == SUCCESS)
        for (auto member : object) {
            std::string_view name;
            if (member.unescaped_key().get(name) != SUCCESS)
                break;
            all.emplace_back(name);
        }
    return all;
}

void JsonFields::describe(const Value& value, Field& field) {
    if (ondemand::value root; value.kind == Value::Kind::Text && search::mayHaveFields(value.bytes) &&
                              m_private->open(value.bytes, false, root))
        m_private->describe(root, field, 0);
    else
        describeScalar(field, value);
}

std::optional<JsonFields::Reached> JsonFields::at(std::string_view json, const std::vector<PathStep>& path,
                                                  bool wantsJson) {
    ondemand::value value;
    serdes::FieldOpener opener;
    const auto openInside = [&](std::string_view text) {
        serdes::JsonValue quoted; // This is what -> makes of a text.
        const auto inner = opener.openJson(
            text.starts_with('"') && serdes::readJson(serdes::asByteArray(text), &quoted) ? quoted.text : text);
        if (!opener.problem().isEmpty())
            m_problem = opener.problem();
        return inner && m_private->open(inner->bytes, false, value);
    };
    if (search::mayHaveFields(json) ? !m_private->open(json, false, value) : !openInside(json))
        return std::nullopt;
    for (const auto& step : path) {
        if (std::string_view text;
            value.raw_json_token().starts_with('"') && (value.get_string().get(text) != SUCCESS || !openInside(text)))
            return std::nullopt;
        if (!Private::descend(value, step, &step == &path.back()))
            return std::nullopt;
    }
    return wantsJson ? m_private->asJson(value) : m_private->read(value);
}

} // namespace models::sql
