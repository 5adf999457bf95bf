#pragma once
// The tasks of a Kafka Streams application, and how messages list them.

#include "embedded-broker/base/ids.h"

#include <map>
#include <set>
#include <string>
#include <vector>

namespace broker::groups {

/// One partition of all the input topics of a subtopology.
struct TaskId {
    std::string subtopology;
    PartitionIndex partition = 0;
    auto operator<=>(const TaskId&) const = default;
};

/// The active owner processes a task's input. The others only keep copies of its state. Like Kafka 4.4, this engine
/// understands warm-up tasks but assigns none.
enum class TaskRole : std::uint8_t { Active, Standby, Warmup };

struct RoleTask {
    TaskRole role = TaskRole::Active;
    TaskId id;
    auto operator<=>(const RoleTask&) const = default;
};
using TaskSet = std::set<RoleTask>;
/// Each active task with the member epoch at which it was assigned, and each other task with 0.
using TaskEpochs = std::map<RoleTask, std::int32_t>;

[[nodiscard]] inline TaskSet tasksOf(const TaskEpochs& epochs) {
    TaskSet tasks;
    for (const auto& [task, since] : epochs)
        tasks.insert(tasks.end(), task);
    return tasks;
}

/// Appends the tasks of one role to a message's list of {subtopologyId, partitions}.
template <class Entry>
void listTasks(const TaskSet& tasks, TaskRole role, std::vector<Entry>& entries) {
    for (const auto& task : tasks) {
        if (task.role != role)
            continue;
        if (entries.empty() || entries.back().subtopologyId != task.id.subtopology)
            entries.emplace_back().subtopologyId = task.id.subtopology;
        entries.back().partitions.push_back(task.id.partition);
    }
}

/// For a message with the lists activeTasks, standbyTasks and warmupTasks.
template <class Message>
void listTasks(const TaskSet& tasks, Message& message) {
    listTasks(tasks, TaskRole::Active, message.activeTasks);
    listTasks(tasks, TaskRole::Standby, message.standbyTasks);
    listTasks(tasks, TaskRole::Warmup, message.warmupTasks);
}

template <class Entry>
[[nodiscard]] TaskSet toTaskSet(const std::vector<Entry>& active, const std::vector<Entry>& standby,
                                const std::vector<Entry>& warmup) {
    TaskSet tasks;
    const auto add = [&tasks](TaskRole role, const std::vector<Entry>& entries) {
        for (const auto& entry : entries)
            for (const auto partition : entry.partitions)
                tasks.insert({role, {entry.subtopologyId, partition}});
    };
    add(TaskRole::Active, active);
    add(TaskRole::Standby, standby);
    add(TaskRole::Warmup, warmup);
    return tasks;
}

} // namespace broker::groups
