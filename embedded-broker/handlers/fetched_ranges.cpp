#include "embedded-broker/handlers/fetched_ranges.h"

#include "embedded-broker/protocol/big_endian.h"
#include "embedded-broker/protocol/record_batch.h"
#include "embedded-broker/replication/fetch_session_cache.h"

#include <algorithm>

namespace broker::handlers {
namespace {

/// Reads a payload at rising positions. Its files are in the page cache, because a fetch waits until they are.
class PayloadCursor {
public:
    explicit PayloadCursor(const Payload& payload)
        : m_parts(payload.parts()) {}

    bool read(std::uint64_t position, std::span<std::byte> into) {
        while (!into.empty()) {
            const Bytes bytes = bytesAt(position);
            if (bytes.empty())
                return false;
            const std::size_t count = std::min(bytes.size(), into.size());
            std::ranges::copy(bytes.first(count), into.begin());
            into = into.subspan(count);
            position += count;
        }
        return true;
    }

private:
    Bytes bytesAt(std::uint64_t position) {
        for (; m_index < m_parts.size(); ++m_index) {
            const auto* slice = std::get_if<Slice>(&m_parts[m_index]);
            const auto size = slice != nullptr ? slice->size() : std::get<FileRegion>(m_parts[m_index]).length;
            if (position - m_partStart < size)
                return slice != nullptr ? slice->bytes().subspan(position - m_partStart)
                                        : fileBytesAt(std::get<FileRegion>(m_parts[m_index]), position);
            m_partStart += size;
        }
        return {};
    }

    /// One system call serves many small batches.
    Bytes fileBytesAt(const FileRegion& region, std::uint64_t position) {
        constexpr std::uint64_t kWindowBytes = 16U << 10;
        if (position >= m_windowStart + m_window.size()) {
            const std::uint64_t skipped = position - m_partStart;
            m_window.resize(std::min(kWindowBytes, region.length - skipped));
            m_window.resize(region.file->readAt(region.position + skipped, m_window).value_or(0));
            m_windowStart = position;
        }
        return Bytes(m_window).subspan(position - m_windowStart);
    }

    const std::vector<Payload::Part>& m_parts;
    std::size_t m_index = 0;
    std::uint64_t m_partStart = 0;
    std::vector<std::byte> m_window;
    std::uint64_t m_windowStart = 0;
};

} // namespace

Offset offsetAfter(const Payload& records, Offset from) {
    namespace layout = protocol::batch_layout;
    PayloadCursor cursor(records);
    const std::uint64_t size = records.size();
    std::array<std::byte, layout::kBaseTimestamp> head{};
    Offset next = from;
    for (std::uint64_t position = 0; cursor.read(position, head);) {
        const auto length = protocol::loadBig<std::int32_t>(head.data() + layout::kLength);
        position += layout::kLogOverhead + static_cast<std::uint64_t>(std::max(length, 0));
        if (length < static_cast<std::int32_t>(layout::kHeaderBytes - layout::kLogOverhead) || position > size)
            break;
        next = std::max(next, protocol::loadBig<std::int64_t>(head.data() + layout::kBaseOffset) +
                                  protocol::loadBig<std::int32_t>(head.data() + layout::kLastOffsetDelta) + 1);
    }
    return next;
}

void reportFetchedRanges(ClientObserver& observer, const RequestContext& request,
                         const replication::ServerFetchSession& session, bool readCommitted) {
    for (const auto& [key, member] : session.partitions) {
        const auto* look = member.look < session.looks.size() ? &session.looks[member.look] : nullptr;
        const bool read = look != nullptr && look->read;
        if (member.refused || (read && (look->outcome.error != replication::ReplicaError::None)))
            continue;
        const Offset from = member.want.offset;
        observer.fetched(request, member.want.tp, from, read ? offsetAfter(look->outcome.records, from) : from,
                         readCommitted);
    }
}

} // namespace broker::handlers
