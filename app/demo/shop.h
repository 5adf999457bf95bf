#pragma once
// A small shop, invented: orders come in, most are paid, the paid ones are shipped. Now and then a payment is sent
// twice or a paid order is never shipped, so that queries have something to find.
// Pure and seeded: the same seed and the
// same moments give the same messages.

#include <cstdint>
#include <optional>
#include <queue>
#include <random>
#include <span>
#include <string>
#include <utility>
#include <vector>

namespace app::demo {

inline constexpr const char* kOrders = "orders";
inline constexpr const char* kPayments = "payments";
inline constexpr const char* kShipments = "shipments";

struct Message {
    const char* topic = kOrders;
    std::string key;   ///< orders: the customer; payments and shipments: the order
    std::string value; ///< JSON
    std::vector<std::pair<const char*, std::string>> headers;
    std::int64_t timestampMs = 0; ///< 0 stands for the moment at which it is produced.
};

/// The headers that every message of the shop begins with.
std::vector<std::pair<const char*, std::string>> shopHeaders(const char* type, const char* source,
                                                             const std::string& traceId);

struct Article {
    const char* sku;
    const char* name;
    int cents;
};
std::span<const Article> shopArticles();

class Shop {
public:
    explicit Shop(std::uint64_t seed);

    /// The message that happens at `nowMs` (wall clock, never going back): a payment or a shipment that is due, else a new
    /// order.
    Message next(std::int64_t nowMs);
    /// Leaves out so many order numbers, which an earlier run may have used.
    void skipOrders(std::uint64_t count) { m_orders += count; }
    /// Whether a payment or a shipment is still to come.
    [[nodiscard]] bool hasOpenOrders() const { return !m_due.empty(); }
    /// A new order that nothing follows until pay() is called with it.
    Message unpaidOrder(std::int64_t nowMs) { return newOrder(nowMs, false); }
    /// The authorized payment of an order, which is shipped later. Nothing if the JSON is not that of an order.
    std::optional<Message> pay(const std::string& order, const std::string& traceId, std::int64_t nowMs);
    std::string traceId();

private:
    struct Order {
        std::uint64_t number = 0;
        std::string customer;
        std::string country;
        std::int64_t cents = 0;
        std::string traceId;
        std::optional<Message> paid; ///< Its payment, if that is about to be sent again.
    };
    struct Due {
        std::int64_t atMs = 0;
        std::uint64_t sequence = 0; ///< of equal moments the earlier planned comes first
        bool shipment = false;
        Order order;
        bool operator<(const Due& other) const { return std::pair(atMs, sequence) > std::pair(other.atMs, other.sequence); }
    };

    Message newOrder(std::int64_t nowMs, bool isPaid = true);
    Message payment(const Order& order, std::int64_t nowMs, bool mayBeDeclined = true);
    Message shipment(const Order& order, std::int64_t nowMs);
    void plan(std::int64_t atMs, bool shipment, Order order);
    std::uint64_t pick(std::uint64_t count);

    std::mt19937_64 m_random;
    std::uint64_t m_orders = 100'000;
    std::uint64_t m_planned = 0;
    std::priority_queue<Due> m_due;
};

} // namespace app::demo
