#pragma once
// Applies the changes to thousands of topics with few requests.

#include "models/changes/bulk_batch.h"

namespace models::state {

/// Provides wire::BulkTopicClient, unless changes go through a provider or only librdkafka can log in. Without it,
/// topics are read and changed one by one.
void provideBackends(operations::Backends& backends, const Result<client::ClientConfig>& config);
bool hasBulkTopics(operations::Context& context);

/// For the batches of ApplyState and their undo.
std::shared_ptr<const changes::BulkRunner> stateRunner();

} // namespace models::state
