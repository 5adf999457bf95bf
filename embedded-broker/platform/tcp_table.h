#pragma once
// The system's tables of TCP connections, and of the processes that hold them. Any thread. Reading them takes some
// milliseconds on Linux, and longer elsewhere.

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace platform {

/// One connection as one of its ends sees it.
struct TcpEnd {
    std::string address; ///< "127.0.0.1", even if it is listed as an IPv6 address.
    std::uint16_t port = 0;
    std::string peerAddress;
    std::uint16_t peerPort = 0;
    bool established = false; ///< False while it opens or closes.
    std::uint32_t user = 0;
    std::uint64_t inode = 0; ///< It tells sockets apart. Zero if no process holds it.

    [[nodiscard]] bool isOtherEndOf(const TcpEnd& other) const {
        return port == other.peerPort && peerPort == other.port && address == other.peerAddress &&
               peerAddress == other.address;
    }
};

/// Parses /proc/net/tcp or tcp6. Sockets that listen are left out.
std::vector<TcpEnd> readTcpTable(std::string_view table);
/// Parses the output of `lsof -F punT -T s`.
std::vector<TcpEnd> readLsofTable(std::string_view table);
/// Makes up an inode for a system that names the process of each connection.
std::uint64_t madeUpInode(std::int32_t pid, const TcpEnd& end);
/// The connections in this process's network namespace.
std::vector<TcpEnd> tcpEnds();

/// Asks the kernel for one connection, which takes microseconds. Returns its inode, or zero, as it always
/// does on other systems than Linux.
std::uint64_t inodeOf(const TcpEnd& end);

/// The inodes of a process's sockets. Empty if it is another user's, or hides its descriptors.
std::set<std::uint64_t> socketsOf(std::int32_t pid);
/// The process that holds each of these sockets, where that can be found out. Of a socket that a child has inherited,
/// it is the parent. It looks at `likely` and then at the youngest, until `processesMax` of them had sockets.
std::map<std::uint64_t, std::int32_t> holdersOf(const std::set<std::uint64_t>& inodes,
                                                const std::vector<std::int32_t>& likely = {},
                                                std::size_t processesMax = SIZE_MAX);

} // namespace platform
