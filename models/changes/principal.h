#pragma once

#include "models/client/client_config.h"

namespace models::changes {

/// The identity with which these settings log in to Kafka: a SASL user, an OAuth client, a Kerberos principal or the
/// subject of a certificate. Empty if there is no login, or if the settings do not tell. It may read a file.
QString principalOf(const client::ClientConfig& config);

} // namespace models::changes
