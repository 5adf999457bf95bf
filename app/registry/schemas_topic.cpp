#include "app/registry/schemas_topic.h"

#include "embedded-broker/base/log.h"

#include <chrono>
#include <fmt/format.h>
#include <thread>

namespace app::registry {

using broker::ErrorCode;
using broker::fail;
using namespace std::chrono_literals;

namespace {

using Clock = std::chrono::steady_clock;

constexpr auto kFewerReplicasAfter = 10s; ///< a broker that is down for long keeps nobody from having schemas
constexpr int kAppendTimeoutMs = 15'000;
constexpr auto kTopicPropagation = 8s; ///< until all brokers know a new topic
constexpr auto kReadTimeout = 60s;

/// A broker that has just started, or died, is asked again soon: they are on this machine.
const common::Properties kNear{
    {"client.id", "samsa-registry"},
    {"allow.auto.create.topics", "false"}, // the brokers would create it without compaction
    {"reconnect.backoff.ms", "10"},
    {"reconnect.backoff.max.ms", "200"},
    {"socket.timeout.ms", "5000"},
    {"enable.sparse.connections", "false"}, // to all brokers at once: it takes a second to find another one
    {"log_level", "3"}};
/// An attempt that arrives late must not undo a later change. The brokers drop it as a duplicate if it was repeated,
/// and refuse it if it timed out, because librdkafka then raises the producer's epoch.
const common::Properties kProducer{{"acks", "all"},
                                   {"enable.idempotence", "true"},
                                   {"max.in.flight.requests.per.connection", "1"},
                                   {"linger.ms", "0"},
                                   {"message.timeout.ms", std::to_string(kAppendTimeoutMs)},
                                   {"message.max.bytes", "20000000"},
                                   {"topic.metadata.refresh.fast.interval.ms", "50"}};
const common::Properties kConsumer{
    {"enable.partition.eof", "true"}, {"fetch.wait.max.ms", "50"}, {"check.crcs", "true"}};

template <auto Destroy>
using Owned = common::Deleter<Destroy>;
using Options = std::unique_ptr<rd_kafka_AdminOptions_t, Owned<rd_kafka_AdminOptions_destroy>>;
using Topic = std::unique_ptr<rd_kafka_topic_t, Owned<rd_kafka_topic_destroy>>;

/// Of a topic that cannot be made yet: the code and what the broker says.
std::pair<rd_kafka_resp_err_t, std::string> createTopic(rd_kafka_t* client, int replicas) {
    char why[512] = "";
    const common::NewTopic topic(rd_kafka_NewTopic_new(SchemasTopic::kName, 1, replicas, why, sizeof why));
    if (!topic)
        return {RD_KAFKA_RESP_ERR__INVALID_ARG, why};
    rd_kafka_NewTopic_set_config(topic.get(), "cleanup.policy", "compact");
    const Options options(rd_kafka_AdminOptions_new(client, RD_KAFKA_ADMIN_OP_CREATETOPICS));
    rd_kafka_AdminOptions_set_request_timeout(options.get(), 10'000, why, sizeof why);
    rd_kafka_AdminOptions_set_operation_timeout(options.get(), 5'000, why, sizeof why);
    const common::Queue queue(rd_kafka_queue_new(client));
    rd_kafka_NewTopic_t* one = topic.get();
    rd_kafka_CreateTopics(client, &one, 1, options.get(), queue.get());
    const common::EventPtr event(rd_kafka_queue_poll(queue.get(), 20'000));
    if (!event)
        return {RD_KAFKA_RESP_ERR__TIMED_OUT, "no answer"};
    if (const auto error = rd_kafka_event_error(event.get()); error != RD_KAFKA_RESP_ERR_NO_ERROR)
        return {error, rd_kafka_event_error_string(event.get())};
    std::size_t count = 0;
    const auto* const* results =
        rd_kafka_CreateTopics_result_topics(rd_kafka_event_CreateTopics_result(event.get()), &count);
    if (count != 1)
        return {RD_KAFKA_RESP_ERR__FAIL, "no answer"};
    const char* said = rd_kafka_topic_result_error_string(results[0]);
    return {rd_kafka_topic_result_error(results[0]), said != nullptr ? said : ""};
}

/// Sends an admin request and waits for its result. Returns null if it failed as a whole.
template <class Send>
common::EventPtr adminRequest(rd_kafka_t* client, rd_kafka_admin_op_t operation, int timeoutMs, Send send) {
    char why[512] = "";
    const Options options(rd_kafka_AdminOptions_new(client, operation));
    rd_kafka_AdminOptions_set_request_timeout(options.get(), timeoutMs, why, sizeof why);
    const common::Queue queue(rd_kafka_queue_new(client));
    send(options.get(), queue.get());
    common::EventPtr event(rd_kafka_queue_poll(queue.get(), 2 * timeoutMs));
    if (event && rd_kafka_event_error(event.get()) != RD_KAFKA_RESP_ERR_NO_ERROR)
        event.reset();
    return event;
}

/// Returns the topic's ID, an empty string if there is no such topic, or nothing if the cluster does not say.
std::optional<std::string> describeTopicId(rd_kafka_t* client, int timeoutMs) {
    const char* name = SchemasTopic::kName;
    const std::unique_ptr<rd_kafka_TopicCollection_t, Owned<rd_kafka_TopicCollection_destroy>> names(
        rd_kafka_TopicCollection_of_topic_names(&name, 1));
    const auto event =
        adminRequest(client, RD_KAFKA_ADMIN_OP_DESCRIBETOPICS, timeoutMs,
                     [&](auto* options, auto* queue) { rd_kafka_DescribeTopics(client, names.get(), options, queue); });
    std::size_t count = 0;
    const auto* const* topics =
        event ? rd_kafka_DescribeTopics_result_topics(rd_kafka_event_DescribeTopics_result(event.get()), &count)
              : nullptr;
    if (count != 1)
        return std::nullopt;
    const auto error = rd_kafka_error_code(rd_kafka_TopicDescription_error(topics[0]));
    if (error == RD_KAFKA_RESP_ERR_UNKNOWN_TOPIC_OR_PART)
        return std::string();
    if (error != RD_KAFKA_RESP_ERR_NO_ERROR)
        return std::nullopt;
    return rd_kafka_Uuid_base64str(rd_kafka_TopicDescription_topic_id(topics[0]));
}

/// A client may have auto-created the topic with cleanup.policy=delete, under which schemas expire. Setting the policy
/// that a topic has already changes nothing.
bool setCompacted(rd_kafka_t* client) {
    const std::unique_ptr<rd_kafka_ConfigResource_t, Owned<rd_kafka_ConfigResource_destroy>> resource(
        rd_kafka_ConfigResource_new(RD_KAFKA_RESOURCE_TOPIC, SchemasTopic::kName));
    if (auto* error = rd_kafka_ConfigResource_add_incremental_config(resource.get(), "cleanup.policy",
                                                                     RD_KAFKA_ALTER_CONFIG_OP_TYPE_SET, "compact")) {
        rd_kafka_error_destroy(error);
        return false;
    }
    auto* one = resource.get();
    const auto event =
        adminRequest(client, RD_KAFKA_ADMIN_OP_INCREMENTALALTERCONFIGS, 5'000, [&](auto* options, auto* queue) {
            rd_kafka_IncrementalAlterConfigs(client, &one, 1, options, queue);
        });
    std::size_t count = 0;
    const auto* const* results = event ? rd_kafka_IncrementalAlterConfigs_result_resources(
                                             rd_kafka_event_IncrementalAlterConfigs_result(event.get()), &count)
                                       : nullptr;
    return count == 1 && rd_kafka_ConfigResource_error(results[0]) == RD_KAFKA_RESP_ERR_NO_ERROR;
}

/// librdkafka looks for the leader of a new topic once a second; asked, it looks now. Where that fails it finds the
/// leader by itself.
void findLeader(rd_kafka_t* client, rd_kafka_topic_t* topic) {
    const rd_kafka_metadata_t* metadata = nullptr;
    for (int i = 0; i < 50; ++i) {
        if (rd_kafka_metadata(client, 0, topic, &metadata, 2000) != RD_KAFKA_RESP_ERR_NO_ERROR)
            return;
        const bool led = metadata->topic_cnt == 1 && metadata->topics[0].partition_cnt == 1 &&
                         metadata->topics[0].partitions[0].leader >= 0;
        rd_kafka_metadata_destroy(metadata);
        if (led)
            return;
        std::this_thread::sleep_for(5ms); // it was made this moment
    }
}

/// What a delivery report has to say; lives until all of them came.
struct Delivery {
    std::size_t left = 0;
    std::int64_t last = -1;
    rd_kafka_resp_err_t error = RD_KAFKA_RESP_ERR_NO_ERROR;
};

void delivered(rd_kafka_t*, const rd_kafka_message_t* message, void*) {
    auto& delivery = *static_cast<Delivery*>(message->_private);
    --delivery.left;
    if (message->err != RD_KAFKA_RESP_ERR_NO_ERROR)
        delivery.error = message->err;
    else
        delivery.last = std::max(delivery.last, message->offset);
}

/// Sends the entries and waits for all of their delivery reports.
Delivery produce(rd_kafka_t* producer, std::span<const Entry> entries) {
    Delivery delivery;
    for (const auto& entry : entries) {
        // Without a value it is a tombstone: null, not an empty one.
        void* value = entry.value ? const_cast<char*>(entry.value->data()) : nullptr;
        const std::size_t size = entry.value ? entry.value->size() : 0;
        const auto error = rd_kafka_producev(
            producer, RD_KAFKA_V_TOPIC(SchemasTopic::kName), RD_KAFKA_V_PARTITION(0),
            RD_KAFKA_V_MSGFLAGS(RD_KAFKA_MSG_F_COPY), RD_KAFKA_V_KEY(entry.key.data(), entry.key.size()),
            RD_KAFKA_V_VALUE(value, size), RD_KAFKA_V_OPAQUE(&delivery), RD_KAFKA_V_END);
        if (error == RD_KAFKA_RESP_ERR_NO_ERROR)
            ++delivery.left;
        else
            delivery.error = error;
        if (error != RD_KAFKA_RESP_ERR_NO_ERROR)
            break;
    }
    while (delivery.left > 0) // each has its timeout
        rd_kafka_poll(producer, 100);
    return delivery;
}

/// librdkafka reports __DESTROY for a record that it had just queued for a partition which a broker then denied.
bool isUnknownTopic(rd_kafka_resp_err_t error) {
    return error == RD_KAFKA_RESP_ERR__UNKNOWN_TOPIC || error == RD_KAFKA_RESP_ERR__UNKNOWN_PARTITION ||
           error == RD_KAFKA_RESP_ERR_UNKNOWN_TOPIC_OR_PART || error == RD_KAFKA_RESP_ERR__DESTROY;
}

} // namespace

broker::Result<void> SchemasTopic::replaceProducer() {
    auto conf = TRY(common::makeConf({&kNear, &kProducer, &m_client}));
    rd_kafka_conf_set_dr_msg_cb(conf.get(), delivered);
    auto client = TRY(common::makeClient(RD_KAFKA_PRODUCER, std::move(conf)));
    m_producer = std::move(client);
    m_topicId.clear();
    return {};
}

broker::Result<SchemaStore::Opened> SchemasTopic::open(int replicas, std::chrono::seconds patience) {
    // The producer is kept as long as it works, because a new one would not fence its late writes.
    if (!m_producer || rd_kafka_fatal_error(m_producer.get(), nullptr, 0) != RD_KAFKA_RESP_ERR_NO_ERROR)
        TRY(replaceProducer());
    const auto begun = Clock::now();
    bool created = false;
    for (;;) {
        auto [error, why] = createTopic(m_producer.get(), replicas);
        created = created || error == RD_KAFKA_RESP_ERR_NO_ERROR;
        if (error == RD_KAFKA_RESP_ERR_NO_ERROR || error == RD_KAFKA_RESP_ERR_TOPIC_ALREADY_EXISTS) {
            Topic topic(rd_kafka_topic_new(m_producer.get(), kName, nullptr));
            findLeader(m_producer.get(), topic.get());
            if (const auto id = describeTopicId(m_producer.get(), 5'000); id && !id->empty()) {
                if (!m_topicId.empty() && *id != m_topicId) { // The producer's sequence belongs to the deleted topic.
                    topic.reset();
                    TRY(replaceProducer());
                    continue;
                }
                m_topicId = *id;
                if (!created && !setCompacted(m_producer.get()))
                    broker::log::warning("registry", "cannot set cleanup.policy=compact on {}: check that it has it",
                                         kName);
                return Opened{*id, created};
            }
            why = "the brokers do not list it";
        }
        const auto waited = Clock::now() - begun;
        if (error == RD_KAFKA_RESP_ERR__AUTHENTICATION || error == RD_KAFKA_RESP_ERR_TOPIC_AUTHORIZATION_FAILED ||
            waited > patience)
            return fail(ErrorCode::Unavailable, fmt::format("the topic {} cannot be created: {}", kName, why));
        if (error == RD_KAFKA_RESP_ERR_INVALID_REPLICATION_FACTOR && replicas > 1 && waited > kFewerReplicasAfter) {
            --replicas;
            broker::log::warning("registry", "too few brokers: {} gets replication factor {}", kName, replicas);
        }
        std::this_thread::sleep_for(10ms); // the brokers are just starting
    }
}

bool SchemasTopic::wasReplaced(const std::string& topicId) {
    const auto id = describeTopicId(m_producer.get(), 1'000);
    return id && *id != topicId;
}

broker::Result<std::int64_t> SchemasTopic::append(std::span<const Entry> entries) {
    Delivery delivery = produce(m_producer.get(), entries);
    // A broker that has not yet heard of a new topic denies that it exists, and librdkafka believes it.
    for (const auto end = Clock::now() + kTopicPropagation; isUnknownTopic(delivery.error) && Clock::now() < end;) {
        std::this_thread::sleep_for(20ms);
        const Topic topic(rd_kafka_topic_new(m_producer.get(), kName, nullptr));
        findLeader(m_producer.get(), topic.get());
        delivery = produce(m_producer.get(), entries);
    }
    if (delivery.error == RD_KAFKA_RESP_ERR_NO_ERROR)
        return delivery.last;
    const std::string why = rd_kafka_err2str(delivery.error);
    if (delivery.error == RD_KAFKA_RESP_ERR_MSG_SIZE_TOO_LARGE)
        return fail(ErrorCode::OutOfRange, why);
    const bool late =
        delivery.error == RD_KAFKA_RESP_ERR__MSG_TIMED_OUT || delivery.error == RD_KAFKA_RESP_ERR_REQUEST_TIMED_OUT;
    return fail(late ? ErrorCode::TimedOut : ErrorCode::Unavailable, why);
}

broker::Result<std::int64_t> SchemasTopic::read(const std::function<void(const Entry&)>& take) {
    // Whatever was sent before, and may still be on its way to the replicas, stands before this.
    const Entry noop = Subjects::noopEntry();
    const auto end = TRY(append({&noop, 1}));
    if (end == 0)
        return end;
    auto conf = TRY(common::makeConf({&kNear, &kConsumer, &m_client}));
    const auto client = TRY(common::makeClient(RD_KAFKA_CONSUMER, std::move(conf)));
    const Topic topic(rd_kafka_topic_new(client.get(), kName, nullptr));
    if (topic)
        findLeader(client.get(), topic.get());
    if (!topic || rd_kafka_consume_start(topic.get(), 0, RD_KAFKA_OFFSET_BEGINNING) != 0)
        return fail(ErrorCode::Unavailable,
                    fmt::format("{} cannot be read: {}", kName, rd_kafka_err2str(rd_kafka_last_error())));
    auto heard = Clock::now();
    std::optional<broker::Error> failed;
    for (std::int64_t next = 0; next <= end && !failed;) {
        const common::MessagePtr message(rd_kafka_consume(topic.get(), 0, 100));
        if (!message) {
            if (Clock::now() - heard > kReadTimeout)
                failed = {ErrorCode::TimedOut, fmt::format("no broker returned the rest of {}", kName)};
            continue;
        }
        if (message->err == RD_KAFKA_RESP_ERR__PARTITION_EOF) {
            next = std::max(next, message->offset);
            continue;
        }
        if (message->err != RD_KAFKA_RESP_ERR_NO_ERROR) {
            if (Clock::now() - heard > kReadTimeout)
                failed = {ErrorCode::Unavailable,
                          fmt::format("{} cannot be read: {}", kName, rd_kafka_message_errstr(message.get()))};
            continue;
        }
        heard = Clock::now();
        next = message->offset + 1;
        if (message->key == nullptr)
            continue;
        Entry entry{{static_cast<const char*>(message->key), message->key_len}, {}};
        if (message->payload != nullptr)
            entry.value.emplace(static_cast<const char*>(message->payload), message->len);
        take(entry);
    }
    rd_kafka_consume_stop(topic.get(), 0);
    if (failed)
        return std::unexpected(*failed);
    return end;
}

} // namespace app::registry
