#pragma once
// Inside models/diagnosis: whether producers write more than they used to. Pure.

#include "models/diagnosis/reader.h"

#include <optional>

namespace models::diagnosis {

struct Surge {
    qint64 sinceMs = 0;
    qint64 baselineMs = 0; ///< For how long before that the earlier rate was measured.
    double before = 0;     ///< Offsets a second.
    double now = 0;
};

/// Finds a rise that has lasted, after a time of steady writing. Producers that have just started are no surge, and
/// neither are bursts.
std::optional<Surge> findSurge(const Partitions& partitions, qint64 nowMs);

} // namespace models::diagnosis
