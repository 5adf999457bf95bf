#include "models/serdes/value_text.h"

#include "models/base/text_conversion.h"
#include "models/serdes/field_lookup.h"

#include <algorithm>

namespace models::serdes {
namespace {

constexpr qsizetype kTextBytesMax = 64 << 20;
constexpr qsizetype kHexBytesMax = 2 << 20; ///< five characters a byte

/// Never between the halves of a character.
qsizetype whole(const QString& text, qsizetype at) {
    return at > 0 && at < text.size() && text[at].isLowSurrogate() ? at - 1 : at;
}

QString broken(const QString& text, qint64& longLines) {
    QString out;
    out.reserve(text.size() + text.size() / kLineMax + 1);
    for (qsizetype begin = 0; begin <= text.size();) {
        qsizetype end = text.indexOf(u'\n', begin);
        end = end < 0 ? text.size() : end;
        longLines += end - begin > kLineMax ? 1 : 0;
        for (; end - begin > kLineMax; out += u'\n') {
            const qsizetype next = whole(text, begin + kLineMax);
            out += QStringView(text).mid(begin, next - begin);
            begin = next;
        }
        out += QStringView(text).mid(begin, end - begin);
        if (end < text.size())
            out += u'\n';
        begin = end + 1;
    }
    return out;
}

} // namespace

ValueText valueText(const QByteArray& bytes, Format format) {
    ValueText value;
    const Decoded decoded = decode(format == Format::Hex ? QByteArray() : bytes, format, kTextBytesMax);
    value.format = format == Format::Hex ? format : decoded.format;
    if (value.format == Format::Hex) {
        value.bytesShown = std::min(bytes.size(), kHexBytesMax);
        value.text = hexDump(bytes, kHexBytesMax);
        return value;
    }
    value.bytesShown = std::min(bytes.size(), kTextBytesMax);
    value.text = broken(decoded.text, value.longLines);
    return value;
}

ValueText valueText(const Decoder& decoder, const Part& part) {
    std::string json;
    const auto reading = decoder.write(part, json, true, SchemaSource::Wait::No, kTextBytesMax);
    if (reading.format == Format::Encoded) {
        const auto text = convertText(part.bytes, reading.encoding.toStdString(), "UTF-8").value_or(std::string());
        auto value = valueText(QByteArray::fromStdString(text.substr(bomLength(text))), Format::Automatic);
        value.format = Format::Encoded;
        value.bytesShown = std::ssize(part.bytes);
        return value;
    }
    const auto rest = part.bytes.substr(static_cast<std::size_t>(reading.begin));
    if (!reading.hasTree || reading.format == Format::Xml ||
        reading.format == Format::Connect) // a copy: texts share what they are made of
        return valueText(QByteArray(rest.data(), static_cast<qsizetype>(rest.size())),
                         reading.format == Format::Hex ? Format::Hex : Format::Automatic);
    ValueText value;
    value.format = reading.format;
    value.bytesShown = static_cast<qsizetype>(part.bytes.size());
    value.text = broken(safeText(QByteArray::fromRawData(json.data(), static_cast<qsizetype>(json.size())), true),
                        value.longLines);
    return value;
}

std::optional<qint64> binaryNumber(const QByteArray& bytes) {
    return headerNumber({bytes.begin(), bytes.end()});
}

qsizetype endOfPart(const QString& text, qsizetype from, qsizetype charactersMax) {
    if (text.size() - from <= charactersMax)
        return text.size();
    const qsizetype line = text.lastIndexOf(u'\n', from + charactersMax - 1);
    return line >= from ? line + 1 : whole(text, from + charactersMax);
}

} // namespace models::serdes
