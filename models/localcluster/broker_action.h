#pragma once

#include "models/operations/change.h"

namespace models::localcluster {

/// Of a broker on this machine; carried out by models/localcluster through LocalBrokerControl.
struct BrokerAction {
    enum class Kind { Kill, Pause, Resume, Restart, Start } kind = Kind::Kill;
    QString cluster; ///< name of the local cluster
    int broker = -1;
    SAMSA_CHANGE(BrokerAction);
};

} // namespace models::localcluster
