// Which records a fetch acquires. Clients see these choices, so they are the ones that Apache Kafka makes.

#include "embedded-broker/share/share_partition.h"

#include <algorithm>
#include <limits>

namespace broker::share {

struct SharePartition::Acquisition {
    const std::string& member;
    std::span<const LogBatch> batches;
    const AcquireLimits& limits;
    const GroupSettings& settings;
    Instant lockEnds;
    std::int64_t room = 0; ///< how many more records may be acquired; whole batches make it negative
    std::vector<AcquiredRange> ranges = {};

    /// The first batch that ends at or after `offset`.
    [[nodiscard]] auto batchFrom(Offset offset) const {
        return std::ranges::lower_bound(batches, offset, {}, &LogBatch::last);
    }
};

std::optional<Offset> SharePartition::fetchOffset(const GroupSettings& settings) {
    const auto isFull = [&] { return m_records.end() - m_records.start() >= settings.maxRecordLocks; };
    if (isFull())
        m_records.advance(); // The record that held the start back may have gone with the start of the log.
    const Offset offset = m_records.firstAcquirable();
    if (m_fenced || m_storingStart || (offset >= m_records.end() && isFull()))
        return std::nullopt;
    return offset;
}

std::vector<AcquiredRange> SharePartition::acquire(const std::string& member, std::span<const LogBatch> batches,
                                                   const AcquireLimits& limits, const GroupSettings& settings) {
    const auto from = fetchOffset(settings);
    if (!from || batches.empty() || batches.back().last < *from || limits.maxRecords <= 0)
        return {};
    Acquisition acquisition{member, batches, limits, settings,
                            m_seams.scheduler.now() + milliseconds(settings.recordLockDurationMs)};
    Offset last = batches.back().last;
    std::int64_t room = settings.maxRecordLocks - (m_records.end() - m_records.start());
    if (room <= 0) {
        // Records that are in flight already can always be delivered again.
        room = m_records.end() - *from;
        last = std::min(last, m_records.end() - 1);
    }
    acquisition.room = std::min<std::int64_t>(room, limits.maxRecords);

    const bool wasEmpty = m_records.runs().empty();
    Offset next = std::max(*from, batches.front().first);
    archiveMissing(*from, next - 1);
    if (wasEmpty)
        m_records.advance();
    while (next <= last && acquisition.room > 0) {
        const auto known = m_records.touching(next, last);
        const bool isNew = known.from == known.to || known.from->first > next;
        const Offset until = known.from == known.to ? last
                             : isNew                ? known.from->first - 1
                                                    : std::min(last, known.from->second.batchLast);
        if (isNew)
            acquireNew(acquisition, next, until);
        else
            acquireAgain(acquisition, next, until);
        next = until + 1;
    }
    archiveAborted(acquisition);
    if (acquisition.ranges.empty())
        m_records.advance(); // No acknowledgement will come that would do it.
    else
        watchLock(acquisition.lockEnds);
    return std::move(acquisition.ranges);
}

/// Compaction has removed these offsets.
void SharePartition::archiveMissing(Offset first, Offset last) {
    if (first > last)
        return;
    const auto archive = [this](Offset from, Offset to) {
        if (from <= to)
            m_records.add(from, {.last = to, .batchFirst = from, .batchLast = to, .state = RecordState::Archived});
    };
    Offset next = first;
    for (auto& entry : m_records.exactly(first, last)) {
        archive(next, entry.first - 1);
        if (entry.second.isAvailable())
            m_records.change(entry, RecordState::Archived);
        next = entry.second.last + 1;
    }
    archive(next, last);
}

void SharePartition::acquireNew(Acquisition& acquisition, Offset first, Offset last) {
    if (last - first >= acquisition.room) {
        const Offset wanted = first + acquisition.room - 1;
        const auto batch = acquisition.batchFrom(wanted);
        last = std::min(last, batch->first <= wanted ? batch->last : wanted);
    }
    const auto add = [&](Offset from, Offset to, Offset acquiredTo) {
        m_records.add(from, {.last = acquiredTo,
                             .batchFirst = from,
                             .batchLast = to,
                             .state = RecordState::Acquired,
                             .deliveryCount = 1,
                             .member = acquisition.member,
                             .lockEnds = acquisition.lockEnds});
        if (acquiredTo < to)
            m_records.add(acquiredTo + 1, {.last = to, .batchFirst = from, .batchLast = to});
        acquisition.ranges.push_back({from, acquiredTo, 1});
        acquisition.room -= acquiredTo - from + 1;
    };
    if (acquisition.limits.exact)
        return add(first, last, std::min(last, first + acquisition.room - 1));
    const Offset size = std::max(acquisition.limits.batchSize, 1);
    for (auto batch = acquisition.batchFrom(first); batch != acquisition.batches.end() && batch->first <= last;
         ++batch) {
        if (batch->first - first < size)
            continue;
        add(first, batch->first - 1, batch->first - 1);
        first = batch->first;
    }
    add(first, last, last);
}

/// The offsets belong to one in-flight batch. Once it has used half of its deliveries it is sent alone, in halves that
/// get smaller each time, and the last attempt is for one record. One bad record then cannot archive its neighbors.
void SharePartition::acquireAgain(Acquisition& acquisition, Offset first, Offset last) {
    const std::int32_t limit = acquisition.settings.deliveryCountLimit;
    const std::int32_t suspectFrom = std::max(2, (limit + 1) / 2);
    const auto runs = m_records.touching(first, last);
    const bool suspect = std::any_of(runs.from, runs.to, [suspectFrom](const auto& entry) {
        return entry.second.isAvailable() && entry.second.deliveryCount >= suspectFrom;
    });
    if (suspect && !acquisition.ranges.empty()) {
        acquisition.room = 0;
        return;
    }
    const Offset batchSize = runs.from->second.batchLast - runs.from->second.batchFirst + 1;
    std::int64_t most = acquisition.limits.exact ? acquisition.room : std::numeric_limits<std::int64_t>::max();
    std::int64_t taken = 0;
    bool halved = false;
    for (auto at = runs.from; at != m_records.runs().end() && at->first <= last && taken < most; ++at) {
        if (!at->second.isAvailable())
            continue;
        const std::int32_t count = at->second.deliveryCount;
        if (limit > 2 && count == limit - 1) {
            if (taken > 0)
                break;
            most = 1;
        }
        if (count >= suspectFrom && !std::exchange(halved, true)) {
            const std::int64_t part = std::max<std::int64_t>(1, batchSize >> std::min(count - suspectFrom + 1, 62));
            most = part > taken ? std::min(most, part) : most;
        }
        const Offset from = std::max(at->first, first);
        const std::int64_t length = std::min(std::min(at->second.last, last) - from + 1, most - taken);
        at = m_records.exactly(from, from + length - 1).from;
        m_records.change(*at, RecordState::Acquired);
        auto& run = at->second;
        run.deliveryCount =
            static_cast<std::int16_t>(std::min<std::int32_t>(count + 1, std::numeric_limits<std::int16_t>::max()));
        run.member = acquisition.member;
        run.lockEnds = acquisition.lockEnds;
        auto& ranges = acquisition.ranges;
        if (taken > 0 && ranges.back().last + 1 == from && ranges.back().deliveryCount == run.deliveryCount)
            ranges.back().last = run.last;
        else
            ranges.push_back({from, run.last, run.deliveryCount});
        taken += length;
    }
    acquisition.room = suspect ? 0 : acquisition.room - taken;
}

void SharePartition::archiveAborted(Acquisition& acquisition) {
    if (std::ranges::none_of(acquisition.batches, &LogBatch::aborted))
        return;
    std::vector<AcquiredRange> kept;
    for (auto range : acquisition.ranges) {
        for (auto batch = acquisition.batchFrom(range.first);
             batch != acquisition.batches.end() && batch->first <= range.last; ++batch) {
            if (!batch->aborted)
                continue;
            for (auto& entry :
                 m_records.exactly(std::max(batch->first, range.first), std::min(batch->last, range.last)))
                m_records.change(entry, RecordState::Archived);
            if (batch->first > range.first)
                kept.push_back({range.first, batch->first - 1, range.deliveryCount});
            range.first = batch->last + 1;
        }
        if (range.first <= range.last)
            kept.push_back(range);
    }
    acquisition.ranges = std::move(kept);
}

void SharePartition::takeBack(const std::string& member, std::span<const AcquiredRange> ranges) {
    for (const auto& range : ranges) {
        for (auto& entry : m_records.exactly(range.first, range.last)) {
            auto& run = entry.second;
            if (run.state != RecordState::Acquired || run.member != member || run.deliveryCount != range.deliveryCount)
                continue;
            --run.deliveryCount;
            m_records.change(entry, RecordState::Available);
        }
    }
    notify();
}

} // namespace broker::share
