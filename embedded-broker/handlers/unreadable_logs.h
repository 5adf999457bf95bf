#pragma once
// The partitions of internal topics that this broker leads, but that their coordinator has failed to load.
// Loop thread only.

#include "embedded-broker/base/ids.h"

#include <algorithm>
#include <functional>
#include <set>
#include <string_view>

namespace broker::handlers {

class UnreadableLogs {
public:
    /// Returns whether that is a change.
    bool set(const TopicPartition& tp, bool unreadable) {
        const bool changed = unreadable ? m_partitions.insert(tp).second : m_partitions.erase(tp) > 0;
        if (changed && m_onChange)
            m_onChange(!m_partitions.empty());
        return changed;
    }
    void onChange(std::function<void(bool any)> handler) { m_onChange = std::move(handler); }

    [[nodiscard]] const std::set<TopicPartition>& all() const { return m_partitions; }
    [[nodiscard]] bool anyOf(std::string_view topic) const {
        return std::ranges::any_of(m_partitions, [topic](const TopicPartition& tp) { return tp.topic == topic; });
    }

private:
    std::set<TopicPartition> m_partitions;
    std::function<void(bool)> m_onChange;
};

} // namespace broker::handlers
