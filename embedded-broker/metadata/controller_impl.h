#pragma once
// Inside QuorumController: what its files share. controller_core.cpp writes and waits, controller_brokers.cpp registers
// and fences, and the other controller_*.cpp do what their names say.

#include "embedded-broker/metadata/features.h"
#include "embedded-broker/metadata/partition_change.h"
#include "embedded-broker/metadata/partition_timeline.h"
#include "embedded-broker/metadata/quorum_controller.h"
#include "embedded-broker/metadata/record.h"
#include "embedded-broker/settings/origins.h"

#include <deque>
#include <map>
#include <set>
#include <string>
#include <unordered_set>
#include <vector>

namespace broker::metadata {

using protocol::code;

/// An error of one item and the sentence Kafka says with it.
struct ApiError {
    KafkaError error = KafkaError::None;
    std::optional<std::string> message;
    explicit operator bool() const { return error != KafkaError::None; }
};

/// Kafka's default sentence of a code.
std::string defaultMessage(KafkaError error);
inline ApiError apiError(KafkaError error) { return {error, defaultMessage(error)}; }
inline ApiError apiError(KafkaError error, std::string message) { return {error, std::move(message)}; }

class QuorumController::Impl {
public:
    using Records = std::vector<Record>;

    Impl(QuorumController& owner, ControllerOptions options, ControllerSeams seams);
    ~Impl();

    // --- core
    // ----------------------------------------------------------------------------------------------------------
    /// Appends, applies to the state, and calls `done(true)` when committed, `done(false)` when leadership went before
    /// that. Without records: when everything before is committed, so that an answer never shows what may still vanish.
    /// `cause` tells the timeline why leaders or in-sync sets change; it follows "because".
    void write(Records records, std::function<void(bool committed)> done, const std::string& cause = {});
    void onMetadata(const ImagePtr& image);
    void onController(NodeId controller, QuorumEpoch epoch);
    [[nodiscard]] const MetadataImage& state() const {
        applyWritten();
        return *m_owner.m_state;
    }
    /// What was written counts from then on, committed or not. Often nobody asks before it is committed, and the image
    /// comes from elsewhere.
    void applyWritten() const;
    [[nodiscard]] bool active() const { return m_owner.m_active; }

    // --- brokers -------------------------------------------------------------------------------------------------------
    struct Session {
        Instant lastContact{};
        Offset metadataOffset = -1;
        Offset shutdownOffset = -1; ///< when its controlled shutdown was written; -1 = none asked for
        bool dead = false;          ///< its socket was refused: this incarnation will not come back
        int unansweredHeartbeats = 0; ///< They wait for a commit, and the broker sends no other meanwhile.
    };
    void registerBroker(const protocol::BrokerRegistrationRequest& request, Reply<protocol::BrokerRegistrationResponse> reply);
    void acceptRegistration(const protocol::BrokerRegistrationRequest& request, Reply<protocol::BrokerRegistrationResponse> reply);
    void heartbeat(const protocol::BrokerHeartbeatRequest& request, Reply<protocol::BrokerHeartbeatResponse> reply);
    void unregisterBroker(const protocol::UnregisterBrokerRequest& request, Reply<protocol::UnregisterBrokerResponse> reply);
    void unregisterController(const protocol::UnregisterControllerRequest& request,
                              Reply<protocol::UnregisterControllerResponse> reply);
    void registerController(const protocol::ControllerRegistrationRequest& request, Reply<protocol::ControllerRegistrationResponse> reply);
    void allocateProducerIds(const protocol::AllocateProducerIdsRequest& request, Reply<protocol::AllocateProducerIdsResponse> reply);
    /// Probes the broker's listener; `then(refused)` only if it is still registered with that epoch and this node still leads.
    void probeBroker(NodeId id, std::function<void(bool refused)> then);
    void probeAndFence(NodeId id);
    void brokerConnectionDied(NodeId id);
    void fence(NodeId id, std::string_view why);
    void addFencing(const BrokerImage& broker, Records& out, bool controlledShutdown);
    /// For a request that has to change more partitions than fit into a turn before it is answered: fences the broker,
    /// writes `portion`, and calls `again` in a later turn.
    void fenceAndRetry(const BrokerImage& broker, Records portion, Task again);
    /// `due`: when this check should have run. The sessions are extended by the delay.
    void checkSessions(Instant due);
    void heartbeatAnswered(NodeId id);
    [[nodiscard]] Duration sessionTimeout() const;
    /// Remembers what happened to a broker ("was fenced") as the cause of the changes that follow from it.
    void noteCause(NodeId id, std::string_view what);
    [[nodiscard]] std::string causeOf(NodeId id) const;
    KafkaError checkBrokerEpoch(NodeId id, BrokerEpoch epoch) const;
    [[nodiscard]] bool leadsAny(NodeId id) const;

