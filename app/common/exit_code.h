#pragma once
// The exit codes of all commands. Scripts rely on them, so they never change. `samsa cluster run` is the exception: it
// exits with the code of its command.

namespace app {

inline constexpr int kOk = 0;
inline constexpr int kFailure = 1;
inline constexpr int kUsage = 2;
inline constexpr int kInterrupted = 130;

// Code 3 means that the command worked, but its answer is no.
inline constexpr int kRefused = 3;       ///< A change is not confirmed, not unlocked, not allowed or not possible.
inline constexpr int kNotOk = 3;         ///< A check has a negative result.
inline constexpr int kIncomplete = 3;    ///< A search, a copy, a backup or a restore has left something out.
inline constexpr int kNoSuchCluster = 3; ///< `cluster` or `demo` was given an unknown local cluster.

} // namespace app
