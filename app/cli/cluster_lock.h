#pragma once
// The lock that a production or read-only connection puts on a local cluster. It is in samsa.db, which only
// samsa-commands can read.

#include "embedded-broker/base/error.h"

#include <string>

namespace app::cli {

/// Fails with Fenced if the cluster is locked and `unlock` does not name the connection. The engine alone takes every
/// cluster beside a samsa.db for locked, and accepts the cluster's name in `unlock`.
broker::Result<void> passLock(const std::string& cluster, const std::string& unlock);
/// The same, but it also returns whether Samsa may keep the cluster's content without being asked. It may not if the
/// cluster is production or masked, or if that is unknown.
broker::Result<bool> passLockAndAskToKeep(const std::string& cluster, const std::string& unlock);

} // namespace app::cli
