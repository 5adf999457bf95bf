#pragma once
// The topic that a replay writes to: what its cluster says about it, and how a missing one is created. The calls that
// take a client or an order block.

#include "models/client/approved_plan.h"
#include "models/replay/facts.h"

namespace models::wire {
class AdminClient;
}

namespace models::replay {

/// Empty if the login may not read the topic's settings.
QMap<QString, QString> configsOf(wire::AdminClient& cluster, const QString& topic);
/// Returns null if there is no such topic.
const client::TopicState* topicIn(const client::ClusterMetadata& metadata, const QString& name);

/// What a plan asks first. The three questions go out together.
struct FirstAnswers {
    client::ClusterMetadata metadata;
    QMap<QString, QString> configs; ///< Of one topic, as configsOf() returns them.
    Result<QSet<int>> requests;
};
Result<FirstAnswers> askFirst(wire::AdminClient& cluster, const QString& topic);
Result<TargetFacts> targetFacts(const Order& order);
/// The same with a client of the target's cluster, and its answers about the target topic.
Result<TargetFacts> targetFacts(const Order& order, wire::AdminClient& cluster, const FirstAnswers& answers);

/// A topic that takes the source's messages and keeps them. It is pure.
client::NewTopic topicLike(const Order& order, const SourceFacts& source, int targetBrokers);
/// If the target is missing and the order may create it, this sets `newTopic` and makes `target` describe it.
void planTargetTopic(Prepared& prepared);
/// Creates `prepared.newTopic`, and waits until its partitions have leaders.
Result<void> createTargetTopic(const client::ApprovedPlan& approved, Prepared& prepared, ReplayControl& control);

/// Waits until a topic that was just created takes messages, and returns its ID.
Result<QString> awaitNewTopic(wire::AdminClient& cluster, const QString& name, ReplayControl& control);

} // namespace models::replay
