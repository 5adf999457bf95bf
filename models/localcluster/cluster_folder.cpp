#include "models/localcluster/cluster_folder.h"

#include "embedded-broker/cluster/fork.h"

namespace models::localcluster {

QString folderOfCluster(const QString& name) {
    return QString::fromStdString(broker::cluster::clusterDirectory(name.toStdString()));
}

QString unfinishedMark(const QString& name) {
    return folderOfCluster(name) + u'/' + QLatin1String(broker::cluster::kUnfinishedBackupFile);
}

} // namespace models::localcluster
