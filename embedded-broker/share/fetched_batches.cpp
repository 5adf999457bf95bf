#include "embedded-broker/share/fetched_batches.h"

#include "embedded-broker/storage/batch_header.h"
#include "embedded-broker/storage/payload_cursor.h"

#include <algorithm>
#include <array>

namespace broker::share {

FetchedBatches::FetchedBatches(replication::Partition& partition, const BatchRead& read) {
    // Clients allow 50 MB and want a few hundred records, so the reads start small and grow.
    constexpr std::uint64_t kFirstChunkBytes = 128U << 10;
    replication::FetchParams params;
    params.isolation =
        read.readCommitted ? replication::Isolation::ReadCommitted : replication::Isolation::ReadUncommitted;
    replication::FetchEntry entry;
    entry.offset = read.from;
    for (;;) {
        const auto chunk = partition.read(params, entry, std::max(kFirstChunkBytes, m_positions.back()), true);
        if (m_batches.empty()) {
            m_error = chunk.error;
            m_loading = chunk.loading;
        }
        if (chunk.bytes == 0 || !take(chunk, read))
            return;
        entry.offset = m_batches.back().last + 1;
    }
}

bool FetchedBatches::take(const replication::FetchOutcome& chunk, const BatchRead& read) {
    std::map<std::pair<ProducerId, Offset>, Offset> abortedFrom; // by producer and last offset
    for (const auto& each : chunk.aborted)
        abortedFrom.emplace(std::pair(each.producerId, each.lastOffset), each.firstOffset);
    const auto isAborted = [&abortedFrom](const storage::BatchHeader& header) {
        const auto found = abortedFrom.lower_bound({header.producerId, header.baseOffset});
        return header.transactional() && !header.control() && found != abortedFrom.end() &&
               found->first.first == header.producerId && found->second <= header.lastOffset();
    };

    storage::PayloadCursor cursor(chunk.records);
    std::array<std::byte, storage::kBatchHeaderBytes> bytes{};
    std::uint64_t position = 0;
    bool more = true;
    while (more && cursor.read(position, bytes)) {
        const auto header = storage::parseBatchHeader(bytes);
        if (!header || position + header->size() > chunk.bytes)
            break;
        const std::uint64_t total = m_positions.back() + header->size();
        if (total > read.maxBytes && !(m_batches.empty() && read.minOneBatch)) {
            more = false;
            break;
        }
        m_batches.push_back({header->baseOffset, header->lastOffset(), isAborted(*header)});
        m_positions.push_back(total);
        position += header->size();
        more = header->nextOffset() - std::max({read.from, read.countFrom, m_batches.front().first}) < read.offsets;
    }
    storage::appendPart(m_records, chunk.records, 0, position);
    if (more && m_batches.empty())
        m_error = replication::ReplicaError::CorruptMessage;
    return more && position > 0;
}

Payload FetchedBatches::between(Offset first, Offset last) const {
    const auto from = std::ranges::lower_bound(m_batches, first, {}, &LogBatch::last) - m_batches.begin();
    const auto to = std::ranges::upper_bound(m_batches, last, {}, &LogBatch::first) - m_batches.begin();
    const std::uint64_t position = m_positions[static_cast<std::size_t>(from)];
    Payload records;
    storage::appendPart(records, m_records, position,
                        m_positions[static_cast<std::size_t>(std::max(from, to))] - position);
    return records;
}

} // namespace broker::share
