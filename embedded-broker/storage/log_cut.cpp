// Truncation and DeleteRecords.

#include "embedded-broker/base/log.h"
#include "embedded-broker/storage/flipped_bit.h"
#include "embedded-broker/storage/flusher.h"
#include "embedded-broker/storage/log_core.h"

#include <fmt/format.h>
#include <utility>

namespace broker::storage {
namespace {

std::unexpected<Error> takesNone(const LogCore& core) {
    return fail(core.full ? ErrorCode::NoSpace : ErrorCode::IoError,
                fmt::format("{} cannot be modified", core.directory));
}

/// What is at or above `offset` is neither durable nor written any more, also when a job in flight finishes later.
void lowerEnds(LogCore& core, Offset offset) {
    core.logEnd = std::min(core.logEnd, offset);
    core.highWatermark = std::min(core.highWatermark, offset);
    core.progress.cut(offset);
    if (core.cleanOffset)
        core.cleanOffset = std::min(*core.cleanOffset, offset);
    for (auto* job : {&core.laneJob, &core.journalJob, &core.syncJob}) {
        if (job->has_value()) {
            (*job)->end = std::min((*job)->end, offset);
            (*job)->clearsBarrier = false;
            (*job)->withState = false;
        }
    }
}

void putBarrier(LogCore& core, Offset offset, bool emptying = false) {
    core.pending.emplace_back(
        BarrierOp{core.tp, offset, core.context.flusher.journalWith(core), core.journalKey(), false, emptying});
    core.progress.barrier();
}

void removeSnapshotsAbove(LogCore& core, Offset offset) {
    std::vector<std::string> paths;
    while (!core.snapshots.empty() && *core.snapshots.rbegin() > offset) {
        const auto name = fmt::format("{}/{}", core.directory, offsetFileName(*core.snapshots.rbegin()));
        paths.push_back(name + ".snapshot");
        paths.push_back(name + ".producers");
        core.snapshots.erase(std::prev(core.snapshots.end()));
    }
    if (!paths.empty())
        core.pending.emplace_back(RemoveFilesOp{std::move(paths), true}); // a snapshot of another branch must never come back
}

/// The epoch of the last batch: kNoEpoch if there is none, and nothing if it cannot be read.
std::optional<LeaderEpoch> lastEpoch(LogCore& core) {
    for (auto at = core.segments.rbegin(); at != core.segments.rend(); ++at) {
        auto& segment = *at->second;
        if (segment.size == 0)
            continue;
        std::optional<LeaderEpoch> epoch;
        const auto from = core.loadIndex(segment) && !segment.offsets.entries().empty()
                              ? segment.offsets.entries().back().position
                              : 0;
        const auto scanned = core.scan(segment, from, [&](const BatchHeader& header, std::uint64_t) {
            epoch = header.leaderEpoch;
            return true;
        });
        return scanned ? epoch : std::nullopt;
    }
    return kNoEpoch;
}

} // namespace

Result<void> Log::truncateTo(Offset offset) {
    auto& core = *m_core;
    if (offset >= core.logEnd) {
        // No record goes, but an epoch that was begun here and never written to does, else the replica would name it for ever
        // as its last one and never agree with its leader (KAFKA-10706).
        if (core.epochs.truncateFromEnd(core.logEnd)) {
            core.putEpochs();
            core.context.flusher.changed(core);
        }
        return {};
    }
    if (offset < core.logStart)
        return truncateFullyAndStartAt(offset);
    if (storageFailed())
        return takesNone(core);
    ++core.cuts;
    TRY(core.settleSwapAbove(offset));
    const bool damaged =
        offset < core.highWatermark; // or, after an unclean election, no longer committed: the same is right then
    auto* segment = core.segmentOf(offset);
    // The cut lies where the first batch that reaches `offset` begins; everything below stays byte for byte. Of a
    // damaged batch the checker knows where it begins: its own header may say anything.
    auto position = segment->size;
    auto cut = offset;
    if (const auto damage = segment->found.damageOf(offset)) {
        position = *damage;
    } else {
        const auto located = TRY(core.locate(*segment, offset));
        if (located) {
            position = located->position;
            cut = std::min(located->header.baseOffset, offset);
        }
    }
    const auto whole = std::exchange(segment->size, position); // nothing behind it is read any more
    segment->offsets.truncate(cut - segment->base, position);  // An entry behind it would look like damage.
    const auto producers = core.rebuildProducers(cut);
    if (!producers) {
        segment->size = whole;
        return producers;
    }
    putBarrier(core, cut);
    removeSnapshotsAbove(core, cut);
    while (core.active().base > segment->base)
        core.removeSegment(core.active().base, true); // last first: a crash leaves a log without a hole
    segment->file->keep();
    core.pending.emplace_back(TruncateOp{segment->file, position});
    while (!core.hot.empty() && core.hot.back().base >= cut) {
        core.hotBytes -= core.hot.back().size();
        core.context.hotBytesAll -= core.hot.back().size();
        core.hot.pop_back();
    }
    segment->found.truncate(position);
    TRY(core.loadIndex(*segment));
    segment->offsets.truncate(cut - segment->base, position);
    segment->times.truncate(cut - segment->base);
    segment->indexDirty = true;
    segment->bytesSinceEntry = position - (segment->offsets.entries().empty() ? 0 : segment->offsets.entries().back().position);
    lowerEnds(core, cut);
    if (position == 0)
        segment->firstTimestamp.reset();
    TRY(core.refreshMaxTimestamp(*segment));
    core.epochs.truncateFromEnd(cut);
    if (damaged) // perhaps it is the checkpoint that is wrong, and says of an epoch that it began sooner: its records
                 // would be refused for ever
        if (const auto epoch = lastEpoch(core))
            core.epochs.truncateAbove(*epoch);
    core.putEpochs();
    core.putIndexFiles(*segment, true);
    core.putAborted(*segment, true);
    log::info("storage", "{}: truncated to {}", core.directory, cut);
    core.announce();
    core.context.flusher.changed(core);
    return {};
}

bool LogCore::lowerLastEpoch(LeaderEpoch highest, Offset end) {
    if (highest < 0 || epochs.latest() <= highest)
        return false;
    const Offset start = epochs.entries().back().start;
    LeaderEpoch written = kNoEpoch;
    const auto walked = walk(start, end, [&](const BatchHeader& header, Segment&, std::uint64_t) {
        written = header.leaderEpoch;
        return false;
    });
    if (start >= end || !walked || written < 0 || written > highest)
        return false;
    log::notice("storage", "{}: corrected the last epoch of leader-epoch-checkpoint", directory);
    epochs.truncateFromEnd(start);
    epochs.assign(written, start);
    return true;
}

Result<void> Log::correctLastEpoch(LeaderEpoch current) {
    auto& core = *m_core;
    if (core.lowerLastEpoch(current, core.logEnd)) {
        core.putEpochs();
        core.context.flusher.changed(core);
    }
    if (core.epochs.latest() <= current || core.epochs.entries().back().start >= core.logEnd)
        return {};
    const Offset start = core.epochs.entries().back().start;
    const auto batch = TRY(readBytes(start, 1, core.logEnd));
    const auto header = parseBatchHeader(batch.bytes());
    if (!header || header->leaderEpoch <= current || header->nextOffset() != core.logEnd)
        return {}; // no flipped bit explains that
    const auto epoch = epochBeforeFlip(header->leaderEpoch, core.epochs.epochAt(start - 1), current);
    if (!epoch)
        return {};
    log::notice("storage", "{}: corrected a flipped bit in the leader epoch of the record batch at offset {}",
                core.directory, header->baseOffset);
    std::vector<std::byte> corrected(batch.bytes().begin(), batch.bytes().end());
    stampOffsetAndEpoch(corrected, header->baseOffset, *epoch);
    const auto highWatermark = core.highWatermark;
    TRY(truncateTo(start));
    if (const auto appended = appendAsFollower(Slice::take(std::move(corrected))); !appended)
        return fail(ErrorCode::IoError, appended.error().message);
    setHighWatermark(highWatermark);
    return {};
}

Result<void> Log::truncateFullyAndStartAt(Offset offset) {
    auto& core = *m_core;
    if (storageFailed())
        return takesNone(core);
    ++core.cuts;
    TRY(core.settleSwapAbove(kNoOffset));
    putBarrier(core, offset, true);
    removeSnapshotsAbove(core, kNoOffset);
    core.dropHot();
    while (!core.segments.empty())
        core.removeSegment(core.segments.begin()->first, true);
    core.addSegment(offset);
    core.epochs.clear();
    core.producers.clear();
    core.putEpochs();
    lowerEnds(core, 0);
    core.logStart = core.logEnd = core.highWatermark = offset;
    core.progress.emptied(offset);
    core.cleanOffset.reset();
    core.gapsAllowed = false;
    for (auto* job : {&core.laneJob, &core.journalJob, &core.syncJob}) {
        if (job->has_value())
            (*job)->end = 0;
    }
    log::info("storage", "{}: emptied, starts at {}", core.directory, offset);
    core.announce();
    core.context.flusher.changed(core);
    return {};
}

Result<void> Log::deleteRecordsBefore(Offset offset, std::function<void()> done) {
    auto& core = *m_core;
    if (offset > core.logEnd)
        return fail(ErrorCode::OutOfRange, fmt::format("{} is past the log's end {}", offset, core.logEnd));
    if (storageFailed())
        return takesNone(core);
    if (offset <= core.logStart) {
        if (done)
            core.context.scheduler.post([done = std::move(done)] { done(); });
        return {};
    }
    core.setLogStart(offset);
    auto result = std::make_shared<Result<void>>();
    core.context.flusher.runInPool(
        core.root->checkpointKey(),
        [result, &root = *core.root, tp = core.tp, gone = core.gone, offset] {
            *result = root.logStarts.raise(tp, offset, *gone);
        },
        [result, done = std::move(done)] {
            if (!*result)
                log::warning("storage", "the log start is not on disk yet: {}", result->error().message);
            else if (done)
                done();
        });
    return {};
}

} // namespace broker::storage
