#pragma once

#include "models/client/kafka_types.h"
#include "models/operations/change.h"

namespace models::replay {

struct ProduceMessage {
    QString topic;
    int partition = -1;
    std::optional<QByteArray> key;
    std::optional<QByteArray> value;
    QList<client::Header> headers;
    qint64 timestampMs = client::kUnknown; ///< kUnknown: now
    QString basedOn = {};                  ///< the message that was edited, for the plan and the audit log
    bool sentBefore = false;               ///< that message is a dead letter that has been sent back already
    SAMSA_CHANGE(ProduceMessage);
};

} // namespace models::replay
