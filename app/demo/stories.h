#pragma once
// What `samsa demo --stories` adds to the load, so that there is something to find and to repair:
//
// - `billing` has put twelve orders into orders.DLT. When one of them is sent again, its payment and shipment follow.
// - `accounting` is stuck on a refund that it cannot read. Refunds have a schema, and retention never deletes them.
//   It keeps up with shipments, which shows within a minute that it is stuck and does not just commit rarely.
// - `customers` has ten values for each key, and is not compacted.
// - With a registry, `stock` holds Avro. It allows unclean elections, for the review to find.
// - The topics that keep growing get a limit on their size.
//
// On a new cluster, the dead letters and the refunds are part of the past (past.h).
// A topic that has its story is left as it is, so a second run doubles nothing. Private to this library.

#include "app/demo/ownership.h"
#include "app/demo/story_messages.h"

#include <map>
#include <mutex>

namespace app::demo {

inline constexpr WantedTopic kStoryTopics[] = {
    {kDeadOrders, 1}, {kCustomers, 1, {"segment.ms", "3600000"}}, {kRefunds, 1, {"retention.ms", "-1"}}};
inline constexpr WantedTopic kStockTopic{kStock, 1, {"unclean.leader.election.enable", "true"}};

/// The schemas that the registry has taken.
struct SchemaIds {
    std::optional<int> refunds;
    std::optional<int> stock;
};

/// No more refunds are granted once their topic has so many.
inline constexpr std::int64_t kRefundsMax = 10'000;
/// The smallest segment that Kafka allows.
inline constexpr std::int64_t kSmallSegmentBytes = 1 << 20;
struct SizeLimit {
    const char* topic;
    std::int64_t retentionBytes; ///< For each partition. It is -1 where compaction or a coordinator removes messages.
    std::int64_t uncompactedMs = 0; ///< For so long, compaction leaves a record alone.
};
/// Shipments are kept longest and orders shortest, so that the oldest orders do not look unpaid or unshipped.
inline constexpr SizeLimit kSizeLimits[] = {{kOrders, 2 << 20},
                                            {kPayments, 2 << 20},
                                            {kShipments, 6 << 20},
                                            {"__consumer_offsets", -1, 6 * 3'600'000},
                                            {"__share_group_state", -1}};

class Stories {
public:
    explicit Stories(Shop& shop)
        : m_shop(shop) {}

    /// Limits and fills the topics, which must exist. `writePast` is called once the limits are set, and may start the
    /// groups. What it does not write is added in the present.
    broker::Result<void> setUp(const common::Properties& properties, const SchemaIds& schemaIds,
                               const std::function<void()>& writePast);
    /// The payments of orders that were sent again and, unless the load is paused, the next refund.
    std::vector<Message> due(std::int64_t nowMs, bool isPaused);

    // What the groups do with a message, on their own threads.
    bool bill(const rd_kafka_message_t& message);
    static bool account(const rd_kafka_message_t& message);

private:
    class Clients;
    broker::Result<void> setUpDeadLetters(Clients& clients);
    broker::Result<void> setUpRefunds(Clients& clients);

    Shop& m_shop;
    std::optional<int> m_schemaId;
    std::int64_t m_refunds = 0;
    std::int64_t m_nextRefundMs = 0;
    std::mutex m_mutex;                                           ///< Guards what follows.
    std::map<std::string, Position> m_failed;                     ///< The orders that failed, by trace ID.
    std::vector<std::pair<std::string, std::string>> m_sentAgain; ///< Each order's JSON and trace ID.
};

} // namespace app::demo
