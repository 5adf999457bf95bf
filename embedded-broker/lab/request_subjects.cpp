#include "embedded-broker/lab/request_subjects.h"

#include "embedded-broker/metadata/metadata_image.h"
#include "embedded-broker/protocol/messages/add_offsets_to_txn_request.h"
#include "embedded-broker/protocol/messages/add_partitions_to_txn_request.h"
#include "embedded-broker/protocol/messages/consumer_group_heartbeat_request.h"
#include "embedded-broker/protocol/messages/fetch_request.h"
#include "embedded-broker/protocol/messages/find_coordinator_request.h"
#include "embedded-broker/protocol/messages/heartbeat_request.h"
#include "embedded-broker/protocol/messages/join_group_request.h"
#include "embedded-broker/protocol/messages/leave_group_request.h"
#include "embedded-broker/protocol/messages/list_offsets_request.h"
#include "embedded-broker/protocol/messages/metadata_request.h"
#include "embedded-broker/protocol/messages/offset_commit_request.h"
#include "embedded-broker/protocol/messages/offset_fetch_request.h"
#include "embedded-broker/protocol/messages/produce_request.h"
#include "embedded-broker/protocol/messages/share_acknowledge_request.h"
#include "embedded-broker/protocol/messages/share_fetch_request.h"
#include "embedded-broker/protocol/messages/share_group_heartbeat_request.h"
#include "embedded-broker/protocol/messages/streams_group_heartbeat_request.h"
#include "embedded-broker/protocol/messages/sync_group_request.h"
#include "embedded-broker/protocol/messages/txn_offset_commit_request.h"
#include "embedded-broker/replication/fetch_session_cache.h"
#include "embedded-broker/replication/replica_manager.h"
#include "embedded-broker/share/share_manager.h"

#include <algorithm>
#include <set>

namespace broker::lab {
namespace {

std::string_view resolvedTopicName(const handlers::BrokerContext& broker, std::string_view name, const Uuid& id) {
    const auto* topic = id != Uuid{} ? broker.image->topic(id) : nullptr;
    return topic != nullptr ? std::string_view(topic->name) : name;
}

bool selectsPartition(const faults::Selector& selector, std::string_view topic, PartitionIndex index) {
    return faults::matchesGlob(selector.topic, topic) && (!selector.partition || *selector.partition == index);
}

class SubjectReader {
public:
    explicit SubjectReader(const handlers::BrokerContext& broker)
        : m_broker(broker) {}

    template <class Message>
    std::optional<RequestSubjects> read(const handlers::RequestContext& request) {
        const auto message = request.decode<Message>();
        if (!message)
            return std::nullopt;
        m_version = request.version();
        add(*message);
        return std::move(m_subjects);
    }

private:
    void addPartition(std::string_view topic, const Uuid& id, PartitionIndex index) {
        // No topic has a longer name, and each partition gets a copy.
        constexpr std::size_t kNameLengthMax = 249;
        m_subjects.partitions.push_back(
            {std::string(resolvedTopicName(m_broker, topic, id).substr(0, kNameLengthMax)), index});
    }

    void add(const protocol::ProduceRequest& request) {
        m_subjects.acks = request.acks;
        for (const auto& topic : request.topicData)
            for (const auto& partition : topic.partitionData)
                addPartition(topic.name, topic.topicId, partition.index);
    }

    void add(const protocol::FetchRequest& request) {
        for (const auto& topic : request.topics)
            for (const auto& partition : topic.partitions)
                addPartition(topic.topic, topic.topicId, partition.partition);
        if (request.sessionEpoch > 0)
            if (const auto session =
                    m_broker.replicas->fetchSessions().find(request.sessionId, m_broker.scheduler.now()))
                for (const auto& [key, member] : session->partitions)
                    addPartition(key.topic, key.topicId, key.partition);
        for (const auto& topic : request.forgottenTopicsData) {
            const auto name = resolvedTopicName(m_broker, topic.topic, topic.topicId);
            const std::set<PartitionIndex> indexes(topic.partitions.begin(), topic.partitions.end());
            std::erase_if(m_subjects.partitions, [&](const TopicPartition& each) {
                return each.topic == name && indexes.contains(each.partition);
            });
        }
    }

    void add(const protocol::ListOffsetsRequest& request) {
        for (const auto& topic : request.topics)
            for (const auto& partition : topic.partitions)
                addPartition(topic.name, {}, partition.partitionIndex);
    }