    // --- partitions --------------------------------------------------------------------------------------------------
    /// What follows for all partitions when `removed` may lead no more, or `added` may lead from now on (kNoNode:
    /// neither). False: these are only the first portion. sweepPartitions() goes on in the next turn, but not as
    /// `unclean`.
    bool addPartitionChanges(NodeId removed, NodeId added, bool unclean, Records& out);
    /// A portion a turn, until no inactive broker leads or is in sync, and whatever can have a leader has one.
    void sweepPartitions();
    void sweepPartitionsSoon();
    void addLeaderEpochBumps(NodeId leader, Records& out) const;
    [[nodiscard]] PartitionChangeOptions changeOptions(const TopicImage& topic, const PartitionState& partition) const;
    [[nodiscard]] std::int32_t minIsr(const std::string& topic) const;
    void alterPartition(const protocol::AlterPartitionRequest& request, std::int16_t version, Reply<protocol::AlterPartitionResponse> reply);
    /// The leader gives up its role (leader_yield.h). Returns the error that answers it.
    KafkaError yieldLeadership(const TopicImage& topic, PartitionIndex index, const std::vector<NodeId>& successor,
                               Records& out) const;
    void electLeaders(const protocol::ElectLeadersRequest& request, std::int16_t version, Reply<protocol::ElectLeadersResponse> reply);
    void balanceLeaders();
    void scheduleBalance(Duration delay);

    // --- reassignments -----------------------------------------------------------------------------------------------
    void alterPartitionReassignments(const protocol::AlterPartitionReassignmentsRequest& request,
                                     Reply<protocol::AlterPartitionReassignmentsResponse> reply);
    void listPartitionReassignments(const protocol::ListPartitionReassignmentsRequest& request,
                                    Reply<protocol::ListPartitionReassignmentsResponse> reply);
    /// Without a `target`: cancels.
    ApiError reassign(const std::string& topicName, PartitionIndex index,
                      const std::optional<std::vector<NodeId>>& target, bool mayChangeFactor, Records& out) const;

    // --- topics --------------------------------------------------------------------------------------------------------
    void createTopics(const protocol::CreateTopicsRequest& request, Reply<protocol::CreateTopicsResponse> reply,
                      const MutationQuota& quota);
    /// Only those that `atArrival` has, too: the client's rights were not checked for a topic that was created since.
    void deleteTopics(const protocol::DeleteTopicsRequest& request, const std::unordered_set<Uuid>& atArrival,
                      Reply<protocol::DeleteTopicsResponse> reply, const MutationQuota& quota);
    void createPartitions(const protocol::CreatePartitionsRequest& request,
                          Reply<protocol::CreatePartitionsResponse> reply, const MutationQuota& quota);
    /// Checks one partition's manual assignment.
    [[nodiscard]] ApiError checkAssignment(const std::vector<NodeId>& replicas, std::optional<std::size_t> expected) const;
    /// Unassigned when the broker has several log directories: it chooses one itself.
    [[nodiscard]] Uuid defaultDirectory(NodeId node) const;
    ApiError place(std::int32_t count, std::int16_t replicationFactor, std::vector<std::vector<NodeId>>& out);
    [[nodiscard]] std::optional<Record> partitionRecord(const Uuid& topicId, PartitionIndex index, const std::vector<NodeId>& replicas) const;

