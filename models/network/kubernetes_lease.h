#pragma once
// Inside models/network: the port-forwards behind a Kubernetes route. Everything in the process that uses one context
// shares them. They end half a minute after the last Route to the context is gone, or with the process.

#include "models/network/dial.h"

#include <memory>

namespace models::network {

class ForwardPool;

/// What the copies of a Route share. Any thread may call it, and the functions are those of dial.h.
class KubernetesLease {
public:
    explicit KubernetesLease(const Route& route);
    ~KubernetesLease();
    KubernetesLease(const KubernetesLease&) = delete;
    KubernetesLease& operator=(const KubernetesLease&) = delete;

    [[nodiscard]] Result<void> reach(Deadline deadline, int cancelFd) const;
    [[nodiscard]] Result<QStringList> pods(const QString& host, int port, Deadline deadline, int cancelFd) const;
    [[nodiscard]] Result<Descriptor> connect(const QString& host, int port, Deadline deadline, int cancelFd) const;
    [[nodiscard]] Result<int> servicePort(const QString& host, int port, Deadline deadline, int cancelFd) const;
    [[nodiscard]] QString complaint(std::chrono::steady_clock::time_point since, const QString& host, int port) const;

private:
    const std::shared_ptr<ForwardPool> m_pool;
    const QString m_nameSpace;
    const QString m_strimziCluster;
};

} // namespace models::network
