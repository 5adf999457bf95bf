#include "models/session/group_trend.h"

#include <algorithm>
#include <cmath>

namespace models::session {
namespace {

/// The messages a second by which the lag has grown in the last twenty seconds.
double recentLagGrowth(const timeline::GroupRecord& record, const timeline::Timeline& timeline) {
    constexpr qint64 kRecentMs = 20'000;
    const qint64 nowMs = record.nowMs;
    qint64 fromMs = std::max(record.resumedMs, nowMs - kRecentMs);
    for (const auto& progress : record.partitions)
        fromMs = std::max(fromMs, progress.commits.firstMs());
    if (fromMs >= nowMs)
        return 0;
    double written = 0;
    double read = 0;
    for (const auto& progress : record.partitions) {
        if (const auto* log = timeline.logOf(progress.partition))
            written += log->ends.at(nowMs) - log->ends.at(fromMs);
        read += progress.commits.at(nowMs) - progress.commits.at(fromMs);
    }
    // A log that shrinks without a commit was truncated, which is no progress.
    if (std::llround(read) == 0 && written < 0)
        return 0;
    return std::round(written - read) * 1000 / static_cast<double>(nowMs - fromMs);
}

} // namespace

void deriveTrend(Group& group, const timeline::Timeline& timeline, qint64 nowMs) {
    const auto* record = timeline.groupOf(group.id);
    if (record == nullptr || group.lagCertainty.kind == Certainty::Kind::Stale)
        return;
    group.commitsWithoutMembers = record->commitsWithoutMembers(nowMs);
    if (group.lag > 0 && group.lagCertainty.isUpperBound())
        group.lagPerSecond = recentLagGrowth(*record, timeline);
}

} // namespace models::session
