#include "models/formats/mask_mark.h"

#include <QRegularExpression>

namespace models::formats {

QStringList takeMaskMark(QByteArray& json) {
    // This runs for every message. The search stops at each first letter of its word, and k is rarer than m.
    const std::string_view text(json.constData(), static_cast<std::size_t>(json.size()));
    if (!text.contains("ked") || !text.contains("masked"))
        return {};
    static const QRegularExpression mark(QStringLiteral(
        R"re((,\s*)?(?<!\\)"masked(?:(Fields)"\s*:|"\s*:\s*\[?)\s*"((?:key|value|headers)\b(?:[^"\\]|\\.)*)"(\s*,)?)re"));
    // Latin-1 keeps the positions of the bytes.
    const auto match = mark.match(QString::fromLatin1(json));
    if (!match.hasMatch())
        return {};
    QStringList fields = QString::fromUtf8(match.captured(3).toLatin1()).split(QStringLiteral(", "));
    if (match.capturedLength(2) > 0) {
        const bool isBetweenMembers = match.capturedLength(1) > 0 && match.capturedLength(4) > 0;
        json.replace(match.capturedStart(), match.capturedLength(), isBetweenMembers ? "," : "");
    }
    return fields;
}

} // namespace models::formats
