// The outline of a JSON Schema. "$ref" and "allOf" are merged into one type; "oneOf" and "anyOf" become a Choice.
// Conditions such as "if" and "not" are left to the validator.
#include "models/serdes/number_parse.h"
#include "models/serdes/outline.h"

#include <QUrl>
#include <algorithm>
#include <cmath>
#include <map>

namespace models::serdes {
namespace {

class JsonOutliner {
public:
    using Resolver = std::function<const JsonValue*(const std::string&)>;
    explicit JsonOutliner(const Resolver& resolve)
        : m_resolve(resolve) {}

    Outline run(const JsonValue& document) {
        m_outline.root = typeOf({{&document, &document}});
        // A queue instead of recursion, because chains of references can be long.
        for (std::size_t i = 0; i < m_pending.size(); ++i) {
            const auto [index, rules] = m_pending[i];
            OutlineType type = describe(rules);
            m_outline.types[static_cast<std::size_t>(index)] = std::move(type);
        }
        m_outline.measure();
        return std::move(m_outline);
    }

private:
    using Kind = OutlineType::Kind;
    using Json = JsonValue::Kind;
    static constexpr std::size_t kTypesMax = 20'000;
    static constexpr std::size_t kRulesMax = 200;

    /// A subschema, and the document in which its "#" references are resolved.
    struct Rule {
        const JsonValue* schema = nullptr;
        const JsonValue* document = nullptr;
        bool isDecided = false; ///< One of its alternatives is chosen already.
        auto operator<=>(const Rule&) const = default;
    };
    using Rules = std::vector<Rule>; ///< All of them apply to one value.

    int add(OutlineType type) {
        m_outline.types.push_back(std::move(type));
        return static_cast<int>(m_outline.types.size()) - 1;
    }

    int typeOf(const Rules& rules) {
        if (const auto known = m_known.find(rules); known != m_known.end())
            return known->second;
        const int index = add({});
        m_known.emplace(rules, index);
        if (m_outline.types.size() < kTypesMax)
            m_pending.emplace_back(index, rules);
        return index;
    }

    static const JsonValue* findAnchor(const JsonValue& within, const std::string& name) {
        for (const auto& [keyword, text] : {std::pair("$anchor", name), std::pair("$id", '#' + name)})
            if (const auto* anchor = within.find(keyword); anchor != nullptr && anchor->text == text)
                return &within;
        for (const auto& child : within.children)
            if (const auto* found = findAnchor(child, name))
                return found;
        return nullptr;
    }

    [[nodiscard]] Rule follow(const std::string& reference, const JsonValue* document) const {
        const auto hash = std::min(reference.find('#'), reference.size());
        if (const auto* own = document->find("$id");
            hash > 0 && (own == nullptr || own->text != reference.substr(0, hash)))
            document = m_resolve(reference.substr(0, hash));
        const QString fragment = QUrl::fromPercentEncoding(QByteArray::fromStdString(reference.substr(hash)).mid(1));
        if (document == nullptr || (!fragment.isEmpty() && !fragment.startsWith(u'/')))
            return {document != nullptr ? findAnchor(*document, fragment.toStdString()) : nullptr, document};
        const JsonValue* at = document;
        for (QString step : fragment.split(u'/').mid(1)) {
            step.replace(QLatin1String("~1"), QLatin1String("/")).replace(QLatin1String("~0"), QLatin1String("~"));
            at = at != nullptr ? at->child(step.toStdString()) : nullptr;
        }
        return {at, document};
    }

    /// Adds what the rules refer to with "$ref" and "allOf".
    [[nodiscard]] Rules expanded(Rules rules) const {
        const auto include = [&rules](const Rule& rule) {
            if (rule.schema != nullptr && rules.size() < kRulesMax &&
                std::ranges::find(rules, rule.schema, &Rule::schema) == rules.end())
                rules.push_back(rule);
        };
        for (std::size_t i = 0; i < rules.size(); ++i) {
            const Rule rule = rules[i];
            if (const auto* reference = rule.schema->find("$ref"))
                include(follow(reference->text, rule.document));
            if (const auto* all = rule.schema->find("allOf"))
                for (const auto& part : all->children)
                    include({&part, rule.document});
        }
        return rules;
    }

    static const JsonValue* first(const Rules& rules, std::string_view keyword) {
        for (const auto& rule : rules)
            if (const auto* found = rule.schema->find(keyword))
                return found;
        return nullptr;
    }

    /// The subschemas that the rules have under a keyword.
    static Rules under(const Rules& rules, std::string_view keyword) {
        Rules found;
        for (const auto& rule : rules)
            if (const auto* inner = rule.schema->find(keyword); inner != nullptr && inner->kind != Json::Array)
                found.push_back({inner, rule.document});
        return found;
    }

