// Where replicas are, and which of them leads.
#include "embedded-broker/protocol/messages/alter_partition_reassignments_request.h"
#include "embedded-broker/protocol/messages/alter_partition_reassignments_response.h"
#include "embedded-broker/protocol/messages/alter_replica_log_dirs_request.h"
#include "embedded-broker/protocol/messages/alter_replica_log_dirs_response.h"
#include "embedded-broker/protocol/messages/describe_topic_partitions_request.h"
#include "embedded-broker/protocol/messages/describe_topic_partitions_response.h"
#include "embedded-broker/protocol/messages/elect_leaders_request.h"
#include "embedded-broker/protocol/messages/elect_leaders_response.h"
#include "embedded-broker/protocol/messages/incremental_alter_configs_request.h"
#include "embedded-broker/protocol/messages/incremental_alter_configs_response.h"
#include "embedded-broker/protocol/messages/list_partition_reassignments_request.h"
#include "embedded-broker/protocol/messages/list_partition_reassignments_response.h"
#include "models/base/reason.h"
#include "models/base/refusal.h"
#include "models/wire/conversions.h"
#include "models/wire/maintenance_calls.h"

namespace models::wire {

using namespace Qt::StringLiterals;

namespace {
constexpr std::int16_t kElectionNotNeeded = 84;
constexpr std::int16_t kNoReassignmentInProgress = 85;
constexpr qsizetype kChangesPerRequest = 1000; ///< a KRaft controller refuses a request of over 10,000 records
} // namespace

Result<client::OngoingMoves> MaintenanceClient::moves() {
    protocol::ListPartitionReassignmentsRequest request;
    request.timeoutMs = kBrokerTimeoutMs;
    const auto answer = TRY(askController<protocol::ListPartitionReassignmentsResponse>(
        m_router, request, Attempt::tr("reassignments"), RequestRouter::Kind::Question));
    client::OngoingMoves all;
    for (const auto& topic : answer.topics)
        for (const auto& each : topic.partitions) {
            auto& move = all[{QString::fromStdString(topic.name), each.partitionIndex}];
            for (const int id : each.replicas) {
                if (std::ranges::count(each.addingReplicas, id) == 0)
                    move.from.append(id);
                if (std::ranges::count(each.removingReplicas, id) == 0)
                    move.to.append(id);
            }
        }
    return all;
}

Result<QHash<client::TopicPartition, QList<int>>> MaintenanceClient::eligibleReplicas(const QStringList& topics) {
    QHash<client::TopicPartition, QList<int>> all;
    protocol::DescribeTopicPartitionsRequest request;
    for (const auto& topic : topics)
        request.topics.emplace_back().name = topic.toStdString();
    while (!request.topics.empty()) { // A request without topics would describe all of them.
        const auto page =
            TRY(m_router.any<protocol::DescribeTopicPartitionsResponse>(request, Attempt::tr("metadata")));
        for (const auto& topic : page.topics)
            for (const auto& each : topic.partitions)
                if (const auto& ids = each.eligibleLeaderReplicas; ids && !ids->empty())
                    all.insert({QString::fromStdString(topic.name.value_or("")), each.partitionIndex},
                               QList<int>(ids->begin(), ids->end()));
        if (!page.nextCursor)
            break;
        request.cursor = {page.nextCursor->topicName, page.nextCursor->partitionIndex, {}};
    }
    return all;
}

Result<void> MaintenanceClient::reassign(const Approved&, const client::Assignment& targets) {
    const QString what = Attempt::tr("reassign partitions");
    const auto all = targets.keys();
    PartitionErrors errors(kNoReassignmentInProgress);
    for (qsizetype first = 0; first < all.size(); first += kChangesPerRequest) {
        protocol::AlterPartitionReassignmentsRequest request;
        request.timeoutMs = kBrokerTimeoutMs;
        for (const auto& [name, partitions] : partitionsByTopic(all.mid(first, kChangesPerRequest))) {
            auto& topic = request.topics.emplace_back();
            topic.name = name;
            for (const int index : partitions) {
                auto& partition = topic.partitions.emplace_back();
                partition.partitionIndex = index;
                if (const auto replicas = targets[{QString::fromStdString(name), index}]; !replicas.isEmpty())
                    partition.replicas.emplace(replicas.begin(), replicas.end());
            }
        }
        const auto answer = TRY(asStep(first == 0, askController<protocol::AlterPartitionReassignmentsResponse>(
                                                       m_router, request, what, RequestRouter::Kind::Change)));
        for (const auto& topic : answer.responses)
            for (const auto& each : topic.partitions)
                errors.add(topic.name, each.partitionIndex, each);
    }
    return errors.result(what);
}

Result<void> MaintenanceClient::moveToDirectories(const Approved&, int broker,
                                                  const QMap<client::TopicPartition, QString>& targets) {
    const QString what = Attempt::tr("move replicas");
    protocol::AlterReplicaLogDirsRequest request;
    for (const auto& path : QSet<QString>(targets.begin(), targets.end())) {
        auto& directory = request.dirs.emplace_back();
        directory.path = path.toStdString();
        for (const auto& [name, partitions] : partitionsByTopic(targets.keys(path))) {
            auto& topic = directory.topics.emplace_back();
            topic.name = name;
            topic.partitions = partitions;
        }
    }
    const auto answer = TRY(changeAt<protocol::AlterReplicaLogDirsResponse>(m_router, broker, request, what));
    PartitionErrors errors;
    for (const auto& topic : answer.results)
        for (const auto& each : topic.partitions)
            errors.add(topic.topicName, each.partitionIndex, each);
    return errors.result(what);
}

Result<void> MaintenanceClient::electLeaders(const Approved&, const Partitions& partitions, bool unclean) {
    const QString what = Attempt::tr("elect leaders");
    PartitionErrors errors(kElectionNotNeeded);
    for (qsizetype first = 0; first < partitions.size(); first += kChangesPerRequest) {
        protocol::ElectLeadersRequest request;
        request.timeoutMs = kBrokerTimeoutMs;
        request.electionType = unclean ? 1 : 0;
        for (const auto& [name, some] : partitionsByTopic(partitions.mid(first, kChangesPerRequest))) {
            auto& topic = request.topicPartitions->emplace_back();
            topic.topic = name;
            topic.partitions = some;
        }
        // Version 0 has no election type.
        const auto answer = TRY(askController<protocol::ElectLeadersResponse>(
            m_router, request, what, RequestRouter::Kind::Change, {.first = request.electionType}));
        for (const auto& topic : answer.replicaElectionResults)
            for (const auto& each : topic.partitionResult)
                errors.add(topic.topic, each.partitionId, each);
    }
    return errors.result(what);
}

std::optional<QString> MaintenanceClient::whyNotConfigurable(int broker) {
    constexpr std::int16_t kInvalidConfig = 40;
    // The request names no setting, so it is harmless even where a broker ignores validateOnly.
    protocol::IncrementalAlterConfigsRequest request;
    request.validateOnly = true;
    auto& resource = request.resources.emplace_back();
    resource.resourceType = resourceType(client::ResourceKind::Broker);
    resource.resourceName = std::to_string(broker);
    for (const auto& node : m_router.brokers().value_or(QList<client::Node>())) {
        if (node.id != broker)
            continue;
        const QString what = Attempt::tr("broker settings");
        const auto answer =
            m_router.at<protocol::IncrementalAlterConfigsResponse>({node.host, node.port}, request, what);
        if (answer && !answer->responses.empty() && answer->responses.front().errorCode == kInvalidConfig)
            return errorIn(what, answer->responses.front()).error().why;
    }
    return std::nullopt;
}

Result<void> MaintenanceClient::alterTopics(const Approved&,
                                            const QMap<QString, QList<client::ConfigChange>>& changes) {
    const auto all = changes.keys();
    for (qsizetype first = 0; first < all.size(); first += kChangesPerRequest) {
        protocol::IncrementalAlterConfigsRequest request;
        for (const auto& topic : all.mid(first, kChangesPerRequest)) {
            auto& resource = request.resources.emplace_back();
            resource.resourceType = resourceType(client::ResourceKind::Topic);
            resource.resourceName = topic.toStdString();
            for (const auto& change : changes[topic]) {
                auto& config = resource.configs.emplace_back();
                config.name = change.name.toStdString();
                config.configOperation = change.op == client::ConfigChange::Op::Reset ? 1 : 0;
                config.value = change.value.toStdString();
            }
        }
        const auto answer =
            TRY(asStep(first == 0, m_router.any<protocol::IncrementalAlterConfigsResponse>(
                                       request, Attempt::tr("configure topics"), {}, RequestRouter::Kind::Change)));
        const bool allRefused = std::ranges::all_of(answer.responses, [](const auto& each) {
            return each.errorCode != 0 && wasTurnedDown(kafkaError({}, each.errorCode));
        });
        for (const auto& each : answer.responses)
            TRY(asStep(first == 0 && allRefused, errorIn(QString::fromStdString(each.resourceName), each)));
    }
    return {};
}

} // namespace models::wire
