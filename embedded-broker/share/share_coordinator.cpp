#include "embedded-broker/share/share_coordinator.h"

namespace broker::share {

ShareCoordinator::~ShareCoordinator() {
    m_seams.scheduler.cancel(m_pruneTimer);
    m_seams.scheduler.cancel(m_snapshotTimer);
}

void ShareCoordinator::elected(PartitionIndex partition, LeaderEpoch epoch) {
    if (const auto slot = m_slots.find(partition); m_stopped || (slot != m_slots.end() && slot->second.epoch == epoch))
        return;
    resigned(partition);
    m_slots[partition] = {epoch, std::make_unique<StateShard>(partition, m_config, m_seams)};
    repeat(m_pruneTimer, m_config.pruneIntervalMs, &StateShard::prune);
    repeat(m_snapshotTimer, m_config.coldSnapshotIntervalMs, &StateShard::snapshotColdKeys);
}

void ShareCoordinator::resigned(PartitionIndex partition) {
    if (const auto slot = m_slots.extract(partition))
        slot.mapped().shard->resign();
}

void ShareCoordinator::topicsDeleted() {
    for (auto& [partition, slot] : m_slots)
        slot.shard->removeDeletedTopics();
}

void ShareCoordinator::shutdown() {
    m_stopped = true;
    while (!m_slots.empty())
        resigned(m_slots.begin()->first);
}

void ShareCoordinator::execute(const StateCall& call, StatePersister::Done done) {
    const auto slot = m_partitions > 0 ? m_slots.find(statePartitionOf(call.key, m_partitions)) : m_slots.end();
    if (slot == m_slots.end())
        return done({protocol::KafkaError::NotCoordinator, "This broker is not the share partition's coordinator."});
    slot->second.shard->execute(call, std::move(done));
}

void ShareCoordinator::repeat(TimerId& timer, std::int64_t intervalMs, void (StateShard::*job)()) {
    if (timer != 0 || m_slots.empty())
        return;
    timer = m_seams.scheduler.after(milliseconds(intervalMs), [this, &timer, intervalMs, job] {
        timer = 0;
        topicsDeleted(); // An earlier attempt may have been refused.
        for (auto& [partition, slot] : m_slots)
            (*slot.shard.*job)();
        repeat(timer, intervalMs, job);
    });
}

} // namespace broker::share
