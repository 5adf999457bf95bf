#pragma once
// The leader's side of fetch sessions (KIP-227): what each client wants and what it was told last, so that a request
// says only what changed, an answer only what is new, and the leader looks at what may be new only. Sessions live until
// they are closed, replaced, or make room for others. Loop thread only.

#include "embedded-broker/base/ids.h"
#include "embedded-broker/base/random.h"
#include "embedded-broker/base/time.h"
#include "embedded-broker/base/uuid.h"
#include "embedded-broker/metadata/metadata_image.h"
#include "embedded-broker/replication/purgatory.h"

#include <map>
#include <memory>
#include <string>
#include <unordered_map>

namespace broker::replication {

/// One partition as a client names it: by id (version 13 on) or by name.
struct SessionKey {
    Uuid topicId;
    std::string topic; ///< empty when ids are used
    PartitionIndex partition = 0;
    auto operator<=>(const SessionKey&) const = default;
};

struct SessionPartition final : FetchMember {
    SessionKey key;
    std::int16_t error = 0;            ///< why it is refused, in Kafka's codes
    NodeId preferredReplica = kNoNode; ///< refused without an error: the consumer is sent to this follower
    // what the client was told last
    Offset reportedHighWatermark = kNoOffset;
    Offset reportedLogStart = kNoOffset;
};

/// What one client wants. A request without a session has one for itself, with no number.
struct ServerFetchSession final : FetchSet {
    std::int32_t id = 0;
    std::int32_t epoch = 1;  ///< that the next request must carry
    bool usesTopicIds = false;
    bool privileged = false; ///< a follower's: not evicted for consumers
    Instant lastUsed;
    std::map<SessionKey, SessionPartition> partitions;
    metadata::ImagePtr image; ///< by which the partitions were allowed that are not listed

    /// Wanted from now on; listed for the next look.
    SessionPartition& want(const SessionKey& key);
    void forget(const SessionKey& key);
    /// Something changed that concerns all of them.
    void listAll();
};

class FetchSessionCache {
public:
    explicit FetchSessionCache(std::size_t sessionsMax = 1000) : m_sessionsMax(sessionsMax) {}

    [[nodiscard]] std::shared_ptr<ServerFetchSession> find(std::int32_t id, Instant now);
    void remove(std::int32_t id) { m_sessions.erase(id); }
    /// Null when there is no room: the client sends full requests.
    std::shared_ptr<ServerFetchSession> create(Random& random, bool usesTopicIds, bool privileged, std::size_t partitions, Instant now);
    [[nodiscard]] std::size_t size() const { return m_sessions.size(); }

    /// The epoch after `epoch`: 1 follows the largest, since 0 and -1 have a meaning of their own.
    static std::int32_t nextEpoch(std::int32_t epoch);

private:
    bool makeRoom(bool privileged, std::size_t partitions, Instant now);

    std::size_t m_sessionsMax;
    std::unordered_map<std::int32_t, std::shared_ptr<ServerFetchSession>> m_sessions;
};

} // namespace broker::replication
