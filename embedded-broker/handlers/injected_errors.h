#pragma once
// Errors that the lab has chosen for a request. Handlers ask for them where they ask Access, so that the response has
// its usual shape and the log agrees with it.

#include "embedded-broker/handlers/handler.h"
#include "embedded-broker/protocol/kafka_error.h"

namespace broker::handlers {

/// A partition as a request names it: by the topic's name or by its ID.
struct NamedPartition {
    std::string_view topic;
    Uuid topicId;
    PartitionIndex index = 0; ///< Negative for the topic as a whole.
};

struct InjectedError {
    protocol::KafkaError error{};
    bool after = false; ///< The request takes effect, and the error replaces its success.
    std::function<bool(const NamedPartition&)> concernsPartition = {};
    std::function<bool(std::string_view)> concernsGroup = {};
};

[[nodiscard]] bool hasInjectedError(const RequestContext& request);

/// The error to return instead of carrying out the request, or its part for a partition or a group; otherwise None.
[[nodiscard]] protocol::KafkaError errorInstead(const RequestContext& request);
[[nodiscard]] protocol::KafkaError errorInstead(const RequestContext& request, const NamedPartition& partition);
[[nodiscard]] protocol::KafkaError errorInsteadForGroup(const RequestContext& request, std::string_view group);

/// What the response says, if `outcome` is what really happened.
[[nodiscard]] protocol::KafkaError reportedError(const RequestContext& request, protocol::KafkaError outcome);
[[nodiscard]] protocol::KafkaError reportedError(const RequestContext& request, protocol::KafkaError outcome,
                                                 const NamedPartition& partition);

/// Whether a coordinator reports this error for single partitions, and not for the whole request.
[[nodiscard]] bool concernsSinglePartitions(protocol::KafkaError error);

/// For a response that has one error code and needs nothing else. Returns true if the request was answered.
template <class Response>
bool answeredWithInjectedError(const RequestContext& request, Response response = {}) {
    const auto error = errorInstead(request);
    if (error == protocol::KafkaError::None)
        return false;
    response.errorCode = protocol::code(error);
    request.reply(response);
    return true;
}

} // namespace broker::handlers
