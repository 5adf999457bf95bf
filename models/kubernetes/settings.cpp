#include "models/kubernetes/settings.h"

#include "models/client/route_settings.h"

namespace models::kubernetes {

std::optional<StrimziCluster> strimziClusterOf(const client::ClientConfig& config) {
    const auto route = client::routeOf(config).value_or(network::Route());
    const auto setting = [&config](QLatin1String name, const QString& otherwise) {
        const QString value = config.properties.value(name).trimmed();
        return value.isEmpty() ? otherwise : value;
    };
    StrimziCluster cluster{setting(kContextSetting, route.context), setting(kNamespaceSetting, route.nameSpace),
                           setting(kClusterSetting, route.strimziCluster)};
    if (cluster.context.isEmpty() || cluster.nameSpace.isEmpty() || cluster.name.isEmpty())
        return std::nullopt;
    return cluster;
}

} // namespace models::kubernetes
