#pragma once
// Moves what logs collected in memory to disk, off the loop: group commit. Loop thread.
//
// Per turn, the logs that have something to make durable are divided:
//   direct      one lane job each: write the segment, fdatasync it. For few logs, for much data, for the metadata
//               log, after a cut
//   journal     one job for all others of a log directory: their batches into its journal, one fdatasync; the
//               segments get them by write-back
// One job of a log's lane runs at a time, and one job of each journal; what arrives meanwhile goes into the next.
//   write-back  every writeBackInterval: pending operations of all logs, without sync. Small appends that the journal
//               has wait for their turn, from an eighth of writeBackDelay up to all of it: with thousands of
//               partitions most writes to segments would be of one batch, and cost more than all else
//   lazy sync   when a journal file is full, and before a checkpoint: write-back and fdatasync, a few logs at a time;
//               for many logs one sync of the file system, which costs a fraction (flusher_group.cpp). Acknowledgements
//               go on through the journal meanwhile. A disk that gets some thousand writes at once keeps the journal
//               waiting for 100 ms and more. So with patience a full journal file waits until its logs are written back
//               in their own time, and the sync finds hardly anything to do
//   trickle     each write leaves the file system an inode and often a block of extents to write later. Those of
//               thousands of logs at once keep the journal waiting for half a second, so the file system is synced
//               after every few hundred logs. Nothing relies on these syncs
//   memory      what waits for its turn does so in memory, within the limit for all logs: beyond it what is on disk
//               leaves first, and then whoever has waited longest is written

#include "embedded-broker/base/file_system.h"
#include "embedded-broker/base/scheduler.h"
#include "embedded-broker/storage/log_core.h"

#include <array>
#include <deque>
#include <functional>
#include <list>
#include <memory>
#include <mutex>
#include <utility>
#include <vector>

namespace broker::storage {

struct FlusherOptions {
    Duration writeBackInterval = milliseconds(50);
    Duration writeBackDelay{0}; ///< longest wait of batches that the journal has; they are read from memory meanwhile
    Duration writeBackPace = milliseconds(1);       ///< from one log that can wait to the next
    std::uint64_t deferBytesMax = 64U << 10;        ///< pending bytes of a log from which on nothing is gained by more
    std::size_t directLogsMax = 2;                  ///< up to so many logs a turn are synced in their own files
    std::uint64_t directBytes = 256U << 10;         ///< from so many bytes on a log is always synced in its own file
    std::uint64_t writeBackBytes = 2U << 20;        ///< pending bytes of a log that do not wait for the interval
    std::size_t lazySyncsAtOnce = 2;
    std::size_t groupLogsMin = 24; ///< from so many logs on that wait for a lazy sync, they get one together
    std::size_t trickleLogs = 256; ///< written since the file system was last synced
    /// From the start of one journal job to the start of the next, on average: what comes meanwhile shares a sync. A
    /// busy broker would otherwise sync as often as its disk can, and the syncs would take the processor from the
    /// appends.
    Duration journalGap{0};
};

class Flusher {
public:
    Flusher(Scheduler& scheduler, DiskPool& pool, FlusherOptions options);
    ~Flusher();
    void setContext(LogContext& context) { m_context = &context; }
    void onFatal(std::function<void(const Error&)> handler) { m_onFatal = std::move(handler); }

