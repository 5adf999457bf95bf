#pragma once
// Limits that keep the memory and time spent on a request proportional to its size. Ordinary clients stay far below
// them.
//
// A request costs at most five times the bytes of itself and its response, plus the weight of its lists. An entry of
// a list can take one byte on the wire and hundreds in memory, so the weight is limited before anything is decoded.

#include "embedded-broker/handlers/handler.h"

#include <cstdint>
#include <set>
#include <utility>

namespace broker::handlers {

/// What the lists of one request may weigh. This is enough for 40,000 partitions or more, and it grows with the
/// cluster, so that a request can name every partition.
inline constexpr std::uint64_t kListAllowanceBytes = 64U << 20;
inline constexpr std::uint64_t kListAllowancePerPartition = 8192;

/// Estimates the memory that a broker needs for the entries of the request's lists. It allocates nothing, and may stop
/// counting once it has more than `enough`.
[[nodiscard]] std::uint64_t weighLists(const RequestHeader& header, protocol::Reader body, std::uint64_t enough);

/// Reads the header and leaves `frame` at the body. It fails if the lists weigh more than the allowance. Every request
/// from outside the process passes through here before the lab or a handler sees it.
[[nodiscard]] Result<RequestHeader> admitRequest(const BrokerContext& broker, protocol::Reader& frame);

/// Kafka answers an item as often as a request names it, although a short name can have a long answer. This engine
/// does the same for the first few repeats in a request; handlers answer the rest with INVALID_REQUEST.
template <class Key>
class RepeatLimit {
public:
    static constexpr int kRepeatsMax = 32;

    /// Counts one mention of `key`, and returns true if the handler must refuse it.
    [[nodiscard]] bool exceeded(Key key) { return !m_seen.insert(std::move(key)).second && ++m_repeats > kRepeatsMax; }

private:
    std::set<Key> m_seen;
    int m_repeats = 0;
};

} // namespace broker::handlers
