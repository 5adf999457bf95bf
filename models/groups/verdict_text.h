#pragma once
// How groups keep up, Burrow's verdicts on their partitions, and lag in time, in words. Translated; pure but for that.

#include "models/session/snapshots.h"

#include <QString>

namespace models::groups {

/// How a whole group keeps up: "fine", "catches up", "stays behind", "falls behind", "stalled", "stopped", "went back", "not known yet".
QString groupHealthText(session::GroupHealth standing);
/// The same, but "no offsets" for a group that has nothing to keep up with.
QString groupHealthText(const session::Group& group);
/// Why, in a sentence: Burrow's reason where that decided, else what its lag does: "20 messages/s more in than out, since 14:02.". Empty while nothing is known.
QString healthReason(const session::Group& group, qint64 nowMs);
/// The same for a table cell, without the numbers that other columns show.
QString briefHealthReason(const session::Group& group, qint64 nowMs);
/// "ok", "warning", "error", "off" (not known), as StateRole has it.
QString healthState(session::GroupHealth standing);
/// Of one partition: "fine", "falls behind", "stalled", "stopped", "went back".
QString verdictText(session::Verdict verdict);
/// Why, in a sentence: "The reader of orders-3 has not moved for 2 min; 1,204 messages wait.". Empty while nothing is known.
QString verdictReason(const session::Assessment& judgement, qint64 lag, qint64 nowMs);
/// "ok", "warning", "error", "off" (not known), as StateRole has it.
QString verdictState(session::Verdict verdict);
/// Formats a lag in time without its qualifier: "12 s", "3 min" or "0 s". Empty when it is unknown.
QString lagTimeText(const Figure& timeLag);

} // namespace models::groups
