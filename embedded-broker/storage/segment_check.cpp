#include "embedded-broker/storage/segment_check.h"

#include "embedded-broker/base/out_of_descriptors.h"
#include "embedded-broker/protocol/crc32c.h"
#include "embedded-broker/protocol/record_batch.h"
#include "embedded-broker/storage/batch_header.h"
#include "embedded-broker/storage/bytes.h"
#include "embedded-broker/storage/flipped_bit.h"

#include <algorithm>
#include <bit>
#include <fmt/format.h>

namespace broker::storage {
namespace {

constexpr std::uint64_t kChunkBytes = 1U << 20;

class Reader {
public:
    explicit Reader(const SegmentRange& stretch)
        : m_range(stretch) {}

    /// `length` bytes at `position`, or what is wrong.
    Result<Bytes> at(std::uint64_t position, std::uint64_t length) {
        if (position < m_at || position + length > m_at + m_bytes.size()) {
            if (!m_file) {
                auto file = TRY(m_range.file->open(OpenMode::ReadWrite));
                m_file = std::move(file);
            }
            m_bytes.resize(std::min(std::max(length, kChunkBytes), m_range.to - position));
            m_at = position;
            const auto read = TRY(m_file->readAt(position, m_bytes));
            m_bytes.resize(read);
            if (m_bytes.size() < length)
                return fail(ErrorCode::Corrupt, "the file is truncated");
        }
        return Bytes(m_bytes).subspan(position - m_at, length);
    }

private:
    const SegmentRange& m_range;
    std::shared_ptr<File> m_file;
    std::vector<std::byte> m_bytes;
    std::uint64_t m_at = 0;
};

/// Offset and epoch are outside of the checksum: an offset that does not follow is all that tells.
std::string wrongOffset(const SegmentRange& stretch, const BatchHeader& header, Offset next, bool first) {
    if (first && stretch.firstLast) {
        if (header.lastOffset() != *stretch.firstLast)
            return fmt::format("it ends with offset {}, but the index says {}", header.lastOffset(),
                               *stretch.firstLast);
    } else if (header.baseOffset < next || (header.baseOffset > next && !stretch.gaps)) {
        return fmt::format("its offset is {}, expected {}", header.baseOffset, next);
    }
    return header.nextOffset() > stretch.limit
               ? fmt::format("its offset {} is past the end of the segment", header.lastOffset())
               : std::string();
}

} // namespace

RangeReport checkSegmentRange(const SegmentRange& stretch) {
    RangeReport report{.right = stretch.from, .next = stretch.next, .damage = {}};
    Reader reader(stretch);
    const auto wrong = [&](std::string what) {
        report.damage = std::move(what);
        return report;
    };
    const auto unreadable = [&](const Error& error) {
        report.readFailed = error.code != ErrorCode::Corrupt;
        report.postponed = isOutOfReach(error);
        return report.postponed ? report : wrong(error.message);
    };
    std::optional<RangeReport> beforeGap; // It is set if the previous batch followed a gap.
    Offset gapEnd = 0;
    while (report.right < std::min(stretch.to, stretch.enough)) {
        const auto left = stretch.to - report.right;
        const auto head =
            left < kBatchHeaderBytes ? Result<Bytes>(Bytes{}) : reader.at(report.right, kBatchHeaderBytes);
        if (!head)
            return unreadable(head.error());
        const auto header = parseBatchHeader(*head);
        if (!header || header->size() > left)
            return wrong("it has no valid header");
        const auto batch = reader.at(report.right, header->size());
        if (!batch)
            return unreadable(batch.error());
        if (!batchChecksumHolds(*batch, *header))
            return wrong("its checksum is wrong");
        if (auto offset = wrongOffset(stretch, *header, report.next, report.right == stretch.from); !offset.empty()) {
            if (!beforeGap || header->baseOffset >= report.next)
                return wrong(std::move(offset));
            // That gap may be a flipped bit, so the previous batch cannot be trusted either.
            beforeGap->damage = fmt::format("its offset is {}, expected {}", gapEnd, beforeGap->next);
            return *beforeGap;
        }
        const bool knowsNext = report.right > stretch.from || !stretch.firstLast;
        beforeGap = knowsNext && header->baseOffset > report.next ? std::optional(report) : std::nullopt;
        gapEnd = header->baseOffset;
        if (const auto epoch = stretch.epochs.epochAt(header->baseOffset);
            epoch >= 0 && epoch != header->leaderEpoch && report.otherEpoch == kNoOffset)
            report.otherEpoch = header->baseOffset;
        report.right += header->size();
        report.next = header->nextOffset();
    }
    return report;
}

Offset endOfLaterBatches(const std::shared_ptr<SegmentFile>& file, std::uint64_t from, std::uint64_t to, Offset above) {
    SegmentRange stretch;
    stretch.file = file;
    stretch.to = to;
    Reader reader(stretch);
    Offset end = 0;
    for (auto at = from; at + kBatchHeaderBytes <= to;) {
        const auto head = reader.at(at, kBatchHeaderBytes);
        if (!head)
            return end;
        const auto header = parseBatchHeader(*head);
        const bool possible = header && header->size() <= to - at && header->baseOffset >= above &&
                              static_cast<std::uint64_t>(header->baseOffset - above) < to;
        const auto batch = possible ? reader.at(at, header->size()) : Result<Bytes>(Bytes{});
        if (batch && !batch->empty() && batchChecksumHolds(*batch, *header)) {
            end = std::max(end, header->nextOffset());
            at += header->size();
        } else {
            ++at;
        }
    }
    return end;
}

bool hasFlippedBit(const std::shared_ptr<SegmentFile>& file, std::uint64_t from, std::uint64_t to, Offset expected,
                   LeaderEpoch epoch) {
    namespace layout = protocol::batch_layout;
    SegmentRange stretch;
    stretch.file = file;
    stretch.to = to;
    Reader reader(stretch);
    const auto head = reader.at(from, kBatchHeaderBytes);
    if (!head)
        return false;
    const auto offsetBits = std::popcount(loadBig<std::uint64_t>(head->data()) ^ static_cast<std::uint64_t>(expected));
    const auto magicBits = std::popcount(loadBig<std::uint8_t>(head->data() + layout::kMagic) ^ 2U);
    const auto length = loadBig<std::uint32_t>(head->data() + layout::kLength);
    const auto crc = loadBig<std::uint32_t>(head->data() + layout::kCrc);
    if (magicBits > 1 || loadBig<std::int32_t>(head->data() + layout::kPartitionLeaderEpoch) < epoch)
        return false; // zeros, or what a cut should have removed
    const auto differenceAt = [&](std::uint64_t assumedLength) -> std::optional<std::uint32_t> {
        const auto size = assumedLength + kBatchOverheadBytes;
        if (size < kBatchHeaderBytes || size > to - from)
            return std::nullopt;
        const auto batch = reader.at(from, size);
        return batch ? std::optional(protocol::crc32c(batch->subspan(kCrcCoversFrom)) ^ crc) : std::nullopt;
    };
    const auto difference = differenceAt(length);
    if (difference == 0U)
        return offsetBits == 1 || magicBits == 1;
    if (difference &&
        (std::has_single_bit(*difference) || flippedBit(length + kBatchOverheadBytes - kCrcCoversFrom, *difference)))
        return true;
    for (std::uint32_t bit = 1; bit != 0; bit <<= 1U)
        if (differenceAt(length ^ bit) == 0U)
            return true;
    return false;
}

bool hasUnwrittenSector(const std::shared_ptr<SegmentFile>& file, std::uint64_t from, std::uint64_t to) {
    constexpr std::uint64_t kSectorBytes = 512;
    SegmentRange stretch;
    stretch.file = file;
    stretch.to = to;
    Reader reader(stretch);
    const auto head = reader.at(from, kBatchHeaderBytes);
    const auto header = head ? parseBatchHeader(*head) : std::nullopt;
    const auto end = std::min(to, from + (header ? header->size() : kBatchHeaderBytes));
    for (auto at = from; at < end;) {
        const auto next = std::min(to, at - at % kSectorBytes + kSectorBytes);
        const auto bytes = reader.at(at, next - at);
        // A few zeros prove nothing, because every batch begins with some.
        if (bytes && bytes->size() >= sizeof(Offset) && std::ranges::count(*bytes, std::byte{}) == std::ssize(*bytes))
            return true;
        at = next;
    }
    return false;
}

} // namespace broker::storage
