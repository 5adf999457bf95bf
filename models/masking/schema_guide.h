#pragma once
// Inside models/masking: what a JSON Schema asks of each place in a message, so that substitutes can be made to fit. It
// only advises: the validator has the last word.

#include "models/masking/rule_tree.h"
#include "models/serdes/json_schema.h"

namespace models::masking {

class SchemaGuide {
public:
    /// All the subschemas that may apply to one place, including every alternative.
    using Place = std::vector<const serdes::JsonValue*>;

    SchemaGuide(const serdes::JsonSchema& schema, RuleTree& rules);
    SchemaGuide(const SchemaGuide&) = delete;
    SchemaGuide& operator=(const SchemaGuide&) = delete;

    /// Whether the rules cannot make a message invalid, because the schema asks only for types where they reach.
    [[nodiscard]] bool isIndifferent() const { return m_isIndifferent; }
    [[nodiscard]] Place root() const;
    [[nodiscard]] Place member(const Place& place, std::string_view name) const;
    [[nodiscard]] Place element(const Place& place, std::size_t index) const;

    /// The first value of this keyword, or null.
    static const serdes::JsonValue* keyword(const Place& place, std::string_view name);
    static bool requiresMember(const Place& place, std::string_view name);
    static bool allowsType(const Place& place, std::string_view type);
    /// The values of all "enum" and "const" keywords.
    static Place choices(const Place& place);

private:
    void expand(const serdes::JsonValue* schema, Place& into, int depth = 0) const;
    [[nodiscard]] const serdes::JsonValue* resolve(const serdes::JsonValue& from, const std::string& reference) const;
    bool asksOnlyForTypes(const Place& place, RuleTree& rules, RuleNode* node, int depth, int& budget) const;

    std::vector<std::pair<std::string, serdes::JsonValue>> m_documents; ///< The schema, then its references by name.
    std::map<const serdes::JsonValue*, const serdes::JsonValue*> m_documentOf; ///< For each subschema with a "$ref".
    bool m_isIndifferent = false;
};

} // namespace models::masking
