#include "models/masking/formats.h"
#include "models/masking/schema_guide.h"
#include "models/serdes/connect_types.h"
#include "models/serdes/field_lookup.h"
#include "models/serdes/number_parse.h"
#include "models/serdes/number_text.h"

#include <algorithm>
#include <cmath>

namespace models::masking {
namespace {

/// The characters with which every text that matches a pattern such as "^cust-[0-9]+$" begins.
std::string_view literalPrefix(std::string_view pattern) {
    if (!pattern.starts_with('^') || pattern.contains('|'))
        return {};
    const auto end = std::min(pattern.find_first_of("\\.[(*+?{$", 1), pattern.size());
    const bool lastIsRepeated = end > 1 && end < pattern.size() && std::string_view("*?{").contains(pattern[end]);
    return pattern.substr(1, end - (lastIsRepeated ? 2 : 1));
}

std::string constantOfFormat(std::string_view format) {
    static constexpr std::pair<std::string_view, std::string_view> kConstants[] = {
        {"email", "hidden@example.com"},
        {"idn-email", "hidden@example.com"},
        {"date", "1970-01-01"},
        {"date-time", "1970-01-01T00:00:00Z"},
        {"time", "00:00:00Z"},
        {"ipv4", "0.0.0.0"},
        {"ipv6", "::"},
        {"hostname", "example.com"},
        {"uri", "https://example.com/"},
        {"uuid", "00000000-0000-0000-0000-000000000000"}};
    for (const auto& [name, constant] : kConstants)
        if (name == format)
            return std::string(constant);
    return {};
}

class TreeMasking {
public:
    using Value = serdes::JsonValue;
    using Kind = Value::Kind;

    TreeMasking(const TreeHints& hints, const Rewrite& rewrite)
        : m_hints(hints)
        , m_rewrite(rewrite)
        , m_rules(rewrite.rules)
        , m_substitutes(rewrite.substitutes) {}

    bool run(Value& root) {
        RuleNode* node = m_rules.root();
        if (!m_hints.isConnectEnvelope)
            return value(root, node,
                         {.place = m_hints.guide != nullptr ? m_hints.guide->root() : SchemaGuide::Place()});
        // A real schema stays as it is, and a rule may leave out the step "payload".
        m_substitutes.metGroup(*node);
        for (auto& member : root.children) {
            RuleNode* child = m_rules.member(node, member.name);
            const bool isPayload = member.name == "payload";
            const bool isSchema = member.name == "schema" && hasConnectSchema(root);
            if (!isSchema && !value(member, isPayload ? m_rules.merged(child, node) : child,
                                    {.connect = isPayload ? root.find("schema") : nullptr}))
                return false;
        }
        return true;
    }

private:
    /// What is known of a place from a JSON Schema or from Kafka Connect's schema.
    struct Schemas {
        SchemaGuide::Place place = {};
        const Value* connect = nullptr;
    };

    static const Value* connectMember(const Value* schema, std::string_view name) {
        return schema != nullptr ? schema->find(name) : nullptr;
    }
    static std::string_view connectText(const Value* schema, std::string_view name) {
        const auto* member = connectMember(schema, name);
        return member != nullptr ? std::string_view(member->text) : std::string_view();
    }
    [[nodiscard]] Schemas inside(const Schemas& outer, const Value& group, std::size_t index) const {
        const bool isObject = group.kind == Kind::Object;
        const auto& name = group.children[index].name;
        Schemas inner{.connect = serdes::connectSchemaOf(outer.connect, group, index)};
        if (m_hints.guide != nullptr)
            inner.place =
                isObject ? m_hints.guide->member(outer.place, name) : m_hints.guide->element(outer.place, index);
        return inner;
    }
    static std::optional<double> limit(const Schemas& schemas, std::string_view name) {
        const auto* keyword = SchemaGuide::keyword(schemas.place, name);
        return keyword != nullptr && keyword->kind == Kind::Number ? serdes::realOf(keyword->text) : std::nullopt;
    }

