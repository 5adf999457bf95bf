#pragma once
// When the leaders stored each message. A message's own timestamp is its producer's choice, so it cannot say that.

#include "embedded-broker/inspect/observation.h"

#include <deque>
#include <map>

namespace broker::inspect {

class StoreTimes {
public:
    void add(const Observation& stored) {
        auto& spans = m_spans[stored.partition];
        if (!spans.empty() && spans.back().next == stored.from && stored.atMs - spans.back().atMs < kSpanMs) {
            spans.back().next = stored.next;
            return;
        }
        spans.push_back({stored.from, stored.next, stored.atMs});
        if (m_count < kSpansMax)
            ++m_count;
        else
            spans.pop_front();
    }

    /// Zero if it was not observed, or is forgotten. After a change of leader, an offset may have been stored twice.
    [[nodiscard]] WallMs of(const TopicPartition& partition, Offset offset) const {
        WallMs atMs = 0;
        if (const auto spans = m_spans.find(partition); spans != m_spans.end())
            for (const Span& span : spans->second)
                if (span.from <= offset && offset < span.next)
                    atMs = std::max(atMs, span.atMs);
        return atMs;
    }

private:
    static constexpr WallMs kSpanMs = 10;
    static constexpr std::size_t kSpansMax = 200'000;

    struct Span {
        Offset from = 0;
        Offset next = 0;
        WallMs atMs = 0;
    };

    std::map<TopicPartition, std::deque<Span>> m_spans;
    std::size_t m_count = 0;
};

} // namespace broker::inspect
