#pragma once
// Creates the topics that a cluster gets at its start.

#include "embedded-broker/base/disk.h"
#include "embedded-broker/base/error.h"
#include "embedded-broker/node/broker_config.h"
#include "embedded-broker/settings/topic_list.h"

namespace broker::tools {

/// Creates the topics that are missing, and waits until the running node of `config` knows them. It waits up to
/// `patience` for a quorum and for enough brokers. For each topic that already exists with another number of
/// partitions, it prints a line.
Result<void> createTopics(const node::BrokerConfig& config, Disk& disk,
                          const std::vector<settings::ListedTopic>& topics, Duration patience);
/// Does the same for a list in the form of parseTopicList(), and waits up to 30 s.
Result<void> createTopics(const node::BrokerConfig& config, Disk& disk, std::string_view list);

} // namespace broker::tools
