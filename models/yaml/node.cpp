#include "models/yaml/node.h"

#include <QLocale>
#include <QRegularExpression>
#include <QStringList>
#include <cmath>

namespace models::yaml {

using namespace Qt::StringLiterals;

namespace {

Node nodeOfType(Node::Type type) {
    Node node;
    node.type = type;
    return node;
}

Node plainNode(const QString& value) {
    Node node = Node::text(value);
    node.isPlain = true;
    return node;
}

} // namespace

Node Node::text(const QString& value) {
    Node node = nodeOfType(Type::Scalar);
    node.scalar = value;
    return node;
}

Node Node::integer(qint64 value) {
    return plainNode(QString::number(value));
}

Node Node::number(double value) {
    if (!std::isfinite(value))
        return plainNode(std::isnan(value) ? u".nan"_s : value > 0 ? u".inf"_s : u"-.inf"_s);
    return plainNode(QString::number(value, 'f', QLocale::FloatingPointShortest));
}

Node Node::boolean(bool value) {
    return plainNode(value ? u"true"_s : u"false"_s);
}

Node Node::setting(const QString& value) {
    // Parsers that keep numbers as doubles round those with more than 15 digits.
    static const QRegularExpression unambiguous(uR"(\A(true|false|0|-?[1-9][0-9]{0,14}|0\.[0-9]{0,2}[1-9])\z)"_s);
    return unambiguous.match(value).hasMatch() ? plainNode(value) : text(value);
}

Node Node::list() {
    return nodeOfType(Type::List);
}

Node Node::inlineList(const QStringList& texts) {
    Node node = list();
    node.isInline = true;
    for (const auto& each : texts)
        node.append(text(each));
    return node;
}

Node Node::map() {
    return nodeOfType(Type::Map);
}

Node& Node::add(const QString& key, Node value) {
    entries.push_back({key, std::move(value)});
    return *this;
}

Node& Node::append(Node item) {
    items.push_back(std::move(item));
    return *this;
}

const Node* Node::find(const QString& key) const {
    for (const auto& entry : entries)
        if (entry.key == key)
            return &entry.value;
    return nullptr;
}

bool Node::isEmpty() const {
    return scalar.isEmpty() && items.empty() && entries.empty();
}

} // namespace models::yaml
