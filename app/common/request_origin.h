#pragma once
// Keeps web pages away from an HTTP server that has no login. A browser names a page's site in the header Origin. If
// the site has made its own name lead to this machine (DNS rebinding), that name is in the header Host.

#include <string>
#include <string_view>
#include <vector>

namespace app::common {

/// The names by which clients may reach a server. IP addresses, "localhost" and the names under ".localhost" and
/// ".internal" always count, because no web site can own them.
struct HostNames {
    std::vector<std::string> given = {};
    bool localNetwork = false; ///< Names without a dot and those under ".local" count too.
    bool any = false;
};

/// Returns why a request with these headers is refused, or an empty text. A missing header is empty.
std::string_view foreignRequestProblem(const HostNames& names, std::string_view host, std::string_view origin);

} // namespace app::common
