#pragma once
// Which errors Kafka 4 returns to which requests, and whether the request has taken effect by then. An injected error
// follows this table, so that it agrees with the log.

#include "embedded-broker/faults/rule.h"
#include "embedded-broker/protocol/api_keys.h"

namespace broker::faults {

/// A request into whose response an error can be injected.
struct ApiErrors {
    protocol::ApiKey api{};
    bool hasTopics = false;
    bool hasPartitions = false;
    bool hasGroup = false;
    std::vector<protocol::KafkaError> instead = {}; ///< Kafka returns these when the request had no effect.
    std::vector<protocol::KafkaError> after = {};   ///< It returns these although the request took effect.
};

const std::vector<ApiErrors>& errorTable();
/// Null for a request that is not in the table.
const ApiErrors* errorsOf(std::int16_t api);

/// Sets the rule's error and timing from a name or a number. The rule's API must be in the table.
Result<void> chooseError(Rule& rule, std::string_view word, bool after);

} // namespace broker::faults
