#pragma once
// `samsa cluster serve`: the lab for test suites, as one JSON object per line on standard input and output.
// docs/syntax.md describes the lines. Both functions return the exit code.

#include "app/cli/options.h"

namespace app::cli {

/// Starts a cluster, and removes it when the input ends or this process is killed.
int serveNew(Options options);
/// Uses a running cluster. Only the faults and the script that this process has set end with it.
int serveRunning(const Options& options);

} // namespace app::cli
