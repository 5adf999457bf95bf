#pragma once
// The lines of a feed as the source of a SendMessages.

#include "models/compose/line_feed.h"
#include "models/replay/send_messages.h"

namespace models::compose {

/// The draft gives only the topic, the partition and the formats. `warnings` are for the plan.
replay::SendMessages sendLines(std::shared_ptr<LineFeed> lines, const Draft& draft,
                               const DestinationPointer& destination, const QStringList& warnings);

} // namespace models::compose
