#pragma once
// The option --from-backup PLACE of `samsa cluster up`. `samsa backup open` makes the cluster.

#include "app/cli/options.h"

namespace app::cli {

struct OpenedBackup {
    int code = 0;           ///< The exit code.
    bool isRunning = false; ///< The new cluster also runs if the backup has a gap, which `code` then reports.
};
OpenedBackup openBackup(const Options& options);

} // namespace app::cli
