#include "models/topics/typed_number.h"

#include <QRegularExpression>
#include <limits>

namespace models::topics {

namespace {
__extension__ using Wide = __int128; // a size times a unit may pass 64 bits on the way
}

std::optional<qint64> TypedNumber::times(qint64 factor, qint64 divisor) const {
    const Wide top = static_cast<Wide>(digits) * factor;
    Wide bottom = divisor;
    for (int i = 0; i < decimals; ++i) {
        if (bottom > Wide(1) << 120)
            return std::nullopt;
        bottom *= 10;
    }
    if (top % bottom != 0 || top / bottom > std::numeric_limits<qint64>::max())
        return std::nullopt;
    return static_cast<qint64>(top / bottom);
}

std::expected<TypedNumber, NumberProblem> typedNumber(const QString& text, const QLocale& locale) {
    // Blanks and apostrophes between groups mean nothing else.
    static const QRegularExpression spaced(
        QStringLiteral("^[0-9]+(?:[ '\u00a0\u2009\u202f\u2019][0-9]{3})+(?=$|[.,])"));
    static const QRegularExpression blanks(QStringLiteral("[ '\u00a0\u2009\u202f\u2019]"));
    QString number = text.trimmed();
    if (const auto match = spaced.match(number); match.hasMatch())
        number = match.captured(0).remove(blanks) + number.mid(match.capturedLength(0));

    static const QRegularExpression plain(QStringLiteral("^([0-9]+)(?:[.,]([0-9]+))?$"));
    static const QRegularExpression grouped(
        QStringLiteral("^([0-9]{1,3}(?:([.,])[0-9]{3})(?:\\2[0-9]{3})*)(?:(?!\\2)[.,]([0-9]+))?$"));
    static const QRegularExpression separators(QStringLiteral("[.,]"));
    const auto groups = grouped.match(number);
    const auto simple = plain.match(number);
    QString whole;
    QString fraction;
    if (groups.hasMatch() && !number.startsWith(QLatin1Char('0'))) { // 0.125 has no groups
        const bool onlyOne = simple.hasMatch();                      // 1,500
        if (onlyOne && groups.captured(2) != locale.groupSeparator())
            return std::unexpected(NumberProblem::Ambiguous);
        whole = groups.captured(1).remove(separators);
        fraction = groups.captured(3);
    } else if (simple.hasMatch()) {
        whole = simple.captured(1);
        fraction = simple.captured(2);
    } else {
        return std::unexpected(NumberProblem::None);
    }
    while (fraction.endsWith(QLatin1Char('0')))
        fraction.chop(1);
    bool ok = false;
    const TypedNumber read{(whole + fraction).toLongLong(&ok), static_cast<int>(fraction.size())};
    if (!ok)
        return std::unexpected(NumberProblem::None);
    return read;
}

} // namespace models::topics
