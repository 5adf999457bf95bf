#pragma once
// Inside models/diagnosis: Kafka keeps a group's offsets in a topic for days after its members have unsubscribed. That
// looks like a consumer that has died, so it is reported, but only while the group has no other trouble. `Group` is a
// History or a timeline::GroupRecord.

#include "models/diagnosis/diagnosis.h"

#include <QSet>
#include <algorithm>

namespace models::diagnosis {

/// Counts those of the partitions in whose topics no member holds anything, although members read other topics.
template <class Group>
qsizetype countLeftOver(const Group& group, const QList<client::TopicPartition>& partitions) {
    QSet<QString> held;
    for (const auto& each : group.partitions) {
        if (!each.memberId.isEmpty())
            held.insert(each.partition.topic);
    }
    if (group.members.isEmpty() || held.isEmpty())
        return 0;
    return std::ranges::count_if(partitions, [&held](const auto& each) { return !held.contains(each.topic); });
}

template <class Group>
bool isLeftOver(const Group& group, const Finding& finding) {
    return finding.cause == Cause::NoMembers && !finding.partitions.isEmpty() &&
           countLeftOver(group, finding.partitions) == finding.partitions.size();
}

} // namespace models::diagnosis