    bool value(Value& now, RuleNode* node, const Schemas& schemas) {
        if (node == nullptr)
            return true;
        if (now.isGroup() && node->scalarMethod &&
            connectText(schemas.connect, "name") == serdes::kVariableScaleDecimal.name &&
            now.find("value") != nullptr) {
            m_substitutes.metScalar(*node);
            connectDecimal(*now.find("value"), *node->scalarMethod, connectText(&now, "scale"));
            return true;
        }
        if (now.isGroup())
            return group(now, *node, schemas);
        const bool isBinary = now.kind == Kind::Text && (std::ranges::binary_search(m_hints.binaryValues, now.begin) ||
                                                         connectText(schemas.connect, "type") == "bytes");
        if (!node->scalarMethod) {
            if (isBinary || now.name == "data_base64" ? now.text.empty() : !mayHoldFields(now.text))
                return true;
            auto masked = maskInside(now.text, *node, m_rewrite);
            if (masked)
                now.text = std::move(*masked);
            return masked.has_value();
        }
        m_substitutes.metScalar(*node);
        const Method method = *node->scalarMethod;
        if (now.kind == Kind::Null || choice(now, method, schemas) || connectValue(now, method, schemas.connect))
            return true;
        if (now.kind == Kind::Bool) {
            now.truth = false;
        } else if (now.kind == Kind::Number) {
            number(now, method, schemas);
        } else if (isBinary) {
            const std::string original = serdes::base64Bytes(now.text).value_or(now.text);
            now.text.clear();
            serdes::appendBase64(now.text, m_substitutes.bytes(method, original, false));
        } else if (m_hints.isUuid) {
            now.text = m_substitutes.uuid(method, now.text);
        } else if (method != Method::Pseudonym && std::ranges::binary_search(m_hints.timestamps, now.begin)) {
            now.text = constantOfFormat("date-time");
        } else {
            text(now, method, schemas);
        }
        return true;
    }

    bool group(Value& now, RuleNode& node, const Schemas& schemas) {
        m_substitutes.metGroup(node);
        const bool isObject = now.kind == Kind::Object;
        const auto itemsMin = static_cast<std::size_t>(std::clamp(limit(schemas, "minItems").value_or(0), 0.0, 1e9));
        std::vector<Value> kept;
        kept.reserve(now.children.size());
        for (std::size_t i = 0; i < now.children.size(); ++i) {
            Value& item = now.children[i];
            RuleNode* child = isObject ? m_rules.member(&node, item.name) : m_rules.element(&node, i);
            const Schemas inner = child != nullptr ? inside(schemas, now, i) : Schemas();
            if (!value(item, child, inner))
                return false;
            if (child != nullptr && child->method == Method::Remove) {
                const bool isStructField = connectMember(inner.connect, "field") != nullptr;
                const auto* optional = connectMember(inner.connect, "optional");
                if (isObject ? !isStructField && !SchemaGuide::requiresMember(schemas.place, item.name)
                             : kept.size() + (now.children.size() - i) > itemsMin)
                    continue;
                if (SchemaGuide::allowsType(inner.place, "null") || (optional != nullptr && optional->truth))
                    item = Value().named(item.name);
            }
            kept.push_back(std::move(item));
        }
        now.children = std::move(kept);
        return true;
    }

    bool choice(Value& now, Method method, const Schemas& schemas) {
        auto choices = SchemaGuide::choices(schemas.place);
        std::erase_if(choices, [&now](const Value* each) { return each->kind != now.kind; });
        if (now.kind == Kind::Bool || std::ranges::count(choices, now.text, &Value::text) == 0)
            return false;
        std::vector<std::string_view> symbols;
        for (const auto* each : choices)
            if (std::ranges::count(symbols, each->text) == 0)
                symbols.emplace_back(each->text);
        now.text = m_substitutes.symbol(method, symbols, now.text);
        return true;
    }

    void connectDecimal(Value& now, Method method, std::string_view scale) {
        const std::string unscaled = serdes::base64Bytes(now.text).value_or(std::string());
        now = Value::string({}).named(now.name);
        serdes::appendBase64(now.text, m_substitutes.decimal(method, unscaled, serdes::integerOf(scale).value_or(0)));
    }
    bool connectValue(Value& now, Method method, const Value* schema) {
        using Shape = serdes::ConnectType::Shape;
        using Moment = Substitutes::Moment;
        const auto* type = serdes::findConnectType(connectText(schema, "name"));
        if (type == nullptr)
            return false;
        if (type->shape == Shape::Decimal && now.kind == Kind::Text) {
            connectDecimal(now, method, connectText(schema->find("parameters"), "scale"));
            return true;
        }
        const auto units = now.kind == Kind::Number ? serdes::integerOf(now.text) : std::nullopt;
        if (!units || type->shape == Shape::Decimal)
            return false;
        const auto kind = type->shape == Shape::Date        ? Moment::Date
                          : type->shape == Shape::TimeOfDay ? Moment::TimeOfDay
                                                            : Moment::Instant;
        now.text = std::to_string(m_substitutes.moment(method, kind, *units, type->digits));
        return true;
    }

