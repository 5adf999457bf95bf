#pragma once
// Shows a session a group that reads at steady rates, one snapshot after the other, so that it can be diagnosed.

#include "models/diagnosis/diagnoser.h"
#include "models/watch/watcher.h"
#include "tests/support/session_filler.h"

#include <QDateTime>

namespace tests {

struct PlayedPartition {
    models::client::TopicPartition partition;
    QString member;  ///< Its client ID and member ID, or empty for none.
    int written = 0; ///< Messages a second.
    int read = 0;    ///< The most that the member reads in a second.
};

/// Plays three minutes that end now, and returns the last snapshot.
inline models::session::GroupsSnapshot playGroup(models::session::ClusterSession& session, const QString& id,
                                                 const QList<PlayedPartition>& partitions,
                                                 const models::session::BrokersSnapshot& brokers = {},
                                                 const models::session::TopicsSnapshot& topics = {},
                                                 const QString& type = QStringLiteral("classic")) {
    constexpr qint64 kPlayedSeconds = 180, kFirstOffset = 1000;
    if (models::watch::Watcher::of(&session) == nullptr)
        new models::watch::Watcher(&session);
    const qint64 startMs = QDateTime::currentMSecsSinceEpoch() - kPlayedSeconds * 1000;
    models::session::GroupsSnapshot groups;
    for (qint64 second = 0; second <= kPlayedSeconds; second += 2) {
        models::session::Group group;
        group.id = id;
        group.type = type;
        group.lag = 0;
        QMap<QString, models::client::GroupMember> members;
        for (const auto& each : partitions) {
            auto& partition = group.partitions.emplaceBack();
            partition.partition = each.partition;
            partition.begin = 0;
            partition.end = kFirstOffset + second * each.written;
            partition.committed = kFirstOffset + second * std::min(each.read, each.written);
            partition.lag = partition.end - partition.committed;
            partition.memberId = partition.clientId = each.member;
            group.lag += partition.lag;
            if (each.member.isEmpty())
                continue;
            auto& member = members[each.member];
            member.memberId = member.clientId = each.member;
            member.host = QStringLiteral("/10.0.0.7");
            member.assignment.append(each.partition);
        }
        group.members = members.values();
        group.state = members.isEmpty() ? QStringLiteral("Empty") : QStringLiteral("Stable");
        groups.groups = {group};
        models::session::SessionFiller::show(session, brokers, topics, groups, startMs + second * 1000);
    }
    return groups;
}

} // namespace tests
