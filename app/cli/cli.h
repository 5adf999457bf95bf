#pragma once
// `samsa cluster`. It uses no Qt, so that a command takes milliseconds.

#include "app/common/exit_code.h"

namespace app::cli {

/// `samsa cluster ...`: argv[0] is "cluster". Returns the process's exit code.
int runCluster(int argc, char** argv);

/// Prints `samsa --help` for the engine's packages and for a build without Qt.
void printHelp();

} // namespace app::cli
