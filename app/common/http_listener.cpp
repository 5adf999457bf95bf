#include "app/common/http_listener.h"

#include <algorithm>
#include <cerrno>
#include <cstring>
#include <fmt/format.h>
#include <netdb.h>
#include <sys/socket.h>
#include <unistd.h>

namespace app::common {

using broker::ErrorCode;
using broker::fail;

namespace {

broker::Result<std::vector<int>> listenOn(const std::string& host, std::uint16_t port) {
    addrinfo wanted{};
    wanted.ai_socktype = SOCK_STREAM;
    wanted.ai_flags = AI_PASSIVE;
    addrinfo* found = nullptr;
    if (const int error = ::getaddrinfo(host.c_str(), std::to_string(port).c_str(), &wanted, &found); error != 0)
        return fail(ErrorCode::NotFound,
                    fmt::format("{} is not an address of this machine: {}", host, ::gai_strerror(error)));
    std::vector<int> sockets;
    int why = 0;
    for (const auto* each = found; each != nullptr; each = each->ai_next) {
        const int fd = ::socket(each->ai_family, SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0);
        const int yes = 1;
        ::setsockopt(fd, SOL_SOCKET, SO_REUSEADDR, &yes, sizeof yes);
        if (each->ai_family == AF_INET6)
            ::setsockopt(fd, IPPROTO_IPV6, IPV6_V6ONLY, &yes, sizeof yes);
        if (::bind(fd, each->ai_addr, each->ai_addrlen) == 0 && ::listen(fd, 128) == 0) {
            sockets.push_back(fd);
            continue;
        }
        why = errno;
        ::close(fd);
        if (why == EADDRINUSE)
            break;
    }
    ::freeaddrinfo(found);
    if (sockets.empty() || why == EADDRINUSE) {
        for (const int fd : sockets)
            ::close(fd);
        return fail(why == EADDRINUSE ? ErrorCode::Busy : ErrorCode::IoError,
                    fmt::format("cannot listen on {}:{}: {}", host, port, std::strerror(why)));
    }
    return sockets;
}

} // namespace

HttpListener::HttpListener(ListenerOptions options)
    : m_options(std::move(options)) {
    if (!m_options.certificate.empty()) {
        m_options.more.push_back({MHD_OPTION_HTTPS_MEM_KEY, 0, m_options.certificate.data()});
        m_options.more.push_back({MHD_OPTION_HTTPS_MEM_CERT, 0, m_options.certificate.data()});
    }
    m_options.more.push_back({MHD_OPTION_END, 0, nullptr});
}

HttpListener::~HttpListener() {
    for (auto* daemon : m_daemons)
        MHD_stop_daemon(daemon);
}

broker::Result<std::unique_ptr<HttpListener>> HttpListener::start(ListenerOptions options,
                                                                  MHD_AccessHandlerCallback handler, void* self) {
    std::unique_ptr<HttpListener> listener(new HttpListener(std::move(options)));
    auto& chosen = listener->m_options;
    unsigned flags = MHD_USE_INTERNAL_POLLING_THREAD | MHD_USE_POLL;
    if (chosen.threadPerConnection)
        flags |= MHD_USE_THREAD_PER_CONNECTION;
    if (!chosen.certificate.empty())
        flags |= MHD_USE_TLS;
    const bool everywhere = std::ranges::find(chosen.addresses, "0.0.0.0") != chosen.addresses.end();
    for (const auto& address : chosen.addresses) {
        if (everywhere && address != "0.0.0.0")
            continue;
        const auto sockets = TRY(listenOn(address, chosen.port));
        for (auto fd = sockets.begin(); fd != sockets.end(); ++fd) {
            auto* daemon =
                MHD_start_daemon(flags, 0, nullptr, nullptr, handler, self, MHD_OPTION_LISTEN_SOCKET, *fd,
                                 MHD_OPTION_CONNECTION_LIMIT, chosen.connectionsMax, MHD_OPTION_CONNECTION_TIMEOUT,
                                 chosen.idleSeconds, MHD_OPTION_ARRAY, chosen.more.data(), MHD_OPTION_END);
            if (daemon == nullptr) {
                std::for_each(fd, sockets.end(), ::close);
                return fail(ErrorCode::IoError, "could not start the HTTP server");
            }
            listener->m_daemons.push_back(daemon);
        }
    }
    return listener;
}

} // namespace app::common
