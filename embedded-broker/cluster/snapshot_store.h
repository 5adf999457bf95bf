#pragma once
// A cluster's snapshots on disk. All of it blocks, and runs in the process of the caller, not in the supervisor.
//
//   snapshots/TAG/snapshot.json      version, atMs, bytes, dynamicQuorum
//                 cluster.json, security/, registry-ids.json    as they were
//                 logs/, layout.json one replica of each partition (lab/snapshot_job.h)
//                 checksums.json     the size and CRC of each file above, except snapshot.json; older versions lack it
//                 node-N/data...     in "before-rewind" and "before-reset", the abandoned directories instead of those
//   snapshots/.work-*, .trash-*      unfinished or removed; the next change deletes them
//
// A snapshot never changes after it has its name.

#include "embedded-broker/cluster/cluster_file.h"
#include "embedded-broker/cluster/files.h"

#include <nlohmann/json_fwd.hpp>

namespace broker::cluster {

/// The state that the last rewind abandoned.
inline constexpr const char* kBeforeRewindTag = "before-rewind";

struct Snapshot {
    std::string tag;
    ClusterPaths paths = {}; ///< It is laid out like a cluster's directory.
    WallMs atMs = 0;
    std::uint64_t bytes = 0;
    bool dynamicQuorum = false;
    bool damaged = false; ///< Its snapshot.json or cluster.json cannot be read. It can only be deleted.
};

[[nodiscard]] std::string snapshotsDirectory(const ClusterPaths& cluster);
/// The directory of a tag, whether it exists or not.
[[nodiscard]] ClusterPaths snapshotPaths(const ClusterPaths& cluster, const std::string& tag);
/// Newest first.
std::vector<Snapshot> listSnapshots(const ClusterPaths& cluster);
/// NotFound names the snapshots that there are.
Result<Snapshot> findSnapshot(const ClusterPaths& cluster, const std::string& name, const std::string& tag);
/// Refuses a snapshot that is damaged, and returns what its cluster was like.
Result<ClusterFile> clusterOfSnapshot(const Snapshot& snapshot, const std::string& name);
/// Unsupported for Apache Kafka, and for log directories outside the cluster's own.
Result<void> checkSnapshotsPossible(const ClusterFile& file);
/// A rewind swaps directories by renaming them, which cannot replace a link or a mounted disk.
Result<void> checkDataIsMovable(const ClusterPaths& paths, const ClusterFile& file);
/// False for a cluster that has not run since it was created or reset.
bool hasDataToKeep(const ClusterPaths& paths, const ClusterFile& file);
/// Waits for it. Forks share it; whatever changes snapshots has it alone.
Result<Descriptor> lockSnapshots(const ClusterPaths& cluster, bool shared);

/// A directory beside the snapshots, which is removed with what is left in it.
class SnapshotWork {
public:
    /// The caller has the lock of the snapshots to itself. What killed callers have left is removed first.
    static Result<SnapshotWork> create(const ClusterPaths& cluster);
    SnapshotWork(SnapshotWork&& other) noexcept;
    SnapshotWork& operator=(SnapshotWork&&) = delete;
    ~SnapshotWork();

    [[nodiscard]] const std::string& name() const { return m_name; }
    [[nodiscard]] std::string directory() const { return snapshotsDirectory(m_cluster) + '/' + m_name; }

private:
    SnapshotWork(ClusterPaths cluster, std::string name);
    ClusterPaths m_cluster;
    std::string m_name;
};

/// Copies what a snapshot has beside the logs: cluster.json, secrets and the registry's IDs.
Result<void> copyClusterFiles(const ClusterPaths& from, const ClusterPaths& to);
Result<void> writeSnapshotFile(const Snapshot& snapshot);
[[nodiscard]] std::uint64_t bytesBelow(const std::string& directory);
/// Makes everything that was written below `directory` durable, unless the cluster is ephemeral.
Result<void> syncForCluster(const ClusterFile& file, const std::string& directory);

/// Turns the copied directories of nodes in `copy` into logs/ and layout.json in `into`. Returns whether the quorum is
/// dynamic. It refuses a partition of which no broker has any files, unless it can name it in `emptied`.
Result<bool> settleCopy(const ClusterFile& file, const ClusterPaths& copy, const std::string& into,
                        std::vector<std::string>* emptied = nullptr);
/// Reads the whole snapshot, and refuses it if a file is missing or has changed. `then` is its clusterOfSnapshot().
/// Damage in "before-rewind" is found by settledForm() instead.
Result<void> checkSnapshotFiles(const Snapshot& snapshot, const ClusterFile& then);
/// Returns the directory that has logs/ and layout.json: the snapshot's own, or one that it makes in `work`. Settling
/// is deterministic, so every restore gets the same.
Result<std::string> settledForm(const Snapshot& snapshot, const ClusterFile& then, const std::string& work,
                                std::vector<std::string>* emptied = nullptr);
/// Makes the log directories of the nodes of `file` in `work`/new, from a settledForm(). With `rewound`, the paths of a
/// cluster whose brokers do not run, counters move past that cluster's, and its marks are raised.
Result<void> stageSnapshot(const std::string& settled, const ClusterFile& file, const std::string& work,
                           const ClusterPaths* rewound);

} // namespace broker::cluster
