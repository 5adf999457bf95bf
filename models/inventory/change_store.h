#pragma once
// The records of one cluster's changes in history.db. Use it on the database's thread.

#include "models/store/database.h"
#include "models/timeline/cluster_change.h"

namespace models::inventory {

class ChangeStore {
public:
    ChangeStore(store::Connection& connection, QString cluster)
        : m_connection(connection)
        , m_cluster(std::move(cluster)) {}

    /// Changes that look like one act become one record. That includes the latest record of the same act, if their
    /// times meet, because a script needs several looks for 200 topics.
    Result<void> add(const QList<timeline::ClusterChange>& changes);
    /// The newest come first.
    Result<QList<timeline::ClusterChange>> all();
    /// A text that changes whenever the result of all() does.
    Result<QString> version();
    Result<void> clear();

    static constexpr int kChangesMax = 1000; ///< Older records are deleted.

private:
    Result<void> addAct(const QString& act, timeline::ClusterChange change);

    store::Connection& m_connection;
    QString m_cluster;
};

} // namespace models::inventory
