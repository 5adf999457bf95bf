#include "embedded-broker/handlers/fetched_ranges.h"

#include "embedded-broker/protocol/big_endian.h"
#include "embedded-broker/protocol/record_batch.h"
#include "embedded-broker/replication/fetch_session_cache.h"
#include "embedded-broker/storage/payload_cursor.h"

#include <algorithm>

namespace broker::handlers {

Offset offsetAfter(const Payload& records, Offset from) {
    namespace layout = protocol::batch_layout;
    storage::PayloadCursor cursor(records);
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
