#pragma once
// Which rules concern a client, and which of them concern one of its requests.

#include "embedded-broker/faults/rule.h"
#include "embedded-broker/handlers/broker_context.h"
#include "embedded-broker/handlers/injected_errors.h"

namespace broker::lab {

/// Whether the rule is about clients, and this broker is among those that it selects.
bool isClientRule(const faults::Rule& rule, NodeId self);

/// Applies --client and --user. The process is looked up separately, because that takes time.
bool selectsClient(const faults::Selector& selector, const handlers::Origin& origin, std::string_view clientId);

/// The port that a client on this machine has connected to, or zero.
std::uint16_t advertisedPortOf(const handlers::BrokerContext& broker, const handlers::Origin& origin);

/// What a request is about. Topic IDs are resolved, and a fetch has all the partitions of its session.
struct RequestSubjects {
    std::vector<TopicPartition> partitions = {}; ///< Metadata names topics only: their index is -1.
    bool allTopics = false;
    std::vector<std::string> groups = {};
    std::int16_t acks = -1;
};

/// Returns nothing if the request cannot be decoded; its handler will then close the connection.
std::optional<RequestSubjects> subjectsOf(const handlers::BrokerContext& broker,
                                          const handlers::RequestContext& request);

/// Applies --topic, --partition and --group, and what the verb demands of acks.
bool selectsSubjects(const faults::Rule& rule, const RequestSubjects& subjects);

/// The error of an `error` rule, limited to the partitions and groups that the rule selects.
handlers::InjectedError injectedErrorOf(const faults::Rule& rule, const handlers::BrokerContext& broker);

} // namespace broker::lab
