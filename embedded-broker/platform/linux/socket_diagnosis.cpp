#include "embedded-broker/platform/linux/socket_diagnosis.h"

#include "embedded-broker/platform/descriptor.h"

#include <arpa/inet.h>
#include <cerrno>
#include <linux/inet_diag.h>
#include <linux/netlink.h>
#include <linux/sock_diag.h>
#include <sys/socket.h>

namespace platform {

namespace {

constexpr int kTcpListening = 10;
constexpr int kLoopbackInterface = 1;

} // namespace

std::optional<TcpEnd> diagnoseSocket(TcpEnd end) {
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
    id.idiag_if = kLoopbackInterface; // It finds the sockets that are bound to that interface, and those bound to none.
    id.idiag_cookie[0] = id.idiag_cookie[1] = INET_DIAG_NOCOOKIE;
    if (::inet_pton(request.body.sdiag_family, end.address.c_str(), id.idiag_src) != 1 ||
        ::inet_pton(request.body.sdiag_family, end.peerAddress.c_str(), id.idiag_dst) != 1) {
        errno = EINVAL;
        return std::nullopt;
    }
    const Descriptor kernel(::socket(AF_NETLINK, SOCK_DGRAM | SOCK_CLOEXEC | SOCK_NONBLOCK, NETLINK_SOCK_DIAG));
    if (!kernel || ::send(kernel.get(), &request, sizeof request, 0) < 0)
        return std::nullopt;
    struct {
        nlmsghdr header;
        inet_diag_msg body;
    } answer{};
    const bool isWhole = ::recv(kernel.get(), &answer, sizeof answer, 0) == static_cast<ssize_t>(sizeof answer);
    // Where there is no such connection, the kernel may answer with a socket that listens on the port.
    if (!isWhole || answer.header.nlmsg_type != SOCK_DIAG_BY_FAMILY || answer.body.idiag_state == kTcpListening) {
        errno = ENOENT;
        return std::nullopt;
    }
    end.user = answer.body.idiag_uid;
    end.inode = answer.body.idiag_inode;
    return end;
}

} // namespace platform
