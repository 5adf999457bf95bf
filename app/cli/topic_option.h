#pragma once
// The option --topic NAME[:PARTITIONS] of `samsa cluster up`, `run` and `serve`. `samsa-broker` creates the topics.

#include "app/cli/options.h"

namespace app::cli {

/// Refuses a bad name or number before anything starts.
broker::Result<void> checkTopics(const Options& options);
/// Creates the topics that are missing, and returns when every running broker knows them.
broker::Result<void> createTopics(const Options& options, const broker::cluster::ClusterStatus& cluster);

} // namespace app::cli