    void add(const protocol::MetadataRequest& request) {
        m_subjects.allTopics = !request.topics || (m_version == 0 && request.topics->empty());
        if (request.topics)
            for (const auto& topic : *request.topics)
                addPartition(topic.name.value_or(""), topic.topicId, -1);
    }

    void add(const protocol::FindCoordinatorRequest& request) {
        if (request.keyType == 0)
            m_subjects.groups = m_version < 4 ? std::vector{request.key} : request.coordinatorKeys;
    }

    void add(const protocol::OffsetFetchRequest& request) {
        if (m_version < 8) {
            m_subjects.groups.push_back(request.groupId);
            m_subjects.allTopics = !request.topics;
        }
        if (request.topics)
            for (const auto& topic : *request.topics)
                for (const PartitionIndex index : topic.partitionIndexes)
                    addPartition(topic.name, {}, index);
        for (const auto& group : request.groups) {
            m_subjects.groups.push_back(group.groupId);
            m_subjects.allTopics = m_subjects.allTopics || !group.topics;
            if (group.topics)
                for (const auto& topic : *group.topics)
                    for (const PartitionIndex index : topic.partitionIndexes)
                        addPartition(topic.name, topic.topicId, index);
        }
    }

    void add(const protocol::AddPartitionsToTxnRequest& request) {
        for (const auto& topic : request.v3AndBelowTopics)
            for (const PartitionIndex index : topic.partitions)
                addPartition(topic.name, {}, index);
        for (const auto& transaction : request.transactions)
            for (const auto& topic : transaction.topics)
                for (const PartitionIndex index : topic.partitions)
                    addPartition(topic.name, {}, index);
    }

    void add(const protocol::ShareFetchRequest& request) {
        m_subjects.groups.push_back(request.groupId.value_or(""));
        std::set<share::TopicIdPartition> partitions;
        if (request.shareSessionEpoch > 0 && m_broker.shares != nullptr)
            if (const auto session =
                    m_broker.shares->sessions().find({request.groupId.value_or(""), request.memberId.value_or("")}))
                for (const auto& [id, member] : session->partitions)
                    partitions.insert(id);
        for (const auto& topic : request.forgottenTopicsData)
            for (const PartitionIndex index : topic.partitions)
                partitions.erase({topic.topicId, index});
        for (const auto& topic : request.topics)
            for (const auto& partition : topic.partitions)
                partitions.insert({topic.topicId, partition.partitionIndex});
        for (const auto& id : partitions)
            addPartition({}, id.topicId, id.partition);
    }

    void add(const protocol::ShareAcknowledgeRequest& request) {
        m_subjects.groups.push_back(request.groupId.value_or(""));
        for (const auto& topic : request.topics)
            for (const auto& partition : topic.partitions)
                addPartition({}, topic.topicId, partition.partitionIndex);
    }

    /// A request to a group; commits also have topics.
    template <class Message>
    void add(const Message& request) {
        m_subjects.groups.push_back(request.groupId);
        if constexpr (requires { request.topics; })
            for (const auto& topic : request.topics)
                for (const auto& partition : topic.partitions)
                    addPartition(topic.name, topic.topicId, partition.partitionIndex);
    }

