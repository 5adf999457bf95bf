#pragma once
// The APIs for the membership, the offsets and the stored state of share groups.

#include <optional>
#include <string>

namespace broker::handlers {

class HandlerTable;
struct BrokerContext;

void addShareGroupHandlers(HandlerTable& table);  ///< ShareGroupHeartbeat, ShareGroupDescribe
void addShareOffsetHandlers(HandlerTable& table); ///< Describe-, Alter- and DeleteShareGroupOffsets
void addShareStateHandlers(HandlerTable& table);  ///< the five requests of the share coordinator

/// Why this cluster has no share groups; nothing if it has.
[[nodiscard]] std::optional<std::string> shareGroupsDisabled(const BrokerContext& broker);

} // namespace broker::handlers
