#include "embedded-broker/platform/pipe.h"

namespace platform {

void widenPipe(int) {}

} // namespace platform
