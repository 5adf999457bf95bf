#include "embedded-broker/lab/client_tap_writes.h"

#include "embedded-broker/protocol/record_batch.h"

namespace broker::lab {

namespace {

constexpr std::size_t kWriteCountsMax = 20'000;
constexpr WallMs kWritesKeptMs = 600'000;
constexpr WallMs kShortestRateSpanMs = 1000;

} // namespace

void WriteCounts::add(const TappedPeerPtr& peer, const std::string& topic, const Slice& batch, WallMs nowMs) {
    const auto view = protocol::RecordBatchView::parse(batch.bytes());
    if (!view)
        return;
    if (m_size >= kWriteCountsMax) {
        const auto known = m_writers.find(peer->connection);
        if (known == m_writers.end() || !known->second.topics.contains(topic)) {
            m_droppedMs = nowMs;
            return;
        }
    }
    Writer& writer = m_writers[peer->connection];
    if (!writer.peer)
        writer.peer = peer;
    const auto [entry, isNew] = writer.topics.try_emplace(topic);
    m_size += isNew ? 1 : 0;
    TopicCount& count = entry->second;
    count.lastMs = nowMs;
    count.producerId = view->producerId();
    auto& [second, messages] = count.messagesBySecond[static_cast<std::size_t>(nowMs / 1000) % kSeconds];
    if (std::exchange(second, nowMs / 1000) != nowMs / 1000)
        messages = 0;
    messages += view->lastOffsetDelta() + 1;
}

Json WriteCounts::report(WallMs nowMs) {
    const std::int64_t firstSecond = nowMs / 1000 - static_cast<std::int64_t>(kSeconds) + 1;
    const WallMs spanMs = nowMs - std::max(m_sinceMs, firstSecond * 1000);
    // A full table keeps only what the rates need.
    const WallMs oldestMs = m_size >= kWriteCountsMax ? firstSecond * 1000 : nowMs - kWritesKeptMs;
    Json connections = Json::array();
    for (auto& [connection, writer] : m_writers) {
        m_size -= std::erase_if(writer.topics, [oldestMs](const auto& each) { return each.second.lastMs < oldestMs; });
        Json topics = Json::array();
        for (const auto& [name, count] : writer.topics) {
            std::int64_t total = 0;
            for (const auto& [second, messages] : count.messagesBySecond)
                total += second >= firstSecond ? messages : 0;
            const double rate = static_cast<double>(total) * 1000 / static_cast<double>(std::max<WallMs>(spanMs, 1));
            topics.push_back(Json::array({name, rate, count.producerId}));
        }
        if (!topics.empty())
            connections.push_back({{"client", toJson(writer.peer->describe())}, {"topics", std::move(topics)}});
    }
    std::erase_if(m_writers, [](const auto& each) { return each.second.topics.empty(); });
    return {{"sinceMs", m_sinceMs},
            {"hasRates", spanMs >= kShortestRateSpanMs},
            {"partial", m_droppedMs >= firstSecond * 1000},
            {"connections", std::move(connections)}};
}

} // namespace broker::lab
