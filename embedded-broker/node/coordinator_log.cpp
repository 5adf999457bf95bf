#include "embedded-broker/node/coordinator_log.h"

#include "embedded-broker/base/log.h"

namespace broker::node {

namespace {

constexpr Duration kAppendTimeout = seconds(5); ///< offsets.commit.timeout.ms
constexpr std::uint64_t kLoadBytes = 1U << 20;  ///< per turn, so that a long history does not hold the loop
/// How long a load waits for the high watermark to reach the log's end before it looks again.
constexpr Duration kCommitPoll = milliseconds(5);

} // namespace

struct CoordinatorLog::Loading {
    PartitionIndex partition = 0;
    Offset next = 0;
    Offset end = 0;
    RecordReader each;
    Function<void(Result<void>)> done;
    std::optional<Offset> refusedAt; ///< of the record that `each` could not read
};

CoordinatorLog::CoordinatorLog(std::string topic, handlers::BrokerContext& broker)
    : m_topic(std::move(topic))
    , m_replicas(*broker.replicas)
    , m_scheduler(broker.scheduler)
    , m_unreadable(broker.unreadableLogs) {}

CoordinatorLog::~CoordinatorLog() { *m_alive = false; }

void CoordinatorLog::append(PartitionIndex partition, Slice batch, std::int16_t transactionVersion,
                            Function<void(replication::ReplicaError, Offset)> done) {
    replication::AppendRequest request;
    request.entries.push_back({{m_topic, partition}, std::move(batch)});
    request.acks = -1;
    request.timeout = kAppendTimeout;
    request.options.origin = storage::AppendOptions::Origin::Coordinator;
    request.options.transactionVersion = transactionVersion;
    // In a turn of its own: a refusal is known inside the call.
    m_replicas.append(std::move(request), [this, alive = m_alive, done = std::move(done)](std::vector<replication::AppendOutcome> outcomes) mutable {
        if (!*alive)
            return;
        m_scheduler.post([alive = std::move(alive), done = std::move(done), error = outcomes.front().error, first = outcomes.front().info.firstOffset]() mutable {
            if (*alive)
                done(error, first);
        });
    });
}

std::shared_ptr<replication::Partition> CoordinatorLog::led(PartitionIndex partition) const {
    const auto replica = m_replicas.find({m_topic, partition});
    return replica && replica->isLeader() ? replica : nullptr;
}

void CoordinatorLog::load(PartitionIndex partition, RecordReader each, Function<void(Result<void>)> done) {
    auto loading = std::make_shared<Loading>();
    m_latestLoads[partition] = loading.get();
    loading->partition = partition;
    loading->each = std::move(each);
    loading->done = std::move(done);
    if (const auto replica = m_replicas.find({m_topic, partition})) {
        loading->next = replica->log().logStartOffset();
        loading->end = replica->log().logEndOffset();
    }
    m_scheduler.post([this, alive = m_alive, loading] {
        if (*alive)
            loadSome(loading);
    });
}

void CoordinatorLog::loadSome(std::shared_ptr<Loading> loading) {
    const auto replica = led(loading->partition);
    if (!replica)
        return loading->done(fail(ErrorCode::Unavailable, "This broker is no longer the partition's leader."));
    if (loading->next >= loading->end)
        return finish(*loading, {});
    const auto again = [this, alive = m_alive, loading] {
        if (*alive)
            loadSome(loading);
    };
    // Only verified batches are read: a damaged header could make the log seem to end early, or hide a batch.
    const auto verified = replica->log().read(loading->next, kLoadBytes, loading->end);
    if (!verified)
        return finish(*loading, std::unexpected(verified.error()));
    if (verified->checking || replica->highWatermark() < loading->end) {
        m_scheduler.after(kCommitPoll, again);
        return;
    }
    const auto bytes = replica->log().readBytes(loading->next, verified->bytes, loading->end);
    if (!bytes)
        return finish(*loading, std::unexpected(bytes.error()));
    protocol::BatchWalker walker(bytes->bytes());
    const Offset before = loading->next;
    while (const auto batch = walker.next()) {
        loading->next = batch->nextOffset();
        Result<void> taken;
        const auto walked = protocol::forEachRecord(*batch, [&](const protocol::RecordView& record) {
            taken = loading->each(*batch, record);
            if (!taken)
                loading->refusedAt = record.offset;
            return taken.has_value();
        });
        if (!taken || !walked)
            return finish(*loading, taken ? walked : taken);
    }
    if (loading->next == before)
        return finish(*loading, walker.error() ? Result<void>(std::unexpected(*walker.error())) : Result<void>{});
    m_scheduler.post(again);
}

void CoordinatorLog::finish(Loading& loading, Result<void> result) {
    const bool isLatest = m_latestLoads.at(loading.partition) == &loading;
    // Storage reports damaged batches itself.
    if (isLatest && m_unreadable.set({m_topic, loading.partition}, !result) && loading.refusedAt)
        log::notice("node",
                    "{}-{} is out of service, because this version of Samsa cannot read its record at offset {}. Run "
                    "the broker that wrote the record on this data. The reason: {}",
                    m_topic, loading.partition, *loading.refusedAt, result.error().message);
    loading.done(std::move(result));
}

} // namespace broker::node
