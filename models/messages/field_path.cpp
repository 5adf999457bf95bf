#include "models/messages/field_path.h"

#include "models/masking/masks.h"
#include "models/messages/envelope_path.h"
#include "models/messages/topic_decoding.h"

#include <algorithm>

namespace models::messages {
namespace {

constexpr int kCellCharactersMax = 120;
constexpr int kCellNodesMax = 250'000;

QString headerText(const client::Record& record, const QString& name) {
    for (auto header = record.headers.crbegin(); header != record.headers.crend(); ++header) {
        if (serdes::safeText(header->name) != name)
            continue;
        const QByteArray bytes = header->value.value_or("null");
        const auto value = serdes::headerValue({bytes.constData(), static_cast<std::size_t>(bytes.size())});
        return serdes::preview(QByteArray::fromStdString(value.text), serdes::Format::Automatic, kCellCharactersMax);
    }
    return {};
}

constexpr int kOtherFieldsLength = 300;

void appendOtherFields(QString& to, const serdes::JsonNode& group, const FieldPath& path,
                       const QList<FieldPath>& columns, const QStringList& masked) {
    for (const auto& node : group.children) {
        const FieldPath place = path + FieldPath{node.name};
        if (to.size() > kOtherFieldsLength)
            return;
        if (columns.contains(place))
            continue;
        const bool isMasked =
            std::ranges::any_of(masked, [&](const QString& field) { return masking::covers(field, place); });
        if (node.kind == serdes::JsonNode::Kind::Object && !isMasked) {
            appendOtherFields(to, node, place, columns, masked);
            continue;
        }
        to += (to.isEmpty() ? QString() : QStringLiteral(", ")) + fieldTitle(place) + QStringLiteral(": ") +
              (isMasked         ? QString(4, QChar(0x2022))
               : node.isGroup() ? QString::number(node.children.size())
                                : leafText(node).left(kCellCharactersMax));
    }
}

} // namespace

QString leafText(const serdes::JsonNode& node) {
    const QString text = serdes::shownAs(node);
    return text.size() > 2 && text.startsWith(u'"') && text.endsWith(u'"') ? text.sliced(1).chopped(1) : text;
}

QString otherFieldsText(const client::Record& record, const QList<FieldPath>& columns, const serdes::Decoder& decoder,
                        bool* pending) {
    const PartOf part(record, false);
    const auto reading = decoder.read(part.part(), kCellNodesMax);
    *pending = reading.pending;
    if (!reading.hasTree || reading.root.kind != serdes::JsonNode::Kind::Object)
        return decoder.preview(part.part(), kOtherFieldsLength, pending);
    QList<FieldPath> leftOut = columns;
    if (reading.format == serdes::Format::Connect) // Its schema would fill the line, and is the same in every row.
        leftOut.append(FieldPath{QStringLiteral("value"), QStringLiteral("schema")});
    // The field that repeats the key comes last, where it hides no other.
    auto root = reading.root;
    if (record.key && !record.mask)
        std::stable_partition(root.children.begin(), root.children.end(),
                              [key = QString::fromUtf8(record.key->left(kOtherFieldsLength))](
                                  const serdes::JsonNode& node) { return node.isGroup() || leafText(node) != key; });
    QString text;
    appendOtherFields(text, root, {QStringLiteral("value")}, leftOut,
                      record.mask ? record.mask->fields : QStringList());
    return text;
}

QString fieldTitle(const FieldPath& path) {
    return path.mid(path.value(0) == u"value" ? 1 : 0).join(u'.');
}

QString fieldText(const client::Record& record, const FieldPath& path, const serdes::Decoder& decoder, bool* pending) {
    if (path.value(0) == u"headers")
        return headerText(record, path.value(1));
    const auto reading = decoder.read(PartOf(record, path.value(0) == u"key").part(), kCellNodesMax);
    *pending = reading.pending;
    const auto* node = &reading.root;
    const FieldPath inMessage = pathIn(path, [node](const QString& name) { return node->child(name) != nullptr; });
    for (qsizetype i = 1; node != nullptr && i < inMessage.size(); ++i)
        node = node->child(inMessage[i]);
    if (node == nullptr) // unknown is not the same as absent
        return reading.isCut || !reading.problem.isEmpty() ? QStringLiteral("?") : QString();
    const QString text = leafText(*node);
    return text.size() > kCellCharactersMax ? text.left(kCellCharactersMax) + QChar(0x2026) : text;
}

} // namespace models::messages
