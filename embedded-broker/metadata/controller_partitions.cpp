// Leaders and in-sync sets.

#include "embedded-broker/metadata/controller_impl.h"

#include "embedded-broker/base/log.h"
#include "embedded-broker/metadata/leader_yield.h"
#include "embedded-broker/protocol/messages/alter_partition_request.h"
#include "embedded-broker/protocol/messages/alter_partition_response.h"
#include "embedded-broker/protocol/messages/elect_leaders_request.h"
#include "embedded-broker/protocol/messages/elect_leaders_response.h"

#include <algorithm>
#include <charconv>
#include <fmt/format.h>
#include <utility>

namespace broker::metadata {

namespace {

constexpr auto kBalanceDelay = seconds(2); ///< after a preferred leader is in sync again: others may follow it
constexpr std::size_t kChangesATurn = 500; ///< a few milliseconds

bool contains(const std::vector<NodeId>& list, NodeId node) { return std::ranges::find(list, node) != list.end(); }

std::int32_t numberOr(const std::string& text, std::int32_t otherwise) {
    std::int32_t value = otherwise;
    std::from_chars(text.data(), text.data() + text.size(), value);
    return value;
}

} // namespace

std::int32_t QuorumController::Impl::minIsr(const std::string& topic) const {
    if (const auto own = state().topicConfig(topic, "min.insync.replicas"))
        return numberOr(*own, 1);
    const auto& cluster = state().config(ResourceType::Broker, "");
    if (const auto it = cluster.find("min.insync.replicas"); it != cluster.end())
        return numberOr(it->second, 1);
    const auto it = m_options.staticConfig.find("min.insync.replicas");
    return it == m_options.staticConfig.end() ? 1 : numberOr(it->second, 1);
}

PartitionChangeOptions QuorumController::Impl::changeOptions(const TopicImage& topic, const PartitionState& partition) const {
    PartitionChangeOptions options;
    options.targetIsr = partition.isr;
    options.mayLead = [this](NodeId node) {
        const BrokerImage* broker = state().broker(node);
        return broker != nullptr && broker->active();
    };
    options.registered = [this](NodeId node) { return state().broker(node) != nullptr; };
    options.minIsr = minIsr(topic.name);
    options.elrEnabled = state().feature(kElrVersionFeature) > 0;
    auto unclean = state().topicConfig(topic.name, "unclean.leader.election.enable");
    // As in Kafka, the active controller's own setting counts, not that of the partition's brokers.
    for (const ConfigMap* layer : {&state().config(ResourceType::Broker, std::to_string(m_options.nodeId)),
                                   &state().config(ResourceType::Broker, ""), &m_options.staticConfig})
        if (const auto it = layer->find("unclean.leader.election.enable"); !unclean && it != layer->end())
            unclean = it->second;
    if (unclean && *unclean == "true")
        options.election = Election::Unclean;
    return options;
}

bool QuorumController::Impl::addPartitionChanges(NodeId removed, NodeId added, bool unclean, Records& out) {
    for (const auto& [name, topic] : state().topics()) {
        std::optional<PartitionChangeOptions> ofTopic;
        for (std::size_t i = 0; i < topic->partitions.size(); ++i) {
            const PartitionState& partition = *topic->partitions[i];
            const bool loses = removed != kNoNode && (partition.leader == removed || partition.inIsr(removed) ||
                                                      (unclean && contains(partition.elr, removed)));
            const bool gains = added != kNoNode && partition.leader == kNoLeader && partition.hasReplica(added);
            if (!loses && !gains)
                continue;
            if (!ofTopic) {
                ofTopic = changeOptions(*topic, partition);
                if (unclean)
                    ofTopic->uncleanReplicas.insert(removed);
                ofTopic->mayLead = [old = std::move(ofTopic->mayLead), removed, added](NodeId node) {
                    return node != removed && (node == added || old(node));
                };
            }
            auto& options = *ofTopic;
            options.targetIsr = partition.isr;
            if (removed != kNoNode)
                std::erase(options.targetIsr, removed);
            auto change = changePartition(topic->id, static_cast<PartitionIndex>(i), partition, options);
            if (!change)
                continue;
            if (out.size() >= kChangesATurn) {
                sweepPartitionsSoon();
                return false;
            }
            out.emplace_back(std::move(*change));
        }
    }
    return true;
}

void QuorumController::Impl::sweepPartitionsSoon() {
    if (std::exchange(m_sweepPosted, true))
        return;
    m_seams.scheduler.post(guarded([this] {
        m_sweepPosted = false;
        if (active())
            sweepPartitions();
    }));
}

void QuorumController::Impl::sweepPartitions() {
    Records records;
    for (const auto& [id, broker] : state().brokers()) {
        addPartitionChanges(broker->active() ? kNoNode : id, broker->active() ? id : kNoNode, false, records);
        if (records.empty())
            continue;
        if (broker->inControlledShutdown)
            m_sessions[id].shutdownOffset = m_seams.raft.logEndOffset() + std::ssize(records) - 1;
        sweepPartitionsSoon();
        return write(std::move(records), [](bool) {}, causeOf(id));
    }
}

void QuorumController::Impl::addLeaderEpochBumps(NodeId leader, Records& out) const {
    protocol::PartitionChangeRecord record;
    record.leader = leader;
    for (const auto& [name, topic] : state().topics()) {
        record.topicId = topic->id;
        for (record.partitionId = 0; record.partitionId < std::ssize(topic->partitions); ++record.partitionId)
            if (topic->partitions[static_cast<std::size_t>(record.partitionId)]->leader == leader)
                out.emplace_back(record);
    }
}

KafkaError QuorumController::Impl::yieldLeadership(const TopicImage& topic, PartitionIndex index,
                                                   const std::vector<NodeId>& successor, Records& out) const {
    const PartitionState& partition = *topic.partitions[static_cast<std::size_t>(index)];
    auto options = changeOptions(topic, partition);
    if (successor.empty()) {
        // Only while whoever it waits for is down: that broker's return is what brings the next election.
        const auto down = [&](NodeId node) { return options.registered(node) && !options.mayLead(node); };
        if (partition.isr.size() > 1 || (partition.elr.empty() ? std::ranges::none_of(partition.replicas, down)
                                                               : std::ranges::any_of(partition.elr, options.mayLead)))
            return KafkaError::IneligibleReplica;
        options.acceptsLoss = options.election == Election::Unclean;
        if (!options.acceptsLoss) {
            options.targetIsr.clear();
            options.mayLead = [](NodeId) { return false; };
        }
    } else {
        const NodeId next = successor.front();
        if (successor.size() > 1 || next == partition.leader || !partition.hasReplica(next))
            return KafkaError::InvalidRequest;
        if (!options.mayLead(next))
            return KafkaError::IneligibleReplica;
        // The old leader stays in sync: it may lack only records that were never committed, and it compares again
        // should it be elected before it has caught up.
        if (partition.leaderRecoveryState == kRecovering)
            options.targetIsr.clear();
        if (!contains(options.targetIsr, next))
            options.targetIsr.push_back(next);
        options.mayLead = [next](NodeId node) { return node == next; };
        if (partition.reassigning()) {
            // Completing the reassignment now could remove the successor, which has the most records. It completes
            // when the old leader has caught up and joins the in-sync set again.
            std::erase(options.targetIsr, partition.leader);
            PartitionState settled = partition;
            settled.addingReplicas.clear();
            settled.removingReplicas.clear();
            if (auto change = changePartition(topic.id, index, settled, options))
                out.emplace_back(std::move(*change));
            return KafkaError::NewLeaderElected;
        }
    }
    if (auto change = changePartition(topic.id, index, partition, options))
        out.emplace_back(std::move(*change));
    return KafkaError::NewLeaderElected;
}

void QuorumController::Impl::alterPartition(const protocol::AlterPartitionRequest& request, std::int16_t version,
                                            Reply<protocol::AlterPartitionResponse> reply) {
    using Response = protocol::AlterPartitionResponse;
    auto response = std::make_shared<Response>();
    const KafkaError top = active() ? checkBrokerEpoch(request.brokerId, request.brokerEpoch) : KafkaError::NotController;
    if (top != KafkaError::None) {
        response->errorCode = code(top);
        return reply(*response);
    }
    Records records;
    bool preferredIsBack = false;
    struct Changed {
        std::size_t topic;
        std::size_t partition;
        PartitionIndex index;
        Uuid id;
    };
    std::vector<Changed> changes;
    for (const auto& topicRequest : request.topics) {
        auto& topicAnswer = response->topics.emplace_back();
        topicAnswer.topicId = topicRequest.topicId;
        const TopicImage* topic = state().topic(topicRequest.topicId);
        std::optional<PartitionChangeOptions> ofTopic;
        for (const auto& asked : topicRequest.partitions) {
            auto& answer = topicAnswer.partitions.emplace_back();
            answer.partitionIndex = asked.partitionIndex;
            const PartitionState* partition = state().partition(topicRequest.topicId, asked.partitionIndex);
            std::vector<NodeId> isr = asked.newIsr;
            std::vector<std::pair<NodeId, BrokerEpoch>> members;
            if (version >= 3) {
                isr.clear();
                for (const auto& member : asked.newIsrWithEpochs) {
                    isr.push_back(member.brokerId);
                    members.emplace_back(member.brokerId, member.brokerEpoch);
                }
            } else {
                for (const NodeId node : isr)
                    members.emplace_back(node, -1);
            }
            const auto check = [&]() -> KafkaError {
                if (topic == nullptr)
                    return KafkaError::UnknownTopicId;
                if (partition == nullptr)
                    return KafkaError::UnknownTopicOrPartition;
                // A leader that knows more than this controller: it must ask the real one.
                if (asked.leaderEpoch > partition->leaderEpoch || asked.partitionEpoch > partition->partitionEpoch)
                    return KafkaError::NotController;
                if (asked.leaderEpoch < partition->leaderEpoch)
                    return KafkaError::FencedLeaderEpoch;
                if (request.brokerId != partition->leader)
                    return KafkaError::InvalidRequest;
                if (asked.partitionEpoch < partition->partitionEpoch)
                    return KafkaError::InvalidUpdateVersion;
                if (asked.leaderRecoveryState == kYielding)
                    return yieldLeadership(*topic, asked.partitionIndex, isr, records);
                if (isr.empty() || !contains(isr, request.brokerId) || std::set(isr.begin(), isr.end()).size() != isr.size() ||
                    !std::ranges::all_of(isr, [&](NodeId node) { return partition->hasReplica(node); }))
                    return KafkaError::InvalidRequest;
                if (asked.leaderRecoveryState != kRecovered && asked.leaderRecoveryState != kRecovering)
                    return KafkaError::InvalidRequest;
                if ((asked.leaderRecoveryState == kRecovering && isr.size() > 1) ||
                    (asked.leaderRecoveryState == kRecovering && partition->leaderRecoveryState == kRecovered))
                    return KafkaError::InvalidRequest;
                for (const auto& [node, epoch] : members) {
                    const BrokerImage* broker = state().broker(node);
                    // A fenced broker must not come in, nor an incarnation other than the one that fetched (KIP-841, KIP-903).
                    if (broker == nullptr || !broker->active() || (epoch >= 0 && epoch != broker->epoch))
                        return KafkaError::IneligibleReplica;
                }
                return KafkaError::None;
            };
            if (const KafkaError error = check(); error != KafkaError::None) {
                answer.errorCode = code(error);
                continue;
            }
            auto& options = ofTopic ? *ofTopic : ofTopic.emplace(changeOptions(*topic, *partition));
            options.election = Election::Online;
            options.targetIsr = isr;
            options.recoveryState = asked.leaderRecoveryState;
            // The leader names the broker epoch of an in-sync replica, even its own, only if that has all committed
            // records. Requests before version 3 have no epochs.
            options.confirmedReplicas.clear();
            for (const auto& [node, epoch] : members)
                if (partition->reassigning() &&
                    (epoch >= 0 || (version < 3 && node == request.brokerId) || !partition->inIsr(node)))
                    options.confirmedReplicas.insert(node);
            if (auto change = changePartition(topic->id, asked.partitionIndex, *partition, options)) {
                // A reassignment that completes may remove the leader that asks.
                const bool deposed = change->leader != kNoLeaderChange && change->leader != request.brokerId;
                records.emplace_back(std::move(*change));
                if (deposed) {
                    answer.errorCode = code(KafkaError::NewLeaderElected);
                    continue;
                }
            }
            changes.push_back({response->topics.size() - 1, topicAnswer.partitions.size() - 1, asked.partitionIndex, topic->id});
            const NodeId preferred = partition->replicas.front();
            preferredIsBack |= partition->leader != preferred && !partition->inIsr(preferred) && contains(isr, preferred);
        }
    }
    if (preferredIsBack && m_options.autoLeaderRebalance)
        scheduleBalance(kBalanceDelay);
    // What the partitions are then; the answer leaves only when that is committed. (Without records it may leave at once.)
    const auto fill = [this, response, changes] {
        for (const auto& change : changes) {
            const PartitionState* now = state().partition(change.id, change.index);
            if (now == nullptr)
                continue;
            auto& answer = response->topics[change.topic].partitions[change.partition];
            answer.leaderId = now->leader;
            answer.leaderEpoch = now->leaderEpoch;
            answer.isr = now->isr;
            answer.leaderRecoveryState = now->leaderRecoveryState;
            answer.partitionEpoch = now->partitionEpoch;
        }
    };
    fill();
    write(std::move(records), [response, reply = std::move(reply)](bool committed) {
        if (!committed) {
            Response refused;
            refused.errorCode = code(KafkaError::NotController);
            return reply(refused);
        }
        reply(*response);
    });
    fill();
}

void QuorumController::Impl::electLeaders(const protocol::ElectLeadersRequest& request, std::int16_t version,
                                          Reply<protocol::ElectLeadersResponse> reply) {
    using Response = protocol::ElectLeadersResponse;
    auto response = std::make_shared<Response>();
    if (!active()) {
        response->errorCode = code(KafkaError::NotController);
        return reply(*response);
    }
    const bool unclean = version >= 1 && request.electionType == 1;
    if (version >= 1 && request.electionType != 0 && request.electionType != 1) {
        response->errorCode = code(KafkaError::InvalidRequest);
        return reply(*response);
    }
    Records records;
    std::set<const PartitionState*> elected;
    const auto elect = [&](const TopicImage* topic, PartitionIndex index) -> ApiError {
        const PartitionState* partition = topic == nullptr ? nullptr : state().partition(topic->id, index);
        if (partition == nullptr)
            return apiError(KafkaError::UnknownTopicOrPartition,
                            topic == nullptr ? "No such topic" : fmt::format("No such partition as {}-{}", topic->name, index));
        if (unclean ? partition->leader != kNoLeader : partition->leader == partition->replicas.front())
            return apiError(KafkaError::ElectionNotNeeded);
        PartitionChangeOptions options = changeOptions(*topic, *partition);
        options.election = unclean ? Election::Unclean : Election::Preferred;
        options.acceptsLoss = unclean; // else an eligible replica that has resigned would do so again
        auto change = changePartition(topic->id, index, *partition, options);
        if (!change || change->leader == kNoLeaderChange || (!unclean && change->leader != partition->replicas.front()))
            return apiError(unclean ? KafkaError::EligibleLeadersNotAvailable : KafkaError::PreferredLeaderNotAvailable);
        if (elected.insert(partition).second) // it may be named twice
            records.emplace_back(std::move(*change));
        return {};
    };
    const auto add = [](auto& result, PartitionIndex index, const ApiError& error) {
        auto& partition = result.partitionResult.emplace_back();
        partition.partitionId = index;
        partition.errorCode = code(error.error);
        partition.errorMessage = error.message;
    };
    if (!request.topicPartitions) { // all: only what there was to do is reported
        for (const auto& [name, topic] : state().topics()) {
            Response::ReplicaElectionResult result;
            result.topic = name;
            for (std::size_t i = 0; i < topic->partitions.size(); ++i) {
                const ApiError error = elect(topic.get(), static_cast<PartitionIndex>(i));
                if (error.error != KafkaError::ElectionNotNeeded)
                    add(result, static_cast<PartitionIndex>(i), error);
            }
            if (!result.partitionResult.empty())
                response->replicaElectionResults.push_back(std::move(result));
        }
    } else {
        for (const auto& asked : *request.topicPartitions) {
            auto& result = response->replicaElectionResults.emplace_back();
            result.topic = asked.topic;
            for (const PartitionIndex index : asked.partitions)
                add(result, index, elect(state().topic(asked.topic), index));
        }
    }
    write(
        std::move(records),
        [response, reply = std::move(reply)](bool committed) {
            if (!committed) {
                Response refused;
                refused.errorCode = code(KafkaError::NotController);
                return reply(refused);
            }
            reply(*response);
        },
        "a client asked for an election");
}

void QuorumController::Impl::scheduleBalance(Duration delay) {
    const Instant when = m_seams.scheduler.now() + delay;
    if (m_balanceTimer != 0 && m_balanceAt <= when)
        return;
    m_seams.scheduler.cancel(m_balanceTimer);
    m_balanceAt = when;
    m_balanceTimer = m_seams.scheduler.at(when, guarded([this] {
        m_balanceTimer = 0;
        if (!active())
            return;
        balanceLeaders();
        scheduleBalance(m_options.leaderImbalanceCheck);
    }));
}

void QuorumController::Impl::balanceLeaders() {
    if (!m_options.autoLeaderRebalance)
        return;
    constexpr std::size_t kAtOnce = 1000; // as Kafka
    Records records;
    for (const auto& [name, topic] : state().topics()) {
        for (std::size_t i = 0; i < topic->partitions.size() && records.size() < kAtOnce; ++i) {
            const PartitionState& partition = *topic->partitions[i];
            if (partition.leader == kNoLeader || partition.leader == partition.replicas.front() || !partition.inIsr(partition.replicas.front()))
                continue;
            PartitionChangeOptions options = changeOptions(*topic, partition);
            options.election = Election::Preferred;
            if (auto change = changePartition(topic->id, static_cast<PartitionIndex>(i), partition, options))
                records.emplace_back(std::move(*change));
        }
    }
    if (records.empty())
        return;
    log::info("controller", "Moving {} partitions back to their preferred leaders.", records.size());
    if (records.size() >= kAtOnce)
        scheduleBalance(milliseconds(20));
    write(std::move(records), [](bool) {}, "the controller returns partitions to their preferred leaders");
}

} // namespace broker::metadata
