#pragma once
// Inside models/masking: the rules of a key or a value as a tree that is walked along with the message. A null node
// means that no rule reaches a place, which is then copied without being decoded. One thread.

#include "models/masking/masks.h"
#include "models/masking/rule_path.h"
#include "models/serdes/wrapped_fields.h"

#include <map>

namespace models::masking {

class RuleTree {
public:
    class Node {
    public:
        /// Set if a rule names this place or a group that contains it.
        std::optional<Method> method;
        /// For a single value. It is also set if only [*] is left of a rule, because one value may replace a list.
        std::optional<Method> scalarMethod;
        std::vector<int> endingRules; ///< The rules that name this place.
        std::vector<int> scalarRules; ///< The rules that name this place if it is a single value.
        [[nodiscard]] bool namesElements() const { return !m_elements.empty(); }

    private:
        friend class RuleTree;
        using Positions = std::vector<std::pair<int, std::size_t>>; ///< Rules, and how many of their steps were taken.
        struct Branch {
            std::string name;
            std::optional<Node*> next = {}; ///< Empty until it is first needed.
        };
        Positions m_positions;
        std::vector<Branch> m_members, m_elements;
        Branch m_otherMember, m_otherElement;
    };

    /// Add all rules before the first walk. `rule` is the number by which nodes refer to it.
    void add(int rule, std::vector<PathStep> steps, Method method);
    [[nodiscard]] Node* root();

    /// A rule for a CloudEvent's data reaches it in each of its forms.
    Node* member(Node* node, std::string_view name) {
        if (node == nullptr)
            return nullptr;
        Node* found = ownMember(*node, name);
        if (name == "data" || serdes::isEventData(name))
            for (const auto& branch : node->m_members)
                if (branch.name == "data" || serdes::isEventData(branch.name))
                    found = merged(found, ownMember(*node, branch.name));
        return found;
    }
    Node* element(Node* node, std::size_t index);
    /// For a place that has two names.
    Node* merged(Node* a, Node* b);

private:
    struct Entry {
        std::vector<PathStep> steps;
        Method method = Method::Hide;
    };
    Node* ownMember(Node& node, std::string_view name) {
        for (auto& branch : node.m_members)
            if (branch.name == name)
                return follow(node, branch, true, false);
        return follow(node, node.m_otherMember, false, false);
    }
    Node* follow(const Node& from, Node::Branch& branch, bool named, bool inArray) {
        if (!branch.next)
            branch.next = step(from, named ? &branch.name : nullptr, inArray);
        return *branch.next;
    }
    Node* step(const Node& from, const std::string* name, bool inArray);
    Node* nodeOf(Node::Positions positions);

    std::map<int, Entry> m_rules;
    std::map<Node::Positions, Node> m_nodes;
    std::optional<Node*> m_root;
};

using RuleNode = RuleTree::Node;

} // namespace models::masking
