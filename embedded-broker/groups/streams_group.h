#pragma once
// One streams group (KIP-1071), exactly as its records describe it. A value: no timers, no log.
//
// Its epochs and states are those of a consumer group (consumer_group.h), with tasks in place of partitions. It is
// NotReady while it has members but the topics that its topology needs are missing or wrongly partitioned.

#include "embedded-broker/groups/consumer_group.h"
#include "embedded-broker/groups/streams_tasks.h"
#include "embedded-broker/groups/streams_topology.h"

namespace broker::groups {

/// The numbers are stored.
enum class StreamsMemberState : std::int8_t { Stable = 1, UnrevokedTasks = 2, UnreleasedTasks = 3 };

/// A member is one stream thread. The threads of one process share its state directory.
struct StreamsMemberMetadata {
    std::optional<std::string> instanceId;
    std::optional<std::string> rackId;
    std::string clientId;
    std::string clientHost;
    std::int32_t rebalanceTimeoutMs = -1;
    std::int32_t topologyEpoch = -1;
    std::string processId;
    std::optional<std::pair<std::string, std::uint16_t>> endpoint; ///< host and port, for interactive queries
    std::map<std::string, std::string> tags;
    bool operator==(const StreamsMemberMetadata&) const = default;
};

struct CurrentTasks {
    std::int32_t epoch = kJoinEpoch;
    std::int32_t previousEpoch = kJoinEpoch;
    StreamsMemberState state = StreamsMemberState::Stable;
    TaskEpochs assigned;
    TaskEpochs revoking; ///< still the member's, until it confirms that it has closed them
    bool operator==(const CurrentTasks&) const = default;
};

struct StreamsMember {
    StreamsMemberMetadata metadata;
    CurrentTasks current;
    TaskSet target;
    bool operator==(const StreamsMember&) const = default;
};

/// What a group epoch was based on. The epoch rises when any of it changes.
struct EpochBasis {
    std::int64_t metadataHash = 0;             ///< of the required topics
    std::int32_t validatedTopologyEpoch = -1;  ///< -1 while the topology cannot run
    std::map<std::string, std::string> config; ///< the settings that the assignor uses
    bool operator==(const EpochBasis&) const = default;
};

class StreamsGroup {
public:
    std::int32_t epoch = 1;
    EpochBasis basis;
    std::int32_t assignmentEpoch = 1;
    WallMs assignedAt = 0; ///< 0 = unknown

    [[nodiscard]] const std::optional<StreamsTopology>& topology() const { return m_topology; }
    /// The subtopology that reads each input topic.
    [[nodiscard]] const std::map<std::string, std::string>& readers() const { return m_readers; }
    [[nodiscard]] const std::map<std::string, StreamsMember>& members() const { return m_members; }
    [[nodiscard]] const StreamsMember* member(const std::string& memberId) const;
    [[nodiscard]] std::optional<std::string> staticMemberId(const std::optional<std::string>& instanceId) const;
    [[nodiscard]] GroupState state() const;
    /// The members that have the task in that role or are still revoking it.
    [[nodiscard]] std::vector<const StreamsMember*> holders(const RoleTask& task) const;

    void setTopology(std::optional<StreamsTopology> topology);
    /// Each setter adds the member if it is missing: compaction leaves a member's records in any order.
    void setMetadata(const std::string& memberId, StreamsMemberMetadata metadata);
    void setCurrent(const std::string& memberId, CurrentTasks current);
    void setTarget(const std::string& memberId, TaskSet target);
    void remove(const std::string& memberId);

    bool operator==(const StreamsGroup&) const = default;

private:
    std::optional<StreamsTopology> m_topology;
    std::map<std::string, std::string> m_readers;
    std::map<std::string, StreamsMember> m_members;
    std::map<std::string, std::string> m_staticMembers;   ///< instance ID -> member ID
    std::set<std::pair<RoleTask, std::string>> m_holders; ///< task and member ID
};

/// The member's next step toward its target. It first revokes what it must give up, and receives a task only when
/// nobody else runs it and no other thread of its process holds that task's state. `owned` is what it reports.
[[nodiscard]] CurrentTasks nextTasks(const StreamsGroup& group, const StreamsMember& member,
                                     const std::optional<TaskSet>& owned);

} // namespace broker::groups
