#pragma once
// Reads the variables and the mounted file, and sorts out what the engine has no setting for.

#include "app/container/node_settings.h"

namespace app::container {

/// Fills the node's settings, and returns the name under which the user gave each.
broker::Result<Settings> readGivenSettings(const Container& container, NodeSettings& node);
/// Removes the settings that the engine lacks, and notes them. It refuses those that look like security settings.
broker::Result<void> skipUnknownSettings(NodeSettings& node, const Settings& origins);

} // namespace app::container
