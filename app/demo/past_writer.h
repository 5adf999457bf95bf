#pragma once
// Writes the sample's past (past.h) to a cluster, as ordinary Produce requests. It uses Samsa's wire client, which can
// send whole batches and hold a group in a rebalance.

#include "app/demo/load.h"
#include "models/client/client_config.h"

namespace app::demo {

/// Does nothing if a partition that the past needs has ever had a record. So it never writes twice or out of order,
/// and never to a partition of __consumer_offsets that another group has used. It blocks for a few seconds.
broker::Result<void> writePast(const models::client::ClientConfig& config, const PastOptions& options);

} // namespace app::demo
