#pragma once
// Inside models/diagnosis: the lag of one reader over time. Pure.
//
// Lag as Kafka reports it is a sawtooth that rises between commits. So it is measured only just after a commit, and as
// a range, because the commit happened at some time between two polls.

#include "models/diagnosis/reader.h"

#include <span>
#include <vector>

namespace models::diagnosis {

/// A consumer that keeps up has committed everything that was written this long before.
constexpr qint64 kInFlightMs = 3000;

/// The lag just after a commit lay between `low` and `high`.
struct Trough {
    qint64 beforeMs = 0; ///< The commit came after this time.
    qint64 timeMs = 0;
    double low = 0;
    double high = 0;
    double written = 0; ///< Offsets a second, just before.

    [[nodiscard]] double lag() const { return (low + high) / 2; }
};
using Troughs = std::span<const Trough>;

/// The reader's troughs after `fromMs`, oldest first. Where the commits have been thinned, each point that was kept
/// stands for one, with a range that is wider by the usual time between commits.
std::vector<Trough> troughsOf(const Reader& reader, qint64 fromMs);
Troughs troughsSince(Troughs troughs, qint64 fromMs);
qint64 lengthMs(Troughs troughs);

/// The offsets that were written by `writtenMs`, and not committed at `committedMs`. Each partition may have `slack`.
double gapAt(const Partitions& partitions, qint64 writtenMs, qint64 committedMs, double slack);
/// A change of the lag by less than this may come from the timing of polls and batches.
double noiseOf(const Reader& reader, Troughs troughs);
/// Whether the lag is more than a consumer that keeps up has just before its commit.
bool isBehind(const Reader& reader, const Trough& trough);
/// The last troughs at which the reader was behind, with the one before them.
Troughs lastEpisodeOf(const Reader& reader, Troughs troughs);

} // namespace models::diagnosis
