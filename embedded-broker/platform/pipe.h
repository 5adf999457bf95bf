#pragma once

namespace platform {

/// Lets a pipe hold a megabyte, so that its writer and its reader take turns less often. It does nothing for other
/// descriptors, or where the system cannot do that.
void widenPipe(int descriptor);

} // namespace platform
