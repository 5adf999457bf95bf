#pragma once
// `samsa watch`: events as JSON lines on standard output, failed deliveries on standard error.

#include "app/watch/options.h"

namespace app::watch {

/// With --once, returns kNotOk if an alert is firing or could not be checked.
models::Result<int> run(const Arguments& given, const ClusterAddress& address);

} // namespace app::watch
