#include "embedded-broker/inspect/process_lookup.h"

#include "embedded-broker/platform/process.h"
#include "embedded-broker/platform/tcp_table.h"

#include <algorithm>
#include <charconv>
#include <fmt/format.h>

namespace broker::inspect {

using platform::TcpEnd;

namespace {

std::string withoutMapping(const std::string& address) {
    constexpr std::string_view kMapped = "::ffff:";
    return address.substr(address.starts_with(kMapped) ? kMapped.size() : 0);
}

/// One local port may serve connections to several destinations. Keeps those that lead to this process.
void keepOwnPeers(std::vector<const TcpEnd*>& candidates, const std::vector<TcpEnd>& ends) {
    const auto own = platform::socketsOf(platform::processId());
    std::erase_if(candidates, [&](const TcpEnd* candidate) {
        return std::ranges::none_of(
            ends, [&](const TcpEnd& end) { return end.isOtherEndOf(*candidate) && own.contains(end.inode); });
    });
}

} // namespace

std::vector<std::optional<Process>> processesOf(const std::vector<std::string>& peerAddresses) {
    const auto ends = platform::tcpEnds();
    std::map<std::string, std::vector<const TcpEnd*>> byAddress;
    for (const auto& end : ends)
        byAddress[fmt::format("{}:{}", end.address, end.port)].push_back(&end);

    std::vector<std::uint64_t> inodes;
    inodes.reserve(peerAddresses.size());
    for (const auto& address : peerAddresses) {
        auto candidates = byAddress[withoutMapping(address)];
        if (candidates.size() > 1)
            keepOwnPeers(candidates, ends);
        // A table that changes while it is read may list a socket twice.
        const bool unique = !candidates.empty() && candidates.front()->inode == candidates.back()->inode;
        inodes.push_back(unique ? candidates.front()->inode : 0);
    }
    std::set<std::uint64_t> wanted(inodes.begin(), inodes.end());
    wanted.erase(0);
    const auto holders = platform::holdersOf(wanted);

    std::vector<std::optional<Process>> processes(inodes.size());
    for (std::size_t i = 0; i < inodes.size(); ++i)
        if (const auto holder = holders.find(inodes[i]); holder != holders.end())
            processes[i] = Process{holder->second, platform::programOf(holder->second)};
    return processes;
}

std::optional<Process> quickProcessOf(const std::string& peerAddress, std::uint16_t port,
                                      const std::vector<std::int32_t>& likely) {
    constexpr std::size_t kYoungProcesses = 128;
    const std::string address = withoutMapping(peerAddress);
    const std::size_t colon = address.rfind(':');
    // A connection within this machine usually has the same address at both ends.
    TcpEnd end{.address = address.substr(0, colon), .peerAddress = address.substr(0, colon), .peerPort = port};
    std::from_chars(address.data() + (colon + 1), address.data() + address.size(), end.port);
    const std::uint64_t inode = platform::inodeOf(end);
    if (inode == 0)
        return std::nullopt;
    const auto holders = platform::holdersOf({inode}, likely, likely.size() + kYoungProcesses);
    if (holders.empty())
        return std::nullopt;
    return Process{holders.at(inode), platform::programOf(holders.at(inode))};
}

std::optional<Process> processOf(const std::string& peerAddress) {
    return processesOf({peerAddress}).front();
}

} // namespace broker::inspect
