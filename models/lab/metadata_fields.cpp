#include "models/lab/metadata_fields.h"

#include <algorithm>

namespace models::lab {

namespace {

/// What is between the first `open` and the final `close`, split at the commas that are not nested or quoted.
QStringList printedParts(QStringView printed, QChar open, QChar close) {
    const qsizetype begin = printed.indexOf(open);
    if (begin < 0 || !printed.endsWith(close))
        return {};
    const QStringView inside = printed.sliced(begin + 1).chopped(1);
    QStringList parts;
    qsizetype start = 0;
    int depth = 0;
    bool isQuoted = false;
    for (qsizetype i = 0; i < inside.size(); ++i) {
        const QChar c = inside[i];
        if (c == u'"') {
            isQuoted = !isQuoted;
        } else if (isQuoted) {
            i += c == u'\\' ? 1 : 0;
        } else if (c == u'{' || c == u'[') {
            ++depth;
        } else if (c == u'}' || c == u']') {
            --depth;
        } else if (c == u',' && depth == 0) {
            parts.append(inside.sliced(start, i - start).trimmed().toString());
            start = i + 1;
        }
    }
    if (start < inside.size())
        parts.append(inside.sliced(start).trimmed().toString());
    return parts;
}

/// Undoes protocol::quoted(), which writes each byte outside of printable ASCII as \xNN.
QString withoutEscapes(QStringView escaped) {
    const QByteArray text = escaped.toUtf8();
    QByteArray bytes("");
    for (qsizetype i = 0; i < text.size(); ++i) {
        const bool isEscaped = text[i] == '\\' && i + 1 < text.size();
        if (isEscaped)
            ++i;
        if (isEscaped && text[i] == 'x') {
            bytes += QByteArray::fromHex(text.mid(i + 1, 2));
            i += 2;
        } else {
            bytes += text[i];
        }
    }
    return QString::fromUtf8(bytes);
}

} // namespace

MetadataFields::MetadataFields(QStringView printed)
    : m_lines(printedParts(printed, u'{', u'}')) {}

QStringView MetadataFields::printedValue(QStringView name) const {
    for (const QStringView line : m_lines)
        if (line.startsWith(name) && line.sliced(name.size()).startsWith(u": "))
            return line.sliced(name.size() + 2);
    return {};
}

bool MetadataFields::has(const QStringList& names) const {
    return std::ranges::none_of(names, [this](const QString& name) { return printedValue(name).isEmpty(); });
}

QString MetadataFields::text(QStringView name) const {
    const QStringView value = printedValue(name);
    if (value.size() >= 2 && value.startsWith(u'"'))
        return withoutEscapes(value.sliced(1).chopped(1));
    return value == u"null" ? QString() : value.toString();
}

int MetadataFields::number(QStringView name, int otherwise) const {
    bool isNumber = false;
    const int value = printedValue(name).toInt(&isNumber);
    return isNumber ? value : otherwise;
}

std::optional<QList<int>> MetadataFields::numbers(QStringView name) const {
    const QStringView value = printedValue(name);
    if (!value.startsWith(u'['))
        return std::nullopt;
    QList<int> all;
    for (const auto& part : printedParts(value, u'[', u']'))
        all.append(part.toInt());
    return all;
}

QList<MetadataFields> MetadataFields::structures(QStringView name) const {
    QList<MetadataFields> all;
    for (const auto& part : printedParts(printedValue(name), u'[', u']'))
        all.append(MetadataFields(part));
    return all;
}

} // namespace models::lab
