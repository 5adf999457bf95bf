#include "embedded-broker/platform/files.h"
#include "embedded-broker/platform/linux/socket_diagnosis.h"
#include "embedded-broker/platform/port_owner.h"
#include "embedded-broker/platform/system.h"

#include <algorithm>
#include <cerrno>

namespace platform {

namespace {

using Kind = PeerUser::Kind;

/// As the kernel's tables have it, which list a mapped IPv4 address as a plain one.
std::string listedAddress(const IpAddress& address) {
    const std::string text = address.text();
    return text.contains('.') ? text.substr(text.rfind(':') + 1) : text;
}

bool isShortage(int error) {
    return error == EMFILE || error == ENFILE || error == ENOMEM || error == ENOBUFS;
}

/// The kernel lists a socket that its process has closed as root's, but without an inode.
PeerUser userOf(const TcpEnd& end) {
    return end.inode == 0 && end.user == 0 ? PeerUser{Kind::Undecided} : PeerUser{Kind::Known, end.user};
}

/// For kernels and emulators without sock_diag. A table without even our own end shows that the system has none.
PeerUser userInTable(const TcpEnd& ours) {
    if (!openFile("/proc/self/net/tcp", Open::Read) && isShortage(errno))
        return {Kind::Undecided};
    const auto ends = tcpEnds();
    const auto theirs = std::ranges::find_if(ends, [&ours](const TcpEnd& end) { return end.isOtherEndOf(ours); });
    if (theirs != ends.end())
        return userOf(*theirs);
    return {ends.empty() ? Kind::Unsupported : Kind::Hidden};
}

PeerUser lookUpUser(const TcpEnd& ours) {
    if (const auto theirs = diagnoseSocket({ours.peerAddress, ours.peerPort, ours.address, ours.port}))
        return userOf(*theirs);
    if (isShortage(errno))
        return {Kind::Undecided};
    const bool kernelAnswers = diagnoseSocket(ours).has_value();
    return kernelAnswers ? PeerUser{Kind::Hidden} : userInTable(ours);
}

} // namespace

PeerUser peerUser(int socket) {
    const auto own = localAddress(socket), peer = peerAddress(socket);
    if (!own || !peer)
        return {Kind::Undecided};
    const PeerUser user = lookUpUser({listedAddress(own->ip), own->port, listedAddress(peer->ip), peer->port});
    // After a reset, the tables have lost both ends, and another connection may have the same ports.
    return peerAddress(socket) ? user : PeerUser{Kind::Undecided};
}

bool hasForeignClient(std::uint16_t port) {
    return std::ranges::any_of(tcpEnds(), [port](const TcpEnd& end) {
        return end.established && end.peerPort == port && end.peerAddress == "127.0.0.1" && end.user != 0 &&
               end.user != userId();
    });
}

} // namespace platform
