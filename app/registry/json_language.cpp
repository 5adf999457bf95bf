// Parses a JSON Schema and rejects the mistakes that no validator forgives. json_comparison.h compares two of them.
#include "app/registry/json_comparison.h"
#include "app/registry/schema_language.h"

#include <algorithm>
#include <fmt/format.h>
#include <map>
#include <nlohmann/json.hpp>

namespace app::registry {

using broker::ErrorCode;
using broker::fail;
using Json = nlohmann::ordered_json;

namespace {

constexpr int kJsonNestingMax = 200;
constexpr std::string_view kTypes[] = {"null", "boolean", "object", "array", "number", "string", "integer"};

class JsonSchema : public Schema {
public:
    explicit JsonSchema(JsonDocuments documents)
        : m_documents(std::move(documents)) {
        m_text = m_documents.root.dump(-1, ' ', false, Json::error_handler_t::replace);
        m_identity = m_text;
    }
    [[nodiscard]] std::string normalized() const override {
        return nlohmann::json::parse(m_text, nullptr, false).dump(); // this kind of JSON sorts its keys
    }
    [[nodiscard]] std::vector<std::string> cannotRead(const Schema& writer) const override {
        return compare(writer, JsonPolicy::Strict);
    }
    [[nodiscard]] std::vector<std::string> cannotReadLeniently(const Schema& writer) const override {
        return compare(writer, JsonPolicy::Lenient);
    }

private:
    [[nodiscard]] std::vector<std::string> compare(const Schema& writer, JsonPolicy policy) const {
        const auto* other = dynamic_cast<const JsonSchema*>(&writer);
        if (other == nullptr)
            return {"the earlier schema is not JSON Schema"};
        return compareJsonSchemas(m_documents, other->m_documents, policy);
    }

    const JsonDocuments m_documents;
};

/// The mistakes that no validator would forgive; empty = none.
std::string problemOf(const Json& schema, int depth) {
    if (depth > kJsonNestingMax)
        return fmt::format("its schemas are nested more than {} levels deep", kJsonNestingMax);
    if (schema.is_boolean())
        return {};
    if (!schema.is_object())
        return fmt::format("{} is not a schema", jsonExcerpt(schema));
    const auto& type = keyword(schema, "type");
    for (const auto& each : type.is_array() ? type : type.is_null() ? Json::array() : Json::array({type}))
        if (!each.is_string() || std::ranges::find(kTypes, each.get<std::string>()) == std::end(kTypes))
            return fmt::format("{} is not a JSON type", jsonExcerpt(each));
    if (const auto& required = keyword(schema, "required");
        !required.is_null() && !required.is_array() && !required.is_boolean())
        return "required is not an array";
    for (const char* key : {"properties", "patternProperties", "definitions", "$defs"}) {
        const auto& inner = keyword(schema, key);
        if (inner.is_null())
            continue;
        if (!inner.is_object())
            return fmt::format("{} is not an object", key);
        for (const auto& [name, each] : inner.items())
            if (auto why = problemOf(each, depth + 1); !why.empty())
                return fmt::format("{}: {}", name, why);
    }
    for (const char* key : {"anyOf", "oneOf", "allOf"}) {
        const auto& inner = keyword(schema, key);
        if (!inner.is_null() && !inner.is_array())
            return fmt::format("{} is not an array", key);
        for (const auto& each : inner.is_array() ? inner : Json::array())
            if (auto why = problemOf(each, depth + 1); !why.empty())
                return why;
    }
    return {};
}

} // namespace

broker::Result<SchemaPointer> parseJson(const std::string& text, const std::vector<NamedText>& references) {
    Json root = Json::parse(text, nullptr, false);
    if (root.is_discarded())
        return fail(ErrorCode::InvalidArgument, "it is not JSON");
    if (auto why = problemOf(root, 0); !why.empty())
        return fail(ErrorCode::InvalidArgument, std::move(why));
    std::map<std::string, Json> others;
    for (const auto& reference : references)
        if (Json other = Json::parse(reference.text, nullptr, false); !other.is_discarded())
            others.emplace(reference.name, std::move(other));
    return std::make_shared<JsonSchema>(JsonDocuments{std::move(root), std::move(others)});
}

} // namespace app::registry
