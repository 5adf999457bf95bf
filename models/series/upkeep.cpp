#include "models/series/upkeep.h"

#include "models/series/blocks.h"
#include "models/series/old_samples.h"

#include <QMap>

namespace models::series {
namespace {

using store::Connection;

/// Shares of the limit. The rest is room for merging, which writes a block before it deletes the old ones.
constexpr double kNearlyFullShare = 0.9;
constexpr double kRelievedShare = 0.8;
/// A full file thins its pieces up to so many times earlier before it loses the oldest.
constexpr int kHasteMax = 8;

Result<qint64> bytesUsed(Connection& connection) {
    auto rows = TRY(connection.query("SELECT (SELECT page_count FROM pragma_page_count) - (SELECT freelist_count FROM "
                                     "pragma_freelist_count), page_size FROM pragma_page_size"));
    return rows.value(0).value(0).toLongLong() * rows.value(0).value(1).toLongLong();
}

Result<bool> isFullerThan(Connection& connection, const History::Limits& limits, double share) {
    const qint64 used = TRY(bytesUsed(connection));
    return static_cast<double>(used) > share * static_cast<double>(limits.bytesMax);
}

/// Blocks wait for half of a tier's age more, so that several of them merge and idle series need few chunks.
Result<void> thinDueBlocks(Connection& connection, qint64 nowMs, int haste) {
    for (int tier = 0; tier < std::ssize(kTiers); ++tier) {
        const qint64 ageMs = kTiers.at(tier).ageMs / haste;
        const auto thinToTier = [stepMs = kTiers.at(tier).stepMs, nowMs](qint64, Pieces& pieces) {
            thin(pieces, stepMs, nowMs);
        };
        QMap<QString, QList<Block>> dueByCluster;
        const auto blocks = TRY(allBlocks(connection));
        for (const auto& block : blocks)
            if (block.tier == tier && block.endMs <= nowMs - ageMs)
                dueByCluster[block.cluster].append(block);
        for (const auto& due : std::as_const(dueByCluster))
            if (due.first().endMs <= nowMs - ageMs - ageMs / 2)
                TRY(mergeBlocks(connection, due, tier + 1, thinToTier));
    }
    return {};
}

Result<void> deleteOldRecords(Connection& connection, const History::Limits& limits, qint64 nowMs) {
    const qint64 keptFromMs = nowMs - limits.keepMs;
    TRY(connection.execute("DELETE FROM log_end WHERE kept_ms<?", {nowMs - limits.logEndsKeepMs}));
    TRY(connection.execute("DELETE FROM timeline WHERE saved_ms<?", {keptFromMs}));
    TRY(connection.execute("DELETE FROM inventory WHERE seen_ms<?", {keptFromMs}));
    TRY(connection.execute("DELETE FROM cluster_change WHERE to_ms<?", {keptFromMs}));
    TRY(connection.execute("DELETE FROM event WHERE time_ms<?", {keptFromMs}));
    TRY(connection.execute("DELETE FROM event WHERE id IN (SELECT id FROM (SELECT id, row_number() OVER "
                           "(PARTITION BY cluster ORDER BY time_ms DESC) AS place FROM event) WHERE place>?)",
                           {limits.eventsMax}));
    TRY(connection.execute("DELETE FROM problem WHERE end_ms!=0 AND end_ms<?", {keptFromMs}));
    return connection.execute(
        "DELETE FROM problem WHERE end_ms!=0 AND (cluster, id) IN (SELECT cluster, id FROM (SELECT cluster, id, "
        "row_number() OVER (PARTITION BY cluster ORDER BY end_ms=0 DESC, end_ms DESC) AS place FROM problem) "
        "WHERE place>?)",
        {limits.problemsMax});
}

Result<void> makeRoom(Connection& connection, const History::Limits& limits, qint64 nowMs) {
    for (int haste = 2; haste <= kHasteMax; haste *= 2) {
        TRY(thinDueBlocks(connection, nowMs, haste));
        if (const bool isFull = TRY(isFullerThan(connection, limits, kRelievedShare)); !isFull)
            return {};
    }
    const auto blocks = TRY(allBlocks(connection));
    for (const auto& block : blocks) {
        TRY(deleteBlock(connection, block));
        if (const bool isFull = TRY(isFullerThan(connection, limits, kRelievedShare)); !isFull)
            break;
    }
    return {};
}

} // namespace

Result<bool> isNearlyFull(Connection& connection, const History::Limits& limits) {
    // Converting old samples frees far more than new pieces take.
    if (const bool isConverting = TRY(hasOldSamples(connection)); isConverting)
        return false;
    return isFullerThan(connection, limits, kNearlyFullShare);
}

Result<qint64> keepUp(Connection& connection, const History::Limits& limits, qint64 nowMs) {
    const auto clusters = TRY(connection.query("SELECT DISTINCT cluster FROM journal"));
    for (const auto& row : clusters)
        TRY(foldJournal(connection, row[0].toString()));
    const auto blocks = TRY(allBlocks(connection));
    for (const auto& block : blocks)
        if (block.endMs < nowMs - limits.keepMs)
            TRY(deleteBlock(connection, block));
    TRY(thinDueBlocks(connection, nowMs, 1));
    TRY(deleteOldRecords(connection, limits, nowMs));
    if (const bool isFull = TRY(isNearlyFull(connection, limits)); isFull)
        TRY(makeRoom(connection, limits, nowMs));
    // The ID of a series may be given out again, so it goes only when no block can have a chunk of it.
    TRY(connection.execute("DELETE FROM series WHERE NOT EXISTS (SELECT 1 FROM sample WHERE series=series.id) AND "
                           "NOT EXISTS (SELECT 1 FROM block WHERE cluster=series.cluster AND start_ms<series.end_ms)"));
    return bytesUsed(connection);
}

} // namespace models::series
