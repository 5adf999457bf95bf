#pragma once
// The topics that a container creates before it is healthy.

#include "embedded-broker/base/error.h"

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace app::container {

struct StartTopic {
    std::string name;
    std::optional<std::int32_t> partitions = {}; ///< Without a number, the cluster's default applies.
    std::optional<std::int16_t> replicas = {};
    std::map<std::string, std::string> settings = {};

    bool operator==(const StartTopic&) const = default;
};

/// Reads NAME[:PARTITIONS[:REPLICAS]][:SETTING=VALUE]... with commas between the topics. A value with a comma is
/// written in brackets, as in cleanup.policy=[compact,delete].
broker::Result<std::vector<StartTopic>> parseSamsaTopics(std::string_view text);
/// Reads wurstmeister's NAME:PARTITIONS:REPLICAS[:POLICY]. Each character of `separators` ends an entry, and without
/// any, a comma does.
std::vector<broker::Result<StartTopic>> parseCreateTopics(std::string_view text, std::string separators);

/// Returns the names and partition counts in the form of `samsa-broker --create-topics`.
std::string plainTopicList(const std::vector<StartTopic>& topics);
/// Creates the missing topics that have replicas or settings, which that form cannot express. It blocks, and logs in
/// as the node of the properties file.
broker::Result<void> createDetailedTopics(const std::vector<StartTopic>& topics, const std::string& propertiesFile);

} // namespace app::container
