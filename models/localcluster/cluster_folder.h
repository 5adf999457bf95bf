#pragma once
// Where a local cluster keeps its files, whether it exists or not.

#include <QString>

namespace models::localcluster {

QString folderOfCluster(const QString& name);
/// This file exists until the cluster has been filled from its backup. Without it, half a backup could be started.
QString unfinishedMark(const QString& name);

} // namespace models::localcluster
