#pragma once
// The work on log directories that snapshots, rewinds and forks need: `samsa-broker --snapshot-job`. It runs while no
// broker uses those directories, writes only below the directory that it is given, and syncs nothing. Its caller
// (cluster/snapshot_store.h) syncs the result and publishes it by renaming.
//
// "settle" takes `nodes`, each with `id` and `directories`, which are copies that it uses up. It recovers them as a
// start would, and keeps the best replica of each partition in `into`/logs, a cleanly stopped log directory.
// `into`/layout.json says where each node had its replicas, and `into`/checksums.json covers all that is in `into`.
// It returns `dynamicQuorum`, and fails if it has no sound and complete copy of a partition or of the metadata.
//
// "check" takes such a `snapshot`, and fails if one of its files is missing or has changed.
//
// "restore" takes a checked `snapshot`, a directory to `work` in, a `clusterId`, and `nodes`, each with `id`,
// `controller`, `listeners` and the `directories` to create. Every replica gets the same files, so the brokers start
// in sync. For a rewind it also takes `marks` and the `abandoned` nodes, and returns the new marks.

#include "embedded-broker/base/disk.h"
#include "embedded-broker/base/ids.h"
#include "embedded-broker/base/random.h"

#include <functional>
#include <string>
#include <string_view>

namespace broker::lab {

/// All that a job takes from the machine. Without `threads`, the same seams give the same files.
struct SnapshotSeams {
    Disk& disk;
    Random& random;
    WallMs now = 0;
    std::function<Result<void>(const std::string& from, const std::string& to)> copyFile;
    bool threads = false; ///< Whether the nodes' directories may be filled at the same time.
};

/// Takes and returns JSON. A failure has `error` and `code`.
std::string runSnapshotJob(std::string_view job, const SnapshotSeams& seams);
/// Runs the job on this machine's files.
std::string runSnapshotJob(std::string_view job);

} // namespace broker::lab
