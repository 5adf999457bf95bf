#pragma once
// What a run or a test leaves behind: the faults that fired, and a copy of the cluster if it failed.

#include "app/cli/audited_lab.h"

namespace app::cli {

/// Names what a run leaves behind: the time in UTC, and the four random digits that end a temporary cluster's name.
std::string newRunId(const std::string& cluster);
/// A new file in Samsa's own folder, from which the oldest files are removed.
std::string newFiredFile(const std::string& runId);
/// Writes in place, because the user may name a pipe or /dev/stdout.
broker::Result<void> writeOutput(const std::string& path, const std::string& text);
/// Copies the cluster, with its timeline and these findings, to a stopped one that outlives this process. Returns lines
/// that say how to open it, or why that failed.
std::string keepCluster(AuditedLab& lab, const std::string& runId, const nlohmann::json& findings);

} // namespace app::cli
