#pragma once
// Says when a producer can be idempotent.

#include "models/base/error.h"
#include "models/client/client_config.h"

namespace models::client {

/// Whether the user's settings leave idempotence on. The cluster may still refuse it.
bool allowsIdempotence(const ClientConfig& config);
/// Whether a producer failed only because it may not be idempotent here: before Kafka 2.8 that is a right of its own,
/// and some services do not have it. Such a one has sent nothing, so another that is not idempotent repeats nothing.
bool mayNotBeIdempotent(const Error& error);

} // namespace models::client
