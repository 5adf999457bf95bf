#pragma once
// What a connection's settings say of a schema registry, by the names that Confluent's serializers use. librdkafka is
// not told.

#include "models/client/client_config.h"
#include "models/client/service_settings.h"

namespace models::client {

struct RegistrySettings {
    QString url;            ///< "https://registry.example.org"; several with commas between them; empty = none is named
    QString user, password; ///< basic authentication; both empty = none
    QString token;          ///< of a bearer
    bool operator==(const RegistrySettings&) const = default;
};

/// Reads a service's URL and fixed login without touching any file. With basic.auth.credentials.source=SASL_INHERIT,
/// the login is the cluster's.
RegistrySettings serviceLoginOf(const ClientConfig& config, const Service& service);
inline RegistrySettings registryOf(const ClientConfig& config) {
    return serviceLoginOf(config, kSchemaRegistry);
}

} // namespace models::client
