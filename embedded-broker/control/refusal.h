#pragma once
// How a broker or the registry tells that it has refused another user's client.

#include <fmt/format.h>
#include <string>
#include <string_view>

namespace broker::control {

/// It begins a line to the supervisor, and the user follows it.
inline constexpr std::string_view kRefusedLine = "refused ";

inline std::string refusalSentence(std::string_view user) {
    return fmt::format("a client of the user {} was refused, because only the cluster's owner may connect; to let in "
                       "every user of this machine, stop the cluster and start it with --listen 127.0.0.1 "
                       "--listen-without-password",
                       user);
}

} // namespace broker::control
