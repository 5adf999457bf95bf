#pragma once

#include <QString>
#include <functional>

namespace tests {

/// Creates the Streams application "shop" for the examples that need it. `must` runs a samsa command on the cluster.
/// Returns false if the operation needs nothing.
bool prepareApplications(const QString& operationId, const std::function<void(const QString&)>& must);

} // namespace tests
