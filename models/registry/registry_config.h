#pragma once
// How to reach the schema registry of a connection. models/client/endpoint_settings.h lists the settings.

#include "models/client/client_config.h"
#include "models/http/endpoint.h"

namespace models::registry {

/// The endpoint is empty if the connection names no registry. It reads certificate files.
http::Endpoint registryConfigOf(const client::ClientConfig& config);

/// Returns a translated sentence if this cannot be a registry's address, and else an empty string.
QString problemOfUrl(const QString& url);

} // namespace models::registry
