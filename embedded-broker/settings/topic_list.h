#pragma once
// The topics that a cluster gets at its start, as in "orders:3,payments".

#include "embedded-broker/base/error.h"

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace broker::settings {

struct ListedTopic {
    std::string name;
    std::optional<std::int32_t> partitions = {}; ///< Without a number, num.partitions applies.
    /// Only a container's variables can give these two.
    std::optional<std::int16_t> replicas = {};
    std::map<std::string, std::string> settings = {};

    bool operator==(const ListedTopic&) const = default;
};

/// Reads NAME[:PARTITIONS] items with commas between them. A topic that is listed twice is returned once.
Result<std::vector<ListedTopic>> parseTopicList(std::string_view text);

} // namespace broker::settings
