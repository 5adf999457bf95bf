#include "models/masking/rule_tree.h"

#include <algorithm>

namespace models::masking {

void RuleTree::add(int rule, std::vector<PathStep> steps, Method method) {
    m_rules[rule] = {std::move(steps), method};
}

RuleNode* RuleTree::root() {
    if (!m_root) {
        Node::Positions positions;
        positions.reserve(m_rules.size());
        for (const auto& rule : m_rules)
            positions.emplace_back(rule.first, 0);
        m_root = nodeOf(std::move(positions));
    }
    return *m_root;
}

RuleNode* RuleTree::element(Node* node, std::size_t index) {
    if (node == nullptr)
        return nullptr;
    for (auto& branch : node->m_elements)
        if (branch.name == std::to_string(index))
            return follow(*node, branch, true, true);
    return follow(*node, node->m_otherElement, false, true);
}

RuleNode* RuleTree::merged(Node* a, Node* b) {
    if (a == nullptr || b == nullptr || a == b)
        return a != nullptr ? a : b;
    auto positions = a->m_positions;
    positions.insert(positions.end(), b->m_positions.begin(), b->m_positions.end());
    return nodeOf(std::move(positions));
}

/// A position beyond a rule's last step means that the place is inside the group that the rule names.
RuleNode* RuleTree::step(const Node& from, const std::string* name, bool inArray) {
    Node::Positions next;
    for (const auto& [rule, taken] : from.m_positions) {
        const auto& steps = m_rules.at(rule).steps;
        if (taken >= steps.size())
            next.emplace_back(rule, steps.size() + 1);
        else if (isAny(steps[taken]) || (name != nullptr && steps[taken].name == *name))
            next.emplace_back(rule, taken + 1);
        else if (inArray && !isIndex(steps[taken])) // value.items.note must not let value.items[0].note pass.
            next.emplace_back(rule, taken);
    }
    return nodeOf(std::move(next));
}

RuleNode* RuleTree::nodeOf(Node::Positions positions) {
    std::ranges::sort(positions);
    // A rule that shows this place ends those of the groups around it, unless they remove the group.
    const auto hasArrived = [this](const auto& position) {
        return position.second >= m_rules.at(position.first).steps.size();
    };
    const auto rankOf = [this](const auto& position) {
        return std::pair(m_rules.at(position.first).steps.size(), position.first);
    };
    const auto methodOf = [this](const auto& position) { return m_rules.at(position.first).method; };
    for (const auto& shown : Node::Positions(positions))
        if (methodOf(shown) == Method::Show && hasArrived(shown))
            std::erase_if(positions, [&](const auto& other) {
                const bool isInRemovedGroup = methodOf(other) == Method::Remove && other.second > rankOf(other).first;
                return hasArrived(other) && rankOf(other) <= rankOf(shown) && !isInRemovedGroup;
            });
    if (std::ranges::all_of(positions, [&](const auto& each) { return methodOf(each) == Method::Show; }))
        return nullptr;
    positions.erase(std::unique(positions.begin(), positions.end()), positions.end());
    const auto [place, isNew] = m_nodes.try_emplace(positions);
    Node& node = place->second;
    if (!isNew)
        return &node;
    node.m_positions = std::move(positions);

    // The longest path wins, and the last rule among equals. Nothing inside a removed group is kept.
    std::size_t rank = 0;
    std::size_t scalarRank = 0;
    for (const auto& [rule, taken] : node.m_positions) {
        const auto& [steps, method] = m_rules.at(rule);
        const bool isInside = taken > steps.size();
        const std::size_t own = isInside && method == Method::Remove ? SIZE_MAX : steps.size();
        if (taken >= steps.size() && own >= rank) {
            rank = own;
            node.method = method;
        }
        if (taken == steps.size())
            node.endingRules.push_back(rule);
        const auto rest = steps.begin() + static_cast<std::ptrdiff_t>(std::min(taken, steps.size()));
        if (method != Method::Show && std::all_of(rest, steps.end(), isAny)) {
            if (!isInside)
                node.scalarRules.push_back(rule);
            if (own >= scalarRank) {
                scalarRank = own;
                node.scalarMethod = method;
            }
        }
        if (rest == steps.end() || isAny(*rest))
            continue;
        node.m_members.push_back({rest->name});
        if (isIndex(*rest))
            node.m_elements.push_back({rest->name});
    }
    return &node;
}

} // namespace models::masking
