#pragma once
// When Samsa watched a cluster, and what "What happened" may therefore say about a period. Pure.

#include "models/series/series.h"
#include "ui/charts/chart_points.h"

#include <QString>

namespace ui::overview {

using charts::Stretch;

struct Period {
    qint64 fromMs = 0;
    qint64 toMs = 0;
    qint64 nowMs = 0;
    bool isLive = true; ///< It ends now.
};

/// Joins the columns that have a value. Oldest first.
QList<Stretch> watchedStretches(const QList<models::series::Bucket>& columns);
/// "No problems in the last 6 hours." It says so if Samsa did not watch all of the period.
QString happenedSentence(const Period& period, const QList<Stretch>& watched, int endedCount, bool hasOpenProblems,
                         bool hasReconstructedGroups = false);

} // namespace ui::overview
