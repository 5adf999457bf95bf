#pragma once
// Sends a single message through a BulkProducer, and says when a producer can be idempotent.

#include "models/base/error.h"
#include "models/client/approved_plan.h"
#include "models/client/client_config.h"
#include "models/client/kafka_types.h"

namespace models::client {

struct Delivery {
    int partition = -1;
    qint64 offset = kUnknown;
    bool isIdempotent = true; ///< If not, a retry may have stored the message twice.
};

/// Whether the user's settings leave idempotence on. The cluster may still refuse it.
bool allowsIdempotence(const ClientConfig& config);
/// Whether a producer failed only because it may not be idempotent here: before Kafka 2.8 that is a right of its own,
/// and some services do not have it. Such a one has sent nothing, so another that is not idempotent repeats nothing.
bool mayNotBeIdempotent(const Error& error);

/// Blocks until all in-sync replicas have the message. If its partition is -1, the key decides. Without a timestamp,
/// it gets the current time.
Result<Delivery> sendOne(const ApprovedPlan& plan, const ClientConfig& config, const QString& topic, Record record);

} // namespace models::client
