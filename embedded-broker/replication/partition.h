#pragma once
// One replica on this broker: the log, and the role the metadata give it. As leader it appends, answers fetches, moves the
// high watermark and proposes in-sync sets; as follower it takes what its fetcher brings. Loop thread only.
//
//   Offline --lead/follow--> Leader <--> Follower --> (deleted)
//
// Every change of leader epoch answers what waits here with NotLeaderOrFollower, unless this broker stays leader.

#include "embedded-broker/replication/batch_peek.h"
#include "embedded-broker/replication/isr_core.h"
#include "embedded-broker/replication/log_comparison.h"
#include "embedded-broker/replication/purgatory.h"
#include "embedded-broker/replication/refused_batches.h"
#include "embedded-broker/storage/log.h"

#include <expected>
#include <functional>
#include <list>
#include <memory>
#include <vector>

namespace broker::replication {

/// The diverging epoch for a follower whose last record the leader has compacted away. The end offset is the leader's
/// start: a follower of Apache Kafka, which knows no such epoch, truncates to there.
inline constexpr LeaderEpoch kCompactedPast = std::numeric_limits<LeaderEpoch>::max();

class Partition : public std::enable_shared_from_this<Partition> {
public:
    enum class Role : std::uint8_t { Offline, Leader, Follower };

    /// What it needs from its owner, the ReplicaManager, which outlives it.
    struct Seams {
        Scheduler& scheduler;
        NodeId self = kNoNode;
        std::function<BrokerEpoch()> selfEpoch;
        IsrCore::Eligible eligible;
        /// Hands a proposal to the controller; the answer comes back by isrAnswered().
        std::function<void(Partition&, const IsrProposal&)> propose;
        /// A follower's log became durable up to `offset`.
        std::function<void(Partition&, Offset)> onFollowerSynced;
        /// A replica may be behind from now on: shrinkIsr() is to be called now and then until it says that nobody is.
        std::function<void(Partition&)> onLag = {};
    };

    Partition(Seams seams, TopicPartition tp, Uuid topicId, std::shared_ptr<storage::Log> log);
    ~Partition();
    Partition(const Partition&) = delete;
    Partition& operator=(const Partition&) = delete;
    /// After construction (needs shared_from_this).
    void watchLog();

    [[nodiscard]] const TopicPartition& topicPartition() const { return m_tp; }
    [[nodiscard]] const Uuid& topicId() const { return m_topicId; }
    [[nodiscard]] storage::Log& log() const { return *m_log; }
    [[nodiscard]] const std::shared_ptr<storage::Log>& logPointer() const { return m_log; }
    [[nodiscard]] Role role() const { return m_role; }
    [[nodiscard]] bool isLeader() const { return m_role == Role::Leader; }
    [[nodiscard]] const PartitionFacts& facts() const { return m_isr.facts(); }
    [[nodiscard]] LeaderEpoch leaderEpoch() const { return m_isr.facts().leaderEpoch; }
    [[nodiscard]] const IsrCore& isr() const { return m_isr; }
    /// In sync or eligible. An unclean election leaves no replica but the leader so.
    [[nodiscard]] bool countedOn() const;

    /// Until it has caught up with a leader or compared logs, it is a Follower even where the metadata say it leads.
    [[nodiscard]] Doubt doubt() const { return m_doubt; }
    void setDoubt(Doubt doubt) { m_doubt = doubt; }

    // --- what the metadata say ---------------------------------------------------------------------------------------
    void lead(const PartitionFacts& facts);
    void follow(const PartitionFacts& facts);
    /// This replica is gone from this broker or its topic is deleted.
    void retire();
    void setSettings(IsrCore::Settings settings);
    /// In which roles this replica's traffic counts towards a replication throttle.
    struct Throttled {
        bool asLeader = false;
        bool asFollower = false;
    };
    void setThrottled(Throttled throttled) { m_throttled = throttled; }
    [[nodiscard]] Throttled throttled() const { return m_throttled; }
    /// A broker was fenced, unfenced or came back: someone waited for may not count any more.
    void eligibilityChanged();

    // --- leader ------------------------------------------------------------------------------------------------------
    /// `all`: refused with NotEnoughReplicas while the in-sync set is too small.
    std::expected<storage::AppendInfo, AppendOutcome> appendAsLeader(const Slice& records, const storage::AppendOptions& options, bool all);
    /// The lab notes here which batches it has refused.
    RefusedBatches& refusedBatches() { return m_refused; }
    /// Settles entry `index` of `append` once everything below `end` is committed (`all`) or synced here.
    void awaitAppend(std::shared_ptr<PendingAppend> append, std::size_t index, Offset end, bool all);
    void forgetAppend(const PendingAppend& append);
    /// Entry `index` of `append` is not settled yet.
    [[nodiscard]] bool awaits(const PendingAppend& append, std::size_t index) const;