    const handlers::BrokerContext& m_broker;
    std::int16_t m_version = 0;
    RequestSubjects m_subjects;
};

} // namespace

bool isClientRule(const faults::Rule& rule, NodeId self) {
    using faults::Verb;
    const auto& brokers = rule.selector.brokers;
    if (!brokers.empty() && std::ranges::find(brokers, self) == brokers.end())
        return false;
    if (rule.verb == Verb::Cut || rule.verb == Verb::Delay || rule.verb == Verb::Bandwidth)
        return rule.nodes.empty() && rule.peers.empty();
    return rule.verb == Verb::Disconnect || rule.verb == Verb::Error || rule.verb == Verb::LoseResponse ||
           rule.verb == Verb::Hold || rule.verb == Verb::Crash;
}

bool selectsClient(const faults::Selector& selector, const handlers::Origin& origin, std::string_view clientId) {
    return faults::matchesGlob(selector.client, clientId) &&
           (selector.user.empty() || origin.principal == "User:" + selector.user);
}

std::uint16_t advertisedPortOf(const handlers::BrokerContext& broker, const handlers::Origin& origin) {
    if (const auto* self = broker.image->broker(broker.settings.nodeId))
        for (const auto& endpoint : self->endpoints)
            if (endpoint.listener == origin.listener)
                return endpoint.port;
    return 0;
}

std::optional<RequestSubjects> subjectsOf(const handlers::BrokerContext& broker,
                                          const handlers::RequestContext& request) {
    SubjectReader reader(broker);
    switch (request.apiKey()) {
    case protocol::AddOffsetsToTxnRequest::kApiKey:
        return reader.read<protocol::AddOffsetsToTxnRequest>(request);
    case protocol::AddPartitionsToTxnRequest::kApiKey:
        return reader.read<protocol::AddPartitionsToTxnRequest>(request);
    case protocol::ConsumerGroupHeartbeatRequest::kApiKey:
        return reader.read<protocol::ConsumerGroupHeartbeatRequest>(request);
    case protocol::FetchRequest::kApiKey:
        return reader.read<protocol::FetchRequest>(request);
    case protocol::FindCoordinatorRequest::kApiKey:
        return reader.read<protocol::FindCoordinatorRequest>(request);
    case protocol::HeartbeatRequest::kApiKey:
        return reader.read<protocol::HeartbeatRequest>(request);
    case protocol::JoinGroupRequest::kApiKey:
        return reader.read<protocol::JoinGroupRequest>(request);
    case protocol::LeaveGroupRequest::kApiKey:
        return reader.read<protocol::LeaveGroupRequest>(request);
    case protocol::ListOffsetsRequest::kApiKey:
        return reader.read<protocol::ListOffsetsRequest>(request);
    case protocol::MetadataRequest::kApiKey:
        return reader.read<protocol::MetadataRequest>(request);
    case protocol::OffsetCommitRequest::kApiKey:
        return reader.read<protocol::OffsetCommitRequest>(request);
    case protocol::OffsetFetchRequest::kApiKey:
        return reader.read<protocol::OffsetFetchRequest>(request);
    case protocol::ProduceRequest::kApiKey:
        return reader.read<protocol::ProduceRequest>(request);
    case protocol::ShareAcknowledgeRequest::kApiKey:
        return reader.read<protocol::ShareAcknowledgeRequest>(request);
    case protocol::ShareFetchRequest::kApiKey:
        return reader.read<protocol::ShareFetchRequest>(request);
    case protocol::ShareGroupHeartbeatRequest::kApiKey:
        return reader.read<protocol::ShareGroupHeartbeatRequest>(request);
    case protocol::StreamsGroupHeartbeatRequest::kApiKey:
        return reader.read<protocol::StreamsGroupHeartbeatRequest>(request);
    case protocol::SyncGroupRequest::kApiKey:
        return reader.read<protocol::SyncGroupRequest>(request);
    case protocol::TxnOffsetCommitRequest::kApiKey:
        return reader.read<protocol::TxnOffsetCommitRequest>(request);
    default:
        return RequestSubjects{};
    }
}

bool selectsSubjects(const faults::Rule& rule, const RequestSubjects& subjects) {
    const auto& selector = rule.selector;
    if (rule.verb == faults::Verb::LoseResponse && subjects.acks == 0)
        return false;
    if (rule.verb == faults::Verb::Error && subjects.acks != -1 && faults::needsAcksAll(rule))
        return false;
    const auto inGroup = [&selector](const std::string& group) { return faults::matchesGlob(selector.group, group); };
    if (!selector.group.empty() && std::ranges::none_of(subjects.groups, inGroup))
        return false;
    // A Metadata request for no topic has no place for a topic's error.
    const bool needsTopic = rule.verb == faults::Verb::Error && rule.api == protocol::MetadataRequest::kApiKey &&
                            rule.error != protocol::KafkaError::RebootstrapRequired;
    if (subjects.allTopics || (selector.topic.empty() && !selector.partition && !needsTopic))
        return true;
    return std::ranges::any_of(subjects.partitions, [&selector](const TopicPartition& each) {
        return selectsPartition(selector, each.topic, each.partition);
    });
}

handlers::InjectedError injectedErrorOf(const faults::Rule& rule, const handlers::BrokerContext& broker) {
    return {.error = rule.error,
            .after = rule.timing == faults::ErrorTiming::After,
            .concernsPartition =
                [selector = rule.selector, &broker](const handlers::NamedPartition& partition) {
                    return selectsPartition(selector, resolvedTopicName(broker, partition.topic, partition.topicId),
                                            partition.index);
                },
            .concernsGroup =
                [glob = rule.selector.group](std::string_view group) { return faults::matchesGlob(glob, group); }};
}

} // namespace broker::lab
