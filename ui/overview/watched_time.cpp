#include "ui/overview/watched_time.h"

#include "models/inventory/change_words.h"
#include "ui/overview/sentences.h"
#include "ui/overview/text.h"

namespace ui::overview {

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

QString doubtAboutPeriod(const Stretch& period, const QList<Stretch>& watched, const QList<Stretch>& reconstructed) {
    constexpr qint64 kUnknownMinMs = 45'000; // Measurements arrive a little late.
    qint64 unknownMs = 0;
    for (const Stretch& gap : charts::without(charts::without({period}, watched), reconstructed))
        unknownMs += gap.toMs - gap.fromMs;
    if (unknownMs < kUnknownMinMs)
        return {};
    if (unknownMs >= period.toMs - period.fromMs)
        return Text::tr("Samsa knows nothing about this period.");
    return Text::tr("Samsa knows nothing about %1 of this period.").arg(minutesText(unknownMs));
}

QString doubtAboutTimes(const models::problems::Problem& problem) {
    if (problem.kindBeganEarlier() && problem.endedEarlier)
        return Text::tr("It began and ended earlier, while Samsa was not watching.");
    if (problem.kindBeganEarlier())
        return Text::tr("It began earlier, while Samsa was not watching.");
    return problem.endedEarlier ? Text::tr("It ended earlier, while Samsa was not watching.") : QString();
}

QString doubtAboutTimes(const models::timeline::ClusterChange& change, qint64 nowMs) {
    return change.wasWatched ? QString()
                             : Text::tr("The change was made %1, while Samsa was not watching.")
                                   .arg(models::inventory::whenOf(change, nowMs));
}

} // namespace ui::overview
