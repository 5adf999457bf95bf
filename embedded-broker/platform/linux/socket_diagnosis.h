#pragma once
// Inside platform/linux: asks the kernel for one TCP socket, through sock_diag.

#include "embedded-broker/platform/tcp_table.h"

#include <optional>

namespace platform {

/// Returns `end` with its user and its inode. Otherwise errno says why not: ENOENT if there is no such socket, but also
/// if the kernel lacks the module for TCP.
std::optional<TcpEnd> diagnoseSocket(TcpEnd end);

} // namespace platform
