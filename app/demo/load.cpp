#include "app/demo/load.h"

#include "app/common/rdkafka.h"
#include "app/demo/group_member.h"
#include "app/demo/ownership.h"
#include "app/demo/requests.h"
#include "app/demo/stories.h"
#include "app/demo/traffic.h"

#include <algorithm>
#include <cmath>
#include <fmt/format.h>
#include <numbers>

namespace app::demo {

using broker::ErrorCode;
using broker::fail;
using broker::Result;
using Clock = std::chrono::steady_clock;
using std::chrono::milliseconds;

namespace {

constexpr int kConnectTimeoutMs = 15'000;

std::int64_t toMs(Clock::duration time) { return std::chrono::duration_cast<milliseconds>(time).count(); }

/// Around 1, swinging: the load by a fifth in 45 s, the slow group's capacity by a half in 60 s.
double loadSwing(double seconds) { return 1 + 0.2 * std::sin(2 * std::numbers::pi * seconds / 45); }
/// A shop that opens has orders only: payments and shipments follow. So it begins with the share of orders, and no topic with a peak.
double opening(double seconds) { return std::min(1.0, (1 + seconds / 3) / 3); }
double warehouseSwing(double seconds) { return 1.1 - 0.5 * std::sin(2 * std::numbers::pi * seconds / 60); }
double keepsUp(Clock::duration) {
    return 0;
}

class Load {
public:
    Load(const LoadOptions& options, const LoadEvents& events, const std::atomic<bool>& stop)
        : m_options(options)
        , m_events(events)
        , m_stop(stop)
        , m_shop(options.seed != 0 ? options.seed : std::random_device{}()) {
        if (!options.stories)
            return;
        m_stories.emplace(m_shop);
        m_topics.insert(m_topics.end(), std::begin(kStoryTopics), std::end(kStoryTopics));
        if (options.registerSchema)
            m_topics.push_back(kStockTopic);
        m_groups.push_back(kAccounting.name);
    }

    Result<Progress> run() {
        m_begin = Clock::now();
        m_producer = TRY(makeProducer(Role::General));
        TRY(mayLoad());
        TRY(makeTopics());
        if (m_stories)
            TRY(setUpStories());
        if (m_options.local)
            m_checkout = TRY(makeProducer(Role::Checkout));
        if (m_billing.empty())
            TRY(joinGroups());
        const auto queue = m_options.startQueue ? m_options.startQueue() : nullptr;
        m_begin = Clock::now();
        TRY(produceUntilStopped());
        for (auto& member : m_billing)
            member->requestStop();
        for (auto& member : m_warehouse)
            member->requestStop();
        if (m_accounting)
            m_accounting->requestStop();
        flush();
        m_failed = m_produced - m_acknowledged; // What is still unacknowledged is given up.
        const Progress last = progress();
        if (m_events.progress)
            m_events.progress(last);
        if (m_events.finished)
            m_events.finished(last);
        return last;
    }

private:
    /// On a local cluster, a producer of its own writes the orders. It is not idempotent, so that a lost response
    /// leaves a duplicate for the lab to find. Elsewhere, the general producer writes everything.
    enum class Role { General, Checkout };

    common::Properties common() const {
        return {{"bootstrap.servers", m_options.bootstrapServers},
                {"client.id", "samsa-demo"},
                {"topic.metadata.refresh.fast.interval.ms", "10"}, // an election takes less than a tenth of a second here
                {"reconnect.backoff.ms", "20"},
                {"reconnect.backoff.max.ms", "250"},
                {"retry.backoff.ms", "20"},
                {"log.connection.close", "false"},
                {"log_level", "4"}};
    }

