#include "models/operations/shell_text.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QRegularExpression>
#include <algorithm>

namespace models::operations {

using namespace Qt::StringLiterals;

QString shellQuoted(const QString& text) {
    static const QRegularExpression plain(u"^[A-Za-z0-9_./:@%+=,-]+\\z"_s);
    if (plain.match(text).hasMatch())
        return text;
    const auto hides = [](QChar c) {
        const auto category = c.category();
        return category == QChar::Other_Control || category == QChar::Other_Format ||
               category == QChar::Separator_Line || category == QChar::Separator_Paragraph;
    };
    if (std::any_of(text.begin(), text.end(), hides)) { // The line must do what it appears to do.
        QString escaped = u"$'"_s;
        for (const QChar c : text)
            escaped += hides(c)                   ? u"\\u%1"_s.arg(uint(c.unicode()), 4, 16, QLatin1Char('0'))
                       : c == u'\'' || c == u'\\' ? u"\\"_s + c
                                                  : QString(c);
        return escaped + u'\'';
    }
    QString quoted = text;
    return u'\'' + quoted.replace(u'\'', u"'\\''"_s) + u'\'';
}

QString partitionsFile(const QJsonArray& partitions) {
    const QJsonDocument json(QJsonObject{{u"partitions"_s, partitions}, {u"version"_s, 1}});
    return u"<(printf %s "_s + shellQuoted(QString::fromUtf8(json.toJson(QJsonDocument::Compact))) + u')';
}

QString shellLine(const QStringList& words) {
    QStringList quoted;
    for (const auto& word : words)
        quoted.append(shellQuoted(word));
    return quoted.join(u' ');
}

bool needsSettingsFile(const client::ClientConfig& config) {
    const QString protocol = config.properties.value(u"security.protocol"_s);
    return !protocol.isEmpty() && protocol.compare(u"PLAINTEXT", Qt::CaseInsensitive) != 0;
}

} // namespace models::operations
