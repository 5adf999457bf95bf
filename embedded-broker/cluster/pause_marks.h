#pragma once
// Empty files in a cluster's directory, which tell other programs that Samsa itself keeps the brokers from answering.
// They mean nothing while the cluster is down.

namespace broker::cluster {

inline constexpr const char* kSnapshotPauseMark = "paused-for-snapshot";
inline constexpr const char* kRewindPauseMark = "paused-for-rewind";

} // namespace broker::cluster
