#pragma once
// What the checks of availability share: where a topic's replicas will be once the running moves have ended.

#include "models/review/checks.h"

namespace models::review {

inline constexpr QStringView kMinInSyncSetting = u"min.insync.replicas";
inline constexpr QStringView kUncleanSetting = u"unclean.leader.election.enable";

struct ReplicatedTopic {
    QString name;
    /// Each has the replicas that it is moving to, and all of them are taken to be in sync.
    QList<client::PartitionState> settled = {};
    int fewest = 0;     ///< The replicas of the partition that has the fewest.
    int most = 0;       ///< The same for the partition that has the most.
    int minInSync = -1; ///< It is -1 if the setting could not be read.
    bool electsUncleanly = false;
    bool canMove = true;  ///< Every partition has a leader, and none is moving.
    int fewestInSync = 0; ///< The in-sync replicas of the partition that has the fewest right now.

    /// Whether the layout itself lets one broker stop its writes.
    [[nodiscard]] bool lacksRoom() const { return fewest == 1 || minInSync >= fewest; }
};

/// One entry for each topic of the metadata that has partitions, in the same order.
QList<ReplicatedTopic> replicatedTopics(const Facts& facts);
QStringList namesOfTopics(const QList<ReplicatedTopic>& topics);
/// "orders", or "14 topics".
QString topicsText(const QStringList& names);
/// The brokers that are up, registered, or hold replicas.
QSet<int> allBrokersOf(const Facts& facts);

/// The checks of check_outages.cpp, which availabilityChecks() includes.
QList<Check> outageChecks();

} // namespace models::review
