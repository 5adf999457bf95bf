#pragma once
// Holds a topic's timestamps to what else tells when its messages arrived: the ends that Samsa saw, and the commits of
// its readers. A lookup gives the right end only if the messages before it arrived when they were stamped. Pure.

#include "models/past/group_log.h"
#include "models/past/topic_log.h"

namespace models::timeline {
struct Timeline;
}

namespace models::past {

struct Witnesses {
    const timeline::Timeline* watched = nullptr; ///< It may be null.
    series::Pieces written = {};                 ///< The topic's watched series, which may be newer than the timeline.
    QList<GroupLog> readers = {};
};

/// Replaces the `arrivals` of each partition, which counts and datedEndAt() then follow.
void noteArrivals(TopicLog& log, const Witnesses& witnesses);

struct DatedEnd {
    qint64 offset = 0; ///< Unless it is trusted, the true end may have been lower.
    Dating dating = Dating::Trusted;
};
/// Like endAt(), with what the witnesses say of it.
std::optional<DatedEnd> datedEndAt(const TopicLog& log, int partition, qint64 timeMs);
/// A witness had seen this end by that time.
qint64 witnessedEndAt(const TopicLog& log, int partition, qint64 timeMs);
/// The first log start that Samsa saw at or after this time. No later message had been deleted by then.
qint64 latestBeginAt(const TopicLog& log, int partition, qint64 timeMs);

/// The times whose lookups would show whether this reader follows old timestamps at a constant distance.
QList<qint64> datingTimes(const TopicLog& log, int partition, const GroupLog& reader);

/// Why a contradicted time is not exact, as a clause that can follow "because".
QString whyMisdated();
/// The same for an unconfirmed one.
QString whyUnconfirmed();

} // namespace models::past
