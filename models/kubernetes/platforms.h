#pragma once
// Inside models/kubernetes: how the objects of each operator or chart describe a cluster.

#include "models/kubernetes/discovery.h"

namespace models::kubernetes {

inline QString metadataName(const QJsonObject& object) {
    return object[u"metadata"][u"name"].toString();
}
inline QString metadataNamespace(const QJsonObject& object) {
    return object[u"metadata"][u"namespace"].toString();
}
inline QString metadataLabel(const QJsonObject& object, QAnyStringView label) {
    return object[u"metadata"][u"labels"][label.toString()].toString();
}

/// Where the User Operator of this Kafka resource looks for KafkaUsers.
QString strimziUserNamespace(const QJsonObject& kafka);
/// `users` and `connects` may include those of other clusters.
FoundCluster readStrimziCluster(const QJsonObject& kafka, const QList<QJsonObject>& users,
                                const QList<QJsonObject>& connects);
/// Reads a Kafka resource of Confluent for Kubernetes.
FoundCluster readConfluentCluster(const QJsonObject& kafka);

/// The clusters that no operator describes: Bitnami's, and any other with a headless service. It leaves out the
/// services of the clusters in `known`.
QList<FoundCluster> readChartClusters(const QList<QJsonObject>& services, const QList<FoundCluster>& known);
/// Reads the security and the users of a Bitnami cluster from its config map and stateful set. It blocks.
Result<void> readBitnamiDetails(const network::Kubectl& kubectl, FoundCluster& cluster);

/// Adds the registries, Connect clusters, ksqlDB and Prometheus servers that each cluster may use.
void addHttpServices(QList<FoundCluster>& clusters, const QList<QJsonObject>& services);

} // namespace models::kubernetes
