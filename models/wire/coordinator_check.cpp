#include "models/wire/coordinator_check.h"

#include "embedded-broker/protocol/kafka_error.h"
#include "embedded-broker/protocol/messages/list_groups_request.h"
#include "embedded-broker/protocol/messages/list_groups_response.h"
#include "embedded-broker/protocol/messages/list_transactions_request.h"
#include "embedded-broker/protocol/messages/list_transactions_response.h"
#include "embedded-broker/protocol/messages/metadata_request.h"
#include "embedded-broker/protocol/messages/metadata_response.h"
#include "models/wire/maintenance_calls.h"

namespace models::wire {

namespace {

using protocol::KafkaError;
using Problems = QList<CoordinatorProblem>;

constexpr const char* kStateThatNothingHas = "Dead"; ///< It keeps the lists short.
constexpr std::int16_t kMetadataWithoutCreationFrom = 4;

bool isLoading(const CoordinatorProblem& problem) {
    return problem.error.kafkaCode == protocol::code(KafkaError::CoordinatorLoadInProgress);
}

template <class Response, class Request>
Problems problemsWithList(RequestRouter& router, const QList<client::Node>& brokers, const QString& what,
                          const Request& request) {
    Problems problems;
    for (const auto& [broker, answer] : askEach<Response>(router, brokers, what, [&](int) { return request; })) {
        const Result<void> outcome = answer ? errorIn(what, *answer) : std::unexpected(answer.error());
        if (outcome || outcome.error().code == ErrorCode::Unsupported)
            continue;
        const bool isOutOfService = outcome.error().kafkaCode == protocol::code(KafkaError::CoordinatorNotAvailable);
        problems.append({broker, isOutOfService, outcome.error()});
    }
    return problems;
}

/// No request lists a share coordinator's state, but its broker shows such a partition without a leader. A partition
/// that really has none has an offline replica. A broker that does not answer is reported for the lists.
Problems problemsWithShareState(RequestRouter& router, const QList<client::Node>& brokers) {
    const QString what = Attempt::tr("share groups");
    protocol::MetadataRequest request;
    request.topics.emplace().emplace_back().name = "__share_group_state";
    request.allowAutoTopicCreation = false;
    Problems problems;
    for (const auto& [broker, answer] : askEach<protocol::MetadataResponse>(
             router, brokers, what, [&](int) { return request; }, {.first = kMetadataWithoutCreationFrom})) {
        const auto isWithheld = [id = broker](const auto& partition) {
            return partition.leaderId < 0 && partition.offlineReplicas.empty() &&
                   std::ranges::count(partition.isrNodes, id) > 0;
        };
        if (answer && !answer->topics.empty() && std::ranges::any_of(answer->topics.front().partitions, isWithheld))
            problems.append({broker, true, kafkaError(what, protocol::code(KafkaError::LeaderNotAvailable))});
    }
    return problems;
}

} // namespace

Problems checkCoordinators(const client::ClientConfig& config, const QList<client::Node>& brokers) {
    RequestRouter router(config);
    protocol::ListGroupsRequest groups;
    groups.statesFilter = {kStateThatNothingHas};
    protocol::ListTransactionsRequest transactions;
    transactions.stateFilters = {kStateThatNothingHas};
    const auto until = std::chrono::steady_clock::now() + RequestRouter::kWaitTimeout;
    for (int attempt = 0;; ++attempt) {
        auto problems =
            problemsWithList<protocol::ListGroupsResponse>(router, brokers, Attempt::tr("list groups"), groups);
        problems += problemsWithList<protocol::ListTransactionsResponse>(router, brokers, Attempt::tr("transactions"),
                                                                         transactions);
        if (std::ranges::none_of(problems, isLoading) || !router.restBefore(until, attempt))
            return problems + problemsWithShareState(router, brokers);
    }
}

} // namespace models::wire
