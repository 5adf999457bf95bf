#include "embedded-broker/storage/log_checker.h"

#include "embedded-broker/base/log.h"
#include "embedded-broker/storage/pool_keys.h"

#include <algorithm>
#include <utility>

namespace broker::storage {
namespace {

constexpr std::uint64_t kKeyOfPool = keyOf(PoolKey::Check);
constexpr Duration kFirstCheckDelay = seconds(1); ///< a start has better things to do

/// Where the batch at `offset` begins, if its header and the one before it agree. Neither has been verified.
/// If the one before it cannot be read, the index may vouch for it instead, as it does for a fetch.
std::optional<std::uint64_t> agreedPosition(LogCore& log, Segment& segment, Offset offset) {
    if (offset <= segment.base)
        return std::nullopt;
    const auto before = log.locate(segment, offset - 1, LogCore::OnMismatch::Fail).value_or(std::nullopt);
    const auto at = log.locate(segment, offset, LogCore::OnMismatch::Fail).value_or(std::nullopt);
    if (!at || (before && before->header.nextOffset() != offset) || at->header.baseOffset != offset)
        return std::nullopt;
    return at->position;
}

/// Whether the epoch of the batch at `offset` is out of order with its neighbours, or not below the current one.
/// Otherwise the batch may be right, and leader-epoch-checkpoint wrong.
bool hasImpossibleEpoch(LogCore& log, Offset offset, LeaderEpoch current) {
    LeaderEpoch previous = kNoEpoch;
    bool impossible = false;
    const auto walked = log.walk(offset - 1, log.logEnd, [&](const BatchHeader& header, Segment&, std::uint64_t) {
        impossible = header.leaderEpoch < std::exchange(previous, header.leaderEpoch) || header.leaderEpoch >= current;
        return !impossible && header.baseOffset <= offset;
    });
    return walked && impossible;
}

} // namespace

LogChecker::LogChecker(Scheduler& scheduler, Flusher& flusher, CheckerOptions options)
    : m_scheduler(scheduler)
    , m_flusher(flusher)
    , m_options(options) {}

LogChecker::~LogChecker() {
    stop();
    *m_self = nullptr;
}

void LogChecker::start(const std::vector<std::shared_ptr<LogCore>>& logs) {
    if (m_options.bytesPerSecond <= 0)
        return;
    m_left.assign(logs.begin(), logs.end());
    goOnAfter(kFirstCheckDelay);
}

void LogChecker::stop() {
    m_stopped = true;
    m_scheduler.cancel(std::exchange(m_timer, 0));
}

void LogChecker::goOnAfter(Duration delay) {
    if (m_stopped)
        return;
    m_timer = m_scheduler.after(delay, [self = m_self] {
        if (!*self)
            return;
        (*self)->m_timer = 0;
        (*self)->goOn();
    });
}

void LogChecker::goOn() {
    while (!m_left.empty()) {
        if (const auto log = m_left.back().lock(); log && !log->retired) {
            for (const auto& [base, segment] : log->segments)
                if (const auto from = segment->found.firstUnknown())
                    return check(*log, *segment, segmentRangeOf(*log, *segment, *from, m_options.rangeBytes),
                                 For::Background);
        }
        m_left.pop_back();
    }
}

SegmentRange LogChecker::segmentRangeOf(const LogCore& log, const Segment& segment, std::uint64_t from,
                                        std::uint64_t bytes) {
    const auto next = log.segments.upper_bound(segment.base);
    return {.file = segment.file,
            .from = from,
            .to = segment.found.end(),
            .enough = from + bytes,
            .next = segment.found.offsetAt(from).value_or(segment.base),
            .firstLast = {},
            .limit = next == log.segments.end() ? log.logEnd : next->first,
            .gaps = log.config.compact || log.cleanOffset.has_value(),
            .epochs = log.epochs};
}

void LogChecker::want(LogCore& log, Segment& segment, std::uint64_t from) {
    if (m_stopped || !log.checking.insert({segment.base, from}).second)
        return;
    auto stretch = segmentRangeOf(log, segment, from, m_options.rangeBytes);
    if (from > 0 && !segment.found.offsetAt(from)) {
        const auto& entries = segment.offsets.entries();
        const auto entry = std::ranges::lower_bound(entries, from, {}, &OffsetIndex::Entry::position);
        if (entry != entries.end() && entry->position == from)
            stretch.firstLast = segment.base + entry->relativeOffset;
    }
    check(log, segment, std::move(stretch), For::Reader);
}

std::optional<Offset> LogChecker::checkNow(LogCore& log, Segment& segment, Offset offset, LeaderEpoch epoch) {
    if (segment.found.end() == 0 || segment.found.isInTail(std::max(offset, segment.base)))
        return std::nullopt;
    auto stretch = segmentRangeOf(log, segment, 0, segment.found.end());
    if (const auto position = agreedPosition(log, segment, offset)) {
        stretch.from = *position;
        stretch.next = offset;
    }
    if (const auto verified = segment.found.tailFor(log.logEnd); verified > 0)
        stretch.enough = verified;
    const auto report = checkSegmentRange(stretch);
    if (report.readFailed)
        return std::nullopt;
    checked(log, segment.base, stretch, report, For::Reader);
    if (report.otherEpoch >= offset && hasImpossibleEpoch(log, report.otherEpoch, epoch))
        return report.otherEpoch;
    if (!report.damage.empty())
        return report.next;
    if (stretch.from < segment.found.end())
        segment.found.noteTail(stretch.from, stretch.next);
    return std::nullopt;
}

void LogChecker::load(LogCore& log, const ColdRange& range) {
    // One at a time: every waiting reader comes again afterwards, and says what it still misses.
    if (m_stopped || std::exchange(log.loading, true))
        return;
    m_flusher.runInPool(
        keyOf(PoolKey::ColdRead), [range] { range.load(); },
        [self = m_self, range, log = log.shared_from_this()] {
            log->loading = false;
            if (!*self)
                return;
            log->context.cold.loaded(range);
            if (log->onChecked)
                log->onChecked();
        });
}

void LogChecker::check(LogCore& log, const Segment& segment, SegmentRange stretch, For whom) {
    struct Work {
        SegmentRange stretch;
        RangeReport report;
    };
    auto work = std::make_shared<Work>(Work{std::move(stretch), {}});
    // A lane of its own: neither the log's writes nor a reader wait for the background.
    m_flusher.runInPool(
        whom == For::Background ? kKeyOfPool : kKeyOfPool ^ log.laneKey,
        [work] { work->report = checkSegmentRange(work->stretch); },
        [self = m_self, work, log = log.shared_from_this(), base = segment.base, cuts = log.cuts, whom] {
            if (work->report.postponed && *self)
                return (*self)->checkLater(log, base, work->stretch.from, whom);
            log->checking.erase({base, work->stretch.from});
            if (!*self)
                return;
            const auto found = log->segments.find(base);
            // Else it was cut or compacted meanwhile, and what was read says nothing.
            if (!log->retired && log->cuts == cuts && found != log->segments.end() &&
                found->second->file == work->stretch.file)
                (*self)->checked(*log, base, work->stretch, work->report, whom);
            if (whom == For::Background)
                (*self)->goOnAfter(std::chrono::duration_cast<Duration>(std::chrono::duration<double>(
                    static_cast<double>(work->report.right - work->stretch.from) / (*self)->m_options.bytesPerSecond)));
            else if (log->onChecked)
                log->onChecked();
        });
}

void LogChecker::checkLater(const std::shared_ptr<LogCore>& log, Offset base, std::uint64_t from, For whom) {
    m_scheduler.after(milliseconds(500), [self = m_self, weak = std::weak_ptr(log), base, from, whom] {
        if (*self && whom == For::Background)
            (*self)->goOnAfter({});
        if (const auto still = weak.lock()) {
            still->checking.erase({base, from});
            if (still->onChecked)
                still->onChecked();
        }
    });
}

void LogChecker::checked(LogCore& log, Offset base, const SegmentRange& stretch, const RangeReport& report, For whom) {
    auto& segment = *log.segments.at(base);
    segment.found.noteRight(stretch.from, report.right, report.next);
    if (report.otherEpoch != kNoOffset) {
        // The records are as they were, and readers get them; but a replica that is wrong about epochs would cut itself
        // or others at a wrong place.
        log::notice("storage",
                    "{}: the record batch at offset {} has a leader epoch that does not match leader-epoch-checkpoint",
                    segment.file->path(), report.otherEpoch);
        tell(log.tp, report.otherEpoch);
    }
    if (!report.damage.empty() && stretch.firstLast && report.right == stretch.from) {
        // The batch or the index: read from the segment's beginning on, it shows which.
        if (log.checking.insert({base, 0}).second)
            check(log, segment, segmentRangeOf(log, segment, 0, stretch.from + 1), For::Index);
    } else if (!report.damage.empty()) {
        found(log, segment, report.right, report.next, report.damage);
        if (whom == For::Index && report.right < stretch.enough - 1)
            segment.found.noteDamaged(stretch.enough - 1,
                                      report.next); // behind it nobody can tell where a batch begins
    } else if (whom == For::Index) {
        segment.indexWrong = true;
        segment.indexLoaded = false;
    }
}

void LogChecker::found(LogCore& log, Segment& segment, std::uint64_t position, Offset offset, const std::string& what) {
    if (segment.found.damagedAt(position))
        return;
    segment.found.noteDamaged(position, offset);
    log::notice("storage", "{} is damaged: the record batch at offset {}, byte {}, is not what was written: {}",
                segment.file->path(), offset, position, what);
    tell(log.tp, offset);
}

void LogChecker::tell(const TopicPartition& tp, Offset offset) {
    m_scheduler.post([self = m_self, tp, offset] {
        if (*self && (*self)->m_damaged)
            (*self)->m_damaged(tp, offset);
    });
}

} // namespace broker::storage
