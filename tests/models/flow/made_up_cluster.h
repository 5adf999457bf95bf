#pragma once
// Snapshots for the tests of Flow.

#include "models/flow/inputs.h"

namespace tests {

struct MadeUpCluster {
    models::session::TopicsSnapshot topics;
    models::session::GroupsSnapshot groups;
    QList<models::problems::Problem> problems;

    /// The topic has one partition, with `end` messages.
    models::session::Topic& addTopic(const QString& name, qint64 end = 100, double rate = -1) {
        models::session::Topic topic;
        topic.name = name;
        topic.partitions.resize(1);
        topic.partitions[0].leader = 1;
        topic.partitions[0].begin = 0;
        topic.partitions[0].end = topic.messages = end;
        topic.messagesPerSecond = rate;
        topics.rowOfName.insert(name, static_cast<int>(topics.topics.size()));
        return topics.topics.emplace_back(topic);
    }

    /// The group has one member, whose client ID is the group's ID. Give the topics in order.
    models::session::Group& addGroup(const QString& id, const QStringList& reads, qint64 lag = 0) {
        models::session::Group group;
        group.id = id;
        group.state = QStringLiteral("Stable");
        group.members.resize(1);
        group.members[0].memberId = group.members[0].clientId = id;
        group.lag = lag * reads.size();
        for (const auto& topic : reads) {
            auto& partition = group.partitions.emplace_back();
            partition.partition = {topic, 0};
            partition.committed = 100;
            partition.end = 100 + lag;
            partition.lag = lag;
            partition.memberId = id;
        }
        const auto place = std::ranges::lower_bound(groups.groups, id, {}, &models::session::Group::id);
        return *groups.groups.insert(place, group);
    }

    void addFallingGroup(const QString& id, const QString& topic) {
        addGroup(id, {topic}, 48'210);
        problems.append({.kind = models::problems::Problem::Kind::Behind, .subject = id, .startMs = 1000});
    }

    [[nodiscard]] models::flow::Inputs inputs() const {
        models::flow::Inputs result;
        result.topics = std::make_shared<models::session::TopicsSnapshot>(topics);
        result.groups = std::make_shared<models::session::GroupsSnapshot>(groups);
        result.problems = problems;
        result.nowMs = 1'000'000;
        return result;
    }
};

} // namespace tests
