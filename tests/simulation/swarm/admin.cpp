#include "tests/simulation/swarm/admin.h"

#include "embedded-broker/protocol/messages/alter_partition_reassignments_request.h"
#include "embedded-broker/protocol/messages/alter_partition_reassignments_response.h"
#include "embedded-broker/protocol/messages/alter_replica_log_dirs_request.h"
#include "embedded-broker/protocol/messages/alter_replica_log_dirs_response.h"
#include "embedded-broker/protocol/messages/create_topics_request.h"
#include "embedded-broker/protocol/messages/create_topics_response.h"
#include "embedded-broker/protocol/messages/delete_records_request.h"
#include "embedded-broker/protocol/messages/delete_records_response.h"
#include "embedded-broker/protocol/messages/delete_topics_request.h"
#include "embedded-broker/protocol/messages/delete_topics_response.h"
#include "embedded-broker/protocol/messages/describe_cluster_request.h"
#include "embedded-broker/protocol/messages/describe_cluster_response.h"
#include "embedded-broker/protocol/messages/describe_quorum_request.h"
#include "embedded-broker/protocol/messages/describe_quorum_response.h"
#include "embedded-broker/protocol/messages/incremental_alter_configs_request.h"
#include "embedded-broker/protocol/messages/incremental_alter_configs_response.h"
#include "embedded-broker/protocol/messages/list_partition_reassignments_request.h"
#include "embedded-broker/protocol/messages/list_partition_reassignments_response.h"
#include "embedded-broker/protocol/messages/update_features_request.h"
#include "embedded-broker/protocol/messages/update_features_response.h"

#include <fmt/ranges.h>

