#include "embedded-broker/cluster/files.h"

#include <cerrno>
#include <fcntl.h>
#include <filesystem>
#include <fmt/format.h>
#include <netdb.h>
#include <sys/file.h>
#include <sys/socket.h>
#include <sys/stat.h>

namespace broker::cluster {

namespace fs = std::filesystem;

Result<std::string> readFile(const std::string& path, std::size_t bytesMax) {
    const UniqueFd fd(::open(path.c_str(), O_RDONLY | O_CLOEXEC));
    if (!fd)
        return std::unexpected(systemError("open", path, errno));
    std::string text;
    char buffer[16384];
    for (;;) {
        const ssize_t n = ::read(fd.get(), buffer, sizeof buffer);
        if (n < 0 && errno == EINTR)
            continue;
        if (n < 0)
            return std::unexpected(systemError("read", path, errno));
        if (n == 0)
            return text;
        if (text.size() + static_cast<std::size_t>(n) > bytesMax)
            return fail(ErrorCode::OutOfRange, fmt::format("{} exceeds the limit of {} bytes", path, bytesMax));
        text.append(buffer, static_cast<std::size_t>(n));
    }
}

Result<void> replaceFile(const std::string& path, const std::string& text) {
    const std::string beside = path + ".new";
    UniqueFd fd(::open(beside.c_str(), O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0600));
    if (!fd)
        return std::unexpected(systemError("create", beside, errno));
    for (std::size_t done = 0; done < text.size();) {
        const ssize_t n = ::write(fd.get(), text.data() + done, text.size() - done);
        if (n < 0 && errno == EINTR)
            continue;
        if (n < 0)
            return std::unexpected(systemError("write", beside, errno));
        done += static_cast<std::size_t>(n);
    }
    if (::fdatasync(fd.get()) != 0) // else a power cut may leave the new name without the text
        return std::unexpected(systemError("sync", beside, errno));
    if (::rename(beside.c_str(), path.c_str()) != 0)
        return std::unexpected(systemError("rename", beside, errno));
    return {};
}

Result<void> makePrivateDirectory(const std::string& path) {
    if (::mkdir(path.c_str(), 0700) == 0)
        return {};
    if (errno == ENOENT) {
        const fs::path parent = fs::path(path).parent_path();
        if (!parent.empty() && parent != fs::path(path)) {
            TRY(makePrivateDirectory(parent.string()));
            if (::mkdir(path.c_str(), 0700) == 0)
                return {};
        }
    }
    struct stat info{};
    if (errno == EEXIST && ::stat(path.c_str(), &info) == 0 && S_ISDIR(info.st_mode))
        return {};
    return std::unexpected(systemError("create directory", path, errno));
}

Result<void> removeTree(const std::string& path) {
    std::error_code error;
    fs::remove_all(path, error);
    if (error)
        return std::unexpected(systemError("remove", path, error.value()));
    return {};
}

Result<void> removeTreeInUse(const std::string& path) {
    constexpr int kAttempts = 100;
    auto removed = removeTree(path);
    for (int attempt = 1; !removed && attempt < kAttempts; ++attempt)
        removed = removeTree(path);
    return removed;
}

Result<UniqueFd> lockFile(const std::string& path, bool wait) {
    UniqueFd fd(::open(path.c_str(), O_RDWR | O_CREAT | O_CLOEXEC, 0600));
    if (!fd)
        return std::unexpected(systemError("open", path, errno));
    while (::flock(fd.get(), LOCK_EX | (wait ? 0 : LOCK_NB)) != 0) {
        if (errno == EWOULDBLOCK)
            return fail(ErrorCode::Busy, fmt::format("{} is locked by another process", path));
        if (errno != EINTR)
            return std::unexpected(systemError("lock", path, errno));
        if (wait)
            return fail(ErrorCode::TimedOut, fmt::format("{} is still locked by another process", path));
    }
    return fd;
}

Result<void> checkPortFree(std::uint16_t port) {
    return checkPortFree("127.0.0.1", port);
}

Result<void> checkPortFree(const std::string& address, std::uint16_t port) {
    addrinfo hints{};
    hints.ai_socktype = SOCK_STREAM;
    hints.ai_flags = AI_PASSIVE | AI_NUMERICSERV;
    addrinfo* found = nullptr;
    if (const int error =
            ::getaddrinfo(address.empty() ? nullptr : address.c_str(), std::to_string(port).c_str(), &hints, &found);
        error != 0)
        return fail(ErrorCode::NotFound,
                    fmt::format("{} is not an address of this machine ({})", address, ::gai_strerror(error)));
    // As the broker chooses: IPv4 where a name has both.
    const addrinfo* chosen = found;
    for (const addrinfo* each = found; each != nullptr; each = each->ai_next)
        if (each->ai_family == AF_INET) {
            chosen = each;
            break;
        }
    const UniqueFd fd(::socket(chosen->ai_family, SOCK_STREAM | SOCK_CLOEXEC, 0));
    const int yes = 1;
    ::setsockopt(fd.get(), SOL_SOCKET, SO_REUSEADDR, &yes, sizeof yes); // connections in TIME_WAIT do not count
    const bool free = fd && ::bind(fd.get(), chosen->ai_addr, chosen->ai_addrlen) == 0 && ::listen(fd.get(), 1) == 0;
    const int error = errno;
    ::freeaddrinfo(found);
    if (free)
        return {};
    if (error == EADDRINUSE)
        return fail(ErrorCode::Busy, fmt::format("port {} is in use by another program", port));
    if (error == EADDRNOTAVAIL)
        return fail(ErrorCode::NotFound, fmt::format("{} is not an address of this machine", address));
    return std::unexpected(systemError("listen on port", std::to_string(port), error));
}

} // namespace broker::cluster
