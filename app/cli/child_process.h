#pragma once
// A program of the user's, run with a cluster in its environment.

#include "embedded-broker/base/error.h"

#include <stop_token>
#include <string>
#include <vector>

namespace app::cli {

/// Runs `command` (looked up in PATH) with `environment` ("NAME=VALUE") added, passes SIGTERM, SIGINT and SIGHUP on to
/// it, and waits. Its exit code, 128 + N when signal N ended it, 127 when there is no such program, 126 when it cannot
/// run. `stop` sends SIGTERM to it and its descendants.
int runCommand(std::vector<std::string> command, const std::vector<std::string>& environment,
               const std::stop_token& stop);
/// The last of those signals that has arrived since the first command began, or zero.
int receivedSignal();

} // namespace app::cli
