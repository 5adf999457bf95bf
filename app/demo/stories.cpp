#include "app/demo/stories.h"

#include "app/demo/requests.h"
#include "app/demo/traffic.h"

#include <algorithm>
#include <fmt/format.h>

namespace app::demo {
namespace {

constexpr std::int64_t kFirstRefunds = 60;
constexpr std::int64_t kBrokenRefund = 24;

std::string_view payloadOf(const rd_kafka_message_t& message) {
    return {static_cast<const char*>(message.payload), message.len};
}

std::string headerOf(const rd_kafka_message_t& message, const char* name) {
    rd_kafka_headers_t* headers = nullptr;
    const void* value = nullptr;
    std::size_t size = 0;
    const bool found = rd_kafka_message_headers(&message, &headers) == RD_KAFKA_RESP_ERR_NO_ERROR &&
                       rd_kafka_header_get(headers, 0, name, &value, &size) == RD_KAFKA_RESP_ERR_NO_ERROR;
    return found && value != nullptr ? std::string(static_cast<const char*>(value), size) : std::string();
}

template <class Number>
Number numberHeaderOf(const rd_kafka_message_t& message, const char* name) {
    std::uint64_t number = 0;
    for (const char byte : headerOf(message, name))
        number = number << 8 | static_cast<unsigned char>(byte);
    return static_cast<Number>(number);
}

broker::Result<void> limitSize(rd_kafka_t* client, const SizeLimit& limit) {
    rd_kafka_ConfigResource_t* resource = rd_kafka_ConfigResource_new(RD_KAFKA_RESOURCE_TOPIC, limit.topic);
    std::vector settings{std::pair("segment.bytes", kSmallSegmentBytes),
                         std::pair("retention.bytes", limit.retentionBytes)};
    if (limit.uncompactedMs > 0)
        settings.emplace_back("min.compaction.lag.ms", limit.uncompactedMs);
    for (const auto& [name, value] : settings)
        rd_kafka_error_destroy(rd_kafka_ConfigResource_add_incremental_config(
            resource, name, RD_KAFKA_ALTER_CONFIG_OP_TYPE_SET, std::to_string(value).c_str()));
    const bool isLimited = succeedsInTime([&] {
        const auto event = ask(client, [&](rd_kafka_queue_t* queue) {
            rd_kafka_IncrementalAlterConfigs(client, &resource, 1, nullptr, queue);
        });
        if (!event)
            return RD_KAFKA_RESP_ERR__TRANSPORT;
        std::size_t count = 0;
        const auto** results = rd_kafka_IncrementalAlterConfigs_result_resources(
            rd_kafka_event_IncrementalAlterConfigs_result(event.get()), &count);
        const auto error = count == 0 ? RD_KAFKA_RESP_ERR__TRANSPORT : rd_kafka_ConfigResource_error(results[0]);
        // An internal topic that does not exist yet gets its segment size from the settings of the sample's brokers.
        const bool comesLater = error == RD_KAFKA_RESP_ERR_UNKNOWN_TOPIC_OR_PART && limit.retentionBytes < 0;
        return comesLater ? RD_KAFKA_RESP_ERR_NO_ERROR : error;
    });
    rd_kafka_ConfigResource_destroy(resource);
    if (!isLimited)
        return broker::fail(broker::ErrorCode::Unavailable,
                            fmt::format("the size of the topic {} could not be limited", limit.topic));
    return {};
}

} // namespace

/// A producer and a reader that wait for their answers.
class Stories::Clients {
public:
    struct Range {
        std::int64_t first = 0;
        std::int64_t next = 0;
        [[nodiscard]] std::int64_t size() const { return next - first; }
    };

    static broker::Result<Clients> open(const common::Properties& properties) {
        const common::Properties own{{"enable.idempotence", "true"}};
        auto writing = TRY(common::makeConf({&properties, &own}));
        const common::Properties prompt{{"fetch.wait.max.ms", "10"}}; // A waiting fetch would delay the next topic's.
        auto reading = TRY(common::makeConf({&properties, &prompt}));
        for (auto* conf : {writing.get(), reading.get()})
            rd_kafka_conf_set_log_cb(conf, [](const rd_kafka_t*, int, const char*, const char*) {});
        rd_kafka_conf_set_dr_msg_cb(writing.get(), [](rd_kafka_t*, const rd_kafka_message_t* message, void*) {
            if (message->err == RD_KAFKA_RESP_ERR_NO_ERROR)
                *static_cast<Position*>(message->_private) = {message->partition, message->offset};
        });
        Clients clients;
        clients.m_producer = TRY(common::makeClient(RD_KAFKA_PRODUCER, std::move(writing)));
        clients.m_reader = TRY(common::makeClient(RD_KAFKA_CONSUMER, std::move(reading)));
        return clients;
    }

    [[nodiscard]] rd_kafka_t* admin() const { return m_producer.get(); }

    broker::Result<Range> rangeOf(const char* topic, int partition = 0) {
        Range range;
        if (!succeedsInTime([&] {
                return rd_kafka_query_watermark_offsets(m_reader.get(), topic, partition, &range.first, &range.next,
                                                        kTimeoutMs);
            }))
            return broker::fail(broker::ErrorCode::Unavailable, fmt::format("the topic {} cannot be read", topic));
        return range;
    }

