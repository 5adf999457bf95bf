#pragma once
// What the metadata say that this broker has, and its disks do not.

#include "embedded-broker/metadata/metadata_image.h"
#include "embedded-broker/storage/log_manager.h"

namespace broker::node {

/// How many partitions count `self` among their in-sync or eligible replicas though there is no log of them here. Asked
/// before the broker registers: it was in sync when it was last heard of, so its directory is gone, and an empty one
/// must not lead. (A crash may also have come between a topic's creation and its directory: then nothing was
/// acknowledged, and the replica is in sync again as soon as it has fetched.) So this raises no notice: storage does,
/// if its checkpoints prove that records were there.
std::size_t lostReplicas(NodeId self, const metadata::MetadataImage& image, const storage::LogManager& logs);

} // namespace broker::node
