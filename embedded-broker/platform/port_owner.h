#pragma once
// Keeps a TCP port on a loopback address to the user who opened it, and to root. Only Linux can do that. The other
// systems admit everyone.

#include "embedded-broker/platform/process.h"
#include "embedded-broker/platform/socket.h"

#include <chrono>
#include <functional>
#include <mutex>
#include <set>

namespace platform {

struct PeerUser {
    enum class Kind {
        Known,
        Hidden,      ///< The peer is connected, but the system does not list it, so it may be anybody.
        Undecided,   ///< The peer has closed its socket, or the descriptors for asking have run out.
        Unsupported, ///< This system names nobody's user.
    };
    Kind kind = Kind::Unsupported;
    /// As this user namespace sees it: all the users that the namespace does not map have the ID of "nobody".
    std::uint32_t id = 0;
};
/// Who holds the other end of a TCP connection within this machine. It usually takes a few microseconds.
PeerUser peerUser(int socket);

/// Judges the connections that this process has accepted. Any thread may call it.
class OwnerGate {
public:
    /// It gets a user, such as "nobody (65534)", at most once in ten minutes, however often that user's client retries.
    using OnRefusal = std::function<void(const std::string& user)>;
    static constexpr std::size_t kReportedUsersMax = 16;

    explicit OwnerGate(OnRefusal onRefusal);
    /// A connection to an address other than a loopback one is always admitted.
    bool admits(int socket);

private:
    void report(std::optional<std::uint32_t> user);

    const OnRefusal m_onRefusal;
    std::mutex m_mutex; ///< It guards what follows.
    std::set<std::optional<std::uint32_t>> m_reported;
    std::chrono::steady_clock::time_point m_forgetAt;
};

bool isLoopback(const IpAddress& address);

/// Closes the listener of another program to every process but this one. The kernel then drops each segment that is not
/// signed with a random key (RFC 2385), and startConnecting() signs for as long as the seal lives.
class PortSeal {
public:
    /// `holder` or one of its descendants listens on this port of 127.0.0.1. The seal stays false if the kernel lacks
    /// such signatures, or does not let this process debug its children.
    PortSeal(Pid holder, std::uint16_t port);
    ~PortSeal();
    PortSeal(const PortSeal&) = delete;
    PortSeal& operator=(const PortSeal&) = delete;

    explicit operator bool() const { return m_port != 0; }
    /// Prepares a socket that is about to connect to `to`. It does nothing unless that port is sealed.
    static void sign(int socket, const SocketAddress& to);

private:
    std::uint16_t m_port = 0;
};

/// Whether a user other than this one and root is connected to that port of 127.0.0.1. It takes some milliseconds.
bool hasForeignClient(std::uint16_t port);

} // namespace platform
