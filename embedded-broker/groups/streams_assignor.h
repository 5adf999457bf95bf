#pragma once
// Decides which member of a streams group should have which task. Pure.

#include "embedded-broker/groups/streams_tasks.h"
#include "embedded-broker/groups/streams_topology.h"

namespace broker::groups {

inline constexpr const char* kStreamsAssignorName = "sticky";

/// Why a member would be a good place for a task, from the best reason to the weakest.
enum class TaskClaim : std::uint8_t {
    RunsAndKeeps, ///< It runs the task, which is also in its target.
    Runs,
    Promised, ///< The active task is in its target.
    HasCopy,  ///< It has a standby task, or is meant to have one.
    HasFiles, ///< It has reported offsets of local state.
};

struct TaskCandidate {
    std::string processId;
    std::map<TaskId, TaskClaim> claims;
};

/// One target for each candidate. The members' numbers of active tasks differ by at most one, and processes get their
/// share of the remainder. Within those bounds, tasks go to the best claim. Each stateful task gets `standbys` copies,
/// as far as there are processes that do not have it yet.
[[nodiscard]] std::vector<TaskSet> assignTasks(const std::map<std::string, TopologyPlan::Tasks>& subtopologies,
                                               const std::vector<TaskCandidate>& candidates, std::size_t standbys);

} // namespace broker::groups
