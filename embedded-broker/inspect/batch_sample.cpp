#include "embedded-broker/inspect/batch_sample.h"

#include <algorithm>

namespace broker::inspect {

namespace {

constexpr std::size_t kSampledRecordsMax = 64;
constexpr std::size_t kSampledKeyBytesMax = 1024;
constexpr std::size_t kSampledBatchBytesMax = 2U << 20; ///< After decompression, which runs on a broker's loop.

std::uint32_t murmur2Of(Bytes key) {
    constexpr std::uint32_t kFactor = 0x5bd1e995;
    const auto littleEndian = [](Bytes bytes) {
        std::uint32_t word = 0;
        for (std::size_t i = 0; i < bytes.size(); ++i)
            word |= std::to_integer<std::uint32_t>(bytes[i]) << (8 * i);
        return word;
    };
    std::uint32_t hash = 0x9747b28cU ^ static_cast<std::uint32_t>(key.size());
    for (; key.size() >= 4; key = key.subspan(4)) {
        const std::uint32_t word = littleEndian(key.first(4)) * kFactor;
        hash = (hash * kFactor) ^ ((word ^ (word >> 24)) * kFactor);
    }
    if (!key.empty())
        hash = (hash ^ littleEndian(key)) * kFactor;
    hash = (hash ^ (hash >> 13)) * kFactor;
    return hash ^ (hash >> 15);
}

std::uint32_t crc32Of(Bytes key) {
    std::uint32_t crc = ~0U;
    for (const std::byte byte : key) {
        crc ^= std::to_integer<std::uint32_t>(byte);
        for (int bit = 0; bit < 8; ++bit)
            crc = (crc >> 1) ^ ((crc & 1) != 0 ? 0xedb88320U : 0U);
    }
    return ~crc;
}

std::int32_t fnv1aOf(Bytes key) {
    std::uint32_t hash = 0x811c9dc5;
    for (const std::byte byte : key)
        hash = (hash ^ std::to_integer<std::uint32_t>(byte)) * 0x01000193U;
    return static_cast<std::int32_t>(hash);
}

std::uint64_t hashOfPart(std::uint64_t before, const std::optional<Bytes>& bytes) {
    return before * 0x9e3779b97f4a7c15ULL + (bytes ? std::hash<std::string_view>()(asText(*bytes)) : 0);
}

} // namespace

unsigned partitionersOf(Bytes key, PartitionIndex partition, std::int32_t partitionCount) {
    const auto fits = [&](std::int64_t hash) { return std::abs(hash) % partitionCount == partition; };
    return (fits(murmur2Of(key) & 0x7fffffffU) ? kMurmur2 : 0) | (fits(crc32Of(key)) ? kCrc32 : 0) |
           (fits(fnv1aOf(key)) ? kFnv1a : 0);
}

void sampleBatch(const protocol::RecordBatchView& batch, Observation& observation) {
    const bool wantsKeys = observation.partitionCount > 1;
    if (batch.hasProducerId() && !wantsKeys)
        return;
    std::size_t visited = 0;
    const auto visit = [&](const protocol::RecordView& record) {
        // The hash leaves out the record's place in its batch, because a retry may give it other neighbors.
        if (!batch.hasProducerId())
            observation.records.push_back(hashOfPart(
                hashOfPart(hashOfPart(static_cast<std::uint64_t>(record.timestamp), record.key), record.value),
                record.headerBytes));
        // Some clients spread empty keys at random, as they do null keys.
        if (wantsKeys && record.key && !record.key->empty() && record.key->size() <= kSampledKeyBytesMax) {
            const std::uint64_t hash = hashOfPart(0, record.key);
            if (std::ranges::find(observation.keys, hash, &KeyPlacement::first) == observation.keys.end())
                observation.keys.emplace_back(
                    hash, partitionersOf(*record.key, observation.partition.partition, observation.partitionCount));
        }
        return ++visited < kSampledRecordsMax;
    };
    (void)protocol::forEachRecord(batch, visit, kSampledBatchBytesMax);
}

} // namespace broker::inspect
