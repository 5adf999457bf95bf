#pragma once
// The HTTP services that a connection can name beside its brokers. Each has its settings under a prefix.

#include <QString>
#include <algorithm>
#include <array>

namespace models::client {

struct Service {
    QLatin1String prefix;
    /// Whether basic.auth.* and bearer.auth.* also count without the prefix. Only one service may claim them, or one
    /// service's password would be sent to another.
    bool ownsUnprefixedLogin = false;
};

constexpr Service kSchemaRegistry{QLatin1String("schema.registry."), true};
/// A connection can have any number of Connect clusters. The settings of each begin with "connect.NAME.".
constexpr Service kConnect{QLatin1String("connect.")};
constexpr Service kKsql{QLatin1String("ksql.")};
constexpr std::array kServices{kSchemaRegistry, kConnect, kKsql};

/// Whether a setting belongs to one of these services. librdkafka must not get it.
inline bool isServiceSetting(const QString& name) {
    return name.startsWith(u"basic.auth.") || name.startsWith(u"bearer.auth.") ||
           std::ranges::any_of(kServices, [&name](const Service& service) { return name.startsWith(service.prefix); });
}

} // namespace models::client
