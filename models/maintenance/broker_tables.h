#pragma once
// A BrokerReport as tables. Pure.

#include "models/base/plain_table.h"
#include "models/maintenance/broker_report.h"
#include "models/session/snapshots.h"

namespace models::maintenance {

/// Keys: the broker's id. `seen` says which brokers answer and whether the metadata is current; it may be null.
PlainTable brokerTable(const BrokerReport& report, const session::BrokersSnapshot* seen);
/// The session's verdict where it knows the broker, or else what the report shows.
session::BrokerState stateOf(const BrokerFacts& broker, const session::BrokersSnapshot* seen);
/// Keys: "ID:PATH".
PlainTable directoryTable(const BrokerReport& report);
/// Keys: the partition's name.
PlainTable replicaTable(const client::LogDirectory& directory);
PlainTable quorumTable(const BrokerReport& report);
PlainTable featureTable(const BrokerReport& report);

} // namespace models::maintenance
