#pragma once
// A fault, as its words describe it: `delay 200ms --client warehouse --for 4m`. The supervisor and the brokers read the
// same words.

#include "embedded-broker/base/error.h"
#include "embedded-broker/base/ids.h"
#include "embedded-broker/base/names.h"
#include "embedded-broker/base/random.h"
#include "embedded-broker/base/time.h"
#include "embedded-broker/protocol/kafka_error.h"

#include <optional>
#include <vector>

namespace broker::faults {

enum class Verb {
    // These last until they are healed or used up.
    Cut,
    Delay,
    Bandwidth,
    Disconnect, ///< Without a trigger it happens once, to the connections that are open.
    Error,
    LoseResponse,
    Hold,
    Disk,
    Loading,
    // These happen once.
    MoveLeader,
    MoveCoordinator,
    Rebalance,
    Evict,
    Fence,
    ExpireTransaction,
    LoseUnreplicated,
    Kill,
    Pause, ///< With --for, the broker is resumed afterwards. Likewise, a killed one is started again.
    Restart,
    Crash, ///< Of a service. With an API it lasts, and waits for such a request.
};

enum class DiskFault { Slow, Full, Fail };

/// When an injected error is returned, so that it agrees with the log.
enum class ErrorTiming {
    Instead, ///< The request has no effect.
    After,   ///< The request takes effect, and its response carries the error.
};

/// Whom a fault concerns. An empty field matches everything.
struct Selector {
    std::string client; ///< A glob of client IDs.
    std::int32_t pid = 0;
    std::string user; ///< Without "User:".
    std::vector<NodeId> brokers;
    std::string topic; ///< A glob.
    std::optional<PartitionIndex> partition;
    std::string group; ///< A glob.
    bool operator==(const Selector&) const = default;
};

struct Trigger {
    /// Skips the first nth - 1 matches in the whole cluster, and fires once unless `times` is set.
    std::int64_t nth = 0;
    std::int64_t times = 0; ///< Ends after this many hits.
    double chance = 1;
    Duration lasts{};                       ///< --for. Zero means until it is healed.
    std::optional<std::uint64_t> seed = {}; ///< Of `chance`.
    /// Whether the supervisor has to count the matches.
    [[nodiscard]] bool isCounted() const { return nth > 0 || times > 0; }
    bool operator==(const Trigger&) const = default;
};

struct Rule {
    std::int32_t id = 0; ///< Given by the supervisor, from 1.
    std::vector<std::string> words;
    Verb verb = Verb::Cut;
    Selector selector;
    Trigger trigger;
    /// Cut, Delay and Bandwidth between brokers: the two sides. If both are empty, the rule concerns clients.
    /// Disk, Kill, Pause and Restart: `nodes` has the broker. MoveLeader and MoveCoordinator: `peers` may have --to.
    std::vector<NodeId> nodes;
    std::vector<NodeId> peers;
    bool oneWay = false; ///< Only frames from `nodes` to `peers` are affected.
    Duration duration{}; ///< Of Delay, Hold, Loading and a slow disk.
    std::int64_t bytesPerSecond = 0;
    std::optional<std::int16_t> api;
    protocol::KafkaError error{};
    ErrorTiming timing = ErrorTiming::Instead;
    DiskFault disk = DiskFault::Slow;
    TopicPartition partition; ///< Of MoveLeader and LoseUnreplicated.
    std::string name;         ///< A group, a transactional ID or a service.
    std::string member;       ///< Of Evict: a member ID, an instance ID or a client ID.
    bool unrealistic = false;
    bool likeKafka = false; ///< The cluster behaves like Kafka while this fault lasts.
};

/// InvalidArgument names the word that is wrong, and the choices.
Result<Rule> parseRule(const std::vector<std::string>& words);

/// Whether the brokers keep the rule and apply it to requests, links, disks or coordinators.
bool isKeptByBrokers(const Rule& rule);
/// Whether the fault can be healed: one that brokers keep, a kill or a pause.
bool isLasting(const Rule& rule);
/// Whether the rule injects an error that Kafka returns only to a producer with acks=all.
bool needsAcksAll(const Rule& rule);
/// Applies --chance to one match.
bool drawsHit(const Trigger& trigger, Random& random);

/// "200ms", "1.5s", "4m", "2h", "8d".
Result<Duration> parseDuration(std::string_view text);

/// A selector that was not given matches everything.
inline bool matchesGlob(std::string_view glob, std::string_view text) {
    return glob.empty() || broker::matchesGlob(glob, text);
}

/// The window, the commands and the registry are exempt from faults and from the check-up. The demo is not.
bool isSamsaClient(std::string_view clientId);

} // namespace broker::faults
