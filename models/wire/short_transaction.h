#pragma once
// A transactional producer for a few messages. It sends a whole portion at its commit, in three round trips, and starts
// in two. librdkafka needs far more for both, because it makes its own connections and asks one thing at a time.
//
// It takes the leaders from the last metadata of the shared connections, and never repeats a batch. After any failure
// the caller has to open a BulkProducer with the same transactional ID, which fences this one and ends its transaction.

#include "models/client/approved_plan.h"
#include "models/client/client_config.h"
#include "models/client/portion_producer.h"

namespace models::wire {

/// Returns null if the settings ask for something that only librdkafka does, such as compression.
std::unique_ptr<client::PortionProducer> openShortTransaction(const client::ApprovedPlan& plan,
                                                              const client::ClientConfig& config, const QString& topic,
                                                              const QString& transactionalId);

/// Whether a broker says that the login may not use this ID. It changes nothing, and cannot tell before Kafka 3.0.
bool isTransactionalIdDenied(const client::ClientConfig& config, const QString& transactionalId);

} // namespace models::wire
