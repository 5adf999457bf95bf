#pragma once

#include <QJsonDocument>
#include <QJsonObject>

namespace app::common {

/// Indented JSON, or one line of it, in which every character that could affect a terminal is escaped.
inline QString jsonText(const QJsonObject& json, bool inOneLine = false) {
    // Qt escapes only the characters below a space. Those escaped here can occur only inside strings.
    const QString plain = QString::fromUtf8(inOneLine ? QJsonDocument(json).toJson(QJsonDocument::Compact) + '\n'
                                                      : QJsonDocument(json).toJson());
    QString text;
    text.reserve(plain.size());
    for (const QChar character : plain) {
        const auto category = character.category();
        const bool isInvisible = category == QChar::Other_Control || category == QChar::Other_Format ||
                                 category == QChar::Separator_Line || category == QChar::Separator_Paragraph;
        if (isInvisible && character != u'\n')
            text += QStringLiteral("\\u%1").arg(static_cast<uint>(character.unicode()), 4, 16, QLatin1Char('0'));
        else
            text += character;
    }
    return text;
}

} // namespace app::common
