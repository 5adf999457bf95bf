#include "embedded-broker/share/led_partition.h"

#include "embedded-broker/share/waiting_fetch.h"
#include "embedded-broker/storage/timestamp_search.h"

#include <algorithm>

namespace broker::share {

using protocol::KafkaError;

WallMs oldestTimestampWithin(const DataClock& clock, WallMs now, std::int64_t ageMs) {
    const WallMs wanted = now - std::clamp<std::int64_t>(ageMs, 0, now);
    WallMs low = wanted;
    WallMs high = now + 1;
    while (low < high) {
        const WallMs middle = low + (high - low) / 2;
        if (clock.aged(middle) >= wanted)
            high = middle;
        else
            low = middle + 1;
    }
    return low;
}

LedPartition::LedPartition(SharePartition::Seams seams, DiskPool& pool, StateKey key,
                           std::shared_ptr<replication::Partition> replica,
                           std::function<void(const LedPartition&)> settled)
    : m_seams(seams)
    , m_pool(pool)
    , m_key(std::move(key))
    , m_replica(std::move(replica))
    , m_epoch(m_replica->leaderEpoch())
    , m_settled(std::move(settled)) {
    m_watch->scheduler = &m_seams.scheduler;
    m_watch->onWake = [this](replication::PendingFetch&) { onWake(); };
    m_set.waiting = m_watch;
    m_set.list(m_member);
    m_replica->addWatcher(m_member);
}

LedPartition::~LedPartition() {
    m_watch->finished = true;
    if (m_state)
        m_state->fence();
}

void LedPartition::load() {
    m_seams.persister.read(m_key, m_epoch, [weak = weak_from_this()](const StateResult& result) {
        if (const auto self = weak.lock(); self && self->failure().ok())
            self->loaded(result);
    });
}

void LedPartition::loaded(const StateResult& result) {
    m_failure = outcomeForClient(result);
    if (!m_failure.ok())
        return wake();
    m_stored = result.state;
    m_stored->leaderEpoch = m_epoch;
    findStartOffset();
}

void LedPartition::findStartOffset() {
    using Reset = GroupSettings::OffsetReset;
    const auto settings = m_seams.settings.of(m_key.groupId);
    if (m_stored->startOffset >= 0 || settings.offsetReset == Reset::Earliest)
        return open(m_replica->log().logStartOffset());
    if (!m_replica->latestKnown())
        return; // The high watermark of a new leader may still be behind; it wakes us when it rises.
    const Offset end = m_replica->highWatermark();
    if (settings.offsetReset == Reset::Latest)
        return open(end);
    m_searching = true;
    const WallMs from =
        oldestTimestampWithin(m_seams.scheduler.dataClock(), m_seams.scheduler.wallNow(), settings.resetDurationMs);
    search(std::make_shared<storage::TimestampSearch>(m_replica->log(), from, end), end);
}

void LedPartition::search(const std::shared_ptr<storage::TimestampSearch>& records, Offset end) {
    constexpr std::size_t kSliceBytes = 4U << 20;
    constexpr std::uint64_t kPoolKey = 0x7368'6172'6500'0000;
    if (records->next()) {
        // Only `done` owns the search, because it must not end in the pool.
        return m_pool.submit(
            kPoolKey,
            [batch = records.get()] {
                while (!batch->look(kSliceBytes)) {
                }
            },
            [weak = weak_from_this(), records, end] {
                if (const auto self = weak.lock(); self && self->failure().ok())
                    self->search(records, end);
            });
    }
    const auto& found = records->result();
    if (found && *found)
        return open(std::min((*found)->offset, end));
    if (found)
        m_failure = {KafkaError::OffsetNotAvailable, "No record is new enough for share.auto.offset.reset."};
    else
        m_failure = {KafkaError::KafkaStorageError, "The log could not be searched for the group's start offset."};
    wake();
}

void LedPartition::open(Offset resetOffset) {
    m_state = SharePartition::open(m_seams, m_key, m_replica->topicPartition().topic, *m_stored, resetOffset,
                                   [this] { wake(); });
    m_stored.reset();
    wake();
}

ShareOutcome LedPartition::failure() const {
    // Another broker may have led in between, so even a new epoch on this broker starts from the stored state.
    if (!m_replica->isLeader() || m_replica->leaderEpoch() != m_epoch || (m_state && m_state->isFenced()))
        return {KafkaError::NotLeaderOrFollower, "The partition's leader or the share group's state has changed."};
    return m_failure;
}

std::optional<Offset> LedPartition::fetchOffset(const GroupSettings& settings) {
    if (!m_state)
        return std::nullopt;
    const auto offset = m_state->fetchOffset(settings);
    const Offset end = settings.readCommitted ? m_replica->lastStableOffset() : m_replica->highWatermark();
    return offset && *offset < end ? offset : std::nullopt;
}

void LedPartition::close() {
    m_settled = nullptr;
    if (m_failure.ok())
        m_failure = {KafkaError::NotLeaderOrFollower, "This broker no longer serves the partition to the share group."};
    if (m_state)
        m_state->fence();
    wake();
}

void LedPartition::onWake() {
    const auto self = shared_from_this();
    const bool failed = !failure().ok();
    if (!failed && m_stored && !m_searching)
        findStartOffset();
    if (!m_waiters.empty()) {
        const auto settings = m_seams.settings.of(m_key.groupId);
        for (auto at = m_waiters.begin(); at != m_waiters.end();) {
            const std::uint64_t ticket = at->first;
            const auto fetch = at->second.lock();
            if (fetch && (failed || fetch->isOverdue() || fetchOffset(settings)))
                fetch->look();
            at = m_waiters.upper_bound(ticket);
        }
    }
    // The owner may close this object, which clears the function.
    if (const auto settled = failed || isIdle() ? m_settled : nullptr)
        settled(*this);
}

} // namespace broker::share
