#include "models/localcluster/local_storage.h"

#include "embedded-broker/cluster/home.h"

namespace models::localcluster {

LocalStorage storageOf(const QString& clusterKey) {
    if (clusterKey.section(u':', 0, 0) != u"local")
        return {};
    const std::string name = clusterKey.section(u':', 1).toStdString();
    const auto paths = broker::cluster::pathsOf(name);
    const auto file = broker::cluster::loadCluster(paths, name);
    if (!file)
        return {};
    LocalStorage storage{.clock = file->clock};
    for (const auto& node : file->nodes)
        for (const auto& directory : paths.logDirectories(node.id, file->logDirectories))
            storage.logDirectories[node.id].append(QString::fromStdString(directory));
    return storage;
}

} // namespace models::localcluster
