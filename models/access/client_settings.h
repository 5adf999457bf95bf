#pragma once
// The settings with which a SCRAM user's clients log in. They never contain a password, because Samsa keeps none.

#include "models/client/access_types.h"
#include "models/client/client_config.h"

namespace models::access {

enum class ClientLibrary { Java, Librdkafka };

/// It takes the place of the password in the settings.
inline constexpr QLatin1String kPasswordPlaceholder("YOUR_PASSWORD");

/// Returns the text of a properties file. Only the servers, the protocol and the CA file come from `connection`.
QString clientSettings(const client::ClientConfig& connection, const client::ScramUser& user, ClientLibrary library);
/// Whether `connection` leads to a SASL listener. If it does not, the user's clients need another address.
bool usesSasl(const client::ClientConfig& connection);

} // namespace models::access
