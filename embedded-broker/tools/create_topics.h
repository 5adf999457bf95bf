#pragma once
// Creates the topics that a cluster gets at its start.

#include "embedded-broker/base/disk.h"
#include "embedded-broker/base/error.h"
#include "embedded-broker/node/broker_config.h"

namespace broker::tools {

/// Creates those topics of `list` (settings/topic_list.h) that are missing, and waits until the running node of
/// `config` knows them. It waits up to 30 s for a quorum and for enough brokers. For each topic that already exists
/// with another number of partitions, it prints a line.
Result<void> createTopics(const node::BrokerConfig& config, Disk& disk, std::string_view list);

} // namespace broker::tools
