#include "ui/overview/watched_time.h"

#include "ui/overview/sentences.h"
#include "ui/overview/text.h"

namespace ui::overview {

namespace {

using models::metrics::kDayMs;
using models::metrics::kHourMs;
using models::metrics::kMinuteMs;

/// Measurements arrive a little late, so a shorter hole does not count as unwatched.
constexpr qint64 kUnwatchedMinMs = 45'000;

QString periodText(const Period& period) {
    const qint64 spanMs = period.toMs - period.fromMs;
    const auto spanIn = [spanMs](qint64 unitMs) { return static_cast<int>(spanMs / unitMs); };
    if (!period.isLive)
        return Text::tr("between %1 and %2")
            .arg(timeText(period.fromMs, period.nowMs), timeText(period.toMs, period.nowMs));
    if (spanMs % kDayMs == 0 && spanMs > kDayMs)
        return Text::tr("in the last %n day(s)", nullptr, spanIn(kDayMs));
    if (spanMs == kHourMs)
        return Text::tr("in the last hour");
    if (spanMs % kHourMs == 0)
        return Text::tr("in the last %n hour(s)", nullptr, spanIn(kHourMs));
    if (spanMs % kMinuteMs == 0 && spanMs > kMinuteMs && spanMs < kHourMs)
        return Text::tr("in the last %n minute(s)", nullptr, spanIn(kMinuteMs));
    return Text::tr("since %1").arg(timeText(period.fromMs, period.nowMs));
}

qint64 watchedMsOf(const Period& period, const QList<Stretch>& watched) {
    qint64 sumMs = 0;
    for (const Stretch& stretch : watched)
        sumMs += std::max<qint64>(0, std::min(stretch.toMs, period.toMs) - std::max(stretch.fromMs, period.fromMs));
    return sumMs;
}

} // namespace

QList<Stretch> watchedStretches(const QList<models::metrics::Bucket>& columns) {
    QList<Stretch> stretches;
    for (const auto& column : columns) {
        if (column.isGap())
            continue;
        if (!stretches.isEmpty() && stretches.last().toMs >= column.startMs)
            stretches.last().toMs = column.endMs;
        else
            stretches.append({column.startMs, column.endMs});
    }
    return stretches;
}

QString happenedSentence(const Period& period, const QList<Stretch>& watched, int endedCount, bool hasOpenProblems) {
    const QString when = periodText(period);
    const qint64 watchedMs = watchedMsOf(period, watched);
    const bool isWhole = watchedMs > 0 && period.toMs - period.fromMs - watchedMs < kUnwatchedMinMs;
    const bool isStillWatching =
        period.isLive && watched.size() == 1 && period.toMs - watched[0].toMs < kUnwatchedMinMs;
    if (endedCount > 0) {
        //: %1 is a period, such as "in the last 6 hours".
        const QString ended = Text::tr("%Ln problem(s) came and went %1.", nullptr, endedCount).arg(when);
        if (isWhole)
            return ended;
        if (isStillWatching)
            return ended + u' ' +
                   Text::tr("Samsa has watched since %1.").arg(timeText(watched[0].fromMs, period.nowMs));
        return ended + u' ' + Text::tr("Samsa did not watch all of that time.");
    }
    if (watchedMs == 0)
        //: %1 is a period, such as "in the last 6 hours".
        return Text::tr("Samsa has not watched this cluster %1.").arg(when);
    if (isWhole)
        //: %1 is a period, such as "in the last 6 hours".
        return (hasOpenProblems ? Text::tr("No problem ended %1.") : Text::tr("No problems %1.")).arg(when);
    if (isStillWatching)
        return (hasOpenProblems ? Text::tr("No problem has ended since Samsa began to watch at %1.")
                                : Text::tr("No problems since Samsa began to watch at %1."))
            .arg(timeText(watched[0].fromMs, period.nowMs));
    //: %2 is a period, such as "in the last 6 hours".
    return Text::tr("Samsa watched for only %1 %2, and saw no problem end.").arg(minutesText(watchedMs), when);
}

} // namespace ui::overview
