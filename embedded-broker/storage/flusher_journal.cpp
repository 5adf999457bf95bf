// The journal's half of a flusher: one sync for small appends to many logs.

#include "embedded-broker/storage/flusher.h"

#include "embedded-broker/base/log.h"
#include "embedded-broker/storage/pool_keys.h"

#include <algorithm>
#include <iterator>
#include <utility>

namespace broker::storage {
bool Flusher::journalWaits() {
    if (m_draining || m_scheduler.now() >= m_journalNext)
        return false;
    if (m_journalTimer == 0) {
        m_journalTimer = m_scheduler.at(m_journalNext, [self = m_self] {
            if (!*self)
                return;
            (*self)->m_journalTimer = 0;
            (*self)->turn();
        });
    }
    return true;
}

void Flusher::startJournalFill() {
    if (m_draining || std::exchange(m_journalFillRunning, true))
        return;
    constexpr Duration kPause = milliseconds(3);     // the syncs of all brokers of the machine come first
    constexpr std::uint64_t kBytesAStep = 64U << 10; // it is filled four times as fast as it is used
    const auto steps = 1 + std::exchange(m_journalBytes, 0) / kBytesAStep;
    const auto fill = [&journal = m_journal, steps] {
        for (std::uint64_t i = 0; i < steps; ++i)
            journal.fillAhead();
    };
    submit(keyOf(PoolKey::JournalFill), fill, [this] {
        m_scheduler.after(kPause, [self = m_self] {
            if (*self)
                (*self)->m_journalFillRunning = false;
        });
    });
}

void Flusher::startJournal(std::vector<std::shared_ptr<LogCore>> logs) {
    struct Work {
        std::vector<JournalEntry> entries;
        Result<Journal::Place> place = Journal::Place{};
    };
    auto work = std::make_shared<Work>();
    int batches = 0;
    for (const auto& log : logs) {
        if (log->progress.createPending())
            work->entries.push_back({JournalKind::Create, log->journalKey(), {Slice::copy(log->tp.topic)}});
        JournalEntry data{JournalKind::Data, log->journalKey(), {}};
        auto batch = log->hot.end(); // a few steps from there, where a search would touch cold memory all over the tail
        while (batch != log->hot.begin() && std::prev(batch)->base >= log->progress.durable())
            --batch;
        for (; batch != log->hot.end(); ++batch, ++batches) {
            m_journalBytes += batch->size();
            data.pieces.push_back(batch->head);
            if (!batch->rest.empty())
                data.pieces.push_back(batch->rest);
        }
        log->journalJob = LogCore::InFlight{log->logEnd, true, false, false, false};
        work->entries.push_back(std::move(data));
    }
    m_journalBusy = true;
    constexpr int kAtOnce = 4; // after a pause so many are let through
    constexpr int kMany = 4;   // batches: then half as long again, for the sake of the processor
    const auto gap = batches < kMany ? m_options.journalGap : m_options.journalGap * 3 / 2;
    m_journalNext = std::max(m_journalNext, m_scheduler.now() - kAtOnce * m_options.journalGap) + gap;
    submit(
        keyOf(PoolKey::Journal), [work, &journal = m_journal] { work->place = journal.append(work->entries); },
        [this, work, logs = std::move(logs)] { journalDone(logs, work->place); });
}

void Flusher::journalDone(const std::vector<std::shared_ptr<LogCore>>& logs, const Result<Journal::Place>& place) {
    m_journalBusy = false;
    const bool full = !place && (place.error().code == ErrorCode::NoSpace || place.error().code == ErrorCode::OutOfRange);
    if (!place && !full) {
        for (const auto& log : logs)
            log->journalJob.reset();
        fatal(place.error());
        return;
    }
    for (const auto& log : logs) {
        const auto job = *log->journalJob;
        log->journalJob.reset();
        if (full) {
            // Of a write that was cut short whole entries may be there. They say nothing new as long as the log goes on
            // from here; behind a cut they would.
            log->journalUnsure = log->journalUnsure || place.error().code == ErrorCode::NoSpace;
            // The segments' own syncs do without the journal.
            if (!log->laneJob && !log->retired)
                startLane(*log, true);
            else
                enqueue(*log);
            continue;
        }
        const auto slot = static_cast<std::size_t>(place->file);
        log->progress.journalSynced(slot, place->generation, job.end);
        countJournaled(*log);
        trimHot(*log);
        log->announce();
        if (log->pendingBytes >= m_options.writeBackBytes && laneMayRun(*log) && !log->retired)
            startLane(*log, false);
        changed(*log);
    }
    if (place && place->fillWanted)
        startJournalFill();
    if (place)
        m_journalGenerations[static_cast<std::size_t>(place->file)] = place->generation;
    if (place && place->file != m_journalFile) {
        wantRelease(static_cast<std::size_t>(std::exchange(m_journalFile, place->file)));
    }
    if (place)
        m_journalEnd = place->end;
    releaseJournalFiles();
    if (!m_queue.empty())
        scheduleTurn();
}

bool Flusher::replayable(const LogCore& log) const {
    for (std::size_t i = 0; i < 2; ++i) {
        if (log.progress.journalGeneration(i) != 0 && log.progress.journalGeneration(i) == m_journalGenerations[i])
            return true;
    }
    return log.journalJob.has_value() || log.journalUnsure;
}

void Flusher::countJournaled(LogCore& log) {
    for (std::size_t i = 0; i < 2; ++i) {
        const bool needs = log.progress.journaledEnd(i) >= 0;
        if (std::exchange(log.journalCounted[i], needs) == needs)
            continue;
        if (needs) {
            ++m_journalNeeded[i];
            m_journaled[i].push_back(log.weak_from_this());
        } else {
            --m_journalNeeded[i];
        }
    }
}

void Flusher::wantRelease(std::size_t slot) {
    m_scheduler.cancel(std::exchange(
        m_releaseTimer, 0)); // the other file's, which has been free since, or it would not be in use again
    const auto now = m_scheduler.now();
    const auto lasted = now - std::exchange(m_journalBegan, now);
    // Few logs are written before the next file is full. Thousands take their time, and the file grows meanwhile.
    const std::chrono::duration<double> untilGrown =
        lasted * (static_cast<double>(m_journal.grownFileBytes()) /
                  static_cast<double>(std::max<std::uint64_t>(m_journalEnd, 1)));
    m_writeBackDelayMin = std::min(m_options.writeBackDelay, lasted / 2) / 8;
    m_writeBackDelayMax = untilGrown < m_options.writeBackDelay ? std::chrono::duration_cast<Duration>(untilGrown)
                                                                : m_options.writeBackDelay;
    if (m_draining || m_writeBackDelayMax < m_options.writeBackInterval ||
        m_journalNeeded[slot] < m_options.groupLogsMin) {
        for (const auto& weak : std::exchange(m_journaled[slot], {}))
            if (const auto log = weak.lock(); log && log->progress.journaledEnd(slot) >= 0)
                wantSync(*log, false);
        return;
    }
    auto written = now; // the latest turn of those that have entries in it
    for (const auto& [due, log] : m_deferred)
        written = std::max(written, due);
    m_releaseTimer = m_scheduler.at(written + 2 * m_options.writeBackInterval, [this, slot] {
        m_releaseTimer = 0;
        syncWritten(slot);
    });
}

void Flusher::releaseJournalFiles() {
    const int other = 1 - m_journalFile;
    if (m_journalNeeded[static_cast<std::size_t>(other)] == 0 && !m_journalBusy)
        m_journal.release(other);
}

} // namespace broker::storage
