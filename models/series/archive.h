#pragma once
// The pieces in history.db, by cluster and key. It knows the ID and the end of every series, so that a write needs no
// reading. Inside models/series, on the database's thread, and always within a transaction.

#include "models/series/history.h"

namespace models::series {

class Archive {
public:
    using KeyFilter = std::function<bool(const SeriesKey&)>;
    using Visitor = std::function<void(const SeriesKey&, const Pieces&)>;

    explicit Archive(const History::Limits& limits)
        : m_limits(limits) {}

    Result<Extent> extentOf(store::Connection& connection, const QString& cluster);
    Result<void> append(store::Connection& connection, const QString& cluster, const PiecesByKey& pieces);
    Result<void> rewind(store::Connection& connection, const QString& cluster, qint64 toMs);
    /// Visits the wanted series one at a time. Their pieces may reach beyond the period.
    Result<void> read(store::Connection& connection, const QString& cluster, qint64 fromMs, qint64 toMs,
                      const KeyFilter& isWanted, const Visitor& visit);
    Result<void> forget(store::Connection& connection, const QString& cluster);
    /// Returns the size in bytes afterwards.
    Result<qint64> prune(store::Connection& connection, qint64 nowMs);
    /// Call it when a transaction was rolled back.
    void dropCache() { m_catalogs.clear(); }

private:
    struct Entry {
        qint64 id = 0;
        qint64 startMs = 0;
        qint64 endMs = 0;
    };
    using Catalog = QHash<SeriesKey, Entry>;

    /// The pointer is valid until the next call of any method.
    Result<Catalog*> catalogOf(store::Connection& connection, const QString& cluster);

    History::Limits m_limits;
    QHash<QString, Catalog> m_catalogs;
    qint64 m_pruneAtMs = 0;
};

} // namespace models::series
