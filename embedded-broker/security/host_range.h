#pragma once
// The hosts of ACLs: addresses, and since metadata.version 32 whole networks, such as "10.0.0.0/8". Pure.

#include "embedded-broker/base/error.h"

#include <optional>
#include <string>
#include <string_view>

namespace broker::security {

/// The text with which Kafka compares the host of an ACL. Java abbreviates no IPv6 address, so "::1" becomes
/// "0:0:0:0:0:0:0:1". Returns nothing if `address` is not an IP address.
[[nodiscard]] std::optional<std::string> hostAsKafkaWritesIt(std::string_view address);

[[nodiscard]] inline bool isHostRange(std::string_view host) {
    return host.find('/') != std::string_view::npos;
}
/// InvalidArgument with a sentence when it is neither an IPv4 nor an IPv6 network.
[[nodiscard]] Result<void> checkHostRange(std::string_view range);
/// False also for what is no range, no address, or the other family's.
[[nodiscard]] bool inHostRange(std::string_view host, std::string_view range);

} // namespace broker::security
