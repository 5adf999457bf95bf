#pragma once
// Evens out the line of a slow counter. A topic that gets a message now and then has columns with one message and
// columns with none, which would be drawn as saw teeth. Only lines are levelled: totals and tables stay as counted.

#include "models/series/series.h"

namespace models::series {

class MetricsStore;

/// Fewer messages than this do not tell a rate.
inline constexpr double kMessagesForRate = 20;

/// Gives each column with few messages the mean of as many neighbours as hold kMessagesForRate. Nothing moves into or
/// across a gap, a busy column or a silence, and a few single messages stay where they are. `messageAmount` is what one
/// message adds to the counter. If it is 0, nothing changes.
QList<Bucket> levelled(QList<Bucket> buckets, double messageAmount = 1);

/// What one message adds to this series. It is 0 for a level, and for bytes whose messages were not counted.
double messageAmountOf(const MetricsStore& store, const SeriesKey& key);

} // namespace models::series
