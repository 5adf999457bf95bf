#pragma once
// Counts the messages that each connection writes to each topic, for the map of a cluster. Loop thread only.

#include "embedded-broker/lab/client_tap_outbox.h"

#include <array>
#include <map>

namespace broker::lab {

class WriteCounts {
public:
    explicit WriteCounts(WallMs sinceMs)
        : m_sinceMs(sinceMs) {}

    void add(const TappedPeerPtr& peer, const std::string& topic, const Slice& batch, WallMs nowMs);
    /// Forgets old writes, and returns {sinceMs, hasRates, partial, connections}. A connection has `client`, and
    /// `topics`: each [name, messages per second, producer ID]. `partial` says that recent writes found no room.
    Json report(WallMs nowMs);

private:
    static constexpr std::size_t kSeconds = 10;
    struct TopicCount {
        WallMs lastMs = 0;
        ProducerId producerId = kNoProducerId;
        std::array<std::pair<std::int64_t, std::int64_t>, kSeconds> messagesBySecond{};
    };
    struct Writer {
        TappedPeerPtr peer;
        std::map<std::string, TopicCount> topics;
    };

    WallMs m_sinceMs;
    WallMs m_droppedMs = 0;
    std::size_t m_size = 0;
    std::map<std::uint64_t, Writer> m_writers; ///< By connection.
};

} // namespace broker::lab
