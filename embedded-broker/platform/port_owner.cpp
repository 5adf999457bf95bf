#include "embedded-broker/platform/port_owner.h"

#include "embedded-broker/platform/system.h"

#include <algorithm>

namespace platform {

namespace {

constexpr std::chrono::minutes kReportInterval{10};

std::string describeUser(std::optional<std::uint32_t> user) {
    if (!user)
        return "unknown";
    const std::string name = nameOfUser(*user), number = std::to_string(*user);
    return name.empty() ? number : name + " (" + number + ')';
}

} // namespace

bool isLoopback(const IpAddress& address) {
    constexpr std::uint8_t kLoopbackNetwork = 127;
    constexpr std::array<std::uint8_t, 12> kMappedPrefix{0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0xFF, 0xFF};
    if (!address.isV6)
        return address.bytes[0] == kLoopbackNetwork;
    if (std::equal(kMappedPrefix.begin(), kMappedPrefix.end(), address.bytes.begin()))
        return address.bytes[kMappedPrefix.size()] == kLoopbackNetwork;
    return address == IpAddress::parse("::1");
}

OwnerGate::OwnerGate(OnRefusal onRefusal)
    : m_onRefusal(std::move(onRefusal)) {}

bool OwnerGate::admits(int socket) {
    if (const auto own = localAddress(socket); own && !isLoopback(own->ip))
        return true;
    const PeerUser peer = peerUser(socket);
    switch (peer.kind) {
    case PeerUser::Kind::Known:
        if (peer.id == userId() || peer.id == 0)
            return true;
        report(peer.id);
        return false;
    case PeerUser::Kind::Hidden:
        report(std::nullopt);
        return false;
    case PeerUser::Kind::Undecided: // It is usually a probe of the port. A real client connects again.
        return false;
    case PeerUser::Kind::Unsupported:
        return true;
    }
    return false;
}

void OwnerGate::report(std::optional<std::uint32_t> user) {
    {
        const std::lock_guard lock(m_mutex);
        if (const auto now = std::chrono::steady_clock::now(); now >= m_forgetAt) {
            m_reported.clear();
            m_forgetAt = now + kReportInterval;
        }
        if (m_reported.size() >= kReportedUsersMax || !m_reported.insert(user).second)
            return;
    }
    m_onRefusal(describeUser(user));
}

} // namespace platform
