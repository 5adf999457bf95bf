#pragma once
// Asks a cluster which transactional producers it knows and where they wrote.

#include "models/applications/application.h"

namespace models::wire {
class AdminClient;
}

namespace models::applications {

/// Blocks. It sends one ListTransactions request to each broker, and one DescribeProducers request only if there are
/// transactional IDs. What could not be read lowers the certainty of the result.
ProducerEvidence readProducerEvidence(wire::AdminClient& admin);

} // namespace models::applications
