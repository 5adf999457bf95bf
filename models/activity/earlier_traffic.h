#pragma once
// Whether a topic that has gone quiet was busy before Samsa watched, and how long it used to pause.

#include "models/past/offset_reader.h"
#include "models/timeline/past_join.h"

namespace models::activity {

/// Those of the cluster's topics that have been quiet for a while, and of whose last busy minutes the timeline may have
/// seen only a part.
QStringList partlyWatchedQuietTopics(const timeline::Timeline& timeline);

/// The ends in the minutes before each topic's last message, or before `toMs` if that is earlier, and at some times
/// before them. It leaves out the topics that were not busy then, or whose last message is older than `fromMs`. It
/// blocks.
Result<timeline::PastEnds> readTraffic(past::OffsetReader& reader, const QStringList& topics, qint64 fromMs,
                                       qint64 toMs, past::Budget& budget);

} // namespace models::activity
