#include "ui/messages/field_names.h"

#include "models/search/condition_for.h"

namespace ui::messages {

using models::serdes::JsonNode;

namespace {

constexpr int kNamesMax = 500, kNameDepthMax = 4, kLeafPathsMax = 24;
constexpr qsizetype kLearnBytesMax = 256 << 10;

void addLeafPaths(const JsonNode& node, const QStringList& path, QList<QStringList>& to) {
    if (node.kind != JsonNode::Kind::Object || path.size() > kNameDepthMax)
        return;
    for (const auto& child : node.children.mid(0, kLeafPathsMax)) {
        if (to.size() >= kLeafPathsMax)
            return;
        if (child.isGroup())
            addLeafPaths(child, path + QStringList{child.name}, to);
        else
            to.append(path + QStringList{child.name});
    }
}

} // namespace

void FieldNames::add(const JsonNode& node, const QString& path, int depth) {
    for (const auto& child : node.children) {
        if (depth > kNameDepthMax || m_names.size() >= kNamesMax)
            return;
        const bool isElement = node.kind == JsonNode::Kind::Array;
        const QString name = path + (isElement ? QStringLiteral("[*]") : models::search::memberStep(child.name));
        if (child.children.isEmpty())
            m_names.insert(name);
        add(child, name, depth + 1);
        if (isElement) // One element speaks for all.
            return;
    }
}

void FieldNames::learn(const QList<const models::client::Record*>& records) {
    qsizetype bytes = 0;
    for (const auto* record : records) {
        if (m_names.size() >= kNamesMax || bytes > kLearnBytesMax)
            return;
        bytes += record->sizeBytes();
        for (const auto& header : record->headers)
            if (header.name.size() < 100 && m_names.size() < kNamesMax)
                m_names.insert(QStringLiteral("headers") + models::search::memberStep(QString::fromUtf8(header.name)));
        for (const auto& [part, place] : {std::pair{&record->value, "value"}, {&record->key, "key"}})
            if (JsonNode root;
                *part && (*part)->size() < (64 << 10) && models::serdes::parseJson(**part, &root, nullptr, 2000))
                add(root, QLatin1String(place), 0);
    }
}

void FieldNames::learn(const models::serdes::Reading& key, const models::serdes::Reading& value) {
    add(key.root, QStringLiteral("key"), 0);
    add(value.root, QStringLiteral("value"), 0);
}

QStringList FieldNames::sorted() const {
    QStringList names(m_names.begin(), m_names.end());
    for (const char* place : {"key", "keyHex", "value", "headers.", "timestamp", "partition", "offset", "size"})
        names.append(QLatin1String(place));
    names.sort(Qt::CaseInsensitive);
    return names;
}

QList<QStringList> leafPaths(const JsonNode& value) {
    QList<QStringList> paths;
    addLeafPaths(value, {QStringLiteral("value")}, paths);
    return paths;
}

} // namespace ui::messages
