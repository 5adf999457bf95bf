#include "embedded-broker/platform/pipe.h"

#include <fcntl.h>

namespace platform {

void widenPipe([[maybe_unused]] int descriptor) {
#ifdef F_SETPIPE_SZ
    ::fcntl(descriptor, F_SETPIPE_SZ, 1 << 20);
#endif
}

} // namespace platform
