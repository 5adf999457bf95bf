#include "models/workbench/local_settings.h"

#include "models/client/properties_file.h"
#include "models/workbench/text.h"

namespace models::workbench {

Result<client::ClientConfig> localConfig(const localcluster::LocalCluster& cluster) {
    client::ClientConfig config;
    if (cluster.secure) {
        const QString file = localcluster::superUserSettings(cluster.name);
        if (file.isEmpty())
            return fail(ErrorCode::NotFound, cluster.name,
                        Text::tr("the client settings of this secure cluster are missing"));
        config = TRY(client::readPropertiesFile(file));
    }
    config.bootstrapServers = cluster.bootstrapServers;
    return config;
}

void setRegistry(client::ClientConfig& config, const QList<std::pair<QString, QString>>& settings) {
    for (const auto& name : {QString(kRegistryUrl), QStringLiteral("basic.auth.user.info"),
                             QStringLiteral("schema.registry.ssl.ca.location")}) {
        config.properties.remove(name);
        config.secrets.remove(name);
    }
    for (const auto& [name, value] : settings)
        config.set(name, value);
}

} // namespace models::workbench
