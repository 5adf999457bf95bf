#include "embedded-broker/storage/unverified_bytes.h"

#include <algorithm>

namespace broker::storage {

void UnverifiedBytes::noteRight(std::uint64_t from, std::uint64_t to, Offset next) {
    if (from >= to)
        return;
    auto at = m_right.upper_bound(from);
    if (at != m_right.begin() && std::prev(at)->second.to >= from)
        --at;
    while (at != m_right.end() && at->first <= to) {
        from = std::min(from, at->first);
        if (at->second.to > to) {
            to = at->second.to;
            next = at->second.next;
        }
        at = m_right.erase(at);
    }
    m_right[from] = {to, next};
}

void UnverifiedBytes::truncate(std::uint64_t position) {
    if (position >= m_end)
        return;
    m_end = position;
    if (position < m_tail.position)
        m_tail = {};
    m_damaged.erase(m_damaged.lower_bound(position), m_damaged.end());
    m_right.erase(m_right.lower_bound(position), m_right.end());
    if (!m_right.empty() && m_right.rbegin()->second.to > position)
        m_right.rbegin()->second = {position, kNoOffset};
}

std::optional<std::uint64_t> UnverifiedBytes::rightUntil(std::uint64_t position) const {
    if (position >= m_end)
        return std::nullopt;
    const auto next = m_right.upper_bound(position);
    if (next == m_right.begin() || std::prev(next)->second.to <= position)
        return position;
    const auto end = std::prev(next)->second.to;
    return end >= m_end ? std::nullopt : std::optional(end);
}

std::optional<Offset> UnverifiedBytes::offsetAt(std::uint64_t position) const {
    const auto next = m_right.upper_bound(position);
    if (next == m_right.begin() || std::prev(next)->second.to != position || std::prev(next)->second.next == kNoOffset)
        return std::nullopt;
    return std::prev(next)->second.next;
}

std::optional<std::uint64_t> UnverifiedBytes::firstUnknown() const {
    const auto known = m_right.empty() || m_right.begin()->first > 0 ? 0 : m_right.begin()->second.to;
    return known >= m_end || m_damaged.contains(known) ? std::nullopt : std::optional(known);
}

std::optional<std::uint64_t> UnverifiedBytes::damageOf(Offset offset) const {
    const auto found = std::ranges::find_if(m_damaged, [&](const auto& each) { return each.second == offset; });
    return found == m_damaged.end() ? std::nullopt : std::optional(found->first);
}

} // namespace broker::storage