    Result<common::Handle> makeProducer(Role role) {
        // Event Hubs refuses lz4, and before Kafka 2.8 idempotence needs an ACL of its own.
        common::Properties own{{"enable.idempotence", m_options.local && role == Role::General ? "true" : "false"},
                               {"acks", "all"},
                               {"linger.ms", "5"},
                               {"compression.type", m_options.local ? "lz4" : "none"}};
        if (m_options.local)
            own.emplace_back("client.id", role == Role::Checkout ? "checkout" : "fulfillment");
        if (m_stories) // A topic that the user deletes must not come back without its limit.
            own.emplace_back("allow.auto.create.topics", "false");
        const common::Properties shared = common();
        auto conf = TRY(common::makeConf({&shared, &own, &m_options.properties}));
        rd_kafka_conf_set_opaque(conf.get(), this);
        rd_kafka_conf_set_dr_msg_cb(conf.get(), [](rd_kafka_t*, const rd_kafka_message_t* message, void* self) {
            static_cast<Load*>(self)->delivered(*message);
        });
        rd_kafka_conf_set_log_cb(conf.get(), [](const rd_kafka_t*, int, const char*, const char*) {});
        rd_kafka_conf_set_error_cb(conf.get(), [](rd_kafka_t*, int, const char* reason, void* self) {
            static_cast<Load*>(self)->notice(reason); // from rd_kafka_poll: on our own thread
        });
        return common::makeClient(RD_KAFKA_PRODUCER, std::move(conf));
    }

    /// An idempotent producer gives up when the cluster contradicts what it was told, as after a loss of data.
    Result<void> replaceIfFatal(common::Handle& producer, Role role) {
        if (!producer || rd_kafka_fatal_error(producer.get(), nullptr, 0) == RD_KAFKA_RESP_ERR_NO_ERROR)
            return {};
        rd_kafka_purge(producer.get(), RD_KAFKA_PURGE_F_QUEUE | RD_KAFKA_PURGE_F_INFLIGHT);
        rd_kafka_poll(producer.get(), 0); // Counts the purged messages as failed.
        producer = TRY(makeProducer(role));
        notice("replaced a producer that had a fatal error");
        return {};
    }

    /// The cluster is asked who it is, and the caller whether it may be written to; then what is there already.
    Result<void> mayLoad() {
        const rd_kafka_metadata_t* metadata = nullptr;
        if (const auto error = rd_kafka_metadata(m_producer.get(), 0, nullptr, &metadata, kConnectTimeoutMs);
            error != RD_KAFKA_RESP_ERR_NO_ERROR)
            return fail(
                ErrorCode::Unavailable,
                fmt::format("no response from a broker at {}: {}; check the address, and that the cluster is running",
                            m_options.bootstrapServers, rd_kafka_err2str(error)));
        rd_kafka_metadata_destroy(metadata);
        if (m_options.mayWrite)
            TRY(m_options.mayWrite());
        const common::Properties shared = common();
        return onlyOwnOnes(m_producer.get(), {&shared, &m_options.properties}, m_topics, m_groups);
    }

