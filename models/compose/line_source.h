#pragma once
// The lines of a feed as the source of a SendMessages.

#include "models/compose/line_feed.h"
#include "models/replay/send_messages.h"

namespace models::compose {

/// The draft gives the topic, the partition, the rate and the formats, and `order` the other options. `warnings` are
/// for the plan.
replay::SendMessages sendLines(std::shared_ptr<LineFeed> lines, const Draft& draft,
                               const DestinationPointer& destination, const replay::Order& order,
                               const QStringList& warnings);

} // namespace models::compose
