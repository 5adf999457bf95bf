#pragma once
// The state behind a Log, shared with the flusher (which moves it to disk), the loader and the manager. Loop thread.
//
// logStart <= progress.recoveryPoint() <= progress.durable() <= logEnd; how far a log is on disk: disk_progress.h

#include "embedded-broker/base/scheduler.h"
#include "embedded-broker/storage/batch_header.h"
#include "embedded-broker/storage/cold_reads.h"
#include "embedded-broker/storage/disk_progress.h"
#include "embedded-broker/storage/epoch_cache.h"
#include "embedded-broker/storage/lane.h"
#include "embedded-broker/storage/log.h"
#include "embedded-broker/storage/producer_state.h"
#include "embedded-broker/storage/segment_index.h"
#include "embedded-broker/storage/unverified_bytes.h"

#include <deque>
#include <map>
#include <memory>
#include <optional>
#include <set>

namespace broker::storage {

class Flusher;
class LogChecker;

struct Segment {
    Offset base = 0;
    std::shared_ptr<SegmentFile> file;
    std::uint64_t size = 0;                     ///< bytes, including those not yet written
    OffsetIndex offsets;
    TimeIndex times;
    UnverifiedBytes found;                      ///< of `size`, what was there before this process
    bool indexLoaded = true;                    ///< older segments load theirs when first asked
    bool indexWrong = false;                    ///< its files do not name the batches that are there: made again
    std::uint64_t bytesSinceEntry = 0;
    WallMs maxTimestamp = -1;
    Offset maxTimestampOffset = kNoOffset;      ///< last offset of the batch that has it
    std::optional<WallMs> firstTimestamp;       ///< of the first batch: segment.ms counts from it
    WallMs createdMs = 0;
    WallMs untimedAppendMs = 0; ///< when the last batch without a timestamp was appended
    std::size_t offsetEntriesWritten = 0;
    bool indexDirty = false;                    ///< memory has more than the files
    bool indexWritten = false;                  ///< there are files: Kafka takes a segment without them for a damaged one

    /// What its age counts from. Records without a timestamp count from their append.
    [[nodiscard]] WallMs newestMs() const {
        return maxTimestamp >= 0 ? maxTimestamp : std::max(createdMs, untimedAppendMs);
    }
    [[nodiscard]] std::string path(const std::string& directory, std::string_view suffix) const;
    /// A batch at `position`: index entries every `indexIntervalBytes`, the largest timestamp.
    void note(const BatchHeader& header, std::uint64_t position, std::int64_t indexIntervalBytes);
};

/// Cleaned segments on their way into a log: from the order to the lane until memory follows.
struct SegmentSwap {
    std::shared_ptr<SwapTicket> ticket;
    std::vector<Offset> bases;                  ///< of the segments that go; the new one has the first
    Offset end = 0;                             ///< base of the segment behind them
    std::unique_ptr<Segment> segment;
    std::vector<AbortedTransaction> aborted;    ///< what [bases.front(), end) still has of aborted transactions
    std::function<void(bool swapped)> done;     ///< once; false: cancelled by a cut, nothing has changed
};
/// "00000000000000000042"
std::string offsetFileName(Offset offset);

/// A batch that is in memory, because it is young.
struct HotBatch {
    Offset base = 0;
    Offset next = 0;
    Segment* segment = nullptr;
    std::uint64_t position = 0;
    Slice head; ///< the stamped header, or all of a small batch
    Slice rest;
    [[nodiscard]] std::uint64_t size() const { return head.size() + rest.size(); }
};

/// What every log of a node shares.
struct LogContext {
    Disk& disk;
    Scheduler& scheduler;
    Flusher& flusher;
    std::uint64_t hotTailBytes = 4U << 20;
    std::uint64_t hotBytesAllMax = 256U << 20;
    std::uint64_t hotBytesAll = 0;
    std::uint64_t appendedBytes = 0; ///< to all logs, since the start
    bool synced = true; ///< Durability::Synced
    bool failed = false; ///< a sync failed: nothing is appended any more
    LogChecker* checker = nullptr; ///< null: nobody looks at what was found
    std::uint64_t retired = 0;     ///< how many logs were deleted or set aside
    std::uint64_t lanes = 0; ///< how many there were: keys of the pool that are the same in every run of one history
    ColdReads cold{scheduler};
    std::function<void()> onFirstCommit = [] {}; ///< A log's high watermark has left zero.
};

struct LogCore : std::enable_shared_from_this<LogCore> {
    LogCore(LogContext& sharedContext, LogRoot& inRoot, TopicPartition id, Uuid topic, LogConfig settings);

    // --- who it is
    LogContext& context;
    LogRoot* root;        ///< never null
    LogRoot* journalRoot; ///< whose journal got its latest entries: `root`, except after a move
    TopicPartition tp;
    Uuid topicId;
    LogConfig config;
    std::string directory;
    [[nodiscard]] JournalKey journalKey() const { return {topicId, tp.partition}; }

