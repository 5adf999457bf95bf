#pragma once
// `samsa watch --once`

#include "app/watch/lone_watch.h"

namespace app::watch {

/// Waits until every rule has been judged, prints the statuses, and returns the exit code. It is kOk only if every
/// rule could be checked and covers no problem.
int checkOnce(const std::vector<std::unique_ptr<LoneWatch>>& watches, const Settings& settings);

} // namespace app::watch
