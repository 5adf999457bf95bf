#include "ui/overview/watched_time.h"

#include "ui/overview/sentences.h"
#include "ui/overview/text.h"

namespace ui::overview {

namespace {

using models::series::kDayMs;
using models::series::kHourMs;
using models::series::kMinuteMs;

/// Measurements arrive a little late, so a shorter hole does not count as unwatched.
constexpr qint64 kUnwatchedMinMs = 45'000;

QString noProblemsSentence(const Period& period) {
    const qint64 spanMs = period.toMs - period.fromMs;
    const auto isSeveral = [&](qint64 unitMs) { return period.isLive && spanMs > unitMs && spanMs % unitMs == 0; };
    const auto spanIn = [spanMs](qint64 unitMs) { return static_cast<int>(spanMs / unitMs); };
    if (isSeveral(kDayMs))
        return Text::tr("No problems in the last %n day(s).", nullptr, spanIn(kDayMs));
    if (isSeveral(kHourMs))
        return Text::tr("No problems in the last %n hour(s).", nullptr, spanIn(kHourMs));
    if (period.isLive && spanMs == kHourMs)
        return Text::tr("No problems in the last hour.");
    if (isSeveral(kMinuteMs))
        return Text::tr("No problems in the last %n minute(s).", nullptr, spanIn(kMinuteMs));
    return Text::tr("No problems in this period.");
}

qint64 watchedMsOf(const Period& period, const QList<Stretch>& watched) {
    qint64 sumMs = 0;
    for (const Stretch& stretch : watched)
        sumMs += std::max<qint64>(0, std::min(stretch.toMs, period.toMs) - std::max(stretch.fromMs, period.fromMs));
    return sumMs;
}

bool isWhollyWatched(const Period& period, const QList<Stretch>& watched) {
    const qint64 watchedMs = watchedMsOf(period, watched);
    return watchedMs > 0 && period.toMs - period.fromMs - watchedMs < kUnwatchedMinMs;
}

QString watchedSentence(const Period& period, const QList<Stretch>& watched, int endedCount, bool hasOpenProblems) {
    const qint64 watchedMs = watchedMsOf(period, watched);
    const bool isWhole = isWhollyWatched(period, watched);
    const bool isStillWatching =
        period.isLive && watched.size() == 1 && period.toMs - watched[0].toMs < kUnwatchedMinMs;
    const QString start = isStillWatching ? timeText(watched[0].fromMs, period.nowMs) : QString();
    if (endedCount > 0) {
        QStringList sentences{Text::tr("%Ln problem(s) came and went in this period.", nullptr, endedCount)};
        if (!isWhole)
            sentences.append(isStillWatching ? Text::tr("Samsa has been watching since %1.").arg(start)
                                             : Text::tr("Samsa did not watch all of it."));
        return sentences.join(u' ');
    }
    if (watchedMs == 0)
        return Text::tr("Samsa has not watched the cluster in this period.");
    if (isWhole)
        return hasOpenProblems ? Text::tr("No problem ended in this period.") : noProblemsSentence(period);
    if (isStillWatching)
        return (hasOpenProblems ? Text::tr("No problem has ended since Samsa started watching at %1.")
                                : Text::tr("No problems since Samsa started watching at %1."))
            .arg(start);
    return Text::tr("Samsa watched for only %1 of this period, and saw no problem end.").arg(minutesText(watchedMs));
}

} // namespace

QList<Stretch> watchedStretches(const QList<models::series::Bucket>& columns) {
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

QString happenedSentence(const Period& period, const QList<Stretch>& watched, int endedCount, bool hasOpenProblems,
                         bool hasReconstructedGroups) {
    QStringList sentences{watchedSentence(period, watched, endedCount, hasOpenProblems)};
    if (hasReconstructedGroups && !isWhollyWatched(period, watched))
        sentences.append(Text::tr("Problems from other times are listed only for the groups in the chart."));
    return sentences.join(u' ');
}

} // namespace ui::overview
