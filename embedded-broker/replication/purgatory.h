#pragma once
// Requests that wait: appends until they are on disk everywhere they must be, fetches until there is something to read.
// A waiting request is linked to its partitions and woken by what happens there (an append, a high watermark, a change
// of leader); the only timer is its own deadline. Who fetches stays linked from one request of a session to the next,
// so that a request costs what has changed and not what it asks for. Loop thread only.

#include "embedded-broker/base/ids.h"
#include "embedded-broker/base/network.h"
#include "embedded-broker/base/scheduler.h"
#include "embedded-broker/base/uuid.h"
#include "embedded-broker/replication/replica_error.h"
#include "embedded-broker/storage/log.h"

#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace broker::replication {

class Partition;

// --- appends -----------------------------------------------------------------------------------------------------------

struct AppendEntry {
    TopicPartition tp;
    Slice records;
    const storage::BatchVerdict* checked = nullptr; ///< of a client's batch, while it is appended
};

struct AppendOutcome {
    ReplicaError error = ReplicaError::None;
    std::string message;                   ///< for people; may be empty
    std::vector<storage::BatchIndexError> batchIndexes; ///< records at fault
    storage::AppendInfo info;              ///< valid without error and for NotEnoughReplicasAfterAppend
};

using AppendDone = Function<void(std::vector<AppendOutcome>)>;

/// One append request whose outcomes are not all known yet. Shared by the partitions that it waits for.
struct PendingAppend {
    std::vector<AppendOutcome> outcomes;
    std::size_t waiting = 0;
    AppendDone done;
    TimerId timer = 0;
    Scheduler* scheduler = nullptr;
    std::vector<std::pair<std::weak_ptr<Partition>, std::size_t>> where; ///< partition, index of its outcome

    /// The outcome of one entry is known; the last one answers.
    void settle(std::size_t index, ReplicaError error);
    void finish();
};

// --- fetches -----------------------------------------------------------------------------------------------------------

enum class Isolation : std::uint8_t { ReadUncommitted, ReadCommitted };

struct FetchParams {
    NodeId replica = kNoNode;              ///< -1: a consumer; -2: a debugging consumer that sees up to the log's end
    BrokerEpoch replicaEpoch = -1;
    Duration maxWait{0};
    std::int32_t minBytes = 0;
    std::int32_t maxBytes = 0;             ///< of the answer; the first batch is given even if it is larger
    Isolation isolation = Isolation::ReadUncommitted;
    bool leaderOnly = true; ///< else a follower answers too (KIP-392)
    [[nodiscard]] bool fromFollower() const { return replica >= 0; }
};

struct FetchEntry {
    TopicPartition tp;
    Uuid topicId;                          ///< zero: not given
    Offset offset = 0;
    LeaderEpoch currentLeaderEpoch = kNoEpoch;
    LeaderEpoch lastFetchedEpoch = kNoEpoch;
    Offset logStartOffset = kNoOffset;     ///< the follower's
    std::int32_t maxBytes = 0;
};

struct FetchOutcome {
    ReplicaError error = ReplicaError::None;
    Payload records;
    std::uint64_t bytes = 0;
    bool more = false;         ///< there are records, and no room for them was left
    bool stoppedEarly = false; ///< As in storage::ReadResult: waiting for `minBytes` would bring no more.
    bool loading = false;      ///< there are records, on their way from the disk
    Offset highWatermark = kNoOffset;
    Offset lastStableOffset = kNoOffset;
    Offset logStartOffset = kNoOffset;
    std::optional<storage::EpochEndOffset> diverging;
    std::vector<storage::AbortedTransaction> aborted;
};

class FetchSet;
struct PendingFetch;

/// One partition that somebody fetches: what he wants, and his place in the partition's list of those who do.
struct FetchMember {
    FetchMember() = default;
    FetchMember(const FetchMember&) = delete;
    FetchMember& operator=(const FetchMember&) = delete;
    ~FetchMember() { unlink(); }

    FetchEntry want;
    bool refused = false; ///< by whoever asks: never read, and a reason to answer at once

    // --- kept by the set and the partition
    static constexpr std::size_t kNowhere = static_cast<std::size_t>(-1);
    FetchSet* set = nullptr;
    std::size_t look = kNowhere;    ///< in the set's looks; nowhere: he knows all there is
    Partition* partition = nullptr; ///< while linked
    FetchMember* previous = nullptr;
    FetchMember* next = nullptr;
    void link(Partition& to, FetchMember& head);
    void unlink();
};

/// What one client fetches, in a session or with one request. Only members about which there may be something new are
/// looked at, and an event at a partition makes its member one of them: neither a request nor an event walks the
/// others.
class FetchSet {
public:
    struct MemberRead {
        FetchMember* member = nullptr;
        FetchOutcome outcome; ///< of the request under way
        bool read = false;    ///< it has one
        bool stale = false;   ///< something happened since
    };

    /// There may be something new about it: the next request looks.
    void list(FetchMember& member);
    /// Before a member goes. Not while a request waits.
    void drop(FetchMember& member);
    /// Something happened at a member's partition. `wakes`: a waiting request looks again, in a turn of its own, so
    /// that all that happens in this turn goes into one answer; else it is told with the next answer.
    void notice(FetchMember& member, bool wakes);
    /// The request that waits is answered with what there is: a newer one has come.
    void answerNow();
    /// After an answer: who was told all there is leaves the list.
    void settle();

    std::vector<MemberRead> looks;
    NodeId replica = kNoNode; ///< who asks, as in FetchParams
    BrokerEpoch replicaEpoch = -1;
    Instant asked; ///< when the last request came
    std::weak_ptr<PendingFetch> waiting;
};

using FetchDone = Function<void(std::vector<FetchOutcome>)>;
/// Outcomes are in the looks of the set that were read, and may be taken from there.
using FetchSetDone = Function<void(FetchSet&)>;

/// A request that looks at a set, and waits when there is not enough.
struct PendingFetch : std::enable_shared_from_this<PendingFetch> {
    FetchParams params;
    std::shared_ptr<FetchSet> set;
    FetchSetDone done;
    std::function<void(PendingFetch&)> onWake; ///< reads the stale ones again
    Scheduler* scheduler = nullptr;
    TimerId timer = 0;
    std::vector<std::size_t> stale; ///< looks at which something happened
    std::uint64_t bytes = 0;        ///< in all outcomes
    std::size_t urgent = 0;         ///< outcomes that do not wait: errors, divergences, reads that stopped early
    bool overdue = false;           ///< it has waited as long as the client asked for
    bool wakePosted = false;
    bool finished = false;

    /// Whether to answer now. Kafka waits for its disk, so a fetch never comes back empty because its records are cold.
    [[nodiscard]] bool isReady() const;
    void wake();
    void finish();
};

} // namespace broker::replication
