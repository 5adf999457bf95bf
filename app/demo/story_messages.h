#pragma once
// The messages that the stories add to the shop. Pure.

#include "app/demo/shop.h"

namespace app::demo {

inline constexpr const char* kDeadOrders = "orders.DLT";
inline constexpr const char* kCustomers = "customers";
inline constexpr const char* kRefunds = "refunds";
inline constexpr const char* kStock = "stock";
inline constexpr std::size_t kDeadLetters = 12;

inline constexpr const char* kRefundSchema =
    R"({"title":"Refund","type":"object","additionalProperties":false,"properties":{"refundId":{"type":"string"},)"
    R"("orderId":{"type":"string"},"amount":{"type":"number"},"reason":{"type":"string"}},)"
    R"("required":["refundId","orderId","amount"]})";

inline constexpr const char* kStockSchema =
    R"({"type":"record","name":"StockLevel","namespace":"shop","fields":[{"name":"sku","type":"string"},)"
    R"({"name":"name","type":"string"},{"name":"available","type":"int"},{"name":"reserved","type":"int"}]})";

/// Where a message is in its topic.
struct Position {
    std::int32_t partition = -1;
    std::int64_t offset = -1;
    bool operator==(const Position&) const = default;
};

/// What Spring would write if `billing` gave up on this order. `number` chooses one of two temporary failures.
Message deadLetter(Message order, Position position, std::size_t number);

/// 2,999 updates of 299 customers, between 20 and 2 hours before `nowMs`.
std::vector<Message> customerHistory(Shop& shop, std::int64_t nowMs);
/// The 300th customer. It is so much younger than the history that it closes the history's last segment.
Message newCustomer(Shop& shop);

/// One message for each article, in Avro, after the five bytes that name kStockSchema.
std::vector<Message> stockLevels(Shop& shop, int schemaId);

/// With a `schemaId`, the value begins with the five bytes that name its schema.
Message refund(Shop& shop, std::int64_t number, std::optional<int> schemaId);
/// A refund that was written as a line of CSV.
Message brokenRefund(Shop& shop, std::int64_t number);
bool isReadableRefund(std::string_view value);

} // namespace app::demo
