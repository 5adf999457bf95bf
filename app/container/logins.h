#pragma once
// The JAAS file and the key stores, which Kafka's images name outside the broker's settings.

#include "app/container/node_settings.h"

namespace app::container {

inline constexpr std::size_t kSecretBytesMax = 1 << 20;

/// Adds the PLAIN users of the JAAS file that the JVM's options name, or that is mounted for Bitnami's image.
broker::Result<void> addJaasFile(const Container& container, Settings& settings);
/// Replaces the names of files in /etc/kafka/secrets with Kafka's settings, and refuses stores that are not PEM.
broker::Result<void> resolveKeyStores(const Container& container, Settings& settings);

} // namespace app::container
