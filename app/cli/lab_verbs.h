#pragma once
// The lab's commands where Qt is missing, as in the engine's packages. Each makes the call that `samsa cluster serve`
// would make. With the whole of Samsa, the launcher sends them to models/lab instead, which plans them and checks the
// lock; then they are declared here only so that the help lists them.

#include "app/cli/options.h"

namespace CLI { // NOLINT(readability-identifier-naming): CLI11 has named it.
class App;
}

namespace app::cli {

/// A command that runs leaves its exit code in `code`.
void addLabVerbs(CLI::App& app, Options& options, int& code);

} // namespace app::cli
