#pragma once
// Divides pieces into the columns of a chart, for one key or for all the keys that a chart does not show.
// Inside models/series.

#include "models/series/series.h"

#include <vector>

namespace models::series {

/// What was watched in one column, or in each of several neighbouring columns that one piece covers.
struct ColumnRun {
    qint64 startMs = 0; ///< The first watched moment.
    qint64 columns = 1;
    qint64 watchedMs = 0;
    double amount = 0;
    double min = 0;
    double max = 0;

    [[nodiscard]] double mean() const { return min == max ? min : amount * 1000 / static_cast<double>(watchedMs); }
};

/// The columns lie on multiples of `stepMs`. Only what was watched in [fromMs, toMs) counts.
std::vector<ColumnRun> columnRunsOf(const Pieces& pieces, qint64 fromMs, qint64 toMs, qint64 stepMs);

/// Whether `key` is part of the line of the othersKey() `others`, in a chart of the keys `shown`.
bool isAmongOthers(const SeriesKey& key, const SeriesKey& others, const QList<SeriesKey>& shown);
/// Whether the line of an othersKey() shows the largest value instead of the sum.
bool showsLargest(Quantity quantity);

/// Makes the line of an othersKey().
class OthersLine {
public:
    OthersLine(Quantity quantity, qint64 fromMs, qint64 toMs, qint64 stepMs);

    void add(const Pieces& pieces);
    /// One piece for each column in which an entity was watched, or fewer where the value stays the same.
    [[nodiscard]] Pieces pieces() const;

private:
    struct Column {
        qint64 startMs = 0; ///< With `watchedMs`, it describes the entity that was watched longest.
        qint64 watchedMs = 0;
        double amount = 0;
        double largest = 0;
        qint64 idleColumns = 0; ///< The longest run of zeros that begins here. Most entities add nothing else.
    };

    Quantity m_quantity;
    qint64 m_fromMs;
    qint64 m_toMs;
    qint64 m_stepMs;
    qint64 m_originMs;
    QList<Column> m_columns;
};

} // namespace models::series
