#pragma once
// Reads a flow's checkpoints and offset syncs. The calls block.

#include "models/client/kafka_types.h"
#include "models/mirrors/mirror_flow.h"
#include "models/mirrors/translation.h"

namespace models::mirrors {

/// The newest checkpoint of each partition, which is named as on the target.
using GroupCheckpoints = QMap<client::TopicPartition, Checkpoint>;

struct FlowCheckpoints {
    QMap<QString, GroupCheckpoints> groups = {};
    Certainty certainty = {};
};

/// An empty `group` stands for all groups. Only the last `offsetsMax` offsets are read.
Result<FlowCheckpoints> readCheckpoints(operations::Context& target, const MirrorFlow& flow, const QString& group,
                                        qint64 offsetsMax);

/// By partition, named as on the source.
using OffsetSyncs = QHash<client::TopicPartition, QList<OffsetSync>>;
/// The recent syncs of the source's `topics`.
Result<OffsetSyncs> readOffsetSyncs(operations::Context& context, const QString& syncsTopic,
                                    const QSet<QString>& topics);

} // namespace models::mirrors
