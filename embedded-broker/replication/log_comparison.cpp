#include "embedded-broker/replication/log_comparison.h"

#include <algorithm>
#include <utility>

namespace broker::replication {

bool LogPosition::aheadOf(const LogPosition& other) const {
    if (end <= other.start)
        return false;
    if (start > other.end || epoch < 0)
        return end > other.end;
    return std::pair(epoch, end) > std::pair(other.epoch, other.end);
}

LogComparison::Decision LogComparison::decide(const PartitionFacts& facts, const Brokers& brokers) const {
    const bool strict = doubt == Doubt::Crashed || facts.recovering;
    auto others = facts.isr;
    if (strict)
        others.insert(others.end(), facts.elr.begin(), facts.elr.end());
    std::erase(others, facts.leader);
    // Without a second replica that is known to have had everything, any other one may have the most.
    const bool needsAll = strict && others.empty();
    const bool lossAccepted = facts.recovering && !facts.lossless;
    if (needsAll) {
        others = facts.replicas;
        std::erase_if(others, [&](NodeId node) { return node == facts.leader || !brokers.registered(node); });
    }

    NodeId best = kNoNode;
    NodeId down = kNoNode;
    bool anyHeard = false;
    bool anySilent = false;
    for (const NodeId node : others) {
        const auto position = heard.find(node);
        const bool ahead = position != heard.end() && position->second.aheadOf(own) &&
                           (!position->second.forks || !needsAll || lossAccepted);
        if (position != heard.end() && (!ahead || brokers.active(node))) {
            anyHeard = true;
            if (ahead && (best == kNoNode || position->second.aheadOf(heard.at(best))))
                best = node;
        } else if (brokers.active(node) || std::ranges::count(facts.isr, node) > 0) {
            anySilent = true;
        } else {
            down = node;
        }
    }
    if (anySilent && (overdue ? needsAll && !lossAccepted : strict || !anyHeard))
        return {Step::Wait};
    // This comes before a handover, because a successor that has not restarted would lead without comparing.
    if (needsAll && !lossAccepted && down != kNoNode)
        return {Step::Resign, down};
    if (best != kNoNode)
        return {Step::HandOver, best};
    if (!strict || lossAccepted || (anyHeard && !needsAll))
        return {Step::Lead};
    if (anySilent)
        return {Step::Wait};
    return down == kNoNode ? Decision{Step::Lead} : Decision{Step::Resign, down};
}

} // namespace broker::replication
