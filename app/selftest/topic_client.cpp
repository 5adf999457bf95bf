#include "app/selftest/topic_client.h"

#include <chrono>
#include <fmt/format.h>
#include <thread>

namespace app::selftest {

using broker::ErrorCode;
using broker::fail;
using broker::Result;

namespace {

constexpr const char* kTopic = "self-test";
constexpr int kPatienceMs = 60'000;

using Topic = std::unique_ptr<rd_kafka_topic_t, common::Deleter<rd_kafka_topic_destroy>>;
using Metadata = std::unique_ptr<const rd_kafka_metadata_t, common::Deleter<rd_kafka_metadata_destroy>>;

auto clientFailure(std::string_view action, rd_kafka_resp_err_t error) {
    return fail(ErrorCode::Unavailable, fmt::format("{} failed: {}", action, rd_kafka_err2str(error)));
}

void keepFirstError(rd_kafka_t*, const rd_kafka_message_t* message, void* first) {
    if (auto& error = *static_cast<rd_kafka_resp_err_t*>(first); error == RD_KAFKA_RESP_ERR_NO_ERROR)
        error = message->err;
}

} // namespace

TopicClient::TopicClient(std::string bootstrapServers)
    : m_bootstrapServers(std::move(bootstrapServers)) {}

Result<common::Conf> TopicClient::settings(const common::Properties& more) const {
    const common::Properties all{{"bootstrap.servers", m_bootstrapServers},
                                 {"client.id", "samsa-self-test"},
                                 {"log_level", "0"}}; // The killed broker is no news.
    return common::makeConf({&all, &more});
}

Result<void> TopicClient::write(int first, int end) const {
    auto error = RD_KAFKA_RESP_ERR_NO_ERROR;
    auto conf = TRY(settings({{"enable.idempotence", "true"}}));
    rd_kafka_conf_set_opaque(conf.get(), &error);
    rd_kafka_conf_set_dr_msg_cb(conf.get(), keepFirstError);
    const auto producer = TRY(common::makeClient(RD_KAFKA_PRODUCER, std::move(conf)));
    const Topic topic(rd_kafka_topic_new(producer.get(), kTopic, nullptr));
    for (int number = first; number < end; ++number) {
        std::string value = std::to_string(number);
        if (rd_kafka_produce(topic.get(), 0, RD_KAFKA_MSG_F_COPY, value.data(), value.size(), nullptr, 0, nullptr) != 0)
            return clientFailure("writing", rd_kafka_last_error());
    }
    if (const auto flushed = rd_kafka_flush(producer.get(), kPatienceMs); flushed != RD_KAFKA_RESP_ERR_NO_ERROR)
        error = flushed;
    return error == RD_KAFKA_RESP_ERR_NO_ERROR ? Result<void>() : clientFailure("writing", error);
}

Result<void> TopicClient::expect(int end) const {
    auto conf = TRY(settings({{"enable.partition.eof", "true"}, {"check.crcs", "true"}, {"fetch.wait.max.ms", "10"}}));
    const auto consumer = TRY(common::makeClient(RD_KAFKA_CONSUMER, std::move(conf)));
    const Topic topic(rd_kafka_topic_new(consumer.get(), kTopic, nullptr));
    if (rd_kafka_consume_start(topic.get(), 0, RD_KAFKA_OFFSET_BEGINNING) != 0)
        return clientFailure("reading", rd_kafka_last_error());
    const auto readAll = [&]() -> Result<void> {
        for (int count = 0;; ++count) {
            const common::MessagePtr message(rd_kafka_consume(topic.get(), 0, kPatienceMs));
            const auto error = message ? message->err : rd_kafka_last_error();
            if (error == RD_KAFKA_RESP_ERR__PARTITION_EOF && count == end)
                return {};
            if (error == RD_KAFKA_RESP_ERR__PARTITION_EOF)
                return fail(ErrorCode::Corrupt, fmt::format("the topic has {} messages instead of {}", count, end));
            if (!message || error != RD_KAFKA_RESP_ERR_NO_ERROR)
                return clientFailure("reading", error);
            if (std::string_view(static_cast<const char*>(message->payload), message->len) != std::to_string(count))
                return fail(ErrorCode::Corrupt, fmt::format("message {} is not the one that was written", count));
        }
    };
    auto result = readAll();
    rd_kafka_consume_stop(topic.get(), 0);
    return result;
}

Result<int> TopicClient::leader() const {
    const auto client = TRY(common::makeClient(RD_KAFKA_PRODUCER, TRY(settings({}))));
    const Topic topic(rd_kafka_topic_new(client.get(), kTopic, nullptr));
    const auto deadline = std::chrono::steady_clock::now() + std::chrono::milliseconds(kPatienceMs);
    for (; std::chrono::steady_clock::now() < deadline; std::this_thread::sleep_for(std::chrono::milliseconds(20))) {
        const rd_kafka_metadata_t* answer = nullptr;
        if (rd_kafka_metadata(client.get(), 0, topic.get(), &answer, kPatienceMs) != RD_KAFKA_RESP_ERR_NO_ERROR)
            continue;
        const Metadata metadata(answer);
        if (metadata->topic_cnt == 1 && metadata->topics->partition_cnt > 0 &&
            metadata->topics->partitions->isr_cnt == 3)
            return metadata->topics->partitions->leader;
    }
    return fail(ErrorCode::TimedOut, "the three replicas did not get in sync");
}

} // namespace app::selftest
