#pragma once
// A lane carries one partition's disk work, in order: writes, cuts, small files, renames. The loop collects operations while a job runs;
// one job of a lane runs at a time, on any thread of the pool. Nothing here knows of offsets in memory.

#include "embedded-broker/base/disk.h"
#include "embedded-broker/storage/checkpoint_files.h"
#include "embedded-broker/storage/journal.h"
#include "embedded-broker/storage/sync_mark.h"

#include <atomic>
#include <map>
#include <memory>
#include <mutex>
#include <set>
#include <string>
#include <variant>
#include <vector>

namespace broker::storage {

/// The file of a segment. It is opened on first use and normally stays open; when file descriptors are scarce, it is
/// closed after each use. Any thread may use it, because the mutex guards the handle.
class SegmentFile {
public:
    SegmentFile(Disk& disk, std::string path, bool isNew) : m_disk(disk), m_path(std::move(path)), m_new(isNew) {}
    /// A reader on another thread passes ReadWrite, so that it cannot bring back a file that was removed meanwhile.
    Result<std::shared_ptr<File>> open(OpenMode mode = OpenMode::Create);
    [[nodiscard]] const std::string& path() const { return m_path; }
    /// The segment is closed and synced: the handle stays only as long as somebody reads through it. False when it was so already.
    bool relax();
    /// It is written to again: a cut made it the active one.
    void keep();
    /// The name is about to mean another file: opens this one now and holds it until the last user lets go.
    Result<void> pin();
    /// True once: the caller takes over that the directory entry needs a sync.
    bool takeNew();

private:
    Disk& m_disk;
    std::string m_path;
    std::mutex m_mutex;
    std::shared_ptr<File> m_file;
    std::weak_ptr<File> m_shared; ///< the handle of a relaxed one, while a fetch holds it
    bool m_relaxed = false;
    bool m_pinned = false;
    bool m_new;
};

struct MakeLogOp {
    std::string metadata; ///< content of partition.metadata
};
struct WriteOp {
    std::shared_ptr<SegmentFile> file;
    std::uint64_t position = 0;
    std::vector<Slice> pieces;
    std::uint64_t bytes = 0;
    bool creates = false; ///< the file is not there yet
};
struct TruncateOp {
    std::shared_ptr<SegmentFile> file;
    std::uint64_t size = 0;
};
/// A small file that can be rebuilt (index, snapshot): not synced unless `durable`.
struct PutFileOp {
    std::string path;
    std::string content;
    bool durable = false;
};
struct RemoveFilesOp {
    std::vector<std::string> paths; ///< missing ones are fine
    bool durable = false;           ///< before the next operation
};
/// Before a cut: all that the lane has is synced, recovery point and clean offset are not above the cut, and the journal forgets this partition.
struct BarrierOp {
    TopicPartition tp;
    Offset recoveryPoint = 0;
    Journal* journal = nullptr; ///< the one that may have entries of this partition, if any
    JournalKey key;
    bool retiring = false; ///< all of it goes: nobody needs it synced
    bool emptying = false; ///< Every segment is removed before a new one is created.
};
/// The end of a log: its directory gets another name.
struct RetireOp {
    TopicPartition tp;
    std::string newDirectory;
};
/// Whether a swap has begun. The loop may cancel it before; the lane runs it to its end after.
class SwapTicket {
public:
    enum class State : std::uint8_t { Waiting, Cancelled, Begun, Done, GivenUp };
    bool begin() { return move(State::Waiting, State::Begun) || m_state == State::Begun; } ///< again after NoSpace
    bool cancel() { return move(State::Waiting, State::Cancelled); }
    void finish() { m_state = State::Done; }
    void giveUp() { m_state = State::GivenUp; } ///< nothing has changed yet, and the disk does not let it
    [[nodiscard]] bool givenUp() const { return m_state == State::GivenUp; }
    [[nodiscard]] bool done() const { return m_state == State::Done; }

private:
    bool move(State from, State to) { return m_state.compare_exchange_strong(from, to); }
    std::atomic<State> m_state = State::Waiting;
};
/// A cleaned segment takes the place of those it was made from. Its files, `stem`.log.cleaned and so on, are written and synced. At each
/// step a start finds either the old segments whole or the new one: the .swap of the .log says that the old ones may go.
struct SwapOp {
    std::shared_ptr<SwapTicket> ticket;
    TopicPartition tp;
    Offset recoveryPoint = 0;         ///< behind all of it: a start must not take the gaps for a torn log
    std::shared_ptr<std::atomic<bool>> gone;
    std::string stem;                 ///< directory and base offset
    bool txnIndex = false;            ///< there is a .txnindex
    std::vector<std::string> removed; ///< files of the other segments
    int step = 0;                     ///< done already, before the disk was full
};
/// Below it the log is clean now: into cleaner-offset-checkpoint, in order with the cuts that lower it.
struct CleanOffsetOp {
    TopicPartition tp;
    Offset offset = 0;
    std::shared_ptr<std::atomic<bool>> gone;
    bool allowsGaps = false; ///< The log is about to get a gap, which a start would take for damage without this entry.
};
using DiskOp = std::variant<MakeLogOp, WriteOp, TruncateOp, PutFileOp, RemoveFilesOp, BarrierOp, RetireOp, SwapOp, CleanOffsetOp>;

/// One log.dir with its four checkpoints and its journal.
struct LogRoot {
    LogRoot(Disk& disk, std::string directory, std::uint64_t journalBytes);
    /// Takes a partition out of all checkpoints: another one of the same name must not inherit them. Blocking.
    Result<void> forget(const TopicPartition& tp);
    /// The same, but keeps the clean offset. While a log's directory has its name, only that offset tells a start after
    /// a crash that the gaps in the log are no damage.
    Result<void> forgetProgress(const TopicPartition& tp);
    /// The next forget() takes this one along, so that a topic of thousands of partitions does not cost as many
    /// rewrites of each checkpoint. Never waits for the disk.
    void forgetSoon(TopicPartition tp);
    /// Of the pool, for jobs that write its checkpoints.
    [[nodiscard]] std::uint64_t checkpointKey() const { return std::hash<std::string>{}(path); }

