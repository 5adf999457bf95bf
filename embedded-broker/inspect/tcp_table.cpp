#include "embedded-broker/inspect/tcp_table.h"

#include <algorithm>
#include <arpa/inet.h>
#include <array>
#include <charconv>
#include <dirent.h>
#include <fcntl.h>
#include <fmt/format.h>
#include <functional>
#include <linux/inet_diag.h>
#include <linux/netlink.h>
#include <linux/sock_diag.h>
#include <sys/socket.h>
#include <unistd.h>

namespace broker::inspect {

namespace {

constexpr int kTcpEstablished = 1;
constexpr int kTcpListening = 10;

template <class Number>
bool parseNumber(std::string_view text, Number& number, int base = 10) {
    const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number, base);
    return error == std::errc() && end == text.data() + text.size();
}

std::vector<std::string_view> splitAt(std::string_view text, char separator) {
    std::vector<std::string_view> parts;
    for (std::size_t begin = 0; begin < text.size();) {
        const std::size_t end = std::min(text.find(separator, begin), text.size());
        if (end > begin)
            parts.push_back(text.substr(begin, end - begin));
        begin = end + 1;
    }
    return parts;
}

/// Parses "0100007F:4A94". The kernel prints an address as 32-bit words in the machine's byte order.
bool parseTcpEnd(std::string_view text, std::string& address, std::uint16_t& port) {
    const std::size_t colon = text.find(':');
    if ((colon != 8 && colon != 32) || !parseNumber(text.substr(colon + 1), port, 16))
        return false;
    std::array<std::uint32_t, 4> words{};
    for (std::size_t i = 0; i < colon / 8; ++i)
        if (!parseNumber(text.substr(i * 8, 8), words[i], 16))
            return false;
    const bool mapped = colon == 32 && words[0] == 0 && words[1] == 0 && words[2] == htonl(0xffff);
    std::array<char, INET6_ADDRSTRLEN> printed{};
    ::inet_ntop(colon == 8 || mapped ? AF_INET : AF_INET6, &words[mapped ? 3 : 0], printed.data(), printed.size());
    address = printed.data();
    return true;
}

std::string readProcFile(const std::string& path) {
    std::string content;
    const int file = ::open(path.c_str(), O_RDONLY | O_CLOEXEC);
    if (file < 0)
        return content;
    std::array<char, 16384> buffer{};
    for (ssize_t count = 0; (count = ::read(file, buffer.data(), buffer.size())) > 0;)
        content.append(buffer.data(), static_cast<std::size_t>(count));
    ::close(file);
    return content;
}

void forEachName(const std::string& path, const std::function<void(int directory, const char* name)>& visit) {
    DIR* directory = ::opendir(path.c_str());
    if (directory == nullptr)
        return;
    while (const dirent* entry = ::readdir(directory))
        visit(::dirfd(directory), entry->d_name);
    ::closedir(directory);
}

std::int32_t parentOf(std::int32_t pid) {
    const std::string stat = readProcFile(fmt::format("/proc/{}/stat", pid));
    const auto words = splitAt(std::string_view(stat).substr(stat.rfind(')') + 1), ' ');
    std::int32_t parent = 0;
    return words.size() > 1 && parseNumber(words[1], parent) ? parent : 0;
}

} // namespace

std::vector<TcpEnd> readTcpTable(std::string_view table) {
    std::vector<TcpEnd> ends;
    for (const auto line : splitAt(table, '\n')) {
        const auto words = splitAt(line, ' ');
        TcpEnd end;
        int state = 0;
        if (words.size() < 10 || !parseNumber(words[3], state, 16) || state == kTcpListening ||
            !parseTcpEnd(words[1], end.address, end.port) || !parseTcpEnd(words[2], end.peerAddress, end.peerPort) ||
            !parseNumber(words[7], end.user) || !parseNumber(words[9], end.inode))
            continue;
        end.established = state == kTcpEstablished;
        ends.push_back(std::move(end));
    }
    return ends;
}

std::vector<TcpEnd> tcpEnds() {
    return readTcpTable(readProcFile("/proc/self/net/tcp") + readProcFile("/proc/self/net/tcp6"));
}

std::set<std::uint64_t> socketsOf(std::int32_t pid) {
    constexpr std::string_view kPrefix = "socket:[";
    std::set<std::uint64_t> inodes;
    forEachName(fmt::format("/proc/{}/fd", pid), [&](int directory, const char* name) {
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
    struct {
        nlmsghdr header;
        inet_diag_req_v2 body;
    } request{};
    request.header.nlmsg_len = sizeof request;
    request.header.nlmsg_type = SOCK_DIAG_BY_FAMILY;
    request.header.nlmsg_flags = NLM_F_REQUEST;
    request.body.sdiag_family = end.address.contains(':') ? AF_INET6 : AF_INET;
    request.body.sdiag_protocol = IPPROTO_TCP;
    inet_diag_sockid& id = request.body.id;
    id.idiag_sport = htons(end.port);
    id.idiag_dport = htons(end.peerPort);
    id.idiag_cookie[0] = id.idiag_cookie[1] = INET_DIAG_NOCOOKIE;
    if (::inet_pton(request.body.sdiag_family, end.address.c_str(), id.idiag_src) != 1 ||
        ::inet_pton(request.body.sdiag_family, end.peerAddress.c_str(), id.idiag_dst) != 1)
        return 0;
    const int kernel = ::socket(AF_NETLINK, SOCK_DGRAM | SOCK_CLOEXEC | SOCK_NONBLOCK, NETLINK_SOCK_DIAG);
    if (kernel < 0)
        return 0;
    struct {
        nlmsghdr header;
        inet_diag_msg body;
    } answer{};
    const bool answered = ::send(kernel, &request, sizeof request, 0) > 0 &&
                          ::recv(kernel, &answer, sizeof answer, 0) == static_cast<ssize_t>(sizeof answer);
    ::close(kernel);
    // Where there is no such connection, the kernel may answer with a socket that listens on the port.
    const bool found =
        answered && answer.header.nlmsg_type == SOCK_DIAG_BY_FAMILY && answer.body.idiag_state != kTcpListening;
    return found ? answer.body.idiag_inode : 0;
}

std::map<std::uint64_t, std::int32_t> holdersOf(const std::set<std::uint64_t>& inodes,
                                                const std::vector<std::int32_t>& likely, std::size_t processesMax) {
    std::map<std::uint64_t, std::int32_t> holders;
    const auto search = [&](const std::vector<std::int32_t>& pids) {
        for (auto pid = pids.begin(); pid != pids.end() && holders.size() < inodes.size() && processesMax > 0; ++pid) {
            --processesMax;
            for (const std::uint64_t inode : socketsOf(*pid))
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
            parent->second.first = parentOf(pid);
            parent->second.second = socketsOf(parent->second.first);
        }
        if (parent->second.second.contains(inode))
            pid = parent->second.first;
    }
    return holders;
}

std::string programOf(std::int32_t pid) {
    std::string name = readProcFile(fmt::format("/proc/{}/comm", pid));
    if (name.ends_with('\n'))
        name.pop_back();
    return name;
}

} // namespace broker::inspect
