#include "models/prometheus/selector.h"

#include "models/prometheus/prometheus_settings.h"
#include "models/prometheus/text.h"

#include <QRegularExpression>

namespace models::prometheus {

using namespace Qt::StringLiterals;

Result<Selector> selectorOf(const QString& text) {
    static const QRegularExpression matcher(
        uR"re(\G\s*([a-zA-Z_]\w*)\s*(=~|!~|!=|=)\s*("(?:[^"\\\n]|\\.)*"|'(?:[^'\\\n]|\\.)*'|[^\s,"'{}=~]+)\s*(?:,|\z))re"_s);
    QString rest = text.trimmed();
    if (rest.startsWith(u'{') && rest.endsWith(u'}'))
        rest = rest.sliced(1, rest.size() - 2).trimmed();
    Selector selector;
    for (qsizetype at = 0; at < rest.size();) {
        const auto match = matcher.match(rest, at);
        if (!match.hasMatch() || match.captured(1) == u"__name__")
            return fail(
                ErrorCode::Invalid, kSelectorSetting,
                Text::tr("A selector is a list of labels and values, such as namespace=\"kafka\",job=\"prod\"."));
        const QString value = match.captured(3);
        const bool isQuoted = value.startsWith(u'"') || value.startsWith(u'\'');
        selector.labels.append(match.captured(1));
        selector.matchers.append(match.captured(1) + match.captured(2) + (isQuoted ? value : literal(value)));
        at = match.capturedEnd();
    }
    return selector;
}

Result<QString> parseSelector(const QString& text) {
    return TRY(selectorOf(text)).matchers.join(u',');
}

QString literal(const QString& text) {
    return u'"' + QString(text).replace(u'\\', uR"(\\)"_s).replace(u'"', uR"(\")"_s).replace(u'\n', uR"(\n)"_s) + u'"';
}

QString anyOf(const QString& label, const QStringList& values) {
    if (values.size() == 1)
        return label + u'=' + literal(values.first());
    QStringList patterns;
    for (const auto& value : values) {
        QString pattern;
        for (const QChar character : value) {
            if (QStringView(uR"(\.+*?()|[]{}^$)").contains(character))
                pattern += u'\\';
            pattern += character;
        }
        patterns.append(pattern);
    }
    return label + u"=~"_s + literal(patterns.join(u'|'));
}

} // namespace models::prometheus
