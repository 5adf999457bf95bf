#pragma once
// Keeps a cluster's timeline in history.db, as compressed JSON. Any thread; the work is done on the database's.

#include "models/base/error.h"
#include "models/timeline/timeline.h"

#include <QFuture>
#include <memory>

namespace models::series {
class History;
}

namespace models::timeline {

/// Replaces what was saved for the cluster.
QFuture<Result<void*>> saveTimeline(series::History& history, const QString& cluster,
                                    std::shared_ptr<const Timeline> timeline);
/// The result is empty if nothing was saved, or if that is damaged. From a file of an earlier release it has the ends
/// that dated the groups' backlogs.
QFuture<Result<Timeline>> readTimeline(series::History& history, const QString& cluster);

} // namespace models::timeline
