#pragma once
// Arithmetic on the pieces of one key, and the one rule by which they are thinned, in memory and on disk.

#include "models/series/measurement.h"

#include <QHash>
#include <QList>
#include <array>
#include <span>

namespace models::series {

/// Oldest first, and without overlaps. Where nothing was measured, there is no piece.
using Pieces = QList<Piece>;
using PiecesByKey = QHash<SeriesKey, Pieces>;

size_t qHash(const SeriesKey& key, size_t seed = 0);

inline constexpr qint64 kMinuteMs = 60'000;
inline constexpr qint64 kHourMs = 60 * kMinuteMs;
inline constexpr qint64 kDayMs = 24 * kHourMs;

/// Pieces that are older than `ageMs` are thinned to `stepMs`.
struct Tier {
    qint64 ageMs = 0;
    qint64 stepMs = 0;
};
/// Each step divides the next, so thinning never changes the total between two multiples of the later step.
inline constexpr std::array<Tier, 5> kTiers{{{kHourMs, 10'000},
                                             {6 * kHourMs, kMinuteMs},
                                             {2 * kDayMs, 5 * kMinuteMs},
                                             {8 * kDayMs, 15 * kMinuteMs},
                                             {32 * kDayMs, kHourMs}}};

struct Total {
    double amount = 0;
    /// It is false if a part of the period was not measured, or if the period cuts an Unwatched piece.
    bool isExact = false;
};

/// Why a stretch of a reconstructed series is approximate or unknown.
struct Doubt {
    qint64 fromMs = 0;
    qint64 toMs = 0;
    bool isUnknown = false;
    QString reason = {}; ///< A translated clause that can follow "because", as in Certainty.
    bool operator==(const Doubt&) const = default;
};

/// What the cluster remembers of a series. Where that is nothing, there is a doubt and no piece.
struct Reconstruction {
    Pieces pieces = {};
    QList<Doubt> doubts = {}; ///< Oldest first, and without overlaps.
    bool operator==(const Reconstruction&) const = default;
};

/// Whether the quantity is a level, such as lag. The others are the rates of counters.
bool isLevel(Quantity quantity);
/// The latest multiple of `stepMs` that is not after `timeMs`.
qint64 roundedDown(qint64 timeMs, qint64 stepMs);
inline qint64 roundedUp(qint64 timeMs, qint64 stepMs) {
    return roundedDown(timeMs + stepMs - 1, stepMs);
}

/// The pieces that reach into [fromMs, toMs).
std::span<const Piece> overlapping(const Pieces& pieces, qint64 fromMs, qint64 toMs);
/// The part of a piece that lies in [fromMs, toMs), with its share of the amount. The two must overlap.
Piece partOf(const Piece& piece, qint64 fromMs, qint64 toMs);
Total totalOf(const Pieces& pieces, qint64 fromMs, qint64 toMs);
/// What entities are ranked by: the total of a counter in the period, or the peak of a level.
double weightOf(const Pieces& pieces, Quantity quantity, qint64 fromMs, qint64 toMs);

/// Appends a piece, or lengthens the last one if the new one continues it with the same value.
void appendPiece(Pieces& pieces, const Piece& piece);
/// Merges what lies between two neighbouring multiples of `stepMs`, up to the last multiple before `beforeMs`.
/// Nothing merges across a hole or with another source, and Unwatched pieces are never split.
void thin(Pieces& pieces, qint64 stepMs, qint64 beforeMs);
/// Ends the pieces at `toMs`. A counter keeps what it loses in an Unwatched piece of the last millisecond.
void rewindPieces(Pieces& pieces, Quantity quantity, qint64 toMs);

} // namespace models::series
