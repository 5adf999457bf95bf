#pragma once
// The records that make an image out of nothing: what a snapshot has. In Kafka's order: features first, since they say how to read the rest.

#include "embedded-broker/metadata/metadata_image.h"
#include "embedded-broker/metadata/record.h"

#include <vector>

namespace broker::metadata {

std::vector<Record> imageRecords(const MetadataImage& image);

/// Without a value: removes the quota.
[[nodiscard]] Record quotaRecord(const QuotaEntity& entity, const std::string& key, std::optional<double> value);
[[nodiscard]] Record tokenRecord(const std::string& tokenId, const security::DelegationToken& token);

/// PartitionState::uncleanEpoch, which snapshots keep in a tagged field that other readers ignore. Without that field,
/// as in a snapshot by Apache Kafka, any election so far may have been unclean.
[[nodiscard]] LeaderEpoch uncleanEpochOf(const protocol::PartitionRecord& record);
/// PartitionState::rewindEpoch, which is kept in such a field too.
[[nodiscard]] LeaderEpoch rewindEpochOf(const protocol::PartitionRecord& record);
void setRewindEpochOf(protocol::PartitionRecord& record, LeaderEpoch epoch);

} // namespace broker::metadata
