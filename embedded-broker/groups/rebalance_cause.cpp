#include "embedded-broker/groups/rebalance_cause.h"

#include "embedded-broker/base/timeline.h"

#include <fmt/format.h>

namespace broker::groups {
namespace {

/// Returns the cause's name in the timeline, and what happened in words.
std::pair<std::string, std::string> describeTrigger(const RebalanceTrigger& trigger) {
    const std::string member = trigger.clientId.empty() ? "a member" : fmt::format("{:.200}", trigger.clientId);
    switch (trigger.cause) {
    case RebalanceCause::Joined:
        return {"joined", member + " joined"};
    case RebalanceCause::Left:
        return {"left", member + " left"};
    case RebalanceCause::Rejoined:
        return {"rejoined", member + " asked for a rebalance"};
    case RebalanceCause::SessionTimeout:
        return {"session-timeout", member + " sent no heartbeat within its session timeout"};
    case RebalanceCause::PollTimeout:
        return {"poll-timeout", member + " missed max.poll.interval.ms"};
    case RebalanceCause::Subscription:
        return {"subscription", member + " changed its subscription"};
    case RebalanceCause::Metadata:
        return {"metadata", "its topics or their partitions changed"};
    case RebalanceCause::Settings:
        return {"metadata", "its assignment settings changed"};
    case RebalanceCause::Fault:
        return {"fault", trigger.memberId.empty() ? "a fault forced a rebalance" : "a fault evicted " + member};
    case RebalanceCause::Coordinator:
        break;
    }
    return {"coordinator", "its coordinator could not keep the assignment"};
}

timeline::Entry rebalanceEntry(const std::string& groupId, std::int32_t generation, const std::string& cause,
                               const std::string& text) {
    return {"rebalance",
            fmt::format("{:.200}, generation {}: {}", groupId, generation, text),
            {{"group", groupId}, {"generation", generation}, {"cause", cause}}};
}

} // namespace

RebalanceCause causeOfLeaving(const std::string& reason) {
    // The first is what Java's consumer sends.
    const bool slow = reason.contains("poll timeout") || reason.contains("max.poll.interval");
    return slow ? RebalanceCause::PollTimeout : RebalanceCause::Left;
}

void recordRebalance(const std::string& groupId, std::int32_t generation, const RebalanceTrigger& trigger) {
    if (!timeline::isWanted())
        return;
    auto [cause, text] = describeTrigger(trigger);
    const std::string reason = fmt::format("{:.255}", trigger.reason);
    if (!reason.empty() && trigger.cause != RebalanceCause::PollTimeout && trigger.cause != RebalanceCause::Joined)
        text += fmt::format(" (\"{}\")", reason);
    auto entry = rebalanceEntry(groupId, generation, cause, text);
    if (!trigger.memberId.empty()) {
        entry.details.emplace_back("member", trigger.memberId);
        entry.details.emplace_back("client", trigger.clientId);
    }
    if (trigger.instanceId)
        entry.details.emplace_back("instance", *trigger.instanceId);
    if (!reason.empty())
        entry.details.emplace_back("reason", reason);
    timeline::add(entry);
}

void recordStable(const std::string& groupId, std::int32_t generation, std::size_t members) {
    if (timeline::isWanted())
        timeline::add(rebalanceEntry(groupId, generation, "stable",
                                     fmt::format("stable with {} member{}", members, members == 1 ? "" : "s")));
}

} // namespace broker::groups
