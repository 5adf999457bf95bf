#pragma once
// One share group's progress in one partition, at the partition's leader: who has acquired which records, how often
// each was delivered, and which are done. It knows the log only as the list of batches that a fetch has found.
//
//     Available --acquire--> Acquired --accept--> Acknowledged
//         ^--release, lock ends--'  '--reject, delivery limit--> (Archiving, while a dead letter is written) -->
//         Archived
//
// Acquisitions live in memory. Every other change is written through the persister. Loop thread only.

#include "embedded-broker/base/scheduler.h"
#include "embedded-broker/share/in_flight_records.h"
#include "embedded-broker/share/state_persister.h"
#include "embedded-broker/share/state_settings.h"

#include <memory>
#include <optional>
#include <span>

namespace broker::share {

enum class AcknowledgeType : std::int8_t { Gap = 0, Accept = 1, Release = 2, Reject = 3, Renew = 4 };

struct Acknowledgement {
    Offset first = 0;
    Offset last = 0;
    AcknowledgeType type = AcknowledgeType::Accept;
    /// It continues the range before it: the client sent them as one batch with a type for each offset.
    bool continues = false;
};

struct ShareOutcome {
    protocol::KafkaError error = protocol::KafkaError::None;
    std::string message = {};
    [[nodiscard]] bool ok() const { return error == protocol::KafkaError::None; }
};

/// How a share consumer hears of a failure of the persister.
[[nodiscard]] ShareOutcome outcomeForClient(const StateResult& result);

/// A record batch in the log.
struct LogBatch {
    Offset first = 0;
    Offset last = 0;
    bool aborted = false; ///< set only for groups that read committed records
};

struct AcquireLimits {
    std::int32_t maxRecords = 0;
    std::int32_t batchSize = 0;
    bool exact = false; ///< record-limit mode; otherwise the last batch is acquired whole
};

struct AcquiredRange {
    Offset first = 0;
    Offset last = 0;
    std::int16_t deliveryCount = 0;
    bool operator==(const AcquiredRange&) const = default;
};

struct DeadLetterRange {
    Offset first = 0;
    Offset last = 0;
    std::int16_t deliveryCount = 0;
    bool rejected = false; ///< otherwise it reached the delivery limit
    bool operator==(const DeadLetterRange&) const = default;
};

class DeadLetterQueue {
public:
    virtual ~DeadLetterQueue() = default;
    /// `done` runs in a later turn, when the dead letters are committed or cannot be written. It never runs if this
    /// broker stops leading the partition in `epoch`, because the next leader writes them.
    virtual void add(const StateKey& source, LeaderEpoch epoch, DeadLetterRange range, Task done) = 0;
};

class SharePartition : public std::enable_shared_from_this<SharePartition> {
public:
    struct Seams {
        Scheduler& scheduler;
        StatePersister& persister;
        const SettingsSource& settings;
        DeadLetterQueue& deadLetters;
    };
    using Done = Function<void(ShareOutcome)>;

    /// How long a committed write proves that no other leader serves the group. It is well below the time after which
    /// the controller replaces a broker that hangs.
    static constexpr Duration kProofLasts = milliseconds(500);

    /// `stored` has this leader's epoch. `resetOffset` is the start if it has none. `changed` is called when records
    /// may have become acquirable, when work has ended, and when the partition was fenced.
    static std::shared_ptr<SharePartition> open(Seams seams, StateKey key, std::string topic, const StoredState& stored,
                                                Offset resetOffset, std::function<void()> changed);
    ~SharePartition();
    SharePartition(const SharePartition&) = delete;
    SharePartition& operator=(const SharePartition&) = delete;

