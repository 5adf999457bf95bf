#include "embedded-broker/storage/log_core.h"

#include "embedded-broker/base/log.h"
#include "embedded-broker/storage/flusher.h"
#include "embedded-broker/storage/log_rules.h"

#include <algorithm>
#include <utility>
#include <fmt/format.h>
#include <limits>

namespace broker::storage {

std::string offsetFileName(Offset offset) { return fmt::format("{:020}", offset); }

std::string Segment::path(const std::string& directory, std::string_view suffix) const {
    return fmt::format("{}/{:020}{}", directory, base, suffix);
}

LogCore::LogCore(LogContext& sharedContext, LogRoot& inRoot, TopicPartition id, Uuid topic, LogConfig settings)
    : context(sharedContext)
    , root(&inRoot)
    , journalRoot(&inRoot)
    , tp(std::move(id))
    , topicId(topic)
    , config(settings)
    , directory(fmt::format("{}/{}", inRoot.path, directoryName(tp)))
    , lane(std::make_shared<Lane>(sharedContext.disk, inRoot, directory, settings.metadataLog))
    , laneKey(0x4C414E4500000000U + ++sharedContext.lanes) {}

Segment* LogCore::segmentOf(Offset offset) {
    auto next = segments.upper_bound(offset);
    return next == segments.begin() ? nullptr : std::prev(next)->second.get();
}

bool LogCore::waitsForName() {
    if (namesake && namesake->pending.empty() && !namesake->laneJob)
        namesake.reset();
    return namesake != nullptr || nextRoot != nullptr;
}

/// Told apart from every other by the topic's id, stirred with the moment: the same partition may go, come back and go
/// again.
std::string LogCore::uniqueDirectory(const LogRoot& in, std::string_view suffix) {
    auto bytes = topicId.bytes;
    auto stir = static_cast<std::uint64_t>(context.scheduler.wallNow());
    auto count = ++context.retired;
    for (std::size_t i = 0; i < 8; ++i, stir >>= 8U, count >>= 8U) {
        bytes[i] ^= static_cast<std::uint8_t>(stir);
        bytes[15 - i] ^= static_cast<std::uint8_t>(count);
    }
    std::string id;
    for (const auto byte : bytes)
        id += fmt::format("{:02x}", byte);
    return fmt::format("{}/{}", in.path, retiredDirectoryName(tp, id, suffix));
}

void LogCore::relocate(LogRoot& target) {
    const auto redirect = [&](std::string& path) { path.replace(0, root->path.size(), target.path); };
    std::map<std::shared_ptr<SegmentFile>, std::shared_ptr<SegmentFile>> copies;
    const auto reopen = [&](std::shared_ptr<SegmentFile>& file) {
        auto& copy = copies[file];
        if (!copy) {
            std::string path = file->path();
            redirect(path);
            copy = std::make_shared<SegmentFile>(context.disk, std::move(path), true);
        }
        file = copy;
    };
    for (auto& [base, segment] : segments)
        reopen(segment->file);
    for (auto& op : pending) {
        if (auto* write = std::get_if<WriteOp>(&op))
            reopen(write->file);
        else if (auto* cut = std::get_if<TruncateOp>(&op))
            reopen(cut->file);
        else if (auto* put = std::get_if<PutFileOp>(&op))
            redirect(put->path);
        else if (auto* removal = std::get_if<RemoveFilesOp>(&op))
            std::ranges::for_each(removal->paths, redirect);
        else if (auto* retirement = std::get_if<RetireOp>(&op))
            redirect(retirement->newDirectory);
    }
    redirect(directory);
    if (!remains.empty())
        redirect(remains);
    if (!retired) {
        --root->logs;
        ++target.logs;
    }
    root = &target;
    // The old directory's journal forgets this log before anything more is acknowledged in the new one.
    if (auto* journal = retired ? nullptr : context.flusher.journalWith(*this)) {
        pending.emplace_back(BarrierOp{tp, logEnd, journal, journalKey()});
        progress.barrier();
    }
    lane = std::make_shared<Lane>(context.disk, target, directory);
    relaxClosedSegments();
}

Segment& LogCore::addSegment(Offset base) {
    auto segment = std::make_unique<Segment>();
    segment->base = base;
    segment->createdMs = context.scheduler.wallNow();
    segment->file = std::make_shared<SegmentFile>(context.disk, segment->path(directory, ".log"), true);
    // An empty write makes the file: a partition's directory always has its active segment.
    pending.emplace_back(WriteOp{segment->file, 0, {}, 0, true});
    auto& placed = segments[base];
    placed = std::move(segment);
    return *placed;
}

namespace {

/// Kafka draws a value below segment.jitter.ms for each segment, so that those that were begun together do not all end
/// together. Drawn here from what tells this segment from every other: a restart finds the same.
std::int64_t jitterOf(const LogCore& core, const Segment& segment) {
    const auto below = jitterLimitMs(core.config);
    if (below <= 0)
        return 0;
    std::uint64_t value = 0xcbf29ce484222325U;
    const auto stir = [&value](std::uint64_t more) {
        value = (value ^ more) * 0x9e3779b97f4a7c15U;
        value ^= value >> 32U;
    };
    for (const auto& id : {core.topicId, core.root->directoryId})
        for (const auto byte : id.bytes)
            stir(byte);
    stir(static_cast<std::uint64_t>(core.tp.partition));
    stir(static_cast<std::uint64_t>(segment.base));
    return static_cast<std::int64_t>(value % static_cast<std::uint64_t>(below));
}

} // namespace

bool LogCore::mustRoll(std::uint64_t bytes, Offset last, WallMs maxTimestamp, WallMs now) {
    auto& segment = active();
    if (segment.size == 0)
        return last - segment.base > std::numeric_limits<std::int32_t>::max();
    if (rollsBySize(config, segment.size, bytes) || last - segment.base > std::numeric_limits<std::int32_t>::max())
        return true;
    const bool byRecords = segment.firstTimestamp.value_or(-1) >= 0 && maxTimestamp >= 0;
    const auto& clock = context.scheduler.dataClock();
    const auto waited = byRecords ? clock.aged(maxTimestamp) - clock.aged(*segment.firstTimestamp)
                                  : now - clock.aged(segment.createdMs);
    if (rollsByAge(config, waited, jitterOf(*this, segment)))
        return true;
    return segment.offsets.entries().size() >= static_cast<std::size_t>(config.segmentIndexBytes / 8) ||
           segment.times.entries().size() + 1 >= static_cast<std::size_t>(config.segmentIndexBytes / 12);
}

void LogCore::rollSegment() {
    auto& old = active();
    if (old.base == logEnd)
        return; // empty
    if (old.maxTimestamp >= 0)
        old.times.append(old.maxTimestamp, static_cast<std::uint32_t>(old.maxTimestampOffset - old.base));
    putIndexFiles(old, true);
    putAborted(old);
    putSnapshot();
    addSegment(logEnd);
    context.flusher.changed(*this);
}

void Segment::note(const BatchHeader& header, std::uint64_t position, std::int64_t indexIntervalBytes) {
    // The order is Kafka's: the entry is about this batch, the time index about those before it.
    if (bytesSinceEntry > static_cast<std::uint64_t>(indexIntervalBytes)) {
        offsets.append(static_cast<std::uint32_t>(header.lastOffset() - base), static_cast<std::uint32_t>(position));
        if (maxTimestamp >= 0)
            times.append(maxTimestamp, static_cast<std::uint32_t>(maxTimestampOffset - base));
        bytesSinceEntry = 0;
        indexDirty = true;
    }
    bytesSinceEntry += header.size();
    if (!firstTimestamp)
        firstTimestamp = header.maxTimestamp;
    if (header.maxTimestamp > maxTimestamp) {
        maxTimestamp = header.maxTimestamp;
        maxTimestampOffset = header.lastOffset();
    }
}

void LogCore::noteInIndex(Segment& segment, const BatchHeader& header, std::uint64_t position) {
    segment.note(header, position, config.indexIntervalBytes);
}

void LogCore::store(const BatchHeader& header, Slice head, Slice rest, const std::optional<EndMarker>& marker) {
    // Compacted segments were lost. What the journal or the leader brings in their place may not be compacted.
    if (cleanOffset > logEnd) {
        cleanOffset = logEnd;
        pending.emplace_back(CleanOffsetOp{tp, logEnd, gone});
    }
    auto& segment = active();
    const auto position = segment.size;
    epochs.assign(header.leaderEpoch, header.baseOffset);
    noteInIndex(segment, header, position);
    producers.apply(header, marker);
    if (header.maxTimestamp < 0)
        segment.untimedAppendMs = context.scheduler.wallNow();

    auto* write = pending.empty() ? nullptr : std::get_if<WriteOp>(&pending.back());
    if (!write || write->file != segment.file || write->position + write->bytes != position) {
        pending.emplace_back(WriteOp{segment.file, position, {}, 0});
        write = &std::get<WriteOp>(pending.back());
    }
    write->pieces.push_back(head);
    if (!rest.empty())
        write->pieces.push_back(rest);
    write->bytes += header.size();
    pendingBytes += header.size();

    bytesSinceState += header.size();
    segment.size += header.size();
    logEnd = header.nextOffset();
    hot.push_back({header.baseOffset, logEnd, &segment, position, std::move(head), std::move(rest)});
    hotBytes += header.size();
    context.hotBytesAll += header.size();
    context.appendedBytes += header.size();
}

void LogCore::allowGaps() {
    if (std::exchange(gapsAllowed, true))
        return;
    cleanOffset = cleanOffset.value_or(logStart); // A full disk may have kept an earlier one out of the checkpoint.
    pending.emplace_back(CleanOffsetOp{tp, *cleanOffset, gone, true});
}

void LogCore::expectGap() {
    allowGaps();
    // A start could not tell a gap in the journal from batches that a torn segment lost, so the segment itself is
    // synced.
    progress.barrier();
    if (laneJob)
        laneJob->clearsBarrier = false;
}

std::uint64_t LogCore::nonDurableBytes() const {
    std::uint64_t total = 0;
    for (auto batch = hot.rbegin(); batch != hot.rend() && batch->base >= progress.durable(); ++batch)
        total += batch->size();
    return total;
}

void LogCore::trimHot() { trimHotTo(context.hotBytesAll > context.hotBytesAllMax ? 0 : context.hotTailBytes); }

void LogCore::trimHotTo(std::uint64_t allowed) {
    while (!hot.empty() && hotBytes > allowed && hot.front().next <= std::min(progress.written(), progress.durable())) {
        hotBytes -= hot.front().size();
        context.hotBytesAll -= hot.front().size();
        hot.pop_front();
    }
}

std::uint64_t LogCore::dropIdleHot() {
    if (std::exchange(endAtCheckpoint, logEnd) != logEnd)
        return 0;
    const auto before = hotBytes;
    trimHotTo(0);
    return before - hotBytes;
}

void LogCore::dropHot() {
    context.hotBytesAll -= hotBytes;
    hotBytes = 0;
    hot.clear();
}

void LogCore::removeSegment(Offset base, bool first) {
    const auto found = segments.find(base);
    const auto& segment = *found->second;
    while (!hot.empty() && hot.front().segment == &segment) {
        hotBytes -= hot.front().size();
        context.hotBytesAll -= hot.front().size();
        hot.pop_front();
    }
    std::vector<std::string> paths;
    for (const auto* suffix : {".log", ".index", ".timeindex", ".txnindex"})
        paths.push_back(segment.path(directory, suffix));
    // The snapshot at a segment's base describes what lies below it.
    paths.push_back(segment.path(directory, ".snapshot"));
    paths.push_back(segment.path(directory, ".producers"));
    snapshots.erase(base);
    pending.emplace_back(RemoveFilesOp{std::move(paths), first});
    segments.erase(found);
}

void LogCore::relaxClosedSegments() {
    for (auto at = std::prev(segments.end()); at != segments.begin();) {
        const auto end = at->first;
        --at;
        if (end <= progress.recoveryPoint() && !at->second->file->relax())
            return; // and so are those before it
    }
}

void LogCore::setLogStart(Offset offset) {
    if (offset <= logStart)
        return;
    logStart = offset;
    startMoved = true;
    if (logStart == logEnd)
        rollSegment(); // everything goes: the log goes on in an empty segment
    dropSegmentsBelowStart();
    epochs.truncateFromStart(logStart);
    producers.truncateFromStart(logStart);
    highWatermark = std::max(highWatermark, logStart);
    context.flusher.changed(*this);
}

void LogCore::putIndexFiles(Segment& segment, bool final) {
    if (!segment.indexLoaded || (!segment.indexDirty && !final))
        return;
    pending.emplace_back(PutFileOp{segment.path(directory, ".index"), segment.offsets.encode(), false});
    pending.emplace_back(PutFileOp{segment.path(directory, ".timeindex"), segment.times.encode(), false});
    segment.indexDirty = false;
    segment.indexWritten = true;
}

void LogCore::putAborted(const Segment& segment, bool cut) {
    std::string aborted;
    const auto next = segments.upper_bound(segment.base);
    const auto end = next == segments.end() ? logEnd : next->first;
    for (const auto& transaction : producers.aborted()) {
        if (transaction.lastOffset >= segment.base && transaction.lastOffset < end)
            aborted += encodeAborted(transaction);
    }
    // Durable, and before the snapshot of what lies behind it: nothing else tells a start of them then.
    auto path = segment.path(directory, ".txnindex");
    if (!aborted.empty())
        pending.emplace_back(PutFileOp{std::move(path), std::move(aborted), true});
    else if (cut)
        pending.emplace_back(RemoveFilesOp{{std::move(path)}});
}

void LogCore::putEpochs() {
    // Durable always: a rename of bytes that are not synced could take the good file along with the new one.
    pending.emplace_back(PutFileOp{directory + "/leader-epoch-checkpoint", epochs.encode(), true});
    epochs.markSaved();
}

void LogCore::putSnapshot() {
    if (logEnd == 0 || snapshots.contains(logEnd)) // there are no producers before the first record
        return;
    for (auto at = snapshots.begin(); at != snapshots.end();) {
        if (segments.contains(*at)) {
            ++at;
            continue;
        }
        // Between segments only the newest is of use.
        const auto name = fmt::format("{}/{}", directory, offsetFileName(*at));
        pending.emplace_back(RemoveFilesOp{{name + ".snapshot", name + ".producers"}});
        at = snapshots.erase(at);
    }
    const auto name = fmt::format("{}/{}", directory, offsetFileName(logEnd));
    auto snapshot = producers.encodeSnapshot();
    pending.emplace_back(PutFileOp{name + ".producers", producers.encodeCompanion(snapshot), false});
    pending.emplace_back(PutFileOp{name + ".snapshot", std::move(snapshot), false});
    snapshots.insert(logEnd);
}

void LogCore::putStateForSync() {
    bytesSinceState = 0;
    if (epochs.dirty())
        putEpochs();
    putAborted(active());
    putSnapshot();
    putIndexFiles(active(), false);
}

void LogCore::announce() {
    if (progress.durable() == announced && !startMoved)
        return;
    startMoved = false;
    announced = progress.durable();
    if (watcher)
        watcher(progress.durable());
}

// --- Log: facts and forwarding --------------------------------------------------------------------------------------

Log::Log(std::shared_ptr<LogCore> core) : m_core(std::move(core)) {}
Log::~Log() = default;

const TopicPartition& Log::topicPartition() const { return m_core->tp; }
const Uuid& Log::topicId() const { return m_core->topicId; }
const std::string& Log::directory() const { return m_core->directory; }
const std::string& Log::rootDirectory() const {
    return m_core->root->path;
}
const LogConfig& Log::config() const { return m_core->config; }
Offset Log::logStartOffset() const { return m_core->logStart; }
Offset Log::logEndOffset() const { return m_core->logEnd; }
Offset Log::syncedEndOffset() const {
    return m_core->progress.durable();
}
Offset Log::firstUnstableOffset() const {
    // Of an open transaction whose first records were deleted, the rest is what is left to be decided.
    return std::max(m_core->producers.firstUnstableOffset().value_or(m_core->logEnd), m_core->logStart);
}
LeaderEpoch Log::latestEpoch() const { return m_core->epochs.latest(); }
LeaderEpoch Log::epochAt(Offset offset) const { return m_core->epochs.epochAt(offset); }
Offset Log::highWatermark() const { return m_core->highWatermark; }
bool Log::storageFailed() const { return m_core->full || m_core->context.failed || m_core->retired; }

EpochEndOffset Log::endOffsetForEpoch(LeaderEpoch epoch) const {
    const auto [found, end] = m_core->epochs.endOffsetFor(epoch, m_core->logEnd);
    return {found, end};
}

void Log::assignEpochStart(LeaderEpoch epoch, Offset start) {
    m_core->epochs.assign(epoch, start);
}

void Log::onSyncedEndOffset(std::function<void(Offset)> watcher) { m_core->watcher = std::move(watcher); }

void Log::onChecked(std::function<void()> watcher) {
    m_core->onChecked = std::move(watcher);
}

void Log::setHighWatermark(Offset offset) {
    const auto before = std::exchange(m_core->highWatermark, std::clamp(offset, m_core->logStart, m_core->logEnd));
    if (m_core->highWatermark > before)
        m_core->highWatermarkLost = false;
    if (before == 0 && m_core->highWatermark > 0 && !m_core->metadataLog())
        m_core->context.onFirstCommit();
    m_core->producers.onHighWatermark(m_core->highWatermark);
}

std::uint64_t Log::sizeBytes() const {
    std::uint64_t total = 0;
    for (const auto& [base, segment] : m_core->segments)
        total += segment->size;
    return total;
}

std::vector<ActiveProducer> Log::activeProducers(WallMs) const {
    std::vector<ActiveProducer> all;
    for (const auto& [id, entry] : m_core->producers.all())
        all.push_back({id, entry.epoch, entry.lastSequence(), entry.lastTimestamp, entry.coordinatorEpoch, entry.currentTxnFirstOffset});
    std::ranges::sort(all, {}, &ActiveProducer::producerId);
    return all;
}

bool Log::hasOpenTransaction(ProducerId producer, ProducerEpoch epoch) const {
    const auto* entry = m_core->producers.find(producer);
    return entry && entry->epoch == epoch && entry->currentTxnFirstOffset >= 0;
}

std::shared_ptr<const TransactionWatch> Log::watchTransaction(ProducerId producer, ProducerEpoch epoch,
                                                              std::int32_t sequence) {
    return m_core->producers.watch(producer, epoch, sequence);
}

std::vector<AbortedTransaction> Log::abortedTransactions(Offset from, Offset to) const {
    return m_core->producers.abortedIn(from, to);
}

Result<void> Log::roll() {
    if (storageFailed())
        return fail(ErrorCode::IoError, fmt::format("{} cannot be modified", m_core->directory));
    m_core->rollSegment();
    return {};
}

} // namespace broker::storage
