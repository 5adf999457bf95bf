#pragma once
// An import's request in samsa.db: a digest of everything that was asked for, followed by what a resumed import needs.
//
//     "8a4e... file=3f09... values charset=Big5 encode=WORD key=customer.id"
//
// "lines" can replace "values". The key's field runs to the end of the text. The requests of topics, and older ones of
// files, are the digest alone.

#include "models/formats/import_options.h"

#include <QStringList>
#include <optional>

namespace models::replay {

inline QString importRequest(const QString& digest, const QByteArray& fingerprint,
                             const formats::ImportOptions& reading) {
    const QString encoding = formats::encodingWord(reading);
    return QStringLiteral("%1 file=%2%3%4%5%6%7")
        .arg(digest, QString::fromLatin1(fingerprint),
             reading.lines        ? QStringLiteral(" lines")
             : reading.valuesOnly ? QStringLiteral(" values")
                                  : QString(),
             reading.hasHeader ? QStringLiteral(" header") : QString(),
             reading.textEncoding.isEmpty() ? QString() : QStringLiteral(" charset=") + reading.textEncoding,
             encoding.isEmpty() ? QString() : QStringLiteral(" encode=") + encoding,
             reading.keyField.isEmpty() ? QString() : QStringLiteral(" key=") + reading.keyField);
}

inline QString digestOf(const QString& request) {
    return request.section(u' ', 0, 0);
}

struct ImportRequest {
    QByteArray fingerprint;
    formats::ImportOptions reading;
};
/// Nothing: it does not say.
inline std::optional<ImportRequest> readImportRequest(const QString& request) {
    const auto file = request.indexOf(QLatin1String(" file="));
    if (file < 0)
        return std::nullopt;
    ImportRequest found;
    QString rest = request.mid(file + 6);
    if (const auto key = rest.indexOf(QLatin1String(" key=")); key >= 0) {
        found.reading.keyField = rest.mid(key + 5);
        rest.truncate(key);
    }
    if (const auto encoding = rest.indexOf(QLatin1String(" encode=")); encoding >= 0)
        formats::readEncodingWord(rest.mid(encoding + 8), found.reading);
    found.reading.textEncoding = rest.section(QStringLiteral(" charset="), 1).section(u' ', 0, 0);
    found.fingerprint = rest.section(u' ', 0, 0).toLatin1();
    found.reading.valuesOnly = rest.section(u' ', 1, 1) == QLatin1String("values");
    found.reading.lines = rest.section(u' ', 1, 1) == QLatin1String("lines");
    found.reading.hasHeader = rest.contains(QLatin1String(" header"));
    return found;
}

} // namespace models::replay
