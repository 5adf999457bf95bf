// What the journal adds to a log, and what is written once more because a sync may have failed.
#include "embedded-broker/base/log.h"
#include "embedded-broker/storage/log_loader_impl.h"

#include <algorithm>
#include <fmt/format.h>

namespace broker::storage {
namespace {

/// Puts batches of the journal over the same ones in the segments.
class Rewriter {
public:
    /// Compaction stays below the recovery point. If that was lost, no batch need lie behind its predecessor.
    Rewriter(LogCore& core, Offset recoveryPoint)
        : m_core(core)
        , m_locatesEach(recoveryPoint == 0 || core.cleanOffset > recoveryPoint) {}

    void write(const BatchHeader& header, const Slice& batch) {
        if (m_locatesEach || header.baseOffset != m_next || m_position >= m_segment->size) {
            m_segment = m_core.segmentOf(header.baseOffset);
            const auto located = m_segment ? m_core.locate(*m_segment, header.baseOffset) : std::nullopt;
            m_next = kNoOffset;
            // Deleted since, or compacted: then it was synced with what took its place.
            if (!located || !*located || (*located)->header.baseOffset != header.baseOffset ||
                (*located)->header.size() != header.size() || (*located)->header.crc != header.crc)
                return;
            m_position = (*located)->position;
        }
        auto* write = m_core.pending.empty() ? nullptr : std::get_if<WriteOp>(&m_core.pending.back());
        if (!write || write->file != m_segment->file || write->position + write->bytes != m_position) {
            m_core.pending.emplace_back(WriteOp{m_segment->file, m_position, {}, 0});
            write = &std::get<WriteOp>(m_core.pending.back());
        }
        write->pieces.push_back(batch);
        write->bytes += header.size();
        m_position += header.size();
        m_next = header.nextOffset();
    }

private:
    LogCore& m_core;
    const bool m_locatesEach;
    Segment* m_segment = nullptr;
    std::uint64_t m_position = 0;
    Offset m_next = kNoOffset;
};

Result<void> replay(LogCore& core, const LoadInput& input, Offset recoveryPoint, LoadReport& report) {
    const JournaledPartition& journaled = *input.journaled;
    Rewriter rewriter(core, input.recoveryPoint);
    for (const auto& entry : journaled.batches) {
        for (std::size_t at = 0; at < entry.size();) {
            const auto header = parseBatchHeader(entry.bytes().subspan(at));
            if (!header || header->size() > entry.size() - at)
                return fail(ErrorCode::Corrupt, fmt::format("{}: a journal entry holds no batches", core.directory));
            const auto batch = entry.sub(at, header->size());
            at += header->size();
            if (header->nextOffset() <= core.logEnd) {
                if (header->nextOffset() > recoveryPoint)
                    rewriter.write(*header, batch);
                continue;
            }
            core.lowerLastEpoch(header->leaderEpoch, core.logEnd);
            // A gap means lost records, unless a compacted log was truncated inside one and is otherwise whole.
            const bool mayHaveGap = core.cleanOffset && !report.empty && report.cutBytes == 0 && !journaled.incomplete;
            if ((header->baseOffset > core.logEnd && !mayHaveGap) || header->baseOffset < core.logEnd ||
                (header->leaderEpoch >= 0 && header->leaderEpoch < core.epochs.latest())) {
                log::warning("storage", "{}: the journal's batch at {} does not follow {}: skipped", core.directory,
                             header->baseOffset, core.logEnd);
                report.seenEnd = std::max(report.seenEnd, header->nextOffset());
                return {};
            }
            if (core.mustRoll(header->size(), header->lastOffset(), header->maxTimestamp,
                              core.context.scheduler.wallNow()))
                core.rollSegment();
            core.store(*header, batch, {}, parseEndMarker(batch.bytes(), *header));
            ++report.replayed;
        }
    }
    return {};
}

} // namespace

Result<void> replayJournal(LogCore& core, const LoadInput& input, LoadReport& report) {
    const auto trusted = std::min(std::max(input.recoveryPoint, core.segments.begin()->first), core.logEnd);
    const auto synced = input.clean ? core.logEnd : trusted;
    if (input.journaled) {
        TRY(replay(core, input, synced, report));
    }
    report.damaged = core.logEnd < report.seenEnd;
    core.logStart = std::clamp(report.logStart, core.logStart, core.logEnd);
    core.epochs.truncateFromStart(core.logStart);
    // An empty log has no epoch. Its file may name one that is older than the batches which retention has removed.
    core.epochs.truncateFromEnd(core.logEnd);
    core.producers.truncateFromStart(core.logStart);
    core.highWatermark = std::clamp(input.highWatermark, core.logStart, core.logEnd);
    core.producers.onHighWatermark(core.highWatermark);
    // What was read back may stand in the page cache only: it counts when it has been synced (the manager does that,
    // then says so).
    core.progress.foundSynced(synced);
    core.relaxClosedSegments();
    core.announced = synced;
    return {};
}

Result<void> rewriteTail(LogCore& core) {
    std::vector<std::byte> bytes;
    for (auto& [base, segment] : core.segments) {
        const auto next = core.segments.upper_bound(base);
        if (next != core.segments.end() && next->first <= core.progress.recoveryPoint())
            continue;
        std::uint64_t position = 0;
        if (core.progress.recoveryPoint() > base) {
            const auto located = TRY(core.locate(*segment, core.progress.recoveryPoint()));
            position = located ? located->position : segment->size;
        }
        const auto file = TRY(segment->file->open());
        while (position < segment->size) {
            bytes.resize(std::min(kRecoveryChunkBytes, segment->size - position));
            const auto read = TRY(file->readAt(position, bytes));
            if (read == 0)
                break; // the rest is still on its way there
            TRY(file->writeAt(position, Bytes(bytes).first(read)));
            position += read;
        }
    }
    return {};
}

} // namespace broker::storage