namespace tests::swarm {

namespace {

std::string namesakeOf(std::string topic) {
    topic.front() = static_cast<char>(std::toupper(topic.front()));
    return topic;
}

} // namespace

Admin::Admin(Stage& shared)
    : Client(shared, Line{"client", {{"kind", "admin"}, {"timeout", "2000"}}}, 99) {}

Async<> Admin::main() {
    co_return true;
}

Async<> Admin::createTopics() {
    m_waitsFor = "its topics and settings";
    for (const auto& [topic, rules] : stage.history.topics)
        co_await create(topic);
    co_return true;
}

Async<> Admin::setUp() {
    co_await createTopics();
    if (std::ranges::any_of(stage.plan.clients, [](const Line& each) { return each.word("kind") == "queue"; }))
        co_await configureQueue();
    if (stage.plan.cluster.number("dynamicQuorum") != 0)
        co_await setFeature("kraft.version", 1);
    if (stage.plan.cluster.number("oldTransactions") != 0)
        co_await setFeature("transaction.version", 0);
    // The group's settings must reach every broker before the first fault.
    co_return co_await sleep(milliseconds(100));
}

Async<> Admin::create(std::string topic) {
    protocol::CreateTopicsRequest request;
    request.timeoutMs = timeoutMs();
    auto& asked = request.topics.emplace_back();
    asked.name = topic;
    asked.numPartitions = stage.partitions();
    asked.replicationFactor = -1;
    const auto set = [&asked](const char* name, std::string value) {
        asked.configs.emplace_back().name = name;
        asked.configs.back().value = std::move(value);
    };
    const TopicRules& rules = stage.history.topics.at(topic);
    set("cleanup.policy", rules.compacted ? "compact" : "delete");
    set("retention.ms", std::to_string(rules.retentionMs));
    set("delete.retention.ms", std::to_string(rules.tombstoneMs));
    for (;;) {
        const auto answer = co_await call<protocol::CreateTopicsResponse>(anyNode(), request, 7);
        const auto error =
            answer ? static_cast<KafkaError>(answer->topics.at(0).errorCode) : KafkaError::NetworkException;
        if (error == KafkaError::None || error == KafkaError::TopicAlreadyExists)
            co_return true;
        if (error == KafkaError::InvalidTopicException) { // The namesake from recreate() is in the way.
            protocol::DeleteTopicsRequest deletion;
            deletion.timeoutMs = timeoutMs();
            deletion.topics.emplace_back().name = namesakeOf(topic);
            if (co_await call<protocol::DeleteTopicsResponse>(anyNode(), deletion, 6))
                continue;
        }
        co_await backOff();
    }
}

Async<> Admin::configureQueue() {
    constexpr std::int8_t kGroupResource = 32;
    protocol::IncrementalAlterConfigsRequest request;
    auto& resource = request.resources.emplace_back();
    resource.resourceType = kGroupResource;
    resource.resourceName = "queue";
    resource.configs.emplace_back().name = "share.auto.offset.reset";
    resource.configs.back().value = stage.plan.cluster.word("queueFrom", "earliest");
    resource.configs.emplace_back().name = "share.isolation.level";
    resource.configs.back().value = stage.history.queueCommittedOnly ? "read_committed" : "read_uncommitted";
    if (resource.configs.front().value == "earliest")
        for (int partition = 0; partition < stage.partitions(); ++partition)
            stage.history.queueSince[partition] = {};
    for (;;) {
        const auto answer = co_await call<protocol::IncrementalAlterConfigsResponse>(anyNode(), request, 1);
        if (answer && answer->responses.at(0).errorCode == 0)
            co_return true;
        co_await backOff();
    }
}

Async<> Admin::setFeature(std::string feature, int level) {
    constexpr std::int8_t kUpgrade = 1;
    constexpr std::int8_t kSafeDowngrade = 2;
    protocol::UpdateFeaturesRequest request;
    auto& update = request.featureUpdates.emplace_back();
    update.feature = std::move(feature);
    update.maxVersionLevel = static_cast<std::int16_t>(level);
    update.upgradeType = level == 0 ? kSafeDowngrade : kUpgrade;
    for (;;) {
        const auto answer = co_await call<protocol::UpdateFeaturesResponse>(anyNode(), request, 2);
        if (errorOf(answer) == KafkaError::None)
            co_return true;
        co_await backOff();
    }
}

Async<> Admin::reassign(std::string topic, int partition, std::optional<std::vector<int>> replicas) {
    const auto open = stage.openReassignments.emplace(std::pair(topic, partition), replicas);
    protocol::AlterPartitionReassignmentsRequest request;
    request.topics.emplace_back().name = std::move(topic);
    request.topics.back().partitions.emplace_back().partitionIndex = partition;
    request.topics.back().partitions.back().replicas = std::move(replicas);
    const auto answer = co_await call<protocol::AlterPartitionReassignmentsResponse>(anyNode(), request, 1);
    if (errorOf(answer) == KafkaError::None)
        stage.openReassignments.erase(open);
    co_return answer.has_value();
}

Async<> Admin::moveToDirectory(int node, std::string topic, int partition, std::string directory) {
    protocol::AlterReplicaLogDirsRequest request;
    request.dirs.emplace_back().path = std::move(directory);
    request.dirs.back().topics.emplace_back().name = std::move(topic);
    request.dirs.back().topics.back().partitions.push_back(partition);
    const auto answer = co_await call<protocol::AlterReplicaLogDirsResponse>(node, request, 2);
    co_return answer.has_value();
}

Async<> Admin::recreate(std::string topic) {
    const Route old = co_await route(topic, 0);
    protocol::DeleteTopicsRequest request;
    request.timeoutMs = timeoutMs();
    request.topics.emplace_back().topicId = old.place.topicId;
    for (;;) {
        const auto answer = co_await call<protocol::DeleteTopicsResponse>(anyNode(), request, 6);
        const auto error =
            answer ? static_cast<KafkaError>(answer->responses.at(0).errorCode) : KafkaError::NetworkException;
        if (error == KafkaError::None || error == KafkaError::UnknownTopicId)
            break;
        co_await backOff();
    }
    forgetRoutes();
    if (stage.plan.cluster.word("disk", "linux") != "linux") { // For a while, another topic takes its directories.
        protocol::CreateTopicsRequest creation;
        creation.timeoutMs = timeoutMs();
        auto& namesake = creation.topics.emplace_back();
        namesake.name = namesakeOf(topic);
        namesake.numPartitions = stage.partitions();
        namesake.replicationFactor = -1;
        co_await call<protocol::CreateTopicsResponse>(anyNode(), creation, 7);
    }
    co_return co_await create(topic);
}

Async<> Admin::deleteRecords(std::string topic, int partition) {
    forgetRoutes();
    const Route to = co_await route(topic, partition);
    // It stays below the first transactional record, because Kafka does not protect a transaction from this request.
    Offset before = 0;
    for (const auto& [id, write] : stage.history.writes) {
        if (write.place == to.place && write.transaction != 0)
            break;
        if (write.place == to.place && write.outcome == Outcome::Done && between(0, 2) == 0)
            before = write.offset + between(0, 1);
    }
    Offset& highest = stage.history.deletedBefore[to.place];
    highest = std::max(highest, before);
    protocol::DeleteRecordsRequest request;
    request.timeoutMs = timeoutMs();
    request.topics.emplace_back().name = topic;
    request.topics.back().partitions.emplace_back().partitionIndex = partition;
    request.topics.back().partitions.back().offset = before;
    trace("deletes {}-{} before {}", topic, partition, before);
    const auto answer = co_await call<protocol::DeleteRecordsResponse>(to.node, request, 2);
    co_return answer.has_value();
}

Async<> Admin::quorumIsWhole() {
    protocol::DescribeQuorumRequest request;
    request.topics.emplace_back().topicName = "__cluster_metadata";
    request.topics.back().partitions.emplace_back();
    const auto answer = co_await call<protocol::DescribeQuorumResponse>(anyNode(), request, 2);
    m_waitsFor = "a leader of the quorum";
    if (errorOf(answer) != KafkaError::None || answer->topics.at(0).partitions.at(0).errorCode != 0)
        co_return false;
    const auto& quorum = answer->topics[0].partitions[0];
    for (int node = 1; stage.nodes.isVoter(node); ++node) {
        m_waitsFor = fmt::format("node {} to vote", node);
        if (std::ranges::none_of(quorum.currentVoters, [&](const auto& voter) {
                return voter.replicaId == node && voter.logEndOffset >= quorum.highWatermark;
            }))
            co_return false;
    }
    protocol::DescribeClusterRequest description;
    description.endpointType = 2; // A client with bootstrap.controllers asks this first.
    m_waitsFor = "the active controller to list the voters";
    const auto listed =
        co_await call<protocol::DescribeClusterResponse>(kControllerOf + quorum.leaderId, description, 1);
    co_return errorOf(listed) == KafkaError::None && listed->brokers.size() == quorum.currentVoters.size();
}

Async<> Admin::replicasAreInSync() {
    const protocol::ListPartitionReassignmentsRequest request;
    const auto moving = co_await call<protocol::ListPartitionReassignmentsResponse>(anyNode(), request, 0);
    const bool described = co_await refresh();
    for (const auto& [topic, view] : topics) {
        for (const auto& [index, partition] : view.partitions) {
            m_waitsFor = fmt::format("{}-{}, which has the leader {} and {} of {} in sync", topic, index,
                                     partition.leader, partition.isr, partition.replicas);
            if (partition.leader <= 0 || partition.isr.size() < partition.replicas.size())
                co_return false;
        }
    }
    m_waitsFor = "reassignments";
    co_return described&& errorOf(moving) == KafkaError::None && moving->topics.empty();
}

Async<> Admin::awaitHealth() {
    for (;;) {
        bool healthy = co_await quorumIsWhole();
        if (healthy)
            healthy = co_await replicasAreInSync();
        if (healthy)
            co_return true;
        co_await backOff();
    }
}

Async<> Admin::readWhole(std::string topic, int partition, bool committedOnly) {
    for (;; forgetRoutes()) {
        m_waitsFor = fmt::format("a leader of {}-{}", topic, partition);
        const Route to = co_await route(topic, partition);
        const Instant begin = stage.now();
        const auto start = co_await listOffset(to, kEarliest);
        const auto end = co_await listOffset(to, kLatest);
        Read read{to.place, to.node, committedOnly, start.value_or(0), start.value_or(0), start.value_or(0)};
        read.begin = begin;
        read.end = stage.now();
        read.whole = true;
        // Even an empty log is fetched. ListOffsets names the topic, so only a fetch proves that it was not recreated.
        for (bool fetched = start && end; fetched;) {
            const Offset from = read.next;
            const auto highWatermark = co_await fetch(read, from);
            m_waitsFor = fmt::format("offset {} of {}-{} from broker {}, {}", from, topic, partition, to.node,
                                     !highWatermark  ? protocol::name(highWatermark.error())
                                     : committedOnly ? "behind an open transaction"
                                                     : "below the high watermark");
            fetched = highWatermark.has_value();
            if (fetched && read.next >= *end) {
                stage.history.reads.push_back(std::move(read));
                co_return true;
            }
            if (fetched && read.next == from)
                co_await backOff();
        }
        co_await backOff();
    }
}

Async<> Admin::readEverything() {
    forgetRoutes();
    for (const auto& [topic, rules] : stage.history.topics) {
        for (int partition = 0; partition < stage.partitions(); ++partition) {
            co_await readWhole(topic, partition, false);
            if (!stage.history.transactions.empty() || rules.compacted)
                co_await readWhole(topic, partition, true);
        }
    }
    std::set<std::string> groups;
    for (const auto& [id, commit] : stage.history.commits)
        groups.insert(commit.group);
    for (const auto& group : groups) {
        m_waitsFor = "the offsets of " + group;
        for (bool fetched = false; !fetched;) {
            const int coordinator = co_await findCoordinator(group, false);
            fetched = co_await fetchOffsets(coordinator, group, stage.now());
            if (!fetched)
                co_await backOff();
        }
    }
    co_return true;
}

} // namespace tests::swarm
