#pragma once
// Jobs of one key of the pool run one after another. Keys of the storage that belong to no single log; those of logs
// begin with "LANE".

#include <cstdint>

namespace broker::storage {

enum class PoolKey : std::uint64_t {
    Journal = 0x53544F5241474531, ///< each one is the one before plus one: no two can be the same
    WriteBack,
    Cleaner,
    JournalFill,
    GroupSync,
    Check,
    ColdRead, ///< one for all logs, so that readers cannot take every thread from the syncs
    Move,
    Removal,
};
constexpr std::uint64_t keyOf(PoolKey key) {
    return static_cast<std::uint64_t>(key);
}

} // namespace broker::storage
