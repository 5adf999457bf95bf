#pragma once
// Finds the partitioner that placed a topic's keys, so that new messages land beside earlier ones with the same key.
// The functions are pure.

#include "models/client/kafka_types.h"
#include "models/client/partitioner.h"

#include <QMap>
#include <QSet>

namespace models::sending {

/// Some keys of a topic, and the partitions that they were found in.
struct KeySample {
    int partitionCount = 0;
    QSet<std::pair<QByteArray, int>> keys = {};
    void add(const client::Record& record);
};

struct PartitionerDetection {
    /// The one that explains nine in ten of the keys. It is empty if none does, or if there are too few keys or
    /// partitions to tell.
    std::optional<client::Partitioner> partitioner = {};
    qint64 keys = 0;                                ///< The number of sampled keys.
    QMap<client::Partitioner, qint64> matches = {}; ///< How many of them each partitioner explains.
    int partitionCount = 0;
};

PartitionerDetection detectPartitioner(const KeySample& sample);
/// Whether there are enough keys to say that none of the known partitioners placed them.
bool isCustom(const PartitionerDetection& detection);
/// Whether the partitioner agrees with every key, however few there are.
bool explainsAll(const PartitionerDetection& detection, client::Partitioner partitioner);
/// A translated sentence, such as "Matches all 2,000 sampled keys; CRC32 matches 17 %."
QString describe(const PartitionerDetection& detection);

struct PartitionerChoice {
    /// It is empty if the connection asks for random placement.
    std::optional<client::Partitioner> partitioner = client::Partitioner::Murmur2;
    bool isGiven = false;                ///< An option or the connection's settings name it.
    PartitionerDetection detection = {}; ///< What the keys show, even if the partitioner is given.

    /// False if murmur2 is only assumed.
    [[nodiscard]] bool isKnown() const { return partitioner && (isGiven || detection.partitioner); }
    /// Returns -1 if the producer takes any partition.
    [[nodiscard]] int partitionOf(const std::optional<QByteArray>& key, int partitionCount) const;
};

/// The option, or else the connection's setting, or else the one that the target's keys show, or else the one of the
/// topic that the messages come from, or else murmur2.
PartitionerChoice choosePartitioner(std::optional<client::Partitioner> option, const client::ClientConfig& config,
                                    const KeySample& targetKeys, const KeySample& sourceKeys = {});

} // namespace models::sending
