#include "embedded-broker/platform/socket.h"

#include "embedded-broker/platform/native_socket.h"
#include "embedded-broker/platform/port_owner.h"
#include "embedded-broker/platform/system.h"

#include <algorithm>
#include <cstring>

namespace platform {

using namespace native;

namespace {

constexpr std::size_t kTransferBytesMax = 1 << 30; ///< Winsock counts in int.

struct NativeAddress {
    sockaddr_storage storage{};
    socklen_t size = sizeof storage;

    sockaddr* get() { return reinterpret_cast<sockaddr*>(&storage); }
};

NativeAddress nativeOf(const SocketAddress& address) {
    NativeAddress result;
    const auto store = [&result](const auto& specific) {
        std::memcpy(&result.storage, &specific, sizeof specific);
        result.size = sizeof specific;
    };
    if (address.ip.isV6) {
        sockaddr_in6 v6{};
        v6.sin6_family = AF_INET6;
        v6.sin6_port = htons(address.port);
        v6.sin6_scope_id = address.scope;
        std::memcpy(&v6.sin6_addr, address.ip.bytes.data(), sizeof v6.sin6_addr);
        store(v6);
    } else {
        sockaddr_in v4{};
        v4.sin_family = AF_INET;
        v4.sin_port = htons(address.port);
        std::memcpy(&v4.sin_addr, address.ip.bytes.data(), sizeof v4.sin_addr);
        store(v4);
    }
    return result;
}

int familyOf(const IpAddress& address) {
    return address.isV6 ? AF_INET6 : AF_INET;
}

bool bindTo(const Descriptor& socket, const SocketAddress& address) {
    auto to = nativeOf(address);
    return socketCall([&] { return ::bind(socket.get(), to.get(), to.size); }) == 0;
}

template <class Call>
std::optional<SocketAddress> addressFrom(Call call, int socket) {
    NativeAddress address;
    if (call(socket, address.get(), &address.size) != 0 ||
        (address.storage.ss_family != AF_INET && address.storage.ss_family != AF_INET6))
        return std::nullopt;
    return addressOf(address.get());
}

struct AddressInfo {
    addrinfo info{}; ///< It comes first, so that its address is that of the whole.
    NativeAddress address;
};

} // namespace

std::optional<IpAddress> IpAddress::parse(const std::string& text) {
    IpAddress address{.isV6 = text.contains(':')};
    if (::inet_pton(familyOf(address), text.c_str(), address.bytes.data()) != 1)
        return std::nullopt;
    return address;
}

std::string IpAddress::text() const {
    std::array<char, INET6_ADDRSTRLEN> printed{};
    ::inet_ntop(familyOf(*this), bytes.data(), printed.data(), printed.size());
    return printed.data();
}

SocketAddress addressOf(const sockaddr* address) {
    SocketAddress result;
    if (address->sa_family == AF_INET6) {
        sockaddr_in6 v6{};
        std::memcpy(&v6, address, sizeof v6);
        result = {{.isV6 = true}, ntohs(v6.sin6_port), static_cast<std::uint32_t>(v6.sin6_scope_id)};
        std::memcpy(result.ip.bytes.data(), &v6.sin6_addr, sizeof v6.sin6_addr);
    } else if (address->sa_family == AF_INET) {
        sockaddr_in v4{};
        std::memcpy(&v4, address, sizeof v4);
        result.port = ntohs(v4.sin_port);
        std::memcpy(result.ip.bytes.data(), &v4.sin_addr, sizeof v4.sin_addr);
    }
    return result;
}

Lookup lookUp(const std::string& host, std::uint16_t port) {
    addrinfo hints{};
    hints.ai_socktype = SOCK_STREAM;
    hints.ai_flags = AI_PASSIVE;
    addrinfo* found = nullptr;
    const int error =
        ::getaddrinfo(host.empty() ? nullptr : host.c_str(), std::to_string(port).c_str(), &hints, &found);
#ifdef EAI_SYSTEM
    if (error == EAI_SYSTEM)
        return {.problem = errorText(errno)};
#endif
    if (error != 0)
        return {.problem = gai_strerror(error), .isUnknown = error == EAI_NONAME || error == EAI_NODATA};
    Lookup result;
    for (const addrinfo* each = found; each != nullptr; each = each->ai_next)
        if (const auto address = addressOf(each->ai_addr); std::ranges::count(result.addresses, address) == 0)
            result.addresses.push_back(address);
    ::freeaddrinfo(found);
    return result;
}

bool quotesLookupProblem(std::string_view text) {
    return std::ranges::any_of(std::array<int, 3>{EAI_NONAME, EAI_NODATA, EAI_AGAIN},
                               [text](int error) { return text.contains(gai_strerror(error)); });
}

Descriptor listenOn(const SocketAddress& address, int backlog, bool onlyV6) {
    Descriptor socket = openSocket(familyOf(address.ip), SOCK_STREAM);
    if (!socket)
        return {};
    prepareToListen(socket.get());
    if (address.ip.isV6)
        setOption(socket.get(), IPPROTO_IPV6, IPV6_V6ONLY, onlyV6 ? 1 : 0);
    if (!bindTo(socket, address) || socketCall([&] { return ::listen(socket.get(), backlog); }) != 0)
        return {};
    return socket;
}

Descriptor startConnecting(const SocketAddress& address) {
    Descriptor socket = openSocket(familyOf(address.ip), SOCK_STREAM);
    if (!socket)
        return {};
    prepareToConnect(socket.get(), address);
    PortSeal::sign(socket.get(), address);
    if (auto to = nativeOf(address); ::connect(socket.get(), to.get(), to.size) != 0) {
        noteSocketError();
#ifdef _WIN32
        errno = errno == EAGAIN ? EINPROGRESS : errno;
#endif
        if (errno != EINPROGRESS)
            return {};
    }
    return socket;
}

Descriptor holdUdpPort(std::uint16_t port) {
    Descriptor socket = openSocket(AF_INET, SOCK_DGRAM);
    return socket && bindTo(socket, {IpAddress::loopback(), port}) ? std::move(socket) : Descriptor();
}

std::optional<SocketAddress> localAddress(int socket) {
    return addressFrom(::getsockname, socket);
}

std::optional<SocketAddress> peerAddress(int socket) {
    return addressFrom(::getpeername, socket);
}

void sendWithoutDelay(int socket) {
    setOption(socket, IPPROTO_TCP, TCP_NODELAY, 1);
}

bool keepsAlive(int socket) {
    return option(socket, SO_KEEPALIVE) != 0;
}

void keepAlive(int socket, bool isOn) {
    setOption(socket, SOL_SOCKET, SO_KEEPALIVE, isOn ? 1 : 0);
}

std::int64_t send(int socket, const void* from, std::size_t size) {
    return socketCall(
        [=] { return ::send(socket, static_cast<const char*>(from), std::min(size, kTransferBytesMax), kNoSignal); });
}

std::int64_t receive(int socket, void* into, std::size_t size) {
    return socketCall([=] { return ::recv(socket, static_cast<char*>(into), std::min(size, kTransferBytesMax), 0); });
}

bool hasEnded(int socket) {
    char next = 0;
    const auto count = socketCall([&] { return ::recv(socket, &next, 1, MSG_PEEK); });
    return count == 0 || (count < 0 && errno != EAGAIN);
}

// Winsock has other names for SHUT_WR and SHUT_RDWR, but the same numbers.
void endSending(int socket) {
    ::shutdown(socket, 1);
}

void endBothWays(int socket) {
    ::shutdown(socket, 2);
}

addrinfo* newAddressInfo(const SocketAddress& address) {
    auto* made = new AddressInfo{.address = nativeOf(address)};
    made->info.ai_family = familyOf(address.ip);
    made->info.ai_socktype = SOCK_STREAM;
    made->info.ai_addrlen = made->address.size;
    made->info.ai_addr = made->address.get();
    return &made->info;
}

void deleteAddressInfo(addrinfo* info) {
    delete static_cast<AddressInfo*>(static_cast<void*>(info)); // NOLINT(bugprone-casting-through-void)
}

int lookupOutOfMemory() {
    return EAI_MEMORY;
}

void fillSendBuffer(int socket) {
    setOption(socket, SOL_SOCKET, SO_SNDBUF, 1); // The system rounds that up to its minimum.
    const std::array<char, 1024> nothing{};
    while (send(socket, nothing.data(), nothing.size()) > 0) {
    }
}

} // namespace platform
