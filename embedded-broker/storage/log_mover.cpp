#include "embedded-broker/storage/log_mover.h"

#include "embedded-broker/base/log.h"
#include "embedded-broker/base/out_of_descriptors.h"
#include "embedded-broker/storage/pool_keys.h"

#include <algorithm>
#include <limits>
#include <utility>

namespace broker::storage {
namespace {

constexpr std::uint64_t kMoveStepBytesMin = 64U << 10;
constexpr std::uint64_t kMoveStepBytesMax = 4U << 20;
constexpr Duration kMoveLanePoll = milliseconds(2);
constexpr Duration kMovePauseMax = milliseconds(100);

/// The directory exists, and no truncation or compaction is still on its way to the files.
bool filesOnlyGrow(const LogCore& log) {
    const auto reshapes = [](const DiskOp& op) {
        return std::holds_alternative<MakeLogOp>(op) || std::holds_alternative<BarrierOp>(op) ||
               std::holds_alternative<TruncateOp>(op);
    };
    // A log's first job makes its directory. Without durability, `progress` does not tell what a running job does.
    const bool jobMayReshape =
        log.laneJob && (!log.context.synced || log.progress.createPending() || log.progress.written() == 0);
    return !log.swap && !log.progress.barrierNeeded() && !jobMayReshape && std::ranges::none_of(log.pending, reshapes);
}

} // namespace

Result<void> retireMovedOriginal(Disk& disk, const TopicPartition& tp, LogRoot& source, const LogRoot& target,
                                 const std::string& remains) {
    const std::string name = "/" + directoryName(tp);
    TRY(disk.syncDirectory(target.path));
    if (const auto forgotten = source.forget(tp); !forgotten) // a full disk is a good reason to move
        log::warning("storage", "checkpoints: {}", forgotten.error().message);
    if (!disk.exists(remains)) // else an earlier attempt got this far
        TRY(disk.rename(source.path + name, remains));
    TRY(disk.syncDirectory(source.path));
    static_cast<void>(disk.remove(target.path + name + kMovedMarker)); // else the next move does
    return {};
}

void LogMover::move(const std::shared_ptr<LogCore>& log, LogRoot& target, std::string future) {
    for (Move& earlier : m_moves) {
        if (earlier.log != log || earlier.cancelled)
            continue;
        if (earlier.target == &target)
            return future.empty() ? void() : m_removals.remove(std::move(future));
        earlier.cancelled = true;
    }
    if (log->root == &target && log->nextRoot == nullptr && future.empty())
        return;
    ++log->moves;
    ++log->cuts; // ends a compaction under way
    m_moves.push_back({log, &target, future.empty() ? log->uniqueDirectory(target, "-future") : std::move(future)});
    advanceAfter({});
}

void LogMover::setRate(std::int64_t bytesPerSecond, Duration burst) {
    const auto rate = static_cast<double>(bytesPerSecond);
    if (bytesPerSecond == std::numeric_limits<std::int64_t>::max())
        m_throttle.reset();
    else if (!m_throttle || m_throttle->rate() != rate)
        m_throttle.emplace(rate, burst, m_context.scheduler.now());
}

std::vector<FutureLog> LogMover::futureLogs() const {
    std::vector<FutureLog> all;
    for (const Move& move : m_moves)
        if (!move.obsolete())
            all.push_back({move.log->tp, move.target->path, move.copiedBytes});
    return all;
}

void LogMover::stop() {
    m_stopped = true;
    m_context.scheduler.cancel(std::exchange(m_timer, 0));
    if (!m_jobRunning && !m_moves.empty())
        release(*m_moves.front().log);
}

void LogMover::advanceAfter(Duration delay) {
    m_context.scheduler.cancel(std::exchange(m_timer, 0));
    if (!m_stopped && !m_jobRunning && !m_moves.empty())
        m_timer = m_context.scheduler.after(delay, [this] { advance(); });
}

void LogMover::advance() {
    if (m_context.failed)
        return;
    if (Move& first = m_moves.front(); first.log->nextRoot != nullptr) {
        if (!first.obsolete() && first.cuts == first.log->cuts)
            return first.log->laneJob || first.log->journalJob ? advanceAfter(kMoveLanePoll) : commit(first);
        release(*first.log);
    }
    if (const auto obsolete = std::ranges::find_if(m_moves, &Move::obsolete); obsolete != m_moves.end()) {
        m_moves.splice(m_moves.begin(), m_moves, obsolete);
        return discard(*obsolete);
    }
    if (const Duration delay = m_throttle ? m_throttle->delay(m_context.scheduler.now()) : Duration{};
        delay > Duration{})
        return advanceAfter(std::min(delay, kMovePauseMax));

    m_moves.splice(m_moves.end(), m_moves, m_moves.begin());
    Move& move = m_moves.front();
    if (!move.copy || move.cuts != move.log->cuts) {
        if (!filesOnlyGrow(*move.log))
            return advanceAfter(kMoveLanePoll);
        move.copy = std::make_unique<DirectoryCopy>(m_context.disk, move.log->directory, move.future);
        move.cuts = move.log->cuts;
    }
    copySome(move);
}

void LogMover::copySome(Move& move) {
    const auto bytesMax =
        m_throttle ? std::clamp(static_cast<std::uint64_t>(m_throttle->rate()), kMoveStepBytesMin, kMoveStepBytesMax)
                   : kMoveStepBytesMax;
    const auto bytes = std::make_shared<std::uint64_t>();
    const auto work = [&copy = *move.copy, bytes, bytesMax]() -> Result<void> {
        *bytes = TRY(copy.step(bytesMax));
        return {};
    };
    runJob(keyOf(PoolKey::Move), work, [this, &move, bytes](const Result<void>& copied) {
        if (!copied)
            return abandon(move, copied.error());
        move.copiedBytes = move.copy->segmentBytes();
        if (m_throttle)
            m_throttle->spend(static_cast<double>(*bytes), m_context.scheduler.now());
        if (move.copy->caughtUp() && !m_stopped)
            move.log->nextRoot = move.target;
    });
}

void LogMover::commit(Move& move) {
    const LogCore& log = *move.log;
    const auto work = [&disk = m_context.disk, &move, tp = log.tp, source = log.directory, start = log.logStart,
                       clean = log.cleanOffset, knowsCommitted = !log.highWatermarkLost,
                       recoveryPoint = log.progress.checkpointable(),
                       committed = std::min(log.highWatermark, log.progress.durable())]() -> Result<void> {
        if (disk.exists(source + kMovedMarker))
            TRY(disk.remove(source + kMovedMarker));
        TRY(disk.syncDirectory(source));
        TRY(move.copy->finish());
        TRY(writeFileAtomically(disk, move.future + kMovedMarker, ""));

        LogRoot& target = *move.target;
        const std::atomic<bool> gone = false; // a log that is deleted meanwhile forgets these when its lane runs again
        TRY(target.forget(tp));
        TRY(target.recoveryPoints.raise(tp, recoveryPoint, gone));
        if (knowsCommitted)
            TRY(target.highWatermarks.raise(tp, committed, gone));
        if (start > 0)
            TRY(target.logStarts.raise(tp, start, gone));
        if (clean)
            TRY(target.cleaned.raise(tp, *clean, gone));
        return disk.rename(move.future, target.path + "/" + directoryName(tp));
    };
    runJob(move.target->checkpointKey(), work, [this, &move](const Result<void>& committed) {
        committed ? switchOver(move) : abandon(move, committed.error());
    });
}

void LogMover::switchOver(Move& move) {
    LogCore& core = *move.log;
    LogRoot& source = *core.root;
    const std::string remains = core.uniqueDirectory(source, "-delete");
    core.relocate(*move.target);
    retireOriginal(move, source, remains);
}

void LogMover::retireOriginal(Move& move, LogRoot& source, const std::string& remains) {
    LogCore& core = *move.log;
    const auto work = [&disk = m_context.disk, &source, &target = *move.target, remains, tp = core.tp,
                       start = core.logStart, gone = core.gone] {
        if (start > 0) // DeleteRecords may have come during the commit; after a failure the next checkpoint has it
            static_cast<void>(target.logStarts.raise(tp, start, *gone));
        return retireMovedOriginal(disk, tp, source, target, remains);
    };
    runJob(source.checkpointKey(), work, [this, &move, &core, &source, remains](const Result<void>& retired) {
        if (!retired && isOutOfReach(retired.error()) && !m_stopped)
            return retireOriginal(move, source, remains);
        if (!retired)
            return m_context.flusher.fatal(retired.error());
        log::info("storage", "{} was moved to {}", directoryName(core.tp), core.root->path);
        m_removals.remove(remains);
        release(core);
        popFirst();
    });
}

void LogMover::abandon(Move& move, const Error& why) {
    if (!move.obsolete())
        log::notice("storage", "{} cannot be moved to {}: {}", move.log->directory, move.target->path, why.message);
    move.cancelled = true;
    release(*move.log);
}

void LogMover::discard(Move& move) {
    const auto work = [&disk = m_context.disk, &move, tp = move.log->tp]() -> Result<void> {
        if (!disk.exists(move.target->path + "/" + directoryName(tp))) // else they are not this move's
            static_cast<void>(move.target->forget(tp));
        return disk.removeTree(move.future);
    };
    runJob(move.target->checkpointKey(), work, [this, &move](const Result<void>& removed) {
        if (!removed)
            m_removals.remove(move.future);
        popFirst();
    });
}

void LogMover::release(LogCore& log) {
    if (std::exchange(log.nextRoot, nullptr) != nullptr)
        m_context.flusher.resume(log);
}

void LogMover::popFirst() {
    --m_moves.front().log->moves;
    m_moves.pop_front();
}

void LogMover::runJob(std::uint64_t key, std::function<Result<void>()> work,
                      std::function<void(const Result<void>&)> done) {
    m_jobRunning = true;
    const auto result = std::make_shared<Result<void>>();
    m_context.flusher.runInPool(
        key, [result, work = std::move(work)] { *result = work(); },
        [this, result, done = std::move(done)] {
            m_jobRunning = false;
            done(*result);
            advanceAfter({});
        });
}

} // namespace broker::storage
