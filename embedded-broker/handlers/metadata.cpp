// Metadata (3): who leads what, where. Creates what it is asked for when it may.

#include "embedded-broker/handlers/access.h"
#include "embedded-broker/handlers/injected_errors.h"
#include "embedded-broker/handlers/register.h"
#include "embedded-broker/handlers/topic_answers.h"
#include "embedded-broker/protocol/kafka_error.h"
#include "embedded-broker/protocol/messages/metadata_request.h"
#include "embedded-broker/protocol/messages/metadata_response.h"

#include <algorithm>
#include <map>
#include <set>

namespace broker::handlers {

namespace {

using protocol::KafkaError;
using protocol::MetadataRequest;
using protocol::MetadataResponse;
using Topic = MetadataResponse::MetadataResponseTopic;

/// A leader whose process is dead is being replaced: the answer waits this long for the election.
constexpr Duration kElectionWait = milliseconds(50);
/// A topic being created is there within milliseconds: worth a wait, where the client would ask again only after its backoff.
constexpr Duration kCreationWait = milliseconds(250);
constexpr std::size_t kPartitionsOnTheLoopMax = 2000; ///< a millisecond or two
constexpr int kAnswersInPoolMax = 4; ///< each takes megabytes; on the loop, a connection's own limits apply

bool knownDead(const BrokerContext& broker, NodeId id) {
    return id != broker.settings.nodeId && broker.peers != nullptr && broker.peers->knownDead(id);
}

Topic topicError(KafkaError error, std::optional<std::string> name, const Uuid& id = {}) {
    Topic topic;
    topic.errorCode = protocol::code(error);
    topic.name = std::move(name);
    topic.topicId = id;
    topic.isInternal = topic.name && isInternalTopic(*topic.name);
    return topic;
}

/// The partitions of a response, from facts that no longer change: any thread may fill them in.
class PartitionFiller {
public:
    PartitionFiller(const BrokerContext& broker, const std::string& listener, std::int16_t version)
        : m_image(broker.image)
        , m_unreadable(broker.unreadableLogs.all())
        , m_version(version) {
        for (const auto& [id, registered] : m_image->brokers()) {
            const bool dead = knownDead(broker, id);
            const bool listens = aliveEndpoint(*m_image, id, listener) != nullptr;
            const auto asLeader = dead || registered->fenced ? KafkaError::LeaderNotAvailable
                                  : listens                  ? KafkaError::None
                                  : version >= 6             ? KafkaError::ListenerNotFound
                                                             : KafkaError::LeaderNotAvailable;
            m_brokers.emplace(id, BrokerState{listens && !dead, asLeader});
        }
    }

    /// The response's topic at `index` is `topic`.
    void add(std::size_t index, const metadata::TopicImage& topic) {
        m_topics.emplace_back(index, &topic);
        m_partitions += topic.partitions.size();
    }
    [[nodiscard]] std::size_t partitions() const { return m_partitions; }

    void fill(MetadataResponse& response) const {
        for (const auto& [index, topic] : m_topics) {
            auto& partitions = response.topics[index].partitions;
            partitions.resize(topic->partitions.size());
            for (std::size_t i = 0; i < partitions.size(); ++i) {
                partitions[i].partitionIndex = static_cast<std::int32_t>(i);
                describe(*topic->partitions[i], partitions[i]);
            }
            // Such a partition serves none of its groups or transactions, and health checks look for missing leaders.
            for (const auto& tp : m_unreadable) {
                if (tp.topic != topic->name || tp.partition >= std::ssize(partitions))
                    continue;
                auto& partition = partitions[static_cast<std::size_t>(tp.partition)];
                partition.errorCode = protocol::code(KafkaError::LeaderNotAvailable);
                partition.leaderId = metadata::kNoLeader;
            }
        }
    }

private:
    struct BrokerState {
        bool listens = false;
        KafkaError asLeader = KafkaError::LeaderNotAvailable;
    };

    [[nodiscard]] BrokerState stateOf(NodeId id) const {
        const auto found = m_brokers.find(id);
        return found == m_brokers.end() ? BrokerState{} : found->second;
    }

