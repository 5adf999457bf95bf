// What the metadata say, turned into roles of this broker's replicas: a portion a turn, so that ten thousand partitions
// keep nobody waiting.

#include "embedded-broker/base/log.h"
#include "embedded-broker/replication/replica_manager.h"

#include <algorithm>
#include <utility>

namespace broker::replication {

namespace {
constexpr std::string_view kMetadataLog = "replication";
constexpr std::size_t kChunkSize = 100;        ///< partitions that take a role in one turn: a few milliseconds
constexpr std::size_t kRechecksPerTurn = 2000; ///< partitions that only look again, which costs far less
} // namespace

void ReplicaManager::apply(MetadataChanges changes) {
    if (m_stopped)
        return;
    m_settingsOf.reset();
    const bool few = changes.removed.size() + changes.changed.size() <= kChunkSize;
    for (const auto& tp : changes.removed)
        few ? applyNow(tp, std::nullopt) : applySoon(tp, std::nullopt);
    for (auto& change : changes.changed) {
        auto tp = change.tp;
        few ? applyNow(tp, std::move(change)) : applySoon(std::move(tp), std::move(change));
    }
    if (changes.brokersChanged)
        m_looked = ByPartition::key_type{};
    work();
}

void ReplicaManager::applyNow(const TopicPartition& tp, const std::optional<PartitionChange>& change) {
    m_due.erase(tp); // older
    change ? applyOne(*change) : remove(tp, true);
}

void ReplicaManager::applySoon(TopicPartition tp, std::optional<PartitionChange> change) {
    if (!m_due.insert_or_assign(tp, std::move(change)).second)
        return;
    // Coordinators first: whole groups wait for one partition of theirs.
    tp.topic.starts_with("__") ? m_dueOrder.push_front(std::move(tp)) : m_dueOrder.push_back(std::move(tp));
}

void ReplicaManager::applyDue(const TopicPartition& tp) {
    if (const auto due = m_due.extract(tp))
        due.mapped() ? applyOne(*due.mapped()) : remove(tp, true);
}

void ReplicaManager::work() {
    m_settingsOf.reset(); // the metadata may have changed since the last turn
    for (std::size_t n = 0; n < kChunkSize && !m_staleTopics.empty(); ++n)
        reconfigureIfStale(*m_staleTopics.begin());
    if (!m_staleTopics.empty())
        return workOn();
    for (std::size_t n = 0; n < kChunkSize && !m_dueOrder.empty(); ++n) {
        const auto tp = std::move(m_dueOrder.front());
        m_dueOrder.pop_front();
        applyDue(tp);
    }
    if (m_due.empty())
        m_dueOrder.clear();
    else
        return workOn();
    for (std::size_t n = 0; m_looked; ++n) {
        const auto next = m_byId.upper_bound(*m_looked);
        if (next == m_byId.end()) {
            m_looked.reset();
            return;
        }
        if (n == kRechecksPerTurn)
            return workOn();
        m_looked = next->first;
        if (const auto partition = next->second.lock()) {
            partition->eligibilityChanged();
            compare(*partition);
            m_repair.look(partition);
        }
    }
}

void ReplicaManager::workOn() {
    if (std::exchange(m_workPosted, true))
        return;
    m_seams.scheduler.post([this, alive = std::weak_ptr(m_alive)] {
        if (alive.expired())
            return;
        m_workPosted = false;
        if (!m_stopped)
            work();
    });
}

void ReplicaManager::TopicSettings::applyTo(Partition& partition) const {
    const PartitionIndex index = partition.topicPartition().partition;
    partition.setThrottled({throttledLeaders.contains(index), throttledFollowers.contains(index)});
    partition.setSettings(isr);
}

const ReplicaManager::TopicSettings& ReplicaManager::settingsOf(const std::string& topic) {
    const auto throttled = [&](std::string_view name) {
        return ThrottledPartitions(m_seams.topicSetting ? m_seams.topicSetting(topic, name) : "", m_seams.self);
    };
    if (!m_settingsOf || m_settingsOf->topic != topic)
        m_settingsOf = TopicSettings{topic,
                                     m_seams.logConfig(topic),
                                     {m_settings.lagTimeMax, m_seams.minInsyncReplicas(topic)},
                                     throttled("leader.replication.throttled.replicas"),
                                     throttled("follower.replication.throttled.replicas")};
    return *m_settingsOf;
}

std::shared_ptr<Partition> ReplicaManager::find(const TopicPartition& tp) {
    // A partition that is asked for does not wait for its turn.
    if (!m_staleTopics.empty())
        reconfigureIfStale(tp.topic);
    if (!m_due.empty())
        applyDue(tp);
    return held(tp);
}

std::shared_ptr<Partition> ReplicaManager::held(const TopicPartition& tp) const {
    const auto it = m_partitions.find(tp);
    return it == m_partitions.end() ? nullptr : it->second;
}

void ReplicaManager::applyFirst(MetadataChanges all) {
    if (m_stopped)
        return;
    std::unordered_map<TopicPartition, Uuid> ours;
    m_started = true;
    for (const auto& change : all.changed) {
        ours.emplace(change.tp, change.topicId);
        if (m_settings.doubtAtStart != Doubt::None)
            m_doubted.insert(change.tp);
    }
    for (const auto& log : m_seams.logs.logs()) {
        const auto tp = log->topicPartition();
        const auto it = ours.find(tp);
        if (log->topicId() == metadataTopicId() || (it != ours.end() && it->second == log->topicId()))
            continue;
        log::warning(kMetadataLog, "{}-{}: on disk, but not in the metadata of this broker: set aside", tp.topic,
                     tp.partition);
        if (const auto aside = m_seams.logs.markStray(tp); !aside)
            log::error(kMetadataLog, "{}-{}: cannot set the log aside: {}", tp.topic, tp.partition,
                       aside.error().message);
    }
    apply(std::move(all));
}

void ReplicaManager::applyOne(const PartitionChange& change) {
    auto partition = held(change.tp);
    if (partition && partition->topicId() != change.topicId) {
        remove(change.tp, true); // deleted and made again while we were away
        partition = nullptr;
    }
    if (!partition) {
        const auto create = [&] {
            return m_seams.logs.createLog(change.tp, change.topicId, settingsOf(change.tp.topic).log,
                                          change.directoryId);
        };
        auto log = create();
        if (!log && log.error().code == ErrorCode::AlreadyExists) {
            // The disk ignores case, and a namesake's removal still waits for its turn.
            std::vector<TopicPartition> removals;
            for (const auto& [tp, due] : m_due)
                if (!due)
                    removals.push_back(tp);
            std::ranges::for_each(removals, std::bind_front(&ReplicaManager::applyDue, this));
            log = create();
        }
        const auto& settings = settingsOf(change.tp.topic);
        if (!log) {
            log::error(kMetadataLog, "{}-{}: cannot open the log: {}", change.tp.topic, change.tp.partition,
                       log.error().message);
            return; // offline: clients get NOT_LEADER_OR_FOLLOWER or KAFKA_STORAGE_ERROR
        }
        if (const auto corrected = (*log)->correctLastEpoch(change.facts.leaderEpoch); !corrected)
            log::error(kMetadataLog, "{}-{}: cannot correct the log's last epoch: {}", change.tp.topic,
                       change.tp.partition, corrected.error().message);
        partition = std::make_shared<Partition>(
            Partition::Seams{.scheduler = m_seams.scheduler,
                             .self = m_seams.self,
                             .selfEpoch = m_seams.selfEpoch,
                             .eligible = m_seams.eligible,
                             .propose =
                                 [this](Partition& of, const IsrProposal& proposal) {
                                     m_isrSender.propose({of.topicId(), of.topicPartition().partition}, proposal);
                                 },
                             .onFollowerSynced =
                                 [this](Partition& of, Offset end) {
                                     if (const auto it = m_followed.find(of.topicPartition()); it != m_followed.end())
                                         m_fetchers.at(it->second)->synced(of, end);
                                 },
                             .onLag = [this](Partition& of) { m_lagging.push_back(of.weak_from_this()); }},
            change.tp, change.topicId, *log);
        settings.applyTo(*partition);
        if (m_doubted.erase(change.tp) > 0)
            partition->setDoubt(m_settings.doubtAtStart);
        partition->watchLog();
        m_partitions.emplace(change.tp, partition);
        m_byId[{change.topicId, change.tp.partition}] = partition;
        m_byTopic[change.tp.topic].insert(change.tp.partition);
    }
    if (partition->role() != Partition::Role::Offline && change.facts.leaderEpoch < partition->leaderEpoch())
        return; // an older image
    const bool newEpoch = partition->leaderEpoch() != change.facts.leaderEpoch;
    const auto before = partition->role();
    if (newEpoch)
        m_isrSender.withdraw({change.topicId, change.tp.partition});
    if (change.facts.leader == m_seams.self) {
        setFetcher(partition, kNoNode);
        if (partition->doubt() == Doubt::None) {
            partition->lead(change.facts);
        } else {
            partition->follow(change.facts);
            if (newEpoch)
                beginComparison(*partition);
        }
    } else {
        m_comparing.erase(change.tp);
        if (change.facts.leader != kNoNode)
            stopAwaiting(change.tp);
        partition->follow(change.facts);
        const auto it = m_followed.find(change.tp);
        if (newEpoch || before != Partition::Role::Follower || it == m_followed.end() ||
            it->second != change.facts.leader)
            setFetcher(partition, change.facts.leader);
    }
    if (partition->role() != before || newEpoch)
        for (const auto& watcher : m_roleWatchers)
            watcher(change.tp, partition->role(), change.facts.leaderEpoch);
    compare(*partition);
    m_repair.look(partition);
}

void ReplicaManager::setFetcher(const std::shared_ptr<Partition>& partition, NodeId leader) {
    const auto& tp = partition->topicPartition();
    if (const auto it = m_followed.find(tp); it != m_followed.end() && it->second != leader) {
        const auto fetcher = m_fetchers.find(it->second);
        fetcher->second->remove(*partition);
        if (fetcher->second->empty())
            m_fetchers.erase(fetcher);
        m_followed.erase(it);
    }
    if (leader == kNoNode || m_repair.awaitsCut(tp))
        return;
    auto& fetcher = m_fetchers[leader];
    if (!fetcher)
        fetcher = std::make_unique<ReplicaFetcher>(ReplicaFetcher::Seams{.scheduler = m_seams.scheduler,
                                                                         .link = m_seams.peers,
                                                                         .self = m_seams.self,
                                                                         .selfEpoch = m_seams.selfEpoch,
                                                                         .clusterId = m_seams.clusterId,
                                                                         .throttle = &m_followerThrottle},
                                                   leader, m_settings.fetcher);
    m_followed[tp] = leader;
    fetcher->add(partition);
}

void ReplicaManager::remove(const TopicPartition& tp, bool deleted) {
    m_doubted.erase(tp);
    m_comparing.erase(tp);
    stopAwaiting(tp);
    const auto partition = held(tp);
    if (!partition) {
        if (deleted && m_seams.logs.log(tp)) // from before the start, and its turn has not come yet
            if (const auto gone = m_seams.logs.deleteLog(tp); !gone)
                log::error(kMetadataLog, "{}-{}: cannot remove the log: {}", tp.topic, tp.partition,
                           gone.error().message);
        return;
    }
    setFetcher(partition, kNoNode);
    m_isrSender.withdraw({partition->topicId(), tp.partition});
    const LeaderEpoch epoch = partition->leaderEpoch();
    partition->retire();
    m_byId.erase({partition->topicId(), tp.partition});
    m_partitions.erase(tp);
    m_repair.forget(tp);
    removeFromTopic(tp);
    for (const auto& watcher : m_roleWatchers)
        watcher(tp, Partition::Role::Offline, epoch);
    if (const auto gone = deleted ? m_seams.logs.deleteLog(tp) : m_seams.logs.markStray(tp); !gone)
        log::error(kMetadataLog, "{}-{}: cannot remove the log: {}", tp.topic, tp.partition, gone.error().message);
}

void ReplicaManager::removeFromTopic(const TopicPartition& tp) {
    const auto topic = m_byTopic.find(tp.topic);
    topic->second.erase(tp.partition);
    if (topic->second.empty())
        m_byTopic.erase(topic);
}

void ReplicaManager::reconfigure(const std::string& topic) {
    m_settingsOf.reset();
    m_staleTopics.insert(topic);
    workOn();
}

void ReplicaManager::reconfigureIfStale(const std::string& name) {
    const auto stale = m_staleTopics.extract(name);
    if (stale.empty())
        return;
    const std::string& topic = stale.value();
    const auto& settings = settingsOf(topic);
    m_seams.logs.reconfigure(topic, settings.log);
    if (const auto found = m_byTopic.find(topic); found != m_byTopic.end())
        for (const PartitionIndex index : found->second)
            settings.applyTo(*m_partitions.at({topic, index}));
}

void ReplicaManager::peerBack(NodeId node) {
    if (const auto it = m_fetchers.find(node); it != m_fetchers.end())
        it->second->retryNow();
}

} // namespace broker::replication
