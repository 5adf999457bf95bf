// A compaction that was under way when the process died.
#include "embedded-broker/base/log.h"
#include "embedded-broker/storage/log_loader_impl.h"

#include <algorithm>
#include <array>
#include <fmt/format.h>
#include <limits>

namespace broker::storage {
namespace {

constexpr std::array<std::string_view, 4> kIndexesThenLog{".txnindex", ".timeindex", ".index", ".log"};

struct SwapFiles {
    std::vector<Offset> logs;                            ///< bases of .log.swap
    std::vector<std::pair<Offset, std::string>> indexes; ///< base and suffix of the others
};

/// What a compaction had in hand when the process died. A .cleaned is half made and goes, with every .swap behind it (a
/// split of Kafka's that had not begun to count); a .log.swap is whole, and what it was made from goes.
Result<SwapFiles> sortOutSwaps(LogCore& core) {
    SwapFiles swaps;
    auto entries = TRY(core.context.disk.list(core.directory));
    struct Name {
        Offset base;
        std::string_view suffix;
        std::string path;
    };
    std::vector<Name> cleaned;
    std::vector<Name> swapped;
    for (const auto& entry : entries) {
        for (const auto suffix : kIndexesThenLog) {
            if (const auto base = offsetOf(entry.name, fmt::format("{}.cleaned", suffix)))
                cleaned.push_back({*base, suffix, core.directory + "/" + entry.name});
            else if (const auto swap = offsetOf(entry.name, fmt::format("{}.swap", suffix)))
                swapped.push_back({*swap, suffix, core.directory + "/" + entry.name});
        }
    }
    auto firstCleaned = std::numeric_limits<Offset>::max();
    for (const auto& each : cleaned)
        firstCleaned = std::min(firstCleaned, each.base);
    std::vector<std::string> leftovers;
    for (const auto& each : swapped) {
        if (each.base >= firstCleaned)
            leftovers.push_back(each.path);
        else if (each.suffix == ".log")
            swaps.logs.push_back(each.base);
        else
            swaps.indexes.emplace_back(each.base, each.suffix);
    }
    if (!leftovers.empty() || !cleaned.empty()) {
        // The .swap first: with a .cleaned gone they would count.
        for (const auto& path : leftovers)
            TRY(core.context.disk.remove(path));
        TRY(core.context.disk.syncDirectory(core.directory));
        for (const auto& each : cleaned)
            TRY(core.context.disk.remove(each.path));
        TRY(core.context.disk.syncDirectory(core.directory));
    }
    return swaps;
}

/// Offset behind the last batch of a swapped segment.
Result<Offset> endOfSwap(LogCore& core, Offset base) {
    Segment segment;
    segment.base = base;
    segment.file = std::make_shared<SegmentFile>(core.context.disk, segment.path(core.directory, ".log.swap"), false);
    const auto file = segment.file->open();
    const auto size = TRY(file ? (*file)->size() : Result<std::uint64_t>(std::unexpected(file.error())));
    segment.size = size;
    auto end = base;
    if (auto scanned = core.scan(segment, 0,
                                 [&](const BatchHeader& header, std::uint64_t) {
                                     end = header.nextOffset();
                                     return true;
                                 });
        !scanned)
        log::warning("storage", "{}: {}", core.directory, scanned.error().message);
    return end;
}

} // namespace

Result<void> completeSwaps(LogCore& core) {
    const auto swaps = TRY(sortOutSwaps(core));
    if (swaps.logs.empty() && swaps.indexes.empty())
        return {};
    auto& disk = core.context.disk;
    const auto nameOf = [&](Offset base, std::string_view suffix) {
        return fmt::format("{}/{}{}", core.directory, offsetFileName(base), suffix);
    };
    const auto entries = TRY(disk.list(core.directory));
    for (const auto base : swaps.logs) {
        const auto end = TRY(endOfSwap(core, base));
        log::info("storage", "{}: completing the compaction of [{}, {})", core.directory, base, end);
        for (const auto& entry : entries) {
            for (const auto* suffix : {".log", ".index", ".timeindex", ".txnindex", ".snapshot", ".producers"}) {
                const auto other = offsetOf(entry.name, suffix);
                const bool ownLog = other == base && std::string_view(suffix) == ".log"; // the rename takes its place
                const bool ownState = other == base && (std::string_view(suffix) == ".snapshot" ||
                                                        std::string_view(suffix) == ".producers");
                if (!other || *other < base || *other >= std::max(end, base + 1) || ownLog || ownState)
                    continue;
                if (auto removed = disk.remove(core.directory + "/" + entry.name);
                    !removed && removed.error().code != ErrorCode::NotFound)
                    return removed;
            }
        }
    }
    TRY(disk.syncDirectory(core.directory));
    // In this order: as long as the .log is a .swap its indexes are.
    for (const auto base : swaps.logs)
        TRY(disk.rename(nameOf(base, ".log.swap"), nameOf(base, ".log")));
    for (const auto& [base, suffix] : swaps.indexes)
        TRY(disk.rename(nameOf(base, suffix) + ".swap", nameOf(base, suffix)));
    return disk.syncDirectory(core.directory);
}

} // namespace broker::storage
