#include "embedded-broker/handlers/injected_errors.h"

namespace broker::handlers {

using protocol::KafkaError;

bool hasInjectedError(const RequestContext& request) {
    return !request.injectedErrors().empty();
}

KafkaError errorInstead(const RequestContext& request) {
    for (const auto& each : request.injectedErrors())
        if (!each.after)
            return each.error;
    return KafkaError::None;
}

KafkaError errorInstead(const RequestContext& request, const NamedPartition& partition) {
    for (const auto& each : request.injectedErrors())
        if (!each.after && each.concernsPartition(partition))
            return each.error;
    return KafkaError::None;
}

KafkaError errorInsteadForGroup(const RequestContext& request, std::string_view group) {
    for (const auto& each : request.injectedErrors())
        if (!each.after && each.concernsGroup(group))
            return each.error;
    return KafkaError::None;
}

KafkaError reportedError(const RequestContext& request, KafkaError outcome) {
    if (const auto instead = errorInstead(request); instead != KafkaError::None)
        return instead;
    return outcome == KafkaError::None && hasInjectedError(request) ? request.injectedErrors().front().error : outcome;
}

KafkaError reportedError(const RequestContext& request, KafkaError outcome, const NamedPartition& partition) {
    if (const auto instead = errorInstead(request, partition); instead != KafkaError::None)
        return instead;
    for (const auto& each : request.injectedErrors())
        if (outcome == KafkaError::None && each.concernsPartition(partition))
            return each.error;
    return outcome;
}

bool concernsSinglePartitions(KafkaError error) {
    return error == KafkaError::UnknownTopicOrPartition || error == KafkaError::UnknownTopicId ||
           error == KafkaError::TopicAuthorizationFailed || error == KafkaError::UnstableOffsetCommit;
}

} // namespace broker::handlers
