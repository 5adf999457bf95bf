#include "models/series/old_samples.h"

#include "models/series/blocks.h"

#include <algorithm>

namespace models::series {
namespace {

using store::Connection;

/// The length of a slot at each level.
constexpr std::array<qint64, 5> kOldSlotsMs{1000, 10'000, kMinuteMs, 15 * kMinuteMs, kHourMs};
constexpr qint64 kOldRowsAtATime = 100'000;

/// Samples may have been further apart than a slot. Returns the longest distance that is therefore no hole.
qint64 bridgedMs(const Pieces& samples, qint64 slotMs) {
    constexpr qint64 kBridgedMaxMs = 2 * kMinuteMs;
    QList<qint64> distances;
    for (qsizetype i = 1; i < samples.size(); ++i)
        distances.append(samples[i].startMs - samples[i - 1].startMs);
    if (distances.isEmpty())
        return 0;
    const auto median = distances.begin() + (distances.size() - 1) / 2;
    std::ranges::nth_element(distances, median);
    const bool fillsEverySlot = *median == slotMs && slotMs > kOldSlotsMs.front();
    return fillsEverySlot ? 0 : std::min(2 * *median, kBridgedMaxMs);
}

/// Takes each stretch from the finest level that has it, and deletes the rows.
Result<Pieces> takeOldSamples(Connection& connection, qint64 id) {
    QList<std::pair<qint64, Pieces>> levels; // The length of a slot and the samples, with the coarsest level first.
    qint64 untilMs = std::numeric_limits<qint64>::max();
    for (int level = 0; level < std::ssize(kOldSlotsMs); ++level) {
        const qint64 slotMs = kOldSlotsMs.at(level);
        const auto rows = TRY(connection.query(
            "SELECT slot, total/count FROM sample WHERE series=? AND level=? AND slot<? AND count>0 ORDER BY slot",
            {id, level, untilMs / slotMs}));
        Pieces samples;
        for (const auto& row : rows) {
            const qint64 startMs = row[0].toLongLong() * slotMs;
            samples.append(Piece::ofLevel(startMs, startMs + slotMs, row[1].toDouble()));
        }
        if (!samples.isEmpty())
            untilMs = samples.first().startMs;
        levels.prepend({slotMs, samples});
    }
    Pieces pieces;
    for (const auto& [slotMs, samples] : levels) {
        const qint64 reachMs = bridgedMs(samples, slotMs);
        for (const auto& sample : samples) {
            // A rate was measured over the time since the sample before it.
            const bool follows = !pieces.isEmpty() && sample.startMs - pieces.last().endMs <= reachMs;
            appendPiece(pieces, follows ? Piece::ofLevel(pieces.last().endMs, sample.endMs, sample.value()) : sample);
        }
    }
    TRY(connection.execute("DELETE FROM sample WHERE series=?", {id}));
    return pieces;
}

/// Converts the first of these series, up to about kOldRowsAtATime rows, and returns how many series that were.
Result<qsizetype> convertInOneBlock(Connection& connection, const QString& cluster, const QList<qint64>& ids) {
    PiecesById converted;
    qsizetype count = 0;
    for (qint64 rows = 0; count < ids.size() && rows < kOldRowsAtATime; ++count) {
        auto pieces = TRY(takeOldSamples(connection, ids[count]));
        rows += connection.changedRows();
        if (!pieces.isEmpty())
            converted.emplace(ids[count], std::move(pieces));
    }
    TRY(addBlock(connection, cluster, converted));
    return count;
}

} // namespace

Result<bool> hasOldSamples(Connection& connection) {
    const auto rows = TRY(connection.query("SELECT 1 FROM sample CROSS JOIN series ON id=series LIMIT 1"));
    return !rows.isEmpty();
}

Result<void> convertOldSamples(Connection& connection, const QString& cluster, const QList<qint64>& ids) {
    const bool hasAny = TRY(hasOldSamples(connection));
    for (qsizetype done = 0; hasAny && done < ids.size();)
        done += TRY(convertInOneBlock(connection, cluster, ids.mid(done)));
    return {};
}

Result<void> convertSomeOldSamples(Connection& connection) {
    const auto next = TRY(connection.query("SELECT cluster FROM sample CROSS JOIN series ON id=series LIMIT 1"));
    if (next.isEmpty())
        return {};
    const QString cluster = next.first().first().toString();
    const auto rows = TRY(connection.query(
        "SELECT id FROM series WHERE cluster=? AND EXISTS (SELECT 1 FROM sample WHERE series=id)", {cluster}));
    QList<qint64> ids;
    for (const auto& row : rows)
        ids.append(row[0].toLongLong());
    TRY(convertInOneBlock(connection, cluster, ids));
    return {};
}

} // namespace models::series
