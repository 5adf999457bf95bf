#pragma once

#include "embedded-broker/base/ids.h"

#include <algorithm>
#include <limits>
#include <map>

namespace broker::inspect {

inline constexpr Offset kEndlessOffset = std::numeric_limits<Offset>::max();

/// A set of offsets, kept as ranges [from, to) that do not touch.
class OffsetRanges {
public:
    void add(Offset from, Offset to) {
        if (from >= to)
            return;
        auto range = m_ranges.upper_bound(from);
        if (range != m_ranges.begin() && std::prev(range)->second >= from)
            --range;
        for (; range != m_ranges.end() && range->first <= to; range = m_ranges.erase(range)) {
            from = std::min(from, range->first);
            to = std::max(to, range->second);
        }
        m_ranges.emplace(from, to);
    }

    void remove(Offset from, Offset to) {
        if (from >= to || m_ranges.empty())
            return;
        add(from, to);
        const auto [begin, end] = *std::prev(m_ranges.upper_bound(from));
        m_ranges.erase(Offset{begin});
        add(begin, from);
        add(to, end);
    }

    void remove(const OffsetRanges& other) {
        for (const auto& [from, to] : other)
            remove(from, to);
    }

    /// How many offsets of [from, to) are in the set.
    [[nodiscard]] std::int64_t countIn(Offset from, Offset to) const {
        std::int64_t count = 0;
        for (const auto& [begin, end] : m_ranges)
            count += std::max<Offset>(0, std::min(end, to) - std::max(begin, from));
        return count;
    }

    [[nodiscard]] bool empty() const { return m_ranges.empty(); }
    [[nodiscard]] std::size_t size() const { return m_ranges.size(); }
    [[nodiscard]] std::map<Offset, Offset>::const_iterator begin() const { return m_ranges.begin(); }
    [[nodiscard]] std::map<Offset, Offset>::const_iterator end() const { return m_ranges.end(); }

private:
    std::map<Offset, Offset> m_ranges;
};

} // namespace broker::inspect
