#include "embedded-broker/faults/error_table.h"

#include "embedded-broker/faults/words.h"
#include "embedded-broker/protocol/api_table.h"

#include <algorithm>
#include <fmt/format.h>

namespace broker::faults {

namespace {

using protocol::KafkaError;

bool hasError(const std::vector<KafkaError>& errors, KafkaError error) {
    return std::ranges::find(errors, error) != errors.end();
}

std::optional<KafkaError> errorNamed(std::string_view word) {
    if (word == "-1" || equalsIgnoringCase(word, protocol::name(KafkaError::UnknownServerError)))
        return KafkaError::UnknownServerError;
    for (std::int16_t code = 1;; ++code) {
        const auto name = protocol::name(static_cast<KafkaError>(code));
        if (name == protocol::name(KafkaError::UnknownServerError))
            return std::nullopt;
        if (equalsIgnoringCase(word, name) || word == std::to_string(code))
            return static_cast<KafkaError>(code);
    }
}

std::string errorChoices(const ApiErrors& row, bool onlyAfter) {
    Words names;
    names.reserve(row.instead.size() + row.after.size());
    for (const KafkaError error : row.after)
        names.emplace_back(protocol::name(error));
    for (const KafkaError error : row.instead)
        if (!onlyAfter && !hasError(row.after, error))
            names.emplace_back(protocol::name(error));
    std::ranges::sort(names);
    return listOf(names, "or");
}

/// Kafka does send these, but they create or end a session, and a fault's error changes no state.
bool isAboutSession(protocol::ApiKey api, KafkaError error) {
    using enum KafkaError;
    if (api == protocol::ApiKey::Fetch)
        return hasError({FetchSessionIdNotFound, InvalidFetchSessionEpoch, FetchSessionTopicIdError}, error);
    return api == protocol::ApiKey::JoinGroup && error == MemberIdRequired;
}

std::vector<ApiErrors> makeErrorTable() {
    using enum KafkaError;
    using protocol::ApiKey;
    // A coordinator whose own write times out, or that loses its partition, answers with one of these. The write may
    // still be committed. So coordinators never answer REQUEST_TIMED_OUT.
    const std::vector<KafkaError> unsureWrite{CoordinatorNotAvailable, NotCoordinator, UnknownServerError};
    const auto ofCoordinator = [&unsureWrite](std::vector<KafkaError> errors) {
        errors.insert(errors.end(), unsureWrite.begin(), unsureWrite.end());
        return errors;
    };
    const auto ofTransactions = [&ofCoordinator](std::vector<KafkaError> errors) {
        errors.insert(errors.end(), {CoordinatorLoadInProgress, ConcurrentTransactions, ProducerFenced,
                                     InvalidProducerEpoch, TransactionalIdAuthorizationFailed});
        return ofCoordinator(std::move(errors));
    };
    return {
        {.api = ApiKey::Produce,
         .hasTopics = true,
         .hasPartitions = true,
         .instead = {NotLeaderOrFollower,
                     NotEnoughReplicas,
                     UnknownTopicOrPartition,
                     UnknownTopicId,
                     KafkaStorageError,
                     CorruptMessage,
                     MessageTooLarge,
                     RecordListTooLarge,
                     InvalidRecord,
                     InvalidTimestamp,
                     InvalidTopicException,
                     InvalidRequiredAcks,
                     UnsupportedCompressionType,
                     TopicAuthorizationFailed,
                     TransactionalIdAuthorizationFailed,
                     OutOfOrderSequenceNumber,
                     InvalidProducerEpoch,
                     InvalidProducerIdMapping,
                     InvalidTxnState,
                     ConcurrentTransactions,
                     TransactionAbortable,
                     UnknownServerError},
         .after = {RequestTimedOut, NotEnoughReplicasAfterAppend, NotLeaderOrFollower, KafkaStorageError,
                   UnknownServerError}},
        {.api = ApiKey::Fetch,
         .hasTopics = true,
         .hasPartitions = true,
         .instead = {NotLeaderOrFollower, OffsetOutOfRange, OffsetNotAvailable, UnknownTopicOrPartition, UnknownTopicId,
                     InconsistentTopicId, FencedLeaderEpoch, UnknownLeaderEpoch, ReplicaNotAvailable, KafkaStorageError,
                     CorruptMessage, UnsupportedCompressionType, TopicAuthorizationFailed, UnknownServerError}},
        {.api = ApiKey::ListOffsets,
         .hasTopics = true,
         .hasPartitions = true,
         .instead = {NotLeaderOrFollower, LeaderNotAvailable, OffsetNotAvailable, UnknownTopicOrPartition,
                     FencedLeaderEpoch, UnknownLeaderEpoch, KafkaStorageError, RequestTimedOut,
                     TopicAuthorizationFailed, UnknownServerError}},
        {.api = ApiKey::Metadata,
         .hasTopics = true,
         .instead = {LeaderNotAvailable, UnknownTopicOrPartition, UnknownTopicId, InvalidTopicException,
                     InvalidReplicationFactor, TopicAuthorizationFailed, UnknownServerError}},
        {.api = ApiKey::FindCoordinator,
         .hasGroup = true,
         .instead = {CoordinatorNotAvailable, GroupAuthorizationFailed, TransactionalIdAuthorizationFailed,
                     UnknownServerError}},
        {.api = ApiKey::JoinGroup,
         .hasGroup = true,
         .instead = ofCoordinator({CoordinatorLoadInProgress, RebalanceInProgress, UnknownMemberId, FencedInstanceId,
                                   InconsistentGroupProtocol, InvalidSessionTimeout, InvalidGroupId,
                                   GroupMaxSizeReached, GroupAuthorizationFailed})},
        // While it loads, a coordinator answers SyncGroup with REBALANCE_IN_PROGRESS, and Heartbeat with no error.
        {.api = ApiKey::SyncGroup,
         .hasGroup = true,
         .instead = ofCoordinator({RebalanceInProgress, UnknownMemberId, IllegalGeneration, FencedInstanceId,
                                   InconsistentGroupProtocol, GroupAuthorizationFailed})},
        {.api = ApiKey::Heartbeat,
         .hasGroup = true,
         .instead = ofCoordinator(
             {RebalanceInProgress, UnknownMemberId, IllegalGeneration, FencedInstanceId, GroupAuthorizationFailed})},
        {.api = ApiKey::LeaveGroup,
         .hasGroup = true,
         .instead =
             ofCoordinator({CoordinatorLoadInProgress, UnknownMemberId, FencedInstanceId, GroupAuthorizationFailed})},
        {.api = ApiKey::ConsumerGroupHeartbeat,
         .hasGroup = true,
         .instead =
             ofCoordinator({CoordinatorLoadInProgress, UnknownMemberId, FencedMemberEpoch, FencedInstanceId,
                            UnreleasedInstanceId, UnsupportedAssignor, InvalidRegularExpression, InvalidRequest,
                            GroupIdNotFound, GroupMaxSizeReached, GroupAuthorizationFailed, TopicAuthorizationFailed})},
        {.api = ApiKey::OffsetCommit,
         .hasTopics = true,
         .hasPartitions = true,
         .hasGroup = true,
         .instead = ofCoordinator({CoordinatorLoadInProgress, RebalanceInProgress, UnknownMemberId, IllegalGeneration,
                                   StaleMemberEpoch, FencedInstanceId, GroupIdNotFound, OffsetMetadataTooLarge,
                                   InvalidCommitOffsetSize, UnknownTopicOrPartition, UnknownTopicId,
                                   GroupAuthorizationFailed, TopicAuthorizationFailed}),
         .after = unsureWrite},
        {.api = ApiKey::OffsetFetch,
         .hasTopics = true,
         .hasPartitions = true,
         .hasGroup = true,
         .instead = ofCoordinator({CoordinatorLoadInProgress, UnstableOffsetCommit, UnknownMemberId, StaleMemberEpoch,
                                   UnknownTopicId, GroupAuthorizationFailed, TopicAuthorizationFailed})},
        {.api = ApiKey::InitProducerId,
         .instead = ofTransactions({InvalidTransactionTimeout, ClusterAuthorizationFailed})},
        {.api = ApiKey::AddPartitionsToTxn,
         .hasTopics = true,
         .hasPartitions = true,
         .instead = ofTransactions({InvalidProducerIdMapping, InvalidTxnState, UnknownTopicOrPartition,
                                    OperationNotAttempted, TopicAuthorizationFailed})},
        {.api = ApiKey::AddOffsetsToTxn,
         .hasGroup = true,
         .instead = ofTransactions({InvalidProducerIdMapping, InvalidTxnState, GroupAuthorizationFailed})},
        {.api = ApiKey::TxnOffsetCommit,
         .hasTopics = true,
         .hasPartitions = true,
         .hasGroup = true,
         .instead = ofCoordinator({CoordinatorLoadInProgress, ConcurrentTransactions, InvalidProducerEpoch,
                                   InvalidProducerIdMapping, InvalidTxnState, TransactionAbortable, UnknownMemberId,
                                   IllegalGeneration, FencedInstanceId, OffsetMetadataTooLarge, InvalidCommitOffsetSize,
                                   UnknownTopicOrPartition, GroupAuthorizationFailed, TopicAuthorizationFailed,
                                   TransactionalIdAuthorizationFailed}),
         .after = unsureWrite},
        {.api = ApiKey::EndTxn,
         .instead = ofTransactions({InvalidProducerIdMapping, InvalidTxnState}),
         .after = unsureWrite},
        {.api = ApiKey::ShareGroupHeartbeat,
         .hasGroup = true,
         .instead =
             ofCoordinator({CoordinatorLoadInProgress, UnknownMemberId, FencedMemberEpoch, InvalidRequest,
                            GroupIdNotFound, GroupMaxSizeReached, GroupAuthorizationFailed, TopicAuthorizationFailed})},
        // An error of a partition also refuses its acknowledgements. INVALID_RECORD_STATE refuses only those.
        {.api = ApiKey::ShareFetch,
         .hasTopics = true,
         .hasPartitions = true,
         .hasGroup = true,
         .instead = {NotLeaderOrFollower, UnknownTopicOrPartition, UnknownTopicId, KafkaStorageError, CorruptMessage,
                     InvalidRecordState, ShareSessionNotFound, InvalidShareSessionEpoch, ShareSessionLimitReached,
                     GroupAuthorizationFailed, TopicAuthorizationFailed, UnknownServerError}},
        {.api = ApiKey::ShareAcknowledge,
         .hasTopics = true,
         .hasPartitions = true,
         .hasGroup = true,
         .instead = {NotLeaderOrFollower, UnknownTopicOrPartition, UnknownTopicId, InvalidRecordState,
                     ShareSessionNotFound, InvalidShareSessionEpoch, CoordinatorNotAvailable, GroupAuthorizationFailed,
                     TopicAuthorizationFailed, UnknownServerError},
         .after = {CoordinatorNotAvailable, UnknownServerError}},
        {.api = ApiKey::StreamsGroupHeartbeat,
         .hasGroup = true,
         .instead =
             ofCoordinator({CoordinatorLoadInProgress, UnknownMemberId, FencedMemberEpoch, InvalidRequest,
                            GroupIdNotFound, GroupMaxSizeReached, StreamsInvalidTopology, StreamsInvalidTopologyEpoch,
                            StreamsTopologyFenced, GroupAuthorizationFailed, TopicAuthorizationFailed})},
    };
}

} // namespace

const std::vector<ApiErrors>& errorTable() {
    static const std::vector<ApiErrors> table = makeErrorTable();
    return table;
}

const ApiErrors* errorsOf(std::int16_t api) {
    const auto found = std::ranges::find(errorTable(), static_cast<protocol::ApiKey>(api), &ApiErrors::api);
    return found == errorTable().end() ? nullptr : &*found;
}

Result<void> chooseError(Rule& rule, std::string_view word, bool after) {
    const ApiErrors& row = *errorsOf(*rule.api);
    const auto api = protocol::apiName(*rule.api);
    const auto error = errorNamed(word);
    if (!error)
        return fail(ErrorCode::InvalidArgument, fmt::format("'{}' is not one of Kafka's errors; for {}, choose {}",
                                                            word, api, errorChoices(row, false)));
    const bool canBeInstead = hasError(row.instead, *error);
    const bool canBeAfter = hasError(row.after, *error);
    if (after && row.after.empty())
        return fail(ErrorCode::InvalidArgument,
                    fmt::format("--after does not apply to {}; it applies to Produce, OffsetCommit, TxnOffsetCommit, "
                                "EndTxn and ShareAcknowledge",
                                api));
    if (!rule.unrealistic && isAboutSession(row.api, *error))
        return fail(ErrorCode::InvalidArgument,
                    fmt::format("Samsa cannot imitate how Kafka answers {} with {}; add --unrealistic, or choose {}",
                                api, protocol::name(*error), errorChoices(row, false)));
    if (!rule.unrealistic && !canBeInstead && !canBeAfter)
        return fail(ErrorCode::InvalidArgument,
                    fmt::format("Kafka does not answer {} with {}; add --unrealistic, or choose {}", api,
                                protocol::name(*error), errorChoices(row, false)));
    if (!rule.unrealistic && after && !canBeAfter)
        return fail(ErrorCode::InvalidArgument,
                    fmt::format("Kafka does not answer {} with {} after it has taken effect; leave out --after, add "
                                "--unrealistic, or choose {}",
                                api, protocol::name(*error), errorChoices(row, true)));
    rule.error = *error;
    rule.timing = after || (canBeAfter && !canBeInstead) ? ErrorTiming::After : ErrorTiming::Instead;
    return {};
}

bool needsAcksAll(const Rule& rule) {
    return rule.verb == Verb::Error && !rule.unrealistic &&
           rule.api == static_cast<std::int16_t>(protocol::ApiKey::Produce) &&
           (rule.error == KafkaError::NotEnoughReplicas || rule.error == KafkaError::NotEnoughReplicasAfterAppend ||
            rule.error == KafkaError::RequestTimedOut);
}

} // namespace broker::faults
