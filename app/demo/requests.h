#pragma once
// The calls to librdkafka that the parts of the demo share. Private to this library.

#include "app/common/rdkafka.h"
#include "app/demo/shop.h"

#include <chrono>
#include <thread>

namespace app::demo {

inline constexpr int kTimeoutMs = 15'000;

inline std::int64_t wallMs() {
    using namespace std::chrono;
    return duration_cast<milliseconds>(system_clock::now().time_since_epoch()).count();
}

/// A broker that restarts, or hands a partition over, fails a request now and then.
template <class Attempt>
bool succeedsInTime(Attempt attempt, int timeoutMs = kTimeoutMs) {
    const auto deadline = std::chrono::steady_clock::now() + std::chrono::milliseconds(timeoutMs);
    for (;;) {
        const rd_kafka_resp_err_t error = attempt();
        const bool refused = error == RD_KAFKA_RESP_ERR_TOPIC_AUTHORIZATION_FAILED;
        if (error == RD_KAFKA_RESP_ERR_NO_ERROR || refused || std::chrono::steady_clock::now() >= deadline)
            return error == RD_KAFKA_RESP_ERR_NO_ERROR;
        std::this_thread::sleep_for(std::chrono::milliseconds(100));
    }
}

/// What the cluster answers to one admin question; null: nothing in time.
template <class Ask>
common::EventPtr ask(rd_kafka_t* client, Ask question) {
    const common::Queue queue(rd_kafka_queue_new(client));
    question(queue.get());
    common::EventPtr event(rd_kafka_queue_poll(queue.get(), kTimeoutMs));
    return event && rd_kafka_event_error(event.get()) == RD_KAFKA_RESP_ERR_NO_ERROR ? std::move(event)
                                                                                    : common::EventPtr();
}

/// Hands a copy of the message to the producer. Its delivery report has `opaque` as `_private`.
inline rd_kafka_resp_err_t enqueue(rd_kafka_t* producer, const Message& message, void* opaque = nullptr) {
    rd_kafka_headers_t* const headers = rd_kafka_headers_new(message.headers.size());
    for (const auto& [name, value] : message.headers)
        rd_kafka_header_add(headers, name, -1, value.data(), static_cast<ssize_t>(value.size()));
    const auto error =
        rd_kafka_producev(producer, RD_KAFKA_V_TOPIC(message.topic),
                          RD_KAFKA_V_KEY(const_cast<char*>(message.key.data()), message.key.size()),
                          RD_KAFKA_V_VALUE(const_cast<char*>(message.value.data()), message.value.size()),
                          RD_KAFKA_V_TIMESTAMP(message.timestampMs), RD_KAFKA_V_OPAQUE(opaque),
                          RD_KAFKA_V_MSGFLAGS(RD_KAFKA_MSG_F_COPY), RD_KAFKA_V_HEADERS(headers), RD_KAFKA_V_END);
    if (error != RD_KAFKA_RESP_ERR_NO_ERROR)
        rd_kafka_headers_destroy(headers); // librdkafka takes them over only with the message.
    return error;
}

} // namespace app::demo
