// What lies behind a log's recovery point: whole batches count, and the rest is cut off.
#include "embedded-broker/base/log.h"
#include "embedded-broker/storage/flipped_bit.h"
#include "embedded-broker/storage/log_loader_impl.h"
#include "embedded-broker/storage/segment_check.h"

#include <algorithm>
#include <array>
#include <bit>
#include <fmt/format.h>
#include <limits>
#include <utility>

namespace broker::storage {
namespace {

constexpr std::uint64_t kBatchBytesMax = 1ULL << 31;

/// The journal's batches of one log, asked for in order of offset. Its checksums cover offsets and epochs, too.
class JournalCursor {
public:
    explicit JournalCursor(const JournaledPartition* journaled) {
        if (journaled != nullptr)
            m_entries = journaled->batches;
    }

    std::optional<BatchHeader> batchAt(Offset offset) {
        const auto header = batchFrom(offset);
        return header && header->baseOffset == offset ? header : std::nullopt;
    }

    std::optional<BatchHeader> batchFrom(Offset offset) {
        while (!m_entries.empty()) {
            const auto entry = m_entries.front().bytes();
            const auto header = parseBatchHeader(entry.subspan(std::min<std::size_t>(m_at, entry.size())));
            if (header && header->baseOffset >= offset)
                return header;
            m_at = header ? m_at + header->size() : 0;
            if (!header)
                m_entries = m_entries.subspan(1);
        }
        return std::nullopt;
    }

private:
    std::span<const Slice> m_entries;
    std::uint64_t m_at = 0; ///< in the first of them
};

/// One segment is read from `from` on. Returns where the last whole, right batch ends.
class SegmentCheck {
public:
    SegmentCheck(LogCore& core, Segment& segment, Offset recoveryPoint, Offset cleanEnd, JournalCursor& journal,
                 const EpochCache& checkpoint)
        : m_core(core)
        , m_segment(segment)
        , m_recoveryPoint(recoveryPoint)
        , m_cleanEnd(cleanEnd)
        , m_journal(journal)
        , m_checkpoint(checkpoint) {}

    /// `expected` = next offset (kNoOffset = any); on return the next one after the segment.
    Result<std::uint64_t> run(std::uint64_t from, Offset& expected, LeaderEpoch& epoch, LoadReport& report) {
        std::uint64_t position = from;
        while (position < m_segment.size) {
            auto whole = TRY(batchAt(position));
            if (whole.empty())
                break;
            auto header = *parseBatchHeader(whole.bytes());
            if (position == from && header.baseOffset >= expected &&
                m_core.lowerLastEpoch(header.leaderEpoch, expected))
                epoch = m_core.epochs.latest();
            // After a cut old bytes may stand behind new ones; they are whole, but their epoch is older or their offset
            // does not follow.
            if (header.baseOffset < expected || header.baseOffset < m_segment.base ||
                header.lastOffset() - m_segment.base > std::numeric_limits<std::int32_t>::max() ||
                (header.leaderEpoch >= 0 && header.leaderEpoch < epoch))
                break;
            if (!TRY(believable(header, position, expected, epoch)))
                break;
            if (header.leaderEpoch != epoch)
                TRY(correctEpoch(header, whole, position, epoch));
            epoch = std::max(epoch, header.leaderEpoch);
            m_core.epochs.assign(header.leaderEpoch, header.baseOffset);
            m_core.noteInIndex(m_segment, header, position);
            expected = header.nextOffset();
            position += header.size();
            report.checkedBytes += header.size();
        }
        return position;
    }

private:
    /// The checksum covers neither offset nor epoch. If one of them jumps, the journal and the next batch get a say.
    Result<bool> believable(const BatchHeader& header, std::uint64_t position, Offset expected, LeaderEpoch epoch) {
        if (header.nextOffset() <= m_recoveryPoint) {
            if (m_checkpoint.epochAt(header.baseOffset) == header.leaderEpoch)
                return true;
            return believableEpoch(header, position, epoch);
        }
        if (const auto journaled = expected >= m_recoveryPoint ? m_journal.batchAt(expected) : std::nullopt) {
            // The recovery point is missing if its file was damaged, or if the log was being deleted. The journal may
            // then have a batch that compaction has removed. With a flipped offset, the checksums would be equal.
            const bool compactedAway = header.baseOffset > expected && header.crc != journaled->crc &&
                                       header.nextOffset() <= m_core.cleanOffset.value_or(0);
            if (!compactedAway)
                return journaled->baseOffset == header.baseOffset && journaled->leaderEpoch == header.leaderEpoch;
        }
        const bool gap = header.baseOffset > std::max(expected, m_recoveryPoint);
        // A follower copies the gaps of a compacted log, and one that Apache Kafka left in a crash may have them
        // anywhere.
        if (gap && !m_core.config.compact && !m_core.cleanOffset && header.nextOffset() > m_cleanEnd)
            return false;
        const bool oneBitOff = gap && std::has_single_bit(static_cast<std::uint64_t>(header.baseOffset ^ expected));
        if (!oneBitOff)
            return believableEpoch(header, position, epoch);
        const auto following = TRY(batchAt(position + header.size()));
        const auto next = parseBatchHeader(following.bytes());
        if (!next && expected + (header.nextOffset() - header.baseOffset) == m_cleanEnd)
            return false;
        // With nothing behind it, it gets the benefit of the doubt: a compacted log may well end that way.
        const auto later = m_core.segments.upper_bound(m_segment.base);
        if (next ? next->baseOffset < header.nextOffset()
                 : later != m_core.segments.end() && later->first < header.nextOffset())
            return false;
        return believableEpoch(header, position, epoch);
    }

