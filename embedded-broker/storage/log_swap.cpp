// Cleaned segments come into a log: in memory only when they are on disk, and never against a cut.

#include "embedded-broker/base/log.h"
#include "embedded-broker/storage/flusher.h"
#include "embedded-broker/storage/log_core.h"

#include <algorithm>
#include <fmt/format.h>
#include <utility>

namespace broker::storage {

void Log::keepTombstonesFrom(std::optional<Offset> offset) {
    m_core->keepTombstonesFrom = offset.value_or(std::numeric_limits<Offset>::max());
}

bool Log::isBeingCompacted(Offset offset) const {
    return m_core->swap && offset < m_core->swap->end;
}

bool Log::mayHaveGaps() const {
    return m_core->config.compact || m_core->cleanOffset.has_value();
}

void LogCore::beginSwap(SegmentSwap next) {
    // Until memory follows, reads go on in the files that stood under these names.
    SwapOp op;
    op.ticket = next.ticket;
    op.tp = tp;
    op.recoveryPoint = progress.checkpointable();
    op.gone = gone;
    op.stem = fmt::format("{}/{}", directory, offsetFileName(next.bases.front()));
    op.txnIndex = !next.aborted.empty();
    for (const auto base : next.bases) {
        auto& segment = *segments.at(base);
        const auto pinned = segment.file->pin();
        const auto loaded = pinned ? loadIndex(segment) : pinned;
        if (!loaded) {
            log::warning("storage", "{}: not compacted: {}", directory, loaded.error().message);
            next.done(false);
            return;
        }
        if (base == next.bases.front())
            continue;
        for (const auto* suffix : {".log", ".index", ".timeindex", ".txnindex", ".snapshot", ".producers"})
            op.removed.push_back(segment.path(directory, suffix));
    }
    allowGaps();
    swap = std::move(next);
    pending.emplace_back(std::move(op));
    context.flusher.changed(*this);
}

void LogCore::finishSwap() {
    if (swap && swap->ticket->givenUp()) {
        const auto given = std::exchange(swap, std::nullopt);
        given->done(false);
    }
    if (!swap || !swap->ticket->done())
        return;
    auto done = std::exchange(swap, std::nullopt);
    while (!hot.empty() && hot.front().base < done->end) {
        hotBytes -= hot.front().size();
        context.hotBytesAll -= hot.front().size();
        hot.pop_front();
    }
    const auto first = done->bases.front();
    for (const auto base : done->bases) {
        // Compaction copies leader epochs without checking them, so the checker still has to see these batches.
        if (const auto old = segments.find(base); old != segments.end() && old->second->found.firstUnknown())
            done->segment->found.found(done->segment->size);
        segments.erase(base);
        if (base != first)
            snapshots.erase(base);
    }
    done->segment->file = std::make_shared<SegmentFile>(context.disk, done->segment->path(directory, ".log"), false);
    done->segment->file->relax();
    segments[first] = std::move(done->segment);
    producers.replaceAborted(first, done->end, std::move(done->aborted));
    dropSegmentsBelowStart();
    done->done(true);
}

Result<void> LogCore::settleSwapAbove(Offset from) {
    if (!swap || swap->end <= from)
        return {};
    if (swap->ticket->cancel()) {
        const auto cancelled = std::exchange(swap, std::nullopt);
        cancelled->done(false);
        return {};
    }
    context.flusher.completeSwap(*this);
    return swap ? fail(ErrorCode::IoError,
                       fmt::format("{}: a compacted segment is being swapped in, and the disk is failing or full",
                                   directory))
                : Result<void>{};
}

void LogCore::dropSegmentsBelowStart() {
    while (segments.size() > 1 && std::next(segments.begin())->first <= logStart) {
        const auto base = segments.begin()->first;
        if (swap && base >= swap->bases.front() && base < swap->end) {
            if (!swap->ticket->cancel())
                return; // finishSwap() comes back here
            const auto cancelled = std::exchange(swap, std::nullopt);
            cancelled->done(false);
        }
        removeSegment(base);
    }
}

} // namespace broker::storage