    // --- settings ------------------------------------------------------------------------------------------------------
    void incrementalAlterConfigs(const protocol::IncrementalAlterConfigsRequest& request,
                                 Reply<protocol::IncrementalAlterConfigsResponse> reply);
    void alterConfigs(const protocol::AlterConfigsRequest& request, Reply<protocol::AlterConfigsResponse> reply);
    void alterClientQuotas(const protocol::AlterClientQuotasRequest& request,
                           Reply<protocol::AlterClientQuotasResponse> reply);
    [[nodiscard]] ApiError checkResource(const ConfigResource& resource) const;
    /// `next`: all overrides of the resource after the change; comes back as Kafka writes the values.
    [[nodiscard]] ApiError checkConfigs(const ConfigResource& resource, const ConfigMap& before, ConfigMap& next) const;
    /// What gives topics and groups their defaults, as a controller can know it.
    [[nodiscard]] settings::BrokerLayers settingLayers() const;

    // --- features ------------------------------------------------------------------------------------------------------
    void updateFeatures(const protocol::UpdateFeaturesRequest& request, std::int16_t version, Reply<protocol::UpdateFeaturesResponse> reply);
    [[nodiscard]] std::vector<FeatureSupporter> featureSupporters() const;
    void addElrSettings(Records& out) const;

    // --- security ------------------------------------------------------------------------------------------------------
    void createAcls(const protocol::CreateAclsRequest& request, Reply<protocol::CreateAclsResponse> reply);
    void deleteAcls(const protocol::DeleteAclsRequest& request, Reply<protocol::DeleteAclsResponse> reply);
    void alterUserScramCredentials(const protocol::AlterUserScramCredentialsRequest& request,
                                   Reply<protocol::AlterUserScramCredentialsResponse> reply);

    // --- delegation tokens -------------------------------------------------------------------------------------------
    void createDelegationToken(security::DelegationToken token, std::int64_t lifetimeMs, Reply<TokenResult> reply);
    void changeTokenExpiry(const TokenExpiryChange& change, Reply<TokenResult> reply);
    void scheduleTokenSweep();

    QuorumController& m_owner;
    ControllerOptions m_options;
    ControllerSeams m_seams;
    std::shared_ptr<bool> m_alive = std::make_shared<bool>(true);
    bool m_likeKafka = false;

private:
    void activate(QuorumEpoch epoch);
    void deactivate();
    template <class Fn>
    auto guarded(Fn fn) {
        return [alive = std::weak_ptr<bool>(m_alive), fn = std::move(fn)](auto&&... args) mutable {
            if (const auto held = alive.lock())
                fn(std::forward<decltype(args)>(args)...);
        };
    }

    struct Waiting {
        Offset offset = -1;
        std::function<void(bool)> done;
    };
    ImagePtr m_committed;
    mutable Records m_unapplied; ///< up to m_lastWritten; not in the state yet
    QuorumEpoch m_epoch = -1;
    Offset m_lastWritten = -1;
    std::deque<Waiting> m_waiting;
    std::map<NodeId, Session> m_sessions;
    std::map<NodeId, bool> m_probing; ///< true: once more when the answer is there
    bool m_sweepPosted = false;
    TimerId m_sessionTimer = 0;
    TimerId m_balanceTimer = 0;
    TimerId m_tokenTimer = 0;
    Instant m_balanceAt{};
    NodeId m_lastQuorumLeader = kNoNode;
    std::map<NodeId, std::string> m_brokerCauses;
    PartitionTimeline m_timeline{m_seams.scheduler};
};

} // namespace broker::metadata
