#pragma once

#include "models/client/kafka_types.h"
#include "models/client/producer.h"
#include "models/messages/message_export.h"
#include "models/operations/change.h"

namespace models::replay {

/// A stored message that the user has edited.
struct EditedOriginal {
    QString topic;
    int partition = 0;
    client::Record record; ///< As it would be sent without an edit.
    messages::Decoders decoders;
};

/// Sends one message. Its key, value and headers are shown in the plan, but never reach JSON or the audit log.
struct ProduceMessage {
    QString topic;
    int partition = -1; ///< -1 lets the key decide.
    std::optional<QByteArray> key;
    std::optional<QByteArray> value;
    QList<client::Header> headers;
    qint64 timestampMs = client::kUnknown; ///< kUnknown means now.
    QString basedOn = {};                  ///< Names the message that was edited, for the plan and the audit log.
    bool sentBefore = false;               ///< That message is a dead letter that has been sent back already.
    std::shared_ptr<const EditedOriginal> original = {};
    bool lacksContent = false;                       ///< It was read from JSON, so it cannot be planned.
    std::shared_ptr<client::Delivery> delivery = {}; ///< If set, apply() stores there where the message arrived.
    SAMSA_CHANGE(ProduceMessage);
};

/// Adds to a plan what the message is based on, and which of its fields were changed.
void describeOrigin(const ProduceMessage& message, const operations::ClusterInfo& cluster, operations::Plan& plan);

} // namespace models::replay
