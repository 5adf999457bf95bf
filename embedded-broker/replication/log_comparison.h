#pragma once
// Whether a replica that has restarted may lead. Its disk may hold less than it acknowledged without any sign of it,
// as an older copy does. So when it is elected before it has caught up with a leader, it serves nobody until it has
// compared its log with those of the other replicas, whose fetches say where they end. Pure.
//
// Every in-sync or eligible replica had all committed records. If at most one disk is bad, then of any two such logs
// the one with the later (epoch, end offset) still has them all.
//
// That order says nothing about any other replica. A record can be written in one epoch and committed in a later one
// that has no batch, while a replica that was out of sync keeps an uncommitted batch of an epoch in between. Such a
// replica is preferred only if its log continues this one, or if it knows of committed records that this one lacks.

#include "embedded-broker/replication/isr_core.h"

#include <cstdint>
#include <functional>
#include <map>

namespace broker::replication {

/// Why a replica's log may lack committed records.
enum class Doubt : std::uint8_t {
    None,
    Stopped, ///< the broker stopped cleanly; it checks with one in-sync replica if there is any
    Crashed, ///< after a crash, or a cut below the leader's committed offset; it waits for brokers if it has to
};

struct LogPosition {
    LeaderEpoch epoch = kNoEpoch; ///< the latest; an empty log may have none
    Offset start = 0;
    Offset end = 0;
    bool forks = false; ///< It lacks the last record of the log that it is compared with, and may be wrong in that.
    [[nodiscard]] bool aheadOf(const LogPosition& other) const;
};

struct LogComparison {
    enum class Step : std::uint8_t {
        Wait, ///< for a fetch from a running broker
        Lead,
        HandOver, ///< to `replica`, which has more
        Resign,   ///< `replica` is down and may have more: the partition has no leader until it is back
    };
    struct Decision {
        Step step = Step::Wait;
        NodeId replica = kNoNode;
        bool operator==(const Decision&) const = default;
    };
    struct Brokers {
        std::function<bool(NodeId)> active;
        std::function<bool(NodeId)> registered;
    };

    Doubt doubt = Doubt::Crashed;
    LogPosition own;
    std::map<NodeId, LogPosition> heard;
    bool overdue = false; ///< running brokers have had replica.lag.time.max.ms to fetch

    /// `facts.leader` is this replica.
    [[nodiscard]] Decision decide(const PartitionFacts& facts, const Brokers& brokers) const;
};

} // namespace broker::replication
