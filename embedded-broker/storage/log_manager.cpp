#include "embedded-broker/storage/log_manager.h"

#include "embedded-broker/base/log.h"
#include "embedded-broker/platform/heap.h"
#include "embedded-broker/storage/log_manager_impl.h"
#include "embedded-broker/storage/retention.h"

#include <algorithm>
#include <fmt/format.h>
#include <limits>
#include <utility>

namespace broker::storage {
namespace {

constexpr std::uint64_t kWorthReturning = 4ULL << 20; ///< bytes that left the memory at one checkpoint
/// One of many logs that is written to all the time, and gets little, need not write four small files a minute: a start
/// looks at so much of it again. From 256 KB to 1 MB, so that logs that fill alike are not all due in the same minute.
std::uint64_t bytesWorthState(const LogCore& core) {
    constexpr std::uint64_t kSteps = 49;
    return (256U << 10) + core.laneKey % kSteps * (16U << 10);
}
constexpr std::size_t kCheckpointLogs =
    128; ///< at once: the small files of thousands would keep the journal waiting for the disk
constexpr std::size_t kFewLogs = 256; ///< up to so many get every checkpoint, however little they took
constexpr std::size_t kEveryLog = std::numeric_limits<std::size_t>::max();
constexpr std::uint64_t kBrokerEpochPoolKey = 0x6570'6f63'6800'0000; ///< of the pool: these writes wait for nobody else

FlusherOptions flusherOptions(const LogManagerOptions& options) {
    FlusherOptions result;
    result.writeBackInterval = options.writeBackInterval;
    result.writeBackDelay = options.writeBackDelay;
    result.writeBackPace = options.writeBackPace;
    result.directLogsMax = options.directLogsMax;
    result.journalGap = options.journalGap;
    result.groupLogsMin = options.groupLogsMin;
    return result;
}

} // namespace

LogManager::Impl::Impl(LogManagerSeams seams, LogManagerOptions options)
    : m_seams(seams)
    , m_options(std::move(options))
    , m_flusher(seams.scheduler, seams.pool, flusherOptions(m_options))
    , m_context{seams.disk, seams.scheduler, m_flusher}
    , m_removals(seams.disk, seams.scheduler, seams.pool)
    , m_checker(seams.scheduler, m_flusher, m_options.checker) {
    m_context.checker = &m_checker;
    m_context.hotTailBytes = m_options.hotTailBytes;
    m_context.hotBytesAllMax = m_options.hotBytesAll;
    m_context.synced = m_options.durability == Durability::Synced;
    m_context.onFirstCommit = [this] { storeOffsetsSoon(); };
    m_flusher.setContext(m_context);
    m_cleaner = std::make_unique<Cleaner>(seams.disk, seams.scheduler, m_flusher, m_options.cleaner, [this] {
        std::vector<std::shared_ptr<LogCore>> cores;
        for (const auto& [tp, log] : m_logs)
            cores.push_back(log->core());
        return cores;
    });
    m_flusher.onRetired([this](LogCore& core) {
        if (const auto found = m_retiring.find(placeOf(core.tp));
            found != m_retiring.end() && found->second.get() == &core)
            m_retiring.erase(found);
        if (auto remains = std::exchange(core.remains, {}); !remains.empty())
            m_removals.remove(std::move(remains));
    });
    m_flusher.onLazySyncsDone([this] {
        storeCheckpoints();
        m_cleaner->poke(); // it may have waited for them
    });
}

LogManager::Impl::~Impl() {
    *m_alive = nullptr;
    m_seams.scheduler.cancel(m_checkpointTimer);
    m_seams.scheduler.cancel(m_retentionTimer);
    m_seams.scheduler.cancel(m_offsetsTimer);
    m_cleaner.reset();
    m_checker.stop();
    m_flusher.abandon();
    // One that was on its way in has the log in its hand, as the log has it.
    for (const auto& [tp, log] : m_logs)
        log->core()->swap.reset();
}

// --- logs come and go -----------------------------------------------------------------------------------------------

Result<std::shared_ptr<Log>> LogManager::Impl::create(const TopicPartition& tp, const Uuid& id, const LogConfig& config,
                                                      std::optional<Uuid> directoryId) {
    if (const auto found = m_logs.find(tp); found != m_logs.end()) {
        if (found->second->topicId() == id) {
            const bool metadataLog = found->second->core()->config.metadataLog;
            found->second->core()->config = config;
            found->second->core()->config.metadataLog = metadataLog;
            return found->second;
        }
        TRY(retire(tp, "-delete", true));
    }
    if (directoryName(tp).size() > kDirectoryNameMax)
        return fail(ErrorCode::InvalidArgument, fmt::format("the name of {} is too long", tp.topic));
    if (m_ignoresCase && !m_takenPlaces.insert(placeOf(tp)).second)
        return fail(ErrorCode::AlreadyExists,
                    fmt::format("this disk ignores case, and another topic has the directory {}", directoryName(tp)));
    if (m_shortLogs.contains(tp))
        storeOffsetsSoon(); // The checkpoints still describe the lost log, so the new one would look damaged.
    if (const auto preferred = m_preferredDirectories.extract(tp))
        directoryId = preferred.mapped();
    LogRoot* root = nullptr;
    if (directoryId) {
        for (const auto& each : m_roots) {
            if (each->directoryId == *directoryId)
                root = each.get();
        }
    }
    if (!root) {
        root = std::ranges::min_element(m_roots, {}, [](const auto& each) { return each->logs; })->get();
    }
    auto core = std::make_shared<LogCore>(m_context, *root, tp, id, config);
    core->config.metadataLog = tp.topic == kMetadataTopic;
    core->progress.created();
    if (const auto old = m_retiring.find(placeOf(tp)); old != m_retiring.end()) {
        core->namesake = old->second;
        m_flusher.hurry(*old->second);
    }
    core->pending.emplace_back(MakeLogOp{encodePartitionMetadata(id)});
    core->addSegment(0);
    m_flusher.changed(*core);
    auto log = std::make_shared<Log>(std::move(core));
    m_logs[tp] = log;
    ++root->logs;
    return log;
}

Result<void> LogManager::Impl::retire(const TopicPartition& tp, std::string_view suffix, bool removeAll) {
    const auto found = m_logs.find(tp);
    if (found == m_logs.end())
        return fail(ErrorCode::NotFound, fmt::format("{}-{} is not on this node", tp.topic, tp.partition));
    auto core = found->second->core();
    m_takenPlaces.erase(placeOf(tp));
    m_logs.erase(found);
    --core->root->logs;
    core->retired = true;
    *core->gone = true;
    ++core->cuts;
    if (core->swap) {
        (void)core->swap->ticket->cancel(); // one that has begun ends before the directory moves
        const auto swap = std::exchange(core->swap, std::nullopt);
        swap->done(false);
    }
    if (removeAll) {
        core->pending.clear();
        if (core->nextRoot == nullptr) // else its lane may end in another directory
            core->root->forgetSoon(tp);
    }
    if (auto* journal = m_flusher.journalWith(*core))
        core->pending.emplace_back(BarrierOp{tp, 0, journal, core->journalKey(), removeAll});
    auto directory = core->uniqueDirectory(*core->root, suffix);
    if (removeAll)
        core->remains = directory;
    core->pending.emplace_back(RetireOp{tp, std::move(directory)});
    core->dropHot();
    m_retiring[placeOf(tp)] = core;
    m_flusher.retire(*core);
    return {};
}

// --- checkpoints and the end ----------------------------------------------------------------------------------------

void LogManager::Impl::armCheckpoint() {
    const auto portion = m_logs.size() <= kFewLogs ? kFewLogs : kCheckpointLogs;
    const auto steps = std::max<std::size_t>((m_logs.size() + portion - 1) / portion, 1);
    m_checkpointTimer = m_seams.scheduler.after(m_options.checkpointInterval / steps, [alive = m_alive, portion] {
        if (!*alive)
            return;
        (*alive)->checkpoint(portion);
        (*alive)->armCheckpoint();
    });
}

void LogManager::Impl::armRetention() {
    m_retentionTimer = m_seams.scheduler.after(m_options.retentionInterval, [alive = m_alive] {
        if (!*alive)
            return;
        (*alive)->retainFrom({});
        (*alive)->armRetention();
    });
}

/// Some logs a turn: after a start the first look at each reads its indexes.
void LogManager::Impl::retainFrom(const TopicPartition& first) {
    constexpr int kLogsATurn = 100;
    auto at = m_logs.lower_bound(first);
    for (int n = 0; n < kLogsATurn && at != m_logs.end(); ++n, ++at)
        storage::applyRetention(*at->second->core(), m_seams.scheduler.wallNow(), m_options.producerExpirationMs);
    if (at != m_logs.end())
        m_seams.scheduler.post([alive = m_alive, next = at->first] {
            if (*alive && (*alive)->m_open)
                (*alive)->retainFrom(next);
        });
}

void LogManager::Impl::checkpoint(std::size_t logsMax) {
    const platform::MemoryRelease release;
    const bool all = logsMax == kEveryLog || m_logs.size() <= kFewLogs;
    auto at = m_checkpointed ? m_logs.upper_bound(*m_checkpointed) : m_logs.begin();
    for (; at != m_logs.end() && logsMax > 0; ++at, --logsMax) {
        auto& core = *at->second->core();
        const bool busy = core.logEnd != core.endAtCheckpoint;
        m_checkpointFreed += core.dropIdleHot();
        if (!all && busy && !core.metadataLog() && core.bytesSinceState < bytesWorthState(core))
            continue;
        if (core.progress.checkpointable() < core.logEnd || core.epochs.dirty() || core.progress.journaled())
            m_flusher.wantSync(core, true);
    }
    if (at != m_logs.end()) {
        m_checkpointed = std::prev(at)->first;
        return;
    }
    m_checkpointed.reset();
    m_checkpointWanted = true;
    if (!m_flusher.lazySyncsPending())
        storeCheckpoints();
    if (std::exchange(m_checkpointFreed, 0) >= kWorthReturning)
        platform::MemoryRelease::trim();
}

void LogManager::Impl::collectCheckpoints(LogRoot& root, OffsetMap& recovery, OffsetMap& high, OffsetMap& starts) {
    for (const auto& [tp, log] : m_logs) {
        const auto& core = *log->core();
        if ((core.root != &root && core.nextRoot != &root) || core.metadataLog())
            continue; // the quorum's log is not in them, as with Kafka
        if (core.progress.emptying())
            continue; // A crash may leave its old segments, the new one, or none.
        // They come in the order of the maps.
        recovery.emplace_hint(recovery.end(), tp, core.progress.checkpointable());
        // A follower learns of committed records before it has synced them. A crash may take those without any damage.
        if (!core.highWatermarkLost)
            high.emplace_hint(high.end(), tp,
                              m_context.synced ? std::min(core.highWatermark, core.progress.durable())
                                               : core.highWatermark);
        if (core.logStart > core.segments.begin()->first)
            starts.emplace_hint(starts.end(), tp, core.logStart);
    }
}

void LogManager::Impl::storeCheckpoints() {
    if (std::exchange(m_checkpointWanted, false))
        storeOffsets();
}

/// Only the checkpoint files show that a missing directory had records, so a log's first records do not wait for the
/// next regular checkpoint. The pause grows with the files.
void LogManager::Impl::storeOffsetsSoon() {
    if (!m_open || m_offsetsTimer != 0)
        return;
    m_offsetsTimer = m_seams.scheduler.after(milliseconds(100 + std::ssize(m_logs) / 4), [this] {
        m_offsetsTimer = 0;
        storeOffsets();
    });
}

void LogManager::Impl::storeOffsets() {
    for (const auto& root : m_roots) {
        struct Work {
            OffsetMap maps[3];
            std::uint64_t tickets[3]{};
            Result<void> result;
        };
        auto work = std::make_shared<Work>();
        auto* checkpoints = root.get();
        OffsetCheckpoint* files[3] = {&root->recoveryPoints, &root->highWatermarks, &root->logStarts};
        for (int i = 0; i < 3; ++i)
            work->tickets[i] = files[i]->ticket();
        collectCheckpoints(*root, work->maps[0], work->maps[1], work->maps[2]);
        m_flusher.runInPool(
            root->checkpointKey(),
            [work, checkpoints] {
                OffsetCheckpoint* each[3] = {&checkpoints->recoveryPoints, &checkpoints->highWatermarks, &checkpoints->logStarts};
                for (int i = 0; i < 3 && work->result; ++i)
                    work->result = each[i]->write(std::move(work->maps[i]), work->tickets[i]);
            },
            [work] {
                if (!work->result)
                    log::warning("storage", "checkpoints: {}", work->result.error().message);
            });
    }
}

Result<void> LogManager::Impl::shutdown(BrokerEpoch brokerEpoch) {
    if (!m_open)
        return {};
    m_open = false;
    m_seams.scheduler.cancel(std::exchange(m_checkpointTimer, 0));
    m_seams.scheduler.cancel(std::exchange(m_retentionTimer, 0));
    m_seams.scheduler.cancel(std::exchange(m_offsetsTimer, 0));
    m_checkpointWanted = false;
    m_cleaner->stop();
    m_mover.stop();
    m_checker.stop();
    std::vector<std::shared_ptr<LogCore>> cores;
    std::vector<std::string> small;
    for (const auto& [tp, log] : m_logs) {
        auto& core = *log->core();
        cores.push_back(log->core());
        auto& active = core.active();
        if (active.indexLoaded && (active.indexDirty || !active.indexWritten)) {
            if (active.maxTimestamp >= 0)
                active.times.append(active.maxTimestamp, static_cast<std::uint32_t>(active.maxTimestampOffset - active.base));
            core.putIndexFiles(active, true);
        }
        if (core.epochs.dirty())
            core.putEpochs();
        core.putAborted(active);
        core.putSnapshot();
        for (const auto& op : core.pending)
            if (const auto* put = std::get_if<PutFileOp>(&op); put && !put->durable)
                small.push_back(put->path);
    }
    TRY(m_flusher.drain(cores));
    TRY(syncSmallFiles(small));
    for (const auto& root : m_roots) {
        OffsetMap recovery;
        OffsetMap high;
        OffsetMap starts;
        for (const auto& core : cores)
            core->progress.stateSynced();
        collectCheckpoints(*root, recovery, high, starts);
        for (const auto& result : {root->recoveryPoints.write(recovery, root->recoveryPoints.ticket()),
                                   root->highWatermarks.write(high, root->highWatermarks.ticket()),
                                   root->logStarts.write(starts, root->logStarts.ticket())}) {
            if (!result)
                return result;
        }
    }
    TRY(clearJournals());
    for (const auto& root : m_roots) {
        TRY(writeCleanShutdown(m_seams.disk, root->path, brokerEpoch));
    }
    m_locks.clear();
    return {};
}

// --- the door -------------------------------------------------------------------------------------------------------

LogManager::LogManager(LogManagerSeams seams, LogManagerOptions options)
    : m_impl(std::make_unique<Impl>(seams, std::move(options))) {}
LogManager::~LogManager() = default;

void LogManager::setConfigSource(std::function<LogConfig(const std::string&)> source) { m_impl->m_configSource = std::move(source); }
void LogManager::onFatal(std::function<void(const Error&)> handler) { m_impl->m_flusher.onFatal(std::move(handler)); }
void LogManager::onDamage(std::function<void(const TopicPartition&, Offset)> handler) {
    m_impl->m_checker.onDamage(std::move(handler));
}
Result<void> LogManager::lock() {
    return m_impl->lock();
}
Result<void> LogManager::open() { return m_impl->open(); }
bool LogManager::wasCleanStop() const { return m_impl->m_clean; }
BrokerEpoch LogManager::previousBrokerEpoch() const { return m_impl->m_previousEpoch; }

bool LogManager::metadataDamaged() const {
    return m_impl->m_metadataDamaged;
}

const std::set<TopicPartition>& LogManager::shortLogs() const {
    return m_impl->m_shortLogs;
}

void LogManager::rememberBrokerEpoch(BrokerEpoch epoch) {
    if (m_impl->m_options.durability == Durability::None)
        return;
    std::vector<std::string> paths;
    for (const auto& root : m_impl->m_roots)
        paths.push_back(root->path);
    m_impl->m_seams.pool.submit(
        kBrokerEpochPoolKey,
        [disk = &m_impl->m_seams.disk, paths = std::move(paths), epoch] {
            for (const auto& path : paths)
                if (auto written = writeBrokerEpoch(*disk, path, epoch); !written)
                    log::warning("storage", "{}", written.error().message); // then the next start counts as unclean
        },
        [] {});
}

void LogManager::forgetBrokerEpoch() {
    if (auto forgotten = m_impl->forgetBrokerEpoch(); !forgotten)
        log::error("storage", "{}", forgotten.error().message);
}

const std::string& LogManager::clusterId() const { return m_impl->m_clusterId; }

std::vector<DirectoryFacts> LogManager::directories() const {
    std::vector<DirectoryFacts> all;
    for (const auto& root : m_impl->m_roots) {
        const auto free = m_impl->m_seams.disk.freeBytes(root->path);
        const auto total = m_impl->m_seams.disk.totalBytes(root->path);
        all.push_back({root->path, root->directoryId, free ? *free : 0, total ? *total : 0});
    }
    return all;
}

std::shared_ptr<Log> LogManager::log(const TopicPartition& tp) const {
    const auto found = m_impl->m_logs.find(tp);
    return found == m_impl->m_logs.end() ? nullptr : found->second;
}

std::vector<std::shared_ptr<Log>> LogManager::logs() const {
    std::vector<std::shared_ptr<Log>> all;
    for (const auto& [tp, log] : m_impl->m_logs)
        all.push_back(log);
    return all;
}

Result<std::shared_ptr<Log>> LogManager::createLog(const TopicPartition& tp, const Uuid& topicId, const LogConfig& config,
                                                   std::optional<Uuid> directoryId) {
    return m_impl->create(tp, topicId, config, directoryId);
}
Result<void> LogManager::deleteLog(const TopicPartition& tp) { return m_impl->retire(tp, "-delete", true); }
Result<void> LogManager::markStray(const TopicPartition& tp) { return m_impl->retire(tp, "-stray", false); }

Result<void> LogManager::moveLog(const TopicPartition& tp, const std::string& logDir, bool expected) {
    const auto root = std::ranges::find(m_impl->m_roots, logDir, [](const auto& each) { return each->path; });
    if (root == m_impl->m_roots.end())
        return fail(ErrorCode::InvalidArgument, fmt::format("{} is not one of log.dirs", logDir));
    if (const auto found = log(tp); found && !found->core()->metadataLog()) {
        m_impl->m_mover.move(found->core(), **root);
        return {};
    }
    if (expected)
        m_impl->m_preferredDirectories[tp] = (*root)->directoryId;
    return fail(ErrorCode::NotFound, fmt::format("{} is not on this node", directoryName(tp)));
}

std::vector<FutureLog> LogManager::futureLogs() const {
    return m_impl->m_mover.futureLogs();
}

void LogManager::setMoveRate(std::int64_t bytesPerSecond, Duration burst) {
    m_impl->m_mover.setRate(bytesPerSecond, burst);
}

void LogManager::reconfigure(const std::string& topic, const LogConfig& config) {
    for (auto at = m_impl->m_logs.lower_bound({topic, 0}); at != m_impl->m_logs.end() && at->first.topic == topic;
         ++at) {
        auto& core = *at->second->core();
        const bool metadataLog = core.config.metadataLog;
        core.config = config;
        core.config.metadataLog = metadataLog;
    }
    if (config.compact)
        m_impl->m_cleaner->poke();
}

void LogManager::setCleaner(const CleanerOptions& options) { m_impl->m_cleaner->setOptions(options); }
void LogManager::setProducerExpiration(std::int64_t ms) {
    m_impl->m_options.producerExpirationMs = ms;
}
void LogManager::compact() { m_impl->m_cleaner->poke(); }

void LogManager::applyRetention() {
    for (const auto& [tp, log] : m_impl->m_logs)
        storage::applyRetention(*log->core(), m_impl->m_seams.scheduler.wallNow(), m_impl->m_options.producerExpirationMs);
}
void LogManager::writeCheckpoints() {
    m_impl->m_checkpointed.reset();
    m_impl->checkpoint(kEveryLog);
}
Result<void> LogManager::shutdown(BrokerEpoch brokerEpoch) { return m_impl->shutdown(brokerEpoch); }

} // namespace broker::storage
