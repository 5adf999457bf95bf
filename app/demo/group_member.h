#pragma once
// One member of a consumer group, on a thread of its own.

#include "app/common/rdkafka.h"

#include <atomic>
#include <chrono>
#include <condition_variable>
#include <functional>
#include <mutex>
#include <thread>

namespace app::demo {

class GroupMember {
public:
    /// How many messages a second it may handle at this moment; <= 0 = as many as come.
    using Capacity = std::function<double(std::chrono::steady_clock::duration sinceStart)>;
    /// Is called on the member's thread. After false, the member tries the same message again and commits no further.
    using Handler = std::function<bool(const rd_kafka_message_t& message)>;

    /// Subscribes and starts its thread. `consumer` is a consumer with its group.id set. With a `handler`,
    /// its enable.auto.offset.store must be false.
    static broker::Result<std::unique_ptr<GroupMember>> start(common::Handle consumer,
                                                              const std::vector<std::string>& topics, Capacity capacity,
                                                              Handler handler, const std::string& name);
    /// Stops and leaves the group; waits for the thread.
    ~GroupMember();

    [[nodiscard]] std::int64_t consumed() const { return m_consumed.load(std::memory_order_relaxed); }
    /// Messages between its position and the end, over the partitions it holds; as of the last half second.
    [[nodiscard]] std::int64_t lag() const { return m_lag.load(std::memory_order_relaxed); }
    void requestStop();

private:
    GroupMember(common::Handle consumer, Capacity capacity, Handler handler);
    void work();
    void handle(rd_kafka_message_t& message);
    void measureLag();
    void rejoinIfTopicIsMissing();
    bool workFor(std::chrono::duration<double> time);

    common::Handle m_consumer;
    Capacity m_capacity;
    Handler m_handler;
    bool m_resubscribed = false;
    std::atomic<std::int64_t> m_consumed{0};
    std::atomic<std::int64_t> m_lag{0};
    std::mutex m_mutex; ///< guards m_stop
    std::condition_variable m_wake;
    bool m_stop = false;
    std::thread m_thread;
};

} // namespace app::demo
