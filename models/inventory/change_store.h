#pragma once
// The records of one cluster's changes in history.db. Use it on the database's thread.

#include "models/inventory/inventory.h"
#include "models/store/database.h"

#include <QSet>

namespace models::inventory {

/// What has been changed again after a record. Add the records from the newest to the one before it.
class LaterChanges {
public:
    void add(const ClusterChange& change);
    /// Whether one of them has changed the item, or has deleted the topic whose setting it is.
    [[nodiscard]] bool supersede(ClusterChange::Kind kind, const ClusterChange::Item& item) const;

private:
    QSet<Place> m_places;
    QSet<QString> m_deletedTopics;
};

class ChangeStore {
public:
    ChangeStore(store::Connection& connection, QString cluster)
        : m_connection(connection)
        , m_cluster(std::move(cluster)) {}

    /// Those of the changes that look like one act become one record. A record never changes afterwards, because
    /// someone may have seen its ID and may undo it.
    Result<void> add(const QList<timeline::ClusterChange>& changes);
    /// The newest come first.
    Result<QList<timeline::ClusterChange>> all();
    /// For a record of topics' settings, the IDs that those topics had, by their names.
    Result<Values> topicIdsOf(qint64 id);
    /// A text that changes whenever the result of all() does.
    Result<QString> version();
    Result<void> clear();

    static constexpr int kChangesMax = 1000; ///< Older records are deleted.

private:
    store::Connection& m_connection;
    QString m_cluster;
};

} // namespace models::inventory
