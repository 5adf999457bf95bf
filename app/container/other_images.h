#pragma once
// The variables of wurstmeister's and Bitnami's images, and the settings that Kafka had in ZooKeeper's time.

#include "app/container/node_settings.h"

namespace app::container {

/// Runs HOSTNAME_COMMAND and its kind in the shell, and puts their output into the settings.
broker::Result<void> runCommandVariables(const Container& container, Settings& settings);
/// Gives settings today's names, and moves those that the engine does not take into the node's fields.
void renameSettingsOfOtherImages(const Container& container, NodeSettings& node);

} // namespace app::container
