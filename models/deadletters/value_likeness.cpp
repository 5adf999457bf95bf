#include "models/deadletters/value_likeness.h"

#include <QDateTime>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QRegularExpression>
#include <algorithm>
#include <array>
#include <cmath>

namespace models::deadletters {
namespace {

Likeness compareJson(const QJsonValue& original, const QJsonValue& ofLetter);

/// Whether both may be the same moment, counted in different units.
bool differInUnit(double a, double b) {
    constexpr double kEpochSecondsMin = 1e8;
    const double coarse = std::min(a, b), fine = std::max(a, b);
    return coarse > kEpochSecondsMin && std::ranges::any_of(std::array{1e3, 1e6, 1e9}, [=](double unit) {
               return std::abs(fine / unit - coarse) < 1;
           });
}

Likeness compareNumbers(const QJsonValue& original, const QJsonValue& ofLetter) {
    if (original == ofLetter)
        return Likeness::Agreeing;
    constexpr double kFloatPrecision = 1e-7;
    const double before = original.toDouble(), after = ofLetter.toDouble();
    const bool wasRounded =
        before != std::trunc(before) &&
        (std::trunc(before) == after || std::abs(before - after) <= std::abs(before) * kFloatPrecision);
    return wasRounded || differInUnit(before, after) ? Likeness::Unknown : Likeness::Different;
}

/// A text that spells a number becomes that number. Long ones stay texts, because they would lose digits.
QJsonValue numberIfSpelled(const QJsonValue& value) {
    const QString text = value.toString();
    bool isNumber = false;
    if (const qint64 whole = text.toLongLong(&isNumber); isNumber)
        return whole;
    const double real = text.toDouble(&isNumber);
    return isNumber && text.contains(u'.') ? QJsonValue(real) : value;
}

bool looksLikeMoment(const QString& text) {
    static const QRegularExpression moment(QStringLiteral(R"(^\d{4}-\d\d-\d\d($|[T ]\d)|^\d\d:\d\d(:[\d.]+)?$)"));
    return moment.match(text).hasMatch();
}

Likeness compareTexts(const QString& original, const QString& ofLetter) {
    if (original == ofLetter)
        return Likeness::Agreeing;
    if (original.trimmed().compare(ofLetter.trimmed(), Qt::CaseInsensitive) == 0) // as with enums and UUIDs
        return Likeness::Unknown;
    if (!looksLikeMoment(original) && !looksLikeMoment(ofLetter))
        return Likeness::Different;
    const auto moment = QDateTime::fromString(original, Qt::ISODateWithMs);
    const bool isSameMoment = moment.isValid() && moment == QDateTime::fromString(ofLetter, Qt::ISODateWithMs);
    const bool isSameFormat =
        std::ranges::equal(original, ofLetter, [](QChar a, QChar b) { return a == b || (a.isDigit() && b.isDigit()); });
    return isSameFormat && !isSameMoment ? Likeness::Different : Likeness::Unknown;
}

Likeness compareObjects(const QJsonObject& original, const QJsonObject& ofLetter) {
    Likeness all = Likeness::Unknown;
    for (auto field = ofLetter.begin(); field != ofLetter.end(); ++field)
        all = std::max(all, compareJson(original.value(field.key()), field.value()));
    return all;
}

/// A class may keep the elements in a set, which changes their order.
Likeness compareArrays(const QJsonArray& original, const QJsonArray& ofLetter) {
    constexpr qsizetype kSearchedMax = 1000;
    Likeness all = Likeness::Unknown;
    for (qsizetype i = 0; i < ofLetter.size(); ++i) {
        const QJsonValue element = ofLetter.at(i);
        const auto mayBeIt = [&](const QJsonValue& each) { return compareJson(each, element) != Likeness::Different; };
        if (const Likeness inPlace = compareJson(original.at(i), element); inPlace != Likeness::Different)
            all = std::max(all, inPlace);
        else if (original.size() <= kSearchedMax && std::none_of(original.begin(), original.end(), mayBeIt))
            return Likeness::Different;
    }
    return all;
}

/// Values of different types say nothing: a field may be missing or null, and a date may have become a number.
Likeness compareJson(const QJsonValue& original, const QJsonValue& ofLetter) {
    if (const auto before = numberIfSpelled(original), after = numberIfSpelled(ofLetter);
        before.isDouble() && after.isDouble())
        return compareNumbers(before, after);
    if (original.type() != ofLetter.type())
        return Likeness::Unknown;
    if (original.isObject())
        return compareObjects(original.toObject(), ofLetter.toObject());
    if (original.isArray())
        return compareArrays(original.toArray(), ofLetter.toArray());
    if (original.isString())
        return compareTexts(original.toString(), ofLetter.toString());
    if (original.isBool())
        return original == ofLetter ? Likeness::Agreeing : Likeness::Different;
    return Likeness::Unknown;
}

bool isJsonGroup(const QJsonValue& value) {
    return value.isObject() || value.isArray();
}

/// Reads JSON, also after a schema's ID, and takes other text for a string. It returns null for the rest.
QJsonValue comparableOf(QByteArray bytes) {
    constexpr qsizetype kFrameBytes = 5;
    if (bytes.startsWith('\0') && bytes.mid(kFrameBytes, 2) == "{\"")
        bytes.remove(0, kFrameBytes);
    if (const QJsonArray parsed = QJsonDocument::fromJson('[' + bytes + ']').array(); parsed.size() == 1)
        return parsed.first();
    const auto isControl = [](char c) { return static_cast<uchar>(c) < ' ' && c != '\n' && c != '\r' && c != '\t'; };
    // XML may have passed through a class too.
    if (bytes.isEmpty() || bytes.startsWith('<') || !bytes.isValidUtf8() || std::ranges::any_of(bytes, isControl))
        return {};
    return QString::fromUtf8(bytes);
}

} // namespace

Likeness likenessOf(const QByteArray& original, const QByteArray& ofLetter) {
    if (original == ofLetter)
        return Likeness::Identical;
    QJsonValue after = comparableOf(ofLetter);
    if (after.isString()) {
        const QByteArray text = after.toString().toUtf8();
        if (text == original || text == original.toBase64())
            return Likeness::Identical;
        for (const auto& inner : {text, QByteArray::fromBase64(text)})
            if (const QJsonValue unwrapped = comparableOf(inner); isJsonGroup(unwrapped))
                after = unwrapped;
    }
    const QJsonValue before = comparableOf(original);
    if (!before.isNull() && !after.isNull() && isJsonGroup(before) != isJsonGroup(after))
        return Likeness::Different;
    return compareJson(before, after);
}

bool mostFieldsAgree(const QByteArray& original, const QByteArray& ofLetter) {
    const QJsonObject before = comparableOf(original).toObject(), after = comparableOf(ofLetter).toObject();
    qsizetype agreeing = 0, different = 0;
    for (auto field = after.begin(); field != after.end(); ++field) {
        const Likeness likeness = compareJson(before.value(field.key()), field.value());
        agreeing += likeness == Likeness::Agreeing ? 1 : 0;
        different += likeness == Likeness::Different ? 1 : 0;
    }
    return agreeing > different;
}

} // namespace models::deadletters
