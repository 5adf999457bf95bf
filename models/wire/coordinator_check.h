#pragma once
// Asks each broker whether its coordinators of groups, transactions and share groups serve all their partitions. Only
// that broker knows: the metadata of the others shows a leader for a partition that it cannot read.

#include "models/client/client_config.h"
#include "models/client/kafka_types.h"

namespace models::wire {

struct CoordinatorProblem {
    int broker = -1;
    /// False: the broker has refused the question, has not answered, or is still loading.
    bool isOutOfService = false;
    Error error;
};

/// Blocks for a few seconds at most. What a broker is too old for, or this login needs librdkafka for, is not asked.
QList<CoordinatorProblem> checkCoordinators(const client::ClientConfig& config, const QList<client::Node>& brokers);

} // namespace models::wire
