#include "models/series/chart_axes.h"

#include "models/base/format.h"
#include "models/base/time_zone.h"

#include <QCoreApplication>
#include <array>
#include <numeric>

namespace models::series {
namespace {

struct AxisText {
    Q_DECLARE_TR_FUNCTIONS(Charts)
};

bool isBytes(Unit unit) {
    return unit == Unit::Bytes || unit == Unit::BytesPerSecond;
}

ValueScale durationScaleFor(double wantedMs) {
    static constexpr std::array<double, 15> kStepsSeconds{5,   10,   15,   30,   60,     120,    300,   600,
                                                          900, 1800, 3600, 7200, 10'800, 21'600, 43'200};
    constexpr double kStepsMin = 2;
    constexpr double kStepsMax = 4;
    constexpr auto kDay = static_cast<double>(kDayMs);
    const auto found = std::ranges::lower_bound(kStepsSeconds, wantedMs / kStepsMax / 1000);
    const double step = found != kStepsSeconds.end() ? *found * 1000 : std::ceil(wantedMs / kStepsMax / kDay) * kDay;
    return {std::max(kStepsMin, std::ceil(wantedMs / step)) * step, step};
}

/// Rounds to whole seconds, and from ten minutes on to whole minutes.
QString durationText(double ms, const QLocale& locale) {
    constexpr double kCoarseFromMs = 10 * kMinuteMs;
    const qint64 unitMs = ms < kCoarseFromMs ? 1000 : kMinuteMs;
    const qint64 rounded = std::llround(ms / static_cast<double>(unitMs)) * unitMs;
    return rounded == 0 ? AxisText::tr("0 s") : format::duration(rounded, locale);
}

} // namespace

QVector<ChartPoint> pointsOf(const QList<Bucket>& buckets, qint64 nowMs) {
    QVector<ChartPoint> points;
    for (qsizetype i = 0; i < buckets.size() && buckets[i].startMs <= nowMs; ++i) {
        const auto& bucket = buckets[i];
        if (bucket.isGap()) {
            points.append({bucket.startMs, kGap});
            continue;
        }
        if (i == 0 || buckets[i - 1].isGap())
            points.append({bucket.startMs, bucket.mean});
        points.append({std::min(std::midpoint(bucket.startMs, bucket.endMs), nowMs), bucket.mean});
        if (i + 1 == buckets.size() || buckets[i + 1].isGap())
            points.append({std::min(bucket.endMs, nowMs), bucket.mean});
    }
    return points;
}

double highestOf(const QList<QVector<ChartPoint>>& lines) {
    double highest = 0;
    for (const auto& points : lines)
        for (const auto& point : points)
            highest = std::fmax(highest, point.value);
    return highest;
}

ValueScale scaleFor(double highest, Unit unit, const ValueScale& before) {
    static constexpr std::array<double, 9> kSteps{1, 1.5, 2, 2.5, 3, 4, 5, 6, 8};
    if (unit == Unit::Percent && !(highest > 100))
        return {100, 25};
    const double wanted = std::isnan(highest) || highest <= 0 ? 0 : highest * 1.04;
    // Messages are whole, and so is a byte; rates may be small.
    const double floor = unit == Unit::MessagesPerSecond && wanted > 0 ? 0.05 : isBytes(unit) ? 250 : 1;
    const double raw = std::max(wanted / 4, floor);
    if (before.top >= wanted && before.top > 0 && before.top <= std::max(2 * wanted, floor * 4))
        return before;
    if (unit == Unit::Duration)
        return durationScaleFor(wanted);
    const double power = std::pow(10.0, std::floor(std::log10(raw)));
    for (const double factor : kSteps) {
        const bool whole = unit != Unit::Messages || power >= 10 || factor == std::floor(factor);
        if (whole && factor * power * (1 + 1e-9) >= raw)
            return {factor * power * 4, factor * power};
    }
    return {power * 40, power * 10};
}

QString axisLabel(double value, const ValueScale& scale, Unit unit, const QLocale& locale) {
    static const std::array<const char*, 6> kCounts{"", "k", "M", "G", "T", "P"};
    static const std::array<const char*, 6> kGerman{"", "Tsd.", "Mio.", "Mrd.", "Bio.", "Brd."};
    static const std::array<const char*, 6> kChinese{"", "万", "亿", "万亿", "亿亿", "万亿亿"};
    static const std::array<const char*, 6> kBytes{"B", "kB", "MB", "GB", "TB", "PB"};
    if (value < scale.step / 2)
        return locale.toString(0);
    if (unit == Unit::Milliseconds || unit == Unit::Percent || unit == Unit::Duration)
        return valueText(value, unit, locale);
    // Counts have the units of format::countShort().
    const bool isChinese =
        !isBytes(unit) && locale.language() == QLocale::Chinese && locale.script() == QLocale::SimplifiedHanScript;
    const auto& units = isBytes(unit)                          ? kBytes
                        : isChinese                            ? kChinese
                        : locale.language() == QLocale::German ? kGerman
                                                               : kCounts;
    const double base = isChinese ? 10'000 : 1000;
    std::size_t power = 0;
    double factor = 1;
    // Counts are written out as long as the axis has room for their digits.
    const bool isShortened = isBytes(unit) || scale.top >= 1'000'000;
    while (isShortened && power + 1 < units.size() && value >= factor * base) {
        factor *= base;
        ++power;
    }
    int decimals = 0;
    while (decimals < 3 && std::abs(std::remainder(value / factor * std::pow(10, decimals), 1)) > 1e-6)
        ++decimals;
    const QString number = locale.toString(value / factor, 'f', decimals);
    const QString suffix = QString::fromUtf8(units[power]);
    const QString text = suffix.isEmpty() || isChinese ? number + suffix : number + u' ' + suffix;
    return unit == Unit::BytesPerSecond ? AxisText::tr("%1/s").arg(text) : text;
}

QString valueText(double value, Unit unit, const QLocale& locale) {
    if (std::isnan(value))
        return QStringLiteral("\u2013");
    switch (unit) {
    case Unit::Messages:
        return format::count(static_cast<qint64>(std::llround(value)), locale);
    case Unit::MessagesPerSecond:
        return format::rate(value, locale);
    case Unit::Bytes:
        return format::bytes(static_cast<qint64>(std::llround(value)), locale);
    case Unit::BytesPerSecond:
        return format::byteRate(value, locale);
    case Unit::Milliseconds:
        return AxisText::tr("%1 ms").arg(locale.toString(value, 'f', value < 10 && value != std::floor(value) ? 1 : 0));
    case Unit::Percent:
        return format::percent(value / 100, locale);
    case Unit::Duration:
        return durationText(value, locale);
    }
    return {};
}

TimeTicks timeTicks(qint64 fromMs, qint64 toMs, int widthPx, int minDistancePx, qint64 offsetFromUtcMs) {
    static constexpr std::array<qint64, 22> kStepsSeconds{1,     2,     5,      10,     15,      30,     60,    120,
                                                          300,   600,   900,    1800,   3600,    7200,   10800, 21600,
                                                          43200, 86400, 172800, 604800, 1209600, 2592000};
    TimeTicks ticks;
    if (toMs <= fromMs || widthPx <= 0)
        return ticks;
    const double wanted = static_cast<double>(toMs - fromMs) * minDistancePx / widthPx;
    ticks.stepMs = kStepsSeconds.back() * 1000;
    for (const auto seconds : kStepsSeconds) {
        if (static_cast<double>(seconds * 1000) >= wanted) {
            ticks.stepMs = seconds * 1000;
            break;
        }
    }
    const qint64 local = fromMs + offsetFromUtcMs;
    qint64 at = local - local % ticks.stepMs;
    if (at < local)
        at += ticks.stepMs;
    for (; at - offsetFromUtcMs <= toMs; at += ticks.stepMs)
        ticks.timesMs.append(at - offsetFromUtcMs);
    return ticks;
}

QString timeLabel(qint64 timeMs, qint64 stepMs, const QLocale& locale) {
    constexpr qint64 kClockChangeMs = 2 * kHourMs; // Daylight saving time moves ticks off midnight.
    if (stepMs >= kDayMs)
        return format::day(zone::at(timeMs + kClockChangeMs).date(), false, locale);
    const auto time = zone::at(timeMs);
    if (time.time() == QTime(0, 0))
        return format::day(time.date(), false, locale);
    return time.toString(stepMs >= 60'000 ? QStringLiteral("HH:mm") : QStringLiteral("HH:mm:ss"));
}

} // namespace models::series