    void describe(const metadata::PartitionState& state, Topic::MetadataResponsePartition& partition) const {
        const auto error = stateOf(state.leader).asLeader;
        partition.errorCode = protocol::code(error);
        partition.leaderId = error == KafkaError::None ? state.leader : metadata::kNoLeader;
        partition.leaderEpoch = state.leaderEpoch;
        partition.replicaNodes = state.replicas;
        partition.isrNodes = state.isr;
        for (const NodeId replica : state.replicas)
            if (!stateOf(replica).listens)
                partition.offlineReplicas.push_back(replica);
        if (m_version == 0 && !partition.offlineReplicas.empty()) { // Its clients expect an address for every replica.
            const auto offline = [this](NodeId replica) { return !stateOf(replica).listens; };
            std::erase_if(partition.replicaNodes, offline);
            std::erase_if(partition.isrNodes, offline);
            if (error == KafkaError::None)
                partition.errorCode = protocol::code(KafkaError::ReplicaNotAvailable);
        }
    }

    metadata::ImagePtr m_image; ///< owns the topics
    std::set<TopicPartition> m_unreadable;
    std::int16_t m_version;
    std::map<NodeId, BrokerState> m_brokers;
    std::vector<std::pair<std::size_t, const metadata::TopicImage*>> m_topics;
    std::size_t m_partitions = 0;
};

/// True when `image` names a leader whose process this broker knows to be dead.
bool namesDeadLeader(const BrokerContext& broker, const metadata::TopicImage& topic) {
    for (const auto& partition : topic.partitions)
        if (partition->leader != metadata::kNoLeader && knownDead(broker, partition->leader))
            return true;
    return false;
}

/// Kafka answers each topic once, however often it is named. An entry with an id is looked up by the id alone.
void dropRepeatedTopics(std::vector<MetadataRequest::MetadataRequestTopic>& topics) {
    if (topics.size() < 2)
        return;
    std::set<Uuid> ids;
    std::set<std::string> names;
    std::erase_if(topics, [&](const auto& topic) {
        return topic.topicId != Uuid{} ? !ids.insert(topic.topicId).second
                                       : !names.insert(topic.name.value_or("")).second;
    });
}

class MetadataResponder {
public:
    MetadataResponder(BrokerContext& broker, Request<MetadataRequest> request)
        : m_broker(broker)
        , m_request(std::move(request))
        , m_access(broker, m_request.origin()) {
        m_all = !m_request->topics || (m_request.version() == 0 && m_request->topics->empty());
        if (!m_all)
            dropRepeatedTopics(*m_request->topics);
        m_mayCreate = (m_request.version() < 4 || m_request->allowAutoTopicCreation) && broker.settings.autoCreateTopics;
    }

    /// Names that do not exist and may be created, by this principal too.
    [[nodiscard]] std::vector<std::string> toCreate() const {
        std::vector<std::string> names;
        if (m_all || !m_mayCreate)
            return names;
        for (const auto& topic : *m_request->topics)
            if (topic.name && topic.topicId == Uuid{} && isValidTopicName(*topic.name) && m_broker.image->topic(*topic.name) == nullptr &&
                m_access.topic(Operation::Describe, *topic.name) && mayCreate(*topic.name))
                names.push_back(*topic.name);
        return names;
    }

    /// Nothing asked for has a leader known to be dead.
    [[nodiscard]] bool leadersLive() const {
        if (std::ranges::none_of(m_broker.image->brokers(),
                                 [&](const auto& each) { return knownDead(m_broker, each.first); }))
            return true;
        if (m_all) {
            for (const auto& [name, topic] : m_broker.image->topics())
                if (namesDeadLeader(m_broker, *topic))
                    return false;
            return true;
        }
        for (const auto& topic : *m_request->topics) {
            const auto* image = find(topic);
            if (image != nullptr && namesDeadLeader(m_broker, *image))
                return false;
        }
        return true;
    }

