#pragma once
// The share states in one partition of __share_group_state, on the broker that leads it. Loop thread only.
//
// One batch is in flight at a time, and calls that arrive meanwhile share the next one. Each batch carries the entries
// as they will be once it is committed, so a refused batch is undone by dropping it. If a write's outcome is unknown,
// only the log knows the truth, and the shard is loaded again.

#include "embedded-broker/base/scheduler.h"
#include "embedded-broker/share/state_persister.h"
#include "embedded-broker/share/state_records.h"

#include <deque>
#include <map>
#include <memory>

namespace broker::share {

/// One of the five operations on one key.
struct StateCall {
    enum class Kind : std::uint8_t { Initialize, Read, Write, Delete, Summary };
    Kind kind = Kind::Summary;
    StateKey key;
    StoredState state = {}; ///< the arguments, as far as the operation has them
};

/// The partitions of __share_group_state. Callbacks never run inside the call.
class StateLog {
public:
    enum class Outcome : std::uint8_t { Committed, Refused, Unknown, NotLeader };
    virtual ~StateLog() = default;
    /// Appends one batch with acks=all. After Refused it is certainly not in the log.
    virtual void append(PartitionIndex partition, const std::vector<StateRecord>& records,
                        Function<void(Outcome, Offset first)> done) = 0;
    /// Reads up to the present end of the log, once that is committed.
    virtual void load(PartitionIndex partition, Function<Result<void>(const StateRecord&, Offset)> each,
                      Function<void(Result<void>)> done) = 0;
    /// Deletes the records below `offset`, if it can.
    virtual void prune(PartitionIndex partition, Offset offset) = 0;
};

struct StateConfig {
    std::int32_t updatesPerSnapshot = 500;         ///< share.coordinator.snapshot.update.records.per.snapshot
    std::int64_t pruneIntervalMs = 300'000;        ///< share.coordinator.state.topic.prune.interval.ms
    std::int64_t coldSnapshotIntervalMs = 300'000; ///< share.coordinator.cold.partition.snapshot.interval.ms
};

struct StateSeams {
    Scheduler& scheduler;
    StateLog& log;
    /// 0 if there is no such topic.
    std::function<std::int32_t(const Uuid& topicId)> partitionCount;
};

class StateShard {
public:
    using Done = StatePersister::Done;
    /// Starts to load.
    StateShard(PartitionIndex partition, const StateConfig& config, const StateSeams& seams);
    ~StateShard();
    StateShard(const StateShard&) = delete;
    StateShard& operator=(const StateShard&) = delete;

    /// `done` runs when all that its result is based on is committed, which may be inside the call.
    void execute(const StateCall& call, Done done);
    /// Answers all waiting calls with NotCoordinator.
    void resign();

    void removeDeletedTopics();
    /// Repeats the snapshots of idle keys, which would otherwise keep the log from being pruned.
    void snapshotColdKeys();
    void prune();

private:
    struct Change {
        std::optional<StateEntry> entry;
        std::optional<std::size_t> snapshotIndex; ///< of the key's last snapshot among the batch's records
    };
    struct Batch {
        std::vector<StateRecord> records;
        std::size_t bytes = 0;
        std::map<StateKey, Change> changes;
        std::vector<std::pair<Done, StateResult>> waiting;
    };

    void load();
    Result<void> replay(const StateRecord& record, Offset offset);
    /// With the changes that are not committed yet. Valid until the next change.
    [[nodiscard]] const StateEntry* latest(const StateKey& key) const;
    [[nodiscard]] StateResult refusal(const StateCall& call, const StateEntry* entry) const;
    [[nodiscard]] StateResult perform(const StateCall& call);
    /// `change` has the progress and the leader epoch that the entry is to have.
    void stageChange(const StateKey& key, const StateEntry& entry, StoredState change);
    void stage(const StateKey& key, StateRecord record);
    void writeNext();
    void committed(Offset first);
    void failWaiting(protocol::KafkaError error);

    PartitionIndex m_partition;
    const StateConfig& m_config;
    const StateSeams& m_seams;
    bool m_loaded = false;
    bool m_writing = false; ///< the first of m_batches
    std::map<StateKey, StateEntry> m_committed;
    std::deque<Batch> m_batches;
    Offset m_committedEnd = 0;
    TimerId m_loadTimer = 0;
    std::shared_ptr<bool> m_alive = std::make_shared<bool>(true);
};

} // namespace broker::share
