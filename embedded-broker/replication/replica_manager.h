#pragma once
// All replicas of this broker: gives each the role that the metadata say, appends and reads for clients, coordinators
// and followers, and keeps a fetcher per leader that this broker follows.
//
//   node:      replicas.apply(changes);            // on each new metadata image, after the image itself was replaced
//   Produce:   replicas.append(request, done);     // done when durable as `acks` asks
//   Fetch:     replicas.fetch(params, set, done);
//
// Loop thread only. Callbacks run on the loop thread, possibly before the call returns unless said otherwise.

#include "embedded-broker/replication/alter_partition_sender.h"
#include "embedded-broker/replication/damage_repair.h"
#include "embedded-broker/replication/fetch_session_cache.h"
#include "embedded-broker/replication/partition.h"
#include "embedded-broker/replication/producer_ids.h"
#include "embedded-broker/replication/purgatory.h"
#include "embedded-broker/replication/replica_fetcher.h"
#include "embedded-broker/storage/log_manager.h"

#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <unordered_map>
#include <unordered_set>
#include <vector>

namespace broker::replication {

struct ReplicaManagerSettings {
    Duration lagTimeMax = seconds(30);          ///< replica.lag.time.max.ms
    FetcherSettings fetcher;
    Duration requestTimeoutMax = seconds(600);
    std::size_t fetchSessionsMax = 1000; ///< max.incremental.fetch.session.cache.slots
    Doubt doubtAtStart = Doubt::None;    ///< about the replicas that applyFirst() brings
};

/// What the metadata say of one partition that has (or had) a replica here.
struct PartitionChange {
    TopicPartition tp;
    Uuid topicId;
    PartitionFacts facts;
    std::optional<Uuid> directoryId;            ///< where the metadata place our replica, when they say
};

struct MetadataChanges {
    std::vector<PartitionChange> changed;       ///< with this broker among the replicas
    std::vector<TopicPartition> removed;        ///< replicas that moved away or whose topic was deleted
    bool brokersChanged = false;                ///< registrations, fencing
};

struct AppendRequest {
    std::vector<AppendEntry> entries;
    std::int16_t acks = -1;                     ///< 0, 1 or -1
    Duration timeout = seconds(30);
    storage::AppendOptions options;
};

class ReplicaManager {
public:
    struct Seams {
        Scheduler& scheduler;
        storage::LogManager& logs;
        PeerLink& peers;
        ControllerLink& controller;
        NodeId self = kNoNode;
        std::string clusterId;
        std::function<BrokerEpoch()> selfEpoch;  ///< of the current registration
        /// In the current metadata: registered, unfenced, not shutting down, and of this epoch (-1: any).
        IsrCore::Eligible eligible;
        std::function<storage::LogConfig(const std::string& topic)> logConfig;
        std::function<std::int32_t(const std::string& topic)> minInsyncReplicas;
        /// This broker is to leave the in-sync set of every partition: it does not have all that it said it had.
        std::function<void()> leaveInSyncSets = {};
        /// A setting of a topic, for the lists of throttled replicas. Without it nothing is throttled.
        std::function<std::string(const std::string& topic, std::string_view name)> topicSetting = {};
        /// In the current metadata, whether fenced or not.
        std::function<bool(NodeId)> registered = [](NodeId) { return true; };
    };

    ReplicaManager(Seams seams, ReplicaManagerSettings settings);
    ~ReplicaManager();
    ReplicaManager(const ReplicaManager&) = delete;
    ReplicaManager& operator=(const ReplicaManager&) = delete;

    // --- metadata ----------------------------------------------------------------------------------------------------
    /// Creates and deletes logs, changes roles, starts and stops fetching; of many partitions a portion a turn, and at
    /// once whichever somebody asks for. Waiting requests that lost their leader are answered in a later turn.
    void apply(MetadataChanges changes);
    /// The first time, with everything: logs on disk that the metadata do not give to this broker are set aside (-stray).
    void applyFirst(MetadataChanges all);
    /// Topic settings (or the broker's defaults) changed. Of many topics a portion a turn, like apply().
    void reconfigure(const std::string& topic);
    [[nodiscard]] ReplicationThrottle& leaderThrottle() { return m_leaderThrottle; }
    [[nodiscard]] ReplicationThrottle& followerThrottle() { return m_followerThrottle; }
    /// Called after a partition became leader or stopped being it: coordinators load and unload.
    void onRoleChange(std::function<void(const TopicPartition&, Partition::Role, LeaderEpoch)> watcher) { m_roleWatchers.push_back(std::move(watcher)); }
    /// The peer's process is back, or newer facts about it came: fetch from it now rather than after the backoff.
    void peerBack(NodeId node);
    /// The log of `tp` is not what was written, from `from` on.
    void damaged(const TopicPartition& tp, Offset from) { m_repair.found(tp, from, find(tp)); }
    /// Some partition that this broker is to lead may not be served yet.
    [[nodiscard]] bool takingOver() const { return !m_due.empty() || !m_comparing.empty(); }
    /// Some log has not been confirmed since a crash, or since a cut while it was in sync. A clean stop keeps that.
    [[nodiscard]] bool doubtsCrashedLogs() const;
    /// No new appends, no fetchers: before the logs are closed.
    void stop();

