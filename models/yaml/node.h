#pragma once
// A YAML document as an ordered tree. Plain values; any thread.
//
//     auto topic = yaml::Node::map();
//     topic.add(u"partitions"_s, yaml::Node::integer(6));
//     const QString text = yaml::write(topic);

#include <QList>
#include <QString>
#include <vector>

namespace models::yaml {

struct Entry;

struct Node {
    enum class Type { Null, Scalar, List, Map };

    Type type = Type::Null;
    QString scalar = {};
    /// The scalar has no quotes, so other programs may read it as a number or a boolean.
    bool isPlain = false;
    bool isInline = false;        ///< A list of scalars is written on one line: [Read, Write].
    std::vector<Node> items = {}; ///< Of a list.
    std::vector<Entry> entries;   ///< Of a map, in the order in which they are written.
    QString comment = {};         ///< It is written above the node's key or dash. Reading drops comments.
    int line = 0;                 ///< Where it was read, counted from 1.

    /// Every YAML parser reads this back as the same string.
    static Node text(const QString& value);
    static Node integer(qint64 value);
    static Node number(double value);
    static Node boolean(bool value);
    /// For Kafka's settings, which are all strings: "604800000" and "true" are written without quotes, because every
    /// parser turns them back into the same text. Anything else is written like text().
    static Node setting(const QString& value);
    static Node list();
    static Node inlineList(const QStringList& texts);
    static Node map();

    /// Appends to a map, or to a list, and returns this node.
    Node& add(const QString& key, Node value);
    Node& append(Node item);
    /// Returns null if this is not a map with such a key.
    [[nodiscard]] const Node* find(const QString& key) const;
    [[nodiscard]] bool isEmpty() const;
};

struct Entry {
    QString key;
    Node value;
    int line = 0; ///< Of the key.
};

} // namespace models::yaml
