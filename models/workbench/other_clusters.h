#pragma once
// Provides mirrors::OtherClusters, through which an operation opens a second cluster as a command's -c would.

#include "models/workbench/cluster_backends.h"

#include <QPointer>

namespace models::connections {
class ConnectionStore;
}

namespace models::workbench {

void provideOtherClusters(operations::Backends& backends, const Profile& profile);
/// It offers no production cluster.
void provideClustersForAssistant(operations::Backends& backends, const Profile& profile);
/// For the window, whose connections may have secrets that are not saved anywhere.
void provideOtherClusters(operations::Backends& backends, const Profile& profile,
                          const QPointer<connections::ConnectionStore>& store);

} // namespace models::workbench
