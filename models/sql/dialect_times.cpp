// The dialect's functions on times. They read a text in ISO 8601 or a number since 1970, count in UTC, and return a
// text.
#include "models/serdes/number_text.h"
#include "models/serdes/value_order.h"
#include "models/sql/dialect_functions.h"
#include "models/sql/sql_tokens.h"
#include "models/sql/text.h"

#include <QDateTime>
#include <QLocale>
#include <QRegularExpression>
#include <QTimeZone>
#include <array>
#include <cmath>

namespace models::sql {
namespace {

using namespace Qt::StringLiterals;

constexpr qint64 kSecondUs = 1'000'000;
constexpr qint64 kMinuteUs = 60 * kSecondUs;
constexpr qint64 kHourUs = 60 * kMinuteUs;
constexpr qint64 kDayUs = 24 * kHourUs;
constexpr qint64 kJulianDayOf1970 = 2'440'588;
constexpr double kSpanUsMax = 3e17; ///< Nearly 10,000 years.
/// A smaller number is a duration in milliseconds, because as seconds since 1970 it would be before 2001.
constexpr double kDurationBelow = 1e9;
constexpr double kEpochSecondsEnd = 1e11;

qint64 flooredQuotient(qint64 number, qint64 divisor) {
    return number / divisor - (number % divisor < 0 ? 1 : 0);
}

struct ClockTime {
    qint64 us = 0;       ///< Since 1970.
    bool hasZone = true; ///< Otherwise it is what a clock shows somewhere.

