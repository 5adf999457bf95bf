#include "embedded-broker/storage/journal_repair.h"

#include "embedded-broker/protocol/crc32c.h"
#include "embedded-broker/storage/batch_header.h"
#include "embedded-broker/storage/bytes.h"
#include "embedded-broker/storage/flipped_bit.h"

#include <bit>
#include <vector>

namespace broker::storage {
namespace {

// As journal.cpp writes them.
constexpr std::uint32_t kEntryMagic = 0x534D4A31;
constexpr std::size_t kHeaderBytes = 44;
constexpr std::size_t kCrcAt = 4;
constexpr std::size_t kLengthAt = 8; ///< and the checksum covers all from here on
constexpr std::size_t kKindAt = 12;
constexpr std::byte kData{2};
constexpr std::size_t kWholeBodyBytesMax = 32U << 20;

/// A torn entry may look like one with a flipped bit, once in thousands: its batches have checksums of their own.
bool holds(Bytes entry) {
    if (entry[kKindAt] != kData)
        return true;
    for (auto rest = entry.subspan(kHeaderBytes); !rest.empty();) {
        const auto header = parseBatchHeader(rest);
        if (!header || header->size() > rest.size() || !batchChecksumHolds(rest.first(header->size()), *header))
            return false;
        rest = rest.subspan(header->size());
    }
    return true;
}

std::optional<Slice> repaired(Bytes bytes, std::uint32_t length) {
    if (length > kWholeBodyBytesMax || bytes.size() < kHeaderBytes + length)
        return std::nullopt;
    std::vector<std::byte> entry(bytes.begin(), bytes.begin() + static_cast<std::ptrdiff_t>(kHeaderBytes + length));
    storeBig(entry.data(), kEntryMagic);
    storeBig(entry.data() + kLengthAt, length);
    const auto covered = std::span(entry).subspan(kLengthAt);
    const auto computed = protocol::crc32c(covered);
    const auto difference = computed ^ loadBig<std::uint32_t>(entry.data() + kCrcAt);
    const bool sameLength = length == loadBig<std::uint32_t>(bytes.data() + kLengthAt);
    const bool sameMagic = kEntryMagic == loadBig<std::uint32_t>(bytes.data());
    if (difference != 0 && !(sameLength && sameMagic))
        return std::nullopt;
    if (std::has_single_bit(difference)) {
        storeBig(entry.data() + kCrcAt, computed); // it was the checksum's own
    } else if (difference != 0) {
        const auto bit = flippedBit(covered.size(), difference);
        if (!bit)
            return std::nullopt;
        covered[*bit / 8] ^= static_cast<std::byte>(1U << (*bit % 8));
    }
    return holds(entry) ? std::optional(Slice::take(std::move(entry))) : std::nullopt;
}

} // namespace

std::optional<Slice> withoutFlippedBit(Bytes bytes) {
    if (bytes.size() < kHeaderBytes || std::popcount(loadBig<std::uint32_t>(bytes.data()) ^ kEntryMagic) > 1)
        return std::nullopt;
    const auto length = loadBig<std::uint32_t>(bytes.data() + kLengthAt);
    if (auto entry = repaired(bytes, length))
        return entry;
    for (std::uint32_t bit = 1; bit != 0; bit <<= 1U)
        if (auto entry = repaired(bytes, length ^ bit))
            return entry;
    return std::nullopt;
}

} // namespace broker::storage
