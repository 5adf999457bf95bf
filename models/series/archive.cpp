#include "models/series/archive.h"

#include "models/series/blocks.h"
#include "models/series/old_samples.h"
#include "models/series/upkeep.h"

#include <QMap>
#include <algorithm>

namespace models::series {
namespace {

using store::Connection;

/// The stored names never change. They are in the order of the enumerations.
const QStringList& quantityNames() {
    static const QStringList names{QStringLiteral("messages/s"), QStringLiteral("bytes/s"),
                                   QStringLiteral("lag"),        QStringLiteral("bytes"),
                                   QStringLiteral("read/s"),     QStringLiteral("ms-behind")};
    return names;
}

const QStringList& scopeNames() {
    static const QStringList names{QStringLiteral("cluster"), QStringLiteral("broker"), QStringLiteral("topic"),
                                   QStringLiteral("group"), QStringLiteral("group-topic")};
    return names;
}

Result<qint64> addSeries(Connection& connection, const QString& cluster, const SeriesKey& key, qint64 startMs) {
    return connection.insert(
        "INSERT INTO series(cluster, quantity, scope, entity, start_ms, end_ms) VALUES(?,?,?,coalesce(?,''),?,?)",
        {cluster, quantityNames().value(static_cast<int>(key.quantity)),
         scopeNames().value(static_cast<int>(key.scope)), key.entity, startMs, startMs});
}

} // namespace

Result<Archive::Catalog*> Archive::catalogOf(Connection& connection, const QString& cluster) {
    if (const auto known = m_catalogs.find(cluster); known != m_catalogs.end())
        return &*known;
    TRY(foldJournal(connection, cluster));
    const auto rows = TRY(connection.query(
        "SELECT quantity, scope, entity, id, start_ms, end_ms FROM series WHERE cluster=?", {cluster}));
    Catalog& catalog = m_catalogs[cluster];
    for (const auto& row : rows) {
        const auto quantity = quantityNames().indexOf(row[0].toString());
        const auto scope = scopeNames().indexOf(row[1].toString());
        if (quantity >= 0 && scope >= 0)
            catalog.insert({static_cast<Quantity>(quantity), static_cast<Scope>(scope), row[2].toString()},
                           {row[3].toLongLong(), row[4].toLongLong(), row[5].toLongLong()});
    }
    return &catalog;
}

Result<Extent> Archive::extentOf(Connection& connection, const QString& cluster) {
    const Catalog* catalog = TRY(catalogOf(connection, cluster));
    Extent extent;
    for (auto it = catalog->begin(); it != catalog->end(); ++it) {
        if (it->endMs <= it->startMs)
            continue;
        extent.firstMs = extent.ends.isEmpty() ? it->startMs : std::min(extent.firstMs, it->startMs);
        extent.lastMs = std::max(extent.lastMs, it->endMs);
        extent.ends.insert(it.key(), it->endMs);
    }
    return extent;
}

Result<void> Archive::append(Connection& connection, const QString& cluster, const PiecesByKey& pieces) {
    Catalog* catalog = TRY(catalogOf(connection, cluster));
    PiecesById portion;
    qint64 nowMs = 0;
    for (auto it = pieces.begin(); it != pieces.end(); ++it) {
        if (it->isEmpty())
            continue;
        auto entry = catalog->find(it.key());
        if (entry == catalog->end()) {
            const qint64 startMs = it->first().startMs;
            const qint64 id = TRY(addSeries(connection, cluster, it.key(), startMs));
            entry = catalog->insert(it.key(), {id, startMs, startMs});
        }
        for (const auto& piece : *it) {
            if (piece.startMs < entry->endMs || piece.endMs <= piece.startMs || !std::isfinite(piece.amount))
                continue;
            appendPiece(portion[entry->id], piece);
            entry->endMs = piece.endMs;
            nowMs = std::max(nowMs, piece.endMs);
        }
    }
    if (portion.empty())
        return {};
    TRY(appendToJournal(connection, cluster, portion));
    TRY(convertSomeOldSamples(connection));
    if (const bool isFull = TRY(isNearlyFull(connection, m_limits)); isFull || nowMs >= m_pruneAtMs)
        TRY(prune(connection, nowMs));
    return {};
}

Result<void> Archive::rewind(Connection& connection, const QString& cluster, qint64 toMs) {
    const Catalog* catalog = TRY(catalogOf(connection, cluster));
    QHash<qint64, Quantity> affected;
    for (auto it = catalog->begin(); it != catalog->end(); ++it)
        if (it->endMs > toMs)
            affected.insert(it->id, it.key().quantity);
    m_pruneAtMs = std::min(m_pruneAtMs, toMs + kHourMs);
    if (affected.isEmpty())
        return {};
    m_catalogs.remove(cluster);
    TRY(convertOldSamples(connection, cluster, affected.keys()));
    TRY(foldJournal(connection, cluster));
    auto blocks = TRY(allBlocks(connection));
    blocks.removeIf([&](const Block& block) { return block.cluster != cluster || block.endMs < toMs; });
    TRY(mergeBlocks(connection, blocks, 0, [&](qint64 id, Pieces& pieces) {
        if (affected.contains(id))
            rewindPieces(pieces, affected.value(id), toMs);
    }));
    return connection.execute("UPDATE series SET start_ms=min(start_ms, ?), end_ms=? WHERE cluster=? AND end_ms>?",
                              {toMs - 1, toMs, cluster, toMs});
}

Result<void> Archive::read(Connection& connection, const QString& cluster, qint64 fromMs, qint64 toMs,
                           const KeyFilter& isWanted, const Visitor& visit) {
    const Catalog* catalog = TRY(catalogOf(connection, cluster));
    QMap<qint64, SeriesKey> keys;
    for (auto it = catalog->begin(); it != catalog->end(); ++it)
        if (it->endMs > fromMs && isWanted(it.key()))
            keys.insert(it->id, it.key());
    const auto ids = keys.keys();
    TRY(convertOldSamples(connection, cluster, ids));
    return readSeries(connection, cluster, ids, fromMs, toMs,
                      [&](qint64 id, const Pieces& pieces) { visit(keys.value(id), pieces); });
}

Result<void> Archive::forget(Connection& connection, const QString& cluster) {
    m_catalogs.remove(cluster);
    const auto blocks = TRY(allBlocks(connection));
    for (const auto& block : blocks)
        if (block.cluster == cluster)
            TRY(deleteBlock(connection, block));
    for (const char* sql : {"DELETE FROM sample WHERE series IN (SELECT id FROM series WHERE cluster=?)",
                            "DELETE FROM journal WHERE cluster=?", "DELETE FROM series WHERE cluster=?"})
        TRY(connection.execute(sql, {cluster}));
    return {};
}

Result<qint64> Archive::prune(Connection& connection, qint64 nowMs) {
    m_pruneAtMs = roundedDown(nowMs, kHourMs) + kHourMs;
    m_catalogs.clear();
    return keepUp(connection, m_limits, nowMs);
}

} // namespace models::series
