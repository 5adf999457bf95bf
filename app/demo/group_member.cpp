#include "app/demo/group_member.h"

#include "embedded-broker/platform/thread.h"

#include <algorithm>
#include <fmt/format.h>
#include <string_view>

namespace app::demo {

using Clock = std::chrono::steady_clock;

/// The checks are limited, because a member may rightly get no partition of a topic when a second demo joins.
constexpr int kAssignmentChecks = 4;
constexpr std::chrono::seconds kAssignmentCheckInterval{10};
/// It is longer than the interval of commits, because seeking drops an offset that has not been committed yet.
constexpr std::chrono::seconds kRetryAfter{3};

broker::Result<std::unique_ptr<GroupMember>> GroupMember::start(common::Handle consumer,
                                                                const std::vector<std::string>& topics,
                                                                Capacity capacity, Handler handler,
                                                                const std::string& name) {
    rd_kafka_poll_set_consumer(consumer.get());
    const common::PartitionList list(rd_kafka_topic_partition_list_new(static_cast<int>(topics.size())));
    for (const auto& topic : topics)
        rd_kafka_topic_partition_list_add(list.get(), topic.c_str(), RD_KAFKA_PARTITION_UA);
    if (const auto error = rd_kafka_subscribe(consumer.get(), list.get()); error != RD_KAFKA_RESP_ERR_NO_ERROR)
        return broker::fail(broker::ErrorCode::Internal, fmt::format("the group member cannot subscribe: {}", rd_kafka_err2str(error)));
    std::unique_ptr<GroupMember> member(new GroupMember(std::move(consumer), std::move(capacity), std::move(handler)));
    member->m_thread = std::thread([raw = member.get(), name] {
        platform::nameThread(name);
        raw->work();
    });
    return member;
}

GroupMember::GroupMember(common::Handle consumer, Capacity capacity, Handler handler)
    : m_consumer(std::move(consumer))
    , m_capacity(std::move(capacity))
    , m_handler(std::move(handler)) {}

GroupMember::~GroupMember() {
    requestStop();
    if (m_thread.joinable())
        m_thread.join();
}

void GroupMember::requestStop() {
    const std::lock_guard lock(m_mutex);
    m_stop = true;
    m_wake.notify_all();
}

/// The time that handling takes; false when it was asked to stop meanwhile.
bool GroupMember::workFor(std::chrono::duration<double> time) {
    std::unique_lock lock(m_mutex);
    return !m_wake.wait_for(lock, time, [this] { return m_stop; });
}

void GroupMember::work() {
    const auto begin = Clock::now();
    auto nextLag = begin;
    auto nextCheck = begin + kAssignmentCheckInterval;
    int checksLeft = kAssignmentChecks;
    double owed = 0; // seconds of handling not yet spent: short ones are gathered, a wait of microseconds is none
    while (workFor(std::chrono::duration<double>(0))) {
        const common::MessagePtr message(rd_kafka_consumer_poll(m_consumer.get(), 100));
        if (message && message->err == RD_KAFKA_RESP_ERR_NO_ERROR) {
            m_consumed.fetch_add(1, std::memory_order_relaxed);
            if (m_handler)
                handle(*message);
            if (const double capacity = m_capacity(Clock::now() - begin); capacity > 0)
                owed += 1 / capacity;
        }
        if (owed > 0.01) {
            const auto before = Clock::now();
            if (!workFor(std::chrono::duration<double>(owed)))
                break;
            // What the machine overslept counts as handled too, else the wave's average would depend on its timer.
            owed -= std::chrono::duration<double>(Clock::now() - before).count();
        }
        if (const auto now = Clock::now(); now >= nextLag) {
            measureLag();
            nextLag = now + std::chrono::milliseconds(500);
        }
        if (const auto now = Clock::now(); checksLeft > 0 && now >= nextCheck) {
            rejoinIfTopicIsMissing();
            --checksLeft;
            nextCheck = now + kAssignmentCheckInterval;
        }
    }
    // librdkafka postpones a subscription during a rebalance, and asserts that none is left after closing.
    if (m_resubscribed)
        rd_kafka_unsubscribe(m_consumer.get());
    rd_kafka_consumer_close(m_consumer.get());
}

void GroupMember::handle(rd_kafka_message_t& message) {
    if (m_handler(message))
        rd_kafka_error_destroy(rd_kafka_offset_store_message(&message));
    else if (workFor(kRetryAfter))
        rd_kafka_seek(message.rkt, message.partition, message.offset, 1000);
}

/// A broker may not know a new topic yet. If the group's leader asks that broker while it assigns partitions,
/// librdkafka leaves the topic out until the next rebalance. Subscribing again starts that rebalance.
void GroupMember::rejoinIfTopicIsMissing() {
    const auto query = [this](auto function) {
        rd_kafka_topic_partition_list_t* list = nullptr;
        function(m_consumer.get(), &list);
        return common::PartitionList(list);
    };
    const auto subscribed = query(rd_kafka_subscription);
    const auto assigned = query(rd_kafka_assignment);
    if (!subscribed || !assigned)
        return;
    const auto isAssigned = [&](const rd_kafka_topic_partition_t& wanted) {
        return std::any_of(assigned->elems, assigned->elems + assigned->cnt,
                           [&](const auto& partition) { return std::string_view(partition.topic) == wanted.topic; });
    };
    if (std::all_of(subscribed->elems, subscribed->elems + subscribed->cnt, isAssigned))
        return;
    rd_kafka_subscribe(m_consumer.get(), subscribed.get());
    m_resubscribed = true;
}

void GroupMember::measureLag() {
    rd_kafka_topic_partition_list_t* raw = nullptr;
    if (rd_kafka_assignment(m_consumer.get(), &raw) != RD_KAFKA_RESP_ERR_NO_ERROR || !raw)
        return;
    const common::PartitionList assigned(raw);
    if (rd_kafka_position(m_consumer.get(), raw) != RD_KAFKA_RESP_ERR_NO_ERROR)
        return;
    std::int64_t lag = 0;
    for (int i = 0; i < raw->cnt; ++i) {
        std::int64_t low = 0;
        std::int64_t high = 0;
        if (raw->elems[i].offset >= 0 &&
            rd_kafka_get_watermark_offsets(m_consumer.get(), raw->elems[i].topic, raw->elems[i].partition, &low, &high) == RD_KAFKA_RESP_ERR_NO_ERROR)
            lag += std::max<std::int64_t>(0, high - raw->elems[i].offset);
    }
    m_lag.store(lag, std::memory_order_relaxed);
}

} // namespace app::demo