    /// Replicated as widely as the cluster can, at most three times. Topics that exist stay as they are.
    Result<void> makeTopics() {
        const rd_kafka_metadata_t* metadata = nullptr;
        if (const auto error = rd_kafka_metadata(m_producer.get(), 0, nullptr, &metadata, kConnectTimeoutMs); error != RD_KAFKA_RESP_ERR_NO_ERROR)
            return fail(
                ErrorCode::Unavailable,
                fmt::format("no response from a broker at {}: {}; check the address, and that the cluster is running",
                            m_options.bootstrapServers, rd_kafka_err2str(error)));
        const int replication = std::clamp(metadata->broker_cnt, 1, 3);
        rd_kafka_metadata_destroy(metadata);
        std::vector<common::NewTopic> topics;
        std::vector<rd_kafka_NewTopic_t*> raw;
        char why[512] = "";
        for (const auto& [name, partitions, setting] : m_topics) {
            topics.emplace_back(rd_kafka_NewTopic_new(name, partitions, replication, why, sizeof why));
            if (!topics.back())
                return fail(ErrorCode::Internal, fmt::format("invalid request to create the topic {}: {}", name, why));
            rd_kafka_NewTopic_set_config(topics.back().get(), "min.insync.replicas", replication >= 3 ? "2" : "1");
            if (setting.first != nullptr)
                rd_kafka_NewTopic_set_config(topics.back().get(), setting.first, setting.second);
            raw.push_back(topics.back().get());
        }
        const common::Queue queue(rd_kafka_queue_new(m_producer.get()));
        rd_kafka_CreateTopics(m_producer.get(), raw.data(), raw.size(), nullptr, queue.get());
        const common::EventPtr event(rd_kafka_queue_poll(queue.get(), 60'000));
        if (!event)
            return fail(ErrorCode::TimedOut, "the topics could not be created within a minute");
        if (const auto error = rd_kafka_event_error(event.get()); error != RD_KAFKA_RESP_ERR_NO_ERROR)
            return fail(ErrorCode::Unavailable,
                        fmt::format("the topics could not be created: {}", rd_kafka_event_error_string(event.get())));
        std::size_t count = 0;
        const auto* results = rd_kafka_CreateTopics_result_topics(rd_kafka_event_CreateTopics_result(event.get()), &count);
        for (std::size_t i = 0; i < count; ++i) {
            const auto error = rd_kafka_topic_result_error(results[i]);
            const char* const name = rd_kafka_topic_result_name(results[i]);
            if (error == RD_KAFKA_RESP_ERR_NO_ERROR)
                notice(fmt::format("created the topic {} with replication factor {}", name, replication));
            else if (error != RD_KAFKA_RESP_ERR_TOPIC_ALREADY_EXISTS)
                return fail(ErrorCode::Unavailable, fmt::format("the topic {} could not be created: {}", name,
                                                                rd_kafka_topic_result_error_string(results[i])));
        }
        return {};
    }

    /// Nothing if the cluster has no registry, or if that refuses.
    std::optional<int> schemaIdOf(const char* topic, const char* type, const char* schema) {
        if (!m_options.registerSchema)
            return std::nullopt;
        const auto id = m_options.registerSchema(fmt::format("{}-value", topic), type, schema);
        if (id)
            return *id;
        notice(fmt::format("the topic {} gets no schema: {}", topic, id.error().message));
        return std::nullopt;
    }

    Result<void> setUpStories() {
        const SchemaIds schemaIds{schemaIdOf(kRefunds, "JSON", kRefundSchema),
                                  schemaIdOf(kStock, "AVRO", kStockSchema)};
        if (const auto added = m_options.addAccess ? m_options.addAccess() : Result<void>(); !added)
            notice(fmt::format("the shop's users and ACLs are incomplete: {}", added.error().message));
        common::Properties properties = common();
        properties.insert(properties.end(), m_options.properties.begin(), m_options.properties.end());
        return m_stories->setUp(properties, schemaIds, [&] { writePast(schemaIds.refunds); });
    }

    void writePast(std::optional<int> schemaId) {
        if (!m_options.writePast || m_options.messagesPerSecond > kPastRateMax)
            return;
        const auto written = m_options.writePast(
            {m_shop, m_options.messagesPerSecond, schemaId, [this] { return joinGroups(); }, m_stop});
        if (!written)
            notice(fmt::format("the shop's history is incomplete: {}", written.error().message));
    }

    Result<void> joinGroups() {
        const double warehouseRate = m_options.messagesPerSecond * 2 / 3; // orders and shipments are two of three messages
        GroupMember::Capacity ofWarehouse = [warehouseRate](Clock::duration since) {
            return warehouseRate / kWarehouse.members * warehouseSwing(std::chrono::duration<double>(since).count());
        };
        GroupMember::Handler bill;
        if (m_stories) {
            bill = std::bind_front(&Stories::bill, &*m_stories);
            ofWarehouse = keepsUp;
            TRY(runAccounting(true));
        }
        for (int i = 0; i < kWarehouse.members; ++i) {
            auto member = TRY(join(kWarehouse, i, ofWarehouse));
            m_warehouse.push_back(std::move(member));
        }
        for (int i = 0; i < kBilling.members; ++i) {
            auto member = TRY(join(kBilling, i, keepsUp, bill));
            m_billing.push_back(std::move(member));
        }
        return {};
    }

    /// The stuck group leaves during a pause, because its message can be skipped only while it has no members.
    Result<void> runAccounting(bool runs) {
        if (!runs)
            m_accounting.reset();
        else if (!m_accounting)
            m_accounting = TRY(join(kAccounting, 0, keepsUp, &Stories::account));
        return {};
    }

    Result<std::unique_ptr<GroupMember>> join(const ShopGroup& group, int index, GroupMember::Capacity capacity,
                                              GroupMember::Handler handler = {}) {
        const std::string name = fmt::format("{}{}", group.clientIdPrefix, index + 1);
        const common::Properties own{
            {"group.id", group.name},
            {"client.id", name},
            {"auto.offset.reset", "earliest"},
            {"auto.commit.interval.ms", std::to_string(m_stories ? group.sampleCommitIntervalMs : 1000)},
            {"enable.auto.offset.store", handler ? "false" : "true"},
            {"session.timeout.ms",
             "6000"}, // the least that Kafka allows: members that were killed hold their group up no longer
            {"heartbeat.interval.ms", "2000"},
            {"fetch.wait.max.ms", "100"},
            {"queued.max.messages.kbytes", "4096"}};
        const common::Properties shared = common();
        auto conf = TRY(common::makeConf({&shared, &own, &m_options.properties}));
        rd_kafka_conf_set_log_cb(conf.get(), [](const rd_kafka_t*, int, const char*, const char*) {});
        auto consumer = TRY(common::makeClient(RD_KAFKA_CONSUMER, std::move(conf)));
        return GroupMember::start(std::move(consumer), {group.topics.begin(), group.topics.end()}, std::move(capacity),
                                  std::move(handler), name);
    }

    Result<void> produceUntilStopped() {
        const bool continuesPast = m_shop.hasOpenOrders();
        auto before = m_begin;
        auto nextReport = m_begin + milliseconds(1000);
        double owed = 0;
        while (!m_stop.load(std::memory_order_relaxed)) {
            // Waiting and serving the acknowledgements are one call, which returns early when some were served.
            rd_kafka_poll(m_producer.get(), 5);
            if (m_checkout)
                rd_kafka_poll(m_checkout.get(), 0);
            TRY(replaceIfFatal(m_producer, Role::General));
            TRY(replaceIfFatal(m_checkout, Role::Checkout));
            const auto now = Clock::now();
            if (m_options.duration.count() > 0 && now - m_begin >= m_options.duration)
                break;
            const double since = std::chrono::duration<double>(now - m_begin).count();
            const double level =
                (m_stories ? shopLevel(wallMs()) : loadSwing(since)) * (continuesPast ? 1 : opening(since));
            owed += m_options.messagesPerSecond * level * std::chrono::duration<double>(now - before).count();
            before = now;
            owed = std::min(owed, std::max(1.0, m_options.messagesPerSecond)); // after a hang: no burst of more than a second
            const bool isPaused = m_options.paused != nullptr && *m_options.paused;
            if (isPaused) {
                owed = 0;
                m_lastAcknowledged = now; // A pause is not a silence of the cluster.
            }
            if (m_stories) {
                TRY(runAccounting(!isPaused));
                for (const auto& message : m_stories->due(wallMs(), isPaused))
                    produce(message);
            }
            while (owed >= 1 && produce(m_shop.next(wallMs())))
                owed -= 1;
            if (now >= nextReport) {
                nextReport += milliseconds(1000);
                if (m_events.progress)
                    m_events.progress(progress());
            }
        }
        return {};
    }

    void flush() {
        auto deadline = Clock::now() + std::chrono::seconds(10);
        for (rd_kafka_t* producer : {m_producer.get(), m_checkout.get()})
            while (producer != nullptr && rd_kafka_flush(producer, 50) == RD_KAFKA_RESP_ERR__TIMED_OUT &&
                   Clock::now() < deadline)
                if (m_stop)
                    deadline = std::min(deadline, Clock::now() + kFlushAfterStop);
    }

    /// False: librdkafka's queue is full (the cluster is slower than the load, or away); the message is dropped.
    bool produce(const Message& message) {
        const auto& producer = m_checkout && std::string_view(message.topic) == kOrders ? m_checkout : m_producer;
        const auto error = enqueue(producer.get(), message);
        if (error == RD_KAFKA_RESP_ERR_NO_ERROR) {
            ++m_produced;
            return true;
        }
        if (error != RD_KAFKA_RESP_ERR__QUEUE_FULL)
            notice(fmt::format("a message could not be produced: {}", rd_kafka_err2str(error)));
        return false;
    }

    void delivered(const rd_kafka_message_t& message) {
        if (message.err != RD_KAFKA_RESP_ERR_NO_ERROR) {
            if (++m_failed == 1)
                notice(fmt::format("a message could not be delivered: {}", rd_kafka_err2str(message.err)));
            return;
        }
        const auto now = Clock::now();
        if (m_acknowledged++ == 0) {
            if (m_events.firstAcknowledged)
                m_events.firstAcknowledged(toMs(now - m_begin));
        } else {
            m_longestSilence = std::max(m_longestSilence, now - m_lastAcknowledged);
        }
        m_lastAcknowledged = now;
        if (m_stories && std::string_view(rd_kafka_topic_name(message.rkt)) == kShipments)
            m_shippedOrder.assign(static_cast<const char*>(message.key), message.key_len);
    }

    Progress progress() const {
        Progress now;
        now.elapsedMs = toMs(Clock::now() - m_begin);
        now.produced = m_produced;
        now.acknowledged = m_acknowledged;
        now.failed = m_failed;
        now.longestSilenceMs = toMs(m_longestSilence);
        now.order = m_shippedOrder;
        for (const auto& member : m_billing) {
            now.consumedBilling += member->consumed();
            now.lagBilling += member->lag();
        }
        for (const auto& member : m_warehouse) {
            now.consumedWarehouse += member->consumed();
            now.lagWarehouse += member->lag();
        }
        return now;
    }

    /// The same sentence is said once in a row: a dead broker is reported by librdkafka with each attempt.
    void notice(const std::string& sentence) {
        if (sentence == m_lastNotice || !m_events.notice)
            return;
        m_lastNotice = sentence;
        m_events.notice(sentence);
    }

    const LoadOptions& m_options;
    const LoadEvents& m_events;
    const std::atomic<bool>& m_stop;
    Shop m_shop;
    std::optional<Stories> m_stories; ///< It outlives the members that call it.
    std::vector<WantedTopic> m_topics{std::begin(kShopTopics), std::end(kShopTopics)};
    std::vector<const char*> m_groups{kBilling.name, kWarehouse.name};
    std::string m_shippedOrder;
    common::Handle m_producer;
    common::Handle m_checkout; ///< Null unless the cluster is local.
    std::vector<std::unique_ptr<GroupMember>> m_billing;
    std::vector<std::unique_ptr<GroupMember>> m_warehouse;
    std::unique_ptr<GroupMember> m_accounting; ///< Null without stories, and during a pause.
    Clock::time_point m_begin;
    Clock::time_point m_lastAcknowledged;
    Clock::duration m_longestSilence{0};
    std::int64_t m_produced = 0;
    std::int64_t m_acknowledged = 0;
    std::int64_t m_failed = 0;
    std::string m_lastNotice;
};

} // namespace

Result<Progress> run(const LoadOptions& options, const LoadEvents& events, const std::atomic<bool>& stop) {
    return Load(options, events, stop).run();
}

} // namespace app::demo
