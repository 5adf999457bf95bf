#include "models/serdes/tree_sink.h"

#include "models/serdes/json_text.h"
#include "models/serdes/number_text.h"
#include "models/serdes/text.h"

#include <QScopedValueRollback>

namespace models::serdes {
namespace {

constexpr qsizetype kBytesShown = 32;

QString bytesText(std::string_view bytes) {
    const auto all = asByteArray(bytes);
    if (all.isEmpty())
        return JsonNodeText::tr("no bytes");
    QString text = QString::fromLatin1(all.first(std::min(all.size(), kBytesShown)).toHex(' '));
    if (all.size() > kBytesShown)
        text += QStringLiteral("… ") + JsonNodeText::tr("(%1 bytes)").arg(all.size());
    return text;
}

} // namespace

void TreeSink::restart() {
    *m_root = {};
    m_left = m_nodesMax;
    m_started = m_cut = false;
    m_path.clear();
    m_opener = {};
}

void TreeSink::unfoldJson(std::string_view message) {
    unfoldJson(*m_root, message);
}

void TreeSink::unfoldJson(JsonNode& node, std::string_view message) {
    for (auto& child : node.children)
        unfoldJson(child, message);
    if (node.kind != JsonNode::Kind::String)
        return;
    const auto token =
        message.substr(static_cast<std::size_t>(node.begin), static_cast<std::size_t>(node.end - node.begin));
    JsonValue text;
    if (!(mayHoldJson(token.substr(1)) || token[1] == '\\') || !readJson(asByteArray(token), &text))
        return;
    JsonNode holder;
    m_started = true;
    m_path = {&holder};
    m_name = node.name;
    leaf({.kind = Leaf::Kind::Text, .text = text.text}, {node.begin, node.end});
    m_path.clear();
    if (holder.children.first().isGroup())
        node = std::move(holder.children.first());
}

bool TreeSink::field(std::string_view name) {
    if (m_left <= 0) {
        m_cut = true;
        return false;
    }
    m_name = safeText(asByteArray(name));
    return true;
}

bool TreeSink::element(std::size_t index) {
    if (m_left <= 0) {
        m_cut = true;
        return false;
    }
    m_name = QString::number(index);
    return true;
}

JsonNode* TreeSink::next(const ValueSpan& spot) {
    --m_left;
    JsonNode* node = m_root;
    if (std::exchange(m_started, true)) {
        m_path.last()->children.append(JsonNode{});
        node = &m_path.last()->children.last();
        node->name = m_name;
    }
    node->begin = spot.begin;
    node->end = spot.end;
    constexpr std::size_t kTypeBytesMax = 500; // A message can name its own types, and each node has a copy.
    const auto type = spot.type.substr(0, kTypeBytesMax);
    node->type = QString::fromUtf8(type.data(), static_cast<qsizetype>(type.size()));
    node->isDefault = spot.isDefault;
    node->isUnwrapped = m_isInsideField;
    return node;
}

void TreeSink::open(bool object, const ValueSpan& spot) {
    auto* node = next(spot);
    node->kind = object ? JsonNode::Kind::Object : JsonNode::Kind::Array;
    m_path.append(node);
}

void TreeSink::close(qsizetype end) {
    m_path.last()->end = std::max(end, m_path.last()->begin);
    m_path.removeLast();
}

void TreeSink::leaf(const Leaf& leaf, const ValueSpan& spot) {
    if (const QScopedValueRollback inside(m_isInsideField, true); m_opener.walk(leaf, spot, *this))
        return;
    auto* node = next(spot);
    std::string text;
    switch (leaf.kind) {
    case Leaf::Kind::Null:
        node->kind = JsonNode::Kind::Null;
        text = "null";
        break;
    case Leaf::Kind::Bool:
        node->kind = JsonNode::Kind::Bool;
        text = leaf.truth ? "true" : "false";
        break;
    case Leaf::Kind::Integer:
    case Leaf::Kind::Unsigned:
        node->kind = JsonNode::Kind::Number;
        text = leaf.kind == Leaf::Kind::Integer ? std::to_string(leaf.integer)
                                                : std::to_string(static_cast<std::uint64_t>(leaf.integer));
        break;
    case Leaf::Kind::Real:
    case Leaf::Kind::Single:
        node->kind = JsonNode::Kind::Number;
        appendReal(text, leaf.real, leaf.kind == Leaf::Kind::Single);
        break;
    case Leaf::Kind::Decimal:
        node->kind = JsonNode::Kind::Number;
        text = leaf.text;
        break;
    case Leaf::Kind::Text: {
        node->kind = JsonNode::Kind::String;
        node->text = u'"' + safeText(asByteArray(leaf.text)) + u'"';
        return;
    }
    case Leaf::Kind::Bytes:
        node->kind = JsonNode::Kind::String;
        node->text = bytesText(leaf.text);
        return;
    case Leaf::Kind::Name:
    case Leaf::Kind::Moment:
        node->kind = JsonNode::Kind::String;
        node->text = safeText(asByteArray(leaf.text));
        return;
    }
    node->text = QString::fromStdString(text);
}

} // namespace models::serdes