    void number(Value& now, Method method, const Schemas& schemas) {
        now.text = m_substitutes.number(method, now.text);
        if (schemas.place.empty())
            return;
        const double made = serdes::realOf(now.text).value_or(0);
        const double unit = limit(schemas, "multipleOf").value_or(0);
        const double gap = unit > 0 ? unit : SchemaGuide::allowsType(schemas.place, "integer") ? 1 : 0.001;
        const double low = std::max(limit(schemas, "minimum").value_or(-HUGE_VAL),
                                    limit(schemas, "exclusiveMinimum").value_or(-HUGE_VAL) + gap);
        const double high = std::min(limit(schemas, "maximum").value_or(HUGE_VAL),
                                     limit(schemas, "exclusiveMaximum").value_or(HUGE_VAL) - gap);
        double fitted = made;
        if (made < low || made > high)
            fitted = std::isfinite(high - low) && high > low ? low + std::fmod(std::abs(made), high - low)
                     : made < low                            ? low
                                                             : high;
        if (unit >= 1)
            fitted = std::floor(fitted / unit) * unit + (std::floor(fitted / unit) * unit < low ? unit : 0);
        if (fitted == made)
            return;
        now.text.clear();
        serdes::appendReal(now.text, fitted, false);
    }

    void text(Value& now, Method method, const Schemas& schemas) {
        const std::string original = std::exchange(now.text, {});
        now.text = m_substitutes.text(method, original);
        if (schemas.place.empty())
            return;
        const auto* format = SchemaGuide::keyword(schemas.place, "format");
        const auto* pattern = SchemaGuide::keyword(schemas.place, "pattern");
        const std::string constant = format != nullptr ? constantOfFormat(format->text) : std::string();
        if (method != Method::Pseudonym && !constant.empty())
            now.text = constant;
        else if (method != Method::Pseudonym && pattern != nullptr)
            now.text = blankOfShape(original, method == Method::LastFour && original.size() > 4 ? 4 : 0);
        else if (format != nullptr && (format->text == "uri" || format->text == "hostname"))
            now.text = hostOf(now.text, format->text == "uri");
        if (const auto prefix = pattern != nullptr ? literalPrefix(pattern->text) : std::string_view();
            original.starts_with(prefix) && now.text.size() >= prefix.size())
            now.text.replace(0, prefix.size(), prefix);

        QString fitted = QString::fromStdString(now.text);
        const auto size = [&schemas](std::string_view name, double otherwise) {
            return static_cast<qsizetype>(std::clamp(limit(schemas, name).value_or(otherwise), 0.0, 1e9));
        };
        if (const qsizetype excess = fitted.size() - size("maxLength", 1e9); excess > 0)
            fitted.remove(0, excess); // The end has the domain of an address, or the last four characters.
        // An original that is too short has broken the schema already.
        now.text =
            fitted.rightJustified(std::min<qsizetype>(size("minLength", 0), std::ssize(original)), u'*').toStdString();
    }
    /// "AB-1234" becomes "AA-0000", which most patterns accept.
    static std::string blankOfShape(std::string text, std::size_t kept) {
        for (std::size_t i = 0; i < text.size(); ++i) {
            char& c = text[i];
            if (static_cast<unsigned char>(c) >= 0x80 || (i + kept < text.size() && c >= 'a' && c <= 'z'))
                c = 'a';
            else if (i + kept < text.size() && c >= 'A' && c <= 'Z')
                c = 'A';
            else if (i + kept < text.size() && c >= '0' && c <= '9')
                c = i == 1 && text[0] == '+' ? '1' : '0';
        }
        return text;
    }
    static std::string hostOf(std::string pseudonym, bool asAddress) {
        std::erase_if(pseudonym, [](char c) { return !QChar::isLetterOrNumber(static_cast<unsigned char>(c)); });
        return asAddress ? "https://example.com/" + pseudonym : pseudonym.substr(0, 60) + ".example.com";
    }

    const TreeHints& m_hints;
    const Rewrite& m_rewrite;
    RuleTree& m_rules;
    Substitutes& m_substitutes;
};

} // namespace

bool hasConnectSchema(const serdes::JsonValue& root) {
    const auto* schema = serdes::isEnvelope(root) ? root.find("schema") : nullptr;
    return schema != nullptr && (schema->kind == serdes::JsonValue::Kind::Null || schema->find("type") != nullptr);
}

Obstacle maskTree(const serdes::Editable& message, const TreeHints& hints, const Rewrite& rewrite) {
    if (!message.hasFields())
        return Obstacle::Damaged;
    serdes::JsonValue now = message.value();
    if (!TreeMasking(hints, rewrite).run(now))
        return Obstacle::Embedded;
    // The writer's own error may quote the message.
    const auto bytes = message.write(now);
    if (!bytes)
        return Obstacle::Invalid;
    rewrite.to.append(bytes->constData(), static_cast<std::size_t>(bytes->size()));
    return Obstacle::None;
}

} // namespace models::masking
