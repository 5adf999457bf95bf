#pragma once
// Inside models/network: finds the pods behind a host name, as the DNS of a Kubernetes cluster would.
//
//   POD.SERVICE.NAMESPACE.svc[.DOMAIN]   that pod, without a lookup
//   CLUSTER-kafka-bootstrap...           the ready brokers of a Strimzi cluster
//   SERVICE.NAMESPACE.svc[.DOMAIN]       the ready pods of the service, at its target port
//   shorter forms, and a pod's IP        the same, if such an object exists
//   a Strimzi listener's advertisedHost  the pod with that node ID, at the listener's port

#include "models/network/kubectl.h"

#include <optional>

namespace models::network {

struct PodPort {
    QString nameSpace = {};
    QString pod = {};
    int port = 0;
    [[nodiscard]] QString text() const { return QStringLiteral("%1/%2:%3").arg(nameSpace, pod).arg(port); }
};

struct PodQuestion {
    QString host = {}; ///< In lower case, without a final dot.
    int port = 0;
    QString nameSpace = {}; ///< The route's, and so is the cluster.
    QString strimziCluster = {};
    /// An HTTP service may be outside the cluster. A broker never is, or an advertised "localhost" would lead to a
    /// broker on this computer.
    bool mayBeOutside = false;
};

struct PodAnswer {
    QList<PodPort> pods = {}; ///< Any of them will do. It is empty if the host is outside the cluster.
    bool isStable = false;    ///< It does not depend on which pods are ready.
};

/// The answer, if the name alone gives it.
std::optional<PodAnswer> locateByName(const PodQuestion& question);
/// Blocks. NotFound if the cluster has no such host, Busy if none of its pods is ready, and otherwise kubectl's errors.
Result<PodAnswer> locatePods(const Kubectl& kubectl, const PodQuestion& question);

} // namespace models::network
