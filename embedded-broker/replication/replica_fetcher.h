#pragma once
// Brings this broker's followers of one leader up to date, as Kafka's replica fetcher does: Fetch from our log's end,
// append, wait until that is on disk, Fetch again. The next fetch offset *is* the acknowledgement, so it never runs
// ahead of the sync; one request is under way, and the leader's long poll, large answers and group commit hide the
// sync.
//
// Divergence: each request names the epoch of our last record; when the leader's history differs it answers with where,
// and we cut there (KIP-595's way, as Kafka does since 2.7). A partition that becomes ready while a request waits at
// the leader is sent after it at once: the leader then answers the waiting one (see handlers/fetch.cpp). Nothing
// freezes: each error backs its partition off, a lost connection backs all off, and both start again by timer or newer
// metadata. What one answer brought is synced together and acknowledged together; a partition whose disk takes longer
// leaves the session until it is synced. Loop thread only.
//
// Compaction: the leader may have removed a tombstone or a transaction's marker that this follower has never seen,
// while the follower still has the records that it was meant to hide. So a follower that finds anything missing in what
// it is sent drops its log and copies the leader's from the start. Meanwhile the leader keeps the tombstones and
// markers that lie ahead of it (Log::keepTombstonesFrom), for as long as its epoch lasts.

#include "embedded-broker/base/scheduler.h"
#include "embedded-broker/replication/fetch_session.h"
#include "embedded-broker/replication/links.h"
#include "embedded-broker/replication/partition.h"
#include "embedded-broker/replication/replication_throttle.h"

#include <memory>
#include <unordered_map>
#include <vector>

namespace broker::replication {

struct FetcherSettings {
    Duration waitMax = milliseconds(500);            ///< replica.fetch.wait.max.ms
    std::int32_t minBytes = 1;                       ///< replica.fetch.min.bytes
    std::int32_t partitionBytesMax = 1 << 20;        ///< replica.fetch.max.bytes
    std::int32_t responseBytesMax = 10 << 20;        ///< replica.fetch.response.max.bytes
    Duration syncWaitMax = milliseconds(100);        ///< the others wait so long for one that is not on disk yet
    Duration backoffMin = milliseconds(10);
    Duration backoffMax = milliseconds(1000);        ///< replica.fetch.backoff.ms
};

class ReplicaFetcher {
public:
    struct Seams {
        Scheduler& scheduler;
        PeerLink& link;
        NodeId self = kNoNode;
        std::function<BrokerEpoch()> selfEpoch;
        std::string clusterId;
        ReplicationThrottle* throttle = nullptr; ///< shared by the fetchers of a broker
    };

    ReplicaFetcher(Seams seams, NodeId leader, FetcherSettings settings);
    ~ReplicaFetcher();
    ReplicaFetcher(const ReplicaFetcher&) = delete;
    ReplicaFetcher& operator=(const ReplicaFetcher&) = delete;

    /// Starts, or starts again with a new leader epoch.
    void add(const std::shared_ptr<Partition>& partition);
    void remove(const Partition& partition);
    /// The partition's log is on disk up to `end`.
    void synced(Partition& partition, Offset end);
    [[nodiscard]] bool empty() const { return m_states.empty(); }
    [[nodiscard]] std::size_t size() const { return m_states.size(); }
    /// The leader is reachable again or its metadata changed: do not wait for the backoff.
    void retryNow();

private:
    struct State {
        std::shared_ptr<Partition> partition;
        LeaderEpoch leaderEpoch = kNoEpoch;
        std::uint64_t since = 0;       ///< requests up to this one speak of an older epoch: their answers are not for us
        Offset syncTarget = kNoOffset; ///< appended, not synced yet: the next request waits for it
        Duration backoff{0};
        TimerId timer = 0;             ///< backing off until it fires
        bool late = false;             ///< its sync takes long: nobody waits for it any more
        bool fenced = false;           ///< the leader knows a newer epoch: wait for metadata
        bool caughtUp = false;         ///< with the high watermark in the last answer
        bool copiedWhole = false;      ///< All of its log has come from this leader in this epoch.
        /// The leader's batch where the logs diverge, for the next answer.
        std::optional<PeekedBatch> peeked = {};
    };
    /// What one answer made this follower drop, for the timeline.
    struct Truncations {
        TopicPartition last;
        Offset lastEnd = 0; ///< Where that partition ends now.
        std::int64_t partitions = 0;
        std::int64_t offsets = 0;
    };
    using Key = FetchSession::Key;

    [[nodiscard]] static bool ready(const State& state);
    /// Tells the session what this partition wants now.
    void present(const Key& key, State& state);
    void backOff(const Key& key, State& state);
    void pause(const Key& key, State& state, Duration duration);
    /// Null when the partition is not throttled.
    [[nodiscard]] ReplicationThrottle* throttleOf(const State& state) const;
    void schedule();               ///< a look at pump() at the end of this turn
    void pump();
    void send();
    [[nodiscard]] bool namesLogInDoubt(const protocol::FetchRequest& request) const;
    void onAnswer(std::uint64_t generation, std::uint64_t number, Result<protocol::FetchResponse> answer);
    void onLinkLost(const std::string& why);
    template <class PartitionAnswer>
    void take(const Key& key, State& state, const PartitionAnswer& answer);
    void append(const Key& key, State& state, const Payload& records);
    void copyFromStart(const Key& key, State& state, Offset leaderStart);
    void checkLastEpoch(const Key& key, State& state, Offset leaderStart);
    void cut(const Key& key, State& state, LeaderEpoch epoch, Offset endOffset, Offset leaderStart,
             Offset leaderCommitted);
    void recordTruncations();
    void waitForSync(const Key& key, State& state);
    void stopWaiting(State& state);
    void leaveLateOnes();

    Seams m_seams;
    NodeId m_leader;
    FetcherSettings m_settings;
    FetchSession m_session;
    std::unordered_map<Key, State, FetchSession::KeyHash> m_states;
    std::size_t m_unsynced = 0;      ///< partitions with a syncTarget that are waited for
    std::vector<Key> m_unsyncedKeys; ///< those, and some that are synced by now
    TimerId m_syncTimer = 0;
    std::size_t m_inFlight = 0;
    std::uint64_t m_sent = 0;       ///< requests, ever
    std::uint64_t m_generation = 0; ///< of the session; answers of older ones are dropped
    bool m_idleSent = false;        ///< the request under way had nothing new: it waits at the leader
    bool m_sessionless = false;     ///< the leader has no room for our session: each request is full, and may wait
    bool m_pumpPosted = false;
    Duration m_linkBackoff{0};
    TimerId m_linkTimer = 0;
    Truncations m_truncations;
    std::shared_ptr<bool> m_alive = std::make_shared<bool>(true);
};

} // namespace broker::replication
