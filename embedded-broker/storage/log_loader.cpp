#include "embedded-broker/storage/log_loader.h"

#include "embedded-broker/base/log.h"
#include "embedded-broker/storage/log_loader_impl.h"

#include <algorithm>
#include <fmt/format.h>
#include <limits>
#include <utility>

namespace broker::storage {
namespace {

struct Found {
    std::vector<Offset> logs;
    std::set<Offset> snapshots;
    std::set<Offset> txnIndexes;
    std::vector<Offset> indexes;        ///< once for each .index and .timeindex
    std::vector<std::string> leftovers; ///< temporary files and indexes without a log
};

Found look(const LogCore& core, const std::vector<DirectoryEntry>& entries) {
    Found found;
    std::vector<std::pair<Offset, std::string_view>> indexes;
    for (const auto& entry : entries) {
        const std::string_view name = entry.name;
        if (const auto log = offsetOf(name, ".log"))
            found.logs.push_back(*log);
        else if (const auto snapshot = offsetOf(name, ".snapshot"))
            found.snapshots.insert(*snapshot);
        else if (name.ends_with(".tmp") || name.ends_with(".deleted"))
            found.leftovers.push_back(core.directory + "/" + entry.name);
        else if (const auto txn = offsetOf(name, ".txnindex")) {
            found.txnIndexes.insert(*txn);
            indexes.emplace_back(*txn, entry.name);
        } else if (const auto index = offsetOf(name, name.ends_with(".index") ? ".index" : ".timeindex")) {
            found.indexes.push_back(*index);
            indexes.emplace_back(*index, name);
        }
    }
    std::ranges::sort(found.logs);
    for (const auto& [base, name] : indexes) {
        if (!std::ranges::binary_search(found.logs, base))
            found.leftovers.push_back(fmt::format("{}/{}", core.directory, name));
    }
    return found;
}

Result<Segment*> adopt(LogCore& core, Offset base) {
    auto segment = std::make_unique<Segment>();
    segment->base = base;
    segment->indexLoaded = false;
    segment->indexWritten = true; // or made again, and then dirty
    segment->createdMs = core.context.scheduler.wallNow();
    segment->file = std::make_shared<SegmentFile>(core.context.disk, segment->path(core.directory, ".log"), false);
    auto file = TRY(segment->file->open());
    const auto size = TRY(file->size());
    segment->size = size;
    segment->found.found(size);
    auto& placed = core.segments[base];
    placed = std::move(segment);
    return placed.get();
}

/// True when the epochs could be read.
bool loadSmallFiles(LogCore& core, const Found& found) {
    bool epochsRead = false;
    const auto epochs = readWholeFile(core.context.disk, core.directory + "/leader-epoch-checkpoint");
    if (epochs) {
        auto cache = EpochCache::decode(*epochs);
        epochsRead = cache.has_value() && !epochs->empty();
        if (epochsRead)
            core.epochs = std::move(*cache);
        else if (!cache)
            log::warning("storage", "{}: rebuilding leader-epoch-checkpoint: {}", core.directory,
                         cache.error().message);
    }
    core.snapshots = found.snapshots;
    return epochsRead;
}

/// Where the log begins, by its checkpoint. After a clean stop its epochs begin there too: where they begin earlier, a
/// digit of the checkpoint is not as it was written, and the records below are nobody's to give up.
Offset startOf(LogCore& core, const LoadInput& input) {
    const auto first = core.segments.begin()->first;
    const auto& epochs = core.epochs.entries();
    if (!input.clean || input.logStart <= first || epochs.empty() || epochs.front().start >= input.logStart)
        return input.logStart;
    const auto start = std::max(first, epochs.front().start);
    log::warning("storage", "{} begins at {}, though {} says {}", core.directory, start, kLogStartFile, input.logStart);
    if (auto lowered = core.root->logStarts.lower(core.tp, start); !lowered) // else the next crash would believe it
        log::warning("storage", "{}", lowered.error().message);
    return start;
}

/// Where a log without any segment goes on: where the journal does, else at its start.
Offset firstBase(const LoadInput& input) {
    const auto start = std::max<Offset>(input.logStart, 0);
    if (!input.journaled || input.journaled->batches.empty() || input.journaled->incomplete)
        return start;
    const auto first = parseBatchHeader(input.journaled->batches.front().bytes());
    Offset end = 0;
    const auto& last = input.journaled->batches.back();
    for (std::size_t at = 0; at < last.size();) {
        const auto header = parseBatchHeader(last.bytes().subspan(at));
        if (!header || header->size() > last.size() - at)
            break;
        end = header->nextOffset();
        at += header->size();
    }
    return first && end >= start ? first->baseOffset : start;
}

/// Reads the epochs that precede the known ones from the batch headers. Damage in an old segment is left to the
/// checker, which loses nothing that follows it.
Result<void> rebuildEpochs(LogCore& core, Offset recoveryPoint) {
    const auto known = core.epochs.entries();
    const Offset until = known.empty() ? core.logEnd : known.front().start;
    core.epochs.clear();
    bool justBegun = false;
    const auto note = [&](LeaderEpoch epoch, Offset start) {
        // No checksum covers an epoch. One that rises for a single batch would hide all later ones, so that batch
        // counts as part of the next epoch, and the checker reports it.
        if (justBegun && epoch >= 0 && epoch < core.epochs.latest()) {
            const Offset begun = core.epochs.entries().back().start;
            if (epoch >= core.epochs.epochAt(begun - 1)) {
                core.epochs.truncateFromEnd(begun);
                start = begun;
            }
        }
        justBegun = core.epochs.assign(epoch, start);
    };
    for (auto at = core.segments.begin(); at != core.segments.end() && at->first < until; ++at) {
        const auto next = std::next(at);
        const auto end = next == core.segments.end() ? core.logEnd : next->first;
        auto walked = core.walk(at->first, end, [&](const BatchHeader& header, Segment&, std::uint64_t) {
            if (header.baseOffset < until)
                note(header.leaderEpoch, header.baseOffset);
            return true;
        });
        if (!walked && (walked.error().code != ErrorCode::Corrupt || end >= std::min(recoveryPoint, core.logEnd)))
            return walked;
    }
    for (const auto& entry : known)
        note(entry.epoch, entry.start);
    return {};
}

} // namespace

std::optional<Offset> offsetOf(std::string_view name, std::string_view suffix) {
    constexpr std::size_t kOffsetNameDigits = 20;
    if (name.size() != kOffsetNameDigits + suffix.size() || !name.ends_with(suffix))
        return std::nullopt;
    return parseInt(name.substr(0, kOffsetNameDigits));
}

Result<Offset> endOfWhole(LogCore& core, Segment& segment) {
    TRY(core.loadIndex(segment));
    Offset end = segment.base;
    std::uint64_t from = 0;
    if (!segment.offsets.entries().empty())
        from = segment.offsets.entries().back().position;
    bool first = true;
    TRY(core.scan(segment, from, [&](const BatchHeader& header, std::uint64_t) {
        if (!std::exchange(first, false) || from == 0)
            segment.bytesSinceEntry += header.size();
        else
            segment.bytesSinceEntry = header.size();
        end = header.nextOffset();
        return true;
    }));
    if (segment.size > 0) {
        const auto head = core.readRange(segment, 0, kBatchHeaderBytes);
        if (const auto header = head ? parseBatchHeader(head->bytes()) : std::nullopt)
            segment.firstTimestamp = header->maxTimestamp;
    }
    return end;
}

Result<LoadReport> readLog(LogCore& core, const LoadInput& input) {
    LoadReport report;
    auto entries = core.context.disk.list(core.directory);
    if (entries && std::ranges::any_of(*entries, [](const auto& entry) {
            return entry.name.ends_with(".cleaned") || entry.name.ends_with(".swap");
        })) {
        TRY(completeSwaps(core));
        entries = core.context.disk.list(core.directory);
    }
    if (!entries)
        return std::unexpected(entries.error());
    const auto found = look(core, *entries);
    for (const auto& path : found.leftovers) {
        if (auto removed = core.context.disk.remove(path); !removed)
            log::warning("storage", "{}", removed.error().message);
    }
    for (const auto base : found.logs) {
        TRY(adopt(core, base));
    }
    report.empty = core.segments.empty();
    if (report.empty)
        core.addSegment(firstBase(input));
    const bool epochsRead = loadSmallFiles(core, found);
    report.logStart = epochsRead && !report.empty ? startOf(core, input) : input.logStart;

    core.logEnd = core.active().base;
    const auto trusted = std::clamp<Offset>(input.recoveryPoint, core.segments.begin()->first, std::numeric_limits<Offset>::max());
    bool whole = false;
    // The quorum's log is small, and its readers do not wait: all of it is looked at now.
    const bool trustsStop = input.clean && !input.checkAll && !core.metadataLog();
    if (trustsStop && core.active().size == 0 && std::ranges::count(found.indexes, core.active().base) == 2) {
        whole = core.active().indexLoaded = true; // the indexes of nothing need not be read
    } else if (trustsStop) {
        const auto end = endOfWhole(core, core.active());
        // No checksum covers the last batch's offset, but a clean stop has noted where the log ended.
        whole = end && (*end == input.recoveryPoint || input.recoveryPoint <= core.active().base);
        if (end && *end == input.recoveryPoint)
            core.active().found.noteTail(core.active().size, *end);
        if (whole)
            core.logEnd = *end;
        else
            log::warning("storage", "{}: stopped cleanly, but {}", core.directory,
                         end ? "it does not end at its recovery point" : end.error().message);
    }
    if (!whole) {
        TRY(recoverSegments(core, trustsStop ? core.active().base : core.metadataLog() ? 0 : trusted, input, report));
        if (input.checkAll)
            report.seenEnd = std::max(report.seenEnd, input.recoveryPoint);
    }
    // Also when they start too late: a DeleteRecords whose log start did not reach the disk has come undone.
    if (!epochsRead ||
        (!core.epochs.entries().empty() &&
         core.epochs.entries().front().start > std::max(report.logStart, core.segments.begin()->first))) {
        TRY(rebuildEpochs(core, trusted));
    }
    core.logStart = core.segments.begin()->first;
    core.epochs.truncateFromEnd(core.logEnd);
    while (!core.snapshots.empty() && *core.snapshots.rbegin() > core.logEnd) {
        const auto name = fmt::format("{}/{}", core.directory, offsetFileName(*core.snapshots.rbegin()));
        core.pending.emplace_back(RemoveFilesOp{{name + ".snapshot", name + ".producers"}});
        core.snapshots.erase(std::prev(core.snapshots.end()));
    }
    TRY(readAborted(core, found.txnIndexes, input.abortedIndexed));
    TRY(core.rebuildProducers(core.logEnd));
    core.progress.foundWritten(core.logEnd);
    // What was read from the batches again may be what the file says.
    if (core.epochs.dirty() && epochsRead &&
        readWholeFile(core.context.disk, core.directory + "/leader-epoch-checkpoint").value_or("") ==
            core.epochs.encode())
        core.epochs.markSaved();
    return report;
}

} // namespace broker::storage
