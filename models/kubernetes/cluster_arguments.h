#pragma once
// How the operations of this folder name a context, a namespace and a cluster.

#include "models/kubernetes/discovery.h"
#include "models/operations/operation.h"

namespace models::kubernetes {

operations::Parameter contextParameter();
operations::Parameter namespaceParameter();
/// The positional parameter "kafka".
operations::Parameter clusterNameParameter();

Result<Discovery> discoverFor(const operations::Arguments& arguments);
/// NotFound if the search did not find it, and Invalid if several namespaces have one of this name.
Result<FoundCluster> namedCluster(const Discovery& discovery, const operations::Arguments& arguments);

} // namespace models::kubernetes
