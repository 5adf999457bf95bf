// A replica that is elected while its log is in doubt compares it with the others first: log_comparison.h.

#include "embedded-broker/base/log.h"
#include "embedded-broker/replication/replica_manager.h"

#include <algorithm>

namespace broker::replication {

namespace {

/// Other replicas exist, but none is in sync or eligible.
bool isLastInSync(const PartitionFacts& facts) {
    return facts.replicas.size() > 1 && facts.isr.size() == 1 && facts.elr.empty();
}

} // namespace

bool ReplicaManager::doubtsCrashedLogs() const {
    const bool crashed = m_settings.doubtAtStart == Doubt::Crashed;
    const auto inDoubt = [crashed](const auto& each) {
        return each.second->doubt() == Doubt::Crashed && (crashed || each.second->countedOn());
    };
    return (crashed && (!m_started || !m_doubted.empty())) || std::ranges::any_of(m_partitions, inDoubt);
}

void ReplicaManager::beginComparison(Partition& partition) {
    auto& log = partition.log();
    // Even after a clean stop, a damaged tail needs the other replicas' positions: see dropDamagedTail().
    if (const auto committed = log.knownCommitted();
        committed && isLastInSync(partition.facts()) && log.damageFrom(*committed, partition.leaderEpoch()))
        partition.setDoubt(Doubt::Crashed);
    auto& comparing = m_comparing[partition.topicPartition()];
    comparing = {};
    comparing.logs.doubt = partition.doubt();
    comparing.logs.own = {log.latestEpoch(), log.logStartOffset(), log.logEndOffset()};
    comparing.since = m_seams.scheduler.now();
}

void ReplicaManager::hearFollower(Partition& partition, NodeId replica, const FetchEntry& entry) {
    const auto found = m_comparing.find(partition.topicPartition());
    if (found == m_comparing.end() || entry.currentLeaderEpoch != partition.leaderEpoch() ||
        (!entry.topicId.isZero() && entry.topicId != partition.topicId()))
        return;
    auto& comparing = found->second;
    const LogPosition own = comparing.logs.own;
    LogPosition position{entry.lastFetchedEpoch, entry.logStartOffset, entry.offset};
    const bool mayFork = position.aheadOf(own) && position.epoch != own.epoch && position.start < own.end;
    position.forks = mayFork && position.start == position.end;
    if (!mayFork || position.forks) {
        comparing.logs.heard[replica] = position;
        return compare(partition);
    }
    if (!comparing.peeking.insert(replica).second)
        return;
    peekBatch(m_seams.peers, replica, partition.topicId(), entry.tp.partition, std::min(own.end, position.end) - 1,
              [this, alive = std::weak_ptr(m_alive), weak = partition.weak_from_this(), epoch = partition.leaderEpoch(),
               replica, position](const std::optional<PeekedBatch>& batch) {
                  if (const auto same = weak.lock(); !alive.expired() && same && same->leaderEpoch() == epoch)
                      hearPeeked(*same, replica, position, batch);
              });
}

void ReplicaManager::hearPeeked(Partition& partition, NodeId replica, LogPosition position,
                                const std::optional<PeekedBatch>& batch) {
    const auto found = m_comparing.find(partition.topicPartition());
    if (found == m_comparing.end())
        return;
    found->second.peeking.erase(replica);
    if (!batch)
        return; // Its next fetch brings another attempt.
    const LogPosition own = found->second.logs.own;
    const Offset shared = std::min(own.end, position.end);
    const bool compacted = batch->baseOffset >= shared; // Only committed records are compacted.
    const bool agrees = !compacted && batch->epoch == partition.log().epochAt(shared - 1);
    const bool continues = agrees && position.end >= own.end;
    // What was committed before an unclean election has been given up.
    const bool committedMore =
        !agrees && (compacted || batch->highWatermark >= shared) && position.epoch >= partition.facts().uncleanEpoch;
    position.forks = !continues && !committedMore;
    found->second.logs.heard[replica] = position;
    compare(partition);
}

void ReplicaManager::compare(Partition& partition) {
    const auto& tp = partition.topicPartition();
    const auto found = m_comparing.find(tp);
    if (m_stopped || found == m_comparing.end())
        return;
    auto& comparing = found->second;
    const PartitionFacts facts = partition.facts();
    if (comparing.yieldedIn == facts.partitionEpoch)
        return; // the controller has the word
    comparing.logs.overdue = m_seams.scheduler.now() - comparing.since >= m_settings.lagTimeMax;
    const auto [step, replica] =
        comparing.logs.decide(facts, {[this](NodeId node) { return m_seams.eligible(node, -1); }, m_seams.registered});
    if (step == LogComparison::Step::Wait)
        return;
    if (step == LogComparison::Step::Lead) {
        stopAwaiting(tp);
        if (dropDamagedTail(partition, comparing.logs))
            return beginComparison(partition); // A follower may have more than what is left.
        m_comparing.erase(found);
        partition.setDoubt(Doubt::None);
        partition.lead(facts);
        for (const auto& watcher : m_roleWatchers)
            watcher(tp, partition.role(), facts.leaderEpoch);
        return;
    }
    IsrProposal proposal{facts.leaderEpoch, facts.partitionEpoch, {}, true};
    if (step == LogComparison::Step::HandOver) {
        log::info("replication", "{}-{}: broker {} has records up to {}, this one up to {}: handing over", tp.topic,
                  tp.partition, replica, comparing.logs.heard.at(replica).end, comparing.logs.own.end);
        proposal.isr.emplace_back(replica, -1);
    } else if (m_awaiting.insert(tp).second && m_awaiting.size() == 1) {
        log::notice(
            "replication",
            "partitions such as {}-{} have no leader: this broker's log may be incomplete, and broker {}, which "
            "is down, may have records that it lacks. Start broker {}, or give those records up with an "
            "unclean election.",
            tp.topic, tp.partition, replica, replica);
    }
    comparing.yieldedIn = facts.partitionEpoch;
    m_isrSender.propose({partition.topicId(), tp.partition}, std::move(proposal));
}

bool ReplicaManager::dropDamagedTail(Partition& partition, const LogComparison& logs) {
    auto& log = partition.log();
    const auto committed = log.knownCommitted();
    const auto& facts = partition.facts();
    // After an unclean election, the next comparison would not wait for the follower that has the dropped records.
    if (!committed || !isLastInSync(facts) || (facts.recovering && !facts.lossless))
        return false;
    Offset copied = kNoOffset;       // A follower has certainly copied this log up to here.
    Offset copiedAtMost = kNoOffset; // No follower has copied more.
    for (const NodeId replica : facts.replicas) {
        if (replica == facts.leader || !m_seams.registered(replica))
            continue;
        if (!logs.heard.contains(replica))
            return false;
        const LogPosition& position = logs.heard.at(replica);
        const auto ours = log.endOffsetForEpoch(position.epoch);
        const Offset shared = ours.endOffset < 0 ? position.end : std::min(position.end, ours.endOffset);
        copiedAtMost = std::max(copiedAtMost, shared);
        if (shared == log.logStartOffset() || (position.epoch >= 0 && ours.epoch == position.epoch))
            copied = std::max(copied, shared);
    }
    // No record that is known to be committed may be lost.
    const auto damage = copied >= *committed ? log.damageFrom(copiedAtMost, facts.leaderEpoch) : std::nullopt;
    const Offset end = log.logEndOffset();
    if (!damage || !partition.truncate(std::max(*damage, log.logStartOffset())) || log.logEndOffset() >= end)
        return false;
    const auto& tp = partition.topicPartition();
    m_repair.truncated(tp, log.logEndOffset());
    partition.setDoubt(Doubt::Crashed);
    log::notice("replication",
                "{}-{} was damaged, and its records from offset {} to {} are lost: no other replica had them, and they "
                "were not known to be committed",
                tp.topic, tp.partition, std::max(copied, log.logEndOffset()), end - 1);
    return true;
}

void ReplicaManager::yieldRefused(Partition& partition, const IsrProposal& proposal) {
    const auto found = m_comparing.find(partition.topicPartition());
    if (found == m_comparing.end() || found->second.yieldedIn != proposal.partitionEpoch)
        return;
    found->second.yieldedIn.reset();
    compare(partition);
}

void ReplicaManager::stopAwaiting(const TopicPartition& tp) {
    if (m_awaiting.erase(tp) > 0 && m_awaiting.empty())
        log::notice("replication", "no partition is waiting for another broker any more");
}

} // namespace broker::replication
