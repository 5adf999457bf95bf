#pragma once
// `samsa watch`: it prints events as lines of JSON on standard output, and notices on standard error.

#include "app/watch/options.h"

namespace app::watch {

/// With --once, returns kNotOk if an alert is firing or could not be checked.
models::Result<int> run(const Arguments& given, const ClusterAddress& address);

} // namespace app::watch
