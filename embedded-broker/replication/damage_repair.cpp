#include "embedded-broker/replication/damage_repair.h"

#include "embedded-broker/base/log.h"
#include "embedded-broker/base/timeline.h"

#include <algorithm>
#include <utility>

namespace broker::replication {

namespace {
constexpr std::string_view kRepairLog = "replication";
}

void DamageRepair::found(const TopicPartition& tp, Offset from, const std::shared_ptr<Partition>& partition) {
    if (partition && from == partition->log().logEndOffset())
        return; // The log was truncated there while this report was on its way.
    const auto [known, isNew] = m_damages.try_emplace(tp, Damage{from});
    if (!isNew && known->second.from <= from)
        return; // the cut takes it along
    known->second = Damage{from};
    if (partition)
        look(partition);
}

void DamageRepair::look(const std::shared_ptr<Partition>& partition) {
    const auto& tp = partition->topicPartition();
    const auto found = m_damages.find(tp);
    if (found == m_damages.end() || partition->role() == Partition::Role::Offline)
        return;
    auto& damage = found->second;
    const auto& facts = partition->facts();
    const bool inSync = std::ranges::count(facts.isr, m_seams.self) > 0;
    const auto isOther = [this](NodeId replica) { return replica != m_seams.self; };
    // An eligible replica has all committed records, too. It could never catch up across the damage.
    const auto mayTakeOver = [&](NodeId replica) { return isOther(replica) && m_seams.isActive(replica, -1); };
    const bool others = std::ranges::any_of(facts.isr, isOther) || std::ranges::any_of(facts.elr, mayTakeOver);
    if (std::exchange(damage.out, damage.left && !inSync) && inSync)
        damage.left = false; // It was elected again before it was repaired.
    if (facts.recovering && facts.leader != kNoNode) {
        // The new leader compares logs by their fetches, and may need these records. The broker leaves afterwards.
        if (std::exchange(damage.left, false) && facts.leader != m_seams.self)
            m_seams.fetchAgain(partition);
        return;
    }
    if (!others || facts.leader == kNoNode) {
        if (!std::exchange(damage.alone, true))
            log::notice(kRepairLog,
                        "{}-{} is damaged from offset {} on, and no other replica is in sync: it cannot be repaired "
                        "until one is",
                        tp.topic, tp.partition, damage.from);
        return;
    }
    // Also when it is not in sync: it may be eligible all the same (KIP-966).
    if (!damage.left) {
        damage.left = true;
        damage.leftIn = m_seams.selfEpoch();
        m_seams.stopFetching(partition);
        log::warning(kRepairLog,
                     "{}-{} is damaged from offset {} on: this broker will leave the in-sync sets and repair it from "
                     "another replica",
                     tp.topic, tp.partition, damage.from);
        return m_seams.leaveInSyncSets();
    }
    const BrokerEpoch epoch = m_seams.selfEpoch();
    if (inSync || epoch <= damage.leftIn || !m_seams.isActive(m_seams.self, epoch))
        return; // The metadata do not show the new registration yet.
    const auto from = damage.from;
    m_damages.erase(found);
    cut(partition, from);
    m_seams.fetchAgain(partition);
}

bool DamageRepair::awaitsCut(const TopicPartition& tp) const {
    const auto found = m_damages.find(tp);
    return found != m_damages.end() && found->second.left;
}

void DamageRepair::truncated(const TopicPartition& tp, Offset end) {
    if (const auto found = m_damages.find(tp); found != m_damages.end() && found->second.from >= end)
        m_damages.erase(found);
}

void DamageRepair::cut(const std::shared_ptr<Partition>& partition, Offset from) {
    const auto& tp = partition->topicPartition();
    const auto& log = partition->log();
    const auto end = log.logEndOffset();
    if (from >= end)
        return; // cut meanwhile
    auto done = partition->truncate(std::max(from, log.logStartOffset()));
    if (!done) // what lies before it cannot be read either
        done = partition->restartAt(log.logStartOffset());
    if (!done) {
        log::error(kRepairLog, "{}-{}: the damaged log cannot be truncated: {}", tp.topic, tp.partition,
                   done.error().message);
        return;
    }
    log::notice(kRepairLog, "{}-{} was damaged: refetching records from offset {} to {} from leader {}", tp.topic,
                tp.partition, log.logEndOffset(), end, partition->facts().leader);
    timeline::add(
        {"repair", fmt::format("Broker {} found {}-{} damaged and copies it from broker {}, from offset {} on",
                               m_seams.self, tp.topic, tp.partition, partition->facts().leader, log.logEndOffset())});
}

} // namespace broker::replication
