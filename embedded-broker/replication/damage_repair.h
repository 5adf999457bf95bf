#pragma once
// A replica whose disk does not give back what was written takes it from another one. Never by itself at once: as long
// as the controller counts on this replica, it could be elected with what is left of its log.
//
//   damage found -> others are in sync -> leave all in-sync sets: the broker registers again, without a claim to its
//                                         old records
//                                      -> the metadata say so -> cut at the damage -> fetch from the leader
//                                      -> in sync again
//                \-> nobody else is in sync: nothing is cut; who reads there is told, until another replica is back
//
// The replica does not fetch between leaving and the cut. Otherwise its leader would count it as caught up under the
// new registration, and take it back with records that it no longer has.
//
// ReplicaManager::dropDamagedTail is the one exception to "nothing is cut".
//
// An eligible replica (KIP-966) that runs counts as in sync here. Loop thread only.

#include "embedded-broker/replication/partition.h"

#include <functional>
#include <memory>
#include <unordered_map>

namespace broker::replication {

class DamageRepair {
public:
    struct Seams {
        NodeId self = kNoNode;
        std::function<bool(NodeId, BrokerEpoch)> isActive; ///< with the epoch -1, under any registration
        std::function<BrokerEpoch()> selfEpoch;
        std::function<void()> leaveInSyncSets;
        std::function<void(const std::shared_ptr<Partition>&)> stopFetching;
        std::function<void(const std::shared_ptr<Partition>&)> fetchAgain;
    };
    explicit DamageRepair(Seams seams)
        : m_seams(std::move(seams)) {}

    /// The log of `tp` is not right from `from` on. `partition` may be null: the metadata have not come yet.
    void found(const TopicPartition& tp, Offset from, const std::shared_ptr<Partition>& partition);
    /// After each change of what the metadata say of it.
    void look(const std::shared_ptr<Partition>& partition);
    [[nodiscard]] bool awaitsCut(const TopicPartition& tp) const;
    /// The log was truncated to `end` by other means.
    void truncated(const TopicPartition& tp, Offset end);
    void forget(const TopicPartition& tp) { m_damages.erase(tp); }

private:
    struct Damage {
        Offset from = 0;
        bool alone = false; ///< said that nobody else has it
        bool left = false;  ///< the controller was told
        bool out = false;   ///< and has acted on it
        BrokerEpoch leftIn = -1;
    };
    void cut(const std::shared_ptr<Partition>& partition, Offset from);

    Seams m_seams;
    std::unordered_map<TopicPartition, Damage> m_damages;
};

} // namespace broker::replication
