#pragma once
// The sample's users and ACLs. Two of them are mistakes for the review to find.

#include "embedded-broker/base/error.h"
#include "models/client/client_config.h"

namespace app::demo {

/// Does nothing unless the cluster enforces ACLs, has neither ACLs nor users, and denies what no ACL allows. No client
/// can lose access then. Nobody knows the users' passwords until someone sets them.
broker::Result<void> addSampleAccess(const models::client::ClientConfig& config);

} // namespace app::demo
