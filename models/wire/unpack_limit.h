#pragma once
// How far every reader unpacks a compressed batch. A few kilobytes can otherwise take gigabytes of memory.

#include <algorithm>
#include <cstddef>

namespace models::wire {

inline constexpr std::size_t kUnpackedBatchBytesMax = 64 << 20;

inline std::size_t unpackLimitOf(std::size_t compressedBytes) {
    constexpr std::size_t kRatioMax = 1000;
    constexpr std::size_t kAlwaysAllowed = 16 << 20; // An ordinary batch of equal messages exceeds any ratio.
    return std::clamp(compressedBytes * kRatioMax, kAlwaysAllowed, kUnpackedBatchBytesMax);
}

} // namespace models::wire
