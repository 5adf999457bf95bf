#include "embedded-broker/share/waiting_fetch.h"

#include "embedded-broker/share/fetched_batches.h"

#include <algorithm>
#include <utility>

namespace broker::share {

using protocol::KafkaError;

namespace {

/// How much longer than the client asked a fetch waits for records or state that are being loaded.
constexpr Duration kLoadingGrace = seconds(1);

/// Java's share consumer takes this code in a fetch for a bug and throws. An empty response makes it try again.
ShareOutcome withoutPassingError(ShareOutcome outcome) {
    return outcome.error == KafkaError::CoordinatorNotAvailable ? ShareOutcome{} : std::move(outcome);
}

} // namespace

WaitingFetch::WaitingFetch(const SharePartition::Seams& seams, ShareSessionKey member, ShareFetchParams params,
                           std::vector<PartitionFetch> partitions, ShareFetchDone done)
    : m_scheduler(seams.scheduler)
    , m_settings(seams.settings)
    , m_member(std::move(member))
    , m_params(params)
    , m_partitions(std::move(partitions))
    , m_done(std::move(done)) {}

void WaitingFetch::start(std::uint64_t ticket) {
    m_ticket = ticket;
    if (std::ranges::none_of(m_partitions, [](const auto& each) { return each.source != nullptr; }))
        return finish();
    look();
    if (!m_done)
        return;
    for (const auto& each : m_partitions)
        if (each.source)
            each.source->addWaiter(m_ticket, weak_from_this());
    m_timer = m_scheduler.after(m_params.maxWait, [self = shared_from_this()] { self->deadlinePassed(); });
}

void WaitingFetch::deadlinePassed() {
    m_overdue = true;
    m_timer = m_scheduler.after(kLoadingGrace, [self = shared_from_this()] { self->finish(); });
    look();
}

void WaitingFetch::look() {
    if (!m_done)
        return;
    const auto settings = m_settings.of(m_member.groupId);
    Progress progress;
    std::vector<PartitionFetch*> ready;
    for (auto& each : m_partitions) {
        if (!each.source)
            continue;
        if (auto failure = each.source->failure(); !failure.ok()) {
            // Other errors wait for the deadline, or a client that asks again at once would spin.
            progress.urgent = progress.urgent || failure.error == KafkaError::NotLeaderOrFollower;
            each.outcome = withoutPassingError(std::move(failure));
            each.served = false;
            continue;
        }
        const auto& state = each.source->state();
        progress.loading = progress.loading || !state || state->isStoringStart();
        each.served = state && state->fetchOffset(settings);
        if (each.source->fetchOffset(settings))
            ready.push_back(&each);
    }
    if (!ready.empty() && (m_overdue || progress.urgent || hasMinBytes(ready, settings))) {
        const std::uint64_t share = static_cast<std::uint64_t>(m_params.maxBytes) / ready.size();
        for (auto* each : ready)
            if (progress.records < m_params.limits.maxRecords)
                acquire(*each, share, settings, progress);
    }
    if (progress.records > 0 || progress.urgent || (m_overdue && !progress.loading))
        finish();
}

bool WaitingFetch::hasMinBytes(const std::vector<PartitionFetch*>& ready, const GroupSettings& settings) const {
    if (m_params.minBytes <= 1)
        return true;
    const auto wanted = static_cast<std::uint64_t>(m_params.minBytes);
    std::uint64_t bytes = 0;
    for (const auto* each : ready) {
        auto& replica = each->source->replica();
        const Offset from = each->source->fetchOffset(settings).value_or(0);
        const Offset end = settings.readCommitted ? replica.lastStableOffset() : replica.highWatermark();
        const FetchedBatches fetched(
            replica,
            {.from = from, .offsets = end - from, .maxBytes = wanted - bytes, .readCommitted = settings.readCommitted});
        bytes += fetched.between(from, end).size();
        // A read that stops early has met a batch that takes it over the limit.
        const bool hasMore = !fetched.batches().empty() && fetched.batches().back().last + 1 < end;
        if (bytes >= wanted || hasMore || fetched.error() != replication::ReplicaError::None)
            return true;
    }
    return false;
}

void WaitingFetch::acquire(PartitionFetch& partition, std::uint64_t maxBytes, const GroupSettings& settings,
                           Progress& progress) const {
    auto& source = *partition.source;
    auto& state = *source.state();
    const auto from = source.fetchOffset(settings);
    if (!from)
        return;
    if (const Offset logStart = source.replica().log().logStartOffset(); *from < logStart) {
        // As in Kafka, the fetch that finds this out gets no records of the partition, and does not wait.
        state.logStartMoved(logStart);
        progress.urgent = true;
        return;
    }
    auto limits = m_params.limits;
    limits.maxRecords -= static_cast<std::int32_t>(progress.records);
    // What lies between the fetch offset and the end of the records in flight may all be taken.
    const FetchedBatches fetched(source.replica(), {.from = *from,
                                                    .offsets = std::min(limits.maxRecords, settings.maxRecordLocks),
                                                    .countFrom = state.records().end(),
                                                    .maxBytes = maxBytes,
                                                    .minOneBatch = progress.bytes == 0,
                                                    .readCommitted = settings.readCommitted});
    partition.readError = fetched.error();
    progress.urgent = progress.urgent || partition.failed();
    progress.loading = progress.loading || fetched.isLoading();
    partition.acquired = state.acquire(m_member.memberId, fetched.batches(), limits, settings);
    if (partition.acquired.empty()) {
        // Aborted or compacted records were skipped. What follows them is for another turn, since there may be many.
        if (const auto next = source.fetchOffset(settings); next && *next != *from) {
            progress.loading = true;
            source.wake();
        }
        return;
    }
    partition.records = fetched.between(partition.acquired.front().first, partition.acquired.back().last);
    progress.bytes += partition.records.size();
    for (const auto& range : partition.acquired)
        progress.records += range.last - range.first + 1;
}

void WaitingFetch::abandon() {
    m_done = nullptr;
    for (const auto& each : m_partitions)
        if (each.source)
            each.source->removeWaiter(m_ticket);
    m_scheduler.cancel(std::exchange(m_timer, 0));
}

void WaitingFetch::finish() {
    if (!m_done)
        return;
    const auto self = shared_from_this();
    auto done = std::move(m_done);
    abandon();
    done(std::move(m_partitions));
}

void confirmDeliveries(const std::string& memberId, std::vector<PartitionFetch> partitions, ShareFetchDone done) {
    struct Held {
        std::string memberId;
        std::vector<PartitionFetch> partitions;
        ShareFetchDone done;
        std::size_t missing = 1;
        void release() {
            if (--missing == 0)
                done(std::move(partitions));
        }
    };
    const auto held = std::make_shared<Held>(memberId, std::move(partitions), std::move(done));
    for (auto& each : held->partitions) {
        if (each.acquired.empty())
            continue;
        ++held->missing;
        each.source->state()->confirmLeadership([held, &each](ShareOutcome outcome) {
            if (!outcome.ok()) {
                each.source->state()->takeBack(held->memberId, each.acquired);
                each.acquired.clear();
                each.records = {};
                each.outcome = withoutPassingError(std::move(outcome));
            }
            held->release();
        });
    }
    held->release();
}

} // namespace broker::share