    void reply() const {
        const auto& listener = m_request.origin().listener;
        MetadataResponse response;
        for (const auto& [id, broker] : m_broker.image->brokers()) {
            const auto* endpoint = aliveEndpoint(*m_broker.image, id, listener);
            if (endpoint == nullptr || knownDead(m_broker, id))
                continue;
            auto& line = response.brokers.emplace_back();
            line.nodeId = id;
            line.host = endpoint->host;
            line.port = endpoint->port;
            line.rack = broker->rack;
        }
        response.clusterId = m_broker.settings.clusterId;
        response.controllerId = controllerForClients(m_broker);
        if (m_request->includeClusterAuthorizedOperations)
            response.clusterAuthorizedOperations =
                m_access.cluster(Operation::Describe) ? m_access.operations(security::ResourceType::Cluster, security::kClusterName) : 0;
        PartitionFiller filler(m_broker, listener, m_request.version());
        if (m_all) {
            for (const auto& [name, topic] : m_broker.image->topics())
                if (m_access.topic(Operation::Describe, name))
                    addTopic(*topic, response, filler);
        } else {
            for (const auto& asked : *m_request->topics) {
                const auto* topic = find(asked);
                const bool byId = asked.topicId != Uuid{};
                // Whether a topic exists is not said to who may not describe it; that an id does is no secret.
                if ((topic != nullptr || !byId) && !m_access.topic(Operation::Describe, byId ? topic->name : asked.name.value_or("")))
                    response.topics.push_back(topicError(KafkaError::TopicAuthorizationFailed, byId ? std::nullopt : asked.name, asked.topicId));
                else if (topic != nullptr)
                    addTopic(*topic, response, filler);
                else if (asked.topicId != Uuid{})
                    response.topics.push_back(topicError(KafkaError::UnknownTopicId, std::nullopt, asked.topicId));
                else if (!isValidTopicName(asked.name.value_or("")))
                    response.topics.push_back(topicError(KafkaError::InvalidTopicException, asked.name.value_or("")));
                else if (m_mayCreate && !mayCreate(*asked.name))
                    response.topics.push_back(topicError(KafkaError::TopicAuthorizationFailed, asked.name));
                else
                    response.topics.push_back(topicError(KafkaError::UnknownTopicOrPartition, asked.name));
            }
        }
        // A null name can only be said from version 12 on.
        if (m_request.version() < 12)
            for (auto& topic : response.topics)
                topic.name = topic.name.value_or("");
        send(std::move(response), std::move(filler));
    }

    [[nodiscard]] bool wanted() const { return m_request.wanted(); }
    void giveUp() const { m_request.nothing(); }

private:
    void addTopic(const metadata::TopicImage& image, MetadataResponse& response, PartitionFiller& filler) const {
        if (const auto error = errorInstead(m_request, {image.name, {}, -1}); error != KafkaError::None) {
            response.topics.push_back(topicError(error, image.name, image.id));
            return;
        }
        filler.add(response.topics.size(), image);
        auto& topic = response.topics.emplace_back();
        topic.name = image.name;
        topic.topicId = image.id;
        topic.isInternal = isInternalTopic(image.name);
        if (m_request->includeTopicAuthorizedOperations)
            topic.topicAuthorizedOperations = m_access.operations(security::ResourceType::Topic, image.name);
    }

    void send(MetadataResponse response, PartitionFiller filler) const {
        if (filler.partitions() <= kPartitionsOnTheLoopMax || m_broker.checkPool == nullptr ||
            m_broker.metadataAnswersInPool >= kAnswersInPoolMax) {
            filler.fill(response);
            return m_request.reply(response);
        }
        ++m_broker.metadataAnswersInPool;
        m_request.replyFromPool(
            *m_broker.checkPool, std::move(response),
            [filler = std::move(filler)](MetadataResponse& partial) { filler.fill(partial); },
            [&broker = m_broker] { --broker.metadataAnswersInPool; });
    }

    [[nodiscard]] const metadata::TopicImage* find(const MetadataRequest::MetadataRequestTopic& topic) const {
        if (topic.topicId != Uuid{})
            return m_broker.image->topic(topic.topicId);
        return topic.name ? m_broker.image->topic(*topic.name) : nullptr;
    }

    [[nodiscard]] bool mayCreate(const std::string& name) const { return m_access.cluster(Operation::Create) || m_access.topic(Operation::Create, name); }

    BrokerContext& m_broker;
    Request<MetadataRequest> m_request;
    Access m_access;
    bool m_all = false;
    bool m_mayCreate = false;
};

void handleMetadata(BrokerContext& broker, Request<MetadataRequest> request) {
    if (errorInstead(request) == KafkaError::RebootstrapRequired &&
        answeredWithInjectedError<MetadataResponse>(request))
        return;
    const auto answer = std::make_shared<MetadataResponder>(broker, std::move(request));
    const auto names = answer->toCreate();
    if (!names.empty() && broker.controllerGate != nullptr) {
        broker.controllerGate->createTopics(names);
        if (broker.likeKafka)
            return answer->reply();
        return broker.waiters.until([answer] { return answer->toCreate().empty(); }, kCreationWait, [answer](bool) { answer->reply(); });
    }
    broker.waiters.until([answer] { return answer->leadersLive(); }, kElectionWait, [answer](bool) { answer->reply(); });
}

} // namespace

void addMetadataHandler(HandlerTable& table) { table.add(handleMetadata); }

} // namespace broker::handlers
