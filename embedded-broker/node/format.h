#pragma once
// A node's directories before its first start: formatted as Kafka's own tool does it, each for one node of one cluster.

#include "embedded-broker/base/disk.h"
#include "embedded-broker/base/random.h"
#include "embedded-broker/metadata/record.h"
#include "embedded-broker/node/broker_config.h"

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace broker::node {

/// What an unformatted log.dir means.
enum class Unformatted : std::uint8_t {
    New,      ///< the node's first start, or one more log.dir: it is formatted
    Lost,     ///< the node has run before: refused, its disk is not mounted or gone
    Replaced, ///< somebody said so: it is formatted, and where the quorum's log was this voter waits until it has it
              ///< again
};

/// Formats what is not formatted: log.dirs get their meta.properties (`now`: written into bootstrap.checkpoint).
/// Directories of another cluster or node are InvalidArgument, and so is an unformatted one when `clusterId` is empty,
/// or when the quorum's log was in it and others of the node are formatted. `scramUsers`: text for parseScramUsers,
/// users that a new cluster begins with. Blocking.
Result<void> formatIfNeeded(Disk& disk, Random& random, WallMs now, const BrokerConfig& config,
                            const std::string& clusterId, std::string_view scramUsers = {},
                            Unformatted unformatted = Unformatted::New);

/// Whether a log directory has replaced a lost one, and the node has yet to report what was lost with it. Blocking.
[[nodiscard]] bool wasReplaced(const BrokerConfig& config, Disk& disk);
Result<void> forgetReplaced(const BrokerConfig& config, Disk& disk);

/// Since its disk was replaced this voter has not had all of the quorum's log: RaftOptions::emptied.
[[nodiscard]] bool isEmptied(const BrokerConfig& config, Disk& disk);
/// The same of one whose disk has lost a part of it. Blocking.
Result<void> noteEmptied(const BrokerConfig& config, Disk& disk);
/// Whether this emptied node has begun to replace its lost directory among the voters of a dynamic quorum. Blocking.
[[nodiscard]] bool wasVoter(const BrokerConfig& config, Disk& disk);
Result<void> noteWasVoter(const BrokerConfig& config, Disk& disk);
/// It has the quorum's log again. Blocking.
Result<void> forgetEmptied(const BrokerConfig& config, Disk& disk);

/// What an empty metadata log begins with: as this node was formatted. Blocking.
Result<std::vector<metadata::Record>> firstRecords(const BrokerConfig& config, Disk& disk);

} // namespace broker::node