    [[nodiscard]] QDate date() const { return QDate::fromJulianDay(flooredQuotient(us, kDayUs) + kJulianDayOf1970); }
    [[nodiscard]] qint64 usOfDay() const { return us - flooredQuotient(us, kDayUs) * kDayUs; }
    [[nodiscard]] qint64 months() const { return date().year() * 12 + date().month() - 1; }
    [[nodiscard]] ClockTime on(QDate day, qint64 clockUs) const {
        return {(day.toJulianDay() - kJulianDayOf1970) * kDayUs + clockUs, hasZone};
    }
    [[nodiscard]] QDateTime inUtc() const {
        return QDateTime::fromMSecsSinceEpoch(flooredQuotient(us, 1000), QTimeZone::utc());
    }
};

struct TimeSpan {
    qint64 months = 0;
    qint64 us = 0;
};

std::unexpected<Error> badTime(const QString& why) {
    return fail(ErrorCode::Invalid, {}, why);
}

Result<ClockTime> timeArgument(const FunctionCall& call, std::size_t i) {
    const Value value = call.at(i);
    const auto number = doubleIn(value);
    const auto time = !number                              ? serdes::timeOf(value.bytes)
                      : value.kind == Value::Kind::Integer ? serdes::timeOfEpoch(value.integer)
                                                           : serdes::timeOfEpochReal(*number);
    if (!time || std::abs(static_cast<double>(time->seconds)) * kSecondUs > kSpanUsMax)
        return badTime(Text::tr("'%1' is not a time. Write one as '2026-11-26 14:00', or as moment('2 h ago')")
                           .arg(call.shown(i)));
    constexpr std::size_t kClockBegins = 11;
    return ClockTime{time->seconds * kSecondUs + time->nanos / 1000,
                     number || value.bytes.find_first_of("ZU+-", kClockBegins) != std::string_view::npos};
}

Result<void> answerTime(const FunctionCall& call, const ClockTime& time) {
    if (time.date().year() < 1 || time.date().year() > 9999)
        return badTime(Text::tr("a time must be between the years 1 and 9999"));
    std::string text;
    const bool isFine = time.us % 1000 != 0;
    serdes::appendTimestamp(text, isFine ? time.us : time.us / 1000, isFine ? 6 : 3, !time.hasZone);
    return call.answer(Value::ofText(text));
}

std::optional<TimeSpan> unitSpan(QStringView name) {
    constexpr auto kUnits = std::to_array<std::pair<QStringView, TimeSpan>>({
        {u"millisecond milliseconds ms", {0, 1000}},
        {u"second seconds sec secs s", {0, kSecondUs}},
        {u"minute minutes min mins m", {0, kMinuteUs}},
        {u"hour hours hr hrs h", {0, kHourUs}},
        {u"day days d", {0, kDayUs}},
        {u"week weeks w", {0, 7 * kDayUs}},
        {u"month months mon mons", {1, 0}},
        {u"quarter quarters", {3, 0}},
        {u"year years y", {12, 0}},
    });
    const auto* found = std::ranges::find_if(kUnits, [name](const auto& each) { return isOneOf(name, each.first); });
    return found == kUnits.end() ? std::nullopt : std::optional(found->second);
}

std::optional<TimeSpan> checkedSpan(double months, double us) {
    if (months != std::round(months) || !(std::abs(us) + std::abs(months) * 31 * kDayUs < kSpanUsMax))
        return std::nullopt;
    return TimeSpan{std::llround(months), std::llround(us)};
}

/// "1 day 6 hours", or "hour" for one hour.
std::optional<TimeSpan> spanOfText(const QString& text) {
    static const QRegularExpression part(uR"(\G\s*([+-]?\d+(?:\.\d+)?)?\s*([a-zA-Z]+)\s*)"_s);
    double months = 0, us = 0;
    for (const auto& match : part.globalMatch(text)) {
        const auto unit = unitSpan(match.captured(2));
        if (!unit)
            break;
        const double count = match.captured(1).isEmpty() ? 1 : match.captured(1).toDouble();
        months += count * static_cast<double>(unit->months);
        us += count * static_cast<double>(unit->us);
        if (match.capturedEnd() == text.size())
            return checkedSpan(months, us);
    }
    return std::nullopt;
}

/// Such a text, or a number of milliseconds.
Result<TimeSpan> spanArgument(const FunctionCall& call, std::size_t i) {
    return *TRY(call.cached<TimeSpan>(i, [&]() -> Result<std::shared_ptr<TimeSpan>> {
        const Value value = call.at(i);
        const auto span = value.kind == Value::Kind::Text ? spanOfText(QString::fromUtf8(value.bytes))
                                                          : checkedSpan(0, doubleIn(value).value_or(NAN) * 1000);
        if (!span)
            return badTime(Text::tr("'%1' is not an interval. Write one as '1 day 6 hours', with units from "
                                    "milliseconds to years")
                               .arg(call.shown(i)));
        return std::make_shared<TimeSpan>(*span);
    }));
}

/// Where the parts of a time or of a duration are asked for, a number may be either.
Result<bool> isDurationArgument(const FunctionCall& call, std::size_t i) {
    const double size = std::abs(doubleIn(call.at(i)).value_or(kEpochSecondsEnd));
    if (size >= kDurationBelow && size < kEpochSecondsEnd)
        return badTime(
            Text::tr("%1 may be seconds since 1970, or a duration in milliseconds. Write to_timestamp(x) for "
                     "a time, or x / 1000.0 for the seconds of a duration")
                .arg(call.shown(i)));
    return size < kDurationBelow;
}

Result<void> intervalMs(const FunctionCall& call) {
    const TimeSpan span = TRY(spanArgument(call, 0));
    if (span.months != 0)
        return badTime(
            Text::tr("months differ in length, so they can only be added to a time. Write INTERVAL '30 days'"));
    return call.answer(Value::of(span.us / 1000));
}

Result<void> addToTime(const FunctionCall& call) {
    const TimeSpan span = TRY(spanArgument(call, 1));
    const int sign = call.at(2).integer < 0 ? -1 : 1;
    if (const auto ms = doubleIn(call.at(0)); ms && std::abs(*ms) < kDurationBelow && span.months == 0)
        return badTime(Text::tr("%1 is not a time. To lengthen a duration, add milliseconds").arg(call.shown(0)));
    const ClockTime time = TRY(timeArgument(call, 0));
    return answerTime(
        call, time.on(time.date().addMonths(static_cast<int>(sign * span.months)), time.usOfDay() + sign * span.us));
}

/// Rounds a time down to a multiple of an interval after an origin, which is a Monday or a January unless it is given.
Result<void> truncateTime(const FunctionCall& call) {
    const TimeSpan span = TRY(spanArgument(call, 0));
    const ClockTime time = TRY(timeArgument(call, 1));
    const bool hasOrigin = call.arguments.size() > 2;
    if (span.months > 0 && span.us == 0 && !hasOrigin) {
        const auto months = static_cast<int>(time.months() / span.months * span.months);
        return answerTime(call, time.on(QDate(std::max(months / 12, 1), std::max(months % 12, 0) + 1, 1), 0));
    }
    if (span.us <= 0 || span.months != 0)
        return badTime(
            Text::tr("write it as date_trunc('hour', created) or time_bucket(INTERVAL '5 minutes', created)"));
    const qint64 origin = hasOrigin ? TRY(timeArgument(call, 2)).us : time.on(QDate(2000, 1, 3), 0).us;
    return answerTime(call, {origin + flooredQuotient(time.us - origin, span.us) * span.us, time.hasZone});
}

/// Counts the boundaries between two times, as DuckDB does.
Result<void> countBoundaries(const FunctionCall& call) {
    const TimeSpan span = TRY(spanArgument(call, 0));
    const ClockTime from = TRY(timeArgument(call, 1));
    const ClockTime to = TRY(timeArgument(call, 2));
    if (span.months > 0)
        return call.answer(Value::of(to.months() / span.months - from.months() / span.months));
    if (span.us <= 0)
        return badTime(Text::tr("write it as date_diff('minute', created, shipped)"));
    const qint64 unit = std::min(span.us, kDayUs);
    return call.answer(Value::of((flooredQuotient(to.us, unit) - flooredQuotient(from.us, unit)) / (span.us / unit)));
}

Result<void> partOfDuration(const FunctionCall& call) {
    const double ms = doubleIn(call.at(1)).value_or(NAN);
    if (QByteArrayView(call.at(0).bytes).compare("epoch", Qt::CaseInsensitive) == 0)
        return call.answer(Value::ofReal(ms / 1000));
    const qint64 unit = unitSpan(call.shown(0)).value_or(TimeSpan()).us;
    if (unit < kSecondUs || unit > kDayUs || !(std::abs(ms) * 1000 < kSpanUsMax))
        return badTime(Text::tr("a duration has the parts day, hour, minute and second. Its whole length in seconds is "
                                "extract(epoch FROM shipped - created)"));
    const qint64 count = std::llround(ms * 1000) / unit;
    return call.answer(Value::of(unit == kDayUs ? count : count % (unit == kHourUs ? 24 : 60)));
}

Result<void> secondsSince1970(const FunctionCall& call) {
    if (TRY(isDurationArgument(call, 0)))
        return call.answer(Value::ofReal(*doubleIn(call.at(0)) / 1000));
    return call.answer(Value::ofReal(static_cast<double>(TRY(timeArgument(call, 0)).us) / kSecondUs));
}

Result<void> partOfTime(const FunctionCall& call) {
    if (TRY(isDurationArgument(call, 1)))
        return partOfDuration(call);
    const ClockTime time = TRY(timeArgument(call, 1));
    const QDate date = time.date();
    int weekYear = 0;
    const int week = date.weekNumber(&weekYear);
    const QString wanted = call.shown(0);
    for (const auto& [names, number] : std::initializer_list<std::pair<QStringView, qint64>>{
             {u"hour hours", time.usOfDay() / kHourUs},
             {u"minute minutes", time.usOfDay() / kMinuteUs % 60},
             {u"second seconds", time.usOfDay() / kSecondUs % 60},
             {u"millisecond milliseconds", time.usOfDay() % kMinuteUs / 1000},
             {u"day days", date.day()},
             {u"dow dayofweek", date.dayOfWeek() % 7},
             {u"isodow", date.dayOfWeek()},
             {u"doy dayofyear", date.dayOfYear()},
             {u"week", week},
             {u"month", date.month()},
             {u"quarter", (date.month() + 2) / 3},
             {u"year", date.year()},
             {u"isoyear", weekYear}})
        if (isOneOf(wanted, names))
            return call.answer(Value::of(number));
    return badTime(Text::tr("a time has no part '%1'. It has year, quarter, month, week, day, dow, doy, hour, minute, "
                            "second and epoch")
                       .arg(wanted));
}

/// As in PostgreSQL, an instant becomes what the zone's clocks show, and a time without a zone becomes an instant.
Result<void> moveToZone(const FunctionCall& call) {
    const auto zone = TRY(call.cached<QTimeZone>(1, [&]() -> Result<std::shared_ptr<QTimeZone>> {
        const QByteArray name = isOneOf(call.shown(1), u"utc gmt z") ? "UTC" : call.shown(1).toUtf8();
        // PostgreSQL reads the sign in UTC+02:00 the other way round, so no reading of it is safe.
        if (!QTimeZone::isTimeZoneIdAvailable(name) || (name.startsWith("UTC") && name.size() > 3))
            return badTime(
                Text::tr("there is no time zone '%1'. Write a name such as 'Europe/Berlin'").arg(call.shown(1)));
        return std::make_shared<QTimeZone>(name);
    }));
    const auto offsetAt = [&zone](qint64 us) { return zone->offsetFromUtc(ClockTime{us}.inUtc()) * kSecondUs; };
    const ClockTime time = TRY(timeArgument(call, 0));
    return answerTime(call, time.hasZone ? ClockTime{time.us + offsetAt(time.us), false}
                                         : ClockTime{time.us - offsetAt(time.us - offsetAt(time.us)), true});
}

/// The pattern is PostgreSQL's, or that of strftime() if it has a percent sign.
Result<void> formatTime(const FunctionCall& call) {
    static const QList<std::array<QString, 3>> fields{
        {u"YYYY"_s, u"%Y"_s, u"yyyy"_s}, {u"YY"_s, u"%y"_s, u"yy"_s},  {u"Month"_s, u"%B"_s, u"MMMM"_s},
        {u"Mon"_s, u"%b"_s, u"MMM"_s},   {u"MM"_s, u"%m"_s, u"MM"_s},  {u"DD"_s, u"%d"_s, u"dd"_s},
        {u"Day"_s, u"%A"_s, u"dddd"_s},  {u"Dy"_s, u"%a"_s, u"ddd"_s}, {u"HH24"_s, u"%H"_s, u"HH"_s},
        {u"MI"_s, u"%M"_s, u"mm"_s},     {u"SS"_s, u"%S"_s, u"ss"_s},  {u"MS"_s, u"%g"_s, u"zzz"_s}};
    const QString pattern = QString::fromUtf8(call.text(1));
    const bool hasPercent = pattern.contains(u'%');
    const QDateTime time = TRY(timeArgument(call, 0)).inUtc();
    QString text;
    for (QStringView rest = pattern; !rest.isEmpty();) {
        const auto found = std::ranges::find_if(fields, [&](const auto& each) {
            return hasPercent ? rest.startsWith(each[1]) : rest.startsWith(each[0], Qt::CaseInsensitive);
        });
        if (found == fields.end() && (hasPercent ? rest[0] == u'%' : rest[0].isLetterOrNumber() && rest[0] != u'0'))
            return badTime(
                Text::tr("write the pattern of a time like 'Dy YYYY-MM-DD HH24:MI:SS' or '%a %Y-%m-%d %H:%M:%S'"));
        text += found == fields.end() ? QString(rest[0]) : QLocale::c().toString(time, (*found)[2]);
        rest = rest.sliced(found == fields.end() ? 1 : (*found)[hasPercent ? 1 : 0].size());
    }
    return call.answer(Value::ofText(text.toStdString()));
}

template <bool kHasZone>
Result<void> castToTime(const FunctionCall& call) {
    return answerTime(call, {TRY(timeArgument(call, 0)).us, kHasZone});
}

Result<void> castToDate(const FunctionCall& call) {
    std::string text;
    serdes::appendDate(text, flooredQuotient(TRY(timeArgument(call, 0)).us, kDayUs));
    return call.answer(Value::ofText(text));
}

Result<void> timeOfSeconds(const FunctionCall& call) {
    const auto seconds = doubleIn(call.at(0));
    return seconds && std::abs(*seconds) < kEpochSecondsEnd ? answerTime(call, {std::llround(*seconds * kSecondUs)})
                                                            : castToTime<true>(call);
}

/// As in DuckDB, it turns milliseconds into a time, and a time into milliseconds.
Result<void> convertEpochMs(const FunctionCall& call) {
    if (const auto ms = doubleIn(call.at(0)))
        return answerTime(call, {std::llround(std::clamp(*ms * 1000, -kSpanUsMax, kSpanUsMax))});
    return call.answer(Value::of(flooredQuotient(TRY(timeArgument(call, 0)).us, 1000)));
}

constexpr auto kTimeFunctions = std::to_array<ScalarFunction>({
    {"as_time", 1, 1, ColumnType::Time, castToTime<true>},
    {"as_local_time", 1, 1, ColumnType::Time, castToTime<false>},
    {"as_date", 1, 1, ColumnType::Date, castToDate},
    {"to_timestamp", 1, 1, ColumnType::Time, timeOfSeconds},
    {"at_time_zone", 2, 2, ColumnType::Time, moveToZone},
    {"interval_ms", 1, 1, ColumnType::Duration, intervalMs},
    {"time_add", 3, 3, ColumnType::Time, addToTime},
    {"date_trunc", 2, 3, ColumnType::Time, truncateTime},
    {"date_diff", 3, 3, ColumnType::Integer, countBoundaries},
    // As in PostgreSQL, extract(minute FROM created) / 60 keeps its fraction.
    {"date_part", 2, 2, ColumnType::Real, partOfTime},
    {"duration_part", 2, 2, ColumnType::Real, partOfDuration},
    {"epoch", 1, 1, ColumnType::Real, secondsSince1970},
    {"epoch_ms", 1, 1, ColumnType::Unknown, convertEpochMs},
    {"to_char", 2, 2, ColumnType::Text, formatTime},
});

} // namespace

std::optional<qint64> fixedIntervalMs(const QString& text) {
    const auto span = spanOfText(text);
    return span && span->months == 0 ? std::optional(span->us / 1000) : std::nullopt;
}

std::span<const ScalarFunction> timeFunctions() {
    return kTimeFunctions;
}

} // namespace models::sql
