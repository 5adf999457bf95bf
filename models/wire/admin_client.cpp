#include "models/wire/admin_client.h"

#include "embedded-broker/protocol/messages/api_versions_request.h"
#include "embedded-broker/protocol/messages/api_versions_response.h"
#include "embedded-broker/protocol/messages/create_partitions_request.h"
#include "embedded-broker/protocol/messages/create_partitions_response.h"
#include "embedded-broker/protocol/messages/create_topics_request.h"
#include "embedded-broker/protocol/messages/create_topics_response.h"
#include "embedded-broker/protocol/messages/delete_records_request.h"
#include "embedded-broker/protocol/messages/delete_records_response.h"
#include "embedded-broker/protocol/messages/delete_topics_request.h"
#include "embedded-broker/protocol/messages/delete_topics_response.h"
#include "embedded-broker/protocol/messages/incremental_alter_configs_request.h"
#include "embedded-broker/protocol/messages/incremental_alter_configs_response.h"
#include "embedded-broker/protocol/messages/metadata_request.h"
#include "models/base/reason.h"
#include "models/client/admin_types.h"
#include "models/client/config_scope.h"
#include "models/wire/admin_client_private.h"
#include "models/wire/conversions.h"
#include "models/wire/promised.h"

#include <QMap>

namespace models::wire {
namespace {

using client::ApprovedPlan;
using client::OffsetResult;
using client::TopicPartition;

constexpr std::int32_t kChangeMs = std::chrono::milliseconds(RequestRouter::kTimeout).count();

std::int8_t operationOf(client::ConfigChange::Op op) {
    switch (op) {
    case client::ConfigChange::Op::Set:
        return 0;
    case client::ConfigChange::Op::Reset:
        return 1;
    case client::ConfigChange::Op::Append:
        return 2;
    case client::ConfigChange::Op::Subtract:
        return 3;
    }
    return 0;
}

} // namespace

AdminClient::AdminClient(const client::ClientConfig& config, std::shared_ptr<client::ClusterHandle> library)
    : m_private(std::make_unique<Private>(config, std::move(library))) {}

AdminClient::~AdminClient() = default;

void AdminClient::cancel() {
    m_private->router.cancel();
}

MaintenanceClient& AdminClient::maintenance() {
    return m_private->maintenance;
}

AccessClient& AdminClient::access() {
    return m_private->access;
}

Result<client::ClusterMetadata> AdminClient::metadata() {
    if (m_private->unusable)
        return std::unexpected(*m_private->unusable);
    if (m_private->library) {
        auto found = m_private->library->metadata().result();
        if (found && found->clusterId.isEmpty())
            if (const auto described = m_private->library->describeCluster().result())
                found->clusterId = described->clusterId;
        return found;
    }
    protocol::MetadataRequest request;
    request.topics = std::nullopt; // all
    request.allowAutoTopicCreation = false;
    auto found = metadataOf(TRY(m_private->router.any<protocol::MetadataResponse>(request, Attempt::tr("metadata"))));
    m_private->router.noteMetadata(found);
    return found;
}

Result<QSet<int>> AdminClient::requests() {
    const auto answer = TRY(m_private->router.any<protocol::ApiVersionsResponse>(
        protocol::ApiVersionsRequest{}, Attempt::tr("API versions"), {.last = 0}));
    QSet<int> keys;
    for (const auto& api : answer.apiKeys)
        keys.insert(api.apiKey);
    return keys;
}

Result<QList<client::ConfigEntry>> AdminClient::configs(const client::ConfigResource& resource) {
    if (m_private->unusable)
        return std::unexpected(*m_private->unusable);
    if (m_private->library)
        return m_private->library->describeConfigs(resource).result();
    using Response = protocol::DescribeConfigsResponse;
    const QString what = Attempt::tr("settings of %1").arg(resource.name);
    const auto request = configsRequest(resource.kind, {resource.name}, {});
    Result<Response> answer = fail(ErrorCode::NotFound, what, Reason::tr("there is no such broker"));
    if (resource.kind != client::ResourceKind::Broker) {
        answer = m_private->router.any<Response>(request, what);
    } else {
        const auto nodes = TRY(m_private->router.brokers());
        for (const auto& node : nodes)
            if (QString::number(node.id) == resource.name)
                answer = m_private->router.at<Response>({node.host, node.port}, request, what);
    }
    if (!answer)
        return std::unexpected(answer.error());
    const auto all = configsIn(*answer);
    const auto found = all.constFind(resource.name);
    return found == all.cend() ? fail(ErrorCode::Corrupt, what, Reason::tr("missing from the broker's response"))
                               : *found;
}

Result<AdminClient::Private::PartitionsByLeader>
AdminClient::Private::leadersOf(const QList<TopicPartition>& partitions) {
    protocol::MetadataRequest request;
    request.allowAutoTopicCreation = false;
    QSet<QString> names;
    for (const auto& partition : partitions)
        names.insert(partition.topic);
    for (const auto& name : std::as_const(names))
        request.topics->emplace_back().name = name.toStdString();
    const auto answer = router.any<protocol::MetadataResponse>(request, Attempt::tr("metadata"),
                                                               {.first = 4}); // older ones would create them
    if (!answer)
        return std::unexpected(answer.error());
    const auto metadata = metadataOf(*answer);
    QHash<TopicPartition, int> leaders;
    QHash<QString, Error> errors;
    for (const auto& topic : metadata.topics) {
        if (topic.error)
            errors.insert(topic.name, *topic.error);
        for (const auto& partition : topic.partitions)
            leaders.insert({topic.name, partition.partition}, partition.leader);
    }
    PartitionsByLeader led;
    for (const auto& partition : partitions) {
        const auto leader = leaders.constFind(partition);
        const auto node = std::ranges::find_if(
            metadata.brokers, [&](const auto& broker) { return leader != leaders.cend() && broker.id == *leader; });
        if (node != metadata.brokers.cend()) {
            auto& [address, some] = led.leaders[node->id];
            address = {node->host, node->port};
            some.append(partition);
        } else {
            led.without.insert(partition,
                               errors.contains(partition.topic)
                                   ? errors[partition.topic]
                                   : kafkaError(client::partitionName(partition), leader == leaders.cend() ? 3 : 5));
        }
    }
    return led;
}

template <class Ask>
Result<QList<OffsetResult>> AdminClient::Private::ofLeaders(const QList<TopicPartition>& partitions, Ask ask,
                                                            std::chrono::seconds retryFor) {
    const auto until = std::chrono::steady_clock::now() + retryFor;
    QHash<TopicPartition, OffsetResult> known;
    QList<TopicPartition> open = partitions;
    for (int attempt = 0;; ++attempt) {
        const auto led = TRY(leadersOf(open));
        std::vector<std::pair<QList<TopicPartition>, client::Answer<QList<OffsetResult>>>> asked;
        for (const auto& [address, some] : led.leaders)
            asked.emplace_back(some, ask(address, some)); // all of them at once
        for (auto it = led.without.cbegin(); it != led.without.cend(); ++it)
            known.insert(it.key(), {it.key(), client::kUnknown, client::kUnknown, it.value()});
        for (auto& [some, future] : asked) {
            const auto answers = future.result();
            for (const auto& partition : some)
                known.insert(partition, {partition, client::kUnknown, client::kUnknown,
                                         answers ? kafkaError(client::partitionName(partition), 5) : answers.error()});
            for (const auto& answer : answers.value_or(QList<OffsetResult>()))
                known.insert(answer.partition, answer);
        }
        open.clear();
        for (const auto& partition : partitions)
            if (const auto& error = known[partition].error;
                error && (error->code == ErrorCode::Unreachable || passes(static_cast<std::int16_t>(error->kafkaCode))))
                open.append(partition);
        if (open.isEmpty() || !router.restBefore(until, attempt))
            break;
    }
    QList<OffsetResult> all;
    for (const auto& partition : partitions)
        all.append(known[partition]);
    return all;
}

Result<QList<OffsetResult>> AdminClient::offsets(const QList<client::OffsetQuery>& queries, bool committed) {
    return m_private->offsets(queries, committed, RequestRouter::kTimeout);
}

Result<QList<OffsetResult>> AdminClient::offsetsQuickly(const QList<client::OffsetQuery>& queries) {
    // The leaders of a topic that was just created need a moment.
    return m_private->offsets(queries, false, std::chrono::seconds(2));
}

Result<QList<OffsetResult>> AdminClient::Private::offsets(const QList<client::OffsetQuery>& queries, bool ofCommitted,
                                                          std::chrono::seconds retryFor) {
    if (unusable)
        return std::unexpected(*unusable);
    QHash<TopicPartition, client::OffsetQuery> byPartition;
    QList<TopicPartition> partitions;
    for (const auto& query : queries) {
        if (byPartition.contains(query.partition)) // Kafka refuses a request that names a partition twice.
            return offsetsInRounds(queries, ofCommitted, retryFor);
        byPartition.insert(query.partition, query);
        partitions.append(query.partition);
    }
    if (library)
        return library->listOffsets(queries, ofCommitted).result();
    const auto ask = [&](const Address& leader, const QList<TopicPartition>& some) {
        QList<client::OffsetQuery> asked;
        for (const auto& partition : some)
            asked.append(byPartition[partition]);
        using Response = protocol::ListOffsetsResponse;
        return answered<Response>(
            *router.runtime(), leader, offsetsRequest(asked, RequestRouter::kWaitTimeout, ofCommitted),
            Attempt::tr("list offsets"), RequestRouter::kWaitTimeout, offsetsVersions(asked),
            [](const Response& answer) -> Result<QList<OffsetResult>> { return offsetsIn(answer); });
    };
    return ofLeaders(partitions, ask, retryFor);
}

Result<QList<OffsetResult>> AdminClient::Private::offsetsInRounds(const QList<client::OffsetQuery>& queries,
                                                                  bool ofCommitted, std::chrono::seconds retryFor) {
    QMap<int, QList<client::OffsetQuery>> rounds;
    QHash<TopicPartition, int> counts;
    for (const auto& query : queries)
        rounds[counts[query.partition]++].append(query);
    QHash<TopicPartition, QList<OffsetResult>> answers;
    for (const auto& round : std::as_const(rounds)) {
        const auto results = TRY(offsets(round, ofCommitted, retryFor));
        for (const auto& result : results)
            answers[result.partition].append(result);
    }
    QList<OffsetResult> all;
    for (const auto& query : queries)
        if (auto& left = answers[query.partition]; !left.isEmpty())
            all.append(left.takeFirst());
    return all;
}

Result<void> AdminClient::createTopic(const ApprovedPlan& plan, const client::NewTopic& topic) {
    if (m_private->unusable)
        return std::unexpected(*m_private->unusable);
    if (m_private->library)
        return firstOf(m_private->library->createTopics(plan, {topic}).result());
    const QString what = Attempt::tr("create topic %1").arg(topic.name);
    protocol::CreateTopicsRequest request;
    request.timeoutMs = kChangeMs;
    auto& each = request.topics.emplace_back();
    each.name = topic.name.toStdString();
    each.numPartitions = topic.partitions;
    each.replicationFactor = static_cast<std::int16_t>(topic.replicationFactor);
    for (auto it = topic.configs.cbegin(); it != topic.configs.cend(); ++it) {
        auto& config = each.configs.emplace_back();
        config.name = it.key().toStdString();
        config.value = it.value().toStdString();
    }
    const bool byDefault = topic.partitions < 0 || topic.replicationFactor < 0; // Kafka 2.4 and later
    const auto answer = m_private->ofController<protocol::CreateTopicsResponse>(
        request, what, {.first = static_cast<std::int16_t>(byDefault ? 4 : 0)},
        [](const auto& response) { return firstCode(response.topics); });
    return answer ? outcomeOf(what, answer->topics) : std::unexpected(answer.error());
}

Result<void> AdminClient::deleteTopic(const ApprovedPlan& plan, const QString& topic) {
    if (m_private->unusable)
        return std::unexpected(*m_private->unusable);
    if (m_private->library)
        return firstOf(m_private->library->deleteTopics(plan, {topic}).result());
    const QString what = Attempt::tr("delete topic %1").arg(topic);
    protocol::DeleteTopicsRequest request;
    request.timeoutMs = kChangeMs;
    request.topicNames = {topic.toStdString()}; // up to version 5
    request.topics.emplace_back().name = topic.toStdString();
    const auto answer = m_private->ofController<protocol::DeleteTopicsResponse>(
        request, what, {}, [](const auto& response) { return firstCode(response.responses); });
    return answer ? outcomeOf(what, answer->responses) : std::unexpected(answer.error());
}

Result<void> AdminClient::createPartitions(const ApprovedPlan& plan, const QString& topic, int totalCount) {
    if (m_private->unusable)
        return std::unexpected(*m_private->unusable);
    if (m_private->library) {
        const auto outcome = m_private->library->createPartitions(plan, topic, totalCount).result();
        return !outcome         ? std::unexpected(outcome.error())
               : outcome->error ? std::unexpected(*outcome->error)
                                : Result<void>();
    }
    const QString what = Attempt::tr("add partitions to %1").arg(topic);
    protocol::CreatePartitionsRequest request;
    request.timeoutMs = kChangeMs;
    auto& each = request.topics.emplace_back();
    each.name = topic.toStdString();
    each.count = totalCount;
    each.assignments = std::nullopt; // as the controller places them
    const auto answer = m_private->ofController<protocol::CreatePartitionsResponse>(
        request, what, {}, [](const auto& response) { return firstCode(response.results); });
    return answer ? outcomeOf(what, answer->results) : std::unexpected(answer.error());
}

Result<void> AdminClient::alterConfigs(const ApprovedPlan& plan, const client::ConfigResource& resource,
                                       const QList<client::ConfigChange>& changes) {
    if (m_private->unusable)
        return std::unexpected(*m_private->unusable);
    const QString what = client::isAllBrokers(resource) ? Attempt::tr("configure all brokers")
                                                        : Attempt::tr("configure %1").arg(resource.name);
    if (m_private->library) {
        if (client::isAllBrokers(resource)) // librdkafka takes no broker without a name
            return fail(ErrorCode::Unsupported, what,
                        Reason::tr("settings of all brokers cannot be changed with this kind of login"));
        const auto outcome = m_private->library->alterConfigs(plan, resource, changes).result();
        return !outcome         ? std::unexpected(outcome.error())
               : outcome->error ? std::unexpected(*outcome->error)
                                : Result<void>();
    }
    protocol::IncrementalAlterConfigsRequest request;
    auto& each = request.resources.emplace_back();
    each.resourceType = resourceType(resource.kind);
    each.resourceName = resource.name.toStdString();
    for (const auto& change : changes) {
        auto& config = each.configs.emplace_back();
        config.name = change.name.toStdString();
        config.configOperation = operationOf(change.op);
        if (change.op != client::ConfigChange::Op::Reset)
            config.value = change.value.toStdString();
    }
    using Response = protocol::IncrementalAlterConfigsResponse;
    Result<Response> answer = fail(ErrorCode::NotFound, what, Reason::tr("there is no such broker"));
    if (resource.kind == client::ResourceKind::Broker && !client::isAllBrokers(resource)) {
        const auto nodes = TRY(m_private->router.brokers());
        for (const auto& node : nodes)
            if (QString::number(node.id) == resource.name) // it checks what it is to become
                answer = m_private->router.at<Response>({node.host, node.port}, request, what, {},
                                                        RequestRouter::Kind::Change);
    } else {
        answer = m_private->ofController<Response>(request, what, {},
                                                   [](const auto& response) { return firstCode(response.responses); });
    }
    return answer ? outcomeOf(what, answer->responses) : std::unexpected(answer.error());
}

Result<QList<OffsetResult>> AdminClient::deleteRecords(const ApprovedPlan& plan,
                                                       const QList<client::DeleteBefore>& cuts) {
    if (m_private->unusable)
        return std::unexpected(*m_private->unusable);
    if (m_private->library)
        return m_private->library->deleteRecords(plan, cuts).result();
    QHash<TopicPartition, qint64> offsets;
    QList<TopicPartition> partitions;
    for (const auto& cut : cuts) {
        offsets.insert(cut.partition, cut.offset);
        partitions.append(cut.partition);
    }
    return m_private->ofLeaders(partitions, [&](const Address& leader, const QList<TopicPartition>& some) {
        protocol::DeleteRecordsRequest request;
        request.timeoutMs = kChangeMs;
        for (const auto& partition : some) {
            auto& each = topicOf(request.topics, partition.topic).partitions.emplace_back();
            each.partitionIndex = partition.partition;
            each.offset = offsets[partition];
        }
        using Response = protocol::DeleteRecordsResponse;
        auto [future, done] = promised<QList<OffsetResult>>();
        m_private->router.runtime()->ask<Response>(
            leader, std::move(request), Attempt::tr("delete messages"), RequestRouter::kChangeTimeout, {},
            [done = std::move(done)](Result<Response> answer) mutable {
                if (!answer) {
                    done(std::unexpected(answer.error()));
                    return;
                }
                QList<OffsetResult> all;
                for (const auto& topic : answer->topics)
                    for (const auto& each : topic.partitions) {
                        const TopicPartition partition{QString::fromStdString(topic.name), each.partitionIndex};
                        all.append(
                            {partition, each.errorCode == 0 ? each.lowWatermark : client::kUnknown, client::kUnknown,
                             each.errorCode == 0
                                 ? std::nullopt
                                 : std::optional<Error>(kafkaError(client::partitionName(partition), each.errorCode))});
                    }
                done(std::move(all));
            },
            true);
        return future;
    });
}

} // namespace models::wire
