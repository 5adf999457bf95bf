#pragma once
// Snapshots and rewinds of simulated nodes. The lab's real jobs (embedded-broker/lab/snapshot_job.h) run on a scratch
// disk in memory, and these functions do the copying that cluster/snapshot_calls.cpp does for real nodes. They take no
// virtual time, and the same arguments give the same bytes.

#include "embedded-broker/control/rewind_marks.h"
#include "tests/support/fake_disk.h"

#include <map>
#include <set>
#include <span>
#include <string>
#include <vector>

namespace tests::simulation {

struct SimEndpoint {
    std::string name = "PLAINTEXT";
    std::string host = "127.0.0.1";
    std::uint16_t port = 0;
    std::string protocol = "PLAINTEXT";
};

struct SimNodeFiles {
    int id = 0;
    bool controller = false;
    std::vector<SimEndpoint> listeners;   ///< Those that the broker advertises, without the controller's.
    std::vector<std::string> directories; ///< Its log directories. The first holds the metadata log.
    FakeDisk* disk = nullptr;
};

/// A directory with all that is in it. Each path is what follows the directory's own, such as "/logs".
struct SimSnapshot {
    std::set<std::string> directories;
    std::map<std::string, std::string> files;
    bool operator==(const SimSnapshot&) const = default;
};

/// Settles a copy of the nodes' files as they are now, synced or not, and changes no disk. Nodes may be running or
/// dead, and a disk may be empty. It fails while a disk is without power.
broker::Result<SimSnapshot> takeSnapshot(std::span<const SimNodeFiles> nodes, broker::Random& random,
                                         broker::WallMs now);

/// Replaces the log directories of all nodes durably, and raises `marks`. No node may be running. It ends the disks'
/// own faults, except for cutShort(). After a failure nothing has changed.
broker::Result<void> rewind(const SimSnapshot& snapshot, std::span<const SimNodeFiles> nodes,
                            const std::string& clusterId, broker::control::RewindMarks& marks, broker::Random& random,
                            broker::WallMs now);

} // namespace tests::simulation
