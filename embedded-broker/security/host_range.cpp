#include "embedded-broker/security/host_range.h"

#include "embedded-broker/platform/socket.h"

#include <array>
#include <charconv>
#include <cstring>
#include <fmt/format.h>
#include <optional>
#include <string>

namespace broker::security {

namespace {

struct Address {
    std::array<unsigned char, 16> bytes{};
    unsigned bits = 0; ///< 32 or 128
};

std::optional<Address> parseAddress(std::string_view text) {
    if (text.size() >= 2 && text.front() == '[' && text.back() == ']')
        text = text.substr(1, text.size() - 2);
    const std::string name(text.substr(0, text.find('%'))); // the interface of a link-local address does not count
    const auto ip = platform::IpAddress::parse(name);
    return ip ? std::optional(Address{ip->bytes, ip->isV6 ? 128U : 32U}) : std::nullopt;
}

struct Range {
    Address network;
    unsigned prefix = 0;
};

std::optional<Range> parseRange(std::string_view text) {
    const auto slash = text.find('/');
    if (slash == std::string_view::npos)
        return std::nullopt;
    const auto network = parseAddress(text.substr(0, slash));
    const std::string_view digits = text.substr(slash + 1);
    unsigned prefix = 0;
    const auto [end, error] = std::from_chars(digits.data(), digits.data() + digits.size(), prefix);
    if (!network || error != std::errc{} || end != digits.data() + digits.size() || prefix > network->bits)
        return std::nullopt;
    return Range{*network, prefix};
}

} // namespace

std::optional<std::string> hostAsKafkaWritesIt(std::string_view address) {
    const auto parsed = parseAddress(address);
    if (!parsed)
        return std::nullopt;
    const auto& bytes = parsed->bytes;
    constexpr std::array<unsigned char, 12> kMappedIpv4{0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0xFF, 0xFF};
    const bool isV6 = parsed->bits == 128;
    if (!isV6 || std::memcmp(bytes.data(), kMappedIpv4.data(), kMappedIpv4.size()) == 0) {
        const std::size_t first = isV6 ? kMappedIpv4.size() : 0;
        return fmt::format("{}.{}.{}.{}", bytes[first], bytes[first + 1], bytes[first + 2], bytes[first + 3]);
    }
    std::string text;
    for (std::size_t i = 0; i < bytes.size(); i += 2)
        text += fmt::format("{}{:x}", i == 0 ? "" : ":", bytes[i] * 256U + bytes[i + 1]);
    const auto scope = address.find('%');
    return scope == std::string_view::npos ? text : text.append(address.substr(scope, address.find(']') - scope));
}

Result<void> checkHostRange(std::string_view range) {
    if (!parseRange(range))
        return fail(ErrorCode::InvalidArgument,
                    fmt::format("\"{}\" is not a network: write it as 10.0.0.0/8 or fe80::/10", range));
    return {};
}

bool inHostRange(std::string_view host, std::string_view range) {
    const auto network = parseRange(range);
    const auto address = network ? parseAddress(host) : std::nullopt;
    if (!address || address->bits != network->network.bits)
        return false;
    const unsigned whole = network->prefix / 8;
    if (std::memcmp(address->bytes.data(), network->network.bytes.data(), whole) != 0)
        return false;
    const unsigned rest = network->prefix % 8;
    const auto mask = static_cast<unsigned char>(0xFF00U >> rest);
    return rest == 0 || ((address->bytes[whole] ^ network->network.bytes[whole]) & mask) == 0;
}

} // namespace broker::security
