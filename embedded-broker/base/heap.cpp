#include "embedded-broker/base/heap.h"

#include <malloc.h>

extern "C" [[gnu::weak]] void mi_collect(bool force); // NOLINT(readability-identifier-naming): mimalloc's name

namespace broker {

void releaseFreeMemory() {
    if (mi_collect != nullptr)
        mi_collect(true);
    else
        ::malloc_trim(0);
}

} // namespace broker
