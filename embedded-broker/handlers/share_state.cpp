// Initialize-, Read-, Write- and DeleteShareGroupState and ReadShareGroupStateSummary (83 to 87): what brokers ask of
// the share coordinator.
#include "embedded-broker/handlers/access.h"
#include "embedded-broker/handlers/refusal_text.h"
#include "embedded-broker/handlers/request_limits.h"
#include "embedded-broker/handlers/share_handlers.h"
#include "embedded-broker/share/share_coordinator.h"
#include "embedded-broker/share/state_messages.h"

#include <algorithm>

namespace broker::handlers {
namespace {

template <class Message, class Response, share::StateCall::Kind kKind>
void handleShareState(BrokerContext& broker, const Request<Message>& request) {
    std::uint64_t count = 0;
    for (const auto& topic : request->topics)
        count += topic.partitions.size();
    const bool allowed = mayUseShareCoordinator(broker, request.origin());
    const bool hasEmptyTopic =
        kKind != share::StateCall::Kind::Initialize &&
        std::ranges::any_of(request->topics, [](const auto& topic) { return topic.partitions.empty(); });
    if (allowed && (request->groupId.empty() || hasEmptyTopic))
        return request.reply(Response());

    struct Progress {
        Response response;
        std::uint64_t left = 0;
    };
    const auto progress = std::make_shared<Progress>();
    progress->left = count + 1;
    progress->response.results.resize(request->topics.size());
    RepeatLimit<std::pair<Uuid, PartitionIndex>> repeats;
    for (std::size_t t = 0; t < request->topics.size(); ++t) {
        const auto& topic = request->topics[t];
        auto& results = progress->response.results[t];
        results.topicId = topic.topicId;
        results.partitions.resize(topic.partitions.size());
        for (std::size_t p = 0; p < topic.partitions.size(); ++p) {
            const auto& partition = topic.partitions[p];
            results.partitions[p].partition = partition.partition;
            auto done = [request, progress, &answer = results.partitions[p]](const share::StateResult& result) {
                answer.errorCode = protocol::code(result.error);
                if (result.ok())
                    share::putState(result.state, answer);
                else
                    answer.errorMessage = result.message;
                if (--progress->left == 0)
                    request.reply(progress->response);
            };
            if (!allowed)
                done({protocol::KafkaError::ClusterAuthorizationFailed,
                      refusalText(protocol::KafkaError::ClusterAuthorizationFailed)});
            else if (repeats.exceeded({topic.topicId, partition.partition}))
                done({protocol::KafkaError::InvalidRequest, "The request repeats too many partitions."});
            else
                broker.shareCoordinator->execute(
                    {kKind, {request->groupId, topic.topicId, partition.partition}, share::stateIn(partition)},
                    std::move(done));
        }
    }
    if (--progress->left == 0)
        request.reply(progress->response);
}

template <class Message, class Response, share::StateCall::Kind kKind>
void addShareStateHandler(HandlerTable& table) {
    table.add<Message>(handleShareState<Message, Response, kKind>);
}

} // namespace

bool mayUseShareCoordinator(const BrokerContext& broker, const Origin& origin) {
    return !broker.authorizer || Access(broker, origin).cluster(Operation::ClusterAction);
}

void addShareStateHandlers(HandlerTable& table) {
    using namespace protocol;
    using Kind = share::StateCall::Kind;
    addShareStateHandler<InitializeShareGroupStateRequest, InitializeShareGroupStateResponse, Kind::Initialize>(table);
    addShareStateHandler<ReadShareGroupStateRequest, ReadShareGroupStateResponse, Kind::Read>(table);
    addShareStateHandler<WriteShareGroupStateRequest, WriteShareGroupStateResponse, Kind::Write>(table);
    addShareStateHandler<DeleteShareGroupStateRequest, DeleteShareGroupStateResponse, Kind::Delete>(table);
    addShareStateHandler<ReadShareGroupStateSummaryRequest, ReadShareGroupStateSummaryResponse, Kind::Summary>(table);
}

} // namespace broker::handlers
