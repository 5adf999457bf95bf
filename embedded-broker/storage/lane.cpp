#include "embedded-broker/storage/lane.h"

#include "embedded-broker/base/log.h"
#include "embedded-broker/base/out_of_descriptors.h"
#include "embedded-broker/platform/system.h"

#include <algorithm>
#include <array>
#include <fmt/format.h>
#include <span>
#include <utility>

namespace broker::storage {
namespace {

/// On the way to .swap the .log comes last: where it is, the others are. On the way from there first: as long as it is a .swap, so are they.
constexpr std::array<std::string_view, 4> kIndexesThenLog{".txnindex", ".timeindex", ".index", ".log"};
constexpr std::array<std::string_view, 4> kLogThenIndexes{".log", ".txnindex", ".timeindex", ".index"};

/// What a start makes again, or does without: no record depends on it.
bool dispensable(const DiskOp& op) {
    const auto* put = std::get_if<PutFileOp>(&op);
    const auto* clean = std::get_if<CleanOffsetOp>(&op);
    return (put && !put->durable) || (clean && !clean->allowsGaps);
}

/// The system hands out the lowest free descriptor, so segments that stay open take at most half of all. The rest is
/// left to connections and short-lived files, however many partitions there are.
bool mayStayOpen(const File& file) {
    return file.descriptor() < 0 || std::cmp_less(file.descriptor(), platform::descriptorLimit() / 2);
}

} // namespace

LogRoot::LogRoot(Disk& disk, std::string directory, std::uint64_t journalBytes)
    : path(std::move(directory))
    , recoveryPoints(disk, fmt::format("{}/{}", path, kRecoveryPointFile))
    , highWatermarks(disk, fmt::format("{}/{}", path, kReplicationFile))
    , logStarts(disk, fmt::format("{}/{}", path, kLogStartFile))
    , cleaned(disk, fmt::format("{}/{}", path, kCleanerFile))
    , journal(disk, path, journalBytes) {}

void LogRoot::forgetSoon(TopicPartition tp) {
    const std::lock_guard lock(m_mutex);
    m_deleted.push_back(std::move(tp));
}

Result<void> LogRoot::forget(const TopicPartition& tp) {
    auto result = cleaned.forget(tp);
    TRY(forgetProgress(tp));
    return result;
}

Result<void> LogRoot::forgetProgress(const TopicPartition& tp) {
    // One at a time: a partition that is taken along must be gone before its own lane lets a namesake begin.
    const std::lock_guard forgetting(m_forgetting);
    std::vector<TopicPartition> partitions;
    {
        const std::lock_guard lock(m_mutex);
        partitions.swap(m_deleted);
    }
    partitions.push_back(tp);
    Result<void> result;
    for (auto* checkpoint : {&recoveryPoints, &highWatermarks, &logStarts})
        if (auto forgotten = checkpoint->forget(partitions); result)
            result = std::move(forgotten);
    return result;
}

Result<std::shared_ptr<File>> SegmentFile::open(OpenMode mode) {
    const std::lock_guard lock(m_mutex);
    if (m_file)
        return m_file;
    if (auto shared = m_shared.lock()) {
        if (m_pinned)
            m_file = shared;
        return shared;
    }
    auto opened = m_disk.open(m_path, mode);
    if (!opened)
        return opened;
    if (m_relaxed || (!m_pinned && !mayStayOpen(**opened)))
        m_shared = *opened;
    else
        m_file = *opened;
    return opened;
}

bool SegmentFile::relax() {
    const std::lock_guard lock(m_mutex);
    if (m_pinned || std::exchange(m_relaxed, true))
        return false;
    if (m_file)
        m_shared = std::exchange(m_file, nullptr);
    return true;
}

void SegmentFile::keep() {
    const std::lock_guard lock(m_mutex);
    if (std::exchange(m_relaxed, false))
        m_file = m_shared.lock();
}

Result<void> SegmentFile::pin() {
    {
        const std::lock_guard lock(m_mutex);
        m_pinned = true;
        if (std::exchange(m_relaxed, false))
            m_file = m_shared.lock();
    }
    const auto opened = open();
    return opened ? Result<void>{} : std::unexpected(opened.error());
}

bool SegmentFile::takeNew() {
    const std::lock_guard lock(m_mutex);
    return std::exchange(m_new, false);
}

Lane::Outcome Lane::run(std::vector<DiskOp>& ops, bool sync) {
    Outcome outcome;
    if (m_syncFailed)
        return {0, fail(ErrorCode::IoError, "an earlier sync of this partition failed"), true};
    if (!m_toRemove.empty())
        removeFiles();
    for (auto& op : ops) {
        auto result = std::visit([this](auto& each) { return perform(each); }, op);
        if (!result && !m_syncFailed && dispensable(op)) {
            if (result.error().code != ErrorCode::NoSpace) // that each log would say of each of its files
                log::warning("storage", "{}: continuing after a non-critical error: {}", m_directory,
                             result.error().message);
            result = {};
        }
        if (!result) {
            outcome.result = result;
            outcome.syncFailed = m_syncFailed;
            return outcome;
        }
        ++outcome.done;
    }
    if (sync)
        outcome.result = syncAll();
    outcome.syncFailed = m_syncFailed;
    return outcome;
}

Lane::Outcome Lane::runAhead(std::vector<DiskOp>& ops) {
    m_ahead = true;
    auto outcome = run(ops, false);
    m_ahead = false;
    return outcome;
}

Lane::Outcome Lane::runForGroup(std::vector<DiskOp>& ops, AfterSync& after) {
    m_after = &after;
    auto outcome = run(ops, false);
    m_after = nullptr;
    return outcome;
}

void Lane::synced() {
    if (m_mark)
        m_mark->synced(m_disk);
    m_dirty.clear();
    m_directoryDirty = false;
    m_rootDirty = false;
}

Result<void> Lane::perform(MakeLogOp& op) {
    TRY(m_disk.createDirectories(m_directory));
    auto file = TRY(m_disk.open(m_directory + "/partition.metadata", OpenMode::Truncate));
    TRY(file->writeAt(0, asBytes(op.metadata)));
    m_directoryDirty = true;
    m_rootDirty = true;
    // Small enough to be synced with the directory: a log without its topic's id would be taken for another one.
    const auto path = m_directory + "/partition.metadata";
    m_dirty[path] = std::make_shared<SegmentFile>(m_disk, path, false);
    return {};
}

Result<std::shared_ptr<File>> Lane::openForWrite(SegmentFile& file) {
    auto opened = file.open();
    if (!opened)
        return opened;
    if (const auto old = std::ranges::find(m_toRemove, file.path()); old != m_toRemove.end()) {
        // One of the same name could not be removed: none of its bytes may stand behind the new ones.
        TRY((*opened)->truncate(0));
        m_toRemove.erase(old);
    }
    if (file.takeNew())
        m_directoryDirty = true;
    return opened;
}

Result<void> Lane::perform(WriteOp& op) {
    auto file = TRY(openForWrite(*op.file));
    m_dirty[op.file->path()] = op.file;
    auto written = file->writeAt(op.position, op.pieces);
    if (written && m_mark)
        m_mark->written(op.file->path(), op.position + op.bytes);
    if (written && m_ahead)
        file->beginWriting(op.position, op.bytes);
    return written;
}

Result<void> Lane::perform(TruncateOp& op) {
    auto file = TRY(openForWrite(*op.file));
    m_dirty[op.file->path()] = op.file;
    TRY(file->truncate(op.size));
    if (m_mark)
        m_mark->written(op.file->path(), op.size);
    // Otherwise a power cut could leave old batches behind a torn new one, which a start takes for damage.
    return syncAll();
}

Result<void> Lane::perform(PutFileOp& op) {
    if (m_after)
        m_after->removals.erase(op.path);
    if (op.durable && !m_after)
        return writeFileAtomically(m_disk, op.path, op.content);
    const auto temporary = op.path + ".tmp";
    {
        auto file = TRY(m_disk.open(temporary, OpenMode::Truncate));
        TRY(file->writeAt(0, asBytes(op.content)));
    }
    m_directoryDirty = true;
    // What comes after a durable one waits with it: a snapshot of producers must not be there before the aborted
    // transactions that it leaves out.
    if (m_after && (op.durable || !m_after->puts.empty())) {
        m_after->puts.insert_or_assign(op.path, op.durable);
        return {};
    }
    return m_disk.rename(temporary, op.path);
}

Result<void> Lane::perform(RemoveFilesOp& op) {
    if (op.paths.empty())
        return {};
    if (m_after && !op.durable) {
        for (const auto& path : op.paths)
            m_dirty.erase(path);
        m_after->removals.insert(op.paths.begin(), op.paths.end());
        return {};
    }
    // What takes the place of the files that go now must be there first.
    if (m_directoryDirty) {
        TRY(syncDirectory());
    }
    if (!op.durable) {
        m_toRemove.insert(m_toRemove.end(), op.paths.begin(), op.paths.end());
        removeFiles();
        return {};
    }
    for (const auto& path : op.paths) {
        m_dirty.erase(path);
        if (auto removed = m_disk.remove(path); !removed && removed.error().code != ErrorCode::NotFound)
            return removed;
        m_directoryDirty = true;
    }
    return syncDirectory();
}

void Lane::removeFiles() {
    auto at = m_toRemove.begin();
    for (; at != m_toRemove.end(); ++at) {
        m_dirty.erase(*at);
        if (auto removed = m_disk.remove(*at); !removed && removed.error().code != ErrorCode::NotFound) {
            if (!std::exchange(m_removalFails, true))
                log::warning("storage", "{}; will retry on the next write", removed.error().message);
            break;
        }
        m_directoryDirty = true;
    }
    m_toRemove.erase(m_toRemove.begin(), at);
    m_removalFails = m_removalFails && !m_toRemove.empty();
}

Result<void> Lane::perform(BarrierOp& op) {
    if (op.retiring) {
        // What was committed in it is not missed when a crash comes between this and the directory's end.
        TRY(m_root.forgetProgress(op.tp));
    } else if (op.journal != nullptr) {
        TRY(syncAll());
    }
    const Offset kept = op.emptying ? 0 : op.recoveryPoint;
    TRY(m_root.recoveryPoints.lower(op.tp, kept));
    if (!op.retiring)
        TRY(m_root.cleaned.lower(op.tp, op.recoveryPoint));
    // Otherwise a start after a crash would miss the committed records that a follower has dropped on purpose.
    TRY(m_root.highWatermarks.lower(op.tp, kept));
    if (op.journal != nullptr) {
        const JournalEntry entry{JournalKind::Fresh, op.key, {}};
        if (auto written = op.journal->append({&entry, 1}); !written) {
            m_syncFailed = m_syncFailed || op.journal->syncFailed();
            return std::unexpected(written.error());
        }
    }
    return {};
}

Result<void> Lane::perform(RetireOp& op) {
    m_dirty.clear();
    m_directoryDirty = false;
    TRY(m_root.forgetProgress(op.tp));
    if (auto renamed = m_disk.rename(m_directory, op.newDirectory); !renamed && renamed.error().code != ErrorCode::NotFound)
        return renamed;
    TRY(m_disk.syncDirectory(m_root.path));
    m_rootDirty = false;
    return m_root.cleaned.forget(op.tp);
}

/// A start takes a .swap behind any .cleaned for a half-made one, as Kafka does: none may lie about from a partition of the same name.
Result<void> Lane::removeStaleCleaned(const SwapOp& op) {
    const auto entries = TRY(m_disk.list(m_directory));
    bool any = false;
    for (const auto& entry : entries) {
        const auto path = m_directory + "/" + entry.name;
        if (!entry.name.ends_with(".cleaned") || (path.starts_with(op.stem + ".") && (op.txnIndex || !entry.name.ends_with(".txnindex.cleaned"))))
            continue;
        if (auto removed = m_disk.remove(path); !removed && removed.error().code != ErrorCode::NotFound)
            return removed;
        any = true;
    }
    if (!any)
        return {};
    return syncDirectory();
}

Result<void> Lane::perform(CleanOffsetOp& op) {
    TRY(m_root.cleaned.raise(op.tp, op.offset, *op.gone));
    return *op.gone ? Result<void>{} : m_root.cleaned.lower(op.tp, op.offset); // it may have been outside the log
}

Result<void> Lane::perform(SwapOp& op) {
    if (!op.ticket->begin())
        return {};
    const auto rename = [&](std::string_view suffix, std::string_view from, std::string_view to) {
        return m_disk.rename(fmt::format("{}{}{}", op.stem, suffix, from), fmt::format("{}{}{}", op.stem, suffix, to));
    };
    const auto renameAll = [&](std::string_view from, std::string_view to, std::span<const std::string_view> suffixes) -> Result<void> {
        for (const auto suffix : suffixes) {
            if (!op.txnIndex && suffix == ".txnindex")
                continue;
            // NotFound: renamed before the disk was full.
            if (auto renamed = rename(suffix, from, to); !renamed && (op.step == 0 || renamed.error().code != ErrorCode::NotFound))
                return renamed;
            op.step = std::max(op.step, 1);
        }
        return {};
    };
    if (op.step < 2) {
        if (op.step == 0) {
            if (auto removed = removeStaleCleaned(op); !removed) {
                if (m_syncFailed || removed.error().code == ErrorCode::NoSpace)
                    return removed;
                log::warning("storage", "{}: not compacted: {}", m_directory, removed.error().message);
                op.ticket->giveUp();
                return {};
            }
        }
        TRY(m_root.recoveryPoints.raise(op.tp, op.recoveryPoint, *op.gone));
        TRY(renameAll(".cleaned", ".swap", kIndexesThenLog));
        TRY(syncDirectory());
        op.step = 2;
    }
    if (op.step < 3) {
        for (const auto& path : op.removed) {
            if (auto removed = m_disk.remove(path); !removed && removed.error().code != ErrorCode::NotFound)
                return removed;
        }
        // The rename would replace it, but Windows cannot replace a file that is being read.
        if (auto removed = m_disk.remove(op.stem + ".log"); !removed && removed.error().code != ErrorCode::NotFound)
            return removed;
        // An index of aborted transactions that the cleaned segment does not have any more.
        if (!op.txnIndex) {
            if (auto removed = m_disk.remove(op.stem + ".txnindex"); !removed && removed.error().code != ErrorCode::NotFound)
                return removed;
        }
        TRY(syncDirectory());
        op.step = 3;
    }
    TRY(renameAll(".swap", "", kLogThenIndexes));
    m_directoryDirty = true;
    op.ticket->finish();
    return {};
}

Result<void> Lane::syncAll() {
    const auto result = [this]() -> Result<void> {
        for (const auto& [path, file] : m_dirty) {
            auto opened = TRY(file->open());
            TRY(opened->sync());
        }
        if (m_directoryDirty) {
            TRY(m_disk.syncDirectory(m_directory));
        }
        if (m_rootDirty)
            return m_disk.syncDirectory(m_root.path);
        return {};
    }();
    TRY(noteSync(result));
    synced();
    return {};
}

Result<void> Lane::syncDirectory() {
    TRY(noteSync(m_disk.syncDirectory(m_directory)));
    m_directoryDirty = false;
    return {};
}

Result<void> Lane::noteSync(Result<void> result) {
    m_syncFailed = m_syncFailed || (!result && !isOutOfReach(result.error()));
    return result;
}

} // namespace broker::storage