    /// Epoch and id checks of every read. None, or why not. `currentEpoch` -1: not given.
    [[nodiscard]] ReplicaError check(LeaderEpoch currentEpoch, const Uuid& topicId, bool leaderOnly = true) const;
    /// A valid fetch of a follower: its offset is an acknowledgement. May move the high watermark and propose a larger set.
    ReplicaError followerFetched(const FetchParams& params, const FetchEntry& entry);
    /// Reads for one entry, `maxBytes` at most unless `minOneBatch`.
    FetchOutcome read(const FetchParams& params, const FetchEntry& entry, std::uint64_t maxBytes, bool minOneBatch);
    /// Current offsets into an outcome that waited.
    void refresh(FetchOutcome& outcome) const;
    /// While a new leader's high watermark is below the start of its epoch, it may be below committed records, too.
    /// Keeps a follower from taking it for the end of what is committed.
    void hideStaleHighWatermark(const FetchEntry& entry, FetchOutcome& outcome) const;
    /// Hears what happens here from now on.
    void addWatcher(FetchMember& member) { member.link(*this, m_watchers); }

    [[nodiscard]] Offset highWatermark() const { return m_highWatermark; }
    /// Without open transactions the high watermark.
    [[nodiscard]] Offset lastStableOffset() const;
    /// ListOffsets' "latest" is known: the high watermark has reached this leader's own epoch.
    [[nodiscard]] bool latestKnown() const { return m_highWatermark >= m_isr.epochStart(); }
    void isrAnswered(AlterIsrResult answer, const IsrProposal& proposal, const PartitionFacts& facts);
    /// Proposes a set without those who lag for too long. False: nobody does, and nobody can before the next onLag().
    bool shrinkIsr();

    /// DeleteRecords: moves the log's start, then `done` when all live replicas followed or the deadline passed.
    void deleteRecords(Offset before, std::function<void(ReplicaError, Offset lowWatermark)> done, Duration timeout);

    // --- follower ----------------------------------------------------------------------------------------------------
    /// What the leader said in a fetch answer, after its records were appended.
    void takeLeaderOffsets(Offset highWatermark, Offset logStart);
    enum class Truncation : std::uint8_t { Allowed, Refused, NeedsLeadersBatch };
    /// Whether it may truncate to `offset` for a leader whose committed records end at `leaderCommitted` at most. It
    /// drops committed records only for an unclean election that is newer than its log. `leadersBatch` is what the
    /// leader has at `offset`, once it has been asked.
    [[nodiscard]] Truncation judgeTruncation(Offset offset, Offset leaderCommitted,
                                             const std::optional<PeekedBatch>& leadersBatch = {});
    /// Cuts the log to `offset`; the high watermark follows it down.
    Result<void> truncate(Offset offset);
    Result<void> restartAt(Offset offset);

private:
    struct Waiter {
        Offset end = 0;
        std::shared_ptr<PendingAppend> append;
        std::size_t index = 0;
    };
    struct Deletion {
        Offset before = 0;
        std::function<void(ReplicaError, Offset)> done;
        TimerId timer = 0;
        std::uint64_t number = 0;
    };

    std::expected<storage::AppendInfo, AppendOutcome> append(const Slice& records,
                                                             const storage::AppendOptions& options, bool all);
    void onSynced(Offset end);
    void advance();
    void setHighWatermark(Offset offset);
    void settleCommitted();
    void settleSynced();
    void settleDeletions();
    /// What somebody who fetches hears of an event: nothing; with his next answer; at once.
    enum class Notice : std::uint8_t { None, Later, Now };
    void tell(Notice followers, Notice consumers);
    void appended();
    void watchLag();
    void countIdleFollowers();
    void watchSurvivor();
    void failWaiters(ReplicaError error);
    void send(const std::optional<IsrProposal>& proposal);
    static void enqueue(std::list<Waiter>& queue, Waiter waiter);

    Seams m_seams;
    TopicPartition m_tp;
    Uuid m_topicId;
    std::shared_ptr<storage::Log> m_log;
    Role m_role = Role::Offline;
    IsrCore m_isr;
    Offset m_highWatermark = 0;
    std::list<Waiter> m_waitCommitted; ///< by end, ascending
    std::list<Waiter> m_waitSynced;    ///< by end, ascending
    std::vector<Deletion> m_deletions;
    std::uint64_t m_lastDeletion = 0;
    RefusedBatches m_refused;
    FetchMember m_watchers;                ///< head of the list of those who fetch from here
    Offset m_reportedLogStart = kNoOffset; ///< the log's start that they know of
    Throttled m_throttled;
    Doubt m_doubt = Doubt::None;
    LeaderEpoch m_countedOnIn = kNoEpoch; ///< the latest epoch in which it followed and was counted on
    bool m_refusedTruncation = false;
    bool m_lagWatched = false;
    bool m_expansionDue = false; ///< the controller refused one, and a timer will propose it again
    bool m_survivorWatched = false;
};

} // namespace broker::replication
