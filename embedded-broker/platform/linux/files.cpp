#include "embedded-broker/platform/files.h"

#include "embedded-broker/platform/file_writer.h"
#include "embedded-broker/platform/posix/native.h"

#include <array>
#include <cstdio>
#include <cstdlib>
#include <dirent.h>
#include <fcntl.h>
#include <sys/mman.h>
#include <sys/sendfile.h>
#include <sys/utsname.h>
#include <unistd.h>

namespace platform {

using native::uninterrupted;

namespace {

/// Before Linux 5.8, syncfs succeeded whatever became of the pages.
bool syncfsReportsErrors() {
    static const bool kReports = [] {
        utsname system{};
        int major = 0;
        int minor = 0;
        return ::uname(&system) == 0 && std::sscanf(system.release, "%d.%d", &major, &minor) == 2 &&
               (major > 5 || (major == 5 && minor >= 8));
    }();
    return kReports;
}

} // namespace

Descriptor openDurable(const std::string& path) {
    // A write that syncs is one call instead of two, and one order to the disk instead of two where it can do that.
    return Descriptor(::open(path.c_str(), O_CLOEXEC | O_RDWR | O_CREAT | O_DIRECT | O_DSYNC, 0600));
}

bool stopBypassingCache(int file) {
    const int flags = ::fcntl(file, F_GETFL);
    return flags >= 0 && (flags & O_DIRECT) != 0 && ::fcntl(file, F_SETFL, flags & ~O_DIRECT) == 0;
}

Descriptor unnamedFile(const std::string& folder) {
    Descriptor file(::open(folder.c_str(), O_TMPFILE | O_WRONLY | O_CLOEXEC, 0600));
    const bool canBeNamed = file && exists("/proc/self/fd/" + std::to_string(file.get()));
    return canBeNamed ? std::move(file) : Descriptor();
}

bool nameFile(int file, const std::string& path) {
    const std::string link = "/proc/self/fd/" + std::to_string(file);
    return ::linkat(AT_FDCWD, link.c_str(), AT_FDCWD, path.c_str(), AT_SYMLINK_FOLLOW) == 0;
}

Descriptor anonymousFile() {
    return Descriptor(::memfd_create("samsa", MFD_CLOEXEC));
}

ScratchFile scratchFile(const std::string& folder) {
    std::string name = folder + "/samsa-scratch-XXXXXX";
    const int file = ::mkostemp(name.data(), O_CLOEXEC);
    if (file < 0)
        return {};
    removeFile(name);
    return {Descriptor(file), "/proc/self/fd/" + std::to_string(file)};
}

bool preallocate(int file, std::uint64_t size) {
    return uninterrupted([=] { return ::fallocate(file, FALLOC_FL_KEEP_SIZE, 0, static_cast<off_t>(size)); }) == 0 ||
           errno == EOPNOTSUPP || errno == ENOSYS;
}

std::int64_t copyFrom(int file, std::uint64_t position, int to) {
    const auto facts = factsOf(file);
    if (!facts || !seek(to, position))
        return -1;
    auto at = static_cast<off_t>(position);
    for (bool withinFileSystem = true; std::cmp_less(at, facts->size);) {
        const std::size_t left = facts->size - static_cast<std::uint64_t>(at);
        const auto copied = uninterrupted([&] {
            return withinFileSystem ? ::copy_file_range(file, &at, to, nullptr, left, 0)
                                    : ::sendfile(to, file, &at, left);
        });
        // Some file systems cannot do the first. A real failure happens again with sendfile.
        if (copied <= 0 && !std::exchange(withinFileSystem, false))
            return copied < 0 ? -1 : at; // The file may have become shorter.
    }
    // NFS reports a full disk only when a descriptor of the file is closed.
    return ::close(duplicate(to).release()) == 0 ? at : -1;
}

void beginWriting(int file, std::uint64_t position, std::uint64_t length) {
    // The kernel remembers what fails, and tells the next sync.
    ::sync_file_range(file, static_cast<off_t>(position), static_cast<off_t>(length), SYNC_FILE_RANGE_WRITE);
}

bool syncTree(const std::string& path) {
    const Descriptor directory = openDirectoryLock(path);
    return directory && ::syncfs(directory.get()) == 0;
}

Descriptor openFileSystem(const std::string& directory) {
    return syncfsReportsErrors() ? openDirectoryLock(directory) : Descriptor();
}

bool syncFileSystem(int fileSystem) {
    // The second call says so if the file system has given up on its own journal, which syncfs does from 5.17 on.
    return ::syncfs(fileSystem) == 0 && ::fsync(fileSystem) == 0;
}

std::optional<std::vector<DirectoryEntry>> listDirectory(const std::string& path) {
    const Descriptor directory = native::openQuietly(path, O_RDONLY | O_DIRECTORY);
    if (!directory)
        return std::nullopt;
    // readdir takes three more calls and 32 KB of memory for each of a start's thousands of directories.
    std::vector<DirectoryEntry> entries;
    alignas(dirent64) std::array<char, 8192> buffer; // NOLINT(cppcoreguidelines-pro-type-member-init): filled below
    ssize_t got = 0;
    while ((got = uninterrupted([&] { return ::getdents64(directory.get(), buffer.data(), buffer.size()); })) > 0) {
        for (ssize_t at = 0; at < got;) {
            const auto* entry = reinterpret_cast<const dirent64*>(buffer.data() + at);
            at += entry->d_reclen;
            const bool isUnclear = entry->d_type == DT_UNKNOWN || entry->d_type == DT_LNK;
            if (const std::string_view name = entry->d_name; name != "." && name != "..")
                entries.push_back(
                    {std::string(name), isUnclear ? isDirectory(path + '/' + entry->d_name) : entry->d_type == DT_DIR});
        }
    }
    return got == 0 ? std::optional(std::move(entries)) : std::nullopt;
}

} // namespace platform
