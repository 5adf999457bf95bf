#include "models/activity/reading_holes.h"

#include "models/activity/text.h"
#include "models/series/reconstruction.h"

#include <ranges>

namespace models::activity {
namespace {

/// The group's line of reading, and that of each of its topics.
QSet<series::SeriesKey> readKeysOf(const timeline::Timeline& timeline, const QString& group) {
    QSet<series::SeriesKey> keys{timeline.readKey(group)};
    if (const timeline::GroupRecord* record = timeline.groupOf(group))
        for (const timeline::Progress& progress : record->partitions)
            keys.insert(timeline.readKey(group, progress.partition.topic));
    return keys;
}

/// A replayed line ends at its last commit, so the replay extends past the hole, up to `watchedUntilMs`.
Result<GroupPast> replayAround(PastJob& job, const QString& group, const series::Piece& hole, qint64 watchedUntilMs) {
    constexpr int kSteps = 12;
    const qint64 toMs = std::min(hole.endMs + kLeadInMs, watchedUntilMs);
    return job.reconstructor->readGroup({.group = group,
                                         .period = past::Period::rounded(hole.startMs, toMs, kSteps),
                                         .watched = job.watched,
                                         .watchedEdgesMs = {hole.startMs, hole.endMs}},
                                        job.budget);
}

Filling fillingOf(const series::SeriesKey& key, const series::Piece& hole, const GroupPast& past) {
    const QString reason = past.replayed.isEmpty()
                               ? past.whyUnknown
                               : Text::tr("the commits from that time do not show how much was read");
    const series::Pieces pieces = past.series.value(key).pieces;
    const QList<series::Doubt> whole{{hole.startMs, hole.endMs, true, reason}};
    return {key, hole.startMs, hole.endMs, {pieces, series::partsOutside(whole, pieces)}};
}

} // namespace

series::Pieces holesIn(const series::Pieces& pieces) {
    series::Pieces holes;
    for (qsizetype i = 1; i < pieces.size(); ++i)
        if (pieces[i - 1].endMs < pieces[i].startMs)
            holes.append({pieces[i - 1].endMs, pieces[i].startMs});
    return holes;
}

Result<QList<Filling>> readHoles(PastJob& job, const QString& group, qint64 afterMs) {
    constexpr int kReplaysMax = 24;
    const series::SeriesKey readKey = job.watched->readKey(group), writtenKey = timeline::Timeline::writtenKey(group);
    const series::PiecesByKey lines = watchedPieces(job, {readKey, writtenKey});
    const series::Pieces reading = lines.value(readKey);
    series::Pieces gaps;
    for (const past::Period& gap : gapsIn(lines.value(writtenKey), job.period, job.watchedSinceMs))
        gaps.prepend({gap.fromMs, gap.toMs});
    const series::Pieces holes = series::partsOutside(holesIn(reading), gaps);
    const QSet<series::SeriesKey> keys = readKeysOf(*job.watched, group);
    QList<Filling> fillings;
    int replays = 0;
    for (const series::Piece& hole : series::overlapping(holes, afterMs, job.period.toMs) | std::views::reverse) {
        GroupPast past{.whyUnknown = Text::tr("the group's commits of that time have not been read")};
        if (replays++ < kReplaysMax && !job.budget.hasRunOut)
            past = TRY(replayAround(job, group, hole, reading.last().endMs));
        job.mayKnowMoreLater = job.mayKnowMoreLater || past.mayKnowMoreLater;
        for (const series::SeriesKey& key : keys)
            fillings.append(fillingOf(key, hole, past));
    }
    return fillings;
}

} // namespace models::activity