    // --- what it holds
    Offset logStart = 0;
    Offset logEnd = 0;
    Offset highWatermark = 0;
    std::map<Offset, std::unique_ptr<Segment>> segments; ///< never empty once loaded
    EpochCache epochs;
    ProducerStates producers;
    LeaderEpoch rewindEpoch = 0;                ///< See rewound_log.h.
    std::set<Offset> snapshots;                 ///< offsets of valid producer snapshots, on disk or pending
    std::deque<HotBatch> hot;                   ///< contiguous, ends at logEnd
    std::uint64_t hotBytes = 0;
    Offset endAtCheckpoint = 0;                 ///< logEnd at the last checkpoint
    std::uint64_t bytesSinceState = 0;          ///< appended since its small files were written

    // --- how far it is on disk
    DiskProgress progress;
    Offset announced = 0;                       ///< what the watcher was told
    bool startMoved = false;                    ///< and that he was not: followers want to know
    std::array<bool, 2> journalCounted{false, false}; ///< the flusher knows of progress.journaledEnd()
    std::shared_ptr<Lane> lane;
    std::uint64_t laneKey = 0;
    std::vector<DiskOp> pending;
    std::uint64_t pendingBytes = 0;

    // --- jobs in flight; a cut lowers their ends
    struct InFlight {
        Offset end = 0;
        bool sync = false;
        bool clearsBarrier = false;
        bool lazy = false;
        bool withState = false; ///< epochs, indexes and snapshot of `end` go with it
        bool retires = false;   ///< the log was retired when it began
    };
    std::optional<InFlight> laneJob;
    std::optional<InFlight> journalJob;
    std::optional<InFlight> syncJob;            ///< the file system is being synced, with what was written before
    bool queued = false;                        ///< in the flusher's list of what is not durable
    bool writeBackQueued = false;               ///< in its list of what is not written
    bool writeBackDeferred = false;             ///< in its list of what may wait for more
    bool warm = false;                          ///< in its list of those that hold in memory what is on disk
    std::uint64_t trickle = 0;                  ///< number of the flusher's trickle sync after its last write-back
    bool journalUnsure = false;                 ///< the journal may hold entries of it that nobody was told of
    bool syncWanted = false;                    ///< in its list of lazy syncs
    bool stateWanted = false;                   ///< the next lazy sync also writes epochs, indexes, snapshot: a checkpoint is due
    bool full = false;                          ///< the disk has no space: appends are refused until a retry succeeds
    bool retired = false;                       ///< deleted
    std::string
        remains; ///< the directory that is removed when a retired log's lane is done with it; empty = it is kept
    std::shared_ptr<LogCore> namesake; ///< a retired log whose directory still has this one's name
    std::shared_ptr<std::atomic<bool>> gone = std::make_shared<std::atomic<bool>>(false); ///< the same, for jobs in the pool

    bool highWatermarkLost = false; ///< Its checkpoint was lost, and it has not risen since.

    std::function<void(Offset)> watcher;
    std::function<void()> onChecked;                     ///< a reader that was told to wait may come again
    std::set<std::pair<Offset, std::uint64_t>> checking; ///< segment and byte that the checker looks at for readers
    bool loading = false;                                ///< cold data, for a reader

    // --- compaction (cleaner.h)
    bool gapsAllowed = false;                   ///< allowGaps() has queued its entry.
    std::optional<Offset> cleanOffset;          ///< below it the log is clean: cleaner-offset-checkpoint; nothing = never cleaned
    std::uint64_t cuts = 0;                     ///< rises with each truncation: what a cleaner read before is void
    std::optional<SegmentSwap> swap;            ///< in the lane, or on its way there
    Offset keepTombstonesFrom = std::numeric_limits<Offset>::max(); ///< see Log::keepTombstonesFrom
    bool uncleanable = false;                   ///< a batch in it cannot be read: left alone until the next start

    // --- moving to another log directory (log_mover.h)
    int moves = 0;               ///< under way; it is not compacted meanwhile
    LogRoot* nextRoot = nullptr; ///< set for the last step of a move, during which nothing is written

