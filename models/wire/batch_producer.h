#pragma once
// The transactional producer of copies, on top of BatchWriter. It sends stored batches as they are, and packs single
// messages into batches between them, in the order of the calls. It starts in two round trips and commits a small
// portion in three, where librdkafka needs about twenty. One worker thread uses it.
//
// After an error, the caller has to open another producer with the same transactional ID, which fences this one and
// ends its transaction.

#include "models/client/bulk_producer.h"
#include "models/wire/whole_batch.h"

namespace models::wire {

class BatchProducer : public client::PortionProducer {
public:
    /// It compresses as compression.type says. Returns null without a transactional ID, or if the settings ask for
    /// something that only librdkafka does. Naming the `group` of the commits saves a round trip.
    static std::unique_ptr<BatchProducer> open(const client::ApprovedPlan& plan, const client::ClientConfig& config,
                                               const client::BulkProducer::Options& options, const QString& group = {});

    /// Sends the batch to its own partition of the producer's topic. It waits while too much is unacknowledged.
    virtual Result<void> forward(const WholeBatch& batch) = 0;
};

/// Whether a broker says that the login may not use this transactional ID, or the group of the same name. It changes
/// nothing. Before Kafka 3.0, it can tell only the latter.
bool isTransactionalIdDenied(const client::ClientConfig& config, const QString& id);

} // namespace models::wire
