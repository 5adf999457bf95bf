#pragma once
// What the Brokers page leads with: whether all brokers are up, the controller, the load, the disks and the settings.

#include "models/base/summary.h"
#include "models/maintenance/queries.h"
#include "models/maintenance/setting_differences.h"
#include "models/session/snapshots.h"

namespace models::maintenance {

struct BrokersOverview {
    BrokersDetail detail;
    SettingDifferences settings;
};
/// Like brokersQuery(), but it also compares the brokers' settings. Its detail is a BrokersOverview.
operations::Query brokersOverviewQuery(bool hasQuorum = true);

/// Pure. `seen` says which brokers answer and whether the metadata is current; it may be null.
Summary summarizeBrokers(const BrokerReport& report, const SettingDifferences& settings,
                         const session::BrokersSnapshot* seen);

} // namespace models::maintenance
