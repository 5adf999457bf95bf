#include "embedded-broker/share/state_shard.h"

#include "embedded-broker/base/log.h"

#include <algorithm>
#include <utility>

namespace broker::share {
namespace {

constexpr std::size_t kStateBatchBytes = 64U << 10;
constexpr std::size_t kQueuedStateBatchesMax = 256;
/// A snapshot with this many ranges still fits Kafka's default message size. Leaders have at most 10,000.
constexpr std::size_t kStateRangesMax = 40'000;
constexpr Duration kStateLoadRetry = seconds(1);

/// Every record changes one of the counters, and the time tells apart states that were deleted and created again. A
/// coordinator that loads the log finds the same revision. A missing state has the revision 0.
std::int64_t revisionOf(const StateEntry* entry) {
    if (entry == nullptr)
        return 0;
    std::uint64_t hash = 0;
    for (const std::int64_t part : std::initializer_list<std::int64_t>{
             entry->createdAt, entry->state.stateEpoch, entry->snapshotEpoch, entry->updatesSinceSnapshot}) {
        hash = (hash ^ static_cast<std::uint64_t>(part)) * 0x9E37'79B9'7F4A'7C15;
        hash ^= hash >> 32;
    }
    return static_cast<std::int64_t>((hash >> 2) + 1);
}

/// Whether the call was made for another state than the present one.
bool isOutdated(const StateCall& call, const StateEntry* entry) {
    return call.state.revision != kAnyRevision && call.state.revision != revisionOf(entry);
}

/// Whether the state is already what the call asks for, as it is when a call is repeated after a lost response.
bool isFulfilled(const StateCall& call, const StateEntry* entry) {
    if (call.kind == StateCall::Kind::Delete)
        return entry == nullptr;
    return entry != nullptr && entry->state.stateEpoch == call.state.stateEpoch &&
           entry->state.startOffset == call.state.startOffset && entry->state.batches.empty();
}

} // namespace

StateShard::StateShard(PartitionIndex partition, const StateConfig& config, const StateSeams& seams)
    : m_partition(partition)
    , m_config(config)
    , m_seams(seams) {
    load();
}

StateShard::~StateShard() {
    *m_alive = false;
    m_seams.scheduler.cancel(m_loadTimer);
}

void StateShard::load() {
    m_loaded = false;
    m_committed.clear();
    m_committedEnd = 0;
    m_seams.log.load(
        m_partition,
        [this, alive = m_alive](const StateRecord& record, Offset offset) {
            return *alive ? replay(record, offset) : Result<void>();
        },
        [this, alive = m_alive](const Result<void>& result) {
            if (!*alive)
                return;
            if (!result) {
                log::warning("share", "{}-{} could not be loaded: {}", kStateTopic, m_partition,
                             result.error().message);
                m_loadTimer = m_seams.scheduler.after(kStateLoadRetry, [this] { load(); });
                return;
            }
            m_loaded = true;
            removeDeletedTopics();
        });
}

Result<void> StateShard::replay(const StateRecord& record, Offset offset) {
    m_committedEnd = offset + 1;
    auto parsed = parseStateRecord(record);
    if (!parsed && parsed.error().code == ErrorCode::NotFound) { // Kafka skips unknown types too.
        log::warning("share", "{}-{}: skipping offset {}: {}", kStateTopic, m_partition, offset,
                     parsed.error().message);
        return {};
    }
    if (!parsed)
        return std::unexpected(parsed.error());
    const auto [slot, added] = m_committed.try_emplace(parsed->key);
    auto entry = added ? std::nullopt : std::optional(std::move(slot->second));
    applyStateRecord(entry, std::move(*parsed), offset);
    if (entry)
        slot->second = std::move(*entry);
    else
        m_committed.erase(slot);
    return {};
}

const StateEntry* StateShard::latest(const StateKey& key) const {
    for (auto batch = m_batches.rbegin(); batch != m_batches.rend(); ++batch)
        if (const auto found = batch->changes.find(key); found != batch->changes.end())
            return found->second.entry ? &*found->second.entry : nullptr;
    const auto found = m_committed.find(key);
    return found == m_committed.end() ? nullptr : &found->second;
}

void StateShard::execute(const StateCall& call, Done done) {
    if (!m_loaded)
        return done({protocol::KafkaError::CoordinatorLoadInProgress, "The share coordinator is loading."});
    if (m_batches.size() >= kQueuedStateBatchesMax)
        return done(
            {protocol::KafkaError::CoordinatorNotAvailable, "The share coordinator has too many writes waiting."});
    StateResult result = perform(call);
    const auto decisive = std::find_if(m_batches.rbegin(), m_batches.rend(),
                                       [&call](const Batch& batch) { return batch.changes.contains(call.key); });
    if (decisive == m_batches.rend())
        return done(std::move(result));
    decisive->waiting.emplace_back(std::move(done), std::move(result));
    writeNext();
}

StateResult StateShard::refusal(const StateCall& call, const StateEntry* entry) const {
    using enum StateCall::Kind;
    using protocol::KafkaError;
    const bool byLeader = call.kind == Read || call.kind == Write;
    const bool hasStateEpoch = call.kind == Initialize || call.kind == Write;
    if (call.key.partition < 0)
        return {KafkaError::InvalidRequest, "The partition must not be negative."};
    if (byLeader && call.state.leaderEpoch < 0)
        return {KafkaError::InvalidRequest, "The leader epoch must not be negative."};
    if (hasStateEpoch && call.state.stateEpoch < 0)
        return {KafkaError::InvalidRequest, "The state epoch must not be negative."};
    if (byLeader && entry == nullptr)
        return {KafkaError::InvalidRequest, "The share partition has not been initialized."};
    if (byLeader && entry->highestLeaderEpoch > call.state.leaderEpoch)
        return {KafkaError::FencedLeaderEpoch, "The share partition has a newer leader."};
    if (hasStateEpoch && entry != nullptr && entry->highestStateEpoch > call.state.stateEpoch)
        return {KafkaError::FencedStateEpoch, "The share partition has a newer state epoch."};
    if (call.key.partition >= m_seams.partitionCount(call.key.topicId))
        return {KafkaError::UnknownTopicOrPartition, "The topic or partition does not exist."};
    if (call.kind == Write && entry->state.batches.size() + 2 * call.state.batches.size() > kStateRangesMax) {
        auto all = entry->state.batches;
        copyStateBatches(call.state.batches, all);
        if (combineBatches(all, std::max(entry->state.startOffset, call.state.startOffset)).size() > kStateRangesMax)
            return {KafkaError::InvalidRequest, "The share partition would have too many state batches."};
    }
    return {};
}

StateResult StateShard::perform(const StateCall& call) {
    const StateEntry* entry = latest(call.key);
    StateResult result = refusal(call, entry);
    if (!result.ok())
        return result;
    if (isOutdated(call, entry)) {
        if (isFulfilled(call, entry))
            return result;
        return {protocol::KafkaError::FencedStateEpoch, "The share partition has changed since the call was made."};
    }
    const auto progressOf = [](const StoredState& state) {
        return StoredState{state.stateEpoch, state.leaderEpoch, state.startOffset, state.deliveryCompleteCount};
    };
    switch (call.kind) {
    case StateCall::Kind::Initialize: {
        StateEntry fresh;
        fresh.state.stateEpoch = call.state.stateEpoch;
        fresh.state.startOffset = call.state.startOffset;
        fresh.state.deliveryCompleteCount = call.state.startOffset == kNoOffset ? -1 : 0;
        fresh.snapshotEpoch = entry != nullptr ? entry->snapshotEpoch + 1 : 0;
        fresh.createdAt = fresh.writtenAt = m_seams.scheduler.wallNow();
        stage(call.key, stateSnapshotRecord(call.key, fresh));
        break;
    }
    case StateCall::Kind::Read:
        result.state = entry->state;
        result.state.leaderEpoch = call.state.leaderEpoch;
        if (entry->highestLeaderEpoch != call.state.leaderEpoch)
            stageChange(call.key, *entry, progressOf(result.state));
        result.state.deliveryCompleteCount = -1; // A remote caller cannot get it either.
        break;
    case StateCall::Kind::Write: {
        StoredState change = progressOf(entry->state);
        advanceProgress(change, call.state);
        change.batches = combineBatches(call.state.batches, change.startOffset);
        stageChange(call.key, *entry, std::move(change));
        break;
    }
    case StateCall::Kind::Delete:
        if (entry != nullptr)
            stage(call.key, stateTombstone(call.key));
        break;
    case StateCall::Kind::Summary:
        if (entry != nullptr)
            result.state = progressOf(entry->state);
        result.state.revision = revisionOf(entry);
        break;
    }
    return result;
}

void StateShard::stageChange(const StateKey& key, const StateEntry& entry, StoredState change) {
    if (entry.updatesSinceSnapshot < m_config.updatesPerSnapshot)
        return stage(key, stateUpdateRecord(key, entry.snapshotEpoch, change));
    StateEntry next;
    copyStateBatches(entry.state.batches, change.batches);
    change.batches = combineBatches(change.batches, change.startOffset);
    next.state = std::move(change);
    next.snapshotEpoch = entry.snapshotEpoch + 1;
    next.createdAt = next.writtenAt = m_seams.scheduler.wallNow();
    stage(key, stateSnapshotRecord(key, next));
}

void StateShard::stage(const StateKey& key, StateRecord record) {
    const std::size_t bytes = record.key.size() + (record.value ? record.value->size() : 0);
    if (m_batches.size() <= (m_writing ? 1U : 0U) || m_batches.back().bytes + bytes > kStateBatchBytes)
        m_batches.emplace_back();
    Batch& batch = m_batches.back();
    auto change = batch.changes.find(key);
    if (change == batch.changes.end()) {
        const StateEntry* before = latest(key);
        change =
            batch.changes.emplace(key, Change{before != nullptr ? std::optional(*before) : std::nullopt, {}}).first;
    }
    // Going through the record makes the live state equal to what a load would find.
    auto parsed = parseStateRecord(record).value();
    if (parsed.kind == ParsedStateRecord::Kind::Snapshot)
        change->second.snapshotIndex = batch.records.size();
    applyStateRecord(change->second.entry, std::move(parsed), kNoOffset);
    batch.bytes += bytes;
    batch.records.push_back(std::move(record));
}

void StateShard::writeNext() {
    if (m_writing || m_batches.empty())
        return;
    m_writing = true;
    m_seams.log.append(
        m_partition, m_batches.front().records, [this, alive = m_alive](StateLog::Outcome outcome, Offset first) {
            if (!*alive)
                return;
            m_writing = false;
            if (outcome == StateLog::Outcome::Committed)
                return committed(first);
            if (outcome != StateLog::Outcome::Refused)
                load();
            failWaiting(outcome == StateLog::Outcome::NotLeader ? protocol::KafkaError::NotCoordinator
                                                                : protocol::KafkaError::CoordinatorNotAvailable);
        });
}

void StateShard::committed(Offset first) {
    Batch batch = std::move(m_batches.front());
    m_batches.pop_front();
    for (auto& [key, change] : batch.changes) {
        if (!change.entry) {
            m_committed.erase(key);
            continue;
        }
        StateEntry& entry = m_committed[key];
        change.entry->snapshotOffset =
            change.snapshotIndex ? first + static_cast<Offset>(*change.snapshotIndex) : entry.snapshotOffset;
        entry = std::move(*change.entry);
    }
    m_committedEnd = first + std::ssize(batch.records);
    writeNext();
    for (auto& [done, result] : batch.waiting)
        done(std::move(result));
}

void StateShard::failWaiting(protocol::KafkaError error) {
    for (auto& batch : std::exchange(m_batches, {}))
        for (auto& waiting : batch.waiting)
            waiting.first({error, "The share coordinator could not commit the state."});
}

void StateShard::resign() {
    *m_alive = false;
    m_loaded = false;
    failWaiting(protocol::KafkaError::NotCoordinator);
}

void StateShard::removeDeletedTopics() {
    if (!m_loaded)
        return;
    for (const auto& [key, entry] : m_committed)
        if (m_seams.partitionCount(key.topicId) == 0 && latest(key) != nullptr)
            stage(key, stateTombstone(key));
    writeNext();
}

void StateShard::snapshotColdKeys() {
    const auto repeated = [](const auto& each) {
        return each.second.createdAt != each.second.writtenAt && each.second.updatesSinceSnapshot == 0;
    };
    if (!m_loaded || std::ranges::all_of(m_committed, repeated))
        return; // An idle cluster writes nothing.
    const WallMs now = m_seams.scheduler.wallNow();
    for (const auto& [key, stored] : m_committed) {
        const StateEntry* entry = latest(key);
        if (entry == nullptr ||
            now - m_seams.scheduler.dataClock().aged(entry->writtenAt) < m_config.coldSnapshotIntervalMs)
            continue;
        StateEntry next = *entry;
        ++next.snapshotEpoch;
        next.writtenAt = now;
        stage(key, stateSnapshotRecord(key, next));
    }
    writeNext();
}

void StateShard::prune() {
    if (!m_loaded)
        return;
    Offset needed = m_committedEnd;
    for (const auto& [key, entry] : m_committed)
        needed = std::min(needed, entry.snapshotOffset);
    if (needed > 0)
        m_seams.log.prune(m_partition, needed);
}

} // namespace broker::share
