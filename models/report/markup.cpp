#include "models/report/markup.h"

#include "models/base/format.h"

namespace models::report {

using namespace Qt::StringLiterals;

namespace {

/// HTML has no way to write control characters, so they become the replacement character.
QString escaped(const QString& text) {
    QString shown = format::inOrder(text);
    for (QChar& character : shown)
        if (character.category() == QChar::Other_Control && character != u'\n' && character != u'\t')
            character = QChar::ReplacementCharacter;
    return shown.toHtmlEscaped();
}

} // namespace

QString element(QStringView name, const QString& markup, const Attributes& attributes) {
    QString start = name.toString();
    for (const auto& [key, value] : attributes)
        start += u" %1=\"%2\""_s.arg(key, escaped(value));
    return u"<%1>%2</%3>"_s.arg(start, markup, name);
}

QString textElement(QStringView name, const QString& text, const Attributes& attributes) {
    return element(name, escaped(text), attributes);
}

} // namespace models::report