    /// `log` has batches above its durable end, or operations pending that nothing waits for.
    void changed(LogCore& log);
    /// When there is time: write and sync what the log has now; its recovery point follows. With `state`, also what lets a start
    /// trust that point: epochs, indexes, producer snapshot.
    void wantSync(LogCore& log, bool state);
    [[nodiscard]] bool lazySyncsPending() const { return !m_lazy.empty() || m_lazyRunning > 0; }
    void onLazySyncsDone(std::function<void()> handler) { m_onLazyDone = std::move(handler); }
    /// The journal from which a crash now would replay entries of `log`, needed or not: a cut must make it forget them
    /// first. Null when there is none.
    [[nodiscard]] Journal* journalWith(const LogCore& log);
    /// A job of `log`'s lane that must run though nobody waits for it (delete, stray). The log stays alive until it is done.
    void retire(LogCore& log);
    /// A new log waits for the name of this retired one: it goes before the others.
    void hurry(LogCore& log);
    /// Called when the lane of a retired log has nothing left to do.
    void onRetired(std::function<void(LogCore&)> handler) { m_onRetired = std::move(handler); }
    /// Blocking: until the swap of `log` that has begun is over.
    void completeSwap(LogCore& log);
    /// `log` may be written again after a move.
    void resume(LogCore& log);
    /// The state of the disk is unknown: nothing is written or acknowledged any more.
    void fatal(const Error& error);
    /// Runs `work` in the pool and `done` on the loop; drain() waits for it.
    void runInPool(std::uint64_t key, Task work, Task done);

    /// Blocking: finishes all jobs, then writes and syncs every log of `logs`. Fails when one cannot be.
    Result<void> drain(const std::vector<std::shared_ptr<LogCore>>& logs);
    /// Nothing queued runs any more; for a manager that is destroyed without a clean stop.
    void abandon();

private:
    /// A pool job that a blocking stop can run or finish by itself.
    struct Job {
        std::mutex mutex; ///< guards `ran`; held while work runs
        bool ran = false;
        bool finished = false; ///< loop thread only
        Task work;
        Task done;
        std::list<std::shared_ptr<Job>>::iterator place; ///< in m_jobs
    };
    /// What the loop knows of the journal of one log directory.
    struct JournalUse {
        LogRoot* root = nullptr;
        std::array<std::vector<std::weak_ptr<LogCore>>, 2> logs; ///< got entries in this file since it was begun
        std::array<std::size_t, 2> needed{0, 0};                 ///< so many logs still need this file
        std::array<std::uint64_t, 2> generations{0, 0};
        int file = 0;            ///< the one in use
        Instant began{};         ///< of that file
        std::uint64_t end = 0;   ///< of that file
        Instant next{};          ///< the next job does not start before
        std::uint64_t bytes = 0; ///< written since the next file got zeros
        TimerId timer = 0;
        TimerId releaseTimer = 0;
        bool begun = false;
        bool busy = false;
        bool fillRunning = false; ///< or was until a moment ago
    };
    JournalUse& journalOf(LogRoot& root);
    void cancelTimers();

    void submit(std::uint64_t key, Task work, Task done);
    void runNow(const std::shared_ptr<Job>& job);
    void finish(const std::shared_ptr<Job>& job);

