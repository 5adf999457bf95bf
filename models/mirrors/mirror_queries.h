#pragma once
// The queries `mirror list`, `mirror describe` and `mirror checkpoints`, and the tables that the page shares with them.

#include "models/mirrors/checkpoints.h"
#include "models/operations/operation.h"

namespace models::mirrors {

/// "in:east" or "out:west": the key of a flow's row.
QString flowKey(const MirrorFlow& flow);
PlainTable flowTable(const QList<MirrorFlow>& flows);
/// The key of a row is "TOPIC:PARTITION:GROUP".
PlainTable checkpointTable(const FlowCheckpoints& checkpoints);
inline QString groupOfCheckpointKey(const QString& key) {
    return key.section(u':', 2);
}
/// The topics that the flow is known to copy.
PlainTable copiedTopicTable(const MirrorFlow& flow);
/// Says which cluster to open if heartbeats show MirrorMaker but no flow leads here. Otherwise it is empty.
QString peersNote(const MirrorFlows& found);

struct TopicCheck {
    PlainTable table;
    int missing = 0; ///< Topics that have no copy, or a copy with too few partitions.
    Certainty certainty = {};
};
/// Holds the source's topics against their copies. `other` names the flow's other cluster. It blocks.
Result<TopicCheck> checkTopics(operations::Context& context, const MirrorFlow& flow, const QString& other);

/// How many of the newest checkpoints a list of all groups reads.
inline constexpr qint64 kCheckpointsListed = 200'000;

} // namespace models::mirrors