    // --- steps shared by Log, loader and manager (log_core.cpp)
    [[nodiscard]] Segment& active() { return *segments.rbegin()->second; }
    /// The segment that holds `offset` (the last one whose base is at or below it).
    [[nodiscard]] Segment* segmentOf(Offset offset);
    [[nodiscard]] bool metadataLog() const { return config.metadataLog; }
    /// Nothing of this log may be written: its directory's name is still taken, or it is changing directories.
    [[nodiscard]] bool waitsForName();
    [[nodiscard]] std::uint64_t nonDurableBytes() const;
    /// A path that nothing has had yet: "/data/orders-0.0123abcd...-delete".
    [[nodiscard]] std::string uniqueDirectory(const LogRoot& in, std::string_view suffix);
    /// `target` holds a copy of the directory: reads and pending operations go there from now on. The lane is idle.
    void relocate(LogRoot& target);
    Segment& addSegment(Offset base);
    /// Before a batch of `bytes` whose last offset is `last`.
    [[nodiscard]] bool mustRoll(std::uint64_t bytes, Offset last, WallMs maxTimestamp, WallMs now);
    void rollSegment();
    /// The batch goes to the end of the active segment: sizes, indexes, epochs, producers, hot tail, pending write. Checked before.
    void store(const BatchHeader& header, Slice head, Slice rest, const std::optional<EndMarker>& marker);
    /// The next batch does not follow the last one: it was copied from a compacted log.
    void expectGap();
    /// Comes before the first gap reaches the disk: a start takes a gap for damage unless the log has a clean offset.
    void allowGaps();
    void noteInIndex(Segment& segment, const BatchHeader& header, std::uint64_t position);
    void trimHot();
    void trimHotTo(std::uint64_t allowed);
    void dropHot();
    /// Called at every checkpoint: when nothing was appended since the last one, what is on disk leaves the memory. Returns the bytes that left.
    std::uint64_t dropIdleHot();
    void relaxClosedSegments();                 ///< a descriptor for the active segment only, and for those being read
    void setLogStart(Offset offset);            ///< memory only; drops whole segments below it
    void putIndexFiles(Segment& segment, bool final);
    /// Which of its transactions were aborted: before each snapshot of producers. `cut`: there may be a file that says
    /// too much.
    void putAborted(const Segment& segment, bool cut = false);
    void putEpochs();
    void putSnapshot();
    /// `first`: durably before anything else changes in the directory.
    void removeSegment(Offset base, bool first = false);
    void announce();
    /// Hands a cleaned segment over to the lane. The segments it replaces are whole, synced, closed, and below any cut.
    void beginSwap(SegmentSwap next);
    /// The lane is done with it: memory follows.
    void finishSwap();
    /// Before [from, end) goes: no swap that touches it is left. May block for the few renames of one that has begun.
    Result<void> settleSwapAbove(Offset from);
    /// Drops whole segments below the log's start; those that are being swapped wait.
    void dropSegmentsBelowStart();
    /// Small files that must be there before the recovery point passes what is in memory now.
    void putStateForSync();

    // --- reading files (log_reader.cpp); these block for cold data, except inside ColdReads::attempt
    Result<void> loadIndex(Segment& segment);
    /// How many bytes at the start of the segment are read from its file.
    [[nodiscard]] std::uint64_t bytesInFile(const Segment& segment) const;
    /// False: the files do not fit the segment.
    Result<bool> readIndexFiles(Segment& segment);
    Result<void> rebuildIndex(Segment& segment);
    /// Position of the first batch that ends above `offset`, and its header; nothing at the end of the segment.
    struct Located {
        std::uint64_t position = 0;
        BatchHeader header;
    };
    /// What to do if the index and a batch disagree. A rebuild loses the entries behind a damaged header.
    enum class OnMismatch : std::uint8_t { RebuildIndex, Fail };
    Result<std::optional<Located>> locate(Segment& segment, Offset offset,
                                          OnMismatch onMismatch = OnMismatch::RebuildIndex);
    /// The same for those who hand the bytes on: only where they are known to be right. Busy: they are being looked at,
    /// and onChecked() says when; Corrupt: they are damaged.
    Result<std::optional<Located>> locateRight(Segment& segment, Offset offset);
    /// Walks [position, segment end) header by header; `each` returns false to stop.
    Result<void> scan(Segment& segment, std::uint64_t position, const std::function<bool(const BatchHeader&, std::uint64_t)>& each);
    /// Whole bytes of a segment, from memory where the file does not have them yet.
    Result<Slice> readRange(Segment& segment, std::uint64_t position, std::uint64_t length);
    /// Calls `each` with the header of every batch of [from, to) and where it lies; stops when it returns false.
    Result<void> walk(Offset from, Offset to, const std::function<bool(const BatchHeader&, Segment&, std::uint64_t)>& each);
    Result<void> applyBatches(ProducerStates& states, Offset from, Offset to);
    /// From the newest snapshot at or below `end`, and the batches behind it.
    Result<ProducerStates> producersAt(Offset end);
    Result<void> rebuildProducers(Offset end);
    /// The caller knows that no batch below `end` has an epoch above `highest`. If the last cached epoch is above it
    /// while that epoch's first batch is not, leader-epoch-checkpoint was damaged. Returns whether it was corrected.
    bool lowerLastEpoch(LeaderEpoch highest, Offset end);
    /// The last entry of its time index is about the batch that it names.
    bool namesLargestTimestamp(Segment& segment);
    /// Recomputes maxTimestamp from the time index and what follows its last entry.
    Result<void> refreshMaxTimestamp(Segment& segment);
};

} // namespace broker::storage
