#include "embedded-broker/base/file_copy.h"

#include <array>
#include <cerrno>
#include <cstdio>
#include <fcntl.h>
#include <filesystem>
#include <sys/sendfile.h>
#include <sys/stat.h>
#include <unistd.h>
#include <utility>

namespace broker {

namespace {

Result<std::uint64_t> copyBetween(int from, int to, std::uint64_t position, const std::string& name) {
    struct stat info{};
    if (::fstat(from, &info) != 0 || (position > 0 && ::lseek(to, static_cast<off_t>(position), SEEK_SET) < 0))
        return std::unexpected(systemError("copy to", name, errno));
    auto at = static_cast<off_t>(position);
    bool withinFileSystem = true;
    while (at < info.st_size) {
        const auto left = static_cast<std::size_t>(info.st_size - at);
        const ssize_t copied =
            withinFileSystem ? ::copy_file_range(from, &at, to, nullptr, left, 0) : ::sendfile(to, from, &at, left);
        if (copied > 0 || (copied < 0 && errno == EINTR))
            continue;
        if (std::exchange(withinFileSystem, false))
            continue; // Some file systems cannot do it. A real failure happens again with sendfile.
        if (copied < 0)
            return std::unexpected(systemError("copy to", name, errno));
        break; // The file has become shorter.
    }
    const std::array<timespec, 2> times{info.st_atim, info.st_mtim};
    ::futimens(to, times.data());
    return static_cast<std::uint64_t>(at);
}

} // namespace

Result<void> makeOneDirectory(const std::string& path) {
    if (::mkdir(path.c_str(), 0700) != 0 && errno != EEXIST)
        return std::unexpected(systemError("create directory", path, errno));
    return {};
}

Result<std::uint64_t> copyFileFrom(int file, std::uint64_t position, const std::string& to) {
    const int target = ::open(to.c_str(), O_WRONLY | O_CREAT | O_CLOEXEC | (position == 0 ? O_TRUNC : 0), 0600);
    if (target < 0)
        return std::unexpected(systemError("create", to, errno));
    auto end = copyBetween(file, target, position, to);
    if (::close(target) != 0 && end)
        return std::unexpected(systemError("write", to, errno));
    return end;
}

Result<void> copyFile(const std::string& from, const std::string& to) {
    const int file = ::open(from.c_str(), O_RDONLY | O_CLOEXEC);
    if (file < 0)
        return std::unexpected(systemError("open", from, errno));
    const auto end = copyFileFrom(file, 0, to);
    ::close(file);
    return end ? Result<void>() : std::unexpected(end.error());
}

Result<void> copyTree(const std::string& from, const std::string& to, const CopyFilter& filter) {
    TRY(makeOneDirectory(to));
    std::error_code error;
    for (std::filesystem::directory_iterator it(from, error), end; !error && it != end; it.increment(error)) {
        const std::string source = it->path().string();
        const std::string target = to + '/' + it->path().filename().string();
        if (filter && !filter(source, target))
            continue;
        std::error_code ignored;
        if (it->is_regular_file(ignored))
            TRY(copyFile(source, target));
        else if (it->is_directory(ignored))
            TRY(copyTree(source, target, filter));
    }
    return error ? std::unexpected(systemError("list", from, error.value())) : Result<void>();
}

Result<void> movePath(const std::string& from, const std::string& to) {
    if (::rename(from.c_str(), to.c_str()) != 0)
        return std::unexpected(systemError("rename", from, errno));
    return {};
}

bool pathExists(const std::string& path) {
    return ::access(path.c_str(), F_OK) == 0;
}

} // namespace broker
