#pragma once
// The clusters that an assistant gets although the user has not named them: all but production, by whichever name or
// address it is reached. The calls block.

#include "models/workbench/workbench.h"

namespace models::workbench {

/// Those of Workbench::clusterNames() that are not known to lead to a production cluster. Kafka is not asked.
Result<QStringList> namesOutsideProduction(Workbench& workbench);
/// NotFound for a name that leads to production, in the same words as for a name that does not exist.
Result<void> requireOutsideProduction(Workbench& workbench, const QString& name);
/// Like Workbench::open(), but also asks the cluster which one it is. It fails if that is production, or unknown.
Result<std::shared_ptr<Cluster>> openOutsideProduction(Workbench& workbench, const ClusterAddress& address);

} // namespace models::workbench
