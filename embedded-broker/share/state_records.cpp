#include "embedded-broker/share/state_records.h"

#include "embedded-broker/base/java_hash.h"
#include "embedded-broker/protocol/messages/share_snapshot_key.h"
#include "embedded-broker/protocol/messages/share_snapshot_value.h"
#include "embedded-broker/protocol/messages/share_update_key.h"
#include "embedded-broker/protocol/messages/share_update_value.h"

#include <algorithm>
#include <charconv>
#include <fmt/format.h>
#include <set>

namespace broker::share {
namespace {

/// The keys of both record types have the same fields.
Slice encodeStateKey(std::int16_t type, const StateKey& key) {
    protocol::ShareSnapshotKey message;
    message.groupId = key.groupId;
    message.topicId = key.topicId;
    message.partition = key.partition;
    protocol::Writer writer;
    writer.int16(type);
    message.encode(writer, 0);
    return writer.finishAsSlice();
}

template <class Value>
Slice encodeStateValue(Value value, std::int32_t snapshotEpoch, const StoredState& state) {
    value.snapshotEpoch = snapshotEpoch;
    value.leaderEpoch = state.leaderEpoch;
    value.startOffset = state.startOffset;
    value.deliveryCompleteCount = state.deliveryCompleteCount;
    copyStateBatches(state.batches, value.stateBatches);
    protocol::Writer writer;
    writer.int16(0);
    value.encode(writer, 0);
    return writer.finishAsSlice();
}

template <class Value>
StateEntry stateEntryOf(const Value& value) {
    StateEntry entry;
    entry.snapshotEpoch = value.snapshotEpoch;
    entry.state.leaderEpoch = value.leaderEpoch;
    entry.state.startOffset = value.startOffset;
    entry.state.deliveryCompleteCount = value.deliveryCompleteCount;
    copyStateBatches(value.stateBatches, entry.state.batches);
    return entry;
}

} // namespace

std::vector<StateBatch> combineBatches(const std::vector<StateBatch>& batches, Offset startOffset) {
    using Rank = std::pair<std::int16_t, std::int8_t>;
    struct Edge {
        Offset at;
        bool opens;
        Rank rank;
    };
    std::vector<Edge> edges;
    edges.reserve(batches.size() * 2);
    for (const auto& batch : batches) {
        const Offset first = std::max(batch.firstOffset, startOffset);
        const Offset last = std::min<Offset>(batch.lastOffset, INT64_MAX - 1);
        if (first > last)
            continue;
        edges.push_back({first, true, {batch.deliveryCount, batch.deliveryState}});
        edges.push_back({last + 1, false, {batch.deliveryCount, batch.deliveryState}});
    }
    std::ranges::sort(edges, {}, &Edge::at);

    std::vector<StateBatch> combined;
    std::multiset<Rank> open;
    Offset from = 0;
    for (const Edge& edge : edges) {
        if (!open.empty() && edge.at > from) {
            const auto [count, state] = *open.rbegin();
            if (!combined.empty() && combined.back().lastOffset + 1 == from && combined.back().deliveryCount == count &&
                combined.back().deliveryState == state)
                combined.back().lastOffset = edge.at - 1;
            else
                combined.push_back({from, edge.at - 1, state, count});
        }
        from = edge.at;
        if (edge.opens)
            open.insert(edge.rank);
        else
            open.erase(open.find(edge.rank));
    }
    return combined;
}

void advanceProgress(StoredState& state, const StoredState& change) {
    if (change.startOffset > state.startOffset) {
        state.startOffset = change.startOffset;
        state.deliveryCompleteCount = change.deliveryCompleteCount;
    } else if (change.startOffset == state.startOffset) {
        state.deliveryCompleteCount = std::max(state.deliveryCompleteCount, change.deliveryCompleteCount);
    }
}

PartitionIndex statePartitionOf(const StateKey& key, std::int32_t partitions) {
    return partitionOfId(fmt::format("{}:{}:{}", key.groupId, key.topicId.toString(), key.partition), partitions);
}

std::optional<StateKey> parseCoordinatorKey(std::string_view text) {
    const auto last = text.rfind(':');
    const auto middle = text.substr(0, last).rfind(':');
    if (middle == std::string_view::npos || text.find_first_not_of(" \t\r\n") >= middle)
        return std::nullopt;
    const auto topicId = Uuid::parse(text.substr(middle + 1, last - middle - 1));
    PartitionIndex partition = 0;
    const char* end = text.data() + text.size();
    const auto number = std::from_chars(text.data() + last + 1, end, partition);
    if (!topicId || number.ec != std::errc() || number.ptr != end)
        return std::nullopt;
    return StateKey{std::string(text.substr(0, middle)), *topicId, partition};
}

StateRecord stateSnapshotRecord(const StateKey& key, const StateEntry& entry) {
    protocol::ShareSnapshotValue value;
    value.stateEpoch = entry.state.stateEpoch;
    value.createTimestamp = entry.createdAt;
    value.writeTimestamp = entry.writtenAt;
    return {encodeStateKey(protocol::ShareSnapshotKey::kType, key),
            encodeStateValue(std::move(value), entry.snapshotEpoch, entry.state)};
}

StateRecord stateUpdateRecord(const StateKey& key, std::int32_t snapshotEpoch, const StoredState& change) {
    return {encodeStateKey(protocol::ShareUpdateKey::kType, key),
            encodeStateValue(protocol::ShareUpdateValue(), snapshotEpoch, change)};
}

StateRecord stateTombstone(const StateKey& key) {
    return {encodeStateKey(protocol::ShareSnapshotKey::kType, key), std::nullopt};
}

Result<ParsedStateRecord> parseStateRecord(const StateRecord& record) {
    protocol::Reader keyReader(record.key);
    const std::int16_t type = keyReader.int16();
    if (type != protocol::ShareSnapshotKey::kType && type != protocol::ShareUpdateKey::kType)
        return fail(ErrorCode::NotFound, fmt::format("The record type {} is not known.", type));
    auto key = TRY(protocol::ShareSnapshotKey::decode(keyReader, 0));
    ParsedStateRecord parsed;
    parsed.key = {std::move(key.groupId), key.topicId, key.partition};
    if (!record.value)
        return parsed;
    protocol::Reader reader(*record.value);
    if (const std::int16_t version = reader.int16(); version != 0)
        return fail(ErrorCode::Unsupported, fmt::format("The record version {} is not known.", version));
    if (type == protocol::ShareUpdateKey::kType) {
        const auto value = TRY(protocol::ShareUpdateValue::decode(reader, 0));
        parsed.kind = ParsedStateRecord::Kind::Update;
        parsed.content = stateEntryOf(value);
        return parsed;
    }
    const auto value = TRY(protocol::ShareSnapshotValue::decode(reader, 0));
    parsed.kind = ParsedStateRecord::Kind::Snapshot;
    parsed.content = stateEntryOf(value);
    parsed.content.state.stateEpoch = value.stateEpoch;
    parsed.content.createdAt = value.createTimestamp;
    parsed.content.writtenAt = value.writeTimestamp;
    return parsed;
}

void applyStateRecord(std::optional<StateEntry>& entry, ParsedStateRecord record, Offset offset) {
    if (record.kind == ParsedStateRecord::Kind::Tombstone)
        return entry.reset();
    StateEntry& content = record.content;
    // An update without a snapshot is left over from pruning. A snapshot or a tombstone follows it.
    if (record.kind == ParsedStateRecord::Kind::Snapshot || !entry) {
        content.highestLeaderEpoch = std::max(content.state.leaderEpoch, entry ? entry->highestLeaderEpoch : 0);
        content.highestStateEpoch = std::max(content.state.stateEpoch, entry ? entry->highestStateEpoch : 0);
        content.snapshotOffset = offset;
        entry = std::move(content);
        return;
    }
    StoredState& state = entry->state;
    if (content.state.startOffset != kNoOffset)
        state.startOffset = content.state.startOffset;
    if (content.state.leaderEpoch != kNoEpoch)
        state.leaderEpoch = content.state.leaderEpoch;
    state.deliveryCompleteCount = content.state.deliveryCompleteCount;
    copyStateBatches(content.state.batches, state.batches);
    state.batches = combineBatches(state.batches, state.startOffset);
    entry->highestLeaderEpoch = std::max(entry->highestLeaderEpoch, state.leaderEpoch);
    ++entry->updatesSinceSnapshot;
}

} // namespace broker::share
