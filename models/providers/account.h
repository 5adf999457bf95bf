#pragma once
// The managed services whose APIs Samsa calls, and the settings of a connection that name a cluster there.

#include "models/client/client_config.h"

#include <optional>

namespace models::providers {

enum class Provider { Heroku, Aiven, Ovh, Confluent, Msk };

/// "heroku", "aiven", "ovh", "confluent" or "msk". These are also the IDs in models/connections/services.h.
QString providerId(Provider provider);
/// "Heroku", "Aiven", "OVHcloud", "Confluent Cloud" or "Amazon MSK".
QString providerName(Provider provider);
std::optional<Provider> providerWithId(const QString& id);

namespace setting {
/// The provider's ID.
inline constexpr QLatin1String kName("provider.name");
/// Heroku's app, Aiven's project, OVHcloud's project ID (serviceName) or Confluent's environment ID.
inline constexpr QLatin1String kProject("provider.project");
/// Heroku's add-on ID, Aiven's service name, OVHcloud's cluster ID, Confluent's lkc-... or MSK's ARN.
inline constexpr QLatin1String kCluster("provider.cluster");
/// What the names of topics and groups start with on Heroku's shared plans, including the final dot.
inline constexpr QLatin1String kPrefix("provider.prefix");
/// "ovh-eu", "ovh-ca" or "ovh-us"; or an AWS region.
inline constexpr QLatin1String kRegion("provider.region");

/// Replaces the API's address. It must use HTTPS unless it is on this computer.
inline constexpr QLatin1String kUrl("provider.url");
/// Replaces the address of Heroku's Data API. It defaults to provider.url if that is set.
inline constexpr QLatin1String kDataUrl("provider.data.url");

/// A secret: the token of Heroku, Aiven or OVHcloud, or an AWS session token.
inline constexpr QLatin1String kToken("provider.token");
/// OVHcloud's application key, Confluent's Cloud API key or an AWS access key ID, and the secret that goes with it.
inline constexpr QLatin1String kKey("provider.key");
inline constexpr QLatin1String kSecret("provider.secret");
/// A secret: the third part of a signed request to OVHcloud.
inline constexpr QLatin1String kConsumerKey("provider.consumer.key");
/// An OAuth2 service account of OVHcloud.
inline constexpr QLatin1String kClientId("provider.client.id");
inline constexpr QLatin1String kClientSecret("provider.client.secret");
/// A profile in ~/.aws.
inline constexpr QLatin1String kProfile("provider.profile");
} // namespace setting

/// Returns a setting without surrounding spaces, whether it is a secret or not.
QString valueOf(const client::ClientConfig& config, QLatin1String name);
/// The provider that the settings name, if any. It does no I/O.
std::optional<Provider> providerOf(const client::ClientConfig& config);
/// Whether the settings contain a complete login to the provider's API. A saved connection never takes one from the
/// environment. Connections to Confluent Cloud and MSK name their cluster but keep no login.
bool hasApiLogin(const client::ClientConfig& config);

} // namespace models::providers
