#pragma once
// Why a group of any kind rebalances, and how the lab's timeline puts it.

#include <cstdint>
#include <optional>
#include <string>

namespace broker::groups {

enum class RebalanceCause : std::uint8_t {
    Joined,
    Left,
    Rejoined,
    SessionTimeout, ///< A member went silent.
    PollTimeout,    ///< A member missed the rebalance, or left because its poll interval expired.
    Subscription,
    Metadata,
    Settings,
    Coordinator,
    Fault,
};

struct RebalanceTrigger {
    RebalanceCause cause = RebalanceCause::Coordinator;
    std::string memberId = {}; ///< Empty if no member caused it.
    std::string clientId = {};
    std::optional<std::string> instanceId = {};
    std::string reason = {}; ///< In the client's own words (KIP-800).
};

/// Left, or PollTimeout if the member's reason says so.
[[nodiscard]] RebalanceCause causeOfLeaving(const std::string& reason);
/// `generation` is the one that the rebalance leads to. Several triggers may share it.
void recordRebalance(const std::string& groupId, std::int32_t generation, const RebalanceTrigger& trigger);
void recordStable(const std::string& groupId, std::int32_t generation, std::size_t members);

} // namespace broker::groups
