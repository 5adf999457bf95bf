// Producers as partitions know them, and transactions as their coordinators do.
#include "embedded-broker/protocol/messages/describe_producers_request.h"
#include "embedded-broker/protocol/messages/describe_producers_response.h"
#include "embedded-broker/protocol/messages/describe_transactions_request.h"
#include "embedded-broker/protocol/messages/describe_transactions_response.h"
#include "embedded-broker/protocol/messages/init_producer_id_request.h"
#include "embedded-broker/protocol/messages/init_producer_id_response.h"
#include "embedded-broker/protocol/messages/list_transactions_request.h"
#include "embedded-broker/protocol/messages/list_transactions_response.h"
#include "embedded-broker/protocol/messages/write_txn_markers_request.h"
#include "embedded-broker/protocol/messages/write_txn_markers_response.h"
#include "models/base/reason.h"
#include "models/wire/maintenance_calls.h"

#include <set>

namespace models::wire {

using namespace Qt::StringLiterals;

namespace {

constexpr std::int16_t kConcurrentTransactions = 51;
constexpr std::int16_t kTransactionalIdNotFound = 105;

/// Keeps the first error.
template <class T>
bool succeeded(const Result<T>& result, std::optional<Error>& missing) {
    if (!result && !missing)
        missing = result.error();
    return result.has_value();
}

} // namespace

client::Gathered<client::PartitionProducer> MaintenanceClient::producers(const client::ClusterMetadata& metadata,
                                                                         const QSet<client::TopicPartition>& only) {
    client::Gathered<client::PartitionProducer> all;
    QHash<int, Partitions> byLeader;
    for (const auto& topic : metadata.topics)
        for (const auto& each : topic.partitions)
            if (only.isEmpty() || only.contains({topic.name, each.partition}))
                byLeader[each.leader].append({topic.name, each.partition});
    auto leaders = metadata.brokers;
    leaders.removeIf([&](const auto& broker) { return !byLeader.contains(broker.id); });
    if (leaders.size() < byLeader.size())
        all.missing =
            Error{ErrorCode::Unreachable, Attempt::tr("producers"), Reason::tr("some partitions have no leader")};
    const auto requestFor = [&](int leader) {
        protocol::DescribeProducersRequest request;
        for (const auto& [name, partitions] : partitionsByTopic(byLeader[leader])) {
            auto& topic = request.topics.emplace_back();
            topic.name = name;
            topic.partitionIndexes = partitions;
        }
        return request;
    };
    for (const auto& [leader, answer] :
         askEach<protocol::DescribeProducersResponse>(m_router, leaders, Attempt::tr("producers"), requestFor)) {
        if (!succeeded(answer, all.missing))
            continue;
        for (const auto& topic : answer->topics)
            for (const auto& from : topic.partitions) {
                const client::TopicPartition partition{QString::fromStdString(topic.name), from.partitionIndex};
                if (succeeded(errorIn(Attempt::tr("producers of %1").arg(client::partitionName(partition)), from),
                              all.missing))
                    for (const auto& each : from.activeProducers)
                        all.items.append({partition, leader, each.producerId, each.producerEpoch, each.coordinatorEpoch,
                                          each.lastTimestamp, each.currentTxnStartOffset});
            }
    }
    return all;
}

client::Gathered<client::Transaction> MaintenanceClient::transactionalIds(const QList<client::Node>& brokers) {
    const QString what = Attempt::tr("transactions");
    client::Gathered<client::Transaction> all;
    const auto requestFor = [](int) { return protocol::ListTransactionsRequest(); };
    for (const auto& [broker, answer] :
         askEach<protocol::ListTransactionsResponse>(m_router, brokers, what, requestFor))
        if (succeeded(answer, all.missing) && succeeded(errorIn(what, *answer), all.missing))
            for (const auto& each : answer->transactionStates)
                all.items.append({QString::fromStdString(each.transactionalId),
                                  QString::fromStdString(each.transactionState),
                                  broker,
                                  each.producerId,
                                  -1,
                                  -1,
                                  -1,
                                  {}});
    return all;
}

client::Gathered<client::Transaction> MaintenanceClient::transactions(const QList<client::Node>& brokers,
                                                                      const QSet<qint64>& producers) {
    const QString what = Attempt::tr("transactions");
    client::Gathered<client::Transaction> all;
    // The filters of one request must all match, and a cluster may remember very many finished transactions.
    std::vector<protocol::ListTransactionsRequest> requests(1);
    requests[0].stateFilters = {"Ongoing", "PrepareCommit", "PrepareAbort", "PrepareEpochFence"};
    if (!producers.isEmpty())
        requests.emplace_back().producerIdFilters.assign(producers.begin(), producers.end());
    std::map<int, std::set<std::string>> ids;
    for (const auto& request : requests)
        for (const auto& [broker, answer] :
             askEach<protocol::ListTransactionsResponse>(m_router, brokers, what, [&](int) { return request; }))
            if (succeeded(answer, all.missing) && succeeded(errorIn(what, *answer), all.missing))
                for (const auto& each : answer->transactionStates)
                    ids[broker].insert(each.transactionalId);

    auto coordinators = brokers;
    coordinators.removeIf([&](const auto& broker) { return !ids.contains(broker.id); });
    const auto requestFor = [&](int broker) {
        protocol::DescribeTransactionsRequest request;
        request.transactionalIds.assign(ids[broker].begin(), ids[broker].end());
        return request;
    };
    for (const auto& [broker, answer] :
         askEach<protocol::DescribeTransactionsResponse>(m_router, coordinators, what, requestFor)) {
        if (!succeeded(answer, all.missing))
            continue;
        for (const auto& each : answer->transactionStates) {
            if (each.errorCode == kTransactionalIdNotFound || !succeeded(errorIn(what, each), all.missing))
                continue;
            Partitions partitions;
            for (const auto& topic : each.topics)
                for (const int index : topic.partitions)
                    partitions.append({QString::fromStdString(topic.topic), index});
            std::sort(partitions.begin(), partitions.end());
            all.items.append({QString::fromStdString(each.transactionalId),
                              QString::fromStdString(each.transactionState), broker, each.producerId,
                              each.producerEpoch, each.transactionStartTimeMs, each.transactionTimeoutMs, partitions});
        }
    }
    return all;
}

Result<void> MaintenanceClient::fenceProducer(const Approved&, const client::Transaction& transaction) {
    const QString what = Attempt::tr("abort transaction");
    protocol::InitProducerIdRequest request;
    request.transactionalId = transaction.id.toStdString();
    request.transactionTimeoutMs = transaction.timeoutMs;
    const auto answer =
        TRY(changeAt<protocol::InitProducerIdResponse>(m_router, transaction.coordinator, request, what));
    // The coordinator says this while it aborts. Asking again could fence the producer's successor.
    return answer.errorCode == kConcurrentTransactions ? Result<void>() : errorIn(what, answer);
}

Result<void> MaintenanceClient::writeAbortMarker(const Approved&, const client::PartitionProducer& producer) {
    const QString what = Attempt::tr("abort transaction");
    protocol::WriteTxnMarkersRequest request;
    auto& marker = request.markers.emplace_back();
    marker.producerId = producer.id;
    marker.producerEpoch = static_cast<std::int16_t>(producer.epoch);
    marker.coordinatorEpoch = std::max(0, producer.coordinatorEpoch); // -1 before the producer's first marker
    marker.transactionResult = false;
    marker.topics.emplace_back().name = producer.partition.topic.toStdString();
    marker.topics[0].partitionIndexes = {producer.partition.partition};
    const auto answer = TRY(changeAt<protocol::WriteTxnMarkersResponse>(m_router, producer.leader, request, what));
    for (const auto& written : answer.markers)
        for (const auto& topic : written.topics)
            for (const auto& each : topic.partitions)
                TRY(errorIn(what, each));
    return {};
}

} // namespace models::wire
