#pragma once
// What the window offers when a cluster does not start because one of its ports is taken.

#include "models/localcluster/local_cluster.h"

namespace models::localcluster {

struct PortOffer {
    QString text;         ///< It replaces the engine's advice, which names commands.
    QString actionText;   ///< "Start on other ports"
    StartOptions options; ///< They start the cluster on free ports, with its data.
};

/// `problem` is the outcome of a start with `tried`, in any language. Nothing if it is not about a port.
std::optional<PortOffer> offerOtherPorts(const StartOptions& tried, const QString& problem);

} // namespace models::localcluster
