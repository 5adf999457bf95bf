#pragma once
// The share sessions and share partitions of one broker. A share partition is loaded by the first fetch that needs it.
// It is dropped when the leader changes, and when the group's last session here has ended, so that a reset of the
// group's offsets takes effect. Loop thread only; callbacks may run inside the call.

#include "embedded-broker/share/waiting_fetch.h"

namespace broker::replication {
class ReplicaManager;
}

namespace broker::share {

class ShareManager {
public:
    ShareManager(SharePartition::Seams seams, replication::ReplicaManager& replicas, DiskPool& pool,
                 std::size_t sessionsMax);
    ~ShareManager();
    ShareManager(const ShareManager&) = delete;
    ShareManager& operator=(const ShareManager&) = delete;

    [[nodiscard]] const ShareSessions& sessions() const { return m_sessions; }
    /// As in ShareSessions. A fetch of the member that still waits is answered first.
    ShareSessions::Found openSession(const ShareSessionKey& key, std::uint64_t connection,
                                     std::span<const TopicIdPartition> partitions);
    ShareSessions::Found resumeSession(const ShareSessionKey& key, std::int32_t epoch,
                                       std::span<const TopicIdPartition> added = {},
                                       std::span<const TopicIdPartition> forgotten = {});
    /// Releases the records that the member holds in the session's partitions.
    void closeSession(const std::shared_ptr<ShareSession>& session, Task done);

    /// Null if this broker does not lead the partition.
    [[nodiscard]] std::shared_ptr<LedPartition> lead(const std::string& groupId, const Uuid& topicId,
                                                     const TopicPartition& tp);
    /// Reads the partitions that have a source.
    void fetch(ShareSession& session, const ShareFetchParams& params, std::vector<PartitionFetch> partitions,
               ShareFetchDone done);
    void acknowledge(const ShareSessionKey& member, const TopicIdPartition& id,
                     std::span<const Acknowledgement> acknowledgements, SharePartition::Done done);

    void connectionClosed(std::uint64_t connection);
    /// The groups' settings may allow more now.
    void settingsChanged();
    /// Answers the waiting fetches and forgets all sessions and partitions.
    void clear();
    /// The same, and no session can be opened any more.
    void shutdown();

private:
    using Partitions = std::map<StateKey, std::shared_ptr<LedPartition>>;
    [[nodiscard]] std::shared_ptr<SharePartition> stateOf(const std::string& groupId, const TopicIdPartition& id) const;
    [[nodiscard]] Partitions::iterator firstOfGroup(const std::string& groupId);
    [[nodiscard]] bool hasPartitions(const std::string& groupId);
    void dropUnused(const std::string& groupId);
    void settled(const LedPartition& partition);

    SharePartition::Seams m_seams;
    replication::ReplicaManager& m_replicas;
    DiskPool& m_pool;
    ShareSessions m_sessions;
    Partitions m_partitions;
    std::set<std::string> m_abandoned; ///< groups whose partitions go as soon as their work is done
    std::uint64_t m_nextTicket = 1;
    bool m_stopped = false;
};

} // namespace broker::share
