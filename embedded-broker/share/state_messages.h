#pragma once
// The five requests of the share coordinator (83 to 87), to and from calls and results. They all list partitions by
// topic, and differ only in which parts of a state they carry.

#include "embedded-broker/protocol/messages/delete_share_group_state_request.h"
#include "embedded-broker/protocol/messages/delete_share_group_state_response.h"
#include "embedded-broker/protocol/messages/initialize_share_group_state_request.h"
#include "embedded-broker/protocol/messages/initialize_share_group_state_response.h"
#include "embedded-broker/protocol/messages/read_share_group_state_request.h"
#include "embedded-broker/protocol/messages/read_share_group_state_response.h"
#include "embedded-broker/protocol/messages/read_share_group_state_summary_request.h"
#include "embedded-broker/protocol/messages/read_share_group_state_summary_response.h"
#include "embedded-broker/protocol/messages/write_share_group_state_request.h"
#include "embedded-broker/protocol/messages/write_share_group_state_response.h"
#include "embedded-broker/share/state_records.h"

namespace broker::share {

template <class Partition>
[[nodiscard]] StoredState stateIn(const Partition& partition) {
    StoredState state;
    if constexpr (requires { partition.stateEpoch; })
        state.stateEpoch = partition.stateEpoch;
    if constexpr (requires { partition.leaderEpoch; })
        state.leaderEpoch = partition.leaderEpoch;
    if constexpr (requires { partition.startOffset; })
        state.startOffset = partition.startOffset;
    if constexpr (requires { partition.deliveryCompleteCount; })
        state.deliveryCompleteCount = partition.deliveryCompleteCount;
    if constexpr (requires { partition.stateBatches; })
        copyStateBatches(partition.stateBatches, state.batches);
    if constexpr (requires { partition.revision; })
        state.revision = partition.revision;
    return state;
}

template <class Partition>
void putState(const StoredState& state, Partition& partition) {
    if constexpr (requires { partition.stateEpoch; })
        partition.stateEpoch = state.stateEpoch;
    if constexpr (requires { partition.leaderEpoch; })
        partition.leaderEpoch = state.leaderEpoch;
    if constexpr (requires { partition.startOffset; })
        partition.startOffset = state.startOffset;
    if constexpr (requires { partition.deliveryCompleteCount; })
        partition.deliveryCompleteCount = state.deliveryCompleteCount;
    if constexpr (requires { partition.stateBatches; })
        copyStateBatches(state.batches, partition.stateBatches);
    if constexpr (requires { partition.revision; })
        partition.revision = state.revision;
}

} // namespace broker::share