    /// After a failure the clients must not be used again, because late reports would point into the result.
    broker::Result<std::vector<Position>> write(const std::vector<Message>& messages) {
        std::vector<Position> positions(messages.size());
        for (std::size_t i = 0; i < messages.size(); ++i)
            enqueue(m_producer.get(), messages[i], &positions[i]);
        rd_kafka_flush(m_producer.get(), 4 * kTimeoutMs);
        if (std::ranges::count(positions, Position()) > 0)
            return broker::fail(broker::ErrorCode::Unavailable,
                                fmt::format("the topic {} could not be filled", messages.front().topic));
        return positions;
    }

    /// The first messages of a topic with one partition.
    void read(const char* topic, std::int64_t count, const std::function<void(const rd_kafka_message_t&)>& take) {
        rd_kafka_topic_t* handle = rd_kafka_topic_new(m_reader.get(), topic, nullptr);
        rd_kafka_consume_start(handle, 0, RD_KAFKA_OFFSET_BEGINNING);
        for (; count > 0; --count) {
            const common::MessagePtr message(rd_kafka_consume(handle, 0, kTimeoutMs));
            if (!message)
                break;
            if (message->err == RD_KAFKA_RESP_ERR_NO_ERROR)
                take(*message);
        }
        rd_kafka_consume_stop(handle, 0);
        rd_kafka_topic_destroy(handle);
    }

private:
    common::Handle m_producer;
    common::Handle m_reader;
};

broker::Result<void> Stories::setUp(const common::Properties& properties, const SchemaIds& schemaIds,
                                    const std::function<void()>& writePast) {
    m_schemaId = schemaIds.refunds;
    auto clients = TRY(Clients::open(properties));
    for (const auto& limit : kSizeLimits)
        TRY(limitSize(clients.admin(), limit));
    const WantedTopic& orders = kShopTopics[0];
    for (int partition = 0; partition < orders.partitions; ++partition) {
        const auto range = TRY(clients.rangeOf(orders.name, partition));
        m_shop.skipOrders(static_cast<std::uint64_t>(range.next));
    }
    const auto customers = TRY(clients.rangeOf(kCustomers));
    if (customers.size() == 0) {
        TRY(clients.write(customerHistory(m_shop, wallMs())));
        TRY(clients.write({newCustomer(m_shop)}));
    }
    if (schemaIds.stock && TRY(clients.rangeOf(kStock)).size() == 0)
        TRY(clients.write(stockLevels(m_shop, *schemaIds.stock)));
    writePast();
    TRY(setUpDeadLetters(clients));
    return setUpRefunds(clients);
}

broker::Result<void> Stories::setUpDeadLetters(Clients& clients) {
    const auto range = TRY(clients.rangeOf(kDeadOrders));
    if (range.size() == 0) {
        const std::int64_t nowMs = wallMs();
        std::vector<Message> messages(kDeadLetters);
        for (auto& order : messages) {
            order = m_shop.unpaidOrder(nowMs);
            order.timestampMs = nowMs;
        }
        const auto positions = TRY(clients.write(messages));
        for (std::size_t i = 0; i < kDeadLetters; ++i)
            messages[i] = deadLetter(std::move(messages[i]), positions[i], i);
        TRY(clients.write(messages));
    }
    const std::int64_t all = kDeadLetters;
    clients.read(kDeadOrders, range.size() == 0 ? all : std::min(range.size(), all),
                 [this](const rd_kafka_message_t& letter) {
                     const std::lock_guard lock(m_mutex);
                     m_failed[headerOf(letter, "trace-id")] = {
                         numberHeaderOf<std::int32_t>(letter, "kafka_dlt-original-partition"),
                         numberHeaderOf<std::int64_t>(letter, "kafka_dlt-original-offset")};
                 });
    return {};
}

broker::Result<void> Stories::setUpRefunds(Clients& clients) {
    const auto range = TRY(clients.rangeOf(kRefunds));
    m_refunds = range.size();
    bool hasBroken = range.first > 0; // It may have been deleted. A past that was interrupted has none.
    clients.read(kRefunds, hasBroken ? 0 : m_refunds,
                 [&hasBroken](const rd_kafka_message_t& each) { hasBroken = hasBroken || !account(each); });
    if (hasBroken)
        return {};
    std::vector<Message> messages;
    for (std::int64_t i = 0; i < kFirstRefunds; ++i, ++m_refunds)
        messages.push_back(i == kBrokenRefund ? brokenRefund(m_shop, m_refunds)
                                              : refund(m_shop, m_refunds, m_schemaId));
    TRY(clients.write(messages));
    return {};
}

std::vector<Message> Stories::due(std::int64_t nowMs, bool isPaused) {
    std::vector<Message> messages;
    if (!isPaused && nowMs >= m_nextRefundMs && m_refunds < kRefundsMax) {
        m_nextRefundMs = nowMs + refundIntervalMs(nowMs);
        messages.push_back(refund(m_shop, m_refunds++, m_schemaId));
    }
    const std::lock_guard lock(m_mutex);
    for (const auto& [order, traceId] : std::exchange(m_sentAgain, {}))
        if (auto payment = m_shop.pay(order, traceId, nowMs))
            messages.push_back(std::move(*payment));
    return messages;
}

bool Stories::bill(const rd_kafka_message_t& message) {
    if (std::string_view(rd_kafka_topic_name(message.rkt)) != kOrders)
        return true;
    const std::lock_guard lock(m_mutex);
    const auto failed = m_failed.find(headerOf(message, "trace-id"));
    if (failed != m_failed.end() && failed->second != Position{message.partition, message.offset})
        m_sentAgain.emplace_back(payloadOf(message), failed->first);
    return true;
}

bool Stories::account(const rd_kafka_message_t& message) {
    return std::string_view(rd_kafka_topic_name(message.rkt)) != kRefunds || isReadableRefund(payloadOf(message));
}

} // namespace app::demo
