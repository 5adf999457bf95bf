#pragma once
// The pieces of one key that are in memory, and the columns that charts cut from pieces.
// What was not watched is a gap (NaN), never a zero. Times are milliseconds of the wall clock.

#include "models/series/pieces.h"

#include <cmath>
#include <limits>

namespace models::series {

inline constexpr double kGap = std::numeric_limits<double>::quiet_NaN();

/// One column of a chart. `mean` is the amount divided by the watched time in [startMs, endMs), and `min` and `max`
/// are the extremes of the pieces there. All three are NaN in a gap.
struct Bucket {
    qint64 startMs = 0;
    qint64 endMs = 0;
    double min = kGap;
    double max = kGap;
    double mean = kGap;
    [[nodiscard]] bool isGap() const { return std::isnan(min); }
};

/// The width of a cut's columns: the shortest round step, of at least a second, of which `columns` cover the span.
qint64 columnStepMs(qint64 spanMs, int columns);
/// The columns that reach into [fromMs, toMs), oldest first. They are whole and lie on multiples of columnStepMs(),
/// so the first may begin before `fromMs`, and there may be one more than `columns`. Columns in which nothing was
/// watched are left out, except for one gap between two columns that have a value.
QList<Bucket> cutOf(const Pieces& pieces, qint64 fromMs, qint64 toMs, int columns);

class Series {
public:
    /// Returns false, and drops the piece, if it begins before the last one ends.
    bool append(const Piece& piece);
    /// Thins the pieces by their age at `nowMs`, and forgets the time before `keptFromMs`.
    void age(qint64 nowMs, qint64 keptFromMs);
    /// Forgets every piece that begins before `timeMs`.
    void dropBefore(qint64 timeMs);
    void rewind(Quantity quantity, qint64 toMs) { rewindPieces(m_pieces, quantity, toMs); }

    [[nodiscard]] const Pieces& pieces() const { return m_pieces; }
    [[nodiscard]] bool isEmpty() const { return m_pieces.isEmpty(); }
    [[nodiscard]] qint64 firstMs() const { return isEmpty() ? 0 : m_pieces.first().startMs; }
    [[nodiscard]] qint64 lastMs() const { return isEmpty() ? 0 : m_pieces.last().endMs; }
    /// The value of the last piece, however old it is, or NaN if that was not watched.
    [[nodiscard]] double last() const;
    [[nodiscard]] QList<Bucket> cut(qint64 fromMs, qint64 toMs, int columns) const {
        return cutOf(m_pieces, fromMs, toMs, columns);
    }
    /// The value of the piece that contains the moment, or NaN.
    [[nodiscard]] double valueAt(qint64 timeMs) const;

private:
    Pieces m_pieces;
};

} // namespace models::series
