#include "ui/messages/cell_text.h"

#include "models/base/format.h"
#include "models/base/time_zone.h"

#include <algorithm>
#include <optional>

namespace ui::messages {
namespace {

constexpr int kZeroFilledMax = 4; ///< Longer fractions are filled with spaces, because zeros would claim precision.
constexpr int kGroupDigits = 3;
constexpr qsizetype kAlignedMax = 80;

struct Digits {
    QStringView sign, whole, fraction;
};

std::optional<Digits> plainDigitsOf(QStringView text) {
    const auto areDigits = [](QStringView part) {
        return !part.isEmpty() && std::ranges::all_of(part, [](QChar c) { return c >= u'0' && c <= u'9'; });
    };
    const qsizetype first = text.startsWith(u'-') ? 1 : 0, point = text.indexOf(u'.');
    const Digits digits{text.first(first), text.mid(first, point < 0 ? -1 : point - first),
                        point < 0 ? QStringView() : text.sliced(point + 1)};
    const bool hasLeadingZero = digits.whole.size() > 1 && digits.whole.startsWith(u'0');
    if (text.size() > kAlignedMax || !areDigits(digits.whole) || hasLeadingZero ||
        (point >= 0 && !areDigits(digits.fraction)))
        return std::nullopt;
    return digits;
}

} // namespace

QString timeText(qint64 ms, bool withMilliseconds) {
    namespace format = models::format;
    const QDate day = models::zone::at(ms).date(), today = models::zone::today();
    if (day.year() != today.year())
        return format::dateTime(ms).section(u'.', 0, 0);
    const QString clock = format::clock(ms, withMilliseconds);
    return day == today ? clock : QString(format::day(day) + u' ' + clock);
}

bool NumberColumn::measure(QStringView digits) {
    if (const auto plain = plainDigitsOf(digits)) {
        m_whole = std::max(m_whole, static_cast<int>(plain->sign.size() + plain->whole.size()));
        m_decimals = std::max(m_decimals, static_cast<int>(plain->fraction.size()));
        return true;
    }
    bool isNumber = false;
    (void)digits.toDouble(&isNumber);
    return isNumber && digits.contains(u'e', Qt::CaseInsensitive);
}

QString NumberColumn::text(const QString& digits, bool mayGroup) const {
    const auto plain = plainDigitsOf(digits);
    if (!plain || m_decimals == 0)
        return digits;
    const QLocale locale;
    QString whole = plain->whole.toString();
    for (qsizetype at = whole.size() - kGroupDigits; mayGroup && at > 0; at -= kGroupDigits)
        whole.insert(at, locale.groupSeparator());
    const bool fillsWithZeros = m_decimals <= kZeroFilledMax;
    return plain->sign.toString() + whole +
           (fillsWithZeros || !plain->fraction.isEmpty() ? locale.decimalPoint() : QStringLiteral(" ")) +
           plain->fraction.toString().leftJustified(m_decimals, fillsWithZeros ? u'0' : u' ');
}

int NumberColumn::characters() const {
    return m_decimals == 0 ? m_whole : m_whole + (m_whole - 1) / kGroupDigits + 1 + m_decimals;
}

} // namespace ui::messages
