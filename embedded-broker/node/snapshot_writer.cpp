#include "embedded-broker/node/snapshot_writer.h"

#include "embedded-broker/metadata/image_records.h"

#include <utility>
#include <vector>

namespace broker::node {

namespace {
constexpr std::uint64_t kSnapshotKeyOfPool = 0x736e'6170'0000'0000;
} // namespace

std::unique_ptr<metadata::SnapshotGenerator> makeSnapshotGenerator(const BrokerConfig& config, Scheduler& scheduler,
                                                                   DiskPool& pool, raft::RaftDriver& raft) {
    const metadata::SnapshotGenerator::Options options{
        .bytes = static_cast<std::uint64_t>(config.number("metadata.log.max.record.bytes.between.snapshots")),
        .interval = config.durationMs("metadata.log.max.snapshot.interval.ms")};
    auto write = [&pool, &raft, alive = std::make_shared<bool>()](const metadata::ImagePtr& image, WallMs timestamp,
                                                                  std::function<void(Result<void>)> done) {
        const auto values = std::make_shared<std::vector<Slice>>();
        pool.submit(
            kSnapshotKeyOfPool, [image, values] { *values = metadata::encodeRecords(metadata::imageRecords(*image)); },
            [&raft, alive = std::weak_ptr(alive), image, timestamp, values, done = std::move(done)] {
                if (!alive.expired())
                    raft.writeSnapshot({image->epoch(), image->offset() + 1}, timestamp, std::move(*values), done);
            });
    };
    return std::make_unique<metadata::SnapshotGenerator>(options, scheduler, std::move(write));
}

} // namespace broker::node
