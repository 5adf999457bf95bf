// What a session asks every second: metadata and offsets. Groups: wire_groups.cpp.
#include "embedded-broker/protocol/messages/list_offsets_request.h"
#include "embedded-broker/protocol/messages/list_offsets_response.h"
#include "embedded-broker/protocol/messages/metadata_request.h"
#include "embedded-broker/protocol/messages/metadata_response.h"
#include "models/base/reason.h"
#include "models/wire/conversions.h"
#include "models/wire/kafka_error.h"
#include "models/wire/promised.h"

namespace models::wire {
namespace {

QString toText(const std::string& utf8) {
    return QString::fromStdString(utf8);
}
QString toText(const std::optional<std::string>& utf8) {
    return utf8 ? QString::fromStdString(*utf8) : QString();
}

} // namespace

client::ClusterMetadata metadataOf(const protocol::MetadataResponse& answer) {
    client::ClusterMetadata metadata;
    metadata.clusterId = toText(answer.clusterId);
    metadata.withTopicIds = true;
    for (const auto& from : answer.brokers)
        metadata.brokers.append({from.nodeId, toText(from.host), from.port, toText(from.rack)});
    std::sort(metadata.brokers.begin(), metadata.brokers.end(), [](const auto& a, const auto& b) { return a.id < b.id; });
    metadata.topics.reserve(static_cast<qsizetype>(answer.topics.size()));
    for (const auto& from : answer.topics) {
        client::TopicState topic;
        topic.name = toText(from.name);
        topic.topicId = from.topicId.isZero() ? QString() : toText(from.topicId.toString());
        topic.internal = from.isInternal;
        if (from.errorCode != 0)
            topic.error = kafkaError(topic.name, from.errorCode);
        topic.partitions.reserve(static_cast<qsizetype>(from.partitions.size()));
        for (const auto& each : from.partitions) {
            client::PartitionState partition;
            partition.partition = each.partitionIndex;
            partition.leader = each.leaderId;
            partition.replicas = QList<int>(each.replicaNodes.begin(), each.replicaNodes.end());
            partition.inSync = QList<int>(each.isrNodes.begin(), each.isrNodes.end());
            std::sort(partition.inSync.begin(), partition.inSync.end());
            topic.partitions.append(std::move(partition));
        }
        std::sort(topic.partitions.begin(), topic.partitions.end(), [](const auto& a, const auto& b) { return a.partition < b.partition; });
        metadata.topics.append(std::move(topic));
    }
    std::sort(metadata.topics.begin(), metadata.topics.end(), [](const auto& a, const auto& b) { return a.name < b.name; });
    return metadata;
}

QList<client::OffsetResult> offsetsIn(const protocol::ListOffsetsResponse& answer) {
    QList<client::OffsetResult> all;
    for (const auto& topic : answer.topics) {
        const QString name = toText(topic.name);
        for (const auto& partition : topic.partitions) {
            client::OffsetResult each;
            each.partition = {name, partition.partitionIndex};
            if (partition.errorCode != 0)
                each.error = kafkaError(QStringLiteral("%1-%2").arg(name).arg(partition.partitionIndex), partition.errorCode);
            else
                each.offset = partition.offset;
            each.timestampMs = partition.timestamp;
            all.append(std::move(each));
        }
    }
    return all;
}

client::Answer<client::ClusterMetadata> WireClient::metadata(const Address& broker, RequestTimeout patience) {
    protocol::MetadataRequest request;
    request.topics = std::nullopt; // all
    request.allowAutoTopicCreation = false;
    using Response = protocol::MetadataResponse;
    return answered<Response>(
        *m_runtime, broker, std::move(request), Attempt::tr("metadata"), patience, {},
        [](const Response& answer) -> Result<client::ClusterMetadata> { return metadataOf(answer); });
}

client::Answer<client::ClusterMetadata> WireClient::brokers(const Address& broker, RequestTimeout patience) {
    protocol::MetadataRequest request;
    request.topics.emplace(); // In version 0, an empty list would stand for all topics.
    request.allowAutoTopicCreation = false;
    using Response = protocol::MetadataResponse;
    return answered<Response>(
        *m_runtime, broker, std::move(request), Attempt::tr("metadata"), patience, {.first = 1},
        [](const Response& answer) -> Result<client::ClusterMetadata> { return metadataOf(answer); });
}

protocol::ListOffsetsRequest offsetsRequest(const QList<client::OffsetQuery>& queries,
                                            std::chrono::milliseconds timeout, bool committed) {
    protocol::ListOffsetsRequest request;
    request.replicaId = -1;
    request.isolationLevel = committed ? 1 : 0;
    request.timeoutMs = static_cast<std::int32_t>(timeout.count());
    QHash<QString, std::size_t> topics;
    for (const auto& query : queries) {
        if (!topics.contains(query.partition.topic)) {
            topics.insert(query.partition.topic, request.topics.size());
            request.topics.emplace_back().name = query.partition.topic.toStdString();
        }
        auto& partition = request.topics[topics.value(query.partition.topic)].partitions.emplace_back();
        partition.partitionIndex = query.partition.partition;
        partition.timestamp = query.at == client::OffsetAt::Earliest       ? -2
                              : query.at == client::OffsetAt::Latest       ? -1
                              : query.at == client::OffsetAt::MaxTimestamp ? -3
                                                                           : query.timestampMs;
    }
    return request;
}

Versions offsetsVersions(const QList<client::OffsetQuery>& queries) {
    const bool latestTime =
        std::ranges::any_of(queries, [](const auto& query) { return query.at == client::OffsetAt::MaxTimestamp; });
    return {.first = static_cast<std::int16_t>(latestTime ? 7 : 1)};
}

client::Answer<QList<client::OffsetResult>> WireClient::listOffsets(const Address& broker,
                                                                    const QList<client::OffsetQuery>& queries,
                                                                    RequestTimeout patience, bool committed) {
    using Response = protocol::ListOffsetsResponse;
    return answered<Response>(
        *m_runtime, broker, offsetsRequest(queries, patience, committed), Attempt::tr("list offsets"), patience,
        offsetsVersions(queries),
        [](const Response& answer) -> Result<QList<client::OffsetResult>> { return offsetsIn(answer); });
}

} // namespace models::wire
