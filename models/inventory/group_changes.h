#pragma once
// Which changes to a cluster concern a group, and what they can do to it. Kafka does not name the user of a group's
// members, so an ACL counts whoever it is for. Pure.

#include "models/timeline/cluster_change.h"

#include <QSet>

namespace models::timeline {
struct GroupRecord;
struct GroupState;
} // namespace models::timeline

namespace models::inventory {

struct GroupScope {
    QString group = {};
    QSet<QString> topics = {};
    QSet<QString> clientIds = {}; ///< Of its members, and of those that have left.
};
GroupScope scopeOf(const timeline::GroupState& group, const QSet<QString>& topics);
GroupScope scopeOf(const timeline::GroupRecord& group);

enum class Effect {
    None,
    Blocks,        ///< It denies reading, or takes the topic away.
    Reassigns,     ///< The group has to take on new partitions.
    Throttles,     ///< It lowers a limit for the group's client ID, or for everyone.
    MayThrottle,   ///< It lowers a limit for a user, who may or may not be the group's.
    ExpiresSooner, ///< It shortens a topic's retention.
};

/// Returns the change with only the items that concern the group, or nothing if there are none.
std::optional<timeline::ClusterChange> concerning(const GroupScope& group, const timeline::ClusterChange& change);
/// Returns the change with only the items that have one of these effects on the group, or nothing.
std::optional<timeline::ClusterChange> affecting(const GroupScope& group, const timeline::ClusterChange& change,
                                                 const QList<Effect>& effects);

} // namespace models::inventory
