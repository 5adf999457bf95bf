#pragma once
// The APIs for the membership, the offsets and the stored state of share groups.

#include <optional>
#include <string>

namespace broker::handlers {

class HandlerTable;
struct BrokerContext;
struct Origin;

void addShareGroupHandlers(HandlerTable& table);  ///< ShareGroupHeartbeat, ShareGroupDescribe
void addShareOffsetHandlers(HandlerTable& table); ///< Describe-, Alter- and DeleteShareGroupOffsets
void addShareStateHandlers(HandlerTable& table);  ///< the five requests of the share coordinator

/// Requires ClusterAction. As in Kafka, everybody has it here if there is no authorizer: these requests make no claim
/// to come from a node, and do no more than the requests for a group's offsets.
[[nodiscard]] bool mayUseShareCoordinator(const BrokerContext& broker, const Origin& origin);
/// Why this cluster has no share groups; nothing if it has.
[[nodiscard]] std::optional<std::string> shareGroupsDisabled(const BrokerContext& broker);

} // namespace broker::handlers
