#pragma once
// What a supervisor tells a broker along with SIGTERM (sigqueue). To any other program it is a plain SIGTERM.

namespace broker {

/// All nodes of the cluster are stopping, so there is nobody to hand leadership to.
inline constexpr int kWholeClusterStops = 0x414c4c; // "ALL"

} // namespace broker
