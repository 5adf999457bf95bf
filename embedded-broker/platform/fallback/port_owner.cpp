#include "embedded-broker/platform/port_owner.h"

namespace platform {

PeerUser peerUser(int) {
    return {PeerUser::Kind::Unsupported};
}

PortSeal::PortSeal(Pid, std::uint16_t) {}

PortSeal::~PortSeal() = default;

void PortSeal::sign(int, const SocketAddress&) {}

bool hasForeignClient(std::uint16_t) {
    return false;
}

} // namespace platform
