#include "models/flow/read_rates.h"

#include <set>

namespace models::flow {

namespace {

/// The rates of topics and producers cover the same time. A group that commits rarely needs longer.
constexpr qint64 kRateWindowMs = 10'000;
/// Kafka Streams commits every 30 seconds, so a shorter silence proves nothing while messages are waiting.
constexpr qint64 kSilenceMs = 45'000;
/// The members of a group commit at different moments, so a shorter span would count some of them and not others.
constexpr qint64 kShortestSpanMs = 4000;

using CommitTrails = QList<const timeline::Trail*>;

/// The times of the commits that span the last window, oldest first.
QList<qint64> recentCommitsMs(const CommitTrails& trails, qint64 sinceMs) {
    qint64 lastMs = 0;
    for (const auto* trail : trails)
        lastMs = std::max(lastMs, trail->stillSinceMs());
    std::set<qint64> all;
    for (const auto* trail : trails) {
        const auto& points = trail->points;
        for (qsizetype i = points.size() - 1; i > 0 && points[i].timeMs > sinceMs; --i) {
            if (points[i].offset == points[i - 1].offset)
                continue;
            all.insert(points[i].timeMs);
            if (lastMs - points[i].timeMs > kRateWindowMs)
                break;
        }
    }
    QList<qint64> times(all.begin(), all.end());
    while (times.size() > 2 && lastMs - times.at(1) > kRateWindowMs)
        times.removeFirst();
    return times;
}

} // namespace

double readRateOf(const timeline::GroupRecord& group, const QString& topic) {
    CommitTrails trails;
    qint64 sinceMs = group.resumedMs;
    bool isCaughtUp = true;
    for (const timeline::Progress& progress : group.partitions) {
        if (progress.partition.topic != topic)
            continue;
        isCaughtUp = isCaughtUp && progress.lag == 0;
        if (!progress.hasCommit)
            continue;
        trails.append(&progress.commits);
        sinceMs = std::max({sinceMs, progress.commits.firstMs(), progress.commits.observedFromMs});
    }
    if (trails.isEmpty())
        return -1;
    const QList<qint64> commitsMs = recentCommitsMs(trails, sinceMs);
    const qint64 silentMs = group.nowMs - (commitsMs.isEmpty() ? sinceMs : commitsMs.last());
    const qint64 spanMs = commitsMs.isEmpty() ? 0 : commitsMs.last() - commitsMs.first();
    if (spanMs < kShortestSpanMs)
        return silentMs >= (isCaughtUp ? kShortestSpanMs : kSilenceMs) ? 0 : -1;
    const qint64 intervalMs = spanMs / (commitsMs.size() - 1);
    if (silentMs >= std::max(kSilenceMs, 3 * intervalMs))
        return 0;
    // The next commit is overdue, so the old rate no longer holds.
    if (silentMs > 3 * intervalMs + kShortestSpanMs)
        return isCaughtUp ? 0 : -1;
    double read = 0;
    for (const auto* trail : std::as_const(trails))
        read += trail->at(commitsMs.last()) - trail->at(commitsMs.first());
    return read * 1000 / static_cast<double>(spanMs);
}

} // namespace models::flow
