#pragma once
// Two answers of a broker that Kafka's tools print and Samsa's commands do not. Both need a listener without TLS.

#include "embedded-broker/base/error.h"

#include <string>

namespace app::container {

/// Returns one line for each API of the broker at HOST:PORT, as kafka-broker-api-versions prints them.
broker::Result<std::string> apiVersionLines(const std::string& address);
/// Returns the line of `kafka-cluster cluster-id`. The listener must need no login.
broker::Result<std::string> clusterIdLine(const std::string& address);

} // namespace app::container