    /// The strictest of the rules' numbers under a keyword.
    static std::optional<double> bound(const Rules& rules, std::string_view keyword, bool isLower) {
        std::optional<double> strictest;
        for (const auto& rule : rules) {
            const auto* given = rule.schema->find(keyword);
            const auto number = given != nullptr && given->kind == Json::Number ? realOf(given->text) : std::nullopt;
            if (number && (!strictest || (*number > *strictest) == isLower))
                strictest = number;
        }
        return strictest;
    }

    static void limitLength(OutlineType& type, const Rules& rules, std::string_view least, std::string_view most) {
        constexpr double kLengthMax = 1e9;
        type.lengthMin = static_cast<qint64>(std::clamp(bound(rules, least, true).value_or(0), 0.0, kLengthMax));
        if (const auto limit = bound(rules, most, false))
            type.lengthMax = static_cast<qint64>(std::clamp(*limit, 0.0, kLengthMax));
    }

    static OutlineType numberType(const Rules& rules, bool isInteger) {
        OutlineType type{.kind = isInteger ? Kind::Integer : Kind::Number};
        if (const auto* step = first(rules, "multipleOf")) {
            type.multipleOf = std::max(0.0, realOf(step->text).value_or(0));
            type.scale = decimalsOf(step->text);
        }
        const auto limit = [&](std::string_view inclusive, std::string_view exclusive, bool isLower) {
            auto included = bound(rules, inclusive, isLower), excluded = bound(rules, exclusive, isLower);
            if (const auto* flag = first(rules, exclusive); flag != nullptr && flag->truth) // draft 4
                excluded = included;
            if (excluded && (!included || *excluded == *included || (*excluded > *included) == isLower))
                included = *excluded + (isLower ? 1 : -1) * std::max(1e-6, std::abs(*excluded) * 1e-12);
            return included;
        };
        type.minimum = limit("minimum", "exclusiveMinimum", true);
        type.maximum = limit("maximum", "exclusiveMaximum", false);
        return type;
    }

    static OutlineType textType(const Rules& rules) {
        static const std::map<std::string_view, Kind> kFormats{{"uuid", Kind::Uuid},
                                                               {"date", Kind::Date},
                                                               {"time", Kind::Time},
                                                               {"date-time", Kind::Timestamp},
                                                               {"duration", Kind::Duration}};
        OutlineType type{.kind = Kind::Text};
        limitLength(type, rules, "minLength", "maxLength");
        if (const auto* format = first(rules, "format"))
            type.format = format->text;
        if (const auto* pattern = first(rules, "pattern"))
            type.pattern = pattern->text;
        const auto* encoding = first(rules, "contentEncoding");
        if (const auto known = kFormats.find(type.format); known != kFormats.end() && type.pattern.empty()) {
            type.kind = known->second;
            type.format = type.kind == Kind::Time ? "zoned" : "";
        } else if (encoding != nullptr && encoding->text == "base64" && type.lengthMin == 0 && !type.lengthMax) {
            type.kind = Kind::Bytes;
        }
        return type;
    }

    OutlineType listType(const Rules& rules) {
        OutlineType type{.kind = Kind::List};
        limitLength(type, rules, "minItems", "maxItems");
        const auto* unique = first(rules, "uniqueItems");
        type.hasUniqueItems = unique != nullptr && unique->truth;
        Rules items = under(rules, "items");
        for (const auto& rule : rules)
            for (const auto* keyword : {"prefixItems", "items"})
                if (const auto* tuple = rule.schema->find(keyword);
                    tuple != nullptr && tuple->kind == Json::Array && type.branches.empty())
                    for (const auto& element : tuple->children)
                        type.branches.push_back(typeOf({{&element, rule.document}}));
        if (const Rules contained = under(rules, "contains"); !contained.empty()) {
            items.insert(items.end(), contained.begin(), contained.end());
            type.lengthMin = std::max<qint64>(1, type.lengthMin);
        }
        type.items = typeOf(items);
        return type;
    }

