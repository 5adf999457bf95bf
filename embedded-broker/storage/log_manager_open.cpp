// A LogManager's start: what the directories hold, what a crash left in them, and what of it counts.
#include "embedded-broker/base/file_system.h"
#include "embedded-broker/base/log.h"
#include "embedded-broker/storage/log_manager_impl.h"
#include "embedded-broker/storage/parallel_for.h"

#include <algorithm>
#include <fmt/format.h>
#include <utility>

namespace broker::storage {
namespace {

/// The first release wrote N.txnindex too rarely: where this is not there, the batches say which transactions were
/// aborted.
constexpr std::string_view kAbortedIndexed = "/samsa.aborted-indexed";
/// It stays in the cluster's status, so it must still be true when the broker has caught up.
constexpr std::string_view kConsequence =
    "Missing records are restored from other replicas; a partition with a single replica loses them.";
constexpr std::size_t kLogsSyncedAtOnce =
    64; ///< from so many on the whole file system is synced, with what others wrote there

unsigned threadsToOpen(Disk& disk) {
    const auto* able = dynamic_cast<FileSystems*>(&disk);
    return able ? able->threadsToOpen() : 1;
}

Result<void> syncFileSystem(Disk& disk, const std::string& path) {
    auto* able = dynamic_cast<FileSystems*>(&disk);
    const auto fileSystem = able ? able->fileSystemOf(path) : nullptr;
    return fileSystem ? fileSystem->sync() : fail(ErrorCode::Unsupported, "file by file");
}

} // namespace

Result<void> LogManager::Impl::openRoot(const std::string& path) {
    const auto meta = TRY(readMetaProperties(m_seams.disk, path));
    if (!meta)
        return fail(ErrorCode::InvalidArgument, fmt::format("{} is not formatted: there is no meta.properties", path));
    auto lock = TRY(lockDirectory(m_seams.disk, path));
    m_locks.push_back(std::move(lock));
    if (m_options.nodeId != kNoNode && meta->nodeId != m_options.nodeId)
        return fail(ErrorCode::InvalidArgument,
                    fmt::format("{} belongs to node {}, not to node {}", path, meta->nodeId, m_options.nodeId));
    if (m_clusterId.empty())
        m_clusterId = m_options.clusterId.empty() ? meta->clusterId : m_options.clusterId;
    if (meta->clusterId != m_clusterId)
        return fail(ErrorCode::InvalidArgument,
                    fmt::format("{} belongs to cluster {}, not to cluster {}", path, meta->clusterId, m_clusterId));
    auto root = std::make_unique<LogRoot>(m_seams.disk, path, m_options.journalBytes);
    root->directoryId = meta->directoryId;
    const auto marker = TRY(readCleanShutdown(m_seams.disk, path));
    // A journal beside the marker has been copied here, with whatever else.
    m_clean = m_clean && marker.has_value() && !root->journal.exists();
    if (marker) // of directories that disagree, one is an older copy
        m_previousEpoch = m_roots.empty() || marker->brokerEpoch == m_previousEpoch ? marker->brokerEpoch : -1;
    m_roots.push_back(std::move(root));
    return {};
}

Result<void> LogManager::Impl::lock() {
    if (m_options.logDirs.empty())
        return fail(ErrorCode::InvalidArgument, "log.dirs is empty");
    for (const auto& path : m_options.logDirs) {
        TRY(openRoot(path));
    }
    return {};
}

Result<void> LogManager::Impl::open() {
    if (m_roots.empty())
        TRY(lock());
    if (!m_clean)
        m_previousEpoch = -1;
    // Whatever happens from here on is not a clean stop until the marker is written again.
    for (const auto& root : m_roots) {
        TRY(removeCleanShutdown(m_seams.disk, root->path));
    }
    TRY(recallBrokerEpoch());
    const auto journaled = TRY(recoverJournals());
    TRY(loadLogs(journaled));
    findMissingLogs();
    for (const auto& root : m_roots) {
        // A crash may have come between a log's removal and that of its clean offset. No namesake may inherit it.
        std::vector<TopicPartition> gone;
        for (const auto& [tp, offset] : m_checkpoints.at(root.get()).cleaned)
            if (!m_logs.contains(tp))
                gone.push_back(tp);
        if (const auto forgotten = root->cleaned.forget(gone); !forgotten)
            log::warning("storage", "{}", forgotten.error().message);
    }
    if (m_damaged) {
        // For good: who asks again after the next crash must hear the same, until the next registration has been
        // remembered.
        m_previousEpoch = -1;
        TRY(forgetBrokerEpoch());
    }
    if (auto settled = settle(); !settled) {
        // The kernel tells of a lost write once: the next start must not take the page cache's word for it.
        if (settled.error().code != ErrorCode::NoSpace)
            if (auto forgotten = forgetBrokerEpoch(); !forgotten)
                log::error("storage", "{}", forgotten.error().message);
        return settled;
    }
    for (const auto& root : m_roots)
        if (!m_checkpoints.at(root.get()).abortedIndexed)
            if (auto noted = writeFileAtomically(m_seams.disk, fmt::format("{}{}", root->path, kAbortedIndexed), "");
                !noted)
                log::warning("storage", "{}; all batches will be reread at the next start", noted.error().message);
    TRY(resumeMoves());
    m_open = true;
    armCheckpoint();
    armRetention();
    m_cleaner->start();
    std::vector<std::shared_ptr<LogCore>> cores;
    cores.reserve(m_logs.size());
    for (const auto& [tp, log] : m_logs)
        cores.push_back(log->core());
    m_checker.start(cores);
    return {};
}

Result<LogManager::Impl::Journaled> LogManager::Impl::recoverJournals() {
    Journaled all;
    for (const auto& root : m_roots) {
        auto found = TRY(root->journal.recover(static_cast<std::uint64_t>(m_seams.scheduler.wallNow())));
        if (!root->journal.damage().empty()) {
            log::notice("storage", "{}. {}", root->journal.damage(), kConsequence);
            m_damaged = true;
        }
        for (auto& [key, partition] : found) {
            if (partition.incomplete && all.partitions.contains(key))
                continue; // the entry that voided these is among the lost ones
            all.partitions[key] = std::move(partition);
            all.roots[key] = root.get();
        }
    }
    return all;
}

Result<void> LogManager::Impl::clearJournals() {
    for (const auto& root : m_roots)
        TRY(root->journal.clear());
    return {};
}

Result<void> LogManager::Impl::forgetBrokerEpoch() {
    for (const auto& root : m_roots)
        TRY(removeBrokerEpoch(m_seams.disk, root->path));
    return {};
}

Result<void> LogManager::Impl::recallBrokerEpoch() {
    if (m_options.durability == Durability::None)
        return forgetBrokerEpoch();
    if (m_clean)
        return {};
    std::optional<BrokerEpoch> all;
    for (const auto& root : m_roots) {
        const auto epoch = TRY(readBrokerEpoch(m_seams.disk, root->path));
        if (!epoch || (all && *epoch != *all)) {
            m_syncsDoubted = true;
            return {};
        }
        all = epoch;
    }
    if (all)
        m_previousEpoch = *all;
    return {};
}

/// A partition's directory, or what the journal says of one, on its way to a log.
struct LogManager::Impl::Found {
    std::shared_ptr<LogCore> core;
    LoadInput input;
    LoadReport report;
    bool nameless = false; ///< without a readable partition.metadata
};

std::shared_ptr<LogCore> LogManager::Impl::coreFor(LogRoot& root, const TopicPartition& tp, const Uuid& id) {
    if (m_configs.empty() || m_configs.back().first != tp.topic)
        m_configs.emplace_back(tp.topic, configOf(tp.topic)); // partitions of one topic come together
    auto core = std::make_shared<LogCore>(m_context, root, tp, id, m_configs.back().second);
    const auto& cleaned = m_checkpoints.at(&root).cleaned;
    if (const auto clean = cleaned.find(tp); clean != cleaned.end())
        core->cleanOffset = clean->second;
    core->highWatermarkLost =
        m_checkpoints.at(&root).recovery.contains(tp) && !m_checkpoints.at(&root).high.contains(tp);
    return core;
}

LoadInput LogManager::Impl::inputFor(const LogRoot& root, const TopicPartition& tp) const {
    const auto& loaded = m_checkpoints.at(&root);
    const auto value = [&](const OffsetMap& map) {
        const auto found = map.find(tp);
        return found == map.end() ? Offset{0} : found->second;
    };
    return {m_clean, value(loaded.recovery), value(loaded.starts), value(loaded.high), nullptr, loaded.abortedIndexed};
}

Result<void> LogManager::Impl::loadLogs(const Journaled& journals) {
    const auto& journaled = journals.partitions;
    std::vector<Found> all;
    for (const auto& root : m_roots) {
        m_checkpoints[root.get()] = {root->recoveryPoints.load(), root->highWatermarks.load(), root->logStarts.load(),
                                     root->cleaned.load(),
                                     m_seams.disk.exists(fmt::format("{}{}", root->path, kAbortedIndexed))};
        TRY(listRoot(*root, all));
    }
    TRY(dropMovedOriginals(all));
    const auto journalOf = [&](const LogCore& core) {
        const auto found = journaled.find(core.journalKey());
        return found == journaled.end() ? nullptr : &found->second;
    };
    // Files are opened and read side by side; what is shared, the journal's part among it, comes after.
    TRY(parallelFor(all.size(), threadsToOpen(m_seams.disk), [&](std::size_t i) -> Result<void> {
        auto& found = all[i];
        auto& core = *found.core;
        const auto text = readWholeFile(m_seams.disk, core.directory + "/partition.metadata");
        const auto id = text ? decodePartitionMetadata(*text) : Result<Uuid>(std::unexpected(text.error()));
        found.nameless = !id && core.tp.topic != kMetadataTopic;
        if (found.nameless)
            return {};
        // The metadata log's ID is fixed. Under a damaged one, the log would be taken for an older topic's, and
        // deleted.
        core.topicId = core.tp.topic == kMetadataTopic ? metadataTopicId() : *id;
        found.input.journaled = journalOf(core);
        const auto report = readLog(core, found.input);
        found.input.checkAll = !report && report.error().code == ErrorCode::Corrupt;
        if (found.input.checkAll)
            log::warning("storage", "{} is damaged, so all of it is checked: {}", core.directory,
                         report.error().message);
        else
            found.report = TRY(report);
        return {};
    }));
    for (auto& found : all) {
        if (found.input.checkAll) { // one damaged log must not keep the broker from starting
            found.core = coreFor(*found.core->root, found.core->tp, found.core->topicId);
            found.report = TRY(readLog(*found.core, found.input));
        }
        if (found.nameless) {
            const auto known = std::ranges::find_if(journaled, [&](const auto& each) {
                return each.second.topic == found.core->tp.topic && each.first.partition == found.core->tp.partition;
            });
            if (known == journaled.end()) {
                // Nothing in it was ever acknowledged: its metadata, or its entry in the journal, come before that. It must not lie in the
                // way: a partition of that name would take up its bytes after the next crash.
                setAside(*found.core->root, found.core->tp);
                continue;
            }
            TRY(recreate(found, known->first.topicId, known->second));
        }
        TRY(takeIn(found));
    }
    // Directories that a power cut took, though their first records were acknowledged.
    for (const auto& [key, partition] : journaled) {
        const TopicPartition tp{partition.topic, key.partition};
        if (partition.topic.empty() || m_logs.contains(tp) || m_takenPlaces.contains(placeOf(tp)))
            continue;
        auto& root = *journals.roots.at(key);
        Found found{coreFor(root, tp, key.topicId), inputFor(root, tp), {}, false};
        TRY(recreate(found, key.topicId, partition));
        TRY(takeIn(found));
    }
    m_configs.clear();
    return {};
}

Result<void> LogManager::Impl::listRoot(LogRoot& root, std::vector<Found>& into) {
    auto entries = TRY(m_seams.disk.list(root.path));
    for (const auto& entry : entries) {
        if (!entry.directory)
            continue;
        if (entry.name.ends_with("-delete")) {
            m_removals.remove(fmt::format("{}/{}", root.path, entry.name));
            continue;
        }
        if (const auto tp = parseDirectoryName(entry.name)) // else a stray, or not ours
            into.push_back({coreFor(root, *tp, {}), inputFor(root, *tp), {}, false});
    }
    return {};
}

/// A crash in the last step of a move leaves a partition in two log directories.
Result<void> LogManager::Impl::dropMovedOriginals(std::vector<Found>& all) {
    if (m_roots.size() < 2)
        return {};
    const auto marked = [&](const LogCore* core) { return m_seams.disk.exists(core->directory + kMovedMarker); };
    std::map<TopicPartition, LogCore*> seen;
    for (const Found& found : all) {
        LogCore* original = found.core.get();
        LogCore*& moved = seen.try_emplace(original->tp, original).first->second;
        if (moved == original || marked(moved) == marked(original))
            continue;
        if (marked(original))
            std::swap(moved, original);
        std::string remains = original->uniqueDirectory(*original->root, "-delete");
        TRY(retireMovedOriginal(m_seams.disk, original->tp, *original->root, *moved->root, remains));
        m_removals.remove(std::move(remains));
        original->retired = true;
    }
    std::erase_if(all, [](const Found& found) { return found.core->retired; });
    return {};
}

/// A future directory whose log is not here is kept: it may be all that is left of a disk that was taken out.
Result<void> LogManager::Impl::resumeMoves() {
    if (m_roots.size() < 2)
        return {};
    for (const auto& root : m_roots) {
        const auto entries = TRY(m_seams.disk.list(root->path));
        for (const auto& entry : entries) {
            if (!entry.directory || !entry.name.ends_with("-future"))
                continue;
            const auto tp = parseDirectoryName(std::string_view(entry.name).substr(0, entry.name.rfind('.')));
            if (const auto log = tp ? m_logs.find(*tp) : m_logs.end();
                log != m_logs.end() && tp->topic != kMetadataTopic)
                m_mover.move(log->second->core(), *root, root->path + "/" + entry.name);
        }
    }
    return {};
}

/// The journal knows a partition that its directory does not name, or that has none.
Result<void> LogManager::Impl::recreate(Found& found, const Uuid& id, const JournaledPartition& journaled) {
    auto& core = *found.core;
    core.topicId = id;
    found.input.journaled = &journaled;
    std::vector<DiskOp> make;
    make.emplace_back(MakeLogOp{encodePartitionMetadata(id)});
    TRY(core.lane->run(make, false).result);
    auto report = TRY(readLog(core, found.input));
    found.report = report;
    return {};
}

Result<void> LogManager::Impl::takeIn(Found& found) {
    auto& core = *found.core;
    auto& report = found.report;
    TRY(replayJournal(core, found.input, report));
    const auto committed = std::max({found.input.highWatermark, found.input.recoveryPoint, report.seenEnd});
    if (core.metadataLog() && report.damaged) {
        log::notice("storage",
                    "{} is damaged: it ended at {}, and the records from {} on will be fetched again from the quorum",
                    core.directory, report.seenEnd, core.logEnd);
        m_metadataDamaged = true;
    } else if (core.logEnd < found.input.highWatermark || (report.empty && found.input.recoveryPoint > 0) ||
               report.damaged) {
        log::notice("storage", "{} held [{}, {}) at the start, though records up to {} were committed. {}",
                    core.directory, core.logStart, core.logEnd, committed, kConsequence);
        m_shortLogs.insert(core.tp);
        m_damaged = true;
    }
    if (report.cutBytes > 0 || report.replayed > 0)
        log::info("storage", "{}: {} bytes checked, {} truncated, {} batches from the journal; ends at {}",
                  core.directory, report.checkedBytes, report.cutBytes, report.replayed, core.logEnd);
    if (!m_logs.emplace(core.tp, std::make_shared<Log>(found.core)).second)
        return fail(ErrorCode::Corrupt, fmt::format("{} is in two log directories", directoryName(core.tp)));
    if (m_ignoresCase)
        m_takenPlaces.insert(placeOf(core.tp));
    ++core.root->logs;
    return {};
}

/// The checkpoints speak of a log that is not there: somebody removed its directory, or the file system lost it. An
/// empty log in its place would be taken for all there ever was, so this broker may not claim to have what was
/// acknowledged.
void LogManager::Impl::findMissingLogs() {
    constexpr std::size_t kNamed = 10;
    std::size_t missing = 0;
    for (const auto& root : m_roots) {
        const auto& loaded = m_checkpoints.at(root.get());
        OffsetMap expected = loaded.high;
        for (const auto& [tp, offset] : loaded.recovery)
            expected[tp] = std::max(expected[tp], offset);
        for (const auto& [tp, offset] : expected) {
            if (offset <= 0 || tp.topic == kMetadataTopic || m_logs.contains(tp))
                continue;
            m_shortLogs.insert(tp);
            if (++missing <= kNamed)
                log::notice(
                    "storage",
                    "{}/{} is missing, though records up to {} were committed in it: restoring it from its leader",
                    root->path, directoryName(tp), offset);
        }
    }
    if (missing > kNamed)
        log::error("storage", "and {} more are missing", missing - kNamed);
    m_damaged = m_damaged || missing > 0;
}

void LogManager::Impl::setAside(LogRoot& root, const TopicPartition& tp) {
    std::string stray;
    for (std::uint64_t n = 0; stray.empty() || m_seams.disk.exists(stray); ++n)
        stray = fmt::format("{}/{}", root.path, retiredDirectoryName(tp, fmt::format("{:032x}", n), "-stray"));
    const auto path = fmt::format("{}/{}", root.path, directoryName(tp));
    log::warning("storage", "{} has no readable partition.metadata: kept as {}", path, stray);
    auto moved = m_seams.disk.rename(path, stray);
    if (moved)
        moved = m_seams.disk.syncDirectory(root.path);
    if (moved)
        return;
    // A log that is retired and nothing else: its lane goes on trying, and a partition of this name waits for it.
    log::warning("storage", "{}: {}", path, moved.error().message);
    auto core = std::make_shared<LogCore>(m_context, root, tp, Uuid{}, LogConfig{});
    core->retired = true;
    core->addSegment(0);
    core->pending.clear();
    core->pending.emplace_back(RetireOp{tp, std::move(stray)});
    m_retiring[placeOf(tp)] = core;
    m_flusher.retire(*core);
}

/// Everything that was found is made durable, so that the journal can go.
Result<void> LogManager::Impl::settle() {
    std::vector<LogCore*> cores;
    cores.reserve(m_logs.size());
    for (const auto& [tp, log] : m_logs)
        cores.push_back(log->core().get());
    const auto threads = threadsToOpen(m_seams.disk);
    if (m_syncsDoubted) {
        TRY(parallelFor(cores.size(), threads, [&](std::size_t i) -> Result<void> {
            auto& core = *cores[i];
            if (core.progress.recoveryPoint() >= core.logEnd)
                return {};
            // First what is pending: a file may go, and another take its name.
            const auto written = writeFound(core, false);
            return written ? rewriteTail(core) : written;
        }));
    }
    // What a killed process left in the page cache is read back as if it were on disk; a power cut could still take it:
    // segments, the small files of each log, its directory's entries, and the directory itself. Of thousands one by
    // one, each would cost a turn of the disk.
    bool atOnce = !m_clean && cores.size() >= kLogsSyncedAtOnce;
    if (atOnce) {
        auto written = parallelFor(cores.size(), threads, [&](std::size_t i) { return writeFound(*cores[i], false); });
        if (!written)
            return written;
        for (const auto& root : m_roots) {
            const auto synced = syncFileSystem(m_seams.disk, root->path);
            atOnce = atOnce && synced;
            if (!synced && synced.error().code != ErrorCode::Unsupported)
                return synced;
        }
    }
    TRY(parallelFor(cores.size(), threads, [&](std::size_t i) -> Result<void> {
        auto& core = *cores[i];
        if (!m_clean && !atOnce) {
            for (const auto* name : {"/partition.metadata", "/leader-epoch-checkpoint"}) {
                TRY(syncFile(core.directory + name));
            }
            TRY(m_seams.disk.syncDirectory(core.directory));
        }
        // Where there are records, each file is asked for itself: it says what the kernel lost of it.
        return !atOnce || core.progress.recoveryPoint() < core.logEnd ? writeFound(core, true) : Result<void>{};
    }));
    if (!m_clean) {
        for (const auto& root : m_roots) {
            TRY(m_seams.disk.syncDirectory(root->path));
            // The disk's own cache: some file systems empty it for a file only.
            TRY(syncFile(root->path + "/meta.properties"));
        }
    }
    for (auto* core : cores) {
        core->pendingBytes = 0;
        core->progress.foundWritten(core->logEnd);
        core->progress.foundSynced(core->logEnd);
        core->announced = core->logEnd;
        core->trimHot();
    }
    return clearJournals();
}

Result<void> LogManager::Impl::syncFile(const std::string& path) {
    const auto file = m_seams.disk.open(path, OpenMode::ReadWrite);
    if (!file)
        return file.error().code == ErrorCode::NotFound ? Result<void>{} : std::unexpected(file.error());
    return (*file)->sync();
}

Result<void> LogManager::Impl::syncSmallFiles(const std::vector<std::string>& paths) {
    if (paths.size() >= kLogsSyncedAtOnce) {
        bool all = true;
        for (const auto& root : m_roots) {
            const auto synced = syncFileSystem(m_seams.disk, root->path);
            if (!synced && synced.error().code != ErrorCode::Unsupported)
                return synced;
            all = all && synced;
        }
        if (all)
            return {};
    }
    return parallelFor(paths.size(), threadsToOpen(m_seams.disk), [&](std::size_t i) { return syncFile(paths[i]); });
}

/// What the start changed in a log, and what stands behind its recovery point. Any thread.
Result<void> LogManager::Impl::writeFound(LogCore& core, bool sync) {
    if (sync && (!m_clean || core.progress.recoveryPoint() < core.logEnd)) {
        // What a killed process wrote, or cut off, is so in the page cache only: touching its files has them synced.
        for (auto at = core.segments.begin(); at != core.segments.end(); ++at) {
            const auto next = std::next(at);
            if (next == core.segments.end() || next->first > core.progress.recoveryPoint())
                core.pending.emplace_back(WriteOp{at->second->file, at->second->size, {}, 0});
        }
    }
    if (core.pending.empty())
        return {};
    if (core.epochs.dirty())
        core.putEpochs();
    auto ops = std::exchange(core.pending, {});
    return core.lane->run(ops, sync).result;
}

} // namespace broker::storage
