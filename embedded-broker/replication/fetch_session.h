#pragma once
// The follower's side of a fetch session (KIP-227): what the leader believes we want, and so what must be said next.

#include "embedded-broker/base/ids.h"
#include "embedded-broker/base/uuid.h"
#include "embedded-broker/protocol/messages/fetch_request.h"

#include <limits>
#include <optional>
#include <unordered_map>
#include <utility>
#include <vector>

namespace broker::replication {

class FetchSession {
public:
    using Key = std::pair<Uuid, PartitionIndex>;
    struct KeyHash {
        std::size_t operator()(const Key& key) const noexcept {
            return std::hash<Uuid>{}(key.first) + static_cast<std::size_t>(key.second);
        }
    };
    struct Want {
        Offset offset = 0;
        LeaderEpoch currentLeaderEpoch = kNoEpoch;
        LeaderEpoch lastFetchedEpoch = kNoEpoch;
        Offset logStartOffset = 0;
        std::int32_t maxBytes = 0;
        bool operator==(const Want&) const = default;
    };

    /// From now on this is wanted; said in the next request if it is news.
    void want(const Key& key, const Want& want);
    void forget(const Key& key);
    [[nodiscard]] bool wantsAny() const { return m_wanted > 0; }
    [[nodiscard]] bool hasUpdates() const { return m_updates > 0 || m_epoch == 0; }

    /// Fills session id and epoch, topics and forgotten topics. Of the partitions that are new to the session, those
    /// beyond `additionsMax` are left for the next request.
    void write(protocol::FetchRequest& request, std::size_t additionsMax = std::numeric_limits<std::size_t>::max());
    /// The answer named this session. A full request's answer opens it (0 = the leader keeps none: each request is full).
    void answered(std::int32_t sessionId);
    /// Start over: the connection closed, or the leader lost or refused the session.
    void reset();

private:
    struct Entry {
        std::optional<Want> want; ///< nothing: the leader is to forget it
        bool inSession = false;   ///< the leader has it in its session, or will when it answers
        bool changed = false;     ///< since the last request
    };
    void markChanged(const Key& key, Entry& entry);

    std::int32_t m_id = 0;
    std::int32_t m_epoch = 0; ///< of the next request; 0 = full
    std::unordered_map<Key, Entry, KeyHash> m_entries;
    std::size_t m_wanted = 0;   ///< entries with a want
    std::size_t m_updates = 0;  ///< entries that changed
    std::vector<Key> m_changed; ///< their keys, and some of entries that are gone since
};

} // namespace broker::replication
