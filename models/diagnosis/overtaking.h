#pragma once
// Inside models/diagnosis: a reader that retention keeps overtaking. Its lag cannot grow beyond the length of the log,
// and falls with each deletion, so only its rates tell how it gets on. Pure.

#include "models/diagnosis/reader.h"

#include <optional>

namespace models::diagnosis {

/// Returns the trend of a reader that has jumped over deleted messages and has not gained ground since, and sets its
/// rates and times. Returns nothing for any other reader.
std::optional<Trend> trendOfOvertaken(const History& history, Reader& reader);

/// Whether the reader was already losing messages at that time, and has not caught up since.
bool wasOvertakenBefore(const History& history, const Reader& reader, qint64 timeMs);

} // namespace models::diagnosis
