#pragma once
// When Samsa watched a cluster, and which doubts "What happened" therefore has. Pure.

#include "models/problems/problem.h"
#include "models/series/series.h"
#include "models/timeline/cluster_change.h"
#include "ui/charts/chart_points.h"

#include <QString>

namespace ui::overview {

using charts::Stretch;

/// Joins the columns that have a value. Oldest first.
QList<Stretch> watchedStretches(const QList<models::series::Bucket>& columns);
/// Why "No earlier problems." may be untrue of the period, or nothing if all of it is known.
QString doubtAboutPeriod(const Stretch& period, const QList<Stretch>& watched, const QList<Stretch>& reconstructed);
/// Why the times of a problem or a change are uncertain, or nothing if they are not.
QString doubtAboutTimes(const models::problems::Problem& problem);
QString doubtAboutTimes(const models::timeline::ClusterChange& change, qint64 nowMs);

} // namespace ui::overview
