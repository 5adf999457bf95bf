// Preloaded into a program (LD_PRELOAD): write() finds no space for the files in the folder SAMSA_TEST_FULL_FOLDER.
// SQLite calls pwrite(), so a command gets as far as its own file even if that is in the profile.
#include <array>
#include <cerrno>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <sys/syscall.h>
#include <unistd.h>

namespace {

bool isInFullFolder(int file) {
    const char* folder = std::getenv("SAMSA_TEST_FULL_FOLDER");
    std::array<char, 32> link{};
    std::array<char, 4096> path{};
    std::snprintf(link.data(), link.size(), "/proc/self/fd/%d", file);
    return folder != nullptr && ::readlink(link.data(), path.data(), path.size() - 1) > 0 &&
           std::strncmp(path.data(), folder, std::strlen(folder)) == 0;
}

} // namespace

// NOLINTNEXTLINE(readability-inconsistent-declaration-parameter-name): the C library uses reserved names
extern "C" __attribute__((visibility("default"))) ssize_t write(int file, const void* bytes, size_t size) {
    if (!isInFullFolder(file))
        return ::syscall(SYS_write, file, bytes, size);
    errno = ENOSPC;
    return -1;
}
