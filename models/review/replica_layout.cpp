#include "models/review/replica_layout.h"

#include "models/review/text.h"

namespace models::review {

QList<ReplicatedTopic> replicatedTopics(const Facts& facts) {
    const auto moves = facts.moves.value_or(client::OngoingMoves());
    QList<ReplicatedTopic> topics;
    for (const auto& state : facts.metadata.topics) {
        if (state.partitions.isEmpty())
            continue;
        constexpr int kMany = std::numeric_limits<int>::max();
        ReplicatedTopic topic{.name = state.name, .fewest = kMany, .fewestInSync = kMany};
        for (const auto& partition : state.partitions) {
            const auto move = moves.constFind({state.name, partition.partition});
            const auto replicas = move == moves.cend() ? partition.replicas : move->to;
            topic.settled.append({partition.partition, replicas.value(0, -1), replicas, replicas});
            topic.fewest = std::min(topic.fewest, static_cast<int>(replicas.size()));
            topic.most = std::max(topic.most, static_cast<int>(replicas.size()));
            topic.fewestInSync = std::min(topic.fewestInSync, static_cast<int>(partition.inSync.size()));
            topic.canMove = topic.canMove && partition.leader >= 0 && move == moves.cend();
        }
        if (const auto* settings = facts.settingsOf(state.name)) {
            topic.minInSync = static_cast<int>(settings->number(kMinInSyncSetting.toString()).value_or(-1));
            topic.electsUncleanly = settings->text(kUncleanSetting.toString()).toLower() == u"true";
        }
        topics.append(topic);
    }
    return topics;
}

QStringList namesOfTopics(const QList<ReplicatedTopic>& topics) {
    QStringList names;
    for (const auto& topic : topics)
        names.append(topic.name);
    return names;
}

QString topicsText(const QStringList& names) {
    return names.size() == 1 ? names.first() : Text::tr("%Ln topic(s)", nullptr, static_cast<int>(names.size()));
}

QSet<int> allBrokersOf(const Facts& facts) {
    QSet<int> ids;
    for (const auto& broker : facts.metadata.brokers + facts.registeredBrokers.value_or(QList<client::Node>()))
        ids.insert(broker.id);
    for (const auto& topic : facts.metadata.topics)
        for (const auto& partition : topic.partitions)
            for (const int id : partition.replicas)
                ids.insert(id);
    return ids;
}

} // namespace models::review
