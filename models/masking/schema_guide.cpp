#include "models/masking/schema_guide.h"

#include <QUrl>
#include <algorithm>

namespace models::masking {

using serdes::JsonValue;

namespace {

constexpr int kGuideDepthMax = 32;
constexpr std::size_t kSubschemasMax = 256;

const JsonValue* memberOf(const JsonValue* object, std::string_view name) {
    return object != nullptr ? object->find(name) : nullptr;
}

void noteReferences(const JsonValue& value, const JsonValue& document,
                    std::map<const JsonValue*, const JsonValue*>& documentOf) {
    if (value.find("$ref") != nullptr)
        documentOf[&value] = &document;
    for (const auto& child : value.children)
        noteReferences(child, document, documentOf);
}

/// Whether a keyword holds for every substitute of the same type, provided that nothing is removed.
bool isHarmless(const JsonValue& keyword, const RuleNode& node) {
    static constexpr std::string_view kHarmless[] = {"type",        "properties",  "required",  "additionalProperties",
                                                     "title",       "description", "default",   "examples",
                                                     "$id",         "$schema",     "$comment",  "$defs",
                                                     "definitions", "$ref",        "javaType",  "readOnly",
                                                     "minItems",    "maxItems",    "deprecated"};
    static constexpr std::string_view kKeptFormats[] = {"email", "uuid", "date", "date-time", "ipv4"};
    if (keyword.name == "format")
        return node.scalarMethod.value_or(Method::Pseudonym) == Method::Pseudonym &&
               std::ranges::count(kKeptFormats, keyword.text) > 0;
    if (keyword.name == "items")
        return keyword.kind == JsonValue::Kind::Object;
    return keyword.name.starts_with("connect.") || std::ranges::count(kHarmless, keyword.name) > 0;
}

} // namespace

SchemaGuide::SchemaGuide(const serdes::JsonSchema& schema, RuleTree& rules) {
    m_documents.resize(static_cast<std::size_t>(schema.references().size()) + 1);
    serdes::readJson(schema.text(), &m_documents[0].second);
    std::size_t index = 1;
    for (const auto& reference : schema.references()) {
        m_documents[index].first = reference.name.toStdString();
        serdes::readJson(reference.text, &m_documents[index++].second);
    }
    for (const auto& document : m_documents)
        noteReferences(document.second, document.second, m_documentOf);
    int budget = 10'000;
    m_isIndifferent = asksOnlyForTypes(root(), rules, rules.root(), 0, budget);
}

bool SchemaGuide::asksOnlyForTypes(const Place& place, RuleTree& rules, RuleNode* node, int depth, int& budget) const {
    if (node == nullptr || place.empty())
        return true;
    if (depth > kGuideDepthMax || --budget < 0 || node->scalarMethod == Method::Remove)
        return false;
    for (const auto* schema : place) {
        if (!std::ranges::all_of(schema->children, [node](const JsonValue& each) { return isHarmless(each, *node); }))
            return false;
        if (const auto* reference = schema->find("$ref"); reference != nullptr && !resolve(*schema, reference->text))
            return false;
        if (const auto* others = schema->find("additionalProperties"); others != nullptr && others->isGroup())
            return false;
        if (const auto* properties = schema->find("properties"))
            for (const auto& property : properties->children)
                if (!asksOnlyForTypes(member(place, property.name), rules, rules.member(node, property.name), depth + 1,
                                      budget))
                    return false;
        if (const auto* required = schema->find("required"))
            for (const auto& name : required->children)
                if (const auto* child = rules.member(node, name.text);
                    child != nullptr && child->method == Method::Remove)
                    return false;
    }
    if (keyword(place, "items") == nullptr && keyword(place, "minItems") == nullptr)
        return true;
    return !node->namesElements() &&
           asksOnlyForTypes(element(place, 0), rules, rules.element(node, 0), depth + 1, budget);
}

const JsonValue* SchemaGuide::resolve(const JsonValue& from, const std::string& reference) const {
    const auto hash = std::min(reference.find('#'), reference.size());
    const std::string address = reference.substr(0, hash);
    const JsonValue* at = address.empty() ? m_documentOf.at(&from) : nullptr;
    for (const auto& [name, document] : m_documents)
        if (const auto* id = document.find("$id"); at == nullptr && (name == address || (id && id->text == address)))
            at = &document;
    const QString pointer =
        QUrl::fromPercentEncoding(QByteArray::fromStdString(reference.substr(std::min(hash + 1, reference.size()))));
    for (QString step : pointer.split(u'/', Qt::SkipEmptyParts))
        at = memberOf(at, step.replace(QLatin1String("~1"), QLatin1String("/"))
                              .replace(QLatin1String("~0"), QLatin1String("~"))
                              .toStdString());
    return at;
}

void SchemaGuide::expand(const JsonValue* schema, Place& into, int depth) const {
    if (schema == nullptr || schema->kind != JsonValue::Kind::Object || depth > kGuideDepthMax ||
        into.size() >= kSubschemasMax || std::ranges::count(into, schema) > 0)
        return;
    into.push_back(schema);
    if (const auto* reference = schema->find("$ref"))
        expand(resolve(*schema, reference->text), into, depth + 1);
    for (const char* name : {"allOf", "anyOf", "oneOf"})
        if (const auto* list = schema->find(name))
            for (const auto& each : list->children)
                expand(&each, into, depth + 1);
}

SchemaGuide::Place SchemaGuide::root() const {
    Place place;
    expand(&m_documents[0].second, place);
    return place;
}

SchemaGuide::Place SchemaGuide::member(const Place& place, std::string_view name) const {
    Place inner;
    for (const auto* schema : place) {
        const auto* property = memberOf(schema->find("properties"), name);
        expand(property != nullptr ? property : schema->find("additionalProperties"), inner);
    }
    return inner;
}

SchemaGuide::Place SchemaGuide::element(const Place& place, std::size_t index) const {
    Place inner;
    for (const auto* schema : place) {
        const auto* items = schema->find("items");
        const auto* tuple =
            items != nullptr && items->kind == JsonValue::Kind::Array ? items : schema->find("prefixItems");
        expand(tuple != nullptr && index < tuple->children.size() ? &tuple->children[index] : items, inner);
    }
    return inner;
}

const JsonValue* SchemaGuide::keyword(const Place& place, std::string_view name) {
    for (const auto* schema : place)
        if (const auto* found = schema->find(name))
            return found;
    return nullptr;
}

bool SchemaGuide::requiresMember(const Place& place, std::string_view name) {
    return std::ranges::any_of(place, [name](const JsonValue* schema) {
        const auto* required = schema->find("required");
        return required != nullptr && std::ranges::count(required->children, name, &JsonValue::text) > 0;
    });
}

bool SchemaGuide::allowsType(const Place& place, std::string_view type) {
    return std::ranges::any_of(place, [type](const JsonValue* schema) {
        const auto* types = schema->find("type");
        return types != nullptr &&
               (types->text == type || std::ranges::count(types->children, type, &JsonValue::text) > 0);
    });
}

SchemaGuide::Place SchemaGuide::choices(const Place& place) {
    Place values;
    for (const auto* schema : place) {
        if (const auto* constant = schema->find("const"))
            values.push_back(constant);
        if (const auto* list = schema->find("enum"))
            std::ranges::transform(list->children, std::back_inserter(values),
                                   [](const JsonValue& each) { return &each; });
    }
    return values;
}

} // namespace models::masking
