#pragma once
// Joins a share partition to the replica that this broker leads, for one leader epoch. It loads the state, finds the
// start offset, and wakes waiting fetches when the log or the state has changed. Loop thread only.

#include "embedded-broker/replication/partition.h"
#include "embedded-broker/share/share_partition.h"

namespace broker::storage {
class TimestampSearch;
}

namespace broker::share {

class WaitingFetch;

/// The oldest timestamp that is at most `ageMs` old, once the lab's clock has aged the data.
[[nodiscard]] WallMs oldestTimestampWithin(const DataClock& clock, WallMs now, std::int64_t ageMs);

class LedPartition : public std::enable_shared_from_this<LedPartition> {
public:
    /// `settled` is called in a turn of its own when the partition has failed or has no work under way.
    LedPartition(SharePartition::Seams seams, DiskPool& pool, StateKey key,
                 std::shared_ptr<replication::Partition> replica, std::function<void(const LedPartition&)> settled);
    ~LedPartition();
    LedPartition(const LedPartition&) = delete;
    LedPartition& operator=(const LedPartition&) = delete;
    void load();

    [[nodiscard]] const StateKey& key() const { return m_key; }
    [[nodiscard]] replication::Partition& replica() const { return *m_replica; }
    /// Null until it is loaded.
    [[nodiscard]] const std::shared_ptr<SharePartition>& state() const { return m_state; }
    [[nodiscard]] bool isIdle() const { return !m_state || m_state->isIdle(); }
    /// Why it cannot serve any more. Another object may succeed.
    [[nodiscard]] ShareOutcome failure() const;
    /// Where a fetch may find records now.
    [[nodiscard]] std::optional<Offset> fetchOffset(const GroupSettings& settings);
    /// Stops serving, and tells the waiting fetches.
    void close();

    /// Fetches get records in the order of their tickets.
    void addWaiter(std::uint64_t ticket, std::weak_ptr<WaitingFetch> fetch) {
        m_waiters.emplace(ticket, std::move(fetch));
    }
    void removeWaiter(std::uint64_t ticket) { m_waiters.erase(ticket); }
    /// The waiting fetches look again in the next turn.
    void wake() { m_watch->wake(); }

private:
    void loaded(const StateResult& result);
    void findStartOffset();
    void search(const std::shared_ptr<storage::TimestampSearch>& records, Offset end);
    void open(Offset resetOffset);
    void onWake();

    SharePartition::Seams m_seams;
    DiskPool& m_pool;
    StateKey m_key;
    std::shared_ptr<replication::Partition> m_replica;
    LeaderEpoch m_epoch;
    std::function<void(const LedPartition&)> m_settled;
    std::optional<StoredState> m_stored; ///< while the start offset is being found
    bool m_searching = false;
    std::shared_ptr<SharePartition> m_state;
    ShareOutcome m_failure;
    std::map<std::uint64_t, std::weak_ptr<WaitingFetch>> m_waiters;
    // The replica sees a consumer's fetch that never ends.
    replication::FetchSet m_set;
    replication::FetchMember m_member;
    std::shared_ptr<replication::PendingFetch> m_watch = std::make_shared<replication::PendingFetch>();
};

} // namespace broker::share