    // --- requests ------------------------------------------------------------------------------------------------------
    void append(AppendRequest request, AppendDone done);
    /// Long poll, for what a session has listed. One request of a set at a time.
    void fetch(const FetchParams& params, std::shared_ptr<FetchSet> set, FetchSetDone done);
    /// The same for a request without a session; outcomes are in the order of the entries.
    void fetch(FetchParams params, std::vector<FetchEntry> entries, FetchDone done);
    /// Null when this broker has no such replica.
    [[nodiscard]] std::shared_ptr<Partition> find(const TopicPartition& tp);
    [[nodiscard]] std::vector<std::shared_ptr<Partition>> partitions() const;
    [[nodiscard]] storage::LogManager& logs() const { return m_seams.logs; }
    [[nodiscard]] std::size_t underReplicated() const;
    [[nodiscard]] FetchSessionCache& fetchSessions() { return m_fetchSessions; }
    [[nodiscard]] ProducerIds& producerIds() { return m_producerIds; }
    /// How often a partition was read or looked at for a fetch, and for lagging replicas: what a broker does must
    /// follow what changes, not what it has.
    [[nodiscard]] std::uint64_t partitionsTouched() const { return m_touched; }

private:
    using ByPartition = std::map<std::pair<Uuid, PartitionIndex>, std::weak_ptr<Partition>>;
    struct TopicSettings {
        std::string topic;
        storage::LogConfig log;
        IsrCore::Settings isr;
        ThrottledPartitions throttledLeaders;
        ThrottledPartitions throttledFollowers;
        void applyTo(Partition& partition) const;
    };

    struct Comparing {
        LogComparison logs;
        Instant since{};
        std::optional<std::int32_t> yieldedIn; ///< the partition epoch in which the controller was asked
        std::set<NodeId> peeking;              ///< asked for their batch where this log ends
    };

    void beginComparison(Partition& partition);
    void hearFollower(Partition& partition, NodeId replica, const FetchEntry& entry);
    void hearPeeked(Partition& partition, NodeId replica, LogPosition position,
                    const std::optional<PeekedBatch>& batch);
    /// Takes the next step, if the partition is comparing logs.
    void compare(Partition& partition);
    /// Truncates the last in-sync replica at damage that no follower could catch up across. Returns whether it has.
    bool dropDamagedTail(Partition& partition, const LogComparison& logs);
    void yieldRefused(Partition& partition, const IsrProposal& proposal);
    void stopAwaiting(const TopicPartition& tp);

    void applyNow(const TopicPartition& tp, const std::optional<PartitionChange>& change);
    void applySoon(TopicPartition tp, std::optional<PartitionChange> change);
    /// What the metadata said of it last, if that was not done yet.
    void applyDue(const TopicPartition& tp);
    void reconfigureIfStale(const std::string& topic);
    /// One portion of what is due; the next follows in another turn.
    void work();
    void workOn();
    [[nodiscard]] std::shared_ptr<Partition> held(const TopicPartition& tp) const;
    /// Until the next call, of the current metadata.
    const TopicSettings& settingsOf(const std::string& topic);
    void applyOne(const PartitionChange& change);
    void remove(const TopicPartition& tp, bool deleted);
    void setFetcher(const std::shared_ptr<Partition>& partition, NodeId leader);
    void onFetchWoken(PendingFetch& fetch);
    /// `arrived`: the request has just come; a follower's offset is its acknowledgement then.
    void look(PendingFetch& fetch, std::size_t index, bool arrived);
    FetchOutcome readOne(const FetchParams& params, FetchMember& member, std::uint64_t maxBytes, bool minOneBatch,
                         bool arrived);
    void recordThrottledBytes(const FetchSet& answered);
    void armLagTimer();
    void removeFromTopic(const TopicPartition& tp);

    Seams m_seams;
    ReplicaManagerSettings m_settings;
    ReplicationThrottle m_leaderThrottle;
    ReplicationThrottle m_followerThrottle;
    std::unordered_map<TopicPartition, std::shared_ptr<Partition>> m_partitions;
    ByPartition m_byId;
    std::unordered_map<std::string, std::set<PartitionIndex>> m_byTopic;
    std::unordered_map<TopicPartition, std::optional<PartitionChange>>
        m_due;                                     ///< roles not taken yet; nothing: the replica is gone from here
    std::deque<TopicPartition> m_dueOrder;         ///< some of them may be done by now
    std::optional<ByPartition::key_type> m_looked; ///< brokers came or went, and partitions up to this one know
    std::unordered_set<std::string> m_staleTopics; ///< their partitions do not have the current settings yet
    std::optional<TopicSettings> m_settingsOf;     ///< partitions of a topic come together
    std::vector<std::weak_ptr<Partition>>
        m_lagging; ///< led here, and a replica may be behind: the others cannot have to leave the in-sync set
    std::map<NodeId, std::unique_ptr<ReplicaFetcher>> m_fetchers;
    std::unordered_map<TopicPartition, NodeId> m_followed; ///< leader whose fetcher has it
    std::unordered_set<TopicPartition> m_doubted;          ///< here at the start, and without a Partition so far
    std::map<TopicPartition, Comparing> m_comparing;
    std::unordered_set<TopicPartition> m_awaiting; ///< resigned until another broker is back
    AlterPartitionSender m_isrSender;
    DamageRepair m_repair;
    std::vector<std::function<void(const TopicPartition&, Partition::Role, LeaderEpoch)>> m_roleWatchers;
    std::size_t m_firstEntry = 0; ///< entries are read from here on, round robin, so that a large one does not starve the others
    FetchSessionCache m_fetchSessions{m_settings.fetchSessionsMax};
    ProducerIds m_producerIds;
    std::uint64_t m_touched = 0;
    TimerId m_lagTimer = 0;
    bool m_workPosted = false;
    bool m_started = false;
    bool m_stopped = false;
    std::shared_ptr<bool> m_alive = std::make_shared<bool>(true);
};

} // namespace broker::replication
