#include "app/common/request_origin.h"

#include "embedded-broker/platform/socket.h"

#include <algorithm>
#include <cctype>

namespace app::common {

namespace {

std::string canonicalName(std::string_view name) {
    std::string lower(name.ends_with('.') ? name.substr(0, name.size() - 1) : name);
    std::ranges::transform(lower, lower.begin(), [](unsigned char c) { return static_cast<char>(std::tolower(c)); });
    return lower;
}

bool isOwnHost(const HostNames& names, std::string_view host) {
    if (host.starts_with('[')) // Only an IPv6 address has brackets.
        return true;
    const std::string name = canonicalName(host.substr(0, host.find(':')));
    if (name == "localhost" || name.ends_with(".localhost") || name.ends_with(".internal") ||
        platform::IpAddress::parse(name))
        return true;
    if (names.localNetwork && (!name.contains('.') || name.ends_with(".local")))
        return true;
    return std::ranges::any_of(names.given, [&name](const std::string& given) { return canonicalName(given) == name; });
}

} // namespace

std::string_view foreignRequestProblem(const HostNames& names, std::string_view host, std::string_view origin) {
    if (!origin.empty()) // These servers have no pages of their own, so every origin is foreign.
        return "Requests from web pages are refused";
    if (!names.any && !host.empty() && !isOwnHost(names, host))
        return "This server does not answer to that host name; use its IP address, localhost or an advertised name";
    return {};
}

} // namespace app::common
