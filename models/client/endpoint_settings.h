#pragma once
// Reads how to reach an HTTP service from the settings of a connection. After the service's prefix, the settings have
// the names that Confluent's serializers use:
//
//   url                                      one or more, separated by commas; a path is kept
//   basic.auth.credentials.source            USER_INFO (the default), URL or SASL_INHERIT
//   basic.auth.user.info                     USER:PASSWORD
//   bearer.auth.token, .logical.cluster, .identity.pool.id
//   bearer.auth.credentials.source           OAUTHBEARER, with .issuer.endpoint.url, .client.id, .client.secret and
//                                            .scope; or SASL_OAUTHBEARER_INHERIT, which defaults to the brokers' values
//   ssl.ca.location, .certificate.location, .key.location, .key.password, .ca.pem, .certificate.pem and .key.pem,
//                                            or Java's PEM and PKCS#12 stores
//   ssl.endpoint.identification.algorithm    "none" turns off the check of the host name
//
// The service is reached over the brokers' route (samsa.proxy). Without a CA of its own, it trusts the brokers' CA.

#include "models/client/client_config.h"
#include "models/client/service_settings.h"
#include "models/http/endpoint.h"

namespace models::client {

/// The endpoint is empty if the connection does not name the service. It reads certificate files.
http::Endpoint endpointOf(const ClientConfig& config, const Service& service);

} // namespace models::client
