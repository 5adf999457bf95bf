#include "ui/charts/chart_points.h"

#include "models/base/format.h"
#include "models/base/time_zone.h"
#include "ui/charts/text.h"

#include <QDateTime>
#include <array>
#include <cmath>

namespace ui::charts {
namespace {

bool isBytes(Unit unit) { return unit == Unit::Bytes || unit == Unit::BytesPerSecond; }

} // namespace

QVector<ChartPoint> pointsOf(const QList<models::metrics::Bucket>& buckets) {
    QVector<ChartPoint> points;
    points.reserve(buckets.size() * 2);
    double last = models::metrics::kGap;
    for (const auto& bucket : buckets) {
        const double start = static_cast<double>(bucket.startMs) / 1000.0;
        if (bucket.isGap()) {
            points.append({start, models::metrics::kGap});
            last = models::metrics::kGap;
            continue;
        }
        if (bucket.min == bucket.max) {
            points.append({start, bucket.min});
            last = bucket.min;
            continue;
        }
        const double half = static_cast<double>(bucket.endMs - bucket.startMs) / 2000.0;
        // The extreme nearer to where the line comes from stands first.
        const bool minFirst = std::isnan(last) || std::abs(last - bucket.min) <= std::abs(last - bucket.max);
        points.append({start, minFirst ? bucket.min : bucket.max});
        last = minFirst ? bucket.max : bucket.min;
        points.append({start + half, last});
    }
    return points;
}

QList<models::metrics::Bucket> averaged(const QList<models::metrics::Bucket>& buckets) {
    auto result = buckets;
    for (qsizetype i = 0; i < buckets.size(); ++i) {
        double sum = 0;
        qsizetype count = 0;
        for (;
             count <= i && !buckets[i - count].isGap() && buckets[i].endMs - buckets[i - count].startMs <= kRateMeanMs;
             ++count)
            sum += buckets[i - count].mean;
        if (count > 0)
            result[i].min = result[i].max = result[i].mean = sum / static_cast<double>(count);
    }
    return result;
}

Cut alignedCut(qint64 fromMs, qint64 toMs, int columns) {
    if (columns <= 0 || toMs <= fromMs)
        return {};
    const qint64 width = std::max<qint64>(1, (toMs - fromMs + columns - 1) / columns);
    Cut cut;
    cut.fromMs = fromMs - fromMs % width;
    cut.columns = static_cast<int>((toMs - cut.fromMs + width - 1) / width);
    cut.toMs = cut.fromMs + cut.columns * width;
    return cut;
}

ValueScale scaleFor(double highest, Unit unit, const ValueScale& before) {
    static constexpr std::array<double, 9> kSteps{1, 1.5, 2, 2.5, 3, 4, 5, 6, 8};
    if (unit == Unit::Percent && !(highest > 100))
        return {100, 25};
    const double wanted = std::isnan(highest) || highest <= 0 ? 0 : highest * 1.04;
    // Messages are whole, and so is a byte; rates may be small.
    const double floor = unit == Unit::MessagesPerSecond && wanted > 0 ? 0.25 : isBytes(unit) ? 250 : 1;
    const double raw = std::max(wanted / 4, floor);
    if (before.top >= wanted && before.top > 0 && before.top <= std::max(2 * wanted, floor * 4))
        return before;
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
    if (unit == Unit::Milliseconds || unit == Unit::Percent)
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
    return unit == Unit::BytesPerSecond ? Text::tr("%1/s").arg(text) : text;
}

QString valueText(double value, Unit unit, const QLocale& locale) {
    if (std::isnan(value))
        return QStringLiteral("\u2013");
    switch (unit) {
    case Unit::Messages: return models::format::count(static_cast<qint64>(std::llround(value)), locale);
    case Unit::MessagesPerSecond: return models::format::rate(value, locale);
    case Unit::Bytes: return models::format::bytes(static_cast<qint64>(std::llround(value)), locale);
    case Unit::BytesPerSecond: return models::format::byteRate(value, locale);
    case Unit::Milliseconds:
        return Text::tr("%1 ms").arg(locale.toString(value, 'f', value < 10 && value != std::floor(value) ? 1 : 0));
    case Unit::Percent:
        return models::format::percent(value / 100, locale);
    }
    return {};
}

TimeTicks timeTicks(qint64 fromMs, qint64 toMs, int widthPx, int minDistancePx, qint64 offsetFromUtcMs) {
    static constexpr std::array<qint64, 22> kStepsSeconds{
        1, 2, 5, 10, 15, 30, 60, 120, 300, 600, 900, 1800, 3600, 7200, 10800, 21600, 43200, 86400, 172800, 604800, 1209600, 2592000};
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
    const auto time = models::zone::at(timeMs);
    if (stepMs >= 86'400'000)
        return models::format::day(time.date(), false, locale);
    return time.toString(stepMs >= 60'000 ? QStringLiteral("HH:mm") : QStringLiteral("HH:mm:ss"));
}

QString momentLabel(qint64 timeMs, qint64 nowMs, const QLocale& locale) {
    const auto moment = models::zone::at(timeMs);
    const auto today = models::zone::at(nowMs).date();
    if (moment.date() == today)
        return models::format::clock(timeMs, false);
    if (moment.date().year() == today.year())
        return models::format::dayAndClock(timeMs, true, locale);
    return models::format::day(moment.date(), true, locale) + moment.toString(u" HH:mm");
}

} // namespace ui::charts