    void scheduleTurn();
    void turn();
    void startLane(LogCore& log, bool sync, bool lazy = false);
    [[nodiscard]] static bool laneMayRun(LogCore& log);
    /// Makes small appends to logs of one directory durable: in its journal, or in their own files.
    void commitSmall(JournalUse& journal, std::vector<std::shared_ptr<LogCore>> logs);
    [[nodiscard]] bool journalWaits(JournalUse& journal);
    void startJournalFill(JournalUse& journal);
    void startJournal(JournalUse& journal, std::vector<std::shared_ptr<LogCore>> logs);
    void startRetirements();
    void startWriteBack();
    void startLazySyncs();
    struct Group;
    /// Takes what waits for a lazy sync, if it is many and the disk can do that. False: one at a time.
    bool startGroup();
    void runGroup(Group& group) const;
    void startTrickle();
    void watchFileSystem(const LogRoot& root);
    [[nodiscard]] std::shared_ptr<FileSystem> fileSystemOf(const LogRoot& root) const;
    /// A sync failed, and will not say so again: from now on each file is asked.
    void distrust(const std::shared_ptr<FileSystem>& fileSystem);
    /// Journal file `slot` is full.
    void wantRelease(JournalUse& journal, std::size_t slot);
    /// One sync of the file system for the logs that still need journal file `slot`, with what is written of them.
    void syncWritten(JournalUse& journal, std::size_t slot);
    void syncWritten(const std::shared_ptr<FileSystem>& fileSystem, std::vector<std::shared_ptr<LogCore>> logs);
    void laneDone(LogCore& log, Lane::Outcome outcome, std::vector<DiskOp> ops);
    void journalDone(JournalUse& journal, const std::vector<std::shared_ptr<LogCore>>& logs,
                     const Result<Journal::Place>& place);
    void enqueue(LogCore& log);
    void armRetry();
    void retryFull();
    /// Counts in which journal files `log` has entries that its segments lack.
    void countJournaled(LogCore& log);
    void releaseJournalFiles();
    /// Whether the pending operations of `log` may wait for more: appends that the journal keeps safe, and nothing
    /// else.
    [[nodiscard]] bool mayWait(const LogCore& log) const;
    void wantWriteBack(LogCore& log);
    void armWriteBack(Instant when);
    /// After each change of what `log` has written or synced: what memory need not keep goes, the rest can go when
    /// there is too much.
    void trimHot(LogCore& log);
    void makeRoom();
    /// Drops what is on disk too, until at most `bytes` are in memory.
    void dropWritten(std::uint64_t bytes);
    /// While much is in memory, it looks every second whether the load is over, and then gives that memory back.
    void watchLoad();
    /// Bytes in memory beyond the limit, and not on their way to the disk yet.
    [[nodiscard]] std::uint64_t tooMuchWaiting() const;
    void takeDueWriteBacks();

    Scheduler& m_scheduler;
    DiskPool& m_pool;
    FlusherOptions m_options;
    LogContext* m_context = nullptr;
    std::function<void(const Error&)> m_onFatal;
    std::function<void()> m_onLazyDone;
    std::function<void(LogCore&)> m_onRetired;

    std::vector<std::shared_ptr<LogCore>> m_queue;      ///< have something that is not durable
    std::vector<std::shared_ptr<LogCore>> m_writeBacks; ///< have operations pending
    std::deque<std::pair<Instant, std::shared_ptr<LogCore>>> m_deferred; ///< and these some that may wait until then
    std::deque<std::shared_ptr<LogCore>> m_retirements;                  ///< wait for their turn to go
    std::size_t m_retirementsRunning = 0;
    std::list<std::shared_ptr<LogCore>> m_lazy;         ///< want a sync
    std::list<JournalUse> m_journals;
    std::vector<std::pair<const LogRoot*, std::shared_ptr<FileSystem>>>
        m_fileSystems; ///< null: none that can be synced as a whole
    bool m_groupRunning = false;
    bool m_lazyPosted = false;
    std::size_t m_lazyRunning = 0;
    bool m_turnPosted = false;
    bool m_draining = false;
    bool m_diskFullLogged = false; ///< that the disk is full, since it was not
    TimerId m_writeBackTimer = 0;
    Instant m_writeBackAt{};                   ///< when it fires
    std::deque<std::weak_ptr<LogCore>> m_warm; ///< have batches in memory that are on disk, too
    std::uint64_t m_writingBack = 0;           ///< bytes of the write-backs under way
    Duration m_writeBackDelayMin;              ///< shorter while journal files are soon full
    Duration m_writeBackDelayMax;              ///< shorter while they could not grow to hold so much
    std::uint64_t m_trickle = 1;
    std::size_t m_trickleLogs = 0;
    bool m_trickleRunning = false;
    Instant m_lastDue{}; ///< the latest turn that was given to a log that can wait
    TimerId m_retryTimer = 0;
    TimerId m_loadTimer = 0;
    std::list<std::shared_ptr<Job>> m_jobs;
    std::shared_ptr<Flusher*> m_self; ///< emptied at destruction: late callbacks find nothing
};

} // namespace broker::storage
