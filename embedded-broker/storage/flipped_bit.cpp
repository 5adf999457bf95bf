#include "embedded-broker/storage/flipped_bit.h"

#include "embedded-broker/protocol/crc32c.h"

#include <algorithm>
#include <array>

namespace broker::storage {
namespace {

/// What a byte does to the checksum of all that follows it. The checksum of a difference is the difference of the
/// checksums.
std::array<std::uint32_t, 256> makeTable() {
    std::array<std::uint32_t, 256> table{};
    const std::byte zero{};
    for (std::size_t i = 0; i < table.size(); ++i) {
        const auto byte = static_cast<std::byte>(i);
        table[i] = protocol::crc32c({&byte, 1}) ^ protocol::crc32c({&zero, 1});
    }
    return table;
}

} // namespace

std::optional<std::size_t> flippedBit(std::size_t size, std::uint32_t difference) {
    static const auto table = makeTable();
    std::array<std::uint32_t, 8> effect{}; // of each bit of the byte at hand
    for (std::size_t bit = 0; bit < 8; ++bit)
        effect[bit] = table[std::size_t{1} << bit];
    for (auto at = size; at-- > 0;) {
        for (std::size_t bit = 0; bit < 8; ++bit) {
            if (effect[bit] == difference)
                return at * 8 + bit;
            effect[bit] = table[effect[bit] & 0xFFU] ^ (effect[bit] >> 8U);
        }
    }
    return std::nullopt;
}

std::optional<LeaderEpoch> epochBeforeFlip(LeaderEpoch flipped, LeaderEpoch lowest, LeaderEpoch highest) {
    // The largest that fits: too high an epoch makes other replicas fetch the batch again, but too low a one could make
    // them keep a different batch.
    for (int bit = 0; bit < 32; ++bit)
        if (const auto epoch = flipped & ~(1 << bit);
            epoch != flipped && epoch >= std::max(lowest, 0) && epoch <= highest)
            return epoch;
    return std::nullopt;
}

} // namespace broker::storage