    [[nodiscard]] const InFlightRecords& records() const { return m_records; }
    /// The coordinator or the metadata said that this object must not serve any more.
    [[nodiscard]] bool isFenced() const { return m_fenced; }
    /// No write and no dead letter is under way. The write of the start offset does not count, because it is repeated
    /// for as long as this object is in use.
    [[nodiscard]] bool isIdle() const { return m_busy == 0 || m_storingStart; }
    /// The group's first start offset is not committed yet, so nothing can be fetched.
    [[nodiscard]] bool isStoringStart() const { return m_storingStart; }
    /// Writes that are under way are still answered.
    void fence();

    /// Where a fetch reads, or nothing while the start offset is being stored or as many records are in flight as
    /// the group allows.
    [[nodiscard]] std::optional<Offset> fetchOffset(const GroupSettings& settings);
    /// The log no longer has the records before `offset`.
    void logStartMoved(Offset offset) { m_records.dropBefore(offset); }
    /// `batches` were read at fetchOffset(), in this turn.
    std::vector<AcquiredRange> acquire(const std::string& member, std::span<const LogBatch> batches,
                                       const AcquireLimits& limits, const GroupSettings& settings);
    /// Succeeds when acquired records may be sent: a recent write has shown that the state is still this leader's. A
    /// leader that was paused would otherwise deliver what was acknowledged at its successor. `done` may run inside
    /// the call.
    void confirmLeadership(Done done) { confirm(std::move(done), true); }
    /// Fences this object if the group's state was reset or deleted. It asks the coordinator at most every few
    /// seconds, and only if nothing was written for that long.
    void noticeReset();
    /// Undoes an acquisition whose records were never sent.
    void takeBack(const std::string& member, std::span<const AcquiredRange> ranges);

    /// All or nothing. The ranges ascend. `done` runs when the change is committed, or inside the call if there is
    /// none.
    void acknowledge(const std::string& member, std::span<const Acknowledgement> acknowledgements, Done done);
    /// Releases everything that the member holds.
    void releaseAll(const std::string& member, Done done);

private:
    struct Acquisition;
    struct Change {
        StateBatch batch;
        bool reachedLimit = false;
    };

    SharePartition(Seams seams, StateKey key, std::string topic, const StoredState& stored, Offset resetOffset);

    void archiveMissing(Offset first, Offset last);
    void acquireNew(Acquisition& acquisition, Offset first, Offset last);
    void acquireAgain(Acquisition& acquisition, Offset first, Offset last);
    void archiveAborted(Acquisition& acquisition);

    [[nodiscard]] ShareOutcome check(const std::string& member, std::span<const Acknowledgement> acknowledgements,
                                     const GroupSettings& settings);
    Change endDelivery(InFlightRecords::Entry& entry, AcknowledgeType type, const GroupSettings& settings,
                       bool writing);
    void commit(std::vector<Change> changes, Done done);
    void finishCommit(const std::vector<Change>& changes, bool committed);
    void afterDelivery(const Change& change);
    void writeDeadLetters(const DeadLetterRange& range);
    void write(std::vector<StateBatch> batches, Done done);
    void storeStart();
    void noteProgress();
    void confirm(Done done, bool mayRepeat);

    void watchLock(Instant ends);
    void expireLocks();
    void reportLimit(const StateBatch& batch);
    void flushLimitReport();
    void notify() const;

    Seams m_seams;
    StateKey m_key;
    std::string m_topic;
    InFlightRecords m_records;
    StoredState m_written;             ///< the epochs, and the progress that the next write without batches repeats
    std::optional<Instant> m_provenAt; ///< when the latest committed write began
    Instant m_nextResetCheck;
    /// The confirmations that wait while a check is under way. The check owns them, because they may own this object.
    std::weak_ptr<std::vector<Done>> m_afterResetCheck;
    std::function<void()> m_changed;
    TimerId m_lockTimer = 0;
    Instant m_lockTimerAt;
    TimerId m_reportTimer = 0;
    StateBatch m_firstUnreported;
    std::int64_t m_unreported = 0; ///< records that reached the delivery limit since the timeline's last entry
    std::size_t m_busy = 0;
    bool m_storingStart = false;
    bool m_fenced = false;
};

} // namespace broker::share
