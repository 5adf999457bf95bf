#pragma once
// The demo's queue: three workers of the share group `couriers` take the shipments. They cannot deliver one parcel in
// a thousand, and release it until the broker gives up on it.
//
// librdkafka has no share consumer in the releases that distributions ship, so the workers use Samsa's wire client.

#include "models/client/client_config.h"

#include <memory>

namespace app::demo {

/// Each worker has a thread, which ends at once if the cluster has no share groups. Destroying the result stops them.
[[nodiscard]] std::shared_ptr<void> startQueue(const models::client::ClientConfig& config);

} // namespace app::demo
