#include "models/changes/undo_record.h"

#include "models/changes/text.h"

#include <QJsonDocument>

namespace models::changes {

constexpr int kUndoVersion = 1;

QString toText(QJsonObject json) {
    if (json.isEmpty())
        return {};
    json.insert(u"version", kUndoVersion);
    return QString::fromUtf8(QJsonDocument(json).toJson(QJsonDocument::Compact));
}

QString toText(const operations::Change& change) {
    return change ? toText(change->toJson()) : QString();
}

Result<operations::Change> changeFromText(const QString& text, const operations::Registry& registry) {
    const QJsonObject json = QJsonDocument::fromJson(text.toUtf8()).object();
    if (json[u"version"].toInt() > kUndoVersion)
        return fail(ErrorCode::Unsupported, Text::tr("undo"), Text::tr("the entry was written by a newer Samsa"));
    auto change = registry.changeFromJson(json);
    if (!change)
        return fail(ErrorCode::Corrupt, Text::tr("undo"),
                    Text::tr("the entry cannot be read: %1").arg(change.error().why));
    return change;
}

} // namespace models::changes
