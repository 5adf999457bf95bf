#pragma once
// Inside models/compose: makes believable values from a schema alone, for {{any}}. One thread uses it.

#include "models/compose/field_guess.h"
#include "models/compose/placeholder.h"

#include <deque>
#include <map>

namespace models::compose {

class ValueGenerator {
public:
    /// The outline may be null, and must outlive the generator.
    explicit ValueGenerator(const serdes::Outline* outline)
        : m_outline(outline) {}

    /// Returns what fill() needs for a field. `type` is -1 if it is not known.
    int prepare(int type, const FieldName& field);
    /// Overwrites the value but not its name, and reuses its memory.
    void fill(int prepared, Filling& filling, serdes::JsonValue& value);

private:
    /// A type in the place of one field. It is expanded when it is first used, because types can be recursive.
    struct Node {
        const serdes::OutlineType* type = nullptr;
        int index = -1;
        FieldName field = {};
        bool isExpanded = false;
        bool isOwnId = false;
        ScalarTemplate scalar = {};
        std::vector<serdes::JsonValue> choices = {};
        std::vector<int> children = {}; ///< Its fields, its branches or its first elements.
        int items = -1, keys = -1;
        std::map<int, std::vector<std::size_t>> oneofs = {}; ///< The positions of the fields of each oneof.
    };
    void expand(Node& node);
    void fillAt(int prepared, Filling& filling, serdes::JsonValue& value, int depth);
    void fillRecord(const Node& node, Filling& filling, serdes::JsonValue& value, int depth);
    void fillItems(const Node& node, Filling& filling, serdes::JsonValue& value, int depth);
    int chooseBranch(const Node& node, Filling& filling, int depth) const;
    /// Whether the current value is too large to go on with.
    [[nodiscard]] bool isExhausted() const;
    /// Whether values should now be as small as the schema allows.
    [[nodiscard]] bool isLean(const Filling& filling, int depth) const;
    [[nodiscard]] const serdes::OutlineType& typeOf(int prepared) const;

    const serdes::Outline* m_outline;
    std::deque<Node> m_nodes;
    std::map<std::pair<int, FieldName>, int> m_known;
    int m_values = 0;            ///< How many the current value has so far.
    std::size_t m_textBytes = 0; ///< The size of their texts.
};

} // namespace models::compose
