#pragma once
// Virtual time for a whole cluster in one process: one queue of tasks, one seed. Each node has a scheduler of its own whose
// tasks vanish when the node crashes and wait while it is paused.

#include "embedded-broker/base/random.h"
#include "embedded-broker/base/scheduler.h"

#include <bit>
#include <cstdint>
#include <map>
#include <memory>
#include <set>
#include <unordered_map>
#include <utility>
#include <vector>

namespace tests::simulation {

using broker::Duration;
using broker::Instant;
using broker::Task;

class SimWorld {
public:
    explicit SimWorld(std::uint64_t seed) : m_random(broker::makeSeededRandom(seed)) {}

    [[nodiscard]] Instant now() const { return m_now; }
    [[nodiscard]] broker::WallMs wallNow() const { return 1'700'000'000'000 + broker::toMs(m_now.sinceStart); }
    [[nodiscard]] broker::Random& random() { return *m_random; }
    Duration between(Duration low, Duration high) { return Duration(m_random->between(low.count(), high.count())); }
    bool chance(std::uint64_t percent) { return m_random->below(100) < percent; }

    std::uint64_t at(Instant when, Task task) {
        const std::uint64_t id = ++m_last;
        m_queue.emplace(std::pair{std::max(when, m_now), id}, std::move(task));
        return id;
    }
    std::uint64_t after(Duration delay, Task task) { return at(m_now + delay, std::move(task)); }

    /// The next task; false when there is none before `end` (the clock then stands at `end`).
    bool step(Instant end) {
        if (m_queue.empty() || m_queue.begin()->first.first > end) {
            m_now = std::max(m_now, end);
            return false;
        }
        auto node = m_queue.extract(m_queue.begin());
        m_now = node.key().first;
        ++m_steps;
        node.mapped()();
        return true;
    }
    [[nodiscard]] std::uint64_t steps() const { return m_steps; }

    /// Two runs that have noted the same things at the same times have the same digest.
    void note(std::uint64_t value) {
        constexpr std::uint64_t kPrime = 0x9e37'79b9'7f4a'7c15;
        m_digest = (std::rotl(m_digest, 23) ^ value ^ static_cast<std::uint64_t>(m_now.sinceStart.count())) * kPrime;
    }
    [[nodiscard]] std::uint64_t digest() const { return m_digest; }

    int process = 0; ///< The process whose task runs now.

private:
    std::unique_ptr<broker::Random> m_random;
    Instant m_now{broker::seconds(1)};
    std::uint64_t m_last = 0;
    std::uint64_t m_steps = 0;
    std::uint64_t m_digest = 0;
    std::map<std::pair<Instant, std::uint64_t>, Task> m_queue;
};

/// The loop of one node's process. A new one is made at each start.
class SimScheduler final : public broker::Scheduler {
public:
    explicit SimScheduler(SimWorld& world, int process = 0)
        : m_world(world)
        , m_alive(std::make_shared<State>())
        , m_process(process) {
        m_alive->self = this;
    }
    ~SimScheduler() override { die(); }
    /// The process is dead: its tasks are destroyed while what they refer to still exists, and no new one is kept.
    void die() {
        m_alive->self = nullptr;
        const auto tasks = std::exchange(m_alive->live, {});
    }

    [[nodiscard]] Instant now() const override { return m_world.now(); }
    [[nodiscard]] broker::WallMs wallNow() const override { return m_world.wallNow() + m_skewMs; }
    void setSkew(std::int64_t ms) { m_skewMs = ms; }
    broker::TimerId at(Instant when, Task task) override { return enqueue(when, std::move(task), true); }
    void cancel(broker::TimerId timer) override { const auto task = m_alive->live.extract(timer); }
    void post(Task task) override { enqueue(m_world.now(), std::move(task), false); }
    void postFromAnyThread(Task task) override { post(std::move(task)); }
    /// Something from outside (a frame, a finished write) that reaches this process's loop.
    void deliver(Duration delay, Task task) { enqueue(m_world.now() + delay, std::move(task), false); }

    /// As SIGSTOP: what is due waits; after resume() frames come before timers.
    void pause() { m_paused = true; }
    void resume() {
        m_paused = false;
        for (const auto id : std::exchange(m_waitingFrames, {}))
            schedule(id, m_world.now(), false);
        for (const auto id : std::exchange(m_waitingTimers, {}))
            schedule(id, m_world.now(), true);
    }
    [[nodiscard]] bool paused() const { return m_paused; }

private:
    struct State {
        SimScheduler* self = nullptr;
        std::unordered_map<broker::TimerId, Task> live;
    };
    broker::TimerId enqueue(Instant when, Task task, bool timer) {
        if (m_alive->self == nullptr)
            return 0;
        m_alive->live.emplace(++m_lastId, std::move(task));
        schedule(m_lastId, when, timer);
        return m_lastId;
    }
    void schedule(broker::TimerId id, Instant when, bool timer) {
        m_world.at(when, [state = m_alive, id, timer] {
            SimScheduler* self = state->self;
            if (self != nullptr && self->m_paused)
                return (timer ? self->m_waitingTimers : self->m_waitingFrames).push_back(id);
            if (auto task = state->live.extract(id)) {
                self->m_world.process = self->m_process;
                task.mapped()();
            }
        });
    }

    SimWorld& m_world;
    std::shared_ptr<State> m_alive;
    int m_process;
    std::int64_t m_skewMs = 0;
    broker::TimerId m_lastId = 0;
    bool m_paused = false;
    std::vector<broker::TimerId> m_waitingFrames;
    std::vector<broker::TimerId> m_waitingTimers;
};

} // namespace tests::simulation
