// Seeded histories of one streams group, with lost responses, failing writes, compaction and coordinator failover.
#include "embedded-broker/base/log.h"
#include "tests/embedded-broker/groups/streams_fixture.h"
#include "tests/support/test_registry.h"

#include <QTest>
#include <algorithm>
#include <array>

using namespace broker;
using namespace broker::groups;

namespace {

/// A stream thread that keeps to the protocol, but takes its time to close tasks.
struct ModelThread {
    std::string id;
    std::string process;
    std::optional<std::string> instanceId;
    std::int32_t epoch = kJoinEpoch; ///< negative while it leaves
    std::uint64_t connection = 0;
    TaskSet assigned; ///< what it was last told
    TaskSet owned;
    bool waiting = false;
};

class StreamsHistory {
public:
    explicit StreamsHistory(std::uint64_t seed)
        : m_random(makeSeededRandom(seed)) {
        m_fixture.cluster->numbers = {{"streams.num.standby.replicas", static_cast<std::int64_t>(seed % 3)},
                                      {"streams.assignment.interval.ms", seed % 2 == 0 ? 0 : 300}};
        for (std::size_t i = 0; i < m_threads.size(); ++i) {
            m_threads[i].id = std::to_string(++m_ids);
            m_threads[i].process = std::to_string(i / 2);
        }
        m_threads[0].instanceId = "first";
        m_threads[3].instanceId = "second";
    }

    /// Steps are short, so that no timeout removes a member that is alive.
    void step() {
        ModelThread& thread = m_threads[m_random->below(m_threads.size())];
        FakeOffsetsLog& log = m_fixture.log;
        const auto roll = m_random->below(100);
        if (roll < 55) {
            send(thread, m_random->below(8) == 0);
        } else if (roll < 75) {
            thread.owned = thread.assigned;
        } else if (roll < 79 && !thread.waiting && thread.epoch > kJoinEpoch) {
            thread.owned = thread.assigned = {};
            thread.epoch = thread.instanceId && m_random->below(2) == 0 ? kStaticLeaveEpoch : kLeaveEpoch;
        } else if (roll < 82) {
            log.hold = true;
        } else if (roll < 86) {
            log.keepsFailedWrites = m_random->below(2) == 0;
            log.nextError = log.keepsFailedWrites ? GroupError::CoordinatorNotAvailable : GroupError::NotEnoughReplicas;
        } else if (roll < 96) {
            heal();
        } else if (roll < 97) {
            m_fixture.coordinator.disturb("g", {}, [](GroupError) {});
        } else {
            heal();
            m_fixture.compact(m_random->below(log.committed[0].size() + 1));
            m_fixture.reload();
        }
        m_fixture.scheduler.advance(milliseconds(10));
    }

    void calmRound() {
        heal();
        for (auto& thread : m_threads) {
            thread.owned = thread.assigned;
            send(thread, false);
            m_fixture.scheduler.advance(milliseconds(100));
        }
    }

    /// No task has two active owners, and no two threads of a process have the same task's state open.
    [[nodiscard]] bool ownersAreUnique() const {
        std::set<TaskId> running;
        std::map<std::pair<std::string, TaskId>, const ModelThread*> open;
        for (const auto& thread : m_threads)
            for (const auto& task : thread.owned)
                if ((task.role == TaskRole::Active && !running.insert(task.id).second) ||
                    open.emplace(std::pair(thread.process, task.id), &thread).first->second != &thread)
                    return false;
        return true;
    }

    [[nodiscard]] bool hasConverged() const {
        const StreamsGroup& group = m_fixture.stored();
        std::size_t tasks = 0;
        for (const auto& thread : m_threads) {
            if (!group.member(thread.id) || thread.assigned != group.member(thread.id)->target)
                return false;
            tasks += thread.assigned.size();
        }
        const auto standbys = static_cast<std::size_t>(m_fixture.cluster->numbers.at("streams.num.standby.replicas"));
        return group.state() == GroupState::Stable && group.members().size() == m_threads.size() &&
               tasks == 8 + 4 * standbys;
    }

    [[nodiscard]] bool reloadsUnchanged() {
        const StreamsGroup before = m_fixture.stored();
        m_fixture.compact(m_fixture.log.committed[0].size());
        m_fixture.reload();
        return before == m_fixture.stored();
    }

private:
    void heal() {
        m_fixture.log.release();
        m_fixture.scheduler.run();
        m_fixture.log.nextError = GroupError::None;
    }

    void send(ModelThread& thread, bool loseResponse) {
        if (std::exchange(thread.waiting, true))
            return;
        auto request = StreamsFixture::beat(thread.id, thread.epoch, thread.owned);
        request.instanceId = thread.instanceId;
        request.processId = thread.process;
        m_fixture.post(request, thread.connection,
                       [this, &thread, loseResponse](const GroupResult<StreamsAnswer>& answer) {
                           thread.waiting = false;
                           if (loseResponse)
                               ++thread.connection;
                           else
                               receive(thread, answer);
                       });
    }

    void receive(ModelThread& thread, const GroupResult<StreamsAnswer>& answer) {
        const GroupError error = answer ? GroupError::None : answer.error().error;
        if (thread.epoch < kJoinEpoch && (answer || error == GroupError::UnknownMemberId)) {
            thread.id = std::to_string(++m_ids);
            thread.epoch = kJoinEpoch;
        } else if (error == GroupError::UnreleasedInstanceId || error == GroupError::FencedMemberEpoch) {
            // A static member that lost the response to its join, or any that lost two responses, starts over.
            thread.owned = thread.assigned = {};
            thread.epoch = thread.instanceId ? kStaticLeaveEpoch : kJoinEpoch;
        } else if (answer) {
            thread.epoch = answer->response.memberEpoch;
            thread.assigned = StreamsFixture::tasksIn(*answer).value_or(thread.assigned);
            thread.owned.insert(thread.assigned.begin(), thread.assigned.end());
        }
    }

    std::unique_ptr<Random> m_random;
    std::array<ModelThread, 5> m_threads;
    StreamsFixture m_fixture;
    int m_ids = 0;
};

} // namespace

class StreamsHistoryTest : public QObject {
    Q_OBJECT
private slots:
    void initTestCase() { broker::log::setLevel(broker::log::Level::Error); }
    void cleanupTestCase() { broker::log::setLevel(broker::log::Level::Info); }

    void noTaskEverHasTwoActiveOwners() {
        const int seeds = std::max(100, qEnvironmentVariableIntValue("SAMSA_GROUP_SEEDS"));
        for (int seed = 1; seed <= seeds; ++seed) {
            const QByteArray name = "seed " + QByteArray::number(seed);
            StreamsHistory history(static_cast<std::uint64_t>(seed));
            for (int step = 0; step < 400; ++step) {
                history.step();
                QVERIFY2(history.ownersAreUnique(), name.constData());
            }
            for (int round = 0; round < 16; ++round) {
                history.calmRound();
                QVERIFY2(history.ownersAreUnique(), name.constData());
            }
            QVERIFY2(history.hasConverged(), name.constData());
            QVERIFY2(history.reloadsUnchanged(), name.constData());
        }
    }
};

SAMSA_TEST(StreamsHistoryTest)
#include "streams_history_test.moc"
