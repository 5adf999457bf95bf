// Recognizes the HTTP services around a cluster by their names, labels and ports.

#include "models/kubernetes/platforms.h"

#include <QJsonArray>
#include <algorithm>

namespace models::kubernetes {

using namespace Qt::StringLiterals;

namespace {

struct ServicePattern {
    ClusterService::Kind kind;
    const char* word; ///< A part of the service's name or of its application label, without hyphens.
    int port;         ///< The service's port or its target port.
    const char* path = "";
};

constexpr ServicePattern kServicePatterns[] = {
    {ClusterService::Kind::Registry, "apicurio", 8080, "/apis/ccompat/v7"},
    {ClusterService::Kind::Registry, "schemaregistry", 8081},
    {ClusterService::Kind::Registry, "karapace", 8081},
    {ClusterService::Kind::Connect, "connect", 8083},
    {ClusterService::Kind::Ksql, "ksql", 8088},
    {ClusterService::Kind::Prometheus, "prometheus", 9090},
};

std::optional<ClusterService> recognizeService(const QJsonObject& service) {
    // A KafkaConnect names its cluster, so it needs no guess. Confluent adds a service for each pod.
    const QString name = metadataName(service);
    if (!metadataLabel(service, "strimzi.io/kind").isEmpty() ||
        service[u"spec"][u"selector"][u"statefulset.kubernetes.io/pod-name"].isString())
        return std::nullopt;
    const QString words = QStringList{name, metadataLabel(service, "app.kubernetes.io/name"),
                                      metadataLabel(service, "app"), metadataLabel(service, "type")}
                              .join(u' ')
                              .remove(u'-');
    for (const auto& pattern : kServicePatterns) {
        if (!words.contains(QLatin1String(pattern.word), Qt::CaseInsensitive))
            continue;
        for (const QJsonValue port : service[u"spec"][u"ports"].toArray()) {
            if (port[u"port"].toInt() != pattern.port && port[u"targetPort"].toInt() != pattern.port)
                continue;
            const bool isHttps = port[u"name"].toString().contains(u"https") || port[u"appProtocol"] == u"https"_s;
            return ClusterService{
                pattern.kind, name,
                u"%1://%2.%3.svc:%4%5"_s.arg(isHttps ? u"https"_s : u"http"_s, name, metadataNamespace(service),
                                             QString::number(port[u"port"].toInt()), QLatin1String(pattern.path))};
        }
    }
    return std::nullopt;
}

} // namespace

void addHttpServices(QList<FoundCluster>& clusters, const QList<QJsonObject>& services) {
    QMultiHash<QString, ClusterService> byNamespace;
    for (const auto& service : services)
        if (const auto found = recognizeService(service))
            byNamespace.insert(metadataNamespace(service), *found);
    // Charts add a headless twin to the service that is meant for clients.
    const auto all = byNamespace;
    byNamespace.removeIf([&all](const auto& each) {
        return std::ranges::any_of(all.values(each.key()), [&each](const ClusterService& other) {
            return each.value().name == other.name + u"-headless"_s;
        });
    });
    for (auto& cluster : clusters) {
        const bool isAlone = std::ranges::count(clusters, cluster.nameSpace, &FoundCluster::nameSpace) == 1;
        const auto neighbors = byNamespace.values(cluster.nameSpace);
        for (auto it = byNamespace.cbegin(); it != byNamespace.cend(); ++it) {
            auto service = it.value();
            const bool isNeighbor = it.key() == cluster.nameSpace;
            // One Prometheus usually watches many clusters from its own namespace, and needs a selector.
            const bool isPrometheus = service.kind == ClusterService::Kind::Prometheus;
            service.isSuggested = isNeighbor && isAlone && !isPrometheus &&
                                  std::ranges::count(neighbors, service.kind, &ClusterService::kind) == 1;
            // A service beside another cluster is most likely that cluster's.
            if (isNeighbor || isPrometheus || std::ranges::count(clusters, it.key(), &FoundCluster::nameSpace) == 0)
                cluster.services.append(service);
        }
        std::ranges::sort(cluster.services, {}, [](const ClusterService& service) {
            return std::tuple(service.kind, !service.isSuggested, service.url);
        });
    }
}

} // namespace models::kubernetes
