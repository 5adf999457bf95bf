#pragma once
// One cluster's inventory in history.db. Use it on the database's thread.

#include "models/inventory/inventory.h"
#include "models/store/database.h"

namespace models::inventory {

/// What is true of an inventory as a whole.
struct Origin {
    QString clusterId = {};
    bool sawAllTopics = false; ///< No topic was hidden from the login when the topics were last read.
    qint64 auditId = 0;        ///< The entries of the audit log up to this one have been taken into the inventory.
    qint64 lookedMs = 0;       ///< It is 0 before the first look.
};

class InventoryStore {
public:
    InventoryStore(store::Connection& connection, QString cluster)
        : m_connection(connection)
        , m_cluster(std::move(cluster)) {}

    Result<Origin> origin();
    Result<void> setOrigin(const Origin& origin);
    /// Returns nothing for a part that has never been read.
    Result<std::optional<Part>> part(const QString& name);
    Result<void> setPart(const QString& name, const Part& part);
    Result<void> setSeen(const QString& name, qint64 seenMs);
    Result<void> removePart(const QString& name);
    /// When each part was last seen.
    Result<QHash<QString, qint64>> seenTimes();
    /// Removes all parts, so that the next reading is compared with nothing.
    Result<void> clear();

private:
    store::Connection& m_connection;
    QString m_cluster;
};

} // namespace models::inventory
