#pragma once
// The sample's last six hours, as the batches that producers and a coordinator would have written. Pure.
//
//     5 h ago          A campaign brings half as many orders again.
//     3 h 40 min ago   `warehouse` is down for twelve minutes, and then catches up.
//     1 h 32 min ago   `accounting` is deployed, from v41 to v42.
//     1 h 30 min ago   It gets stuck on a refund.
//     35 min ago       `billing` begins to give up on twelve orders.

#include "app/demo/group_records.h"
#include "embedded-broker/protocol/record_batch.h"

#include <functional>
#include <map>

namespace app::demo {

/// What the past must agree with.
struct Present {
    struct Topic {
        broker::Uuid id;
        std::vector<std::int32_t> leaderEpochs; ///< One for each partition.
    };
    std::int64_t nowMs = 0;
    std::map<std::string, Topic> topics; ///< It includes __consumer_offsets. All partitions that are used are empty.
    std::map<const ShopGroup*, std::vector<RecordedMember>> members; ///< Sorted by ID, and without partitions.
};

struct PastBatch {
    broker::TopicPartition partition;
    std::int64_t firstOffset = 0; ///< The commits are right only if the batch gets this offset.
    broker::Slice bytes;
};

class Past {
public:
    /// `shop` is left with the payments and shipments that are still due, so the live load can continue with it.
    Past(Shop& shop, double rate, std::optional<int> schemaId, Present present);

    /// What happens from timeMs() until `untilMs`, in one batch for each partition that gets something.
    std::vector<PastBatch> advanceTo(std::int64_t untilMs);
    [[nodiscard]] std::int64_t timeMs() const { return m_timeMs; }
    /// The group's newest commits.
    [[nodiscard]] std::vector<RecordedCommit> commitsOf(const ShopGroup& group) const;

private:
    struct Log {
        std::int64_t end = 0;
        std::optional<broker::protocol::RecordBatchBuilder> batch;
    };
    struct Group {
        std::vector<RecordedMember> members;
        std::vector<std::int64_t> nextCommitsMs; ///< One for each member.
        std::map<broker::TopicPartition, std::int64_t> committed;
        std::int32_t generation = 0;
    };

    void writeScript();
    void step();
    [[nodiscard]] double rate() const;
    void grantRefund();
    void failOrder(std::size_t number);
    void setMembers(const ShopGroup& group, std::vector<RecordedMember> members);
    std::vector<RecordedMember> formerMembers(const ShopGroup& group, const std::string& clientIdPrefix);
    void commit(const ShopGroup& group, const RecordedMember& member);
    [[nodiscard]] RecordedCommit commitOf(const broker::TopicPartition& partition, std::int64_t offset) const;

    [[nodiscard]] std::int32_t partitionsOf(const std::string& topic) const;
    Position write(const Message& message);
    void write(const ShopGroup& group, const GroupRecord& record);
    std::int64_t append(const broker::TopicPartition& partition, broker::Bytes key, broker::Bytes value,
                        std::span<const broker::protocol::HeaderView> headers = {});

    Shop& m_shop;
    const double m_rate;
    const std::optional<int> m_schemaId;
    const Present m_present;
    std::int64_t m_timeMs;
    std::int64_t m_nextRefundMs = 0;
    std::optional<std::int64_t> m_brokenRefund;                  ///< Its offset.
    std::multimap<std::int64_t, std::function<void()>> m_script; ///< What has yet to happen, by time.
    std::map<broker::TopicPartition, Log> m_logs;
    std::map<const ShopGroup*, Group> m_groups;
};

} // namespace app::demo
