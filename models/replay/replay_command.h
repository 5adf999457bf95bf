#pragma once
// A replay or an import as a samsa command.

#include "models/operations/context.h"
#include "models/replay/order.h"

namespace models::replay {

/// The words after "samsa", without the clusters. Empty for selected messages, which no command can name.
QStringList replayWords(const Order& order);

/// The whole command, or nothing if there is none.
QString replayCommand(const Order& order, const operations::ClusterInfo& source, const operations::ClusterInfo& target);

} // namespace models::replay
