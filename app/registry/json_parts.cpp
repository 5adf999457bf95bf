#include "app/registry/json_parts.h"

#include "app/registry/request.h"

#include <algorithm>
#include <charconv>
#include <re2/re2.h>

namespace app::registry {

namespace {

/// Keywords other than these, the combinators and $ref are annotations, or are not compared.
bool isConstraint(std::string_view name) {
    static const std::set<std::string_view> names{"type",
                                                  "enum",
                                                  "const",
                                                  "not",
                                                  "if",
                                                  "minLength",
                                                  "maxLength",
                                                  "pattern",
                                                  "minimum",
                                                  "maximum",
                                                  "exclusiveMinimum",
                                                  "exclusiveMaximum",
                                                  "multipleOf",
                                                  "properties",
                                                  "patternProperties",
                                                  "required",
                                                  "additionalProperties",
                                                  "unevaluatedProperties",
                                                  "minProperties",
                                                  "maxProperties",
                                                  "dependencies",
                                                  "dependentRequired",
                                                  "dependentSchemas",
                                                  "items",
                                                  "prefixItems",
                                                  "additionalItems",
                                                  "unevaluatedItems",
                                                  "minItems",
                                                  "maxItems",
                                                  "uniqueItems",
                                                  "contains",
                                                  "minContains",
                                                  "maxContains",
                                                  "propertyNames",
                                                  "format"};
    return names.contains(name);
}

const Json* followPointer(const Json& document, const std::string& path) {
    const Json* now = &document;
    for (std::size_t begin = path.starts_with('/') ? 1 : 0; begin < path.size();) {
        const auto end = std::min(path.find('/', begin), path.size());
        const auto decoded = pathSegments(path.substr(begin, end - begin)); // it is part of a URI
        std::string key = decoded.empty() ? std::string() : decoded.front();
        for (const auto& [from, to] : {std::pair{"~1", "/"}, std::pair{"~0", "~"}})
            for (auto at = key.find(from); at != std::string::npos; at = key.find(from, at + 1))
                key.replace(at, std::string_view(from).size(), to);
        std::size_t index = 0;
        const auto number = std::from_chars(key.data(), key.data() + key.size(), index);
        if (now->is_object() && now->contains(key))
            now = &now->at(key);
        else if (now->is_array() && number.ec == std::errc{} && number.ptr == key.data() + key.size() &&
                 index < now->size())
            now = &now->at(index);
        else
            return nullptr;
        begin = end + 1;
    }
    return now;
}

/// Returns the schema that the $ref of `schema` names.
SchemaPart referencedBy(const SchemaPart& schema) {
    if (!schema["$ref"].is_string())
        return schema.anything();
    const std::string text = schema["$ref"].get<std::string>();
    const auto hash = text.find('#');
    const Json* document = schema.document;
    if (const std::string name = text.substr(0, hash); !name.empty()) {
        const auto& references = schema.documents->references;
        const auto other = std::ranges::find_if(references, [&name](const auto& each) {
            return each.first == name || name.ends_with('/' + each.first) || each.first.ends_with('/' + name);
        });
        if (other == references.end())
            return schema.anything();
        document = &other->second;
    }
    const Json* target = followPointer(*document, hash == std::string::npos ? std::string() : text.substr(hash + 1));
    return target != nullptr ? SchemaPart{schema.documents, document, target} : schema.anything();
}

/// Up to draft 7, the keywords beside a $ref are ignored.
bool ignoresSiblingsOfRef(const Json& document) {
    const auto& draft = keyword(document, "$schema");
    return !draft.is_string() || !draft.get<std::string>().contains("/draft/20");
}

std::string typeOfValue(const Json& value) {
    return value.is_number_integer() ? "integer" : value.type_name();
}

} // namespace

const Json& keyword(const Json& schema, std::string_view name) {
    static const Json none;
    const auto found = schema.find(std::string(name));
    return found == schema.end() ? none : *found;
}

std::string jsonExcerpt(const Json& value) {
    return value.dump(-1, ' ', false, Json::error_handler_t::replace).substr(0, 200);
}

std::vector<SchemaPart> SchemaPart::parts() const {
    if (kind != Kind::Whole)
        return {*this};
    std::vector<SchemaPart> found;
    std::set<const Json*> seen;
    std::vector<SchemaPart> todo{*this};
    for (std::size_t i = 0; i < todo.size(); ++i) {
        const SchemaPart schema = todo[i];
        const auto add = [&](Kind partKind) {
            found.push_back({schema.documents, schema.document, schema.json, partKind});
        };
        if (!seen.insert(schema.json).second)
            continue;
        if (*schema.json == false)
            add(Kind::Keywords);
        if (!schema.json->is_object())
            continue;
        if (schema["$ref"].is_string()) {
            todo.push_back(referencedBy(schema));
            if (ignoresSiblingsOfRef(*schema.document))
                continue;
        }
        if (std::ranges::any_of(schema.json->items(), [](const auto& each) { return isConstraint(each.key()); }))
            add(Kind::Keywords);
        if (schema["anyOf"].is_array())
            add(Kind::AnyOf);
        if (schema["oneOf"].is_array())
            add(Kind::OneOf);
        if (schema["allOf"].is_array())
            for (const auto& each : schema["allOf"])
                todo.push_back(schema.child(each));
    }
    return found;
}

bool SchemaPart::hasDefault() const {
    std::set<const Json*> seen;
    for (SchemaPart schema = *this; seen.insert(schema.json).second; schema = referencedBy(schema))
        if (schema.json->contains("default"))
            return true;
    return false;
}

Json SchemaPart::values() const {
    Json listed = json->contains("const") ? Json::array({json->at("const")}) : (*this)["enum"];
    if (!listed.is_array())
        return Json::array();
    if (!onlyType.empty())
        std::erase_if(listed.get_ref<Json::array_t&>(), [this](const Json& value) {
            return typeOfValue(value) != onlyType && !(value.is_number() && onlyType == "number");
        });
    return listed;
}

std::set<std::string> SchemaPart::types() const {
    if (!onlyType.empty())
        return {onlyType};
    std::set<std::string> names;
    for (const auto& each : (*this)["type"]) // a single value iterates over itself
        if (each.is_string())
            names.insert(each.get<std::string>());
    if (names.empty())
        for (const auto& value : values())
            names.insert(typeOfValue(value));
    return names;
}

ObjectShape::ObjectShape(const SchemaPart& schema)
    : owner(schema)
    , rest(schema.child(schema["additionalProperties"])) {
    const auto declare = [this](const SchemaPart& from, bool always) {
        if (from["properties"].is_object())
            for (const auto& [name, each] : from["properties"].items())
                properties.emplace(name, always ? from.child(each) : from.anything());
        for (const auto& name : from["required"])
            if (always && name.is_string())
                required.insert(name.get<std::string>());
    };
    declare(schema, true);
    if (!rest.json->is_null() || schema["unevaluatedProperties"].is_null())
        return;
    // Unlike additionalProperties, this keyword also sees the properties that subschemas declare. What a branch of a
    // choice says about one of them does not always hold.
    rest = schema.child(schema["unevaluatedProperties"]);
    auto todo = schema.child(*schema.json).parts();
    const std::size_t unconditional = todo.size();
    std::set<const Json*> seen;
    for (std::size_t i = 0; i < todo.size(); ++i) {
        const SchemaPart part = todo[i];
        if (!part.isChoice())
            declare(part, i < unconditional);
        else if (seen.insert(&part.branches()).second)
            for (const auto& branch : part.branches())
                std::ranges::copy(part.child(branch).parts(), std::back_inserter(todo));
    }
}

std::vector<SchemaPart> ObjectShape::patternsFor(const std::string& name) const {
    std::vector<SchemaPart> found;
    if (!owner["patternProperties"].is_object())
        return found;
    for (const auto& [pattern, each] : owner["patternProperties"].items()) {
        constexpr std::size_t kKeptMax = 32; // Each can take 8 MB.
        const auto kept = compiled.contains(pattern) ? compiled.at(pattern)
                                                     : std::make_shared<const re2::RE2>(pattern, re2::RE2::Quiet);
        if (compiled.size() < kKeptMax)
            compiled.emplace(pattern, kept);
        const re2::RE2& expression = *kept;
        if (!expression.ok()) // it may or may not match, so both must hold
            found.insert(found.end(), {owner.child(each), rest});
        else if (re2::RE2::PartialMatch(name, expression))
            found.push_back(owner.child(each));
    }
    return found;
}

ArrayShape::ArrayShape(const SchemaPart& schema)
    : rest(schema.anything()) {
    if (const auto& listed = schema[schema["items"].is_array() ? "items" : "prefixItems"]; listed.is_array())
        for (const auto& each : listed)
            prefix.push_back(schema.child(each));
    // additionalItems has no effect unless items is a list.
    for (const char* name : {schema["items"].is_array() ? "additionalItems" : "items", "unevaluatedItems"})
        if (rest.json->is_null() && !schema[name].is_array())
            rest = schema.child(schema[name]);
}

} // namespace app::registry
