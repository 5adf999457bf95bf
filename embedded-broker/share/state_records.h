#pragma once
// A share partition's state and its records in __share_group_state: Kafka's ShareSnapshot, which holds all of it, and
// ShareUpdate, which holds a change. Pure.

#include "embedded-broker/base/buffer.h"
#include "embedded-broker/base/error.h"
#include "embedded-broker/share/state_types.h"

#include <optional>

namespace broker::share {

/// Sorts batches that may overlap, joins equal neighbors and drops what is below `startOffset`. Where batches overlap,
/// the higher delivery count wins, and then the higher state.
[[nodiscard]] std::vector<StateBatch> combineBatches(const std::vector<StateBatch>& batches, Offset startOffset);

/// Takes the start offset and the count of completed deliveries from `change`, unless that would move them back.
void advanceProgress(StoredState& state, const StoredState& change);

/// The partition of __share_group_state that holds `key`. `partitions` is positive.
[[nodiscard]] PartitionIndex statePartitionOf(const StateKey& key, std::int32_t partitions);
/// Reads "GROUP:TOPIC-ID:PARTITION", as FindCoordinator has it. The group ID may contain colons.
[[nodiscard]] std::optional<StateKey> parseCoordinatorKey(std::string_view text);

struct StateEntry {
    StoredState state;
    /// The highest epochs in any record. Requests with lower ones are fenced.
    LeaderEpoch highestLeaderEpoch = 0;
    std::int32_t highestStateEpoch = 0;
    std::int32_t snapshotEpoch = 0;
    WallMs createdAt = 0; ///< when the last snapshot's content was made
    WallMs writtenAt = 0; ///< later than `createdAt` if the snapshot was only repeated
    std::int32_t updatesSinceSnapshot = 0;
    Offset snapshotOffset = 0; ///< No earlier record is needed to restore this entry.
};

struct StateRecord {
    Slice key;
    std::optional<Slice> value;
};

[[nodiscard]] StateRecord stateSnapshotRecord(const StateKey& key, const StateEntry& entry);
[[nodiscard]] StateRecord stateUpdateRecord(const StateKey& key, std::int32_t snapshotEpoch, const StoredState& change);
[[nodiscard]] StateRecord stateTombstone(const StateKey& key);

struct ParsedStateRecord {
    enum class Kind : std::uint8_t { Snapshot, Update, Tombstone };
    Kind kind = Kind::Tombstone;
    StateKey key;
    StateEntry content;
};
/// Fails with NotFound for a type, and with Unsupported for a version, that a newer Kafka wrote.
[[nodiscard]] Result<ParsedStateRecord> parseStateRecord(const StateRecord& record);
/// Changes `entry` as the record says. `offset` is the record's.
void applyStateRecord(std::optional<StateEntry>& entry, ParsedStateRecord record, Offset offset);

/// Copies batches between StateBatch and the equivalent types of messages and records.
template <class From, class To>
void copyStateBatches(const std::vector<From>& from, std::vector<To>& to) {
    to.reserve(to.size() + from.size());
    for (const auto& batch : from) {
        auto& copy = to.emplace_back();
        copy.firstOffset = batch.firstOffset;
        copy.lastOffset = batch.lastOffset;
        copy.deliveryState = batch.deliveryState;
        copy.deliveryCount = batch.deliveryCount;
    }
}

} // namespace broker::share
