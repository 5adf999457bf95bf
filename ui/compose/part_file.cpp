#include "ui/compose/part_file.h"

#include "models/base/file_text.h"
#include "models/compose/editing.h"

#include <QCoreApplication>
#include <QFile>
#include <QFileInfo>

namespace ui::compose {

models::Result<DraftPart> partFromFile(const QString& path, DraftPart part) {
    constexpr qint64 kBytesMax = 16'000'000;
    const QString what = QCoreApplication::translate("Compose", "open %1").arg(path);
    QFile file(path);
    if (!QFileInfo(path).isFile())
        return models::fail(models::ErrorCode::NotFound, what,
                            QCoreApplication::translate("Compose", "it is not a regular file"));
    if (!file.open(QIODevice::ReadOnly))
        return models::fail(models::ErrorCode::Storage, what, file.errorString());
    if (file.size() > kBytesMax)
        return models::fail(models::ErrorCode::Invalid, what,
                            QCoreApplication::translate("Compose", "it is larger than 16 MB. To send a file of many "
                                                                   "messages, use Import"));
    const QByteArray bytes = file.readAll();
    if (file.error() != QFile::NoError)
        return models::fail(models::ErrorCode::Storage, what, file.errorString());
    part.field.clear();

    if (part.format == PartFormat::Schema || part.format == PartFormat::Edited) {
        auto decoded = models::decodeFile(bytes, what);
        if (!decoded)
            return models::fail(models::ErrorCode::Invalid, what,
                                QCoreApplication::translate("Compose", "%1. To send its bytes as they are, choose the "
                                                                       "format Base64 first")
                                    .arg(decoded.error().why));
        part.text = decoded->replace(QStringLiteral("\r\n"), QStringLiteral("\n"));
        return part;
    }
    const QString text = QString::fromUtf8(bytes);
    const bool isEditable = text.toUtf8() == bytes && std::ranges::none_of(text, [](QChar c) {
                                return (c < u' ' && c != u'\n' && c != u'\t') || c == QChar::LineSeparator ||
                                       c == QChar::ParagraphSeparator || c.isNonCharacter();
                            });
    part.format = isEditable ? PartFormat::Text : PartFormat::Base64;
    part.text = isEditable ? models::compose::escapePlaceholders(text) : QString::fromLatin1(bytes.toBase64());
    return part;
}

} // namespace ui::compose
