#include "models/series/blocks.h"

#include <QSet>
#include <algorithm>

namespace models::series {
namespace {

using store::Connection;

constexpr qint64 kChunksPerBlock = qint64(1) << 32;
/// So many series are in memory at a time.
constexpr qsizetype kSeriesPerSlice = 128;
constexpr qint64 kEarliestMs = std::numeric_limits<qint64>::min();
constexpr qint64 kLatestMs = std::numeric_limits<qint64>::max();

/// The first start and the last end.
std::pair<qint64, qint64> periodOf(const PiecesById& all) {
    std::pair period{kLatestMs, kEarliestMs};
    for (const auto& [id, pieces] : all)
        if (!pieces.isEmpty())
            period = {std::min(period.first, pieces.first().startMs), std::max(period.second, pieces.last().endMs)};
    return period;
}

/// Sorts pieces that come from several rows, and joins their runs. Overlaps, which only damage causes, are dropped.
void putInOrder(Pieces& pieces) {
    if (!std::ranges::is_sorted(pieces, {}, &Piece::startMs))
        std::ranges::sort(pieces, {}, &Piece::startMs);
    Pieces ordered;
    ordered.reserve(pieces.size());
    for (const auto& piece : std::as_const(pieces))
        if (ordered.isEmpty() || piece.startMs >= ordered.constLast().endMs)
            appendPiece(ordered, piece);
    pieces = std::move(ordered);
}

Result<PiecesById> readJournal(Connection& connection, const QString& cluster, qint64 fromMs, qint64 toMs,
                               const std::function<bool(qint64)>& isWanted) {
    const auto rows = TRY(connection.query(
        "SELECT data FROM journal WHERE cluster=? AND end_ms>? AND start_ms<? ORDER BY id", {cluster, fromMs, toMs}));
    PiecesById all;
    for (const auto& row : rows)
        decodePortion(row[0].toByteArray(), isWanted, all);
    return all;
}

Result<PiecesById> readChunks(Connection& connection, const QList<Block>& blocks, const QList<qint64>& ids) {
    QByteArrayList chunkIds;
    for (const auto& block : blocks)
        for (const qint64 id : ids)
            chunkIds.append(QByteArray::number(block.id * kChunksPerBlock + id));
    const auto rows = TRY(connection.query("SELECT chunk.id, data FROM json_each(?) CROSS JOIN chunk ON chunk.id=value",
                                           {QString::fromLatin1('[' + chunkIds.join(',') + ']')}));
    PiecesById all;
    for (const auto& row : rows)
        decodePieces(row[1].toByteArray(), all[row[0].toLongLong() % kChunksPerBlock]);
    return all;
}

Result<qint64> newBlock(Connection& connection, const QString& cluster, int tier) {
    return connection.insert("INSERT INTO block(cluster, tier, start_ms, end_ms) VALUES(?,?,?,?)",
                             {cluster, tier, kLatestMs, kEarliestMs});
}

Result<void> addChunks(Connection& connection, qint64 block, const PiecesById& all) {
    QList<store::Row> rows;
    for (const auto& [id, pieces] : all)
        if (!pieces.isEmpty())
            rows.append({block * kChunksPerBlock + id, encodePieces(pieces)});
    TRY(connection.executeEach("INSERT INTO chunk(id, data) VALUES(?,?)", rows));
    const auto [startMs, endMs] = periodOf(all);
    return connection.execute("UPDATE block SET start_ms=min(start_ms, ?), end_ms=max(end_ms, ?) WHERE id=?",
                              {startMs, endMs, block});
}

} // namespace

Result<void> appendToJournal(Connection& connection, const QString& cluster, const PiecesById& portion) {
    if (portion.empty())
        return {};
    const auto [startMs, endMs] = periodOf(portion);
    return connection.execute("INSERT INTO journal(cluster, start_ms, end_ms, data) VALUES(?,?,?,?)",
                              {cluster, startMs, endMs, encodePortion(portion)});
}

Result<void> foldJournal(Connection& connection, const QString& cluster) {
    const auto isValidId = [](qint64 id) { return id > 0 && id < kChunksPerBlock; };
    auto all = TRY(readJournal(connection, cluster, kEarliestMs, kLatestMs, isValidId));
    QList<store::Row> ends;
    for (auto& [id, pieces] : all) {
        putInOrder(pieces);
        if (!pieces.isEmpty())
            ends.append({pieces.last().endMs, id});
    }
    TRY(connection.execute("DELETE FROM journal WHERE cluster=?", {cluster}));
    TRY(connection.executeEach("UPDATE series SET end_ms=max(end_ms, ?) WHERE id=?", ends));
    return addBlock(connection, cluster, all);
}

Result<QList<Block>> allBlocks(Connection& connection) {
    const auto rows = TRY(connection.query("SELECT id, cluster, tier, start_ms, end_ms FROM block ORDER BY end_ms"));
    QList<Block> blocks;
    for (const auto& row : rows)
        blocks.append(
            {row[0].toLongLong(), row[1].toString(), row[2].toInt(), row[3].toLongLong(), row[4].toLongLong()});
    return blocks;
}

Result<void> addBlock(Connection& connection, const QString& cluster, const PiecesById& pieces) {
    if (pieces.empty())
        return {};
    const qint64 block = TRY(newBlock(connection, cluster, 0));
    return addChunks(connection, block, pieces);
}

Result<void> deleteBlock(Connection& connection, const Block& block) {
    TRY(connection.execute("DELETE FROM chunk WHERE id>=? AND id<?",
                           {block.id * kChunksPerBlock, (block.id + 1) * kChunksPerBlock}));
    return connection.execute("DELETE FROM block WHERE id=?", {block.id});
}

Result<void> mergeBlocks(Connection& connection, const QList<Block>& blocks, int tier, const SeriesVisitor& change) {
    if (blocks.isEmpty())
        return {};
    const QString& cluster = blocks.first().cluster;
    const auto rows = TRY(connection.query("SELECT id FROM series WHERE cluster=? ORDER BY id", {cluster}));
    QList<qint64> ids;
    for (const auto& row : rows)
        ids.append(row[0].toLongLong());
    const qint64 merged = TRY(newBlock(connection, cluster, tier));
    for (qsizetype first = 0; first < ids.size(); first += kSeriesPerSlice) {
        auto slice = TRY(readChunks(connection, blocks, ids.mid(first, kSeriesPerSlice)));
        for (auto& [id, pieces] : slice) {
            putInOrder(pieces);
            change(id, pieces);
        }
        TRY(addChunks(connection, merged, slice));
    }
    for (const auto& block : blocks)
        TRY(deleteBlock(connection, block));
    return {};
}

Result<void> readSeries(Connection& connection, const QString& cluster, const QList<qint64>& ids, qint64 fromMs,
                        qint64 toMs, const SeriesVisitor& visit) {
    if (ids.isEmpty())
        return {};
    auto blocks = TRY(allBlocks(connection));
    blocks.removeIf(
        [&](const Block& block) { return block.cluster != cluster || block.endMs <= fromMs || block.startMs >= toMs; });
    const QSet<qint64> wanted(ids.begin(), ids.end());
    const auto isWanted = [&wanted](qint64 id) { return wanted.contains(id); };
    auto journal = TRY(readJournal(connection, cluster, fromMs, toMs, isWanted));
    for (qsizetype first = 0; first < ids.size(); first += kSeriesPerSlice) {
        const auto sliceIds = ids.mid(first, kSeriesPerSlice);
        auto slice = TRY(readChunks(connection, blocks, sliceIds));
        for (const qint64 id : sliceIds) {
            Pieces pieces = std::move(slice[id]) + journal[id];
            putInOrder(pieces);
            if (!pieces.isEmpty())
                visit(id, pieces);
        }
    }
    return {};
}

} // namespace models::series
