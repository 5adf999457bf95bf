#pragma once
// Clients of a second user, for tests that run as root on Linux.

#include "embedded-broker/platform/socket.h"
#include "embedded-broker/platform/system.h"

#include <sys/fsuid.h>

namespace tests {

inline constexpr std::uint32_t kOtherUser = 54321;
inline constexpr const char* kNeedsOtherUser = "only root on Linux can run a client as another user";

inline bool canActAsOtherUser() {
    return platform::backEnd() == platform::BackEnd::Linux && platform::userId() == 0;
}

/// The sockets that this thread creates meanwhile belong to that user.
class AsUser {
public:
    explicit AsUser(std::uint32_t user)
        : m_before(static_cast<uid_t>(::setfsuid(user))) {}
    ~AsUser() { ::setfsuid(m_before); }
    AsUser(const AsUser&) = delete;
    AsUser& operator=(const AsUser&) = delete;

private:
    uid_t m_before;
};

/// Empty if the connection does not come about in time.
inline platform::Descriptor connectAs(std::uint32_t user, const platform::SocketAddress& to, int waitMs = 20'000) {
    const AsUser as(user);
    auto socket = platform::startConnecting(to);
    const bool isUp = socket && platform::waitFor(socket.get(), platform::kWritable, waitMs) &&
                      platform::connectionError(socket.get()) == 0;
    return isUp ? std::move(socket) : platform::Descriptor();
}

} // namespace tests
