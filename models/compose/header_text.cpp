#include "models/compose/header_text.h"

#include "models/compose/text.h"
#include "models/serdes/decode.h"

#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace models::compose {
namespace {

bool hasColonBeforeEquals(const QString& text) {
    const qsizetype colon = text.indexOf(u':');
    return colon > 0 && colon < text.indexOf(u'=');
}

} // namespace

qsizetype headerSeparatorIn(const QString& text) {
    const qsizetype colon = text.indexOf(u':'), equals = text.indexOf(u'=');
    if (!hasColonBeforeEquals(text))
        return equals >= 0 ? equals : colon;
    // Names such as ce:type and URLs have a colon. Base64 ends with equals signs, and URLs and media types contain
    // them.
    static const QRegularExpression restOfName(uR"(^(//.*|[\w.:-]*)$)"_s);
    const bool mayBeName = restOfName.match(text.sliced(colon + 1, equals - colon - 1)).hasMatch();
    const bool hasBase64Length = (text.size() - colon - 1) % 4 == 0;
    const bool isPadding = hasBase64Length && (text.sliced(equals) == u"=" || text.sliced(equals) == u"==");
    return mayBeName && !isPadding ? equals : colon;
}

Result<QList<client::Header>> headersOf(const operations::Arguments& arguments, QStringList& warnings) {
    QList<client::Header> headers;
    QString file = TRY(arguments.fileText(u"headers-file"_s));
    for (const auto& text : arguments.texts(u"header"_s) + file.remove(u'\r').split(u'\n', Qt::SkipEmptyParts)) {
        const qsizetype separator = headerSeparatorIn(text);
        if (separator <= 0)
            return fail(ErrorCode::Invalid, {}, Text::tr("write each header as NAME=VALUE"));
        headers.append({text.left(separator).toUtf8(), text.mid(separator + 1).toUtf8()});
        if (!hasColonBeforeEquals(text))
            continue;
        QString warning = Text::tr("A header has both a colon and an equals sign, and Samsa takes %1 as its name.")
                              .arg(serdes::safeText(text.left(separator)));
        if (text.at(separator) == u'=')
            warning += u' ' + Text::tr("If the name ends at the colon, write an equals sign there.");
        warnings.append(warning);
    }
    return headers;
}

} // namespace models::compose