    std::string path;
    Uuid directoryId;
    std::size_t logs = 0; ///< that live there; the loop's
    OffsetCheckpoint recoveryPoints;
    OffsetCheckpoint highWatermarks;
    OffsetCheckpoint logStarts;
    OffsetCheckpoint cleaned;
    Journal journal;

private:
    std::mutex m_forgetting; ///< held during forget()
    std::mutex m_mutex;      ///< guards m_deleted
    std::vector<TopicPartition> m_deleted;
};

class Lane {
public:
    Lane(Disk& disk, LogRoot& root, std::string directory, bool marksSyncs = false)
        : m_disk(disk)
        , m_root(root)
        , m_directory(std::move(directory))
        , m_mark(marksSyncs ? std::make_unique<SyncMark>() : nullptr) {}

    struct Outcome {
        std::size_t done = 0;    ///< operations that are finished; the rest may be tried again after NoSpace
        Result<void> result;
        bool syncFailed = false; ///< never acknowledge anything again
    };
    Outcome run(std::vector<DiskOp>& ops, bool sync);
    /// The same without a sync, for one that is to come: the system writes from now on, so that it has little left to
    /// do then.
    Outcome runAhead(std::vector<DiskOp>& ops);
    /// What has to wait for a sync of the whole file system.
    struct AfterSync {
        std::map<std::string, bool> puts; ///< written as .tmp; false = it can be done without
        std::set<std::string> removals;
    };
    /// The same without a sync, for a caller that syncs the file system behind it and then does `after`.
    Outcome runForGroup(std::vector<DiskOp>& ops, AfterSync& after);
    /// All that the lane has written is on disk.
    void synced();

private:
    Result<void> perform(MakeLogOp& op);
    Result<void> perform(WriteOp& op);
    Result<void> perform(TruncateOp& op);
    Result<void> perform(PutFileOp& op);
    Result<void> perform(RemoveFilesOp& op);
    Result<void> perform(BarrierOp& op);
    Result<void> perform(RetireOp& op);
    Result<void> perform(SwapOp& op);
    Result<void> perform(CleanOffsetOp& op);
    Result<void> removeStaleCleaned(const SwapOp& op);
    Result<void> syncAll();
    Result<void> syncDirectory();
    /// Passes on the result of a sync, and remembers a failure after which the state of the disk is unknown.
    Result<void> noteSync(Result<void> result);
    /// Removes what `m_toRemove` has, in order, up to the first file that cannot be.
    void removeFiles();
    Result<std::shared_ptr<File>> openForWrite(SegmentFile& file);

    Disk& m_disk;
    LogRoot& m_root;
    std::string m_directory;
    std::unique_ptr<SyncMark> m_mark;                            ///< Only the metadata log has one.
    std::map<std::string, std::shared_ptr<SegmentFile>> m_dirty; ///< by path: segments are synced oldest first
    std::vector<std::string> m_toRemove; ///< oldest first: a hole between segments would look like a torn log
    bool m_removalFails = false;
    bool m_directoryDirty = false;
    bool m_rootDirty = false;
    bool m_syncFailed = false;
    bool m_ahead = false;
    AfterSync* m_after = nullptr; ///< while it runs for a group
};

} // namespace broker::storage
