#include "embedded-broker/inspect/delivery_ledger.h"

namespace broker::inspect {

namespace {

constexpr std::size_t kDeliveryEntriesMax = 100'000;
constexpr std::size_t kRangesMax = 64;
constexpr WallMs kMemberAbsenceMs = 30'000;
constexpr WallMs kReachSampleMs = 2000;
constexpr std::size_t kReachSamplesMax = 40;

void noteReach(PartitionReader& reader, const Observation& seen) {
    auto& reached = reader.reached;
    if (seen.next <= seen.from || (!reached.empty() && seen.next <= reached.back().second))
        return;
    const WallMs atMs = reached.empty() ? seen.atMs : std::max(seen.atMs, reached.back().first);
    if (!reached.empty() && atMs / kReachSampleMs == reached.back().first / kReachSampleMs)
        reached.pop_back();
    else if (reached.size() == kReachSamplesMax)
        reached.erase(reached.begin());
    reached.emplace_back(atMs, seen.next);
}

} // namespace

WallMs PartitionReader::passedBy(Offset offset) const {
    const auto found = std::ranges::find_if(reached, [offset](const auto& each) { return each.second > offset; });
    return found == reached.end() ? kStillOpen : found->first;
}

template <class Map>
typename Map::mapped_type* DeliveryLedger::entryOf(Map& map, const typename Map::key_type& key,
                                                   const Observation& seen) {
    if (const auto found = map.find(key); found != map.end())
        return &found->second;
    if (!m_context.hasRoom(m_entries, kDeliveryEntriesMax, seen.atMs))
        return nullptr;
    ++m_entries;
    return &map[key];
}

PartitionReader* DeliveryLedger::readerEntryOf(const ObservedClient& client, const Observation& seen) {
    auto* readers = entryOf(m_readers, seen.partition, seen);
    return readers == nullptr ? nullptr : entryOf(*readers, &client, seen);
}

void DeliveryLedger::observe(const ObservedClient& client, const Observation& seen) {
    using Kind = Observation::Kind;
    if (seen.kind == Kind::Delivered || seen.kind == Kind::Listed) {
        auto* reader = readerEntryOf(client, seen);
        if (reader != nullptr && seen.kind == Kind::Listed)
            reader->listed = std::max(reader->listed, seen.next);
        else if (reader != nullptr)
            noteDelivery(client, *reader, seen);
        return;
    }
    // Tools that watch a group ask for its offsets, too.
    const bool resumes =
        (seen.kind == Kind::Resuming || seen.kind == Kind::Resumed) && client.groups.contains(seen.name);
    if (seen.kind != Kind::Member && seen.kind != Kind::Committed && !resumes)
        return;
    auto* group = entryOf(m_groups, seen.name, seen);
    auto* known = group == nullptr ? nullptr : entryOf(group->clients, client.key, seen);
    if (known == nullptr)
        return;
    *known = &client;
    if (seen.kind == Kind::Member) {
        if (seen.atMs - group->memberMs > kMemberAbsenceMs || group->member == nullptr)
            group->memberSinceMs = seen.atMs;
        group->member = &client;
        group->memberMs = std::max(group->memberMs, seen.atMs);
    } else if (auto* progress = entryOf(group->partitions, seen.partition, seen)) {
        if (!resumes)
            noteCommit(client, *group, *progress, seen);
        if (seen.kind != Kind::Resuming)
            progress->committed = seen.next;
        progress->isOwn = true;
        auto* reader = seen.kind == Kind::Resumed && seen.next < 0 ? readerEntryOf(client, seen) : nullptr;
        if (reader != nullptr && (reader->lastMs == 0 || reader->lastMs >= seen.atMs))
            reader->groupWithoutOffset = seen.name;
    }
}

const PartitionReader* DeliveryLedger::readerOf(const ObservedClient& client, const TopicPartition& partition) const {
    const auto readers = m_readers.find(partition);
    if (readers == m_readers.end())
        return nullptr;
    const auto found = readers->second.find(&client);
    return found == readers->second.end() || found->second.lastMs == 0 ? nullptr : &found->second;
}

void DeliveryLedger::dropFirstIfFull(OffsetRanges& ranges, WallMs atMs) {
    if (!m_context.hasRoom(ranges.size(), kRangesMax, atMs))
        ranges.remove(0, ranges.begin()->second);
}

void DeliveryLedger::noteDelivery(const ObservedClient& client, PartitionReader& reader, const Observation& seen) {
    m_sawDelivery = m_sawDelivery || seen.next > seen.from;
    const bool wentBack = seen.from < reader.next && seen.atMs >= reader.lastMs;
    if (wentBack)
        reader.wentBackMs = seen.atMs;
    if (seen.from > reader.next)
        reader.jumps.push_back({reader.next, seen.from, reader.lastMs, seen.atMs});
    reader.delivered.add(seen.from, seen.next);
    noteReach(reader, seen);
    reader.lowest = std::min(reader.lowest, seen.from);
    if (seen.atMs >= reader.lastMs) {
        reader.next = seen.next;
        reader.lastMs = seen.atMs;
        reader.connection = seen.connection;
    }
    // A client that keeps seeking is presumed to have received everything up to here.
    if (!m_context.hasRoom(std::max(reader.jumps.size(), reader.delivered.size()), kRangesMax, seen.atMs)) {
        for (const auto& jump : std::exchange(reader.jumps, {}))
            reader.delivered.add(0, jump.to);
        if (!reader.delivered.empty())
            reader.delivered.add(0, std::prev(reader.delivered.end())->second);
    }
    if (seen.mayBeAborted) {
        const Offset end = reader.maybeAbortedEnd;
        const bool follows = !reader.maybeAborted.empty() && end < seen.from &&
                             reader.delivered.countIn(end, seen.from) == seen.from - end;
        reader.maybeAborted.add(follows ? end : seen.from, seen.next);
        reader.maybeAbortedEnd = seen.next;
        dropFirstIfFull(reader.maybeAborted, seen.atMs);
    }
    if (client.info.pid != 0 && client.groups.size() == 1 && seen.next > seen.from)
        if (const auto group = m_groups.find(*client.groups.begin()); group != m_groups.end())
            noteRepeats(group->second, seen, wentBack);
}

void DeliveryLedger::noteRepeats(ConsumingGroup& group, const Observation& seen, bool wentBack) {
    auto* progress = entryOf(group.partitions, seen.partition, seen);
    if (progress == nullptr)
        return;
    RetryLoop& loop = progress->loop;
    if (wentBack) {
        if (loop.offset != seen.from)
            loop = {.offset = seen.from, .sinceMs = seen.atMs};
        ++loop.returns;
        loop.lastMs = seen.atMs;
    }
    loop.end = std::max(loop.end, seen.next);
    const std::int64_t repeated = progress->delivered.countIn(seen.from, seen.next);
    progress->delivered.add(seen.from, seen.next);
    if (progress->delivered.size() > kRangesMax)
        progress->delivered.remove(0, progress->delivered.begin()->second);
    if (repeated == 0)
        return;
    const Disturbance* cause = m_context.excuseAt(seen.atMs);
    auto* tally = entryOf(group.repeats, cause != nullptr ? "after " + cause->name : "without a fault", seen);
    if (tally == nullptr)
        return;
    if (tally->first == 0)
        tally->second = {{}, seen.atMs, seen.partition};
    tally->first += repeated;
}

void DeliveryLedger::noteCommit(const ObservedClient& client, ConsumingGroup& group, GroupProgress& progress,
                                const Observation& seen) {
    const PartitionReader* reader = readerOf(client, seen.partition);
    const bool consumes = reader != nullptr && m_context.closedAt(reader->connection) >= seen.atMs;
    if (!seen.byMember && !seen.inTransaction && !consumes) {
        const auto readers = m_readers.find(seen.partition);
        const auto mayBeIt = [&client](const auto& each) {
            return each.first != &client && each.first->info.mayBe(client.info);
        };
        if (readers == m_readers.end() || std::ranges::none_of(readers->second, mayBeIt))
            return; // An administrator resets the group.
        progress.isAmbiguous = true;
    }
    if (seen.from == kNoOffset)
        progress.firstCommit = seen.next;
    else
        progress.passed.add(seen.from, seen.next);
    dropFirstIfFull(progress.passed, seen.atMs);
    progress.committer = &client;
    progress.committedMs = std::max(progress.committedMs, seen.atMs);
    progress.inTransaction = progress.inTransaction || seen.inTransaction;
    if (seen.next != seen.from)
        group.progressMs = std::max(group.progressMs, seen.atMs);
    if (seen.next > progress.highestCommit) {
        progress.highestCommit = seen.next;
        progress.loop = {};
    }
    // The coordinator's offset lags behind commits that overlap.
    const Offset advance = seen.next - std::max(progress.committed, seen.from);
    if (seen.inTransaction || advance == 0)
        return;
    m_sawCommit = true;
    auto& streak = group.streaks[client.key];
    const std::pair request(seen.connection, seen.correlationId);
    if (std::exchange(streak.request, request) == request || advance != 1) {
        streak.length = streak.withBacklog = 0;
        return;
    }
    ++streak.length;
    // Where messages trickle in, a commit per poll is also a commit per message.
    streak.withBacklog += reader != nullptr && reader->next > seen.next + 1 ? 1 : 0;
    if (streak.length > streak.longestLength && streak.withBacklog * 2 >= streak.length) {
        streak.longestLength = streak.length;
        streak.longest = {{}, seen.atMs, seen.partition};
    }
}

void DeliveryLedger::forget(const std::optional<std::string>& topic) {
    const auto affected = [&topic](const auto& each) { return !topic || each.first.topic == *topic; };
    for (auto& [name, group] : m_groups)
        m_entries -= std::erase_if(group.partitions, affected);
    for (const auto& each : m_readers)
        m_entries -= affected(each) ? each.second.size() + 1 : 0;
    std::erase_if(m_readers, affected);
}

} // namespace broker::inspect
