// The task assignor on seeded groups.
#include "embedded-broker/base/random.h"
#include "embedded-broker/groups/streams_assignor.h"
#include "tests/support/test_registry.h"

#include <QTest>
#include <algorithm>

using namespace broker;
using namespace broker::groups;

namespace {

using SubtopologyTasks = std::map<std::string, TopologyPlan::Tasks>;

TaskSet activeTasksOf(TaskSet tasks) {
    std::erase_if(tasks, [](const RoleTask& task) { return task.role != TaskRole::Active; });
    return tasks;
}

void claimTargets(std::vector<TaskCandidate>& candidates, const std::vector<TaskSet>& targets) {
    for (std::size_t i = 0; i < targets.size(); ++i)
        for (const auto& task : targets[i])
            candidates[i].claims[task.id] =
                task.role == TaskRole::Active ? TaskClaim::RunsAndKeeps : TaskClaim::HasCopy;
}

} // namespace

class StreamsAssignorTest : public QObject {
    Q_OBJECT
private slots:
    void isCompleteBalancedAndSticky() {
        for (std::uint64_t seed = 1; seed <= 300; ++seed) {
            const auto random = makeSeededRandom(seed);
            SubtopologyTasks subtopologies;
            for (auto count = 1 + random->below(4); count > 0; --count)
                subtopologies[std::to_string(count)] = {1 + static_cast<std::int32_t>(random->below(9)),
                                                        random->below(2) == 0};
            std::vector<TaskCandidate> candidates(1 + random->below(9));
            std::set<std::string> processes;
            for (auto& candidate : candidates) {
                processes.insert(candidate.processId = std::to_string(random->below(4)));
                candidate
                    .claims[{std::to_string(random->below(6)), static_cast<PartitionIndex>(random->below(12)) - 1}] =
                    TaskClaim::HasFiles;
            }
            const std::size_t standbys = random->below(3);
            const auto targets = assignTasks(subtopologies, candidates, standbys);

            std::map<TaskId, std::set<std::string>> places;
            std::set<TaskId> active;
            std::set<std::size_t> loads;
            for (std::size_t i = 0; i < targets.size(); ++i) {
                loads.insert(activeTasksOf(targets[i]).size());
                for (const auto& task : targets[i]) {
                    QVERIFY(places[task.id].insert(candidates[i].processId).second);
                    QVERIFY(task.role != TaskRole::Active || active.insert(task.id).second);
                }
            }
            QVERIFY(*loads.rbegin() - *loads.begin() <= 1);
            for (const auto& [id, tasks] : subtopologies) {
                for (PartitionIndex partition = 0; partition < tasks.count; ++partition) {
                    const TaskId task{id, partition};
                    QCOMPARE(active.erase(task), 1U);
                    QCOMPARE(places[task].size(), tasks.stateful ? std::min(standbys + 1, processes.size()) : 1U);
                }
            }
            QVERIFY(active.empty());

            claimTargets(candidates, targets);
            const auto again = assignTasks(subtopologies, candidates, standbys);
            for (std::size_t i = 0; i < targets.size(); ++i)
                QVERIFY(activeTasksOf(again[i]) == activeTasksOf(targets[i]));
        }
    }

    void promotesTheStandbyOfAMemberThatLeft() {
        const SubtopologyTasks subtopologies{{"0", {3, true}}};
        std::vector<TaskCandidate> candidates{{"a", {}}, {"b", {}}, {"c", {}}};
        const auto before = assignTasks(subtopologies, candidates, 1);
        claimTargets(candidates, before);
        candidates.pop_back();
        const auto after = assignTasks(subtopologies, candidates, 1);
        for (std::size_t i = 0; i < after.size(); ++i)
            for (const auto& task : activeTasksOf(after[i]))
                QVERIFY(candidates[i].claims.contains(task.id));
    }

    void handsOverTheSameShareOfEachSubtopology() {
        const SubtopologyTasks subtopologies{{"0", {4, false}}, {"1", {2, true}}};
        std::vector<TaskCandidate> candidates{{"a", {}}};
        claimTargets(candidates, assignTasks(subtopologies, candidates, 0));
        candidates.push_back({"b", {}});
        for (const auto& target : assignTasks(subtopologies, candidates, 0))
            QCOMPARE(std::ranges::count_if(target, [](const auto& task) { return task.id.subtopology == "1"; }), 1);
    }

    void givesWorkToANewProcessAlthoughThreadsAreIdle() {
        const SubtopologyTasks subtopologies{{"0", {4, false}}};
        std::vector<TaskCandidate> candidates(4, {"old", {}});
        claimTargets(candidates, assignTasks(subtopologies, candidates, 0));
        candidates.resize(8, {"new", {}});
        const auto targets = assignTasks(subtopologies, candidates, 0);
        QCOMPARE(std::count(targets.begin() + 4, targets.end(), TaskSet{}), 2);
    }
};

SAMSA_TEST(StreamsAssignorTest)
#include "streams_assignor_test.moc"
