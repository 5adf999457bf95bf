#pragma once
// The way to the cluster among a client's properties. librdkafka never sees them.
//
//   samsa.proxy=socks5://me@proxy.example.org:1080   through a SOCKS5 proxy, with the secret samsa.proxy.password
//   samsa.proxy=ssh://me@bastion                     through ssh, as ~/.ssh/config says
//   samsa.proxy=kubernetes://CONTEXT/NAMESPACE       through port-forwards of kubectl

#include "models/client/client_config.h"
#include "models/network/route.h"

namespace models::client {

inline constexpr QLatin1String kRouteSetting("samsa.proxy");
inline constexpr QLatin1String kRoutePassword("samsa.proxy.password");

/// Without the setting it is direct: the environment's ALL_PROXY does not count.
Result<network::Route> routeOf(const ClientConfig& config);

/// True for the names above.
bool isRouteSetting(const QString& property);

} // namespace models::client
