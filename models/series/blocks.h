#pragma once
// The tables `journal`, `block` and `chunk` of history.db. Inside models/series, on the database's thread.
//
// A write adds one row to the journal. The journal is folded into a block, which has one chunk for each series, and
// blocks merge as they age. The chunks of a block lie together in the file, so each step writes little more than its
// own bytes. Blocks may overlap in time; only the pieces of one series never do.

#include "models/series/piece_codec.h"
#include "models/store/database.h"

namespace models::series {

struct Block {
    qint64 id = 0;
    QString cluster;
    int tier = 0; ///< How many of kTiers have been applied.
    qint64 startMs = 0;
    qint64 endMs = 0;
};

/// Gets the pieces of one series, in order.
using SeriesVisitor = std::function<void(qint64 id, Pieces& pieces)>;

Result<void> appendToJournal(store::Connection& connection, const QString& cluster, const PiecesById& portion);
/// Moves the cluster's journal into a new block, and brings the ends in the table `series` up to date.
Result<void> foldJournal(store::Connection& connection, const QString& cluster);

/// Those of all clusters, by their ends.
Result<QList<Block>> allBlocks(store::Connection& connection);
Result<void> addBlock(store::Connection& connection, const QString& cluster, const PiecesById& pieces);
Result<void> deleteBlock(store::Connection& connection, const Block& block);
/// Replaces blocks of one cluster with one block of `tier`. `change` may alter the pieces on their way.
Result<void> mergeBlocks(store::Connection& connection, const QList<Block>& blocks, int tier,
                         const SeriesVisitor& change);

/// Visits each of these series that has pieces in a block or a row of the journal that reaches into the period.
Result<void> readSeries(store::Connection& connection, const QString& cluster, const QList<qint64>& ids, qint64 fromMs,
                        qint64 toMs, const SeriesVisitor& visit);

} // namespace models::series
