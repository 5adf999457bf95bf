#pragma once
// The share sessions of one broker: which member of which group fetches which partitions over which connection.

#include "embedded-broker/base/ids.h"
#include "embedded-broker/base/uuid.h"
#include "embedded-broker/protocol/kafka_error.h"

#include <expected>
#include <map>
#include <memory>
#include <set>
#include <span>
#include <vector>

namespace broker::share {

class WaitingFetch;

inline constexpr std::int32_t kOpeningEpoch = 0;
inline constexpr std::int32_t kClosingEpoch = -1;

struct TopicIdPartition {
    Uuid topicId;
    PartitionIndex partition = 0;
    auto operator<=>(const TopicIdPartition&) const = default;
};

struct ShareSessionKey {
    std::string groupId;
    std::string memberId;
    auto operator<=>(const ShareSessionKey&) const = default;
};

struct ShareSession {
    struct Partition {
        bool topicSeen = false;  ///< The metadata has had its topic.
        bool mustReport = false; ///< The next response names it even if it has no records.
    };
    ShareSessionKey key;
    std::uint64_t connection = 0; ///< that opened it
    std::int32_t nextEpoch = 1;
    std::uint32_t fetches = 0; ///< Each fetch begins with another partition.
    std::map<TopicIdPartition, Partition> partitions = {};
    std::weak_ptr<WaitingFetch> waiting = {};
};

class ShareSessions {
public:
    using Found = std::expected<std::shared_ptr<ShareSession>, protocol::KafkaError>;
    static constexpr std::size_t kPartitionsMax = 1'000'000; ///< in all sessions together

    explicit ShareSessions(std::size_t sessionsMax, std::size_t partitionsMax = kPartitionsMax)
        : m_sessionsMax(sessionsMax)
        , m_partitionsMax(partitionsMax) {}

    /// Replaces the member's session, if it has one.
    Found open(const ShareSessionKey& key, std::uint64_t connection, std::span<const TopicIdPartition> partitions);
    /// Checks the epoch of a later request, and applies what the request changes. The closing epoch changes nothing.
    Found resume(const ShareSessionKey& key, std::int32_t epoch, std::span<const TopicIdPartition> added = {},
                 std::span<const TopicIdPartition> forgotten = {});
    /// False if it was removed or replaced before.
    bool remove(const ShareSession& session);

    /// Null if there is none.
    [[nodiscard]] std::shared_ptr<ShareSession> find(const ShareSessionKey& key) const;
    [[nodiscard]] std::vector<std::shared_ptr<ShareSession>> ofConnection(std::uint64_t connection) const;
    [[nodiscard]] std::vector<std::shared_ptr<ShareSession>> all() const;
    [[nodiscard]] bool hasGroup(const std::string& groupId) const;

private:
    std::size_t m_sessionsMax;
    std::size_t m_partitionsMax;
    std::size_t m_partitions = 0;
    std::map<ShareSessionKey, std::shared_ptr<ShareSession>> m_sessions;
    std::set<std::pair<std::uint64_t, ShareSessionKey>> m_byConnection;
};

} // namespace broker::share
