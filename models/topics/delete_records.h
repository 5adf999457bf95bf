#pragma once

#include "models/client/kafka_types.h"
#include "models/operations/change.h"

namespace models::topics {

/// Planned with its offsets: messages that arrive after the plan was made are kept.
struct DeleteRecords {
    QString topic;
    QList<client::DeleteBefore> cuts;    ///< empty: every partition, up to `beforeMs`
    std::optional<qint64> beforeMs = {}; ///< none: up to the end
    SAMSA_CHANGE(DeleteRecords);
};

} // namespace models::topics
