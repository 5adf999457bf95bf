#include "embedded-broker/platform/tcp_table.h"

#include "embedded-broker/platform/linux/proc.h"
#include "embedded-broker/platform/linux/socket_diagnosis.h"
#include "embedded-broker/platform/table_text.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <dirent.h>
#include <functional>
#include <unistd.h>

namespace platform {

namespace {

void forEachName(const std::string& path, const std::function<void(int directory, const char* name)>& visit) {
    DIR* directory = ::opendir(path.c_str());
    if (directory == nullptr)
        return;
    while (const dirent* entry = ::readdir(directory))
        visit(::dirfd(directory), entry->d_name);
    ::closedir(directory);
}

} // namespace

std::vector<TcpEnd> tcpEnds() {
    return readTcpTable(readProcFile("/proc/self/net/tcp") + readProcFile("/proc/self/net/tcp6"));
}

std::set<std::uint64_t> socketsOf(std::int32_t pid) {
    constexpr std::string_view kPrefix = "socket:[";
    std::set<std::uint64_t> inodes;
    forEachName("/proc/" + std::to_string(pid) + "/fd", [&](int directory, const char* name) {
        std::array<char, 64> buffer{};
        const ssize_t size = ::readlinkat(directory, name, buffer.data(), buffer.size());
        const std::string_view link(buffer.data(), static_cast<std::size_t>(std::max<ssize_t>(size, 0)));
        std::uint64_t inode = 0;
        if (link.starts_with(kPrefix) &&
            parseNumber(link.substr(kPrefix.size(), link.size() - kPrefix.size() - 1), inode))
            inodes.insert(inode);
    });
    return inodes;
}

std::uint64_t inodeOf(const TcpEnd& end) {
    return diagnoseSocket(end).value_or(TcpEnd()).inode;
}

std::map<std::uint64_t, std::int32_t> holdersOf(const std::set<std::uint64_t>& inodes,
                                                const std::vector<std::int32_t>& likely, std::size_t processesMax) {
    std::map<std::uint64_t, std::int32_t> holders;
    const auto search = [&](const std::vector<std::int32_t>& pids) {
        for (auto pid = pids.begin(); pid != pids.end() && holders.size() < inodes.size() && processesMax > 0; ++pid) {
            const auto sockets = socketsOf(*pid);
            if (!sockets.empty()) // A busy machine has many young kernel threads, which cost almost nothing here.
                --processesMax;
            for (const std::uint64_t inode : sockets)
                if (inodes.contains(inode))
                    holders.emplace(inode, *pid);
        }
    };
    search(likely);
    if (holders.size() < inodes.size()) {
        std::vector<std::int32_t> pids;
        forEachName("/proc", [&pids](int, const char* name) {
            if (std::int32_t pid = 0; parseNumber(name, pid))
                pids.push_back(pid);
        });
        // A client is usually young, and may be about to exit. Process IDs wrap around after the newest.
        const std::string load = readProcFile("/proc/loadavg");
        std::int32_t newest = 0;
        std::from_chars(load.data() + (load.rfind(' ') + 1), load.data() + load.size(), newest);
        std::ranges::sort(pids, std::greater(), [newest](std::int32_t pid) { return std::pair(pid <= newest, pid); });
        search(pids);
    }
    std::map<std::int32_t, std::pair<std::int32_t, std::set<std::uint64_t>>> parents;
    for (auto& [inode, pid] : holders) {
        const auto [parent, isNew] = parents.try_emplace(pid);
        if (isNew) {
            parent->second.first = parentOfLiving(pid);
            parent->second.second = socketsOf(parent->second.first);
        }
        if (parent->second.second.contains(inode))
            pid = parent->second.first;
    }
    return holders;
}

} // namespace platform
