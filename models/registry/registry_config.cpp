#include "models/registry/registry_config.h"

#include "models/client/endpoint_settings.h"
#include "models/registry/text.h"

namespace models::registry {

QString problemOfUrl(const QString& url) {
    return http::isUrl(url.trimmed()) ? QString()
                                      : Text::tr("The registry's address must start with https:// or http://");
}

http::Endpoint registryConfigOf(const client::ClientConfig& config) {
    auto endpoint = client::endpointOf(config, client::kSchemaRegistry);
    endpoint.headers += {"Accept: application/vnd.schemaregistry.v1+json, application/json, */*",
                         "Content-Type: application/vnd.schemaregistry.v1+json",
                         // With this header, a schema that is fetched by its ID comes with its subject.
                         "Confluent-Accept-Unknown-Properties: true"};
    return endpoint;
}

} // namespace models::registry
