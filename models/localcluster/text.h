#pragma once
// tr() for this folder's free functions.

#include <QCoreApplication>

namespace models::localcluster {

struct Text {
    Q_DECLARE_TR_FUNCTIONS(LocalCluster)
};

} // namespace models::localcluster
