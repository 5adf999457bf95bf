#include "models/search/search_run.h"

#include "models/base/format.h"
#include "models/base/reason.h"
#include "models/base/time_as_offset.h"
#include "models/search/settled_spans.h"

#include <QCoreApplication>
#include <algorithm>

namespace models::search {

using Clock = std::chrono::steady_clock;

namespace {

/// The caller's decoders may be shared with other runs, whose undecoded messages must not count for this one.
Pattern withOwnUnread(Pattern pattern) {
    if (const Decoders decoders = pattern.decoders())
        pattern.setDecoders({decoders.key, decoders.value, std::make_shared<serdes::Unread>()});
    return pattern;
}

} // namespace

/// What one worker has seen. On lines of its own: workers never wait for each other.
struct alignas(64) SearchRun::Tally {
    explicit Tally(const Pattern& pattern) : matcher(pattern) {}
    Matcher matcher;
    std::atomic<qint64> scanned{0};
    std::atomic<qint64> oldest{-1};
    std::atomic<qint64> newest{-1};
    mutable std::mutex mutex; ///< guards the histogram; taken once a batch, contended only by a snapshot
    TimeHistogram histogram;

    /// Counts the last batch as scanned. A batch's header would not do: its first timestamp need not be its oldest.
    void countScanned() {
        auto& timestamps = matcher.timestamps();
        scanned.fetch_add(std::ssize(timestamps), std::memory_order_relaxed);
        std::erase_if(timestamps, [](qint64 ms) { return ms < 0; });
        if (timestamps.empty())
            return;
        const auto [low, high] = std::ranges::minmax(timestamps);
        if (oldest.load(std::memory_order_relaxed) < 0 || low < oldest.load(std::memory_order_relaxed))
            oldest.store(low, std::memory_order_relaxed);
        if (high > newest.load(std::memory_order_relaxed))
            newest.store(high, std::memory_order_relaxed);
        const std::lock_guard guard(mutex);
        if (high - low < histogram.widthMs()) {
            histogram.addSpan(TimeHistogram::Scanned, low, high, std::ssize(timestamps));
            return;
        }
        for (const qint64 ms : timestamps)
            histogram.add(TimeHistogram::Scanned, ms);
    }
};

SearchRun::SearchRun(std::shared_ptr<wire::TopicScan> scan, Pattern pattern, MatchSink& sink)
    : m_scan(std::move(scan))
    , m_pattern(withOwnUnread(std::move(pattern)))
    , m_sink(sink) {
    for (int i = 0; i < wire::TopicScan::kWorkersMax; ++i)
        m_tallies.push_back(std::make_unique<Tally>(m_pattern));
}

SearchRun::~SearchRun() = default;

void SearchRun::stop() { m_scan->cancel(); }

Result<void> SearchRun::take(int worker, const wire::ScanBatch& batch) {
    auto& tally = *m_tallies[static_cast<std::size_t>(worker)];
    qint64 matches = 0;
    std::unique_lock<std::mutex> lock;
    const auto seen = tally.matcher.search(batch, [&](const wire::RawRecord& record) {
        if (m_enough.load(std::memory_order_relaxed) || (m_accepts && !m_accepts(batch.partition, record.offset)))
            return;
        const qint64 number = m_matched.fetch_add(1, std::memory_order_relaxed) + 1;
        const qint64 max = m_matchesMax.load(std::memory_order_relaxed);
        if (max > 0 && number > max) {
            m_matched.fetch_sub(1, std::memory_order_relaxed);
            return;
        }
        if (max > 0 && number == max)
            m_enough = true;
        m_sink.match(worker, batch, record);
        ++matches;
        if (!lock.owns_lock())
            lock = std::unique_lock(tally.mutex);
        tally.histogram.add(TimeHistogram::Matched, record.timestampMs);
    });
    if (lock.owns_lock())
        lock.unlock();
    if (matches > 0)
        m_sink.flush(worker);
    if (matches > 0 && batch.transaction != wire::TransactionState::Settled) {
        const std::lock_guard guard(m_mutex);
        (batch.transaction == wire::TransactionState::Aborted ? m_coverage.aborted : m_coverage.open) += matches;
    }
    if (m_startsToSee.load(std::memory_order_relaxed) > 0) {
        const std::lock_guard guard(m_mutex);
        m_startsToSee -= m_coverage.takeOldest(batch) ? 1 : 0;
    }
    if (m_enough.load(std::memory_order_relaxed))
        m_scan->cancel();
    if (!seen)
        return std::unexpected(seen.error());
    tally.countScanned();
    return {};
}

void SearchRun::problem(const wire::ScanProblem& problem) {
    if (m_sink.waitsFor(problem))
        return;
    const std::lock_guard lock(m_mutex);
    m_coverage.addProblem(problem);
}

void SearchRun::noteDeletedStarts(const QList<wire::ScanRange>& ranges, const Spans& spans) {
    const std::lock_guard lock(m_mutex);
    for (const auto& range : ranges) {
        if (range.from == 0 || range.from != spans[range.partition].logBegin)
            continue;
        m_coverage.oldestMs.insert(range.partition, -1);
        m_startsToSee += range.from < range.to ? 1 : 0;
    }
}

void SearchRun::reportHeldBack(const QList<wire::ScanRange>& searched,
                               const QMap<int, wire::TopicScan::Span>& written) {
    for (const auto& range : searched) {
        const auto span = written.constFind(range.partition);
        if (span == written.cend())
            continue;
        const qint64 from = std::max(range.to, span->begin);
        const Error heldBack{ErrorCode::Busy,
                             {},
                             QCoreApplication::translate("Search", "an open transaction holds these messages back")};
        if (span->error) {
            problem({range.partition, range.to, -1, *span->error});
        } else if (from < span->end && !m_sink.waitsFor({range.partition, from, -1, heldBack})) {
            const std::lock_guard lock(m_mutex);
            m_coverage.heldBack.insert(range.partition);
        }
    }
}

Result<SearchEnd> SearchRun::run(const QString& topic, const SearchOptions& options) {
    m_times = options.times;
    m_accepts = options.accepts;
    for (const auto& tally : m_tallies)
        tally->matcher.limitTo(m_times);
    {
        const std::lock_guard lock(m_mutex);
        m_coverage.topic = topic;
        m_coverage.hasTimeRange = m_times.isLimited();
        m_coverage.isLocalByChoice = options.remote == RemoteData::LocalOnly;
        m_coverage.knowsTransactions = options.scan.readCommitted || m_scan->route() == wire::TopicScan::Route::Native;
        m_began = Clock::now();
        m_ended = Clock::time_point::min();
    }
    auto end = readStored(topic, options);
    const std::lock_guard lock(m_mutex);
    m_ended = Clock::now();
    return end;
}

Result<QList<wire::ScanRange>> SearchRun::rangesIn(const Spans& spans, const QString& topic,
                                                   const SearchOptions& options) {
    QList<wire::ScanRange> ranges;
    qint64 end = 0;
    for (const auto& span : spans)
        end = std::max(end, span.end);
    TRY(checkIsNoTime(options.fromOffset, end, QStringLiteral("--from")));
    std::optional<Error> first;
    for (const int partition : options.partitions) {
        if (spans.contains(partition))
            continue;
        first = Error{ErrorCode::NotFound, topic, Reason::tr("the topic has no partition %1").arg(partition)};
        if (!spans.isEmpty())
            problem({partition, -1, -1, *first});
    }
    for (const auto& [partition, span] : spans.asKeyValueRange()) {
        if (span.error) {
            problem({partition, -1, -1, *span.error});
            first = first.value_or(*span.error);
            if (options.tail)
                m_next.insert(partition, -1);
            continue;
        }
        if (options.fromOffset > 0 && options.fromOffset < span.begin && !m_times.fromMs)
            problem({partition, options.fromOffset, span.begin,
                     Error{ErrorCode::NotFound, topic, Reason::tr("these messages have been deleted")}});
        const qint64 from = std::max(span.begin, options.from.value(partition, options.fromOffset));
        ranges.append({partition, std::min(from, span.end), span.end});
    }
    if (ranges.isEmpty() && first)
        return std::unexpected(*first);
    return ranges;
}

Result<SearchEnd> SearchRun::readStored(const QString& topic, const SearchOptions& options) {
    if (m_times.fromMs && m_times.untilMs && *m_times.untilMs < *m_times.fromMs)
        return fail(ErrorCode::Invalid, topic,
                    Reason::tr("the time range ends (%1) before it begins (%2)")
                        .arg(format::dateTime(*m_times.untilMs), format::dateTime(*m_times.fromMs)));
    // The ends of all messages are read before those of committed ones, so that a message that arrives between the two
    // requests does not look like one that is held back.
    Spans written;
    if (options.scan.readCommitted)
        written = TRY(m_scan->spans(topic, {m_times.fromMs, options.partitions, false}));
    const bool findsLocalBegin = options.remote != RemoteData::Unchecked;
    const Spans spans = TRY(settledSpans(
        *m_scan, topic, {m_times.fromMs, options.partitions, options.scan.readCommitted, findsLocalBegin}, written));
    const auto wanted = TRY(rangesIn(spans, topic, options));
    auto ranges = wanted;
    const bool skipsRemote = options.remote == RemoteData::Skip || options.remote == RemoteData::LocalOnly;
    if (skipsRemote)
        for (auto& range : ranges)
            range.from = std::max(range.from, spans[range.partition].localBegin);
    const auto readable = ranges;
    if (options.tail) {
        const auto found = TRY(wire::narrowToTail(*m_scan, topic, ranges, *options.tail, m_times, options.scan));
        for (const auto& each : found.problems)
            problem(each);
        if (found.end != wire::ScanEnd::Finished)
            return found.end == wire::ScanEnd::Budget ? SearchEnd::Budget : SearchEnd::Stopped;
    }
    qint64 remoteOffsets = 0;
    for (qsizetype i = 0; i < ranges.size(); ++i) { // A tail that begins later needs nothing of what was skipped.
        const qint64 from = ranges[i].from == readable[i].from ? wanted[i].from : ranges[i].from;
        remoteOffsets += std::max<qint64>(0, spans[ranges[i].partition].localBegin - from);
    }
    if (remoteOffsets > 0)
        m_sink.remoteData(remoteOffsets);
    if (remoteOffsets > 0 && options.remote == RemoteData::Ask)
        return SearchEnd::Stopped;
    if (skipsRemote) {
        const std::lock_guard lock(m_mutex);
        m_coverage.remoteOffsets = remoteOffsets;
    }
    if (const bool wantsOnlyNew = options.tail && options.tail->count == 0; !wantsOnlyNew)
        noteDeletedStarts(ranges, spans);
    const SearchEnd end = TRY(read(topic, ranges, options));
    if (end == SearchEnd::Finished)
        reportHeldBack(ranges, written);
    return end;
}

Result<SearchEnd> SearchRun::readNew(const QString& topic, const SearchOptions& options) {
    const Spans spans = TRY(m_scan->spans(topic, {{}, options.partitions, options.scan.readCommitted}));
    QList<wire::ScanRange> ranges;
    for (const auto& [partition, span] : spans.asKeyValueRange()) {
        const qint64 next = m_next.value(partition, span.begin);
        if (span.error)
            problem({partition, std::max<qint64>(0, next), -1, *span.error});
        else if (next > span.end)
            return fail(ErrorCode::ChangedMeanwhile, topic,
                        QCoreApplication::translate("Search", "partition %1 now ends before offset %2, so the topic "
                                                              "was created again or has lost messages")
                            .arg(partition)
                            .arg(next));
        else if (next < 0 || options.fromOffset >= span.end)
            m_next.insert(partition, span.end);
        else if (next < span.end)
            ranges.append({partition, std::max(next, options.fromOffset), span.end});
    }
    return ranges.isEmpty() ? SearchEnd::Finished : read(topic, ranges, options);
}

Result<SearchEnd> SearchRun::read(const QString& topic, const QList<wire::ScanRange>& ranges,
                                  const SearchOptions& options) {
    m_matchesMax = options.matchesMax;
    {
        const std::lock_guard lock(m_mutex);
        for (const auto& range : ranges) {
            m_ends.insert(range.partition, range.to);
            m_total += range.to - range.from;
        }
        m_ended = Clock::time_point::min();
    }
    auto scanOptions = options.scan;
    scanOptions.marksTransactions = true;
    const auto end = m_scan->run(topic, ranges, scanOptions, *this);
    {
        const std::lock_guard lock(m_mutex);
        m_coverage.skipped = {};
        for (const auto& tally : m_tallies)
            m_coverage.skipped.add(tally->matcher.aside());
    }
    m_next.insert(m_scan->positions());
    if (!end)
        return std::unexpected(end.error());
    if (m_enough)
        return SearchEnd::Enough;
    return *end == wire::ScanEnd::Finished ? SearchEnd::Finished
           : *end == wire::ScanEnd::Budget ? SearchEnd::Budget
                                           : SearchEnd::Stopped;
}

SearchProgress SearchRun::progress() const {
    SearchProgress progress;
    for (const auto& tally : m_tallies) {
        progress.scanned += tally->scanned.load(std::memory_order_relaxed);
        const qint64 oldest = tally->oldest.load(std::memory_order_relaxed);
        if (oldest >= 0 && (progress.oldestMs < 0 || oldest < progress.oldestMs))
            progress.oldestMs = oldest;
        progress.newestMs = std::max(progress.newestMs, tally->newest.load(std::memory_order_relaxed));
    }
    progress.matched = m_matched.load(std::memory_order_relaxed);
    progress.bytes = m_scan->bytesRead();
    const auto positions = m_scan->positions();
    const std::lock_guard lock(m_mutex);
    for (auto it = positions.begin(); it != positions.end(); ++it)
        progress.left += std::max<qint64>(0, m_ends.value(it.key()) - it.value());
    if (positions.isEmpty())
        progress.left = m_total;
    progress.total = m_total;
    progress.partitions = static_cast<int>(m_ends.size());
    const auto until = m_ended == Clock::time_point::min() ? Clock::now() : m_ended;
    progress.elapsedMs = std::max<qint64>(0, std::chrono::duration_cast<std::chrono::milliseconds>(until - m_began).count());
    return progress;
}

TimeHistogram SearchRun::histogram() const {
    TimeHistogram all;
    for (const auto& tally : m_tallies) {
        const std::lock_guard lock(tally->mutex);
        all.add(tally->histogram);
    }
    return all;
}

Coverage SearchRun::coverage() const {
    std::unique_lock lock(m_mutex);
    Coverage all = m_coverage;
    lock.unlock();
    all.add(m_sink.coverage());
    if (m_pattern.decoders())
        all.unchecked = Reasons::of(*m_pattern.decoders().unread);
    return all;
}

QMap<int, qint64> SearchRun::positions() const { return m_scan->positions(); }

} // namespace models::search
