#include "models/base/moment.h"

#include "models/base/language.h"
#include "models/base/time_zone.h"
#include "models/base/typed_words.h"
#include "models/base/utc.h"

#include <QCoreApplication>
#include <QDateTime>
#include <QLocale>
#include <QRegularExpression>
#include <algorithm>
#include <cmath>
#include <optional>

namespace models {
namespace {

using namespace Qt::StringLiterals;

struct Text {
    Q_DECLARE_TR_FUNCTIONS(Moment)
};

constexpr qint64 kDayMs = 86'400'000;
constexpr qint64 kSecondsBelow = 100'000'000'000; ///< as seconds this is the year 5138, as milliseconds 1973

std::unexpected<Error> none(const QString& text, const QString& why = {}) {
    return fail(ErrorCode::Invalid, text,
                why.isEmpty() ? Text::tr("Enter a time such as 2026-11-26 14:00, yesterday 14:00, 14:00 or 2 h ago.")
                              : why);
}

std::optional<qint64> unitMs(const QString& unit) {
    static const QMap<QString, qint64> units{{u"ms"_s, 1},
                                             {u"s"_s, 1000},
                                             {u"sec"_s, 1000},
                                             {u"secs"_s, 1000},
                                             {u"second"_s, 1000},
                                             {u"seconds"_s, 1000},
                                             {u"m"_s, 60'000},
                                             {u"min"_s, 60'000},
                                             {u"mins"_s, 60'000},
                                             {u"minute"_s, 60'000},
                                             {u"minutes"_s, 60'000},
                                             {u"h"_s, 3'600'000},
                                             {u"hr"_s, 3'600'000},
                                             {u"hrs"_s, 3'600'000},
                                             {u"hour"_s, 3'600'000},
                                             {u"hours"_s, 3'600'000},
                                             {u"d"_s, kDayMs},
                                             {u"day"_s, kDayMs},
                                             {u"days"_s, kDayMs},
                                             {u"w"_s, 7 * kDayMs},
                                             {u"week"_s, 7 * kDayMs},
                                             {u"weeks"_s, 7 * kDayMs}};
    const auto found = units.constFind(unit);
    return found == units.cend() ? std::nullopt : std::optional(*found);
}

/// German or Chinese words decide how the number beside them is read, so that it means the same everywhere. Otherwise
/// the locale does. The result is empty for English, in which both "1.500 h" and "1,500 h" have always meant 1.5 h.
QString decimalPointIn(const QString& typed) {
    if (std::ranges::any_of(typed, [](QChar c) { return c.script() == QChar::Script_Han; }))
        return u"."_s;
    if (const QString english = withEnglishTimeWords(typed);
        english != typed && english != typed.normalized(QString::NormalizationForm_KC).simplified())
        return u","_s;
    const QLocale locale;
    const bool isEnglish = locale.language() == QLocale::English || locale.language() == QLocale::C;
    return isEnglish || language::InEnglish::isActive() ? QString() : locale.decimalPoint();
}

/// German "1.500" and Chinese "1,500" are 1500. `text` is `typed` with English words.
QString withoutGroups(QString text, const QString& typed) {
    static const QRegularExpression grouped(u"(?<![\\d.,])[1-9]\\d{0,2}([.,])\\d{3}(?:\\1\\d{3})*(?!\\d)"_s);
    for (auto match = grouped.match(text); match.hasMatch(); match = grouped.match(text, match.capturedStart() + 1))
        if (const QString point = decimalPointIn(typed); !point.isEmpty() && match.captured(1) != point)
            text.replace(match.capturedStart(), match.capturedLength(), match.captured().remove(match.captured(1)));
    return text;
}

/// "90 min", "1h30m", "1.5 h"; every number has its unit.
std::optional<qint64> lengthOf(const QString& english, const QString& typed) {
    const QString text = withoutGroups(english, typed);
    static const QRegularExpression whole(u"^(?:\\d{1,9}(?:[.,]\\d{1,3})?\\s*[a-z]+[\\s,]*)+$"_s);
    static const QRegularExpression part(u"(\\d+(?:[.,]\\d+)?)\\s*([a-z]+)"_s);
    if (!whole.match(text).hasMatch())
        return std::nullopt;
    double total = 0;
    for (auto parts = part.globalMatch(text); parts.hasNext();) {
        const auto match = parts.next();
        const auto unit = unitMs(match.captured(2));
        if (!unit)
            return std::nullopt;
        total += match.captured(1).replace(u',', u'.').toDouble() * static_cast<double>(*unit);
    }
    return total < 9e15 ? std::optional(std::llround(total)) : std::nullopt;
}

struct Clock {
    QTime time{0, 0};
    bool given = false;
    std::optional<int> offsetSeconds; ///< none: the preferred zone
};

/// Takes the clock and its zone from the end of `text`. False: there is one, and it cannot be.
bool takeClock(QString& text, Clock& clock) {
    static const QRegularExpression form(
        u"(?:^|[\\s,:]+)(?:at\\s+)?(\\d{1,2})(?::(\\d{2})(?::(\\d{2})(?:[.,](\\d{1,9}))?)?)?\\s*(am|pm)?(?:\\s*(z|utc|gmt)|\\s*(?:utc|gmt)?([+-])(\\d{1,2}):?(\\d{2})?)?$"_s);
    const auto match = form.match(text);
    if (!match.hasMatch() || (match.captured(2).isEmpty() && match.captured(5).isEmpty()))
        return true; // a number alone is no clock
    int hour = match.captured(1).toInt();
    if (const QString half = match.captured(5); !half.isEmpty()) {
        if (hour < 1 || hour > 12)
            return false;
        hour = hour % 12 + (half == u"pm" ? 12 : 0);
    }
    clock.time = QTime(hour, match.captured(2).toInt(), match.captured(3).toInt(),
                       match.captured(4).leftJustified(3, u'0', true).toInt());
    clock.given = true;
    if (!match.captured(6).isEmpty())
        clock.offsetSeconds = 0;
    if (!match.captured(7).isEmpty())
        clock.offsetSeconds =
            (match.captured(7) == u"-" ? -60 : 60) * (match.captured(8).toInt() * 60 + match.captured(9).toInt());
    text = text.left(match.capturedStart());
    return clock.time.isValid() && match.captured(8).toInt() <= 14 && match.captured(9).toInt() < 60;
}

int monthOf(const QString& name) {
    static const QStringList months{u"jan"_s, u"feb"_s, u"mar"_s, u"apr"_s, u"may"_s, u"jun"_s,
                                    u"jul"_s, u"aug"_s, u"sep"_s, u"oct"_s, u"nov"_s, u"dec"_s};
    return static_cast<int>(months.indexOf(name.left(3))) + 1;
}

/// Invalid: the text is no day. `why` says so when it could be two.
QDate dayOf(QString text, QDate today, QString& why) {
    static const QRegularExpression weekday(
        u"^(mon|tues?|wed(?:nes)?|thu(?:rs)?|fri|sat(?:ur)?|sun)(?:day)?\\b[\\s,]*"_s);
    static const QRegularExpression yearFirst(u"^(\\d{4})([-/.])(\\d{1,2})\\2(\\d{1,2})$"_s),
        compact(u"^(\\d{4})(\\d{2})(\\d{2})$"_s);
    static const QRegularExpression yearLast(u"^(\\d{1,2})([-/.])(\\d{1,2})\\2(\\d{4})$"_s);
    static const QRegularExpression dayNamed(
        u"^(\\d{1,2})(?:st|nd|rd|th)?[\\s./-]+([a-z]{3,9})\\.?(?:[\\s,/-]+(\\d{4}))?$"_s),
        monthNamed(u"^([a-z]{3,9})\\.?\\s+(\\d{1,2})(?:st|nd|rd|th)?(?:[\\s,]+(\\d{4}))?$"_s);
    if (text == u"today")
        return today;
    if (text == u"yesterday")
        return today.addDays(-1);
    if (const auto match = weekday.match(text); match.hasMatch()) {
        text = text.sliced(match.capturedLength()).trimmed();
        if (text.isEmpty()) {
            static const QStringList names{u"mon"_s, u"tue"_s, u"wed"_s, u"thu"_s, u"fri"_s, u"sat"_s, u"sun"_s};
            const int wanted = static_cast<int>(names.indexOf(match.captured(1).left(3))) + 1;
            return today.addDays(-((today.dayOfWeek() - wanted + 7) % 7));
        }
    }
    if (const auto match = yearFirst.match(text); match.hasMatch())
        return {match.captured(1).toInt(), match.captured(3).toInt(), match.captured(4).toInt()};
    if (const auto match = compact.match(text); match.hasMatch())
        return {match.captured(1).toInt(), match.captured(2).toInt(), match.captured(3).toInt()};
    if (const auto match = yearLast.match(text); match.hasMatch()) {
        const int first = match.captured(1).toInt(), second = match.captured(3).toInt(),
                  year = match.captured(4).toInt();
        const QDate dayFirst(year, second, first), monthFirst(year, first, second);
        if (match.captured(2) == u"." || !monthFirst.isValid() ||
            first == second) // with points the day is always first
            return dayFirst;
        if (dayFirst.isValid())
            why = Text::tr("“%1” could be %2 or %3. Enter one of these.")
                      .arg(text, dayFirst.toString(Qt::ISODate), monthFirst.toString(Qt::ISODate));
        return dayFirst.isValid() ? QDate() : monthFirst;
    }
    auto match = dayNamed.match(text);
    const bool dayIsFirst = match.hasMatch();
    if (!dayIsFirst)
        match = monthNamed.match(text);
    if (!match.hasMatch())
        return {};
    const int month = monthOf(match.captured(dayIsFirst ? 2 : 1)), day = match.captured(dayIsFirst ? 1 : 2).toInt();
    if (!match.captured(3).isEmpty())
        return {match.captured(3).toInt(), month, day};
    const QDate date(today.year(), month, day);
    return date > today ? date.addYears(-1) : date;
}

/// Since 1970, in the unit that makes it a time of today's clusters; or the digits of a day with its clock.
std::optional<qint64> ofDigits(const QString& text) {
    static const QRegularExpression form(u"^(\\d{1,19})(?:\\.(\\d{1,9}))?$"_s);
    const auto match = form.match(text);
    const QString digits = match.captured(1);
    if (!match.hasMatch() || digits.size() == 8 || (digits.size() < 9 && digits != u"0"))
        return std::nullopt;
    if (digits.size() == 12 || digits.size() == 14)
        if (const auto time = QDateTime::fromString(digits.leftJustified(14, u'0') + u'Z', u"yyyyMMddHHmmsst"_s);
            time.isValid() && time.date().year() >= 1990 && time.date().year() < 2100)
            return zone::at(time.date(), time.time()).toMSecsSinceEpoch();
    bool good = false;
    const qint64 number = digits.toLongLong(&good);
    if (!good)
        return std::nullopt;
    const bool seconds = number < kSecondsBelow;
    return epochMs(number) + (seconds ? match.captured(2).leftJustified(3, u'0', true).toInt() : 0);
}

} // namespace

qint64 epochMs(qint64 number) {
    if (number < kSecondsBelow)
        return number < kSecondsBelow / 1000 ? number : number * 1000;
    return number < kSecondsBelow * 1000        ? number
           : number < kSecondsBelow * 1'000'000 ? number / 1000
                                                : number / 1'000'000;
}

Result<qint64> parseMoment(const QString& text, qint64 nowMs) {
    static const QRegularExpression ago(u"\\s*\\bago$"_s), one(u"^(?:an?|one)\\s+"_s), between(u"(?<=\\d)t(?=\\d)"_s),
        zoneName(u"\\[[a-z0-9_/:+-]+\\]$"_s);
    static const QRegularExpression longBasic(u"^(\\d{8}) (\\d{2})(\\d{2})(\\d{2})"_s),
        shortBasic(u"^(\\d{8}) (\\d{2})(\\d{2})(?!\\d)"_s);
    QString clean = withEnglishTimeWords(text).simplified().toLower();
    if (clean == u"now")
        return nowMs;
    QString length = clean;
    length.remove(ago);
    if (const auto before =
            lengthOf(length.startsWith(u'-') ? length.sliced(1).trimmed() : length.replace(one, u"1 "_s), text))
        return *before <= nowMs ? Result<qint64>(nowMs - *before) : none(text, Text::tr("That is before 1970."));
    if (const auto since = ofDigits(clean))
        return *since;

    const bool namesZone = clean.contains(zoneName); // Java appends the zone: +01:00[Europe/Berlin]
    clean.remove(zoneName).replace(between, u" "_s);
    clean.replace(longBasic, u"\\1 \\2:\\3:\\4"_s).replace(shortBasic, u"\\1 \\2:\\3"_s); // 20261126T140500Z
    Clock clock;
    if (!takeClock(clean, clock))
        return none(text, Text::tr("That is not a valid time of day."));
    if (namesZone && !clock.offsetSeconds)
        return none(text, Text::tr("Write the time zone as an offset, such as +09:00."));
    const QDateTime now = clock.offsetSeconds ? utcTime(nowMs).toOffsetFromUtc(*clock.offsetSeconds) : zone::at(nowMs);
    QDate day = now.date();
    clean = clean.trimmed();
    if (clean.isEmpty() && !clock.given)
        return none(text);
    if (clean.isEmpty()) {
        if (clock.time > now.time())
            day = day.addDays(-1);
    } else {
        QString why;
        day = dayOf(clean, day, why);
        if (!day.isValid())
            return none(text, why);
    }
    const QDateTime when =
        clock.offsetSeconds ? utcTime(day, clock.time).addSecs(-*clock.offsetSeconds) : zone::at(day, clock.time);
    if (!when.isValid())
        return none(text);
    if (when.toMSecsSinceEpoch() < 0)
        return none(text, Text::tr("That is before 1970."));
    return when.toMSecsSinceEpoch();
}

Result<qint64> parseMoment(const QString& text) {
    return parseMoment(text, QDateTime::currentMSecsSinceEpoch());
}

Result<qint64> parseDuration(const QString& text) {
    const QString clean = withEnglishTimeWords(text).simplified().toLower();
    if (clean == u"0")
        return 0;
    if (const auto length = lengthOf(clean, text))
        return *length;
    return fail(ErrorCode::Invalid, text, Text::tr("Enter a duration such as 30 s, 5 min or 2 h."));
}

QString momentText(qint64 ms) {
    const auto local = zone::at(ms);
    return local.toOffsetFromUtc(local.offsetFromUtc()).toString(Qt::ISODateWithMs);
}

} // namespace models
