#include "models/series/columns.h"

#include "models/base/names.h"

#include <algorithm>

namespace models::series {

std::vector<ColumnRun> columnRunsOf(const Pieces& pieces, qint64 fromMs, qint64 toMs, qint64 stepMs) {
    std::vector<ColumnRun> runs;
    qint64 columnEndMs = std::numeric_limits<qint64>::min(); // Where the last run's column ends.
    for (const auto& piece : overlapping(pieces, fromMs, toMs)) {
        if (piece.source == Source::Unwatched)
            continue;
        const double value = piece.value();
        const qint64 endMs = std::min(piece.endMs, toMs);
        for (qint64 atMs = std::max(piece.startMs, fromMs); atMs < endMs;) {
            if (atMs >= columnEndMs) {
                runs.push_back({.startMs = atMs, .min = value, .max = value});
                const qint64 columnStartMs = roundedDown(atMs, stepMs);
                if (atMs == columnStartMs)
                    runs.back().columns = std::max<qint64>(1, (endMs - atMs) / stepMs);
                columnEndMs = columnStartMs + runs.back().columns * stepMs;
            }
            auto& run = runs.back();
            const qint64 untilMs = std::min(endMs, columnEndMs);
            const qint64 watchedMs = std::min(untilMs - atMs, stepMs);
            run.watchedMs += watchedMs;
            run.amount += value * static_cast<double>(watchedMs) / 1000;
            run.min = std::min(run.min, value);
            run.max = std::max(run.max, value);
            atMs = untilMs;
        }
    }
    return runs;
}

bool isAmongOthers(const SeriesKey& key, const SeriesKey& others, const QList<SeriesKey>& shown) {
    if (key.quantity != others.quantity || key.scope != others.scope || shown.contains(key))
        return false;
    // The cluster's total leaves out the same topics.
    const TopicOwner owner = key.scope == Scope::Topic ? ownerOfTopic(key.entity) : TopicOwner::User;
    return owner != TopicOwner::Kafka && owner != TopicOwner::Registry;
}

bool showsLargest(Quantity quantity) {
    return quantity == Quantity::Lag || quantity == Quantity::TimeBehind;
}

OthersLine::OthersLine(Quantity quantity, qint64 fromMs, qint64 toMs, qint64 stepMs)
    : m_quantity(quantity)
    , m_fromMs(fromMs)
    , m_toMs(toMs)
    , m_stepMs(stepMs)
    , m_originMs(roundedDown(fromMs, stepMs))
    , m_columns(toMs > fromMs ? (toMs - 1 - m_originMs) / stepMs + 1 : 0) {}

void OthersLine::add(const Pieces& pieces) {
    for (const auto& run : columnRunsOf(pieces, m_fromMs, m_toMs, m_stepMs)) {
        Column* first = &m_columns[(run.startMs - m_originMs) / m_stepMs];
        if (run.amount == 0 && run.watchedMs == m_stepMs) {
            first->idleColumns = std::max(first->idleColumns, run.columns);
            continue;
        }
        const double mean = run.mean();
        for (qint64 i = 0; i < run.columns; ++i) {
            auto& column = first[i];
            if (run.watchedMs > column.watchedMs) {
                column.startMs = run.startMs + i * m_stepMs;
                column.watchedMs = run.watchedMs;
            }
            column.amount += run.amount;
            column.largest = std::max(column.largest, mean);
        }
    }
}

Pieces OthersLine::pieces() const {
    Pieces line;
    qint64 idleColumns = 0;
    for (qsizetype i = 0; i < m_columns.size(); ++i) {
        const auto& column = m_columns[i];
        idleColumns = std::max(idleColumns - 1, column.idleColumns);
        const qint64 startMs = idleColumns > 0 ? m_originMs + i * m_stepMs : column.startMs;
        const qint64 endMs = startMs + (idleColumns > 0 ? m_stepMs : column.watchedMs);
        if (endMs == startMs)
            continue;
        appendPiece(line, showsLargest(m_quantity) ? Piece::ofLevel(startMs, endMs, column.largest)
                                                   : Piece{startMs, endMs, column.amount});
    }
    return line;
}

} // namespace models::series
