#pragma once
// A coordinator with one shard, a cluster whose topics the test sets, and requests of members of the group "g".

#include "embedded-broker/groups/group_coordinator.h"
#include "embedded-broker/protocol/messages/consumer_protocol_subscription.h"
#include "embedded-broker/protocol/record_frame.h"
#include "tests/embedded-broker/groups/fake_offsets_log.h"
#include "tests/support/manual_scheduler.h"

namespace broker::groups {

/// Topics are named by one letter, which is also their id.
class FakeClusterView final : public ClusterView {
public:
    static Uuid idOf(std::string_view name) { return reservedUuid(static_cast<std::uint8_t>(name.front())); }
    static std::string nameOf(const Uuid& id) { return {static_cast<char>(id.bytes.back())}; }
    void addPartitions(const std::string& name, std::int32_t count) {
        m_topics[name] += count;
        ++m_version;
    }
    void deleteTopic(const std::string& name) {
        m_topics.erase(name);
        ++m_version;
    }

    [[nodiscard]] std::optional<TopicFacts> topic(std::string_view name) const override {
        const auto found = m_topics.find(name);
        if (found == m_topics.end())
            return std::nullopt;
        return TopicFacts{found->first, idOf(name), found->second};
    }
    [[nodiscard]] std::optional<TopicFacts> topic(const Uuid& id) const override { return topic(nameOf(id)); }
    void forEachTopic(const std::function<void(const std::string&)>& visit) const override {
        for (const auto& [name, partitions] : m_topics)
            visit(name);
    }
    [[nodiscard]] Offset version() const override { return m_version; }
    [[nodiscard]] ConsumerTimings timings(const std::string&) const override { return configured; }
    [[nodiscard]] std::optional<std::int64_t> groupNumber(const std::string&, const std::string& name) const override {
        return numbers.contains(name) ? std::optional(numbers.at(name)) : std::nullopt;
    }

    ConsumerTimings configured{.assignmentIntervalMs = 0};
    std::map<std::string, std::int64_t> numbers;

private:
    std::map<std::string, std::int32_t, std::less<>> m_topics{{"t", 4}};
    Offset m_version = 0;
};

struct ConsumerFixture {
    tests::ManualScheduler scheduler;
    std::unique_ptr<Random> random = makeSeededRandom(7);
    FakeOffsetsLog log{scheduler};
    GroupCoordinator coordinator;
    FakeClusterView* cluster = nullptr;

    explicit ConsumerFixture(ConsumerGroupConfig config = {})
        : coordinator({.initialRebalanceDelayMs = 0, .consumer = std::move(config)}, scheduler, *random, log) {
        auto view = std::make_unique<FakeClusterView>();
        cluster = view.get();
        coordinator.setCluster(std::move(view));
        coordinator.setPartitionCount(1);
        reload();
    }
    void reload() {
        coordinator.resigned(0);
        coordinator.elected(0, 1);
        scheduler.run();
    }
    /// Drops the records before `end` that a later one before `end` supersedes, as the log cleaner does.
    void compact(std::size_t end) {
        auto& items = log.committed[0];
        std::set<std::string> seen;
        while (end-- > 0)
            if (!seen.emplace(items[end].key.text()).second)
                items.erase(items.begin() + static_cast<std::ptrdiff_t>(end));
    }
    [[nodiscard]] const ConsumerGroup& group() const { return *coordinator.consumerGroup("g").value(); }

    static ConsumerHeartbeat request(const std::string& memberId, std::int32_t epoch = kJoinEpoch,
                                     PartitionSet owned = {}) {
        ConsumerHeartbeat heartbeat;
        heartbeat.groupId = "g";
        heartbeat.memberId = memberId;
        heartbeat.epoch = epoch;
        heartbeat.rebalanceTimeoutMs = 30'000;
        heartbeat.topics = std::set<std::string>{"t"};
        heartbeat.owned = std::move(owned);
        return heartbeat;
    }
    GroupResult<ConsumerStatus> send(ConsumerHeartbeat heartbeat) {
        std::optional<GroupResult<ConsumerStatus>> answer;
        coordinator.consumerHeartbeat(std::move(heartbeat), [&](auto result) { answer = std::move(result); });
        scheduler.run();
        return answer.value();
    }
    GroupError errorOf(ConsumerHeartbeat heartbeat) {
        const auto result = send(std::move(heartbeat));
        return result ? GroupError::None : result.error().error;
    }
    JoinResult joinClassic(const std::string& memberId = {}) {
        protocol::ConsumerProtocolSubscription subscription;
        subscription.topics = {"t"};
        JoinRequest join;
        join.groupId = "g";
        join.memberId = memberId;
        join.protocolType = "consumer";
        join.protocols = {{"range", protocol::encodeCoordinatorValue(subscription, 3)}};
        join.sessionTimeoutMs = 40'000;
        join.rebalanceTimeoutMs = 10'000;
        std::optional<JoinResult> answer;
        coordinator.join(std::move(join), [&](JoinResult result) { answer = std::move(result); });
        scheduler.advance(milliseconds(1));
        return answer.value();
    }
    void syncClassic(const JoinResult& joined) {
        coordinator.sync({"g", joined.generationId, joined.memberId, {}, {}, {}, {}}, [](const SyncResult&) {});
        scheduler.run();
    }
};

} // namespace broker::groups
