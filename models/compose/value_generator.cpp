#include "models/compose/value_generator.h"

#include <algorithm>

namespace models::compose {
namespace {

using serdes::JsonValue;
using serdes::OutlineType;

constexpr int kLeanDepth = 5;
constexpr int kLeanValues = 300;
constexpr int kGeneratedValuesMax = 100'000;            ///< Beyond it, values are null, and the encoder reports that.
constexpr std::size_t kGeneratedTextBytesMax = 8 << 20; ///< Beyond it, too.
constexpr int kGeneratedDepthMax = 100;

bool holdsValues(const OutlineType& type) {
    return type.kind == OutlineType::Kind::Record || type.kind == OutlineType::Kind::List ||
           type.kind == OutlineType::Kind::Map;
}

void resetTo(JsonValue& value, JsonValue::Kind kind) {
    value.kind = kind;
    value.truth = false;
    value.text.clear();
}

JsonValue& childNumber(JsonValue& parent, std::size_t position) {
    if (position >= parent.children.size())
        parent.children.resize(position + 1);
    return parent.children[position];
}

/// A minimum length beyond `limit` is not even attempted, so that the encoder reports it at once.
qint64 attemptedLength(const OutlineType& type, qint64 limit) {
    return type.lengthMin <= limit ? type.lengthMin : 0;
}

/// The made-up texts are ASCII, so bytes are characters.
void fitLength(std::string& text, const OutlineType& type, Random& random) {
    constexpr qint64 kPaddedMax = 1 << 20;
    if (const qint64 missing = attemptedLength(type, kPaddedMax) - std::ssize(text); missing > 0) {
        std::string padding(static_cast<std::size_t>(missing), 'a');
        for (char& letter : padding)
            letter = static_cast<char>('a' + random.below(26));
        text.insert(text.contains('@') ? 0 : text.size(), padding);
    }
    if (type.lengthMax && std::ssize(text) > *type.lengthMax) {
        const auto excess = text.size() - static_cast<std::size_t>(*type.lengthMax);
        // An address keeps its domain, and an ID its last digits.
        const bool keepsEnd = text.contains('@') || (text.back() >= '0' && text.back() <= '9');
        text.erase(keepsEnd ? 0 : text.size() - excess, excess);
    }
}

} // namespace

int ValueGenerator::prepare(int type, const FieldName& field) {
    static const OutlineType unknown{.height = 1};
    const auto [known, isNew] = m_known.try_emplace({type, field}, static_cast<int>(m_nodes.size()));
    if (isNew)
        m_nodes.push_back({m_outline != nullptr && type >= 0 ? &m_outline->at(type) : &unknown, type, field});
    return known->second;
}

const OutlineType& ValueGenerator::typeOf(int prepared) const {
    return *m_nodes[static_cast<std::size_t>(prepared)].type;
}

void ValueGenerator::expand(Node& node) {
    node.isExpanded = true;
    node.isOwnId = isOwnId(node.field);
    const auto& type = *node.type;
    const bool isWhole = node.field.name.empty();
    for (const auto& field : type.fields) {
        if (field.oneof >= 0 && m_outline->at(field.type).height < OutlineType::kEndless)
            node.oneofs[field.oneof].push_back(node.children.size());
        node.children.push_back(prepare(field.type, {field.name, type.label, isWhole}));
    }
    const FieldName element{isWhole ? "item" : node.field.name, node.field.owner, false};
    for (const int branch : type.branches)
        node.children.push_back(prepare(branch, type.kind == OutlineType::Kind::Choice ? node.field : element));
    if (type.items >= 0)
        node.items = prepare(type.items, element);
    if (type.kind == OutlineType::Kind::Map)
        node.keys = prepare(type.keys, {"label"});
    if (holdsValues(type) || type.kind == OutlineType::Kind::Choice)
        return;
    if (type.kind == OutlineType::Kind::Null || type.kind == OutlineType::Kind::Opaque)
        node.choices.resize(1);
    else if (type.kind == OutlineType::Kind::Enum)
        node.choices = likelySymbols(type);
    else if (type.examples.size() > 1 && !node.isOwnId) // A single example would make all messages alike.
        node.choices = type.examples;
    const std::string text = guessPlaceholders(isWhole ? FieldName{"id", {}, true} : node.field, type);
    node.scalar = {parsePieces(text, 0, std::ssize(text)).value_or(std::vector<Piece>()), false, m_outline, node.index};
}

bool ValueGenerator::isExhausted() const {
    return m_values > kGeneratedValuesMax || m_textBytes > kGeneratedTextBytesMax;
}

bool ValueGenerator::isLean(const Filling& filling, int depth) const {
    return filling.isMinimal || depth >= kLeanDepth || m_values > kLeanValues;
}

void ValueGenerator::fill(int prepared, Filling& filling, JsonValue& value) {
    const int probe = std::exchange(filling.probe, -1); // The guessed ranges need no checking.
    m_values = 0;
    m_textBytes = 0;
    fillAt(prepared, filling, value, 0);
    filling.probe = probe;
}

void ValueGenerator::fillAt(int prepared, Filling& filling, JsonValue& value, int depth) {
    auto& node = m_nodes[static_cast<std::size_t>(prepared)];
    if (!node.isExpanded)
        expand(node);
    const auto kind = node.type->kind;
    ++m_values;
    const bool isEndless = isExhausted() || depth > kGeneratedDepthMax;
    if (isEndless || (kind == OutlineType::Kind::Choice && node.children.empty())) {
        resetTo(value, JsonValue::Kind::Null);
        value.children.clear();
    } else if (kind == OutlineType::Kind::Record) {
        fillRecord(node, filling, value, depth);
    } else if (holdsValues(*node.type)) {
        fillItems(node, filling, value, depth);
    } else if (kind == OutlineType::Kind::Choice) {
        const int branch = chooseBranch(node, filling, depth);
        // Only choices within choices count as a level, since they alone can form a cycle without a record.
        fillAt(branch, filling, value, depth + (typeOf(branch).kind == OutlineType::Kind::Choice ? 1 : 0));
    } else if (!node.choices.empty()) {
        const auto& choice = filling.random.oneOf(node.choices);
        value.kind = choice.kind;
        value.truth = choice.truth;
        value.text = choice.text;
        value.children = choice.children;
    } else {
        value.children.clear();
        node.scalar.fill(filling, value);
        if (kind == OutlineType::Kind::Text && node.type->pattern.empty())
            fitLength(value.text, *node.type, filling.random);
    }
    m_textBytes += value.text.size();
}

int ValueGenerator::chooseBranch(const Node& node, Filling& filling, int depth) const {
    const bool lean = isLean(filling, depth);
    const bool mayBeNull = depth > 0 && !node.isOwnId && filling.random.below(6) == 0;
    const auto rank = [&](int branch) {
        const auto& type = typeOf(branch);
        if (type.kind == OutlineType::Kind::Null)
            return mayBeNull ? 0 : lean ? 3 : OutlineType::kEndless;
        if (type.height == OutlineType::kEndless)
            return 4 * OutlineType::kEndless;
        return lean ? 2 * type.height + (holdsValues(type) ? 2 : 0) : 2;
    };
    int chosen = -1, bestRank = INT32_MAX;
    std::uint64_t equals = 0;
    for (const int branch : node.children) {
        const int its = rank(branch);
        equals = its < bestRank ? 1 : equals + (its == bestRank ? 1 : 0);
        if (its < bestRank || (its == bestRank && filling.random.below(equals) == 0))
            chosen = branch;
        bestRank = std::min(bestRank, its);
    }
    return chosen;
}

void ValueGenerator::fillRecord(const Node& node, Filling& filling, JsonValue& value, int depth) {
    resetTo(value, JsonValue::Kind::Object);
    const std::uint64_t turn = node.oneofs.empty() ? 0 : filling.random.next();
    std::size_t count = 0;
    for (std::size_t i = 0; i < node.children.size(); ++i) {
        const auto& field = node.type->fields[i];
        if (!field.isRequired) {
            const auto& type = typeOf(node.children[i]);
            const bool isGroup = holdsValues(type) || type.height > 2;
            if (type.height == OutlineType::kEndless || filling.isMinimal || (isGroup && isLean(filling, depth)))
                continue;
            if (field.oneof >= 0) {
                const auto& members = node.oneofs.at(field.oneof);
                if (members[(turn >> (field.oneof % 48)) % members.size()] != i)
                    continue;
            }
        }
        auto& member = childNumber(value, count++);
        if (member.name != field.name)
            member.name = field.name;
        fillAt(node.children[i], filling, member, depth + 1);
    }
    value.children.resize(count);
}

void ValueGenerator::fillItems(const Node& node, Filling& filling, JsonValue& value, int depth) {
    constexpr int kDuplicatesMax = 50;
    constexpr qint64 kItemsMax = 10'000;
    const auto& type = *node.type;
    const bool isMap = node.keys >= 0;
    resetTo(value, isMap ? JsonValue::Kind::Object : JsonValue::Kind::Array);
    qint64 wanted = std::ssize(node.children);
    if (wanted == 0 && !isLean(filling, depth) && typeOf(node.items).height < OutlineType::kEndless)
        wanted = filling.random.between(1, 3);
    wanted =
        std::min({std::max(wanted, attemptedLength(type, kItemsMax)), type.lengthMax.value_or(INT32_MAX), kItemsMax});
    std::size_t count = 0;
    for (int duplicates = 0; std::cmp_less(count, wanted) && duplicates < kDuplicatesMax && !isExhausted();) {
        auto& item = childNumber(value, count);
        item.name.clear();
        if (isMap) {
            fillAt(node.keys, filling, item, depth + 1);
            item.name = item.kind != JsonValue::Kind::Bool ? item.text : item.truth ? "true" : "false";
        }
        fillAt(count < node.children.size() ? node.children[count] : node.items, filling, item, depth + 1);
        const bool isDuplicate =
            (isMap || type.hasUniqueItems) && std::any_of(value.children.data(), &item, [&](const JsonValue& earlier) {
                return isMap ? earlier.name == item.name : serdes::same(earlier, item);
            });
        duplicates += isDuplicate ? 1 : 0;
        count += isDuplicate ? 0 : 1;
    }
    value.children.resize(count);
}

} // namespace models::compose
