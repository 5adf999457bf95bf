#pragma once
// A wrong CRC-32C also says whether a single flipped bit explains it, and which one. That tells damage from a write
// that was cut short: of all the wrong checksums that a torn megabyte can have, one in 500 has such an explanation.

#include "embedded-broker/base/ids.h"

#include <cstddef>
#include <cstdint>
#include <optional>

namespace broker::storage {

/// The bit among `size` bytes that changes their checksum by `difference` (stored xor computed), counted from the
/// lowest bit of the first byte.
std::optional<std::size_t> flippedBit(std::size_t size, std::uint32_t difference);

/// No checksum covers a batch's leader epoch. What `flipped` was before one of its bits was set, if it belongs between
/// `lowest` and `highest`.
std::optional<LeaderEpoch> epochBeforeFlip(LeaderEpoch flipped, LeaderEpoch lowest, LeaderEpoch highest);

} // namespace broker::storage
