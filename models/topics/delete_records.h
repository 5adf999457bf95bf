#pragma once

#include "models/client/kafka_types.h"
#include "models/operations/change.h"

namespace models::topics {

/// Purges a topic. The plan decides the offsets, so messages that arrive afterwards are kept.
struct DeleteRecords {
    QString topic;
    QList<client::DeleteBefore> cuts;    ///< If this is empty, every partition is purged up to `beforeMs`.
    std::optional<qint64> beforeMs = {}; ///< Without a time, partitions are purged up to their end.
    SAMSA_CHANGE(DeleteRecords);
};

} // namespace models::topics
