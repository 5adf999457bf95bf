#pragma once
// Copies real files, for snapshots. Copies share their blocks where the file system can do that (reflinks). They are
// never hard links, because the engine writes in place. Nothing here syncs, and all of it blocks.

#include "embedded-broker/base/error.h"

#include <cstdint>
#include <functional>
#include <string>

namespace broker {

/// Mode 0700; one that exists is fine. It makes no parents, so that it cannot bring back a tree that was just removed.
Result<void> makeOneDirectory(const std::string& path);
/// Copies the open file from `position` to its end, to the same place in `to`, and returns where it ended. `to` keeps
/// what it has before `position`, and gets the file's modification time.
Result<std::uint64_t> copyFileFrom(int file, std::uint64_t position, const std::string& to);
Result<void> copyFile(const std::string& from, const std::string& to);

/// Is asked about each file and directory. Returns false to leave it out.
using CopyFilter = std::function<bool(const std::string& from, const std::string& to)>;
Result<void> copyTree(const std::string& from, const std::string& to, const CopyFilter& filter = {});
Result<void> movePath(const std::string& from, const std::string& to);
[[nodiscard]] bool pathExists(const std::string& path);

} // namespace broker
