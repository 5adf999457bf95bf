#pragma once
// `samsa watch --status` and `--stop`, which are about the other processes of the profile. Each returns the exit code.

#include "models/workbench/workbench.h"

namespace app::watch {

/// Prints who watches each of these clusters.
int printWatchers(const QList<models::operations::ClusterInfo>& clusters);
/// Ends the Samsa that has kept watching since its window closed, and waits for that.
int stopBackground();

} // namespace app::watch
