#pragma once
// The messages that go with authorization errors. Kafka sends one of two kinds, or none, depending on the API, and
// clients print what they get. tests/scenarios/secure/refusals.scenario says which API sends which.

#include "embedded-broker/handlers/handler.h"
#include "embedded-broker/protocol/api_table.h"
#include "embedded-broker/protocol/kafka_error.h"
#include "embedded-broker/security/acl.h"

#include <fmt/format.h>
#include <string>

namespace broker::handlers {

/// The standard message of an authorization error. It is empty for other errors.
inline std::string refusalText(protocol::KafkaError error) {
    using enum protocol::KafkaError;
    switch (error) {
    case TopicAuthorizationFailed:
        return "Topic authorization failed.";
    case GroupAuthorizationFailed:
        return "Group authorization failed.";
    case ClusterAuthorizationFailed:
        return "Cluster authorization failed.";
    case TransactionalIdAuthorizationFailed:
        return "Transactional Id authorization failed.";
    default:
        return {};
    }
}

/// Names the operation on the cluster that is missing. Where Kafka prints the whole request, this names its API.
inline std::string missingPermissionText(const RequestContext& request, security::Operation needed) {
    return fmt::format("Request {} needs {} permission.", protocol::apiName(request.apiKey()),
                       security::toString(needed));
}

} // namespace broker::handlers
