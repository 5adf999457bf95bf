#pragma once
// The share coordinator: it stores the state of share partitions in the partitions of __share_group_state that this
// broker leads. It has no timer until it leads one. Loop thread only.

#include "embedded-broker/share/state_shard.h"

namespace broker::share {

class ShareCoordinator {
public:
    ShareCoordinator(StateConfig config, StateSeams seams)
        : m_config(config)
        , m_seams(std::move(seams)) {}
    ~ShareCoordinator();
    ShareCoordinator(const ShareCoordinator&) = delete;
    ShareCoordinator& operator=(const ShareCoordinator&) = delete;

    /// Of __share_group_state; 0 while the topic does not exist.
    void setPartitionCount(std::int32_t partitions) { m_partitions = partitions; }
    void elected(PartitionIndex partition, LeaderEpoch epoch);
    void resigned(PartitionIndex partition);
    void topicsDeleted();
    void shutdown();

    /// `done` may run inside the call.
    void execute(const StateCall& call, StatePersister::Done done);

private:
    struct Slot {
        LeaderEpoch epoch = kNoEpoch;
        std::unique_ptr<StateShard> shard;
    };
    /// Runs `job` on every shard every `intervalMs`, for as long as there are shards.
    void repeat(TimerId& timer, std::int64_t intervalMs, void (StateShard::*job)());

    StateConfig m_config;
    StateSeams m_seams;
    std::int32_t m_partitions = 0;
    bool m_stopped = false;
    std::map<PartitionIndex, Slot> m_slots;
    TimerId m_pruneTimer = 0;
    TimerId m_snapshotTimer = 0;
};

} // namespace broker::share
