#pragma once

namespace app::commands {

/// Runs the command that argv[1] names, and returns its exit code.
int dispatch(int argc, char** argv);

} // namespace app::commands
