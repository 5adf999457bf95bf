#pragma once
// Records snapshots that a test has made up, as if all their figures had been read at one moment.

#include "models/session/recorder.h"

namespace tests {

/// The topics that the groups read need not be among `topics`.
inline void recordSnapshots(models::session::Recorder& recorder, const models::session::GroupsSnapshot& groups,
                            models::session::TopicsSnapshot topics, qint64 nowMs) {
    using namespace models;
    QMap<client::TopicPartition, qint64> ends;
    topics.rowOfName.clear();
    for (const auto& topic : std::as_const(topics.topics)) {
        topics.rowOfName.insert(topic.name, static_cast<int>(topics.rowOfName.size()));
        for (const auto& partition : topic.partitions)
            ends.insert({topic.name, partition.id}, partition.leaderSilent ? -1 : partition.end);
    }
    for (const auto& group : groups.groups)
        for (const auto& each : group.partitions) {
            if (each.end < 0 || each.lagCertainty.kind == Certainty::Kind::Stale)
                continue;
            ends.insert(each.partition, each.end);
            if (!topics.rowOfName.contains(each.partition.topic)) {
                topics.rowOfName.insert(each.partition.topic, static_cast<int>(topics.topics.size()));
                topics.topics.emplaceBack().name = each.partition.topic;
            }
            auto& partitions = topics.topics[topics.rowOfName[each.partition.topic]].partitions;
            while (partitions.size() <= each.partition.partition)
                partitions.append({static_cast<int>(partitions.size()), 1, {1}, {1}});
        }
    for (const auto& [partition, end] : ends.asKeyValueRange())
        if (end >= 0)
            recorder.noteEnd(partition, {}, end, {nowMs});
    recorder.noteTopics(topics, nowMs);
    for (const auto& group : groups.groups)
        recorder.noteGroup(group, {nowMs});
    recorder.forgetGoneGroups(groups);
}

} // namespace tests
