#pragma once
// The marks of a cluster that has been rewound or reset. They are in kRewindMarksFile, which outlives its data.

#include "embedded-broker/cluster/cluster_file.h"
#include "embedded-broker/control/rewind_marks.h"

namespace broker::cluster {

/// A file that cannot be read gives zeros. That is no reason to refuse, because the logs usually hold the same marks.
control::RewindMarks loadRewindMarks(const ClusterPaths& paths);
Result<void> saveRewindMarks(const ClusterPaths& paths, const control::RewindMarks& marks);

} // namespace broker::cluster
