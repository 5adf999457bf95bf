#include "embedded-broker/platform/files.h"

#include "embedded-broker/platform/file_writer.h"
#include "embedded-broker/platform/socket.h"

#include <algorithm>
#include <cerrno>

namespace platform {

namespace {

constexpr std::size_t kCopyBytes = 256 << 10;

} // namespace

Descriptor unnamedFile(const std::string&) {
    errno = ENOTSUP;
    return {};
}

bool nameFile(int, const std::string&) {
    errno = ENOTSUP;
    return false;
}

Descriptor openDurable(const std::string&) {
    errno = ENOSYS;
    return {};
}

bool stopBypassingCache(int) {
    return false;
}

bool preallocate(int, std::uint64_t) {
    return true;
}

std::int64_t copyFrom(int file, std::uint64_t position, int to) {
    const auto facts = factsOf(file);
    if (!facts || !seek(to, position))
        return -1;
    std::string buffer(std::min<std::uint64_t>(kCopyBytes, facts->size), '\0');
    while (position < facts->size) {
        const auto count =
            readAt(file, position, buffer.data(), std::min<std::uint64_t>(buffer.size(), facts->size - position));
        if (count == 0)
            break; // The file has become shorter.
        if (count < 0 || !writeAll(to, std::string_view(buffer).substr(0, static_cast<std::size_t>(count))))
            return -1;
        position += static_cast<std::uint64_t>(count);
    }
    return static_cast<std::int64_t>(position);
}

std::int64_t sendFile(int socket, int file, std::uint64_t position, std::size_t size) {
    std::string buffer(std::min(kCopyBytes, size), '\0');
    const auto count = readAt(file, position, buffer.data(), buffer.size());
    return count <= 0 ? count : send(socket, buffer.data(), static_cast<std::size_t>(count));
}

void beginWriting(int, std::uint64_t, std::uint64_t) {}

bool syncTree(const std::string& path) {
    const auto entries = listDirectory(path);
    const auto sync = [&path](const DirectoryEntry& entry) {
        if (entry.directory)
            return syncTree(path + '/' + entry.name);
        if (const auto facts = factsOf(path + '/' + entry.name); facts && facts->kind != FileFacts::Kind::File)
            return true;
        const Descriptor file = openFile(path + '/' + entry.name, Open::ReadWrite);
        return file && syncFile(file.get());
    };
    return entries && std::ranges::all_of(*entries, sync) && syncDirectory(path);
}

Descriptor openFileSystem(const std::string&) {
    errno = ENOSYS;
    return {};
}

bool syncFileSystem(int) {
    errno = ENOSYS;
    return false;
}

} // namespace platform
