#pragma once
// One cluster may be reached as a local cluster, through several connections and by its addresses. The audit log has a
// key for each of these ways.

#include "models/client/admin_types.h"
#include "models/client/client_config.h"
#include "models/store/database.h"

namespace models::inventory {

/// The keys in the audit log since this time that lead to the cluster, by its ID or by one of its addresses. It blocks.
Result<QStringList> auditKeysOf(store::Database& profile, const client::ClientConfig& config, const QString& clusterId,
                                const QList<client::Node>& brokers, qint64 sinceMs);

} // namespace models::inventory
