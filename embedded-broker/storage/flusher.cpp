#include "embedded-broker/storage/flusher.h"

#include "embedded-broker/base/log.h"
#include "embedded-broker/base/out_of_descriptors.h"
#include "embedded-broker/storage/pool_keys.h"

#include <algorithm>
#include <fmt/format.h>
#include <utility>

namespace broker::storage {
namespace {

constexpr Duration kFullRetry = milliseconds(500);
constexpr Duration kDeferredStep = milliseconds(20); // a few writes at a time, for the sake of the journal's
constexpr std::size_t kNewLogsAtOnce = 128;          // likewise: each is a directory and two files
constexpr std::size_t kRetirementsAtOnce = 2;        // the journal's jobs would queue behind thousands of them
constexpr std::size_t kJournalLogBytesExtra = 256; // headers and a Create entry

} // namespace

Flusher::Flusher(Scheduler& scheduler, DiskPool& pool, FlusherOptions options)
    : m_scheduler(scheduler)
    , m_pool(pool)
    , m_options(options)
    , m_writeBackDelayMin(options.writeBackDelay / 8)
    , m_writeBackDelayMax(options.writeBackDelay)
    , m_self(std::make_shared<Flusher*>(this)) {}

Flusher::~Flusher() {
    abandon();
    *m_self = nullptr;
}

// --- jobs -----------------------------------------------------------------------------------------------------------

void Flusher::submit(std::uint64_t key, Task work, Task done) {
    auto job = std::make_shared<Job>();
    job->work = std::move(work);
    job->done = std::move(done);
    job->place = m_jobs.insert(m_jobs.end(), job);
    m_pool.submit(
        key,
        [job] {
            const std::lock_guard lock(job->mutex);
            if (!std::exchange(job->ran, true))
                job->work();
        },
        [job, self = m_self] {
            if (*self)
                (*self)->finish(job);
        });
}

void Flusher::runNow(const std::shared_ptr<Job>& job) {
    const std::lock_guard lock(job->mutex); // waits while a thread of the pool is in it
    if (!std::exchange(job->ran, true))
        job->work();
}

void Flusher::finish(const std::shared_ptr<Job>& job) {
    if (std::exchange(job->finished, true))
        return;
    auto done = std::move(job->done);
    job->work = nullptr;
    m_jobs.erase(job->place);
    done();
}

void Flusher::runInPool(std::uint64_t key, Task work, Task done) {
    submit(key, std::move(work), std::move(done));
}

void Flusher::cancelTimers() {
    m_scheduler.cancel(std::exchange(m_writeBackTimer, 0));
    m_scheduler.cancel(std::exchange(m_retryTimer, 0));
    m_scheduler.cancel(std::exchange(m_loadTimer, 0));
    for (auto& journal : m_journals) {
        m_scheduler.cancel(std::exchange(journal.timer, 0));
        m_scheduler.cancel(std::exchange(journal.releaseTimer, 0));
    }
}

void Flusher::abandon() {
    cancelTimers();
    for (const auto& job : m_jobs) {
        const std::lock_guard lock(job->mutex);
        job->ran = true;
        job->finished = true;
        job->work = nullptr;
        job->done = nullptr;
    }
    m_jobs.clear();
    m_queue.clear();
    m_writeBacks.clear();
    m_deferred.clear();
    m_retirements.clear();
    m_lazy.clear();
}

void Flusher::fatal(const Error& error) {
    if (std::exchange(m_context->failed, true))
        return;
    log::notice("storage",
                "a critical write failed: {}; this node is exiting and will recover from its disk when restarted",
                error.message);
    if (m_onFatal)
        m_onFatal(error);
}

// --- what is to be done ---------------------------------------------------------------------------------------------

void Flusher::enqueue(LogCore& log) {
    if (!std::exchange(log.queued, true))
        m_queue.push_back(log.shared_from_this());
}

void Flusher::changed(LogCore& log) {
    if (m_context->failed)
        return;
    watchFileSystem(*log.root);
    countJournaled(log); // after a cut
    if (auto& journal = journalOf(*log.root); !journal.begun && m_context->synced && !log.metadataLog()) {
        // There will be records. They find a file with zeros in it; who comes sooner waits for the first megabyte.
        journal.begun = journal.busy = true;
        submit(
            keyOf(PoolKey::JournalFill), [root = log.root] { root->journal.fillAhead(); },
            [this, &journal] {
                journal.busy = false;
                if (!m_queue.empty())
                    scheduleTurn();
            });
    }
    if (log.progress.durable() < log.logEnd || log.progress.barrierNeeded()) {
        enqueue(log);
        scheduleTurn();
    }
    if (!log.pending.empty() && !log.writeBackQueued)
        wantWriteBack(log);
    if (m_context->hotBytesAll > m_context->hotBytesAllMax)
        makeRoom();
    watchLoad();
}

void Flusher::wantWriteBack(LogCore& log) {
    const auto now = m_scheduler.now();
    if (!mayWait(log)) {
        log.writeBackQueued = true;
        m_writeBacks.push_back(log.shared_from_this());
        armWriteBack(now + m_options.writeBackInterval);
    } else if (!std::exchange(log.writeBackDeferred, true)) {
        m_lastDue = std::max(now + std::max(m_options.writeBackInterval, m_writeBackDelayMin),
                             std::min(m_lastDue + m_options.writeBackPace, now + m_writeBackDelayMax));
        m_deferred.emplace_back(m_lastDue, log.shared_from_this());
        armWriteBack(m_deferred.front().first);
    }
}

bool Flusher::mayWait(const LogCore& log) const {
    if (m_options.writeBackDelay == Duration{0} || !m_context->synced || log.metadataLog() ||
        log.pendingBytes >= m_options.deferBytesMax)
        return false;
    // Appends that follow each other are one operation.
    const auto* write = log.pending.size() == 1 ? std::get_if<WriteOp>(&log.pending.front()) : nullptr;
    return write != nullptr && !write->creates;
}

void Flusher::retire(LogCore& log) {
    m_retirements.push_back(log.shared_from_this());
    scheduleTurn();
}

void Flusher::hurry(LogCore& log) {
    m_retirements.push_front(log.shared_from_this()); // its earlier place finds nothing to do
    scheduleTurn();
}

void Flusher::startRetirements() {
    while (!m_retirements.empty() && !m_context->failed && (m_retirementsRunning < kRetirementsAtOnce || m_draining)) {
        const auto log = std::move(m_retirements.front());
        m_retirements.pop_front();
        if (log->queued || (log->pending.empty() && !log->laneJob))
            continue; // it had other business with the disk, and goes with that
        if (!log->full && laneMayRun(*log))
            startLane(*log, false);
        else
            enqueue(*log);
    }
}

void Flusher::resume(LogCore& log) {
    if (!log.retired)
        changed(log);
    scheduleTurn();
    startLazySyncs();
}

void Flusher::wantSync(LogCore& log, bool state) {
    watchFileSystem(*log.root);
    log.stateWanted = log.stateWanted || state;
    if (std::exchange(log.syncWanted, true))
        return;
    m_lazy.push_back(log.shared_from_this());
    if (m_draining || std::exchange(m_lazyPosted, true))
        return;
    m_scheduler.post([self = m_self] { // those of one turn go together
        if (!*self)
            return;
        (*self)->m_lazyPosted = false;
        (*self)->startLazySyncs();
    });
}

void Flusher::scheduleTurn() {
    if (m_draining || std::exchange(m_turnPosted, true))
        return;
    m_scheduler.post([self = m_self] {
        if (*self)
            (*self)->turn();
    });
}

void Flusher::armWriteBack(Instant when) {
    if (m_draining || (m_writeBackTimer != 0 && m_writeBackAt <= when))
        return;
    m_scheduler.cancel(m_writeBackTimer);
    m_writeBackAt = when;
    m_writeBackTimer = m_scheduler.at(when, [self = m_self] {
        if (!*self)
            return;
        (*self)->m_writeBackTimer = 0;
        (*self)->startWriteBack();
    });
}

bool Flusher::laneMayRun(LogCore& log) {
    // A Fresh entry must come after the entries that are being written now.
    return !log.laneJob && !(log.journalJob && (log.progress.barrierNeeded() || log.retired)) && !log.waitsForName();
}

void Flusher::turn() {
    m_turnPosted = false;
    if (m_context->failed)
        return;
    startRetirements();
    std::vector<std::shared_ptr<LogCore>> soft;
    for (auto& log : std::exchange(m_queue, {})) {
        log->queued = false;
        const bool waits = log->progress.durable() < log->logEnd || log->progress.barrierNeeded();
        if (log->retired || log->full) {
            if (!log->full && laneMayRun(*log))
                startLane(*log, false);
            else
                enqueue(*log); // a full one also when the journal has it all: retryFull() looks for it here
        } else if (!waits) {
            continue;
        } else if (!m_context->synced && !log->metadataLog()) {
            log->progress.takenForDurable(log->logEnd);
            log->announce();
        } else if (log->waitsForName() || log->journalJob ||
                   (log->laneJob && log->laneJob->sync && !log->laneJob->lazy)) {
            enqueue(*log); // the end of that job brings the next turn
        } else if (log->metadataLog() || log->progress.barrierNeeded() || log->pendingBytes >= m_options.directBytes) {
            if (log->laneJob)
                enqueue(*log);
            else
                startLane(*log, true);
        } else {
            journalOf(*log->root); // it may have just moved there
            soft.push_back(std::move(log));
        }
    }
    for (auto& journal : m_journals) {
        std::vector<std::shared_ptr<LogCore>> logs;
        for (auto& log : soft)
            if (log && log->root == journal.root)
                logs.push_back(std::exchange(log, nullptr));
        if (!logs.empty())
            commitSmall(journal, std::move(logs));
    }
}

void Flusher::commitSmall(JournalUse& journal, std::vector<std::shared_ptr<LogCore>> logs) {
    std::uint64_t bytes = 0;
    for (const auto& log : logs)
        bytes += log->nonDurableBytes() + kJournalLogBytesExtra;
    const bool room = !journal.busy && journal.root->journal.hasRoom(bytes);
    if (!journal.busy && (logs.size() <= m_options.directLogsMax || !room)) {
        std::vector<std::shared_ptr<LogCore>> busy; // their segments are being written back
        for (auto& log : logs) {
            if (log->laneJob)
                busy.push_back(std::move(log));
            else
                startLane(*log, true);
        }
        logs = std::move(busy);
    }
    if (logs.empty())
        return;
    if (room && !journalWaits(journal)) {
        startJournal(journal, std::move(logs));
    } else {
        for (const auto& log : logs)
            enqueue(*log);
    }
}

// --- lanes ----------------------------------------------------------------------------------------------------------

void Flusher::startLane(LogCore& log, bool sync, bool lazy) {
    const bool state = lazy && std::exchange(log.stateWanted, false);
    if (state)
        log.putStateForSync();
    log.laneJob = LogCore::InFlight{log.logEnd, sync, log.progress.barrierNeeded(), lazy, state, log.retired};
    m_retirementsRunning += log.retired ? 1 : 0;
    log.pendingBytes = 0;
    struct Work {
        std::vector<DiskOp> ops;
        Lane::Outcome outcome;
    };
    auto work = std::make_shared<Work>();
    work->ops = std::exchange(log.pending, {});
    submit(
        log.laneKey, [work, lane = log.lane, sync] { work->outcome = lane->run(work->ops, sync); },
        [this, work, log = log.shared_from_this()] { laneDone(*log, std::move(work->outcome), std::move(work->ops)); });
}

void Flusher::laneDone(LogCore& log, Lane::Outcome outcome, std::vector<DiskOp> ops) {
    const auto job = *log.laneJob;
    log.laneJob.reset();
    if (job.lazy)
        --m_lazyRunning;
    m_retirementsRunning -= job.retires ? 1 : 0;
    if (!m_retirements.empty())
        scheduleTurn();
    if (!outcome.result) {
        // A deleted log has nothing that could be lost, whatever its disk says; but the journal is everybody's.
        if (outcome.syncFailed || (!log.retired && outcome.result.error().code != ErrorCode::NoSpace)) {
            fatal(outcome.result.error());
            return;
        }
        // Nothing of it was acknowledged or is lost: the operations stay, in order, and are tried again.
        if (!std::exchange(log.full, true)) {
            const bool descriptors = isOutOfReach(outcome.result.error());
            const bool isHeld = isHeldByOthers(outcome.result.error());
            if (log.retired)
                log::warning("storage", "{} was deleted, but its directory still exists; will retry: {}", log.directory,
                             outcome.result.error().message);
            else if (isHeld)
                log::notice("storage", "writes to {} are paused until another program closes a file: {}", log.directory,
                            outcome.result.error().message);
            else
                log::warning("storage", "{} cannot accept records until {} is available: {}", log.directory,
                             descriptors ? "a file descriptor" : "disk space", outcome.result.error().message);
            if (!log.retired && !isHeld && !std::exchange(m_diskFullLogged, true)) // of thousands of partitions once
                log::notice(
                    "storage", "{}: {}",
                    descriptors
                        ? "too many files are open; writes are paused until some are closed"
                        : "the disk is full or over quota; nothing will be acknowledged until space is available",
                    outcome.result.error().message);
        }
        ops.erase(ops.begin(), ops.begin() + static_cast<std::ptrdiff_t>(outcome.done));
        if (!log.remains.empty() &&
            std::ranges::none_of(ops, [](const auto& op) { return std::holds_alternative<RetireOp>(op); }))
            ops.clear(); // it was deleted meanwhile
        std::ranges::move(log.pending, std::back_inserter(ops));
        log.pending = std::move(ops);
        log.stateWanted = log.stateWanted || job.withState;
        armRetry();
        enqueue(log);
        return;
    }
    if (std::exchange(log.full, false) && !log.retired) {
        log::info("storage", "{} is accepting records again", log.directory);
        m_diskFullLogged = false;
    }
    log.progress.segmentsWritten(job.end);
    if (!log.retired)
        log.finishSwap();
    if (job.sync) {
        if (log.progress.emptying() && job.clearsBarrier && !log.metadataLog())
            m_context->onFirstCommit();
        log.progress.segmentsSynced(job.end, job.clearsBarrier, job.withState);
        log.relaxClosedSegments();
    }
    if (log.retired)
        log.progress.journalForgotten();
    countJournaled(log);
    if (job.sync || log.retired)
        releaseJournalFiles();
    trimHot(log);
    log.announce();
    if (!log.retired)
        changed(log);
    else if (log.pending.empty() && m_onRetired)
        m_onRetired(log);
    if (!m_queue.empty())
        scheduleTurn();
    startLazySyncs();
    if (job.lazy && !lazySyncsPending() && m_onLazyDone)
        m_onLazyDone();
}

void Flusher::armRetry() {
    if (m_retryTimer != 0 || m_draining)
        return;
    m_retryTimer = m_scheduler.after(kFullRetry, [self = m_self] {
        if (*self)
            (*self)->retryFull();
    });
}

void Flusher::retryFull() {
    m_retryTimer = 0;
    for (const auto& log : std::vector(m_queue)) {
        if (!log->full)
            continue;
        if (laneMayRun(*log))
            startLane(*log, !log->retired);
        else
            armRetry();
    }
}

void Flusher::takeDueWriteBacks() {
    const auto now = m_scheduler.now();
    auto excess = tooMuchWaiting();
    for (; !m_deferred.empty() && (m_deferred.front().first <= now || excess > 0); m_deferred.pop_front()) {
        auto& log = m_deferred.front().second;
        log->writeBackDeferred = false;
        if (log->pending.empty() || std::exchange(log->writeBackQueued, true))
            continue;
        excess -= std::min(excess, log->pendingBytes);
        m_writeBacks.push_back(std::move(log));
    }
    if (!m_deferred.empty())
        armWriteBack(std::max(m_deferred.front().first, now + kDeferredStep));
}

void Flusher::startWriteBack() {
    if (m_context->failed)
        return;
    takeDueWriteBacks();
    struct Item {
        std::shared_ptr<LogCore> log;
        std::vector<DiskOp> ops;
        bool ahead = false;
        Lane::Outcome outcome;
    };
    auto items = std::make_shared<std::vector<Item>>();
    std::uint64_t bytes = 0;
    std::size_t newLogs = 0;
    for (auto& log : std::exchange(m_writeBacks, {})) {
        log->writeBackQueued = false;
        if (log->pending.empty() || log->full || log->retired)
            continue;
        if (!laneMayRun(*log) ||
            (std::holds_alternative<MakeLogOp>(log->pending.front()) && ++newLogs > kNewLogsAtOnce)) {
            log->writeBackQueued = true;
            m_writeBacks.push_back(std::move(log));
            continue;
        }
        log->laneJob = LogCore::InFlight{log->logEnd, false, false, false, false};
        const bool ahead = mayWait(*log);
        bytes += std::exchange(log->pendingBytes, 0);
        auto ops = std::exchange(log->pending, {});
        items->push_back({std::move(log), std::move(ops), ahead, {}});
    }
    if (!m_writeBacks.empty())
        armWriteBack(m_scheduler.now() + m_options.writeBackInterval);
    if (items->empty())
        return;
    m_writingBack += bytes;
    submit(
        keyOf(PoolKey::WriteBack),
        [items] {
            for (auto& item : *items)
                item.outcome = item.ahead ? item.log->lane->runAhead(item.ops) : item.log->lane->run(item.ops, false);
        },
        [this, items, bytes] {
            m_writingBack -= bytes;
            for (auto& item : *items) {
                if (std::exchange(item.log->trickle, m_trickle) != m_trickle)
                    ++m_trickleLogs;
                laneDone(*item.log, std::move(item.outcome), std::move(item.ops));
            }
            startTrickle();
        });
}

void Flusher::startLazySyncs() {
    if (m_groupRunning || (m_lazy.size() >= m_options.groupLogsMin && startGroup()))
        return;
    for (auto at = m_lazy.begin(); at != m_lazy.end() && m_lazyRunning < m_options.lazySyncsAtOnce && !m_context->failed;) {
        const auto log = *at;
        if (log->retired) {
            log->syncWanted = false;
            at = m_lazy.erase(at);
        } else if (log->full || !laneMayRun(*log)) {
            ++at;
        } else {
            log->syncWanted = false;
            at = m_lazy.erase(at);
            ++m_lazyRunning;
            startLane(*log, true, true);
        }
    }
}

void Flusher::completeSwap(LogCore& log) {
    while (log.swap && !log.retired && !m_context->failed && !log.full) {
        if (!log.laneJob && !log.pending.empty() && laneMayRun(log))
            startLane(log, false);
        if (m_jobs.empty())
            return;
        const auto job = m_jobs.front();
        runNow(job);
        finish(job);
    }
}

// --- stopping -------------------------------------------------------------------------------------------------------

Result<void> Flusher::drain(const std::vector<std::shared_ptr<LogCore>>& logs) {
    m_draining = true;
    cancelTimers();
    for (const auto& log : std::exchange(m_lazy, {}))
        log->syncWanted = false;
    startRetirements();
    for (int round = 0;; ++round) {
        while (!m_jobs.empty()) {
            const auto job = m_jobs.front();
            runNow(job);
            finish(job);
        }
        if (m_context->failed)
            return fail(ErrorCode::IoError, "the disk failed: see the log");
        for (const auto& log : std::vector(m_queue)) {
            // What a stop cannot move away is set aside by the next start.
            if (log->retired && !log->pending.empty() && !(log->full && round > 1) && laneMayRun(*log))
                startLane(*log, false);
        }
        std::vector<std::shared_ptr<LogCore>> dirty;
        for (const auto& log : logs) {
            if (log->retired || log->laneJob ||
                (log->pending.empty() && log->progress.recoveryPoint() >= log->logEnd &&
                 !log->progress.barrierNeeded()))
                continue;
            if (log->waitsForName()) {
                if (m_jobs.empty() && log->logEnd > log->logStart)
                    return fail(ErrorCode::IoError,
                                fmt::format("{} cannot be created: the deleted partition's directory is in the way",
                                            log->directory));
                continue;
            }
            if (log->full && round > 1)
                return fail(ErrorCode::NoSpace,
                            "the disk is full, or too many files are open: not everything could be written");
            dirty.push_back(log);
        }
        if (round == 0 && dirty.size() >= m_options.groupLogsMin) {
            for (const auto& log : dirty)
                wantSync(*log, false);
            startLazySyncs();
            continue; // who is left comes by itself
        }
        for (const auto& log : dirty)
            startLane(*log, true);
        if (m_jobs.empty())
            return {};
    }
}

} // namespace broker::storage