    OutlineType objectType(const Rules& rules) {
        std::vector<std::string> names;
        std::map<std::string, Rules> properties;
        std::map<std::string, bool> required;
        const auto note = [&](const std::string& name) -> Rules& {
            if (!properties.contains(name))
                names.push_back(name);
            return properties[name];
        };
        for (const auto& rule : under(rules, "properties"))
            for (const auto& property : rule.schema->children)
                note(property.name).push_back({&property, rule.document});
        for (const auto& rule : rules)
            if (const auto* list = rule.schema->find("required"))
                for (const auto& name : list->children) {
                    note(name.text);
                    required[name.text] = true;
                }
        const Rules others = under(rules, "additionalProperties");
        if (names.empty() && !others.empty() && others.front().schema->kind == Json::Object) {
            OutlineType type{.kind = Kind::Map, .items = typeOf(others)};
            limitLength(type, rules, "minProperties", "maxProperties");
            if (const Rules keys = expanded(under(rules, "propertyNames")); !keys.empty())
                type.keys = first(keys, "enum") != nullptr ? typeOf(keys) : add(textType(keys));
            return type;
        }
        OutlineType type{.kind = Kind::Record};
        for (const auto& name : names)
            type.fields.push_back({name, typeOf(properties[name].empty() ? others : properties[name]), required[name]});
        return type;
    }

    OutlineType namedType(const Rules& rules, const std::string& name) {
        OutlineType type;
        if (name == "null")
            type.kind = Kind::Null;
        else if (name == "boolean")
            type.kind = Kind::Bool;
        else if (name == "integer" || name == "number")
            type = numberType(rules, name == "integer");
        else if (name == "string")
            type = textType(rules);
        else if (name == "array")
            type = listType(rules);
        else if (name == "object")
            type = objectType(rules);
        type.label = name;
        return type;
    }

    /// The types that all rules allow. Without "type", the other keywords tell what is meant.
    static std::vector<std::string> typeNames(const Rules& rules) {
        std::optional<std::vector<std::string>> allowed;
        for (const auto& rule : rules) {
            const auto* given = rule.schema->find("type");
            if (given == nullptr)
                continue;
            std::vector<std::string> names;
            for (const auto& one : given->isGroup() ? given->children : std::vector{*given}) {
                const auto has = [&allowed](std::string_view name) { return std::ranges::count(*allowed, name) > 0; };
                if (!allowed || has(one.text))
                    names.push_back(one.text);
                else if ((one.text == "integer" && has("number")) || (one.text == "number" && has("integer")))
                    names.emplace_back("integer");
            }
            allowed = names;
        }
        if (allowed)
            return *allowed;
        for (const auto& [keyword, name] :
             {std::pair("properties", "object"), std::pair("required", "object"), std::pair("items", "array"),
              std::pair("prefixItems", "array"), std::pair("pattern", "string"), std::pair("format", "string"),
              std::pair("minLength", "string"), std::pair("minimum", "number"), std::pair("maximum", "number")})
            if (first(rules, keyword) != nullptr)
                return {name};
        return {};
    }

    OutlineType describe(const Rules& given) {
        Rules rules = expanded(given);
        if (std::ranges::any_of(
                rules, [](const Rule& rule) { return rule.schema->kind == Json::Bool && !rule.schema->truth; }))
            return {.kind = Kind::Opaque};
        OutlineType type = describeAlternatives(rules);
        if (const auto* title = first(rules, "title"); title != nullptr && type.kind != Kind::Choice)
            type.label = title->text;
        if (const auto* examples = first(rules, "examples"))
            type.examples = examples->children;
        return type;
    }

    OutlineType describeAlternatives(Rules& rules) {
        if (const auto* constant = first(rules, "const"))
            return {.kind = Kind::Enum, .symbols = {*constant}};
        if (const auto* symbols = first(rules, "enum"))
            return {.kind = Kind::Enum, .symbols = symbols->children};
        OutlineType choice{.kind = Kind::Choice};
        for (auto& rule : rules) {
            const auto* alternatives = rule.schema->find("oneOf");
            if (alternatives == nullptr)
                alternatives = rule.schema->find("anyOf");
            if (alternatives == nullptr || alternatives->children.empty() || std::exchange(rule.isDecided, true))
                continue;
            for (const auto& alternative : alternatives->children) {
                Rules branch = rules;
                if (branch.size() < kRulesMax)
                    branch.push_back({&alternative, rule.document});
                choice.branches.push_back(typeOf(branch));
            }
            return choice;
        }
        const auto names = typeNames(rules);
        if (names.size() <= 1)
            return names.empty() ? OutlineType() : namedType(rules, names.front());
        for (const auto& name : names)
            choice.branches.push_back(add(namedType(rules, name)));
        return choice;
    }

    const Resolver& m_resolve;
    Outline m_outline;
    std::map<Rules, int> m_known;
    std::vector<std::pair<int, Rules>> m_pending;
};

} // namespace

Outline outlineOfJsonSchema(const JsonValue& document,
                            const std::function<const JsonValue*(const std::string& address)>& resolve) {
    return JsonOutliner(resolve).run(document);
}

} // namespace models::serdes
