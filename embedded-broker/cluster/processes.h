#pragma once
// The processes that a user's command has started.

#include <cstdint>
#include <vector>

namespace broker::cluster {

/// Those that have not ended. A session holds them together even if some of them make process groups of their own.
std::vector<std::int32_t> processesOfSession(std::int32_t session);
void signalSession(std::int32_t session, int signal);
/// Signals the process, its children, their children and so on.
void signalTree(std::int32_t pid, int signal);

} // namespace broker::cluster
