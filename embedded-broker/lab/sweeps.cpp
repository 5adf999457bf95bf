// The broker's share of the clock and of "Compact now". The supervisor sends:
//
//   clock {jumps}     the jumps that are in force, as [atMs, byMs]
//   roll {ms}         closes the segments that a jump of this length will make too old
//   sweep             runs retention, compaction and expiry; answers {settled}
//   compact {topic}   answers {bytesBefore, bytesAfter, settled}
//
// `settled` is false if some closed segment was not committed yet, and was therefore left alone.
#include "embedded-broker/groups/group_coordinator.h"
#include "embedded-broker/lab/link.h"
#include "embedded-broker/lab/parts.h"
#include "embedded-broker/metadata/metadata_image.h"
#include "embedded-broker/storage/log.h"
#include "embedded-broker/storage/log_manager.h"
#include "embedded-broker/transactions/transaction_coordinator.h"

namespace broker::lab {

namespace {

constexpr Duration kSweepPause = milliseconds(5);
/// A follower learns the high watermark with its next fetch.
constexpr Duration kSettleMax = seconds(5);
/// This broker may not have heard yet of a topic or setting that the caller has just made.
constexpr Duration kMetadataLagMax = seconds(2);
constexpr Duration kExpiryWriteMax = seconds(30);

class Sweeps final : public Part {
public:
    explicit Sweeps(const PartContext& context)
        : m_broker(context.broker) {
        context.supervisor.on("clock", [this](const Json& body, const Reply&) {
            DataClock clock;
            for (const auto& jump : body.at("jumps"))
                clock.jumps.push_back({jump.at(0).get<WallMs>(), jump.at(1).get<std::int64_t>()});
            m_broker.scheduler.setDataClock(std::move(clock));
        });
        context.supervisor.on("roll", [this](const Json& body, const Reply& reply) {
            m_broker.logs->rollForAging(body.at("ms").get<std::int64_t>());
            reply(Json::object());
        });
        context.supervisor.on("sweep", [this](const Json&, const Reply& reply) { sweep(reply); });
        context.supervisor.on("compact", [this](const Json& body, const Reply& reply) {
            compact(body.at("topic").get<std::string>(), reply);
        });
    }

private:
    using Then = std::function<void(bool met)>;

    void waitUntil(const std::function<bool()>& isMet, Instant deadline, const Then& then) {
        if (const bool met = isMet(); met || m_broker.scheduler.now() >= deadline)
            return then(met);
        m_broker.scheduler.after(kSweepPause, [this, alive = std::weak_ptr(m_alive), isMet, deadline, then] {
            if (!alive.expired())
                waitUntil(isMet, deadline, then);
        });
    }

    void whenSettled(const Then& then) {
        waitUntil([this] { return m_broker.logs->closedSegmentsAreSettled(); }, m_broker.scheduler.now() + kSettleMax,
                  then);
    }

    void sweep(const Reply& reply) {
        const auto held = std::make_shared<bool>();
        if (m_broker.groups != nullptr)
            m_broker.groups->expire(held);
        if (m_broker.transactions != nullptr)
            m_broker.transactions->expire(held);
        waitUntil([writes = std::weak_ptr(held)] { return writes.expired(); },
                  m_broker.scheduler.now() + kExpiryWriteMax,
                  [this, reply](bool written) {
                      whenSettled([this, reply, written](bool settled) {
                          m_broker.logs->applyRetention();
                          m_broker.logs->compactNow({}, [reply, all = written && settled](const Result<void>& done) {
                              reply(done ? Result<Json>(Json{{"settled", all}}) : std::unexpected(done.error()));
                          });
                      });
                  });
    }

    [[nodiscard]] Result<void> checkCompacted(const std::string& topic) const {
        if (m_broker.image->topic(topic) == nullptr)
            return fail(ErrorCode::NotFound, fmt::format("there is no topic named '{}'", topic));
        for (const auto& log : m_broker.logs->logs())
            if (log->topicPartition().topic == topic && !log->config().compact)
                return fail(ErrorCode::InvalidArgument,
                            fmt::format("{} is not compacted; set its cleanup.policy to compact first", topic));
        return {};
    }

    void compact(const std::string& topic, const Reply& reply) {
        waitUntil(
            [this, topic] { return checkCompacted(topic).has_value(); }, m_broker.scheduler.now() + kMetadataLagMax,
            [this, topic, reply](bool isCompacted) {
                isCompacted ? rollAndCompact(topic, reply) : reply(std::unexpected(checkCompacted(topic).error()));
            });
    }

    void rollAndCompact(const std::string& topic, const Reply& reply) {
        auto* logs = m_broker.logs;
        logs->roll(topic);
        whenSettled([logs, topic, reply](bool settled) {
            logs->compactNow(topic, [logs, topic, reply, settled, before = logs->bytesOf(topic)](const auto& done) {
                if (!done)
                    return reply(std::unexpected(done.error()));
                reply(Json{{"bytesBefore", before}, {"bytesAfter", logs->bytesOf(topic)}, {"settled", settled}});
            });
        });
    }

    handlers::BrokerContext& m_broker;
    std::shared_ptr<bool> m_alive = std::make_shared<bool>();
};

} // namespace

std::unique_ptr<Part> makeSweeps(const PartContext& context) {
    return std::make_unique<Sweeps>(context);
}

} // namespace broker::lab
