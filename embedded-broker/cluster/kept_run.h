#pragma once
// The timeline and the check-up of a failed run, in the directory of the cluster that was kept from it.

#include "embedded-broker/cluster/cluster_file.h"

#include <nlohmann/json.hpp>

namespace broker::cluster {

struct KeptRun {
    nlohmann::json timeline = nlohmann::json::array(); ///< Its entries.
    nlohmann::json findings = nlohmann::json::array();
};

Result<void> saveKeptRun(const ClusterPaths& paths, const KeptRun& run);
/// Returns an empty one if the cluster has none.
Result<KeptRun> loadKeptRun(const ClusterPaths& paths);

} // namespace broker::cluster
