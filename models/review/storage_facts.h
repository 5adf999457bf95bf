#pragma once
// The facts that only the checks of disks and waste need.

#include "models/base/certainty.h"
#include "models/client/admin_types.h"
#include "models/wire/batch_sample.h"

#include <QMap>

namespace models::review {

struct StorageFacts {
    /// By partition and by age in days, the first offset that is younger. It has only the ages of kPastDays that fall
    /// between the partition's oldest and newest message, and older ones for a compacted partition.
    QHash<client::TopicPartition, QMap<int, qint64>> pastEnds = {};
    /// By broker and by time, the bytes that it held while Samsa watched.
    QMap<int, QMap<qint64, double>> measuredBytes = {};
    /// By topic, for compressionCandidates(). A sample holds no message.
    QHash<QString, Result<wire::BatchSample>> samples = {};
    /// The producers whose transactions hang in compacted topics.
    QList<client::PartitionProducer> hanging = {};
    Certainty hangingCompleteness = {};
};

} // namespace models::review
