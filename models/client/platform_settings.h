#pragma once
// What a connection knows about the platform that its cluster runs on. Samsa reads these settings itself: librdkafka,
// exports and generated client code never get them.
//
//   provider.*      a managed service and the login to its API (models/providers/account.h)
//   kubernetes.*    the cluster's place in Kubernetes
//   prometheus.*    a Prometheus server, with the names of endpoint_settings.h
//
// As everywhere, a name that contains "token", "secret", "password" or "credential" is a secret.

#include "models/client/service_settings.h"

namespace models::client {

inline constexpr QLatin1String kProviderPrefix("provider.");
inline constexpr QLatin1String kKubernetesPrefix("kubernetes.");
constexpr Service kPrometheus{QLatin1String("prometheus.")};

inline bool isPlatformSetting(const QString& name) {
    return name.startsWith(kProviderPrefix) || name.startsWith(kKubernetesPrefix) ||
           name.startsWith(kPrometheus.prefix);
}

} // namespace models::client
