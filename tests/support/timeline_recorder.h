#pragma once
// Collects the lab's timeline entries of this process for as long as it lives.

#include "embedded-broker/base/timeline.h"

#include <utility>

namespace tests {

class TimelineRecorder {
public:
    TimelineRecorder() {
        broker::timeline::listener() = [this](const broker::timeline::Entry& entry) { m_entries.push_back(entry); };
    }
    ~TimelineRecorder() { broker::timeline::listener() = {}; }
    TimelineRecorder(const TimelineRecorder&) = delete;
    TimelineRecorder& operator=(const TimelineRecorder&) = delete;

    /// The texts of the entries since the last call, or one detail of each, separated by "; ".
    std::string take(std::string_view detail = {}) {
        std::string all;
        for (const auto& entry : std::exchange(m_entries, {})) {
            std::string text = detail.empty() ? entry.text : "-";
            for (const auto& [name, value] : entry.details)
                if (name == detail)
                    text = std::get<std::string>(value);
            all += (all.empty() ? "" : "; ") + text;
        }
        return all;
    }

private:
    std::vector<broker::timeline::Entry> m_entries;
};

} // namespace tests
