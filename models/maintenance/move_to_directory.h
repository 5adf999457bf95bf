#pragma once

#include "models/client/admin_types.h"
#include "models/operations/change.h"

namespace models::maintenance {

/// Moves replicas between the log directories of one broker.
struct MoveToDirectory {
    int broker = -1;
    QMap<client::TopicPartition, QString> targets;
    SAMSA_CHANGE(MoveToDirectory);
};

/// Returns the directory that the replica is moving to, or else the one that it is in, and its size. The path is empty
/// if there is no such replica.
std::pair<QString, qint64> homeOf(const QList<client::LogDirectory>& directories,
                                  const client::TopicPartition& partition);
/// Invalid unless `path` is one of the broker's online directories. The error lists them.
Result<client::LogDirectory> onlineDirectory(const QList<client::LogDirectory>& directories, int broker,
                                             const QString& path);

} // namespace models::maintenance
