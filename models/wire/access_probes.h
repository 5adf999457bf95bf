#pragma once
// Questions that tell in advance whether a write would be allowed, or would disturb another producer. They change
// nothing, and block. They fail with Unsupported where only librdkafka can log in, or where the brokers are too old.

#include "models/client/client_config.h"
#include "models/client/kafka_types.h"

namespace models::wire {

struct TopicAccess {
    bool exists = false;
    bool mayRead = true; ///< Both rights are assumed if the topic is missing, or if the broker does not report them.
    bool mayWrite = true;
};
/// It fails with NotAuthorized if the login may not even know whether the topic exists.
Result<TopicAccess> accessTo(const client::ClientConfig& config, const QString& topic);

/// Returns the error that creating the topic would have.
Result<void> checkTopicCreation(const client::ClientConfig& config, const client::NewTopic& topic);

/// It changes whenever a producer takes the transactional ID, or begins or ends a transaction.
struct TransactionalIdUse {
    bool isOpen = false; ///< A transaction has begun and is not complete.
    int epoch = -1;
    qint64 startedMs = -1;
    bool operator==(const TransactionalIdUse&) const = default;
};
Result<TransactionalIdUse> useOfTransactionalId(const client::ClientConfig& config, const QString& id);
/// Whether a producer has failed because another one has taken its transactional ID. Pure.
bool isFencing(const Error& error);

} // namespace models::wire
