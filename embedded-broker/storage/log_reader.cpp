// Reads: hot batches as slices, older ones as regions of files that are written already; look-ups by offset and time.

#include "embedded-broker/base/log.h"
#include "embedded-broker/storage/log_checker.h"
#include "embedded-broker/storage/log_core.h"

#include <algorithm>
#include <utility>
#include <cstring>
#include <fmt/format.h>

namespace broker::storage {
namespace {

constexpr std::uint64_t kScanChunkBytes = 16U << 10;
/// Smaller batches are joined: a fetch of a megabyte is a few parts, not thousands.
constexpr std::uint64_t kJoinBelowBytes = 2048;
constexpr std::uint64_t kIndexBytesMax = 1ULL << 30;
/// The end of a segment, which its indexes are checked against.
constexpr std::uint64_t kIndexCheckBytes = 1U << 20;
/// How far back a snapshot of Kafka's is searched for the four batches before each producer's last.
constexpr std::uint64_t kProducerScanBytes = 64U << 20;

} // namespace

Result<Slice> LogCore::readRange(Segment& segment, std::uint64_t position, std::uint64_t length) {
    if (position + length > segment.size)
        return fail(ErrorCode::OutOfRange, fmt::format("bytes [{}, {}) of a segment of {}", position, position + length, segment.size));
    std::vector<std::byte> bytes(length);
    std::uint64_t fromMemory = segment.size;
    auto batch = std::ranges::find_if(hot, [&](const auto& each) { return each.segment == &segment; });
    if (batch != hot.end())
        fromMemory = batch->position;
    if (position < fromMemory) {
        const auto part = std::min(length, fromMemory - position);
        auto file = TRY(segment.file->open());
        TRY(context.cold.require(file, position, part));
        const auto read = TRY(file->readAt(position, std::span(bytes).first(part)));
        if (read != part)
            return fail(ErrorCode::Corrupt, fmt::format("{} is truncated", segment.file->path()));
    }
    const auto end = position + length;
    if (end > fromMemory) {
        batch = std::lower_bound(batch, hot.end(), position, [&](const auto& each, std::uint64_t at) {
            return each.segment == &segment && each.position + each.size() <= at;
        });
        for (; batch != hot.end() && batch->segment == &segment && batch->position < end; ++batch) {
            auto at = batch->position;
            for (const auto* piece : {&batch->head, &batch->rest}) {
                const auto first = std::max(at, position);
                const auto last = std::min(at + piece->size(), end);
                if (first < last)
                    std::memcpy(bytes.data() + (first - position), piece->data() + (first - at), last - first);
                at += piece->size();
            }
        }
    }
    return Slice::take(std::move(bytes));
}

Result<void> LogCore::scan(Segment& segment, std::uint64_t position,
                           const std::function<bool(const BatchHeader&, std::uint64_t)>& each) {
    Slice chunk;
    std::uint64_t chunkAt = 0;
    std::uint64_t wanted = kScanChunkBytes;
    while (position < segment.size) {
        if (position < chunkAt || position + kBatchHeaderBytes > chunkAt + chunk.size()) {
            const auto length = std::min(std::max<std::uint64_t>(wanted, kBatchHeaderBytes), segment.size - position);
            auto read = TRY(readRange(segment, position, length));
            chunk = std::move(read);
            chunkAt = position;
        }
        const auto header = parseBatchHeader(chunk.bytes().subspan(position - chunkAt));
        if (!header || header->size() > segment.size - position)
            return fail(ErrorCode::Corrupt, fmt::format("{}: no batch at byte {}", segment.file->path(), position));
        if (!each(*header, position))
            return {};
        position += header->size();
        wanted = header->size() > kScanChunkBytes ? kBatchHeaderBytes : kScanChunkBytes; // large batches: headers only
    }
    return {};
}

std::uint64_t LogCore::bytesInFile(const Segment& segment) const {
    const auto batch = std::ranges::find(hot, &segment, &HotBatch::segment);
    return batch == hot.end() ? segment.size : batch->position;
}

Result<void> LogCore::loadIndex(Segment& segment) {
    if (segment.indexLoaded)
        return {};
    auto& cold = context.cold;
    const auto requireLast = [&](std::uint64_t bytes) -> Result<void> {
        const auto end = bytesInFile(segment), length = std::min(bytes, end);
        if (!cold.isAttempting() || length == 0)
            return {};
        const auto file = TRY(segment.file->open());
        return cold.require(file, end - length, length);
    };
    if (cold.isAttempting())
        for (const auto* suffix : {".index", ".timeindex"})
            if (const auto file = context.disk.open(segment.path(directory, suffix), OpenMode::Read))
                TRY(cold.require(*file, 0, std::min((*file)->size().value_or(0), kIndexBytesMax)));
    TRY(requireLast(kIndexCheckBytes));
    if (TRY(cold.blocking([&] { return readIndexFiles(segment); })))
        return {};
    segment.indexLoaded = false;
    TRY(requireLast(segment.size));
    return cold.blocking([&] { return rebuildIndex(segment); });
}

Result<bool> LogCore::readIndexFiles(Segment& segment) {
    const auto offsets = readWholeFile(context.disk, segment.path(directory, ".index"), kIndexBytesMax);
    const auto times = readWholeFile(context.disk, segment.path(directory, ".timeindex"), kIndexBytesMax);
    segment.indexLoaded = true;
    if (offsets && times && !segment.indexWrong) {
        segment.offsets = OffsetIndex::decode(asBytes(*offsets), segment.size);
        segment.times = TimeIndex::decode(asBytes(*times));
        // A look at the last entry tells an index of another file from ours.
        const auto& entries = segment.offsets.entries();
        bool holds = segment.size <= static_cast<std::uint64_t>(config.indexIntervalBytes) * 64 || !entries.empty();
        if (!entries.empty()) {
            const auto head = readRange(segment, entries.back().position, std::min<std::uint64_t>(kBatchHeaderBytes, segment.size - entries.back().position));
            const auto header = head ? parseBatchHeader(head->bytes()) : std::nullopt;
            holds = header && header->lastOffset() == segment.base + entries.back().relativeOffset;
        }
        if (holds && (segment.size == 0 || (!segment.times.entries().empty() && namesLargestTimestamp(segment)))) {
            // A power cut may leave the beginning of a time index, or zeros where its end was. Retention would take the
            // segment for as old as the last entry (KAFKA-20979): that of a closed one has the largest timestamp, which
            // its last batches know.
            const auto end = segment.offsets.entries().empty() ? 0 : segment.offsets.entries().back().position;
            auto latest = segment.times.entries().empty() ? WallMs{0} : segment.times.entries().back().timestamp;
            bool reaches = times->size() == segment.times.encodedBytes();
            if (&segment != &active() && reaches) {
                const auto scanned = scan(segment, end, [&](const BatchHeader& header, std::uint64_t) {
                    reaches = header.maxTimestamp <= latest;
                    return reaches;
                });
                TRY(scanned);
            }
            if (reaches) {
                TRY(refreshMaxTimestamp(segment));
                return true;
            }
        }
    }
    return false;
}

Result<void> LogCore::rebuildIndex(Segment& segment) {
    // Files that are missing or short are normal after a crash. An entry that points to the wrong place is damage.
    if (segment.indexWrong)
        log::notice("storage", "{}: rebuilding its damaged index", segment.file->path());
    else
        log::info("storage", "{}: rebuilding its indexes", segment.file->path());
    segment.indexLoaded = true;
    segment.indexWrong = false;
    segment.offsets = {};
    segment.times = {};
    segment.bytesSinceEntry = 0;
    segment.maxTimestamp = -1;
    segment.maxTimestampOffset = kNoOffset;
    auto scanned = scan(segment, 0, [&](const BatchHeader& header, std::uint64_t position) {
        noteInIndex(segment, header, position);
        return true;
    });
    segment.indexDirty = true;
    if (!scanned)
        segment.maxTimestamp =
            std::max(segment.maxTimestamp, segment.createdMs); // retention must not take what cannot be read for old
    return scanned;
}

bool LogCore::namesLargestTimestamp(Segment& segment) {
    const auto& entry = segment.times.entries().back();
    const auto offset = segment.base + entry.relativeOffset;
    bool named = false;
    const auto scanned =
        scan(segment, segment.offsets.positionFor(entry.relativeOffset), [&](const BatchHeader& header, std::uint64_t) {
            named =
                header.baseOffset <= offset && offset <= header.lastOffset() && header.maxTimestamp == entry.timestamp;
            return header.nextOffset() <= offset;
        });
    return scanned && named;
}

Result<void> LogCore::refreshMaxTimestamp(Segment& segment) {
    segment.maxTimestamp = -1;
    segment.maxTimestampOffset = kNoOffset;
    std::uint64_t from = 0;
    if (!segment.times.entries().empty()) {
        const auto& last = segment.times.entries().back();
        segment.maxTimestamp = last.timestamp;
        segment.maxTimestampOffset = segment.base + last.relativeOffset;
        from = segment.offsets.positionFor(last.relativeOffset);
    }
    if (&segment != &active() && from > 0)
        return {}; // closed with a last entry that says it all
    return scan(segment, from, [&](const BatchHeader& header, std::uint64_t) {
        if (header.maxTimestamp > segment.maxTimestamp) {
            segment.maxTimestamp = header.maxTimestamp;
            segment.maxTimestampOffset = header.lastOffset();
        }
        return true;
    });
}

Result<std::optional<LogCore::Located>> LogCore::locate(Segment& segment, Offset offset, OnMismatch onMismatch) {
    if (!hot.empty() && hot.front().base <= offset && offset < logEnd) {
        const auto batch = std::ranges::upper_bound(hot, offset, {}, &HotBatch::next);
        if (batch != hot.end() && batch->segment == &segment) {
            const auto header = parseBatchHeader(batch->head.bytes());
            if (header)
                return Located{batch->position, *header};
        }
    }
    const auto relative = static_cast<std::uint32_t>(std::clamp<Offset>(offset - segment.base, 0, UINT32_MAX));
    for (bool again = false;; again = true) {
        TRY(loadIndex(segment));
        const auto entry = segment.offsets.entryFor(relative);
        std::optional<Located> found;
        const auto tail = segment.found.tailFor(offset);
        bool named = entry.position <= tail; // the batch there is the one that the index names
        const auto from = named ? tail : entry.position;
        auto scanned = scan(segment, from, [&](const BatchHeader& header, std::uint64_t position) {
            named = named || header.lastOffset() == segment.base + entry.relativeOffset;
            if (!named || header.nextOffset() <= offset)
                return named;
            found = Located{position, header};
            return false;
        });
        if (named && scanned)
            return found;
        if (named || again || onMismatch == OnMismatch::Fail || context.cold.hasMissed())
            return std::unexpected(scanned ? Error{ErrorCode::Corrupt, fmt::format("{}: no index matches its batches",
                                                                                   segment.file->path())}
                                           : scanned.error());
        segment.indexWrong = true;
        segment.indexLoaded = false;
    }
}

Result<std::optional<LogCore::Located>> LogCore::locateRight(Segment& segment, Offset offset) {
    const bool inMemory = !hot.empty() && hot.front().base <= offset;
    if (!context.checker || inMemory || segment.found.end() == 0)
        return locate(segment, offset);
    auto unknown = std::optional<std::uint64_t>(0);
    if (loadIndex(segment)) {
        const auto relative = static_cast<std::uint32_t>(std::clamp<Offset>(offset - segment.base, 0, UINT32_MAX));
        const auto from = std::max<std::uint64_t>(segment.offsets.positionFor(relative), segment.found.tailFor(offset));
        unknown = segment.found.rightUntil(from);
        if (!unknown)
            return locate(segment, offset);
        if (*unknown > from) {
            auto located = locate(segment, offset);
            if (located && *located && (*located)->position < *unknown)
                return located;
        }
    }
    if (context.cold.hasMissed())
        return fail(ErrorCode::Busy, fmt::format("{} is being loaded", segment.file->path()));
    if (segment.found.damagedAt(*unknown))
        return fail(ErrorCode::Corrupt, fmt::format("{} is damaged at byte {}", segment.file->path(), *unknown));
    context.checker->want(*this, segment, *unknown);
    return fail(ErrorCode::Busy, fmt::format("{} is being checked", segment.file->path()));
}

Result<void> LogCore::walk(Offset from, Offset to, const std::function<bool(const BatchHeader&, Segment&, std::uint64_t)>& each) {
    auto* first = segmentOf(from);
    auto at = segments.find(first ? first->base : segments.begin()->first);
    bool more = true;
    for (; at != segments.end() && more && at->first < to; ++at) {
        auto& segment = *at->second;
        std::uint64_t position = 0;
        if (from > segment.base) {
            const auto located = TRY(locate(segment, from));
            if (!located)
                continue;
            position = located->position;
        }
        TRY(scan(segment, position, [&](const BatchHeader& header, std::uint64_t where) {
            more = header.baseOffset < to && each(header, segment, where);
            return more;
        }));
    }
    return {};
}

Result<void> LogCore::applyBatches(ProducerStates& states, Offset from, Offset to) {
    Result<void> inner;
    auto walked = walk(from, to, [&](const BatchHeader& header, Segment& segment, std::uint64_t position) {
        if (!header.hasProducer() || header.baseOffset < from) // A damaged header can make the walk begin too early.
            return true;
        std::optional<EndMarker> marker;
        if (header.control()) {
            const auto bytes = readRange(segment, position, header.size());
            if (!bytes) {
                inner = std::unexpected(bytes.error());
                return false;
            }
            marker = parseEndMarker(bytes->bytes(), header);
        }
        states.apply(header, marker);
        return true;
    });
    return walked ? inner : walked;
}

Result<void> LogCore::rebuildProducers(Offset end) {
    auto states = TRY(producersAt(end));
    // Those batches were not verified. A damaged one must not turn a known abort into a commit.
    constexpr auto kLast = &AbortedTransaction::lastOffset;
    std::vector<AbortedTransaction> aborted;
    std::ranges::set_union(producers.aborted(), states.aborted(), std::back_inserter(aborted), {}, kLast, kLast);
    std::erase_if(aborted, [end](const auto& each) { return each.lastOffset >= end; });
    states.replaceAborted(0, end, std::move(aborted));
    producers = std::move(states);
    return {};
}

Result<ProducerStates> LogCore::producersAt(Offset end) {
    ProducerStates states;
    // Batches below the log's start count while their segment is there: one of them may end a transaction.
    const auto first = segments.begin()->first;
    auto from = first;
    const auto snapshotAt = [this](Offset offset, ProducerStates& into) -> Result<bool> {
        const auto name = fmt::format("{}/{}", directory, offsetFileName(offset));
        const auto snapshot = TRY(readWholeFile(context.disk, name + ".snapshot"));
        const auto companion = readWholeFile(context.disk, name + ".producers");
        return into.decode(snapshot, companion ? *companion : std::string_view());
    };
    // The newest snapshot that says everything; else the newest that can be read, with what the segments before it add.
    std::optional<Offset> partial;
    bool complete = false;
    for (auto at = snapshots.upper_bound(end); at != snapshots.begin() && !complete;) {
        --at;
        if (*at < first) // It may have an open transaction whose marker retention has deleted since.
            break;
        ProducerStates found;
        const auto decoded = snapshotAt(*at, found);
        if (!decoded)
            continue;
        if (*decoded) {
            complete = true;
            states = std::move(found);
            from = std::max(*at, first);
        } else if (!partial) {
            partial = *at;
        }
    }
    if (!complete && partial) {
        auto scanFrom = std::min(*partial, end);
        std::uint64_t bytes = 0;
        for (auto segment = segments.lower_bound(*partial); segment != segments.begin() && bytes < kProducerScanBytes;) {
            --segment;
            bytes += segment->second->size;
            scanFrom = segment->first;
        }
        ProducerStates older;
        TRY(applyBatches(older, scanFrom, *partial));
        TRY(snapshotAt(*partial, states));
        states.addOlderBatches(older);
        from = std::max(*partial, first);
    }
    for (const auto& transaction : producers.aborted()) {
        if (transaction.lastOffset < from)
            states.addAborted(transaction);
    }
    TRY(applyBatches(states, from, end));
    states.onHighWatermark(highWatermark);
    return states;
}

namespace {

/// `looked`: only what is known to be right; else the caller looks at it.
Result<ReadResult> readLog(LogCore& core, Offset offset, std::uint64_t maxBytes, Offset upTo, bool minOneBatch,
                           bool looked) {
    if (offset < core.logStart || offset > core.logEnd)
        return fail(ErrorCode::OutOfRange, fmt::format("{}-{}: offset {} is outside [{}, {}]", core.tp.topic, core.tp.partition, offset,
                                                       core.logStart, core.logEnd));
    ReadResult result;
    upTo = std::min(upTo, core.logEnd);
    if (offset >= upTo)
        return result;
    if (!core.hot.empty() && core.hot.front().base <= offset) {
        auto batch = std::ranges::upper_bound(core.hot, offset, {}, &HotBatch::next);
        std::vector<std::byte> joined;
        const HotBatch* alone =
            nullptr; // a small one with nobody yet to be joined with: most reads of many partitions end with it
        const auto join = [&joined](const HotBatch& small) {
            for (const auto* piece : {&small.head, &small.rest})
                joined.insert(joined.end(), piece->bytes().begin(), piece->bytes().end());
        };
        const auto give = [&] {
            if (!joined.empty())
                result.records.append(Slice::take(std::exchange(joined, {})));
            if (const auto* one = std::exchange(alone, nullptr)) {
                result.records.append(one->head);
                result.records.append(one->rest);
            }
        };
        for (; batch != core.hot.end() && batch->next <= upTo; ++batch) {
            const auto size = batch->size();
            if (result.bytes + size > maxBytes && !(minOneBatch && result.bytes == 0))
                break;
            if (result.bytes == 0)
                result.firstOffset = batch->base;
            result.bytes += size;
            result.endOffset = batch->next;
            if (size < kJoinBelowBytes && alone == nullptr && joined.empty()) {
                alone = &*batch;
                continue;
            }
            if (size < kJoinBelowBytes) {
                if (const auto* one = std::exchange(alone, nullptr))
                    join(*one);
                join(*batch);
                continue;
            }
            give();
            result.records.append(batch->head);
            result.records.append(batch->rest);
        }
        give();
        result.stoppedEarly = result.bytes > 0 && batch != core.hot.end() && batch->next <= upTo;
        return result;
    }
    auto* first = core.segmentOf(offset);
    auto at = core.segments.find(first ? first->base : core.segments.begin()->first);
    for (; at != core.segments.end() && at->first < upTo; ++at) {
        auto& segment = *at->second;
        const auto start = looked ? core.locateRight(segment, offset) : core.locate(segment, offset);
        if (!start && start.error().code == ErrorCode::Busy) {
            result.checking = true;
            return result;
        }
        if (!start)
            return std::unexpected(start.error());
        if (!*start)
            continue; // compaction may leave the end of a segment empty
        // Where it, or a leader's compaction, left a gap before the young batches, the next one is among those.
        if (!core.hot.empty() && (*start)->header.baseOffset >= core.hot.front().base)
            return readLog(core, (*start)->header.baseOffset, maxBytes, upTo, minOneBatch, looked);
        if ((*start)->header.nextOffset() > upTo)
            return result;
        // What lies behind is in memory and may not be in the file yet.
        std::uint64_t end = !core.hot.empty() && core.hot.front().segment == &segment ? core.hot.front().position : segment.size;
        const auto position = (*start)->position;
        const auto right = looked && core.context.checker ? segment.found.rightUntil(position) : std::nullopt;
        if (right)
            end = std::min(end, *right);
        const auto next = std::next(at);
        if (upTo < (next == core.segments.end() ? core.logEnd : next->first)) {
            const auto limit = looked ? core.locateRight(segment, upTo) : core.locate(segment, upTo);
            if (limit && *limit)
                end = std::min(end, (*limit)->position);
            else if (!limit && !right)
                return std::unexpected(limit.error()); // else it lies behind what is known
        }
        const auto one = (*start)->header.size();
        std::uint64_t length = std::min(end - position, maxBytes);
        if (length < one)
            length = minOneBatch ? one : 0;
        if (length == 0)
            return result;
        auto file = TRY(segment.file->open());
        TRY(core.context.cold.require(file, position, length));
        // The next stretch is looked at while this one is on its way.
        if (right && *right - position <= 2 * length && !segment.found.damagedAt(*right))
            core.context.checker->want(core, segment, *right);
        result.firstOffset = (*start)->header.baseOffset;
        result.bytes = length;
        result.stoppedEarly = (next != core.segments.end() && next->first < upTo) ||
                              (right == end && end < segment.size) ||
                              (!core.hot.empty() && core.hot.front().base < upTo);
        const auto noted = segment.offsets.offsetFrom(position + length);
        result.endOffset = std::min(upTo, noted                         ? segment.base + *noted
                                          : next == core.segments.end() ? core.logEnd
                                                                        : next->first);
        result.records.append(FileRegion{file, position, length});
        return result;
    }
    return result;
}

/// The same without waiting for the disk: cold data are loaded in the pool, and the result says `checking`.
Result<ReadResult> readIfCached(LogCore& core, Offset offset, std::uint64_t maxBytes, Offset upTo, bool minOneBatch) {
    Result<ReadResult> result;
    const auto read = [&] { result = readLog(core, offset, maxBytes, upTo, minOneBatch, true); };
    if (core.context.checker == nullptr || core.metadataLog()) { // the quorum does not come again
        read();
    } else if (const auto missed = core.context.cold.attempt(read)) {
        core.context.checker->load(core, *missed);
        result = ReadResult();
        result->checking = true;
    }
    return result;
}

/// Bytes of a file from byte `position` of `segment` on, as they were just read; the last batch may be cut.
Result<void> checkBatches(LogCore& core, Segment& segment, std::uint64_t position, Bytes bytes) {
    Offset next = kNoOffset;
    while (const auto header = parseBatchHeader(bytes)) {
        if (header->size() > bytes.size())
            return {};
        if (!batchChecksumHolds(bytes.first(header->size()), *header)) {
            const auto offset = next == kNoOffset ? header->baseOffset : next;
            if (core.context.checker)
                core.context.checker->found(core, segment, position, offset, "its checksum is wrong");
            return fail(ErrorCode::Corrupt,
                        fmt::format("{}: the record batch at offset {} is damaged", segment.file->path(), offset));
        }
        next = header->nextOffset();
        position += header->size();
        bytes = bytes.subspan(header->size());
    }
    return {};
}

} // namespace

Result<ReadResult> Log::read(Offset offset, std::uint64_t maxBytes, Offset upTo, bool minOneBatch) {
    return readIfCached(*m_core, offset, maxBytes, upTo, minOneBatch);
}

std::optional<Offset> Log::damageFrom(Offset offset, LeaderEpoch epoch) {
    auto& core = *m_core;
    const auto* first = core.segmentOf(offset);
    if (core.context.checker == nullptr || first == nullptr || offset >= core.logEnd)
        return std::nullopt;
    for (auto at = core.segments.find(first->base); at != core.segments.end(); ++at)
        if (const auto damage = core.context.checker->checkNow(core, *at->second, offset, epoch))
            return damage;
    return std::nullopt;
}

bool Log::checkIntact() {
    auto& core = *m_core;
    if (core.context.checker == nullptr || logStartOffset() >= core.logEnd)
        return true;
    const auto* first = core.segmentOf(logStartOffset());
    for (auto at = core.segments.lower_bound(first != nullptr ? first->base : 0); at != core.segments.end(); ++at) {
        auto& segment = *at->second;
        if (segment.found.hasDamage())
            return false;
        if (const auto unknown = segment.found.firstUnknown()) {
            core.context.checker->want(core, segment, *unknown);
            return false;
        }
    }
    return true;
}

std::optional<Offset> Log::knownCommitted() const {
    if (m_core->highWatermarkLost)
        return std::nullopt;
    return std::max(m_core->highWatermark, m_core->cleanOffset.value_or(0)); // Only committed records are compacted.
}

Result<Slice> Log::readBytes(Offset offset, std::uint64_t maxBytes, Offset upTo, bool minOneBatch) {
    auto result = TRY(readLog(*m_core, offset, maxBytes, upTo, minOneBatch, false));
    if (result.records.parts().size() == 1 && std::holds_alternative<Slice>(result.records.parts().front()))
        return std::get<Slice>(result.records.parts().front());
    std::vector<std::byte> bytes;
    bytes.reserve(result.bytes);
    for (const auto& part : result.records.parts()) {
        if (const auto* slice = std::get_if<Slice>(&part)) {
            bytes.insert(bytes.end(), slice->bytes().begin(), slice->bytes().end());
            continue;
        }
        const auto& region = std::get<FileRegion>(part);
        const auto at = bytes.size();
        bytes.resize(at + region.length);
        const auto read = TRY(region.file->readAt(region.position, std::span(bytes).subspan(at)));
        if (read != region.length)
            return fail(ErrorCode::Corrupt, fmt::format("{} is truncated", region.file->path()));
        TRY(checkBatches(*m_core, *m_core->segmentOf(result.firstOffset), region.position, Bytes(bytes).subspan(at)));
    }
    return Slice::take(std::move(bytes));
}

} // namespace broker::storage
