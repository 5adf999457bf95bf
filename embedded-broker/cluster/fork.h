#pragma once
// A new cluster from a snapshot (ClusterSpec::from). It has the snapshot's brokers, settings, users and clock, and its
// own ports, cluster ID and link secret.

#include "embedded-broker/cluster/snapshot_store.h"

namespace broker::cluster {

class Fork {
public:
    /// Checks `spec` against its snapshot, which cannot be deleted while the result lives. Changes nothing.
    static Result<Fork> open(const ClusterSpec& spec);

    /// The spec with the snapshot's shape and settings worked in.
    [[nodiscard]] const ClusterSpec& spec() const { return m_spec; }
    /// Gives a cluster that was planned from spec() what a spec cannot say.
    void adjust(ClusterFile& file) const;
    /// Writes its secrets and data.
    [[nodiscard]] Result<void> fill(const ClusterFile& file, const ClusterPaths& paths) const;

private:
    Fork() = default;

    Descriptor m_lock;
    Snapshot m_snapshot;
    ClusterFile m_original;
    ClusterSpec m_given;
    ClusterSpec m_spec;
};

/// This file is in the directory of a cluster that is being filled from a backup, and the process that fills it locks
/// it.
inline constexpr const char* kUnfinishedBackupFile = "unfinished-backup";

/// AlreadyExists, with the names that are taken, unless `name` is valid and free.
Result<void> checkNameIsFree(const std::string& name);

} // namespace broker::cluster
