#include "embedded-broker/platform/files.h"
#include "embedded-broker/platform/native_socket.h"
#include "embedded-broker/platform/port_owner.h"
#include "embedded-broker/platform/table_text.h"

#include <algorithm>
#include <map>
#include <sys/random.h>
#include <sys/syscall.h>
#include <unistd.h>

namespace platform {

namespace {

using Key = std::array<std::uint8_t, 32>;

struct Seals {
    std::mutex mutex;
    std::multimap<std::uint16_t, Key> byPort; ///< A port can be taken again before the old seal is destroyed.
};

/// It is never destroyed, because a thread may still connect while the program exits.
Seals& seals() {
    static auto* all = new Seals;
    return *all;
}

/// The key holds for peers at every IPv4 address, because a client can choose its own.
bool setKey(int socket, const Key& key) {
    tcp_md5sig signature{};
    signature.tcpm_addr.ss_family = AF_INET;
    signature.tcpm_flags = TCP_MD5SIG_FLAG_PREFIX;
    signature.tcpm_keylen = static_cast<std::uint16_t>(key.size());
    std::ranges::copy(key, std::begin(signature.tcpm_key));
    return ::setsockopt(socket, IPPROTO_TCP, TCP_MD5SIG_EXT, &signature, sizeof signature) == 0;
}

Descriptor listenerOfProcess(Pid pid, const SocketAddress& address) {
    const Descriptor process(static_cast<int>(::syscall(SYS_pidfd_open, pid, 0)));
    const auto entries = listDirectory("/proc/" + std::to_string(pid) + "/fd");
    if (!process || !entries)
        return {};
    for (const auto& entry : *entries) {
        int number = 0;
        if (!parseNumber(entry.name, number))
            continue;
        Descriptor copy(static_cast<int>(::syscall(SYS_pidfd_getfd, process.get(), number, 0)));
        if (copy && native::option(copy.get(), SO_ACCEPTCONN) != 0 && localAddress(copy.get()) == address)
            return copy;
    }
    return {};
}

/// The program that was started may be a wrapper, such as that of a version manager.
Descriptor listenerOfFamily(Pid ancestor, const SocketAddress& address) {
    if (auto listener = listenerOfProcess(ancestor, address))
        return listener;
    for (const auto& process : livingProcesses())
        if (process.parent == ancestor)
            if (auto listener = listenerOfFamily(process.pid, address))
                return listener;
    return {};
}

} // namespace

PortSeal::PortSeal(Pid holder, std::uint16_t port) {
    Key key{};
    const Descriptor listener = listenerOfFamily(holder, {IpAddress::loopback(), port});
    if (!listener || ::getrandom(key.data(), key.size(), 0) != std::ssize(key) || !setKey(listener.get(), key))
        return;
    const std::lock_guard lock(seals().mutex);
    seals().byPort.emplace(port, key);
    m_port = port;
}

PortSeal::~PortSeal() {
    const std::lock_guard lock(seals().mutex);
    if (m_port != 0)
        seals().byPort.erase(seals().byPort.lower_bound(m_port));
}

void PortSeal::sign(int socket, const SocketAddress& to) {
    if (to.ip != IpAddress::loopback())
        return;
    const std::lock_guard lock(seals().mutex);
    if (const auto [first, end] = seals().byPort.equal_range(to.port); first != end)
        setKey(socket, std::prev(end)->second);
}

} // namespace platform
