#pragma once
// Finds the partitioner that placed a topic's keys, so that new messages land beside earlier ones with the same key.
//
//     const auto found = detectPartitioner(config, topic, partitionCount);
//     if (found && found->partitioner)
//         config = client::withPartitioner(config, *found->partitioner);

#include "models/base/error.h"
#include "models/client/partitioner.h"

#include <QMap>

namespace models::sending {

struct KeySample;

struct PartitionerDetection {
    /// The one that explains nine in ten of the keys. It is empty if none does, or if there are too few keys or
    /// partitions to tell.
    std::optional<client::Partitioner> partitioner = {};
    qint64 keys = 0;                                ///< The number of sampled keys.
    QMap<client::Partitioner, qint64> matches = {}; ///< How many of them each partitioner explains.
    int partitionCount = 0;
};

/// Reads the topic's newest messages. It blocks for some seconds at most, so only workers call it.
Result<PartitionerDetection> detectPartitioner(const client::ClientConfig& config, const QString& topic,
                                               int partitionCount);
/// The same for keys that were read already (consumer_check.h). It is pure.
PartitionerDetection detectPartitioner(const KeySample& sample);

/// Whether there are enough keys to say that none of the known partitioners placed them.
bool isCustom(const PartitionerDetection& detection);

/// A translated sentence, such as "Matches all 2,000 sampled keys; CRC32 matches 17 %."
QString describe(const PartitionerDetection& detection);

} // namespace models::sending
