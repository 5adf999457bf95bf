#pragma once
// Takes a JSON Schema apart for comparing. A value must satisfy all parts of a schema: its own keywords, its anyOf, its
// oneOf, and the parts of its $ref and of each schema in its allOf.

#include <map>
#include <memory>
#include <nlohmann/json.hpp>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace re2 {
class RE2;
}

namespace app::registry {

using Json = nlohmann::ordered_json;

/// A schema and the schemas that it references, by name.
struct JsonDocuments {
    Json root;
    std::map<std::string, Json> references;
};

/// Returns null if `schema` has no such keyword.
const Json& keyword(const Json& schema, std::string_view name);
/// Returns the start of a value's text, for a message.
std::string jsonExcerpt(const Json& value);

/// A subschema, or one part of it. It points into JsonDocuments, which must outlive it.
struct SchemaPart {
    enum class Kind { Whole, Keywords, AnyOf, OneOf };

    const JsonDocuments* documents = nullptr;
    const Json* document = nullptr; ///< the one that "#" means here
    const Json* json = nullptr;     ///< JSON's null allows anything, like true
    Kind kind = Kind::Whole;
    std::string onlyType = {}; ///< if set, this stands only for the values of that type

    const Json& operator[](std::string_view name) const { return keyword(*json, name); }
    [[nodiscard]] SchemaPart child(const Json& subschema) const { return {documents, document, &subschema}; }
    [[nodiscard]] SchemaPart anything() const { return child(keyword({}, {})); }
    [[nodiscard]] bool isChoice() const { return kind == Kind::AnyOf || kind == Kind::OneOf; }
    [[nodiscard]] const Json& branches() const { return (*this)[kind == Kind::AnyOf ? "anyOf" : "oneOf"]; }

    /// Returns no parts if the schema allows anything. A $ref that leads nowhere allows anything.
    [[nodiscard]] std::vector<SchemaPart> parts() const;
    [[nodiscard]] bool hasDefault() const;
    /// Returns the values of const or enum; none if values are not listed.
    [[nodiscard]] Json values() const;
    /// Returns the allowed types; none if any is allowed.
    [[nodiscard]] std::set<std::string> types() const;
};

/// What a schema says about the properties of an object.
struct ObjectShape {
    explicit ObjectShape(const SchemaPart& schema);
    /// Returns the schemas in patternProperties that apply to a property.
    [[nodiscard]] std::vector<SchemaPart> patternsFor(const std::string& name) const;

    SchemaPart owner;
    SchemaPart rest; ///< additionalProperties, or else unevaluatedProperties
    std::map<std::string, SchemaPart> properties;
    std::set<std::string> required;
    mutable std::map<std::string, std::shared_ptr<const re2::RE2>> compiled; ///< The patterns that have been needed.
};

/// What a schema says about the items of an array, in the keywords of any draft.
struct ArrayShape {
    explicit ArrayShape(const SchemaPart& schema);
    [[nodiscard]] const SchemaPart& at(std::size_t index) const { return index < prefix.size() ? prefix[index] : rest; }

    std::vector<SchemaPart> prefix;
    SchemaPart rest;
};

} // namespace app::registry
