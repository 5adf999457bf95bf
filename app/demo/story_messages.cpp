#include "app/demo/story_messages.h"

#include <fmt/format.h>
#include <nlohmann/json.hpp>

namespace app::demo {
namespace {

constexpr int kKnownCustomers = 299;
constexpr int kCustomerUpdates = 2'999;
constexpr std::int64_t kHourMs = 3'600'000;
constexpr std::size_t kSchemaPrefixBytes = 5;

std::string bigEndian(std::int64_t number, int bytes) {
    std::string text;
    for (int shift = 8 * (bytes - 1); shift >= 0; shift -= 8)
        text += static_cast<char>(number >> shift);
    return text;
}

/// Avro writes twice a number that is not negative, in groups of seven bits with the lowest first.
std::string avroCount(std::size_t count) {
    constexpr std::size_t kGroup = 128;
    std::string bytes;
    for (count *= 2; count >= kGroup; count /= kGroup)
        bytes += static_cast<char>(kGroup + count % kGroup);
    return bytes + static_cast<char>(count);
}

std::string avroString(const std::string& text) {
    return avroCount(text.size()) + text;
}

Message customerUpdate(Shop& shop, int customer, int version) {
    static constexpr const char* cities[] = {"Hamburg", "Lyon", "Utrecht", "Gdansk", "Turin", "Valencia", "Graz"};
    const int points = version * (40 + customer % 90);
    const char* const tier = points >= 800 ? "gold" : points >= 300 ? "silver" : "basic";
    const char* const city = cities[static_cast<std::size_t>(customer + version / 6) % std::size(cities)];
    return {kCustomers, fmt::format("C-{:05}", customer),
            fmt::format(R"({{"tier":"{}","city":"{}","points":{}}})", tier, city, points),
            shopHeaders("customer.updated", "crm", shop.traceId())};
}

/// Refunds are for orders that are older than the shop's topics.
std::string refundedOrder(std::int64_t number) {
    return fmt::format("O-{}", 90'000 + number * 37 % 10'000);
}

} // namespace

Message deadLetter(Message order, Position position, std::size_t number) {
    const bool isTimeout = number % 4 != 3;
    const char* const cause = isTimeout ? "java.net.SocketTimeoutException" : "java.sql.SQLTransientException";
    const char* const why = isTimeout ? "The tax service did not answer within 2000 ms"
                                      : "The invoice table was locked by another transaction";
    const char* const frame = isTimeout ? "TaxClient.rateFor(TaxClient.java:58)" : "Invoices.add(Invoices.java:112)";
    order.headers.insert(
        order.headers.end(),
        {{"kafka_dlt-original-topic", order.topic},
         {"kafka_dlt-original-partition", bigEndian(position.partition, 4)},
         {"kafka_dlt-original-offset", bigEndian(position.offset, 8)},
         {"kafka_dlt-original-timestamp", bigEndian(order.timestampMs, 8)},
         {"kafka_dlt-original-consumer-group", "billing"},
         {"kafka_dlt-exception-fqcn", "org.springframework.kafka.listener.ListenerExecutionFailedException"},
         {"kafka_dlt-exception-cause-fqcn", cause},
         {"kafka_dlt-exception-message", why},
         {"kafka_dlt-exception-stacktrace",
          fmt::format("{}: {}\n\tat shop.billing.{}\n\tat shop.billing.OrderListener.bill(OrderListener.java:31)\n",
                      cause, why, frame)}});
    order.topic = kDeadOrders;
    order.timestampMs = 0;
    return order;
}

std::vector<Message> customerHistory(Shop& shop, std::int64_t nowMs) {
    std::vector<Message> history;
    history.reserve(kCustomerUpdates);
    for (int i = 0; i < kCustomerUpdates; ++i) {
        history.push_back(customerUpdate(shop, i % kKnownCustomers, i / kKnownCustomers));
        history.back().timestampMs = nowMs - 20 * kHourMs + 18 * kHourMs * i / kCustomerUpdates;
    }
    return history;
}

Message newCustomer(Shop& shop) {
    return customerUpdate(shop, kKnownCustomers, 0);
}

std::vector<Message> stockLevels(Shop& shop, int schemaId) {
    std::vector<Message> levels;
    for (const Article& article : shopArticles()) {
        const std::size_t available = 12 + levels.size() * 67 % 240;
        levels.push_back({kStock, article.sku,
                          bigEndian(schemaId, kSchemaPrefixBytes) + avroString(article.sku) + avroString(article.name) +
                              avroCount(available) + avroCount(available / 9),
                          shopHeaders("stock.counted", "warehouse", shop.traceId())});
        levels.back().headers.back().second = "application/avro";
    }
    return levels;
}

Message refund(Shop& shop, std::int64_t number, std::optional<int> schemaId) {
    static constexpr const char* reasons[] = {"damaged", "wrong_size", "arrived_late", "not_wanted"};
    const std::string order = refundedOrder(number);
    return {kRefunds, order,
            (schemaId ? bigEndian(*schemaId, kSchemaPrefixBytes) : std::string()) +
                fmt::format(R"({{"refundId":"R-{}","orderId":"{}","amount":{}.90,"reason":"{}"}})", 1'000 + number,
                            order, 14 + number * 53 % 380,
                            reasons[static_cast<std::size_t>(number) % std::size(reasons)]),
            shopHeaders("refund.granted", "returns", shop.traceId())};
}

Message brokenRefund(Shop& shop, std::int64_t number) {
    const std::string order = refundedOrder(number);
    Message message{kRefunds, order, fmt::format("R-{};{};49,90;damaged", 1'000 + number, order),
                    shopHeaders("refund.granted", "spreadsheet-import", shop.traceId())};
    message.headers.back().second = "text/csv";
    return message;
}

bool isReadableRefund(std::string_view value) {
    if (value.size() >= kSchemaPrefixBytes && value.front() == '\0')
        value.remove_prefix(kSchemaPrefixBytes);
    return nlohmann::json::accept(value);
}

} // namespace app::demo
