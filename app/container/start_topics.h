#pragma once
// The topics that a container creates before it is healthy.

#include "embedded-broker/settings/topic_list.h"

namespace app::container {

using StartTopic = broker::settings::ListedTopic;

/// Reads NAME[:PARTITIONS[:REPLICAS]][:SETTING=VALUE]... with commas between the topics. A value with a comma is
/// written in brackets, as in cleanup.policy=[compact,delete].
broker::Result<std::vector<StartTopic>> parseSamsaTopics(std::string_view text);
/// Reads wurstmeister's NAME:PARTITIONS:REPLICAS[:POLICY]. Each character of `separators` ends an entry, and without
/// any, a comma does.
std::vector<broker::Result<StartTopic>> parseCreateTopics(std::string_view text, std::string separators);

} // namespace app::container
