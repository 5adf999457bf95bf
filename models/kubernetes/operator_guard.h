#pragma once
// Tells a plan what Strimzi's Topic, User and Cluster Operators would do to its change, and which resources make the
// change last. It only reads from Kubernetes.

#include "models/changes/operator_check.h"
#include "models/kubernetes/settings.h"

namespace models::kubernetes {

/// The calls of network::Kubectl that the guard makes.
struct ResourceReader {
    std::function<Result<QJsonObject>(const QString& resource, const QString& nameSpace, const QString& name)> get;
    std::function<Result<QList<QJsonObject>>(const QString& resource, const QString& nameSpace,
                                             const QString& selector)>
        list;
};

/// `planned` is a plan's change, which may be a batch. Nothing is read for a change that no operator cares about.
Result<changes::OperatorAdvice> adviceFor(const operations::Change& planned, const StrimziCluster& cluster,
                                          const ResourceReader& reader, operations::Context& context);

/// Provides changes::OperatorCheck if the connection names a Strimzi cluster.
void provideGuard(operations::Backends& backends, const Result<client::ClientConfig>& config);

} // namespace models::kubernetes
