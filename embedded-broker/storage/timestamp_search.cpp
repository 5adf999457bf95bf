#include "embedded-broker/storage/timestamp_search.h"

#include "embedded-broker/protocol/record_batch.h"
#include "embedded-broker/storage/log_core.h"

#include <algorithm>
#include <fmt/format.h>
#include <limits>
#include <utility>
#include <vector>

namespace broker::storage {
namespace {

constexpr std::size_t kPieceBytes = 64U << 10; ///< unpacked at a time, by each thread

Result<std::optional<TimestampOffset>> resultOf(TimestampSearch search) {
    while (search.next()) {
        while (!search.look(std::numeric_limits<std::size_t>::max())) {
        }
    }
    return search.result();
}

} // namespace

TimestampSearch::TimestampSearch(const Log& log, WallMs timestamp, Offset upTo)
    : m_core(log.core())
    , m_timestamp(timestamp)
    , m_upTo(upTo) {}
TimestampSearch::TimestampSearch(const Log& log)
    : m_core(log.core()) {}

void TimestampSearch::failed(Error error) {
    m_result = std::unexpected(std::move(error));
    m_looked = true;
}

bool TimestampSearch::next() {
    if (!m_result || *m_result)
        return false;
    auto& cold = m_core->context.cold;
    if (m_cold)
        cold.loaded(*m_cold);
    Result<bool> found;
    m_cold = cold.attempt([&] { found = m_timestamp ? findBatch() : findLargest(); });
    if (m_cold)
        return true;
    if (!found)
        failed(std::move(found.error()));
    return found.value_or(false);
}

Result<bool> TimestampSearch::findBatch() {
    auto& core = *m_core;
    m_logStart = core.logStart;
    const auto upTo = std::min(m_upTo, core.logEnd);
    auto at = core.segments.upper_bound(m_next);
    if (at != core.segments.begin())
        --at;
    for (; at != core.segments.end() && at->first < upTo; ++at) {
        auto& segment = *at->second;
        TRY(core.loadIndex(segment));
        if (segment.maxTimestamp < *m_timestamp)
            continue;
        std::optional<std::pair<BatchHeader, std::uint64_t>> found;
        const auto passed = static_cast<std::uint32_t>(std::clamp<Offset>(
            std::max(m_next, core.logStart) - segment.base, 0, std::numeric_limits<std::int32_t>::max()));
        const auto from = segment.offsets.positionFor(std::max(segment.times.offsetBefore(*m_timestamp), passed));
        Offset skipped = kNoOffset;
        TRY(core.scan(segment, from, [&](const BatchHeader& header, std::uint64_t position) {
            if (header.baseOffset >= upTo)
                return false;
            if (header.maxTimestamp < *m_timestamp || header.nextOffset() <= std::max(m_next, core.logStart)) {
                // The search resumes here after a wait for the disk. Headers are unverified, so two have to agree.
                m_next = std::max(m_next, std::min(skipped, header.baseOffset));
                skipped = header.nextOffset();
                return true;
            }
            found.emplace(header, position);
            return false;
        }));
        if (found)
            return take(segment, found->first, found->second);
    }
    return false;
}

Result<bool> TimestampSearch::findLargest() {
    auto& core = *m_core;
    if (m_next > 0)
        return false;
    Segment* best = nullptr;
    for (auto& [base, segment] : core.segments) {
        TRY(core.loadIndex(*segment));
        if (segment->maxTimestamp >= 0 && (!best || segment->maxTimestamp > best->maxTimestamp))
            best = segment.get();
    }
    if (!best)
        return false;
    const auto located = TRY(core.locate(*best, best->maxTimestampOffset));
    return located ? take(*best, located->header, located->position) : Result<bool>(false);
}

Result<bool> TimestampSearch::take(Segment& segment, const BatchHeader& header, std::uint64_t position) {
    auto bytes = TRY(m_core->readRange(segment, position, header.size()));
    m_batch = std::move(bytes);
    const auto batch = TRY(protocol::RecordBatchView::parse(m_batch.bytes()));
    m_next = batch.nextOffset();
    m_base = batch.baseOffset();
    m_epoch = batch.partitionLeaderEpoch();
    m_baseTimestamp = batch.baseTimestamp();
    m_maxTimestamp = batch.maxTimestamp();
    m_appendTime = batch.timestampType() == protocol::TimestampType::LogAppendTime;
    m_looked = false;
    m_scan = {};
    m_unpacker.reset();
    m_plain = batch.bytes().subspan(protocol::batch_layout::kHeaderBytes);
    if (batch.codec() == protocol::Codec::None)
        return true;
    auto unpacker = TRY(protocol::Unpacker::open(batch.codec(), m_plain));
    m_unpacker = std::move(unpacker);
    return true;
}

void TimestampSearch::see(const protocol::ScannedRecord& record) {
    if (m_looked)
        return;
    const auto offset = m_base + record.offsetDelta;
    const auto timestamp = m_appendTime ? m_maxTimestamp // else a sum that wraps, as Java's
                                        : static_cast<WallMs>(static_cast<std::uint64_t>(m_baseTimestamp) +
                                                              static_cast<std::uint64_t>(record.timestampDelta));
    if (m_timestamp ? timestamp < *m_timestamp || offset < m_logStart : timestamp != m_maxTimestamp)
        return;
    m_looked = true;
    if (!m_timestamp || offset < m_upTo)
        m_result = TimestampOffset{timestamp, offset, m_epoch};
}

bool TimestampSearch::look(std::size_t bytes) {
    if (m_cold) {
        m_cold->load();
        m_looked = true;
    }
    while (!m_looked) {
        Bytes piece;
        if (m_unpacker) {
            thread_local std::vector<std::byte> buffer(kPieceBytes);
            const auto produced = m_unpacker->read(buffer);
            if (!produced) {
                failed(produced.error());
                break;
            }
            piece = Bytes(buffer).first(*produced);
        } else {
            piece = m_plain.first(std::min(m_plain.size(), kPieceBytes));
            m_plain = m_plain.subspan(piece.size());
        }
        if (!m_scan.take(piece, [this](const protocol::ScannedRecord& record) { see(record); }))
            failed({ErrorCode::Corrupt, fmt::format("{}: record {} of the batch at offset {} is damaged",
                                                    m_core->directory, m_scan.records(), m_base)});
        m_looked = m_looked || piece.empty();
        if (piece.size() >= bytes)
            break;
        bytes -= piece.size();
    }
    return m_looked;
}

Result<std::optional<TimestampOffset>> Log::offsetForTimestamp(WallMs timestamp, Offset upTo) {
    return resultOf(TimestampSearch(*this, timestamp, upTo));
}
Result<std::optional<TimestampOffset>> Log::maxTimestampOffset() {
    return resultOf(TimestampSearch(*this));
}

} // namespace broker::storage
