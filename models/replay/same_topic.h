#pragma once
// Fetches name their topic, so they continue in one that was deleted and created again, where the same offsets mean
// other messages. This wrapper hands out what was read only after a broker has confirmed the topic's ID.

#include "models/replay/order.h"
#include "models/replay/source.h"

namespace models::replay {

/// Returns `source` itself if the order does not know its topic's ID.
Result<std::unique_ptr<Source>> ofSameTopic(const Order& order, std::unique_ptr<Source> source);

} // namespace models::replay
