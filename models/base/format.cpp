#include "models/base/format.h"

#include "models/base/language.h"
#include "models/base/time_zone.h"

#include <QCoreApplication>
#include <QDateTime>
#include <QElapsedTimer>
#include <algorithm>
#include <array>
#include <cmath>

namespace models::format {
namespace {

struct Text {
    Q_DECLARE_TR_FUNCTIONS(Format)
};

QString unknown() { return QStringLiteral("\u2013"); }

constexpr qint64 kMinuteMs = 60'000, kHourMs = 60 * kMinuteMs, kDayMs = 24 * kHourMs;

/// A moment in the preferred zone, in ms since 1970 there. Each question to the C library looks at the zone's file; so
/// it is asked once for a quarter of an hour (offsets change at no other times), and again after a while, for the user
/// may travel.
qint64 localMs(qint64 wallMs) {
    constexpr qint64 kQuarterMs = 15 * kMinuteMs, kFreshMs = 10'000;
    struct Known {
        qint64 quarter = -1;
        qint64 offsetMs = 0;
    };
    thread_local std::array<Known, 64> known;
    thread_local QElapsedTimer age;
    thread_local int generation = 0;
    if (!age.isValid() || age.hasExpired(kFreshMs) || generation != zone::generation()) {
        generation = zone::generation();
        known.fill({});
        age.start();
    }
    const qint64 quarter = wallMs / kQuarterMs;
    Known& here = known[static_cast<std::size_t>(quarter) % known.size()];
    if (here.quarter != quarter)
        here = {quarter, zone::at(wallMs).offsetFromUtc() * 1000LL};
    return wallMs + here.offsetMs;
}

bool isUsual(qint64 wallMs) {
    return wallMs >= kDayMs && wallMs < 4'000'000'000'000;
} // 1970 to 2096

QLocale effective(const QLocale& locale) {
    return language::InEnglish::isActive() ? QLocale(QLocale::English) : locale;
}

/// Three significant digits at most, none after the point from 100 on: 4.1, 48.8, 312.
QString threeDigits(double value, const QLocale& wanted) {
    const QLocale locale = effective(wanted);
    const int decimals = value >= 99.95 ? 0 : 1;
    QString text = locale.toString(value, 'f', decimals);
    if (decimals == 1 && text.endsWith(locale.zeroDigit()))
        text.chop(1 + locale.decimalPoint().size());
    return text;
}

template <std::size_t N>
QString scaled(double value, const std::array<QString, N>& units, const QLocale& locale) {
    std::size_t unit = 0;
    while (unit + 1 < N && value >= 999.5) {
        value /= 1000;
        ++unit;
    }
    const QString number =
        unit == 0 ? effective(locale).toString(std::round(value), 'f', 0) : threeDigits(value, locale);
    return units[unit].isEmpty() ? number : number + u' ' + units[unit];
}

/// Chinese counts in steps of 10,000.
QString inTenThousands(double value, const QLocale& locale) {
    QString unit;
    for (const auto* larger : {u"万", u"亿", u"万亿"}) {
        if (value < 9999.5)
            break;
        value /= 10'000;
        unit = QString::fromUtf16(larger);
    }
    return unit.isEmpty() ? QString::number(std::llround(value))
                          : threeDigits(value, locale).remove(locale.groupSeparator()) + unit;
}

} // namespace

QString count(qint64 value, const QLocale& locale) {
    return value < 0 ? unknown() : effective(locale).toString(value);
}

QString countShort(double value, const QLocale& locale) {
    if (std::isnan(value) || value < 0)
        return unknown();
    static const std::array<QString, 5> units{QString(), QStringLiteral("k"), QStringLiteral("M"), QStringLiteral("G"), QStringLiteral("T")};
    static const std::array<QString, 5> german{QString(), QStringLiteral("Tsd."), QStringLiteral("Mio."),
                                               QStringLiteral("Mrd."), QStringLiteral("Bio.")};
    if (value > 0 && value < 9.95 && value != std::floor(value))
        return effective(locale).toString(value, 'f', value < 0.995 ? 2 : 1);
    const auto spoken = effective(locale).language();
    if (spoken == QLocale::Chinese && effective(locale).script() == QLocale::SimplifiedHanScript)
        return inTenThousands(value, locale);
    return scaled(value, spoken == QLocale::German ? german : units, locale);
}

QString bytes(qint64 value, const QLocale& locale) {
    if (value < 0)
        return unknown();
    static const std::array<QString, 7> units{QStringLiteral("B"), QStringLiteral("kB"), QStringLiteral("MB"), QStringLiteral("GB"), QStringLiteral("TB"),
        QStringLiteral("PB"), QStringLiteral("EB")};
    return scaled(static_cast<double>(value), units, locale);
}

QString rate(double perSecond, const QLocale& locale) {
    if (std::isnan(perSecond) || perSecond < 0)
        return unknown();
    const int decimals = perSecond == 0 || perSecond >= 9.95 ? 0 : perSecond < 0.995 ? 2 : 1;
    return Text::tr("%1/s").arg(effective(locale).toString(perSecond, 'f', decimals));
}

QString byteRate(double perSecond, const QLocale& locale) {
    if (std::isnan(perSecond) || perSecond < 0)
        return unknown();
    return Text::tr("%1/s").arg(bytes(static_cast<qint64>(std::llround(perSecond)), locale));
}

QString duration(qint64 ms, const QLocale& locale) {
    if (ms < 0)
        return unknown();
    if (ms < 1000)
        return Text::tr("%1 ms").arg(effective(locale).toString(ms));
    if (ms < 60'000)
        return Text::tr("%1 s").arg(threeDigits(static_cast<double>(ms) / 1000, locale));
    const qint64 minutes = ms / 60'000;
    if (minutes < 60) {
        const qint64 seconds = ms / 1000 % 60;
        return seconds == 0 ? Text::tr("%1 min").arg(minutes) : Text::tr("%1 min %2 s").arg(minutes).arg(seconds);
    }
    const qint64 hours = minutes / 60;
    if (hours < 24)
        return minutes % 60 == 0 ? Text::tr("%1 h").arg(hours) : Text::tr("%1 h %2 min").arg(hours).arg(minutes % 60);
    const qint64 days = hours / 24;
    const QString dayText = days == 1 ? Text::tr("1 day") : Text::tr("%1 days").arg(effective(locale).toString(days));
    return hours % 24 == 0 || days >= 7 ? dayText : Text::tr("%1 %2 h").arg(dayText).arg(hours % 24);
}

QString age(qint64 ms, const QLocale& locale) {
    if (ms < 1000)
        return Text::tr("now");
    if (ms < 60'000)
        return Text::tr("%1 s ago").arg(ms / 1000);
    if (ms < 3'600'000)
        return Text::tr("%1 min ago").arg(ms / 60'000);
    if (ms < 86'400'000)
        return Text::tr("%1 h ago").arg(ms / 3'600'000);
    const qint64 days = ms / 86'400'000;
    return days == 1 ? Text::tr("1 day ago") : Text::tr("%1 days ago").arg(effective(locale).toString(days));
}

QString day(QDate date, bool withYear, const QLocale& wanted) {
    const QLocale locale = effective(wanted);
    const auto with = [&](QStringView yearBefore, QStringView rest, QStringView yearAfter) {
        return locale.toString(date, withYear ? yearBefore.toString() + rest.toString() + yearAfter.toString()
                                              : rest.toString());
    };
    switch (locale.language()) {
    case QLocale::C:
    case QLocale::English:
        return with({}, u"d MMM", u" yyyy");
    case QLocale::Chinese:
    case QLocale::Cantonese:
    case QLocale::Japanese:
        return with(u"yyyy年", u"M月d日", {});
    case QLocale::Korean:
        return with(u"yyyy년 ", u"M월 d일", {});
    default:
        break;
    }
    const QString pattern = locale.dateFormat(QLocale::LongFormat).remove(QStringLiteral("dddd"));
    const bool dot = pattern.contains(u"d.");
    if (pattern.indexOf(u'M') < pattern.indexOf(u'd'))
        return with(u"yyyy ", dot ? u"MMM d." : u"MMM d", {});
    return with({}, dot ? u"d. MMM" : u"d MMM", u" yyyy");
}

QString dayAndClock(qint64 wallMs, bool withSeconds, const QLocale& locale) {
    return day(zone::at(wallMs).date(), false, locale) + u' ' + clock(wallMs, false).left(withSeconds ? 8 : 5);
}

QString clock(qint64 wallMs, bool withMilliseconds) {
    if (isUsual(wallMs)) {
        const qint64 ms = localMs(wallMs) % kDayMs;
        char text[] = "00:00:00.000";
        const auto put = [&text](int at, qint64 value) {
            text[at] = static_cast<char>('0' + value / 10);
            text[at + 1] = static_cast<char>('0' + value % 10);
        };
        put(0, ms / kHourMs);
        put(3, ms / kMinuteMs % 60);
        put(6, ms / 1000 % 60);
        put(9, ms % 1000 / 10);
        text[11] = static_cast<char>('0' + ms % 10);
        return QString::fromLatin1(text, withMilliseconds ? 12 : 8);
    }
    return zone::at(wallMs).toString(withMilliseconds ? QStringLiteral("HH:mm:ss.zzz") : QStringLiteral("HH:mm:ss"));
}

QString clockOrDay(qint64 wallMs, qint64 nowMs, const QLocale& locale) {
    return zone::at(wallMs).date() == zone::at(nowMs).date() ? clock(wallMs) : dayAndClock(wallMs, true, locale);
}

QString dateTime(qint64 wallMs) {
    if (isUsual(wallMs))
        return QDate(1970, 1, 1).addDays(localMs(wallMs) / kDayMs).toString(QStringLiteral("yyyy-MM-dd ")) +
               clock(wallMs);
    return zone::at(wallMs).toString(QStringLiteral("yyyy-MM-dd HH:mm:ss.zzz"));
}

static bool turns(QChar c) { return (c >= QChar(0x202A) && c <= QChar(0x202E)) || (c >= QChar(0x2066) && c <= QChar(0x2069)); }

qsizetype firstTurn(const QString& text) {
    const auto found = std::find_if(text.begin(), text.end(), turns);
    return found == text.end() ? -1 : found - text.begin();
}

QString inOrder(const QString& text) {
    if (firstTurn(text) < 0)
        return text;
    QString shown;
    for (const QChar c : text)
        shown += turns(c) ? QStringLiteral("\\u{%1}").arg(QString::number(c.unicode(), 16).toUpper()) : QString(c);
    return shown;
}

QString percent(double fraction, const QLocale& locale) {
    if (std::isnan(fraction) || fraction < 0)
        return unknown();
    return Text::tr("%1%").arg(effective(locale).toString(std::round(fraction * 100), 'f', 0));
}

} // namespace models::format
