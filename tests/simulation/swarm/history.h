#pragma once
// What the clients of one run asked and were told, and what the operator did. The checker knows nothing else.

#include "embedded-broker/base/ids.h"
#include "embedded-broker/base/time.h"
#include "embedded-broker/base/uuid.h"

#include <deque>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace tests::swarm {

using broker::Duration;
using broker::Instant;
using broker::Offset;

/// Numbers writes, transactions, producer sessions and commits. None is used twice in a run, and 0 means none.
using Id = std::int64_t;

inline constexpr Instant kNever{Duration::max()};
inline constexpr std::int64_t kDayMs = 86'400'000;
/// No broker's clock is off by more than this.
inline constexpr std::int64_t kSkewMaxMs = 200;
inline constexpr int kDeliveryLimit = 10;
/// The group whose members use both the classic and the consumer protocol.
inline constexpr const char* kMixedGroup = "mixed";

/// A partition. A topic that is created again has another ID.
struct Place {
    std::string topic;
    broker::Uuid topicId;
    int partition = 0;
    auto operator<=>(const Place&) const = default;
};

enum class Outcome : std::uint8_t { Unknown, Done, Refused };

struct Write {
    Place place;
    int key = 0;
    bool tombstone = false;
    Id session = 0; ///< The writes of one idempotent session were sent in the order of their IDs.
    Id transaction = 0;
    Instant begin = {};
    Instant end = kNever;
    Outcome outcome = Outcome::Unknown; ///< Done means acknowledged with acks=all.
    Offset offset = -1;
    std::int64_t backdatedMs = 0; ///< How far its timestamp is before `begin`.
};

struct Transaction {
    Instant commitAsked = kNever;
    Outcome outcome = Outcome::Unknown; ///< Done means committed, and Refused means aborted.
};

struct Seen {
    Offset offset = 0;
    Id write = 0;
    int key = 0;
    bool tombstone = false;
};

/// The records that a broker served for the offsets [from, next).
struct Read {
    Place place;
    int node = 0;
    bool committedOnly = false;
    Offset from = 0;
    Offset next = 0;
    Offset logStart = 0;
    std::vector<Seen> records = {};
    Instant begin = {};
    Instant end = {};
    bool whole = false; ///< It covers the partition from its start to its end, after everything has healed.
};

struct Commit {
    std::string group;
    int partition = 0;
    std::string member = {};
    int epoch = -1;
    Id transaction = 0;
    Instant begin = {};
    Instant end = kNever;
    Outcome outcome = Outcome::Unknown;
    Instant epochSince = {}; ///< When the member learned its epoch.
};

/// A request to delete a committed offset, or a whole group.
struct Deletion {
    static constexpr int kAll = -1;
    std::string group;
    int partition = kAll;
    Instant begin = {};
    Instant end = kNever;
    Outcome outcome = Outcome::Unknown;
};

/// A committed offset as a coordinator reported it. The offset is the ID of its commit, or -1.
struct FetchedOffset {
    std::string group;
    int partition = 0;
    Id commit = -1;
    Instant freshAsOf = {}; ///< The coordinator has proved since then that it is the current one.
    Instant end = {};
};

struct Assignment {
    std::string group;
    int partition = 0;
    std::string member;
    int epoch = 0;
    Instant notBefore = {}; ///< When the member sent its last answered heartbeat or join before this epoch.
    Instant at = {};
};

/// A record of the topic "log" that a member of the share group acquired.
struct Delivery {
    Place place;
    Seen record;
    Instant begin = {};
    Instant end = {};
    bool acceptSent = false; ///< It is false again if the broker has certainly refused it.
    Instant accepted = kNever;
};

struct Jump {
    Instant at;
    std::int64_t ms = 0;
};

/// A disk was lost that had a partition's only in-sync replica.
struct Destruction {
    Instant at;
    Offset keptBefore = 0; ///< Another replica had the records before this offset on its disk.
};

struct TopicRules {
    bool compacted = false;
    std::int64_t retentionMs = -1;
    std::int64_t tombstoneMs = kDayMs;
};

struct History {
    std::map<std::string, TopicRules> topics;
    std::map<Id, Write> writes;
    std::map<Id, Transaction> transactions;
    std::vector<Read> reads; ///< In the order in which they ended.
    std::map<Id, Commit> commits;
    std::deque<Deletion> deletions;
    std::vector<FetchedOffset> fetchedOffsets;
    std::vector<Assignment> assignments;

    std::vector<Delivery> deliveries;
    bool queueCommittedOnly = false;
    /// The share group must deliver what is written to a partition from this time on.
    std::map<int, Instant> queueSince;
    /// When the last share fetch of a partition began that was answered without an error.
    std::map<int, Instant> queueFetched;
    /// Share fetches without an answer. Each may have used up one delivery of every record from before the healing.
    std::map<int, int> unansweredShareFetches;

    Instant healed = {}; ///< When the last fault ended.
    std::vector<Jump> jumps;
    std::map<Place, Offset> deletedBefore; ///< The highest offset that a DeleteRecords request named.
    std::multimap<Place, Destruction> destroyed;
};

} // namespace tests::swarm