    /// A raised epoch makes the next batch look stale. If the log ended between the two, it would seem newer than the
    /// intact replicas, and its broker would lead without the later records.
    Result<bool> believableEpoch(const BatchHeader& header, std::uint64_t position, LeaderEpoch before) {
        if (header.leaderEpoch <= before || journaledAfter(header)) // With the journal, correctEpoch() repairs it.
            return true;
        const auto following = TRY(batchFrom(position + header.size()));
        const auto next = parseBatchHeader(following.bytes());
        return !next || next->baseOffset < header.nextOffset() || next->leaderEpoch >= header.leaderEpoch ||
               !epochBeforeFlip(header.leaderEpoch, before, next->leaderEpoch);
    }

    std::optional<BatchHeader> journaledAfter(const BatchHeader& header) {
        return header.nextOffset() >= m_recoveryPoint ? m_journal.batchAt(header.nextOffset()) : std::nullopt;
    }

    /// Gives a batch its epoch back where that is certainly wrong: negative, or above that of the journal's next batch.
    Result<void> correctEpoch(BatchHeader& header, const Slice& batch, std::uint64_t position, LeaderEpoch before) {
        // In a compacted log, the journal may continue behind a gap.
        const auto next = m_core.cleanOffset ? m_journal.batchFrom(std::max(header.nextOffset(), m_recoveryPoint))
                                             : journaledAfter(header);
        const auto highest = next ? next->leaderEpoch : std::numeric_limits<LeaderEpoch>::max();
        if (header.leaderEpoch >= kNoEpoch && header.leaderEpoch <= highest)
            return {};
        const auto epoch = epochBeforeFlip(header.leaderEpoch, before, highest);
        if (!epoch)
            return {};
        log::notice("storage", "{}: corrected a flipped bit in the leader epoch of the record batch at offset {}",
                    m_core.directory, header.baseOffset);
        header.leaderEpoch = *epoch;
        std::array<std::byte, kBatchHeaderBytes> bytes{};
        std::copy_n(batch.data(), bytes.size(), bytes.begin());
        stampOffsetAndEpoch(bytes, header.baseOffset, *epoch);
        const auto file = TRY(m_segment.file->open());
        TRY(file->writeAt(position, bytes));
        return file->sync();
    }

    /// Empty when there is no whole batch with a right checksum.
    Result<Slice> batchAt(std::uint64_t position) {
        const auto left = m_segment.size - position;
        if (left < kBatchHeaderBytes)
            return Slice{};
        TRY(fill(position, kBatchHeaderBytes));
        const auto header = parseBatchHeader(m_chunk.bytes().subspan(position - m_chunkAt));
        if (!header || header->size() > left || header->size() > kBatchBytesMax)
            return Slice{};
        TRY(fill(position, header->size()));
        auto batch = m_chunk.sub(position - m_chunkAt, header->size());
        return batchChecksumHolds(batch.bytes(), *header) ? batch : Slice{};
    }

    /// Returns the batch at `position`, or the first batch of the next non-empty segment if this one ends there.
    Result<Slice> batchFrom(std::uint64_t position) {
        if (position == m_segment.size)
            for (auto later = m_core.segments.upper_bound(m_segment.base); later != m_core.segments.end(); ++later)
                if (auto& segment = *later->second; segment.size > 0)
                    return SegmentCheck(m_core, segment, m_recoveryPoint, m_cleanEnd, m_journal, m_checkpoint)
                        .batchAt(0);
        return batchAt(position);
    }

    Result<void> fill(std::uint64_t position, std::uint64_t length) {
        if (position >= m_chunkAt && position + length <= m_chunkAt + m_chunk.size())
            return {};
        auto read = TRY(m_core.readRange(m_segment, position,
                                         std::min(std::max(length, kRecoveryChunkBytes), m_segment.size - position)));
        m_chunk = std::move(read);
        m_chunkAt = position;
        return {};
    }

