#pragma once
// What brokers report about their clients while the lab observes, and what the check-up asks of their logs.

#include "embedded-broker/base/ids.h"

#include <nlohmann/json_fwd.hpp>
#include <vector>

namespace broker::inspect {

/// The client at the other end of one connection.
struct ClientInfo {
    std::string name = {}; ///< Its client ID.
    std::string software = {};
    std::string version = {};
    std::int32_t pid = 0; ///< Zero if the process is unknown.
    std::string program = {};
    std::string host = {};
    WallMs sinceMs = 0; ///< When the connection was opened.

    /// "checkout@48113", or "checkout@172.17.0.2" for all unknown processes on that host.
    [[nodiscard]] std::string key() const { return name + "@" + (pid != 0 ? std::to_string(pid) : host); }
    /// False only if the two are certainly different clients.
    [[nodiscard]] bool mayBe(const ClientInfo& other) const {
        return name == other.name && (pid == 0 || other.pid == 0 || pid == other.pid);
    }
};

/// Bits for the hash functions by which clients choose a key's partition.
inline constexpr unsigned kMurmur2 = 1;
inline constexpr unsigned kCrc32 = 2;
inline constexpr unsigned kFnv1a = 4;

/// The hash of a key, and the partitioners that would choose the partition in which it was stored.
using KeyPlacement = std::pair<std::uint64_t, unsigned>;

struct Observation {
    enum class Kind : std::uint8_t {
        Stored,        ///< A leader appended the batch [from, next).
        Answered,      ///< The request that stored a batch without producer ID at `from` was answered.
        Closed,        ///< The connection ended.
        Polled,        ///< A Fetch or ShareFetch arrived. This is reported about once a second.
        Delivered,     ///< A Fetch was answered with [from, next).
        Listed,        ///< ListOffsets answered `next`.
        Member,        ///< A member of the group `name` joined or sent a heartbeat.
        Resumed,       ///< OffsetFetch answered `next` for the group `name`.
        Committed,     ///< The group `name` committed `next`. Its offset had been `from`, which may be kNoOffset.
        Overran,       ///< A member left the group `name` as librdkafka does after its poll interval, and carried on.
        Transactional, ///< The client used the transactional ID `name`.
        Resuming,      ///< A member asked where its group `name` is in the partition, whatever the answer was.
        Requested,     ///< The client sent a request of `api` about a group or a transaction.
    };

    Kind kind = Kind::Stored;
    WallMs atMs = 0;
    NodeId broker = kNoNode;
    std::uint64_t connection = 0; ///< The supervisor makes it unique within the cluster.
    std::int32_t correlationId = 0;
    TopicPartition partition = {};
    std::string topicId = {};
    Offset from = kNoOffset;
    Offset next = kNoOffset;
    std::string name = {};

    bool acknowledged = false;  ///< Answered: a response without error was sent.
    bool byBroker = false;      ///< Closed.
    bool mayBeAborted = false;  ///< Delivered: a read_uncommitted fetch touched an open or aborted transaction.
    bool byMember = false;      ///< Committed: the request named a generation.
    bool inTransaction = false; ///< Committed, Stored and Requested.
    bool aborts = false;        ///< Requested: an EndTxn that aborts.
    std::int16_t api = -1;      ///< Requested.

    // These describe a stored batch. A request in a transaction also has a producer ID and its epoch.
    std::int16_t acks = -1;
    ProducerId producerId = kNoProducerId;
    ProducerEpoch producerEpoch = -1;
    LeaderEpoch leaderEpoch = kNoEpoch;
    std::int32_t partitionCount = 0;
    WallMs openedMs = 0;                     ///< When its connection was opened.
    WallMs receivedMs = 0;                   ///< When its request arrived.
    std::vector<std::uint64_t> records = {}; ///< Hashes of its first records, if it has no producer ID.
    std::vector<KeyPlacement> keys = {};
};

struct LogQuestion {
    enum class Kind : std::uint8_t {
        Committed, ///< Count the messages in [from, to) that every consumer would receive.
        Aborted,   ///< Count the messages in [from, to) that were aborted.
        Epochs,    ///< Give the leader epochs of the offsets `from` and `to`.
    };
    Kind kind = Kind::Committed;
    TopicPartition partition = {};
    Offset from = 0;
    Offset to = 0;
    auto operator<=>(const LogQuestion&) const = default;
};

struct LogAnswer {
    Offset logStart = 0;
    Offset logEnd = 0;
    Offset countedTo = 0; ///< Counting stops at an open transaction, at the high watermark, and after a megabyte.
    std::int64_t count = 0;
    Offset first = kNoOffset;         ///< The first message that was counted.
    LeaderEpoch fromEpoch = kNoEpoch; ///< kNoEpoch if the log does not have the offset.
    LeaderEpoch toEpoch = kNoEpoch;
};

// These travel as arrays, since there are many. Reading throws a JSON exception if one is malformed.
nlohmann::json toJson(const ClientInfo& client);
nlohmann::json toJson(const Observation& observation);
nlohmann::json toJson(const LogQuestion& question);
nlohmann::json toJson(const LogAnswer& answer);
ClientInfo clientInfoFrom(const nlohmann::json& json);
Observation observationFrom(const nlohmann::json& json);
LogQuestion logQuestionFrom(const nlohmann::json& json);
LogAnswer logAnswerFrom(const nlohmann::json& json);

} // namespace broker::inspect
