// Counts a process's allocations in the file that ALLOCATIONS_FILE names. unused.py preloads it into a broker.
#define _GNU_SOURCE
#include <dlfcn.h>
#include <fcntl.h>
#include <stdlib.h>
#include <sys/mman.h>

static long early;
static long* count = &early;

__attribute__((constructor)) static void share(void) {
    count = mmap(0, sizeof *count, PROT_READ | PROT_WRITE, MAP_SHARED, open(getenv("ALLOCATIONS_FILE"), O_RDWR), 0);
}

#define COUNTED(name)                                                                                                  \
    void* name(size_t size) {                                                                                          \
        static void* (*next)(size_t);                                                                                  \
        if (!next)                                                                                                     \
            next = dlsym(RTLD_NEXT, #name);                                                                            \
        __atomic_add_fetch(count, 1, __ATOMIC_RELAXED);                                                                \
        return next(size);                                                                                             \
    }

COUNTED(_Znwm) // operator new
COUNTED(_Znam) // operator new[]
