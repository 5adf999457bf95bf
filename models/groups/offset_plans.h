#pragma once
// What the operations that read or overwrite a group's offsets have in common.

#include "models/base/certainty.h"
#include "models/groups/reset_offsets.h"

namespace models::groups {

/// An offset means nothing in another topic of the same name, so the plan relies on the ID of each of these topics.
void assumeSameTopics(const client::ClusterMetadata& metadata, const QList<client::CommittedOffset>& offsets,
                      operations::Plan& plan);
/// For a plan about all offsets of a group. Kafka silently leaves out those in topics that the login cannot see.
/// Returns whether it sees all topics.
Certainty assumeVisibility(operations::Context& context, operations::Plan& plan);
/// Says that undo cannot bring back a share group's acknowledgements. `acknowledged` is 0 if their number is not known.
QString shareUndoText(qint64 acknowledged);
/// The values of --topic that select the partitions of a reset: "orders" or "orders:0,2". Empty for all topics.
QStringList topicSelectors(const ResetOffsets& change);
/// The same reset with Kafka's own tool. Empty if the tool cannot do it.
QString kafkaResetCommand(const ResetOffsets& change, const operations::Context& context);

/// One value of --topic.
struct TopicSelector {
    QString topic;
    QList<int> partitions; ///< Empty for all.
};
Result<TopicSelector> parseTopicSelector(const QString& text);

/// A group's offsets in the order of their partitions, without epochs and metadata. NotFound if it has none.
Result<QList<client::CommittedOffset>> currentOffsets(operations::Context& context, const QString& group);
/// The offsets that these values of --topic select, or all if there is no value. NotFound if one selects nothing.
Result<QList<client::CommittedOffset>> selectedOffsets(const QList<client::CommittedOffset>& offsets,
                                                       const QStringList& selectors);

} // namespace models::groups
