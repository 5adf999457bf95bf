#include "embedded-broker/groups/streams_assignor.h"

#include <algorithm>
#include <tuple>

namespace broker::groups {
namespace {

/// Tasks, members and processes are numbered here.
class TaskPlacement {
public:
    TaskPlacement(const std::map<std::string, TopologyPlan::Tasks>& subtopologies,
                  const std::vector<TaskCandidate>& candidates) {
        // Stateful tasks are the heavy ones, so they are spread first.
        std::map<std::string_view, std::pair<std::size_t, std::int32_t>> ranges;
        for (const bool stateful : {true, false}) {
            for (const auto& [id, tasks] : subtopologies) {
                if (tasks.stateful != stateful)
                    continue;
                ranges[id] = {m_tasks.size(), tasks.count};
                for (PartitionIndex partition = 0; partition < tasks.count; ++partition)
                    m_tasks.push_back({{id, partition}, stateful, {}});
            }
        }
        std::map<std::string_view, std::size_t> numbers;
        m_members.reserve(candidates.size());
        for (const auto& candidate : candidates) {
            const std::size_t process = numbers.emplace(candidate.processId, numbers.size()).first->second;
            m_processes.resize(numbers.size());
            for (const auto& [id, claim] : candidate.claims)
                if (const auto range = ranges.find(id.subtopology);
                    range != ranges.end() && id.partition >= 0 && id.partition < range->second.second)
                    m_claims.push_back({claim, (id.partition + 0.5) / range->second.second,
                                        range->second.first + static_cast<std::size_t>(id.partition),
                                        m_members.size()});
            const std::size_t position = m_processes[process].members.size();
            m_processes[process].members.emplace(0, m_members.size());
            m_members.push_back({process, position, {}});
        }
        std::ranges::sort(m_claims);
    }

    void placeActiveTasks() {
        m_share = m_tasks.size() / m_members.size();
        m_extras = m_tasks.size() % m_members.size();
        for (auto& process : m_processes)
            process.extras = (m_extras * process.members.size() + m_members.size() - 1) / m_members.size();
        for (const auto& claim : m_claims)
            if (m_tasks[claim.task].processes.empty() && hasRoom(claim.member))
                placeActive(claim.task, claim.member);

        std::set<std::tuple<std::size_t, double, std::size_t>> byLoad;
        const auto enqueue = [&](std::size_t number) {
            // Among equally loaded members, the processes take turns in proportion to their sizes.
            const Member& member = m_members[number];
            const auto threads = static_cast<double>(m_processes[member.process].members.size());
            byLoad.emplace(member.target.size(), (static_cast<double>(member.position) + 0.5) / threads, number);
        };
        for (std::size_t number = 0; number < m_members.size(); ++number)
            enqueue(number);
        for (std::size_t task = 0; task < m_tasks.size(); ++task) {
            while (m_tasks[task].processes.empty()) { // The quotas add up to all tasks, so some member has room.
                const std::size_t member = std::get<2>(byLoad.extract(byLoad.begin()).value());
                if (!hasRoom(member))
                    continue;
                placeActive(task, member);
                enqueue(member);
            }
        }
    }

    void placeStandbyTasks(std::size_t standbys) {
        const std::size_t copies = std::min(standbys + 1, m_processes.size());
        const auto lacksCopy = [&](std::size_t task, std::size_t process) {
            const Placed& placed = m_tasks[task];
            return placed.stateful && placed.processes.size() < copies &&
                   std::ranges::count(placed.processes, process) == 0;
        };
        const auto stateful = static_cast<std::size_t>(std::ranges::count_if(m_tasks, &Placed::stateful));
        const std::size_t most = (m_tasks.size() + stateful * (copies - 1) + m_members.size() - 1) / m_members.size();
        for (const auto& claim : m_claims)
            if (const Member& member = m_members[claim.member];
                lacksCopy(claim.task, member.process) && member.target.size() < most)
                place(TaskRole::Standby, claim.task, claim.member);

        std::set<std::pair<double, std::size_t>> byLoad;
        const auto enqueue = [&](std::size_t number) {
            const Process& process = m_processes[number];
            byLoad.emplace(static_cast<double>(process.tasks) / static_cast<double>(process.members.size()), number);
        };
        for (std::size_t number = 0; number < m_processes.size(); ++number)
            enqueue(number);
        for (std::size_t task = 0; task < stateful; ++task) {
            while (m_tasks[task].processes.size() < copies) {
                const auto least =
                    std::ranges::find_if(byLoad, [&](const auto& each) { return lacksCopy(task, each.second); });
                const std::size_t process = byLoad.extract(least).value().second;
                place(TaskRole::Standby, task, m_processes[process].members.begin()->second);
                enqueue(process);
            }
        }
    }

    std::vector<TaskSet> takeTargets() {
        std::vector<TaskSet> targets;
        targets.reserve(m_members.size());
        for (auto& member : m_members)
            targets.push_back(std::move(member.target));
        return targets;
    }

private:
    struct Placed {
        TaskId id;
        bool stateful = false;
        std::vector<std::size_t> processes; ///< that have it in any role
    };
    struct Member {
        std::size_t process = 0;
        std::size_t position = 0; ///< among the members of its process
        TaskSet target;
    };
    struct Process {
        std::set<std::pair<std::size_t, std::size_t>> members; ///< the number of tasks, and the member
        std::size_t tasks = 0;
        std::size_t extras = 0; ///< how many more of its members may exceed the even share
    };
    /// Ordered so that a member that gives up tasks keeps the same share of each subtopology.
    struct Claim {
        TaskClaim strength = TaskClaim::HasFiles;
        double position = 0; ///< of the task among those of its subtopology, from 0 to 1
        std::size_t task = 0;
        std::size_t member = 0;
        auto operator<=>(const Claim&) const = default;
    };

    [[nodiscard]] bool hasRoom(std::size_t number) const {
        const Member& member = m_members[number];
        return member.target.size() < m_share ||
               (member.target.size() == m_share && m_extras > 0 && m_processes[member.process].extras > 0);
    }

    void placeActive(std::size_t task, std::size_t member) {
        if (m_members[member].target.size() == m_share) {
            --m_extras;
            --m_processes[m_members[member].process].extras;
        }
        place(TaskRole::Active, task, member);
    }

    void place(TaskRole role, std::size_t task, std::size_t number) {
        Member& member = m_members[number];
        Process& process = m_processes[member.process];
        process.members.erase({member.target.size(), number});
        member.target.insert({role, m_tasks[task].id});
        process.members.emplace(member.target.size(), number);
        ++process.tasks;
        m_tasks[task].processes.push_back(member.process);
    }

    std::vector<Placed> m_tasks;
    std::vector<Member> m_members;
    std::vector<Process> m_processes;
    std::vector<Claim> m_claims;
    std::size_t m_share = 0;  ///< the active tasks that every member gets
    std::size_t m_extras = 0; ///< how many more members get one more
};

} // namespace

std::vector<TaskSet> assignTasks(const std::map<std::string, TopologyPlan::Tasks>& subtopologies,
                                 const std::vector<TaskCandidate>& candidates, std::size_t standbys) {
    if (candidates.empty())
        return {};
    TaskPlacement placement(subtopologies, candidates);
    placement.placeActiveTasks();
    placement.placeStandbyTasks(standbys);
    return placement.takeTargets();
}

} // namespace broker::groups