    LogCore& m_core;
    Segment& m_segment;
    const Offset m_recoveryPoint;
    const Offset m_cleanEnd; ///< Where the log ended at a clean stop, or kNoOffset.
    JournalCursor& m_journal;
    const EpochCache& m_checkpoint; ///< What leader-epoch-checkpoint said before the recovery.
    Slice m_chunk;
    std::uint64_t m_chunkAt = 0;
};

/// Where the recovery point lies in `segment`, found through the index files: everything below was synced. 0 when they
/// do not help.
std::uint64_t trustedPrefix(LogCore& core, Segment& segment, Offset recoveryPoint, Offset& expected) {
    const auto offsets = readWholeFile(core.context.disk, segment.path(core.directory, ".index"));
    const auto times = readWholeFile(core.context.disk, segment.path(core.directory, ".timeindex"));
    if (!offsets || !times)
        return 0;
    segment.offsets = OffsetIndex::decode(asBytes(*offsets), segment.size);
    segment.offsets.truncate(recoveryPoint - segment.base, segment.size);
    segment.times = TimeIndex::decode(asBytes(*times));
    segment.times.truncate(recoveryPoint - segment.base);
    std::uint64_t reached = 0;
    auto next = segment.base;
    // Stops at the batch that reaches the recovery point: what follows may be torn.
    const auto from = segment.offsets.entries().empty() ? 0 : segment.offsets.entries().back().position;
    const auto scanned = core.scan(segment, from, [&](const BatchHeader& header, std::uint64_t position) {
        if (header.baseOffset > recoveryPoint)
            return false; // no checksum covers it, and the log would seem to end there: the whole segment is checked
        reached = position + header.size();
        next = header.nextOffset();
        return next < recoveryPoint;
    });
    if (!scanned || next < recoveryPoint)
        return 0;
    const auto whole = std::exchange(segment.size, reached);
    segment.indexLoaded = true;
    const bool usable = endOfWhole(core, segment) && core.refreshMaxTimestamp(segment);
    segment.size = whole;
    if (!usable)
        return 0;
    if (next == recoveryPoint)
        segment.found.noteTail(reached, next);
    expected = next;
    return reached;
}

/// Whether the metadata log has a hole at `position` that a write which was never synced explains.
bool isTornMetadata(LogCore& core, const Segment& segment, std::uint64_t position) {
    return core.metadataLog() && !SyncMark::covers(core.context.disk, segment.file->path(), position) &&
           hasUnwrittenSector(segment.file, position, segment.size);
}

} // namespace

Result<void> recoverSegments(LogCore& core, Offset recoveryPoint, const LoadInput& input, LoadReport& report) {
    const bool all = input.checkAll;
    auto at = all ? core.segments.begin() : core.segments.upper_bound(recoveryPoint);
    if (at != core.segments.begin())
        --at;
    std::optional<TruncateOp> cut;
    LeaderEpoch epoch = kNoEpoch;
    Offset expected = at->first;
    JournalCursor journal(input.journaled);
    const EpochCache checkpoint = core.epochs;
    const Offset cleanEnd = input.clean ? input.recoveryPoint : kNoOffset;
    bool whole = true;
    for (; at != core.segments.end(); ++at) {
        auto& segment = *at->second;
        // Beyond what was synced or compacted, a gap means that the end of the previous segment did not reach the disk.
        const Offset synced = std::max(recoveryPoint, core.cleanOffset.value_or(0));
        if (!whole || segment.base < expected || segment.base > std::max(expected, synced)) {
            whole = false;
            break;
        }
        const auto from =
            !all && recoveryPoint > segment.base ? trustedPrefix(core, segment, recoveryPoint, expected) : 0;
        if (from == 0) {
            segment.offsets = {};
            segment.times = {};
            segment.maxTimestamp = -1;
            segment.maxTimestampOffset = kNoOffset;
            segment.bytesSinceEntry = 0;
            segment.firstTimestamp.reset();
            expected = segment.base;
            segment.found.noteTail(0, expected);
        }
        core.epochs.truncateFromEnd(expected); // those behind it are read from the batches
        epoch = core.epochs.latest();
        segment.indexLoaded = true;
        segment.indexDirty = true;
        const auto end = TRY(SegmentCheck(core, segment, recoveryPoint, cleanEnd, journal, checkpoint)
                                 .run(from, expected, epoch, report));
        segment.found.noteRight(from, end, expected);
        if (end < segment.size) {
            log::warning("storage", "{}: {} bytes after byte {} are not complete batches: truncated",
                         segment.file->path(), segment.size - end, end);
            report.cutBytes += segment.size - end;
            // Whole batches behind it were written after it: it was there. A torn end has none, or what the journal
            // has, too.
            if (input.clean || !isTornMetadata(core, segment, end))
                report.seenEnd = std::max(report.seenEnd, endOfLaterBatches(segment.file, end, segment.size, expected));
            if (report.seenEnd <= expected && hasFlippedBit(segment.file, end, segment.size, expected, epoch))
                report.seenEnd = expected + 1;
            segment.size = end;
            segment.found.truncate(end);
            cut = TruncateOp{segment.file, end};
            whole = false;
        }
        core.logEnd = expected;
        if (!whole) {
            ++at;
            break;
        }
    }
    // Last first, and before the cut: a crash on the way leaves no hole.
    const auto kept = at == core.segments.end() ? std::numeric_limits<Offset>::max() : at->first;
    while (core.active().base >= kept) {
        log::warning("storage", "{}: segment {} does not continue the log: removed", core.directory,
                     core.active().base);
        report.cutBytes += core.active().size;
        core.removeSegment(core.active().base, true);
    }
    if (cut)
        core.pending.emplace_back(std::move(*cut));
    return {};
}

} // namespace broker::storage
