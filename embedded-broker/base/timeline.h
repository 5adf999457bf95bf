#pragma once
// Rare events that explain a cluster's behavior, for the lab's timeline. control/README.md lists the kinds and details.

#include <cstdint>
#include <functional>
#include <string>
#include <variant>
#include <vector>

namespace broker::timeline {

struct Entry {
    std::string kind;
    std::string text; ///< A sentence without a full stop: "22 partitions got new leaders because broker 3 was fenced".
    std::vector<std::pair<std::string, std::variant<std::string, std::int64_t>>> details = {};
};

/// Set and called on the loop thread. It is empty unless the process has a supervisor.
inline std::function<void(const Entry&)>& listener() {
    static std::function<void(const Entry&)> current;
    return current;
}

/// Ask this before doing work that only an entry needs.
inline bool isWanted() {
    return static_cast<bool>(listener());
}

inline void add(const Entry& entry) {
    if (isWanted())
        listener()(entry);
}

} // namespace broker::timeline
